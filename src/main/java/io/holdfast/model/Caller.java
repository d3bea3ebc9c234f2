package io.holdfast.model;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import java.util.Arrays;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * Who makes a call, and which answers the caller has received. An object keeps an answer until the caller has it.
 *
 * @param session the session's id; null for a caller without a session, who can hold no locks and repeat no calls
 * @param holder one user of the session, such as a thread or a Java proxy; a lock belongs to a session and a holder
 * @param callId the number of the call in its session, from 1; {@link Call#NOT_REPEATED} if it is never repeated
 * @param floor the caller has the answers to all its calls below this number, except those in {@code open}
 * @param open calls below the floor that are not answered yet, ascending, at most {@value #MOST_OPEN}; null for none.
 *     The array is not copied and must not be changed
 */
public record Caller(String session, String holder, long callId, long floor, long[] open) {
  /** The greatest length of {@link #open}. */
  public static final int MOST_OPEN = 1_024;

  /**
   * Ends the id of a session whose client opens no instances of Python classes. It is in the id because only that goes
   * with a call to every host.
   */
  @ApiStatus.Internal
  public static final String DATA_ONLY = "-d";

  /** As {@link #DATA_ONLY}, for every client but a Python program with the shared key. Earlier hosts see its end. */
  @ApiStatus.Internal
  public static final String DECLARED_ONLY = "-s" + DATA_ONLY;

  /** Comes before those endings if the client can tell how the classes of stored instances compare. */
  @ApiStatus.Internal
  public static final String COMPARES = "-c";

  private static final Caller ANONYMOUS = new Caller(null, "", Call.NOT_REPEATED, 0);

  /**
   * @throws TooLarge when {@code open} has more than {@value #MOST_OPEN} numbers
   * @throws BadArguments when its numbers do not ascend from 1 or more to less than the floor
   */
  public Caller {
    if (open != null) {
      open = checked(open, floor);
    }
  }

  /** A caller who has the answers to all calls below the floor. */
  public Caller(String session, String holder, long callId, long floor) {
    this(session, holder, callId, floor, null);
  }

  /** Whether the client of this session opens no instances of Python classes. @param session null for none */
  @ApiStatus.Internal
  public static boolean takesOnlyData(String session) {
    return session == null || session.endsWith(DATA_ONLY);
  }

  /** Whether that client may see only what the type of a result declares. @param session null for none */
  @ApiStatus.Internal
  public static boolean seesOnlyDeclared(String session) {
    return session == null || session.endsWith(DECLARED_ONLY);
  }

  /** See {@link #COMPARES}. @param session null for none */
  @ApiStatus.Internal
  public static boolean comparesInstances(String session) {
    return session != null && (session.endsWith(COMPARES) || session.endsWith(COMPARES + DATA_ONLY)
        || session.endsWith(COMPARES + DECLARED_ONLY));
  }

  /** A caller without a session. */
  public static Caller anonymous() {
    return ANONYMOUS;
  }

  private static long[] checked(long[] open, long floor) {
    if (open.length > MOST_OPEN) {
      throw tooManyOpen();
    }
    long before = 0;
    for (long number : open) {
      if (number <= before || number >= floor) {
        throw new BadArguments("open calls are numbers from 1 that ascend and are below the floor " + floor + ", but "
            + number + " follows " + before + "; leave out calls from the floor on");
      }
      before = number;
    }
    return open.length == 0 ? null : open;
  }

  /** The error for a call that names too many open calls. */
  public static TooLarge tooManyOpen() {
    return new TooLarge("a call names more than " + MOST_OPEN
        + " open calls, the limit; send a lower floor and only the open calls below it");
  }

  /** Returns true if the call may be repeated, so that its answer must be kept. */
  public boolean repeatable() {
    return session != null && callId != Call.NOT_REPEATED;
  }

  /** The lowest call that may still be open: the caller has every answer below this number. */
  public long firstOpen() {
    return open == null ? floor : open[0];
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Caller caller && callId == caller.callId && floor == caller.floor
        && Objects.equals(session, caller.session) && Objects.equals(holder, caller.holder)
        && Arrays.equals(open, caller.open);
  }

  @Override
  public int hashCode() {
    return Objects.hash(session, holder, callId, floor, Arrays.hashCode(open));
  }
}
