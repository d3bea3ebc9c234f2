package io.holdfast.actor.store;

import java.util.LinkedHashSet;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The actors that were loaded when there was no more room. They are unloaded first (bimodal insertion). Otherwise, with
 * more actors in use than fit, each would be pushed out before its next turn, and the collector would copy all of them
 * in vain. Not thread-safe.
 */
@ApiStatus.Internal
public final class Visitors<A> {
  /** A larger actor takes too long to load again, so it stays when its visit ends. */
  public static final int LARGEST_BYTES = 4_096;
  /** A visitor stays until so many more have come. By then, its messages are usually delivered. */
  private static final int MOST = 512;
  private static final int FEWEST = 64;
  /** One of so many newcomers is no visitor, so that the loaded actors follow a change of the workload. */
  private static final int STAYING_ONE_OF = 32;

  private final Set<A> present = new LinkedHashSet<>(); // the eldest first
  private long newcomers;

  private static long most(long room) {
    return Math.min(MOST, room / 4);
  }

  /** Decides whether the next newcomer only visits, when the room for so many actors is taken. */
  public boolean takesNext(long room) {
    return most(room) >= FEWEST && ++newcomers % STAYING_ONE_OF != 0;
  }

  /** Removes and returns the visitor that has to make way for one more; null if none has to. */
  public A makeWay(long room) {
    A eldest = present.size() < most(room) ? null : present.iterator().next();
    present.remove(eldest);
    return eldest;
  }

  public void add(A actor) {
    present.add(actor);
  }

  public void remove(A actor) {
    present.remove(actor);
  }

  public int size() {
    return present.size();
  }

  public void clear() {
    present.clear();
  }
}
