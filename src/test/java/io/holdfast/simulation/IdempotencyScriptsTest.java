package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Till.TillActor;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.simulation.SimulatedHost.Deployment;
import io.holdfast.value.Value;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls with an idempotency key and without a session, as they come over HTTP, while leaders change. */
@LongTest
class IdempotencyScriptsTest {
  private static final Deployment TILLS = new Deployment(() -> Actors.of(TillActor.class), List.of(Ledger.TYPE));

  private static PromisedCall pay(SimulatedHost at, String object, String key) {
    PromisedCall call = new PromisedCall(new CallData(CallTarget.of(object), "pay", Arguments.positional(Value.of(1)),
        Caller.anonymous(), Call.NO_DEADLINE, null, null).withIdempotencyKey(new IdempotencyKey(key)));
    at.entrance.execute(() -> at.host().router().call(call));
    return call;
  }

  @Test
  void eachPaymentIsMadeOnceWhetherOrNotTheNextLeaderHasItsEntry() {
    SimulatedCluster.run(Seeds.of(1), 1, TILLS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      for (int i = 1; i <= 4; i++) {
        SimulatedHost next = cluster.follower();
        cluster.consensus.holdEntries(true);
        PromisedCall first = pay(i <= 2 ? at : cluster.leader(), "till/1", "payment " + i);
        cluster.world.until("its entry is on its way", 1_000, cluster.consensus::hasEntryOnItsWay);
        cluster.consensus.elect(next.log, i % 2 == 0);
        cluster.consensus.holdEntries(false);
        assertThat(cluster.world.await("the payment", first.answer())).isEqualTo(Value.of(i));
        cluster.settle();
      }
      cluster.world.await("the deletion", at.call(Caller.anonymous(), "till/1", "close"));
      cluster.leader().kill();
      for (int i = 1; i <= 4; i++) {
        PromisedCall repeat = pay(at, "till/1", "payment " + i);
        assertThat(cluster.world.await("the repeat", repeat.answer())).isEqualTo(Value.of(i));
        assertThat(repeat.isReplay()).isTrue();
      }
      assertThat(cluster.world.await("the total", at.call(Caller.anonymous(), "till/1", "total")))
          .isEqualTo(Value.of(0));

      cluster.create("counter", "not/an-actor");
      cluster.create("queue", "jobs");
      for (String other : List.of("", "jobs", "not/an-actor")) {
        assertThat(cluster.world.failureOf(pay(at, other, "a").answer())).isInstanceOf(BadArguments.class)
            .hasMessageContaining("leave the key out");
      }
    });
  }

  /** Otherwise HTTP would read the arguments of a repeat without their types, and they would count as others. */
  @Test
  void noTypeIsUnknownBeforeTheOffersOfWorkersCanBeRead() {
    SimulatedCluster.run(Seeds.of(1), 1, TILLS, cluster -> {
      SimulatedHost at = cluster.withoutVote();
      Value purse = Value.list(Value.of("purse"));
      cluster.stop(0);
      cluster.world.run(1_000);
      assertThat(cluster.world.failureOf(cluster.command(at, "actor_classes", purse))).isInstanceOf(Unavailable.class);
      cluster.world.await("a known type", cluster.command(at, "actor_classes", Value.list(Value.of("till"))));
      cluster.consensus.holdElections(false);
      cluster.settle();
      assertThat(cluster.world.await("no class", cluster.command(at, "actor_classes", purse))).isEqualTo(Value.list());
    });
  }
}
