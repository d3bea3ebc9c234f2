package io.holdfast.overview;

import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Says in which version of an actor's class a client wants to see states and entries.
 *
 * @param versions that the client could mean. It gets that of the running class if the list has it, or is empty; else
 *     the highest
 * @param fields of the client's own class, at the top; empty for a value without fields. With this, a value that
 *     cannot be converted comes as it is stored, and does not fail the call
 * @param schema of the client's class, for conditions on fields that no host knows yet
 * @param upgrades whether the client upgrades earlier versions itself, and checks them with {@code matching_states}
 * @param inferred whether the program has not named its version, and so may count on values as they are stored
 */
public record StateReader(List<Long> versions, @AbsentIfEmpty Optional<List<Value>> fields,
    @AbsentIfEmpty Optional<Value> schema, @AbsentIfEmpty Optional<Boolean> upgrades,
    @AbsentIfEmpty Optional<Boolean> inferred) {

  /** A client without a class of its own, which gets this version or an error. */
  public static StateReader of(long version) {
    return new StateReader(List.of(version), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** The same reader, with the one version that it gets beside a class of that version. */
  public StateReader beside(long running) {
    long version = versionBeside(running);
    return version == 0 ? this : new StateReader(List.of(version), fields, schema, upgrades, inferred);
  }

  /** Returns the version that it gets beside a class of that version. Each is 0 if it is not known. */
  public long versionBeside(long running) {
    return versions.isEmpty() || versions.contains(running) ? running : Collections.max(versions);
  }
}
