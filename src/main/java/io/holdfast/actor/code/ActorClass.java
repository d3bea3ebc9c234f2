package io.holdfast.actor.code;

import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.model.Call;
import io.holdfast.model.binding.schemas.ClassRevision;
import io.holdfast.object.Clock;
import io.holdfast.object.ObjectType;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A user's class of actors, as the host sees it. With {@link ActorCode} and {@link TaskCode}, this is all that the host
 * knows of users' code, wherever that runs. Thread-safe.
 */
@ApiStatus.Internal
public interface ActorClass {
  /** Its operations. */
  ObjectType type();

  ActorRules rules();

  Warnings warnings();

  /** Empty for a plain class, and for a worker that describes neither its class nor its state. */
  Optional<ClassSchema> schema();

  /** Describes its states for searches and edits. Then {@link ActorCode#convert} refuses one that does not fit. */
  default Optional<ClassSchema> stateSchema() {
    return schema();
  }

  /** The document that describes its methods, if it has no {@link #schema}. The cluster does not store it. */
  default Optional<Value> methodSchema() {
    return Optional.empty();
  }

  /** Returns the code for one actor, which lasts while that is loaded. */
  ActorCode codeFor(ActorSite actor);

  /** Gives the latest version of the code that runs now, or null if none runs. Workers are asked through the router. */
  Future<ClassVersion> latestVersion(Consumer<Call> router, long deadlineMs);

  /**
   * Converts values for a reader, off the event loops, and stores nothing. Gives null if the code is too old for them.
   *
   * @param waits whether it waits for a worker if none is attached
   */
  Future<List<ConvertedValue>> convert(ValueBatch batch, ActorClasses classes, Consumer<Call> router, Clock clock,
      boolean waits, long deadlineMs);

  /** As in {@link ClassVersion}. Null for a class in workers, each of which has its own. */
  default Long fingerprint() {
    return null;
  }

  /** Whether its values may have {@code UnsetNotes}. */
  default boolean writesNotes() {
    return false;
  }

  /** Whether it is a plain class with an object for each key. */
  default boolean isPerKey() {
    return false;
  }

  default String name() {
    return type().name();
  }

  /** Whether it has a {@code refused} of its own. */
  default boolean handlesRefusals() {
    return rules().handlesRefusals();
  }

  /** Why it cannot take a state of this version. Empty if it can, or if only an operation can find that out. */
  default Optional<String> refusalOfVersion(long version) {
    return Optional.empty();
  }

  /** What the hosts of a cluster compare. Empty if all hosts reach the same code. */
  default Optional<ClassRevision> revision() {
    return Optional.empty();
  }

  /** What the operator should know about its actors. */
  default Stream<Stuck> findings(long nowMs) {
    return Stream.empty();
  }

  /** This actor was dropped, so no finding may name it. */
  default void dropped(String actor) {
  }

  /** Its deployment has ended. Completes when its code no longer needs that. */
  default Future<?> undeployed() {
    return Future.succeededFuture();
  }

  /** The code of the tasks that come and go with this class. */
  default List<TaskCode> tasks() {
    return List.of();
  }
}
