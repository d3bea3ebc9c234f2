package io.holdfast.types;

import io.holdfast.model.ObjectCall;
import io.holdfast.types.SharedSchedule.Missed;
import io.vertx.core.Future;
import java.util.Optional;

/** The operations of a {@link SharedSchedule} as version 0.2 had them: without a time limit of the job's own. */
public interface FormerSchedule {

  /** Makes the call once at a time, with the usual time limit. */
  default Future<Boolean> at(String name, long timeMs, ObjectCall call) {
    return ((SharedSchedule) this).at(name, timeMs, call, Optional.empty());
  }

  /** Makes the call once after a delay, with the usual time limit. */
  default Future<Boolean> after(String name, long delayMs, ObjectCall call) {
    return ((SharedSchedule) this).after(name, delayMs, call, Optional.empty());
  }

  /** Makes the call at regular intervals, with the usual time limit. */
  default Future<Boolean> every(String name, long everyMs, ObjectCall call, Missed missed) {
    return ((SharedSchedule) this).every(name, everyMs, call, missed, Optional.empty());
  }

  /** Makes the call whenever the cron expression says, with the usual time limit. */
  default Future<Boolean> cron(String name, String expression, ObjectCall call, String zone, Missed missed) {
    return ((SharedSchedule) this).cron(name, expression, call, zone, missed, Optional.empty());
  }
}
