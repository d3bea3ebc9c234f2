package io.holdfast.host.monitor;

import io.holdfast.object.ObjectVerticle;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Stuck;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the growth of the largest objects while the heap is {@link HeapGuard#isTight tight}, so that the rest of it
 * stays for the others. These are the largest, and those of at least half its size. Thread-safe.
 */
@ApiStatus.Internal
public final class LargestObjects {
  private static final Logger log = LoggerFactory.getLogger(LargestObjects.class);
  /** A smaller object is not the cause. */
  private static final int LEAST_PERCENT = 10;
  private static final int MEASURED_AT_ONCE = 256;
  /** After measuring, it waits for this many times as long as that took. */
  private static final int PAUSE_FACTOR = 20;

  /** By its name, because a reference would keep a dropped object in the heap. */
  private record Large(String name, long incarnation, long bytes) {
  }

  private final HeapGuard heap;
  private final Iterable<ObjectVerticle> objects;
  private final Function<String, ObjectVerticle> byName;
  private final LongSupplier nowMs;
  private List<Large> refused = List.of();
  private long sinceMs;
  private boolean isMeasuring;
  private long nextMs = Long.MIN_VALUE;

  /** @param objects those that run, at any time */
  public LargestObjects(HeapGuard heap, Iterable<ObjectVerticle> objects, Function<String, ObjectVerticle> byName,
      LongSupplier nowMs) {
    this.heap = heap;
    this.objects = objects;
    this.byName = byName;
    this.nowMs = nowMs;
    heap.afterCollection(this::collected);
  }

  private synchronized void collected() {
    if (staysTight() && !isMeasuring && nowMs.getAsLong() >= nextMs) {
      isMeasuring = true;
      measure(objects.iterator(), new ArrayList<>(), nowMs.getAsLong());
    }
  }

  /** Lets all objects grow again if it does not. */
  private synchronized boolean staysTight() {
    boolean isTight = heap.isTight();
    if (!isTight && !refused.isEmpty()) {
      refuse(List.of());
      nextMs = Long.MIN_VALUE;
    }
    return isTight;
  }

  private void measure(Iterator<ObjectVerticle> rest, List<Large> found, long beganMs) {
    List<Future<Large>> some = new ArrayList<>();
    while (rest.hasNext() && some.size() < MEASURED_AT_ONCE) {
      ObjectVerticle object = rest.next();
      some.add(object.heapBytes(heap.heapBytes())
          .map(bytes -> new Large(object.runtime().name(), object.runtime().incarnation(), bytes)));
    }
    Future.join(some).onComplete(all -> {
      some.stream().filter(Future::succeeded).map(Future::result)
          .filter(one -> one.bytes >= heap.heapBytes() / 100 * LEAST_PERCENT).forEach(found::add);
      if (rest.hasNext()) {
        measure(rest, found, beganMs);
      } else {
        measured(found, beganMs);
      }
    });
  }

  private synchronized void measured(List<Large> found, long beganMs) {
    long now = nowMs.getAsLong();
    isMeasuring = false;
    nextMs = now + PAUSE_FACTOR * (now - beganMs);
    found.sort(Comparator.comparingLong(Large::bytes).reversed());
    if (refused.isEmpty() && !found.isEmpty()) {
      sinceMs = now;
      log.warn("{}", reason(found.get(0)));
    }
    refuse(found.stream().filter(one -> one.bytes >= found.get(0).bytes / 2).toList());
  }

  private void refuse(List<Large> next) {
    refused.stream().filter(one -> next.stream().noneMatch(other -> other.name.equals(one.name))).map(this::running)
        .filter(Objects::nonNull).forEach(object -> object.refuseGrowth(null));
    refused = next;
    for (Large one : next) {
      ObjectVerticle object = running(one);
      if (object != null) {
        object.refuseGrowth(() -> refusal(one));
      }
    }
  }

  /** Null if it has ended. */
  private ObjectVerticle running(Large one) {
    ObjectVerticle object = byName.apply(one.name);
    return object != null && object.runtime().incarnation() == one.incarnation ? object : null;
  }

  private String refusal(Large one) {
    if (!staysTight()) {
      return null;
    }
    heap.checkAgain();
    return reason(one);
  }

  private String reason(Large one) {
    return "the host's memory is nearly full, and '" + one.name + "' " + advice(one);
  }

  private String advice(Large one) {
    return "takes about " + (one.bytes >> 20) + " of " + (heap.heapBytes() >> 20) + " MiB. The largest objects are "
        + "refused first. Take items out of it, or give the host a larger heap (-Xmx)";
  }

  /** The objects that may not grow now, the largest first. */
  synchronized List<Stuck> stuck() {
    return !staysTight() ? List.of() : refused.stream().filter(one -> running(one) != null)
        .map(one -> Finding.FULL.with(List.of(one.name), List.of(), "The host's memory is nearly full, and "
            + "this object " + advice(one) + ".", nowMs.getAsLong() - sinceMs, 0)).toList();
  }
}
