package io.holdfast.types.pool;

import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;

/**
 * What a worker says of itself beside a class that it offers.
 *
 * @param rejoins whether its process has been attached before
 * @param answersStopped whether it answers a cancelled attempt of a task with a limit of 1, when the code has ended
 * @param fingerprint a hash of the code of the class, or null
 */
record WorkerTraits(boolean rejoins, boolean answersStopped, Long fingerprint) {
  static WorkerTraits in(Value described) {
    return new WorkerTraits(says(described, "rejoins"), says(described, "answers_stopped"),
        described instanceof DictValue offer && offer.get("fingerprint") instanceof IntValue its ? its.value() : null);
  }

  private static boolean says(Value described, String trait) {
    return described instanceof DictValue offer && Value.of(true).equals(offer.get(trait));
  }
}
