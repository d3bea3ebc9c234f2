package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Races that {@link TransactionRun} has found. */
class TransactionScriptsTest {
  public static class Vault {
    private long cents;

    public void addAndThrow() {
      cents++;
      throw new IllegalStateException(NestedCall.REFUSAL);
    }

    public long cents() {
      return cents;
    }
  }

  @SharedType("clerk")
  public interface Clerk {
    Future<Value> count();
  }

  public static final class ClerkActor extends Actor<ClerkActor.Desk> implements Clerk {
    record Desk() {
    }

    @Override
    protected Desk initial() {
      return new Desk();
    }

    @Override
    public Future<Value> count() {
      return ask(new ObjectCall("vault", "cents", Value.list()));
    }
  }

  @Test
  void aDurableObjectAnswersAQuestionWhileANewInstanceReplacesOneThatWasTakenBack() {
    SimulatedCluster.run(1, 1, new SimulatedHost.Deployment(() -> Actors.of(ClerkActor.class), List.of(Ledger.TYPE)),
        cluster -> {
          World world = cluster.world;
          SimulatedHost leader = cluster.leader();
          world.await("the deployment", leader.ask(host ->
              host.vertx().deployVerticle(SharedVerticle.durable("vault", Vault.class, Vault::new).reading("cents"))));
          Value batch = Value.list(DictValue.of("object", "vault", "op", "add_and_throw", "args", Value.list()));
          for (int round = 0; round < 60; round++) {
            Future<Value> failing = cluster.command(leader, "batch", batch);
            Future<Void> later = Future.future(over -> world.afterUs(world.random.nextInt(2_000), over::complete));
            Future<Value> asked = later.compose(over -> leader.call(Caller.anonymous(), "clerk/1", "count"));
            assertThat(world.await("a question", asked)).isEqualTo(Value.of(0));
            assertThat(world.failureOf(failing)).hasMessageContaining(NestedCall.REFUSAL);
          }
        });
  }
}
