package io.holdfast.object.instance;

import io.holdfast.journal.format.PlainJson;
import io.holdfast.model.StateModel;
import io.holdfast.object.ObjectLimits;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.value.DictValue;
import io.holdfast.value.StateJson;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The size of a durable object's state in bytes of JSON, its limit, and the warning before it is reached. */
@ApiStatus.Internal
public final class StateSize {
  static final String WAYS_OUT = "SharedVerticle.perKey gives each key an object of its own "
      + "(docs/durable-objects.md#one-object-for-each-key), and the setting limits.durableBytes raises the limit";

  private static final Logger log = LoggerFactory.getLogger(StandingInstance.class);
  /** A frame has at most 16 MiB, and a watcher gets the state inside an answer. */
  private static final int LARGEST = (16 << 20) - (64 << 10);

  private volatile int bytes;
  private int warnedOfLimit; // 0 while it is far from the limit

  StateSize() {
  }

  public static int limitOf(ObjectLimits limits) {
    return Math.min(LARGEST, limits.getDurableBytes());
  }

  /**
   * A timer cannot be refused: it has had its effects, and would have them again. So it may add a quarter.
   * Beyond that, calls are refused until the state fits.
   */
  static int limitWithoutCall(int limit) {
    return Math.min(LARGEST, limit + limit / 4);
  }

  /** The limit while an instance takes this state. It must open on every host, also if the class has new fields. */
  static int toOpen(DictValue stored) {
    return of(stored) + StateModel.MOST_BYTES;
  }

  static int of(DictValue state) {
    byte[] json = StateJson.kept(state, 0);
    return (json != null ? json : PlainJson.toBytes(state)).length;
  }

  /** Callable from any thread. */
  int bytes() {
    return bytes;
  }

  /** Warns once, until the state has shrunk to half the limit or the limit has changed. */
  void measure(String object, DictValue state, int limit) {
    bytes = of(state);
    if (isNear(limit) && warnedOfLimit != limit) {
      warnedOfLimit = limit;
      log.warn("'{}' is nearly full. {}", object, sentence(limit));
    } else if (bytes < limit / 2) {
      warnedOfLimit = 0;
    }
  }

  boolean isNear(int limit) {
    return bytes >= limit / 4 * 3;
  }

  Optional<Stuck> finding(String object, int limit) {
    return !isNear(limit) ? Optional.empty()
        : Optional.of(Finding.NEARLY_FULL.with(List.of(object), List.of(), sentence(limit), 0, 0));
  }

  private String sentence(int limit) {
    return String.format(Locale.ROOT, "Its state has %,d bytes, and calls that grow it beyond %,d fail. %s.", bytes,
        limit, WAYS_OUT);
  }
}
