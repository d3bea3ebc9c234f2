package io.holdfast.simulation;

import static io.holdfast.simulation.SimulatedCluster.script;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.DirectPath;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Wait;
import io.holdfast.simulation.SimulatedNetwork.Wire;
import io.holdfast.types.Grant;
import io.holdfast.types.HoldEnd;
import io.holdfast.types.HoldOperations;
import io.holdfast.types.LockOperations;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedRLock;
import io.holdfast.types.SharedRwLock;
import io.holdfast.types.SharedSemaphore;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A holder in the JVM of a host learns of its loss before there is a second holder, and never without a reason. */
@LongTest
class LostHoldScriptsTest {
  private static final long OUTAGE_MS = 20_000;

  /** What can be held. Taking it gives the way to watch the hold. */
  enum Kind {
    LOCK((objects, name) -> {
      SharedLock lock = objects.lock(name);
      return watchable(lock, lock.acquire());
    }),
    RLOCK((objects, name) -> { // as the adapters for java.util.concurrent take it
      SharedRLock lock = objects.rlock(name);
      return watchable(lock, lock.lease(0, Wait.forever()));
    }),
    LONG_LEASE((objects, name) -> {
      SharedLock lock = objects.lock(name);
      return watchable(lock, lock.lease(600_000, Wait.forever()));
    }),
    SEMAPHORE((objects, name) -> {
      SharedSemaphore permits = objects.semaphore(name);
      return watchable(permits, permits.acquire());
    }),
    WRITE_LOCK((objects, name) -> {
      SharedRwLock lock = objects.rwlock(name);
      return watchable(lock, lock.acquireWrite());
    });

    private final BiFunction<SharedObjects, String, Future<Supplier<Future<?>>>> take;

    Kind(BiFunction<SharedObjects, String, Future<Supplier<Future<?>>>> take) {
      this.take = take;
    }

    private static Future<Supplier<Future<?>>> watchable(HoldOperations proxy, Future<?> acquired) {
      return acquired.compose(held -> proxy.token())
          .map(token -> () -> proxy.lost(token.orElseThrow(), Wait.forever()));
    }
  }

  enum Place {
    LEADER(SimulatedCluster::leader), FOLLOWER(SimulatedCluster::follower), NO_VOTE(SimulatedCluster::withoutVote);

    private final Function<SimulatedCluster, SimulatedHost> host;

    Place(Function<SimulatedCluster, SimulatedHost> host) {
      this.host = host;
    }
  }

  enum Failover {
    KILL(cluster -> cluster.leader().kill()),
    CUT(cluster -> cluster.network.isolate(cluster.leader().machine, Wire.DROPS)),
    PAUSE(cluster -> cluster.leader().pause(true)),
    HAND_OVER(SimulatedCluster::handOver);

    private final Consumer<SimulatedCluster> begin;

    Failover(Consumer<SimulatedCluster> begin) {
      this.begin = begin;
    }
  }

  /** A client of the host's own JVM, as {@code connect(vertx)} gives it, with one object of one kind. */
  private static final class Holder {
    private final World world;
    private final SimulatedHost at;
    private final SharedObjects objects;
    private final Future<Supplier<Future<?>>> taken;

    Holder(SimulatedCluster cluster, SimulatedHost at, Kind kind, String name) {
      world = cluster.world;
      this.at = at;
      objects = world.await("a client",
          at.ask(host -> Future.succeededFuture(SharedObjects.over(host.vertx(), DirectPath.to(host)))));
      taken = at.ask(host -> kind.take.apply(objects, name));
    }

    static Holder first(SimulatedCluster cluster, SimulatedHost at, Kind kind, String name) {
      Holder holder = new Holder(cluster, at, kind, name);
      cluster.world.await("the " + kind, holder.taken);
      return holder;
    }

    Future<?> lost() {
      return at.ask(host -> taken.result().get());
    }
  }

  static Stream<Arguments> placesAndPartitions() {
    return Stream.of(Place.values()).flatMap(place -> Stream.of(Arguments.of(place, 1), Arguments.of(place, 3)));
  }

  private static SimulatedHost otherVoter(SimulatedCluster cluster, SimulatedHost than) {
    return cluster.hosts().get((than.machine + 1) % SimulatedCluster.VOTERS);
  }

