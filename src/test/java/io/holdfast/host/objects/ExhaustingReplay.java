package io.holdfast.host.objects;

import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Consumer;

/** A start that takes every byte of the heap as soon as it is free, and never ends. It needs a JVM of its own. */
public final class ExhaustingReplay {
  private static Object[] kept;

  private ExhaustingReplay() {
  }

  public static void run(Consumer<String> afterRefusal) {
    ReplayHeap heap = new ReplayHeap(() -> 2 << 20);
    heap.afterRefusal(afterRefusal);
    heap.watch(Promise.promise().future());
    heap.replay(new KeptFacts(1, List.of(new byte[1 << 20])), record -> { });
    int bytes = 10_000;
    while (true) {
      try {
        kept = new Object[] {kept, new byte[bytes]};
      } catch (OutOfMemoryError e) {
        bytes = 0;
      }
    }
  }
}
