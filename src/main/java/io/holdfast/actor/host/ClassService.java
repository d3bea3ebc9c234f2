package io.holdfast.actor.host;

import io.holdfast.access.Permission;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.VersionedValue;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.routing.HostCall;
import io.holdfast.host.routing.HostService;
import io.holdfast.host.routing.Needs;
import io.holdfast.host.routing.Right;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorDescription;
import io.holdfast.overview.ActorSchemas;
import io.holdfast.overview.StoredState;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Describes the classes of actors, and has them convert states between their versions. */
@ApiStatus.Internal
public record ClassService(HostedActors actors) {
  private static final int MOST_STATES = 1_000;

  @Needs(Right.OWN_CHECK)
  Future<ActorSchemas> actorSchemas(HostCall asked, String type) {
    if (!StateService.mayWatchSome(asked, type)) {
      asked.require(Right.HOST_READS, "actor_schemas", null);
    }
    Optional<Value> methods = Optional.ofNullable(actors.classes().find(type))
        .flatMap(code -> code.methodSchema().map(its -> ClassSchema.withStored(its, code.stateSchema().orElseThrow())));
    return actors.schemas.of(type).map(known -> new ActorSchemas(known.running(),
        Stream.concat(known.remembered().stream(), methods.stream()).toList(), known.storedVersion()));
  }

  @Needs(Right.OWN_CHECK)
  Future<List<ActorDescription>> actorClasses(HostCall asked, List<String> types) {
    return actors.catalog.describe(types)
        .map(all -> asked.isTrusted() ? all : all.stream().flatMap(each -> shown(asked, each)).toList());
  }

  private static Stream<ActorDescription> shown(HostCall asked, ActorDescription whole) {
    boolean watches = StateService.mayWatchSome(asked, whole.type());
    boolean callsAll = StateService.mayOnSome(asked, whole.type(), Permission.OWN, false);
    ActorDescription part = whole.only(
        each -> callsAll || StateService.mayOnSome(asked, whole.type(), each.name(), each.reads()), watches);
    return watches || !part.operations().isEmpty() ? Stream.of(part) : Stream.empty();
  }

  @Needs(Right.WATCH)
  Future<Void> requireReading(HostCall asked, String actor, String operation) {
    return actors.atLeader(asked, actor, table -> {
      String type = ActorNames.type(actor);
      TypeModel model = actors.classes().model(type);
      if (model == null) {
        throw new Unavailable(actors.classes().missing(type));
      } else if (!model.operation(operation).reads()) {
        throw new BadArguments(type + "." + operation + " is not marked as an operation that only reads, so it was not "
            + "called: asking again would repeat its effects. Follow another operation, or mark this one with "
            + "@Operation(reads = true) or @holdfast.reads");
      }
      return Future.succeededFuture();
    });
  }

  @Needs(Right.OWN_CHECK)
  Future<Long> beginMigration(HostCall asked, String type, Optional<Long> to) {
    asked.require(Right.EDIT, "begin_migration", type + "/*");
    return actors.migrations.begin(type, to);
  }

  @Needs(Right.OWN_CHECK)
  Future<List<Value>> convertStates(HostCall asked, List<StoredState> states, long version) {
    states.stream().filter(Objects::nonNull).forEach(each -> asked.require(Right.EDIT, "revert_actor", each.actor()));
    if (states.size() > MOST_STATES || states.stream().anyMatch(each -> each == null || each.state().isEmpty())
        || states.stream().map(each -> HostService.typeOfActor(each.actor())).distinct().count() != 1) {
      throw new BadArguments("'states' has 1 to " + MOST_STATES + " states of actors of one type; pass each as "
          + "actor_state gives it");
    }
    return actors.convert(new ValueBatch(ActorNames.type(states.get(0).actor()), Optional.empty(), version,
        states.stream().map(each -> new VersionedValue(ActorNames.key(each.actor()), each.version(),
            each.state().get())).toList()))
        .map(all -> all.stream().map(each -> each.value().orElse(Value.none())).toList());
  }
}