  @ParameterizedTest
  @MethodSource("placesAndPartitions")
  void holderThatIsCutOffKnowsBeforeThereIsAnother(Place place, int partitions) {
    script(partitions, cluster -> {
      SimulatedHost at = place.host.apply(cluster);
      List<Future<?>> losses = new ArrayList<>();
      List<Future<?>> successions = new ArrayList<>();
      for (Kind kind : Kind.values()) {
        String name = partitions == 1 ? kind.name() : cluster.nameIn(partitions - 1, kind.name());
        Future<?> lost = Holder.first(cluster, at, kind, name).lost();
        losses.add(lost);
        successions.add(new Holder(cluster, otherVoter(cluster, at), kind, name).taken.onSuccess(second ->
            cluster.world.require(lost.succeeded(), () -> "the " + kind + " has two holders")));
      }
      cluster.world.run(OUTAGE_MS / 2 + cluster.world.random.nextInt(3_000));
      assertThat(losses).noneMatch(Future::isComplete);

      cluster.network.isolate(at.machine, Wire.DROPS);
      cluster.world.until("the next holders", OUTAGE_MS, () -> successions.stream().allMatch(Future::succeeded));
      assertThat(losses).allMatch(lost -> Optional.of(HoldEnd.SESSION_ENDED).equals(lost.result()));
    });
  }

  @Test
  void holderHearsThatItsLockHasDiedWithItsNode() {
    MemoryScene.script(scene -> {
      SimulatedHost at = scene.host(0);
      SharedObjects objects = scene.world.await("a client",
          at.ask(host -> Future.succeededFuture(SharedObjects.over(host.vertx(), DirectPath.to(host)))));
      List<Future<String>> ends = new ArrayList<>();
      List<Future<?>> losses = new ArrayList<>();
      for (String type : List.of("lock", "rlock", "condition")) {
        scene.create(2, type, type);
        LockOperations lock = scene.world.await("a proxy", at.ask(host -> Future.succeededFuture(
            type.equals("lock") ? objects.lock(type) : type.equals("rlock") ? objects.rlock(type)
                : objects.condition(type))));
        Grant grant = scene.world.await("the lock", at.ask(host -> lock.lease(0, Wait.forever()))).orElseThrow();
        ends.add(at.ask(host -> lock.whenEnded(grant)));
        losses.add(at.ask(host -> lock.lost(grant)));
      }
      scene.world.run(3_000);
      assertThat(ends).noneMatch(Future::isComplete);

      scene.kill(scene.host(2));
      scene.world.run(OUTAGE_MS);

      assertThat(ends).extracting(Future::result).isSubsetOf("dropped", "unknown");
      assertThat(losses).as("the released behaviour").allMatch(Future::failed);
    });
  }

  @ParameterizedTest
  @EnumSource
  void nothingIsLostInFailover(Failover failover) {
    SimulatedCluster.run(Seeds.of(0), 1, cluster -> {
      List<Future<?>> losses = new ArrayList<>();
      for (SimulatedHost at : cluster.hosts()) {
        if (at != cluster.leader() || failover == Failover.HAND_OVER) {
          losses.add(Holder.first(cluster, at, Kind.LOCK, "of-" + at.machine).lost());
        }
      }
      failover.begin.accept(cluster);
      cluster.world.run(OUTAGE_MS);
      assertThat(losses).noneMatch(Future::isComplete);
    });
  }

  @Test
  void outageEndsOnlyTheSessionsOfHoldersThatWereTold() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      Holder told = Holder.first(cluster, at, Kind.LOCK, "watched");
      final Future<?> lost = told.lost();
      final Holder unwatched = Holder.first(cluster, at, Kind.LOCK, "unwatched");
      final Holder next = new Holder(cluster, at, Kind.LOCK, "watched");
      final Future<?> lostByNext = next.taken.compose(granted -> granted.get());

      cluster.stop(0);
      cluster.world.run(OUTAGE_MS);
      assertThat(lost.succeeded()).isTrue();
      cluster.consensus.holdElections(false);

      cluster.world.await("the lock whose holder was told", next.taken);
      cluster.world.run(OUTAGE_MS);
      List<Future<?>> others = List.of(lostByNext, unwatched.lost());
      cluster.world.run(1_000);
      assertThat(others).noneMatch(Future::isComplete);
      cluster.world.await("a lock in the next session", at.ask(host -> told.objects.lock("other").acquire()));
    });
  }

  @Test
  void holderThatWatchesAsSoonAsAnOutageIsOverKeepsItsLock() {
    script(cluster -> {
      SimulatedHost at = cluster.withoutVote();
      Holder holder = Holder.first(cluster, at, Kind.LOCK, "first");
      SharedLock lock = holder.objects.lock("second");
      cluster.world.await("the next lock", at.ask(host -> lock.locked()));
      cluster.stop(0);
      cluster.world.run(OUTAGE_MS);
      Future<Optional<Grant>> taken = at.ask(host -> lock.lease(0, Wait.forever()));
      final Future<?> lost = taken.compose(grant -> lock.lost(grant.orElseThrow()));
      cluster.consensus.holdElections(false);
      cluster.world.await("the lock", taken);
      cluster.world.run(OUTAGE_MS);
      assertThat(lost.isComplete()).isFalse();
    });
  }
}
