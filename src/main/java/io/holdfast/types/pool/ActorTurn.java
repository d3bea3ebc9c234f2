package io.holdfast.types.pool;

import io.holdfast.value.DictValue;
import java.util.Map;

/**
 * All that a worker has to know of an actor to run one of its methods.
 *
 * @param version of the class that has stored the state; 0 if none is stored
 * @param reminders when each comes next, by name
 * @param nowMs the host's wall clock. Times are in milliseconds since 1970
 */
public record ActorTurn(String type, String key, String method, long version, DictValue state,
    Map<String, Long> reminders, long nowMs) {
}
