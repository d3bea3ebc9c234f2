package io.holdfast.overview;

import io.holdfast.overview.Overview.Event;
import io.holdfast.overview.Overview.Thresholds;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** Decides when a message or a reminder that waits counts as stuck. */
@ApiStatus.Internal
public final class ActorDelays {
  /** How Java classes and workers decline a call. Other hosts send only the text. */
  private static final Pattern DECLINED =
      Pattern.compile("can read (its|these) arguments|has no (such operation|operation ')");

  private ActorDelays() {
  }

  /** Like a deadlock, a wait for other code does not end by itself. So it is reported just as early. */
  public static boolean isStuck(Event delay, Thresholds thresholds) {
    return delay.agoMs() >= thresholds.silentMs()
        || delay.agoMs() >= thresholds.deadlockMs() && DECLINED.matcher(delay.text()).find();
  }
}
