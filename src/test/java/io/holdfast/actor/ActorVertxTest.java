package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

/** What an actor finds around itself in a kit. */
class ActorVertxTest extends Steps {
  @SharedType("named")
  interface Named {
    Future<String> vertx();
  }

  /** As it could be written before actors had a {@code vertx}. */
  static final class WithOwnMembers extends Actor<Scripted.State> implements Named {
    private final String vertx = "its own, beside " + (super.vertx == null ? "none" : "that of the host");

    @Override
    protected Scripted.State initial() {
      return new Scripted.State(List.of());
    }

    @Override
    public Future<String> vertx() {
      return Future.succeededFuture(vertx);
    }
  }

  @Test
  void blockingCodeHasRunWhenTheCallReturns() {
    run(actor -> actor.vertx.executeBlocking(() -> "hashed").compose(actor::note));
    assertThat(run(actor -> actor.vertx.executeBlocking(() -> {
      actor.note("lost");
      throw new IOException("no disk");
    }, false)).cause()).hasMessageContaining("no disk");
    assertThat(notes()).containsExactly("hashed");
  }

  @Test
  void timersAreRealAndATestCanGiveItsOwnInstance() {
    run(actor -> actor.vertx.timer(1).compose(fired -> actor.note("later"))).await();
    Vertx own = Vertx.vertx();
    try {
      own.eventBus().consumer("prices", question -> question.reply(350)).completion().await();
      kit.use(own).restart();
      assertThat(run(actor -> actor.vertx.eventBus().request("prices", "tea").map(reply -> "" + reply.body())).await())
          .isEqualTo("350");
    } finally {
      own.close().await();
    }
    assertThat(notes()).containsExactly("later");
  }

  @Test
  void aClassKeepsItsOwnMembersOfThatName() {
    assertThat(ActorKit.<Named>of(WithOwnMembers.class, "1").actor().vertx().result())
        .isEqualTo("its own, beside that of the host");
  }

  @Test
  void theMdcNamesTheOperationWhileItRuns() {
    assertThat(run(actor -> Future.succeededFuture(MDC.get("holdfast.object") + " " + MDC.get("holdfast.operation")))
        .result()).isEqualTo("script/one run");
    assertThat(MDC.get("holdfast.object")).isNull();
  }
}
