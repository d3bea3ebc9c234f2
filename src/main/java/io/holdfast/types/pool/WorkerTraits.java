package io.holdfast.types.pool;

import io.holdfast.value.DictValue;
import io.holdfast.value.Value;

/**
 * What a worker says of itself beside a class that it offers. Workers before version 0.6 say nothing.
 *
 * @param rejoins whether its process has been attached before
 * @param answersStopped whether it answers a cancelled attempt of a task with a limit of 1, when the code has ended
 */
record WorkerTraits(boolean rejoins, boolean answersStopped) {
  static WorkerTraits in(Value described) {
    return new WorkerTraits(says(described, "rejoins"), says(described, "answers_stopped"));
  }

  private static boolean says(Value described, String trait) {
    return described instanceof DictValue offer && Value.of(true).equals(offer.get(trait));
  }
}
