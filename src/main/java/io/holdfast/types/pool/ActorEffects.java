package io.holdfast.types.pool;

import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * What a method of an actor has done in a worker. The messages themselves come with {@code actor_sends}, where the
 * permissions of the worker's user apply.
 *
 * @param deleted whether the earlier state and reminders are removed first
 * @param state empty if it has not changed
 * @param reminders that were set
 * @param cancelled names of reminders
 * @param toActors for each message, whether its target is meant to be an actor
 */
public record ActorEffects(boolean deleted, long version, Optional<DictValue> state, List<NewReminder> reminders,
    List<String> cancelled, List<Boolean> toActors) {

  /** A reminder. @param everyMs empty if it comes once */
  public record NewReminder(String name, long atMs, Optional<Long> everyMs, String op, Value args) {
  }
}
