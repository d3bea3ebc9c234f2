package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What an object is and where it runs, without its contents. The name {@code TYPE/} stands for all keys of a type.
 *
 * @param stored whether a journal keeps it
 * @param nodes the ids of the nodes that run it; only a type can have several
 * @param bytes of its state as JSON, if the host measures that
 * @param items the items of a built-in type, or the keys of a type. Of a queue, only the items that wait
 * @param calls of its class's methods since it came to its node; empty for a single key, whose calls nobody counts
 * @param moved its text continues "it came here"; empty if it was made where it is
 */
@ApiStatus.Internal
public record ObjectSummary(String name, String type, HostedAs kind, boolean stored, List<String> nodes,
    @AbsentIfEmpty Optional<Long> bytes, @AbsentIfEmpty Optional<Long> items, @AbsentIfEmpty Optional<Long> calls,
    @AbsentIfEmpty Optional<Overview.Event> moved) {

  /** How an object is hosted, which decides what outlives its node. */
  public enum HostedAs { DURABLE, SINGLETON, PER_KEY, ACTOR, IN_WORKER, IN_MEMORY }

  /** Adds what another node says of the name. Two nodes have a single object only for a moment, while it moves. */
  public ObjectSummary plus(ObjectSummary other) {
    if (!name.equals(type + "/") || kind != other.kind) {
      return this;
    }
    return new ObjectSummary(name, type, kind, stored, Stream.concat(nodes.stream(), other.nodes.stream()).sorted()
        .toList(), bytes, sum(items, other.items), sum(calls, other.calls), moved);
  }

  private static Optional<Long> sum(Optional<Long> one, Optional<Long> other) {
    return Stream.concat(one.stream(), other.stream()).reduce(Long::sum);
  }
}
