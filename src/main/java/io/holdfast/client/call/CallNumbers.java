package io.holdfast.client.call;

import io.holdfast.model.Caller;
import java.util.Arrays;
import java.util.BitSet;
import org.jetbrains.annotations.ApiStatus;

/**
 * Numbers the calls of a session and tracks which are answered: all below {@code floor}, except those in {@code open}.
 *
 * <p>Normally {@code floor} is the lowest unanswered call. When one call has waited while more than {@link
 * #MOST_BEHIND} later ones were answered, the floor moves past it and the call is listed in {@code open}. So hosts need
 * not keep the answers of all later calls while one call waits. Thread-safe.
 */
@ApiStatus.Internal
public final class CallNumbers {
  /** How many answered calls above the floor, whose answers hosts keep, make the floor move past a waiting call. */
  static final int MOST_BEHIND = 1_024;

  /** The most calls in {@code open}; {@link Caller#MOST_OPEN} is the limit of the protocol. */
  public static final int MOST_OPEN = 256;

  private static final long[] NONE = {};

  private BitSet answered = new BitSet();
  private long first = 1; // the number of bit 0
  private int behind; // how many bits are set above the floor
  private long[] open = NONE; // ascending; never changed, as calls under way hold it
  private long floor = 1;
  private long next = 1;

  /** The caller of the session's next call. */
  synchronized Caller next(String session, String holder) {
    return new Caller(session, holder, next++, floor, open);
  }

  /** The lowest call without an answer. */
  synchronized long firstOpen() {
    return open.length > 0 ? open[0] : floor;
  }

  /** The caller of an earlier call that is sent now. */
  synchronized Caller present(Caller earlier) {
    return new Caller(earlier.session(), earlier.holder(), earlier.callId(), floor, open);
  }

  synchronized void answered(long number) {
    if (number < floor) {
      close(number);
    } else if (number == floor) {
      raiseFloor();
    } else {
      answered.set((int) (number - first));
      behind++;
    }
    while (behind > MOST_BEHIND && open.length < MOST_OPEN) {
      open = Arrays.copyOf(open, open.length + 1);
      open[open.length - 1] = floor;
      raiseFloor();
    }
  }

  private void close(long number) {
    int at = Arrays.binarySearch(open, number);
    if (at >= 0) {
      long[] rest = new long[open.length - 1];
      System.arraycopy(open, 0, rest, 0, at);
      System.arraycopy(open, at + 1, rest, at, rest.length - at);
      open = rest;
    }
  }

  /** To the next number without an answer. */
  private void raiseFloor() {
    int at = (int) (floor - first);
    int run = answered.nextClearBit(at + 1) - at;
    floor += run;
    behind -= run - 1;
    if (behind == 0) {
      answered.clear();
      first = floor;
    } else if (at + run > answered.length() / 2) { // a shift at each step would take quadratic time
      answered = answered.get(at + run, answered.length());
      first = floor;
    }
  }
}
