package io.holdfast.overview;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.Overview.Thresholds;
import org.jetbrains.annotations.ApiStatus;

/** Decides when a message or a reminder that waits counts as stuck. */
@ApiStatus.Internal
public final class ActorDelays {
  /** @param lacksCode whether it waits for other code, which does not come by itself */
  public record Delay(Event event, boolean lacksCode) {
  }

  private ActorDelays() {
  }

  /** An error that names a type says that the code of this type cannot take the call. */
  public static boolean lacksCode(HoldfastException why) {
    return (why instanceof Unavailable || why instanceof NoSuchOperation) && why.about() != null;
  }

  /** Like a deadlock, a wait for other code does not end by itself. So it is reported just as early. */
  public static boolean isStuck(ActorUse type, Thresholds thresholds) {
    long agoMs = type.delay().map(Event::agoMs).orElse(-1L);
    return agoMs >= thresholds.silentMs() || agoMs >= thresholds.deadlockMs() && type.delayLacksCode().orElse(false);
  }
}
