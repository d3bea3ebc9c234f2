package io.holdfast.object.quota;

import io.holdfast.journal.format.FactsOnDisk;
import io.holdfast.object.LiveObject;
import io.holdfast.object.ObjectType;
import io.holdfast.value.Weight;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Estimates the heap that the items of an object take. It runs only on demand, so calls count nothing. */
@ApiStatus.Internal
public final class HeapEstimate {
  private static final int ALL_WEIGHED = 10_000;
  /** Of later facts one in so many is weighed, to spare the event loop. A prime, because sizes may alternate. */
  private static final int SAMPLE = 61;
  private static final long LARGEST_STATE = 1L << 36;

  private long facts;
  private long bytes;

  private HeapEstimate() {
  }

  /** On the object's context. @param enough the greatest result: values that share parts can weigh more than a heap */
  public static long of(LiveObject live, long enough) {
    if (live.hasEnded() || live.itemCount() == 0) { // also a plain class, whose snapshot runs a user's code
      return 0;
    }
    return weigh(live, fact -> !(fact instanceof FactsOnDisk), enough);
  }

  /** The same for its whole state, also what is on disk. Not for a plain class. */
  public static long ofState(LiveObject live) {
    live.requireAlive();
    return weigh(live, fact -> true, LARGEST_STATE);
  }

  private static long weigh(LiveObject live, Predicate<Object> counts, long enough) {
    HeapEstimate seen = new HeapEstimate();
    seen.bytes = live.pager == null ? 0 : live.pager.spill().indexBytes();
    try (Stream<?> snapshot = live.snapshot()) {
      snapshot.filter(counts).takeWhile(fact -> seen.bytes < enough).forEach(fact -> seen.add(live.type, fact));
    }
    return Math.min(enough, seen.bytes);
  }

  private void add(ObjectType type, Object fact) {
    if (fact instanceof FactsOnDisk stored) {
      bytes += stored.weight();
      return;
    }
    int standsFor = ++facts <= ALL_WEIGHED ? 1 : SAMPLE;
    if (facts % standsFor == 0) {
      type.facts().toValue(fact).parts().entries().values().forEach(part -> bytes += standsFor * Weight.inHeap(part));
    }
  }
}
