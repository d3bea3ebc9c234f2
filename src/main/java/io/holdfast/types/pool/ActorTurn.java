package io.holdfast.types.pool;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * All that a worker has to know of an actor to run one of its methods.
 *
 * @param version of the class that has stored the state; 0 if none is stored
 * @param reminders when each comes next, by name
 * @param nowMs the host's wall clock. Times are in milliseconds since 1970
 * @param waitsForCode true for a reminder, and for a message to an actor, unless their sender handles refusals. A
 *     worker that cannot read their arguments answers with {@code lacks} alone, and they wait for one that can
 * @param timeLimitMs how long the method may run; the pool sees to that
 * @param dataOnly true if the caller opens no instances, so that the worker should convert the result to data
 * @param trace the W3C headers of the operation's span, if it is part of a trace
 * @param takesPlans true if the hosts read requests and tasks in the effects
 * @param task present if this is an attempt of a task. Then {@code method} is its function, and there is no state
 * @param entries those that are stored, by their names. Absent unless the hosts read entries in the effects
 * @param entriesToken tells this operation from all others, also from those of another leader. The pool adds it to each
 *     read of entries; absent if none are stored
 * @param versions absent if only one version of the class has run, and it stores its own version
 * @param names of the arguments by position, in the code that has made the call; absent unless the call has waited
 * @param takesBatches true if a worker may take several methods at a time, and hand in their messages together
 * @param shown true if the caller is to see only what the declared type shows of the result
 * @param hasBacklog true if many calls wait for this actor. The pool then hands the method out early
 * @param takesVerdicts true if the host of the actor reads an error in the outcome
 */
