package io.holdfast.overview;

import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * The schemas of one type of actors, or of one interface of tasks.
 *
 * @param running of the class at the host that answers, or of the worker that attached last; empty if there is none
 * @param remembered of the classes that have run in the cluster, the oldest first
 * @param storedVersion present while {@code holdfast migrate --to} has the type store an earlier version
 */
public record ActorSchemas(Optional<Value> running, List<Value> remembered, Optional<Long> storedVersion) {
}
