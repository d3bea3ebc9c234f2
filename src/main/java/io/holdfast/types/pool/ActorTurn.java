package io.holdfast.types.pool;

import io.holdfast.model.AbsentIfEmpty;
import io.holdfast.value.DictValue;
import java.util.Map;
import java.util.Optional;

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
 */
public record ActorTurn(String type, String key, String method, long version, DictValue state,
    Map<String, Long> reminders, long nowMs, @AbsentIfEmpty Optional<Boolean> waitsForCode,
    @AbsentIfEmpty Optional<Long> timeLimitMs, @AbsentIfEmpty Optional<Boolean> dataOnly,
    @AbsentIfEmpty Optional<Map<String, String>> trace) {
  /** Of a client's call, without a time limit. */
  public ActorTurn(String type, String key, String method, long version, DictValue state, Map<String, Long> reminders,
      long nowMs) {
    this(type, key, method, version, state, reminders, nowMs, Optional.empty(), Optional.empty(), Optional.empty(),
        Optional.empty());
  }
}
