package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * How the fields of one record differ from those of its type. {@link ReadPolicy} decides what follows.
 *
 * @param unknown the names that the type lacks, without those that hold their defaults
 * @param unused further ones, which the class accepts in a call, and drops
 * @param successor null unless an unknown field may have been renamed to it
 */
record Misfit(Walk.Place at, Fields type, OtherVersions others, List<Value> unknown, List<Value> unused,
    List<Field> missing, Field successor) {

  /** If not, the class may have changed before any schema was remembered, and has run like this ever since. */
  boolean isWriterKnown() {
    return unknown.stream().anyMatch(others::have);
  }

  /** Whether a known version has one of the unknown fields, or lacks one of the missing ones. */
  boolean isOfKnownVersion() {
    return isWriterKnown() || missing.stream().anyMatch(others::someLack);
  }

  /** Whether the way to it leads through a bean or an alias. Version 0.4 let the records there lose components. */
  boolean wasUnchecked() {
    return Stream.iterate(at, Objects::nonNull, Walk.Place::outer).anyMatch(step -> {
      Field field = step.type().fields().find(step.key());
      return step.type().fields().owner().isBean()
          || field != null && !step.key().equals(field.name()) && !step.key().equals(field.plainName());
    });
  }
}