public record ActorTurn(String type, String key, String method, long version, DictValue state,
    Map<String, Long> reminders, long nowMs, @AbsentIfEmpty Optional<Boolean> waitsForCode,
    @AbsentIfEmpty Optional<Long> timeLimitMs, @AbsentIfEmpty Optional<Boolean> dataOnly,
    @AbsentIfEmpty Optional<Map<String, String>> trace, @AbsentIfEmpty Optional<Boolean> takesPlans,
    @AbsentIfEmpty Optional<AttemptOfTask> task, @AbsentIfEmpty Optional<Map<String, EntriesOfTurn>> entries,
    @AbsentIfEmpty Optional<Long> entriesToken, @AbsentIfEmpty Optional<VersionsOfTurn> versions,
    @AbsentIfEmpty Optional<List<Value>> names, @AbsentIfEmpty Optional<Boolean> takesBatches,
    @AbsentIfEmpty Optional<Boolean> shown, @AbsentIfEmpty Optional<Boolean> hasBacklog,
    @AbsentIfEmpty Optional<Boolean> takesVerdicts) {
  /** The key of {@link #entriesToken} in a read of entries. */
  @ApiStatus.Internal
  public static final String TOKEN = "token";
  /** The name of the thread with which a worker takes the attempts of tasks, and hears that they are cancelled. */
  static final String THREAD_OF_TASKS = "tasks";
  /** The type of the error with which the pool ends an attempt at its time limit. */
  @ApiStatus.Internal
  public static final String TOO_LONG = "holdfast.TimeLimit";
  /** The type of the error with which the pool ends a method at its time limit. */
  @ApiStatus.Internal
  public static final String METHOD_TOO_LONG = "holdfast.Timeout";
  /** The type of the error with which the pool returns an attempt that no worker has taken during its slot. */
  @ApiStatus.Internal
  public static final String MISSED_SLOT = "holdfast.MissedSlot";

  /**
   * An attempt of a task.
   *
   * @param id that all attempts of the task share
   * @param number 1 for the first
   * @param wantsResult false if no continuation takes the result
   * @param token by which its reports find it
   * @param losses how many workers were lost while they ran this task
   * @param then the continuation that takes the result
   * @param paced true if the hosts know the {@link OfferedRate} of its function
   * @param slotMs how long it may wait in the pool; absent unless a rate applies
   */
  @ApiStatus.Internal
  public record AttemptOfTask(String id, int number, boolean wantsResult, @AbsentIfEmpty Optional<Long> token,
      @AbsentIfEmpty Optional<Integer> losses, @AbsentIfEmpty Optional<String> then,
      @AbsentIfEmpty Optional<Boolean> paced, @AbsentIfEmpty Optional<Long> slotMs) {
  }

  /**
   * The stored entries of one name.
   *
   * @param version of the class that has changed them last
   * @param ahead some that the method will probably read
   */
  @ApiStatus.Internal
  public record EntriesOfTurn(long size, long version, boolean textKeys,
      @AbsentIfEmpty Optional<List<EntryAhead>> ahead) {
  }

  /** An entry that comes with the turn. @param value None if no entry has this key */
  @ApiStatus.Internal
  public record EntryAhead(Value key, long version, Value value) {
  }

  /**
   * What concerns the other versions of the class.
   *
   * @param schemas changes whenever the result of the pool's {@code actor_schemas} does
   * @param stored the version to which a later class downgrades all that it stores; 0 for none
   */
  @ApiStatus.Internal
  public record VersionsOfTurn(long schemas, long stored) {
  }

  /** For a host that takes no verdicts. */
  public ActorTurn(String type, String key, String method, long version, DictValue state, Map<String, Long> reminders,
      long nowMs, Optional<Boolean> waitsForCode, Optional<Long> timeLimitMs, Optional<Boolean> dataOnly,
      Optional<Map<String, String>> trace, Optional<Boolean> takesPlans, Optional<AttemptOfTask> task,
      Optional<Map<String, EntriesOfTurn>> entries, Optional<Long> entriesToken, Optional<VersionsOfTurn> versions,
      Optional<List<Value>> names, Optional<Boolean> takesBatches, Optional<Boolean> shown,
      Optional<Boolean> hasBacklog) {
    this(type, key, method, version, state, reminders, nowMs, waitsForCode, timeLimitMs, dataOnly, trace, takesPlans,
        task, entries, entriesToken, versions, names, takesBatches, shown, hasBacklog, Optional.empty());
  }

  /** For a caller that sees the whole result. */
  public ActorTurn(String type, String key, String method, long version, DictValue state, Map<String, Long> reminders,
      long nowMs, Optional<Boolean> waitsForCode, Optional<Long> timeLimitMs, Optional<Boolean> dataOnly,
      Optional<Map<String, String>> trace, Optional<Boolean> takesPlans, Optional<AttemptOfTask> task,
      Optional<Map<String, EntriesOfTurn>> entries, Optional<Long> entriesToken, Optional<VersionsOfTurn> versions,
      Optional<List<Value>> names, Optional<Boolean> takesBatches) {
    this(type, key, method, version, state, reminders, nowMs, waitsForCode, timeLimitMs, dataOnly, trace, takesPlans,
        task, entries, entriesToken, versions, names, takesBatches, Optional.empty(), Optional.empty());
  }

  /** Without versions. */
  public ActorTurn(String type, String key, String method, long version, DictValue state, Map<String, Long> reminders,
      long nowMs, Optional<Boolean> waitsForCode, Optional<Long> timeLimitMs, Optional<Boolean> dataOnly,
      Optional<Map<String, String>> trace, Optional<Boolean> takesPlans, Optional<AttemptOfTask> task,
      Optional<Map<String, EntriesOfTurn>> entries, Optional<Long> entriesToken) {
    this(type, key, method, version, state, reminders, nowMs, waitsForCode, timeLimitMs, dataOnly, trace, takesPlans,
        task, entries, entriesToken, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** Without entries. */
  public ActorTurn(String type, String key, String method, long version, DictValue state, Map<String, Long> reminders,
      long nowMs, Optional<Boolean> waitsForCode, Optional<Long> timeLimitMs, Optional<Boolean> dataOnly,
      Optional<Map<String, String>> trace, Optional<Boolean> takesPlans, Optional<AttemptOfTask> task) {
    this(type, key, method, version, state, reminders, nowMs, waitsForCode, timeLimitMs, dataOnly, trace, takesPlans,
        task, Optional.empty(), Optional.empty());
  }

  /** Of a method that can make no requests and no tasks. */
  public ActorTurn(String type, String key, String method, long version, DictValue state, Map<String, Long> reminders,
      long nowMs, Optional<Boolean> waitsForCode, Optional<Long> timeLimitMs, Optional<Boolean> dataOnly,
      Optional<Map<String, String>> trace) {
    this(type, key, method, version, state, reminders, nowMs, waitsForCode, timeLimitMs, dataOnly, trace,
        Optional.empty(), Optional.empty());
  }

  /** Of a client's call, without a time limit. */
  public ActorTurn(String type, String key, String method, long version, DictValue state, Map<String, Long> reminders,
      long nowMs) {
    this(type, key, method, version, state, reminders, nowMs, Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty());
  }

  /** The same turn with these versions. */
  @ApiStatus.Internal
  public ActorTurn with(Optional<VersionsOfTurn> known) {
    return new ActorTurn(type, key, method, version, state, reminders, nowMs, waitsForCode, timeLimitMs, dataOnly,
        trace, takesPlans, task, entries, entriesToken, known, names, takesBatches, shown, hasBacklog, takesVerdicts);
  }

  /** The same turn for a call of the user's code, which takes verdicts. The names of its arguments may be null. */
  @ApiStatus.Internal
  public ActorTurn withNames(List<Value> stored) {
    return new ActorTurn(type, key, method, version, state, reminders, nowMs, waitsForCode, timeLimitMs, dataOnly,
        trace, takesPlans, task, entries, entriesToken, versions, Optional.ofNullable(stored), takesBatches, shown,
        hasBacklog, Optional.of(true));
  }

  /** What its state and its entries weigh, but at most {@code enough} each. */
  long weight(long enough) {
    long weight = Weight.of(state, enough);
    for (EntriesOfTurn stored : entries.orElse(Map.of()).values()) {
      for (EntryAhead entry : stored.ahead().orElse(List.of())) {
        weight += Weight.of(entry.value(), enough);
      }
    }
    return weight;
  }
}
