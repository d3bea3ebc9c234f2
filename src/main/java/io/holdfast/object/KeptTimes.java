package io.holdfast.object;

import io.holdfast.journal.format.CommonFact.Dated;
import io.holdfast.value.Value;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Times of an object that go on through restarts. The facts of its type say how long each lasts. A turn that has begun
 * some ends with one more fact, {@link Dated}, which says when that was by the wall clock. A time without a date, as in
 * a journal of an earlier version, begins again in full and is dated then.
 */
@ApiStatus.Internal
public interface KeptTimes {
  /** When the time of a key began. */
  record KeyDate(Value key, long wallMs) {
  }

  /** Tells them from the object's other times in a snapshot. */
  String name();

  /** Asked after each turn: be fast. */
  boolean hasUndated();

  /** All times without a date began then. */
  void dateAll(long wallMs);

  /** Without a journal, times have no dates. Gives each its own, because the object is about to change its host. */
  void dateEach(long wallMs);

  /** Takes over a date of a snapshot. */
  void date(KeyDate date);

  /** To be applied after the snapshot of the type. */
  Stream<KeyDate> dates();

  /** The same as they are now, for any thread to read later. */
  default List<KeyDate> capturedDates() {
    return dates().toList();
  }

  /**
   * How much is left of a time; negative if it is over. Never more than all of it, whatever the clocks of this host and
   * of the one before say.
   */
  static long leftMs(long lastsMs, long beganWallMs, long wallMs) {
    return lastsMs - Math.max(0, wallMs - beganWallMs);
  }
}
