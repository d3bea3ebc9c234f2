package io.holdfast.simulation;

import io.holdfast.actor.state.StateCalls;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.overview.MigrationStep;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * An operator follows docs/deploy.md while the customers are in use: deploys version 2 host by host, migrates, and
 * perhaps rolls back. No amount changes its meaning. After a migration, all values have its version and keep it.
 *
 * <p>A rollback ends early only if version 1 starts while all hosts of version 2 are down or silent (docs/commands.md).
 * Then the operator deploys version 2 again, and repeats the rollback, as the guide says.
 */
final class VersionsWorkload extends Workload {
  private static final String TYPE = "customer";
  private static final int RETRY_MS = 100;
  /** After a silence, hosts may need so long to find each other again. */
  private static final int RECONNECT_MS = 2_000;

  private final Goal upgraded = new Goal("an operation upgrades a state");
  private final Goal forwards = new Goal("a migration upgrades a customer");
  private final Goal backwards = new Goal("a migration downgrades a customer");
  private final Goal rolledBack = new Goal("version 1 changes a customer after a rollback");
  private SimulatedClient operator;
  private Future<?> plan;
  private long migratedTo; // 0 while values may have either version
  private long deployed;
  private long askedMs; // when the operator last asked to begin a migration
  private boolean isDowngrading; // as the log says
  private List<SimulatedHost> downgraders = List.of(); // the hosts that ran when the rollback began

  VersionsWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    promises.watch(this::committed);
    // A migration begins only if all hosts answer (docs/commands.md).
    scene.refusals.add(call -> call.operation().equals("begin_migration") || meetsEndOfRollback(call.error()));
    operator = scene.client("operator", SimulatedClient.WITHOUT_SESSION, cluster.anyReadyHost());
    boolean rollsBack = world.random.nextInt(3) > 0;
    plan = think().compose(next -> deploy(2))
        .compose(next -> rollsBack && world.random.nextBoolean() ? Future.succeededFuture() : migrate(2))
        .compose(next -> rollsBack ? rollBack() : Future.succeededFuture())
        .onFailure(e -> world.require(false, () -> "the operator has failed with " + e));
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    return world.random.nextBoolean() ? book(client, id, anyCustomer()) : scene.readStatement(client, anyCustomer());
  }

  @Override
  boolean isUnderWay() {
    return !plan.isComplete();
  }

  private Future<Void> think() {
    return world.pause(world.random.nextInt(500));
  }

  private Future<Void> when(BooleanSupplier condition) {
    return condition.getAsBoolean() ? Future.succeededFuture() : world.pause(RETRY_MS).compose(next -> when(condition));
  }

  private <T> Future<T> insist(Supplier<Future<T>> call) {
    return call.get().recover(e -> scene.excuses(e) ? world.pause(RETRY_MS).compose(next -> insist(call))
        : Future.failedFuture(e));
  }

  private Future<Void> deploy(long version) {
    world.note("DEPLOY version " + version);
    deployed = version;
    cluster.deploy(Customer.deployment(version));
    List<SimulatedHost> old = new ArrayList<>(cluster.hosts());
    Collections.shuffle(old, world.random);
    Future<Void> done = Future.succeededFuture();
    for (SimulatedHost host : old) {
      done = done.compose(next -> replace(host));
    }
    return done.compose(next -> think());
  }

  /** A fault may have restarted the host already, and so have given it the new classes. */
  private Future<Void> replace(SimulatedHost old) {
    return when(() -> old.isDead() || old.runs() && old.ready().succeeded()).compose(next -> {
      scene.stop(old);
      return when(old::isDead);
    }).compose(next -> {
      if (cluster.hosts().contains(old)) {
        cluster.start(old.machine);
      }
      return when(() -> cluster.hosts().get(old.machine).ready().succeeded());
    });
  }

  private Future<Void> migrate(long version) {
    world.note("MIGRATE to version " + version);
    migratedTo = 0;
    return insist(() -> begin(version)).compose(next -> insist(() -> operator.search(TYPE + "/", List.of(), 2)))
        .compose(found -> {
          Future<Void> done = Future.succeededFuture();
          for (StoredState state : found) {
            done = done.compose(next -> migrate(state.actor(), version, Value.none()));
          }
          return done;
        }).compose(next -> {
          migratedTo = version == 2 || isDowngrading ? version : 0;
          books.all().forEach(this::requireMigrated);
          return think();
        });
  }

  private Future<Long> begin(long version) {
    askedMs = world.nowMs();
    List<SimulatedHost> ready = cluster.hosts().stream().filter(host -> host.ready().succeeded()).toList();
    return operator.command(Long.class, "begin_migration", TYPE, version).onSuccess(begun -> downgraders = ready);
  }

  private Future<Void> migrate(String actor, long version, Value after) {
    return insist(() -> operator.command(MigrationStep.class, "migrate_actor", actor, version, after)
        .map(MigrationStep::next).map(next -> next.orElse(null)).recover(tolerate(this::meetsEndOfRollback)))
        .compose(next -> next == null ? Future.succeededFuture() : migrate(actor, version, next));
  }

  private boolean meetsEndOfRollback(Throwable failure) {
    return !isDowngrading && failure instanceof Unavailable && failure.getMessage().contains("stores version 2, not 1");
  }

  private Future<Void> rollBack() {
    return migrate(1).compose(migrated -> !isDowngrading ? rollBack()
        : deploy(1).compose(next -> when(() -> !isDowngrading)).compose(next -> {
          if (!books.all().stream().allMatch(book -> book.hasOnlyVersion(1))) {
            return deploy(2).compose(again -> rollBack());
          }
          migratedTo = 1;
          return think();
        }));
  }

  private void committed(StoredRecord record) {
    if (record instanceof TypeSchemas type && type.name().equals(TYPE) && isDowngrading != type.storedVersion() > 0) {
      isDowngrading = !isDowngrading;
      world.note("the log says that the rollback " + (isDowngrading ? "begins" : "ends"));
      boolean metSilence = scene.silentUntilMs > askedMs - RECONNECT_MS;
      world.require(isDowngrading || metSilence || downgraders.stream().allMatch(scene::isGone),
          () -> "the rollback has ended, though one of " + downgraders + " runs");
      world.require(isDowngrading || deployed == 1, () -> "the rollback has ended without other code");
      downgraders = List.of();
      migratedTo = 0;
    }
  }

  @Override
  void changed(BookChange change) {
    requireMigrated(change.after());
    if (change.operation().equals(StateCalls.MIGRATE)) {
      (change.after().hasOnlyVersion(2) ? forwards : backwards).reach(change.actor());
    } else if (migratedTo == 1 && !isDowngrading) {
      rolledBack.reach(change.actor());
    } else if (change.before().exists() && change.before().hasOnlyVersion(1) && !change.after().hasOnlyVersion(1)) {
      upgraded.reach(change.actor());
    }
  }

  private void requireMigrated(Book book) {
    world.require(migratedTo == 0 || book.hasOnlyVersion(migratedTo),
        () -> book.actor() + " has another version after the migration to " + migratedTo + "\n" + book);
  }
}
