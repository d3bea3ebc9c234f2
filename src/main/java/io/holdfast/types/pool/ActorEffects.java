package io.holdfast.types.pool;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a method of an actor has done in a worker. The messages themselves come with {@code actor_sends}, where the
 * permissions of the worker's user apply.
 *
 * @param deleted whether the earlier state and reminders are removed first
 * @param state empty if it has not changed
 * @param reminders that were set
 * @param cancelled names of reminders
 * @param toActors for each message, whether its target is meant to be an actor
 * @param plans its requests and tasks; empty if it has made none
 * @param cancelledTasks names of earlier tasks; empty if it has cancelled none
 * @param entries what it has changed of them; absent if the worker knows nothing of entries
 * @param names for each message, those of the parameters that its arguments fill by position. Reminders, tasks and
 *     continuations have such names, too
 */
public record ActorEffects(boolean deleted, long version, Optional<DictValue> state, List<NewReminder> reminders,
    List<String> cancelled, List<Boolean> toActors, @AbsentIfEmpty Optional<List<ActorPlan>> plans,
    @AbsentIfEmpty Optional<List<String>> cancelledTasks, @AbsentIfEmpty Optional<List<NewEntries>> entries,
    @AbsentIfEmpty Optional<List<List<String>>> names) {
  /** Without the names of parameters. */
  public ActorEffects(boolean deleted, long version, Optional<DictValue> state, List<NewReminder> reminders,
      List<String> cancelled, List<Boolean> toActors, Optional<List<ActorPlan>> plans,
      Optional<List<String>> cancelledTasks, Optional<List<NewEntries>> entries) {
    this(deleted, version, state, reminders, cancelled, toActors, plans, cancelledTasks, entries, Optional.empty());
  }


  /** Without requests, tasks and entries. */
  public ActorEffects(boolean deleted, long version, Optional<DictValue> state, List<NewReminder> reminders,
      List<String> cancelled, List<Boolean> toActors) {
    this(deleted, version, state, reminders, cancelled, toActors, Optional.empty(), Optional.empty(),
        Optional.empty());
  }

  /**
   * The changes of the entries with one name.
   *
   * @param cleared whether all earlier ones are removed first
   * @param put each a key and its value
   * @param removed their keys
   */
  @ApiStatus.Internal
  public record NewEntries(String name, boolean cleared, List<List<Value>> put, List<Value> removed) {
  }

  /** A reminder. @param everyMs empty if it comes once */
  public record NewReminder(String name, long atMs, Optional<Long> everyMs, String op, Value args,
      @AbsentIfEmpty Optional<List<String>> names) {
    /** Without the names of parameters. */
    public NewReminder(String name, long atMs, Optional<Long> everyMs, String op, Value args) {
      this(name, atMs, everyMs, op, args, Optional.empty());
    }
  }

  /**
   * A request or a task.
   *
   * @param message of a request: the position of its message
   * @param dropped whether the actor has deleted itself afterwards. Then no continuation runs
   */
  @ApiStatus.Internal
  public record ActorPlan(Optional<Integer> message, Optional<NewTask> task, Optional<NextCall> then,
      Optional<NextCall> orElse, boolean dropped) {
  }

  /** A task. @param name by which its actor can cancel it; empty for none */
  @ApiStatus.Internal
  public record NewTask(String function, Value args, Optional<String> name, long timeoutMs, int attempts,
      long firstPauseMs, long longestPauseMs, @AbsentIfEmpty Optional<List<String>> names) {
  }

  /** A continuation. @param slot the position or name that the outcome gets among the arguments; None for neither */
  @ApiStatus.Internal
  public record NextCall(String op, Value args, Value slot, @AbsentIfEmpty Optional<List<String>> names) {
  }
}
