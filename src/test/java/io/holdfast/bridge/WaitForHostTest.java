package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client can wait for a host that does not listen yet. */
class WaitForHostTest extends BridgeHost {
  private static final Duration HOUR = Duration.ofHours(1);

  private CuttingProxy late;
  private BridgeAddress deaf;
  private BridgeAddress both;

  @BeforeEach
  void refuseConnections() throws IOException {
    late = await(new CuttingProxy(vertx(), bridge().port()).open());
    late.refuse(true);
    Socket taken = closing(new Socket());
    taken.bind(new InetSocketAddress("127.0.0.1", 0));
    deaf = BridgeAddress.of("127.0.0.1", taken.getLocalPort(), RawClient.KEY);
    both = deaf.withOthers(List.of(new BridgeAddress.Other("127.0.0.1", late.port())));
  }

  @AfterEach
  void closeProxy() {
    await(late.close());
  }

  @Test
  void itWaitsUntilOneOfItsHostsAnswers() {
    Future<SharedObjects> connecting = SharedObjects.connect(vertx(), both, HOUR);
    until("the client has tried again", () -> late.refused() >= 3 || connecting.isComplete());
    late.refuse(false);
    SharedObjects objects = await(connecting);
    assertThat(await(objects.counter("late").add())).isEqualTo(1);
    await(objects.close());
  }

  @Test
  void byDefaultItTriesEachAddressOnce() {
    assertThat(failureOf(SharedObjects.connect(vertx(), both))).isInstanceOf(Unavailable.class);
    assertThat(late.refused()).isEqualTo(1);
  }

  @Test
  void theErrorSaysHowLongItHasWaitedAndWhyTheLastAttemptFailed() {
    assertThat(failureOf(SharedObjects.connect(vertx(), deaf, Duration.ofMillis(100))))
        .isInstanceOf(Unavailable.class).hasMessageContainingAll("within 100 ms", "no connection to", "waitForHost");
  }

  @Test
  void aWrongKeyOrANegativeTimeFailsAtOnce() {
    assertThat(failureOf(SharedObjects.connect(vertx(), BridgeAddress.of("127.0.0.1:" + bridge().port(), "another"),
        HOUR))).isInstanceOf(Denied.class);
    assertThat(failureOf(SharedObjects.connect(vertx(), both, HOUR.negated()))).isInstanceOf(BadArguments.class);
  }

  @Test
  void closingVertxEndsTheWait() {
    Vertx own = Vertx.vertx();
    Future<SharedObjects> connecting = SharedObjects.connect(own, both, HOUR);
    until("the client has tried again", () -> late.refused() >= 2 || connecting.isComplete());
    await(own.close());
    assertThat(failureOf(connecting)).isInstanceOf(Unavailable.class);
  }
}
