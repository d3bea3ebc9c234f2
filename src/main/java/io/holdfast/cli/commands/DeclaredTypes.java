package io.holdfast.cli.commands;

import io.holdfast.client.SharedObjects;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.stream.Stream;

/** Asks the host which types the class of an actor declares. */
final class DeclaredTypes {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private DeclaredTypes() {
  }

  /**
   * Gives the schema of the running class, or else of the latest one. It gives null if the host has none, or does not
   * show it to this user. Then the class alone checks what it gets.
   *
   * @param version of the state; 0 for any
   */
  static Future<ClassSchema> schemaOf(SharedObjects objects, String actor, long version) {
    return objects.call("", "actor_schemas", Arguments.positional(Value.of(String.valueOf(ActorNames.type(actor)))),
        TIMEOUT).map(answer -> JavaValues.toJava(answer, ActorSchemas.class))
        .map(all -> Stream.concat(all.remembered().stream(), all.running().stream()).map(ClassSchema::parse)
            .filter(each -> version == 0 || each.version() == version).reduce((earlier, later) -> later)
            .filter(latest -> !latest.isOfFields() || !latest.operations().isEmpty()).orElse(null))
        .otherwiseEmpty();
  }
}
