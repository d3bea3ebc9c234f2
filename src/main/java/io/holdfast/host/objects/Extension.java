package io.holdfast.host.objects;

import io.holdfast.actor.host.ActorExtension;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.CallRules;
import io.holdfast.object.instance.Recipe;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.object.session.SessionLedger;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Adds objects that exist on demand, without a verticle, to a host and to the tools that read its journal. Actors are
 * the only extension, and this is the only file of the host that calls their package. The default methods, here and in
 * the interfaces that this one leads to, make a host without an extension.
 */
@ApiStatus.Internal
public interface Extension {
  /** The type under which the journal has all its objects. */
  String STORED_TYPE = "$actor";
  /** The file in which a checkpoint has those that are on disk. */
  String CHECKPOINT_FILE = "actors";
  Extension INSTALLED = find();

  /** The parts of a host that it may use. The router is made later. */
  record Surroundings(Vertx vertx, LocalObjects objects, Directory directory, Scheduler clock, PauseRegistry pauses,
      Supplier<Routes> router) {
  }

  /** Not with a {@code ServiceLoader}, whose files get lost in users' fat jars. */
  private static Extension find() {
    try {
      return new ActorExtension();
    } catch (NoClassDefFoundError leftOut) {
      return new Extension() { };
    }
  }

  static boolean isInstalled() {
    return INSTALLED.storedType().isPresent();
  }

  static boolean owns(Made made) {
    return made.type().equals(STORED_TYPE);
  }

  default Optional<ObjectType> storedType() {
    return Optional.empty();
  }

  /** Whether all its objects have this operation, whatever their classes. */
  default boolean hasOperation(String name) {
    return false;
  }

  /** Returns an empty table for the records of one log. For the predicate, see {@link SessionLedger#mayRepeat}. */
  default ReplayedTable newTable(Journal journal, BiPredicate<String, Long> mayRepeat, Supplier<PartitionLayout> layout,
      Map<QuotaAccount, Predicate<String>> quotas) {
    return new ReplayedTable() { };
  }

  /** For an import that raises all numbers: returns an encoded fact, with this number if it holds one. */
  default byte[] renumbered(byte[] fact, long number) {
    return fact;
  }

  /** Throws an {@link IllegalArgumentException} if the class has an annotation of ours without effect. Blocks. */
  default void checkMarks(Recipe recipe, TypeModel model, boolean isOnEventLoop) {
  }

  /** Adds what the annotations of the class say to the rules of its deployment. */
  default CallRules rulesOf(Recipe recipe, CallRules given) {
    return given;
  }

  /** Gives a plain class an object for each key. Blocks, and throws if the class cannot work so. */
  default void deploy(PerKeyDeployment plain) {
    throw leftOut();
  }

  /** Returns the {@code Self} for a new instance of a key. */
  default Object newHandle(Class<?> type, String key) {
    throw leftOut();
  }

  private static IllegalStateException leftOut() {
    return new IllegalStateException("perKey needs the package of actors; keep all of Holdfast in the jar");
  }

  default Future<?> undeploy(Context deployment) {
    return Future.succeededFuture();
  }

  default OnDemandObjects join(Surroundings host) {
    return new OnDemandObjects.None();
  }
}
