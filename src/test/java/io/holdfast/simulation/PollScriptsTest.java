package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** When a client's poll learns which listeners an object has. */
class PollScriptsTest {
  public static class Bell {
    private final List<Consumer<String>> listeners = new ArrayList<>();

    public void add(Consumer<String> listener) {
      listeners.add(listener);
    }

    void removeListener(Consumer<String> listener) {
      listeners.remove(listener);
    }
  }

  /** A client must ignore the first list for a listener whose call was still open when it polled. */
  @Test
  void afterANewStreamASecondListFollowsSoonAndThenThePollRests() {
    SimulatedCluster.run(Seeds.of(0), 1, cluster -> {
      SimulatedHost at = cluster.leader();
      cluster.world.await("a deployment",
          at.ask(host -> host.vertx().deployVerticle(SharedVerticle.durable("bell", Bell.class, Bell::new)
              .listenerRemoval(Bell.class, "removeListener"))));
      SimulatedClient client = cluster.client(at, 60_000);
      Value stream = ((DictValue) cluster.world.await("a poll",
          client.call("bell", ReferenceNames.EVENTS, Value.of("ended"), Value.of(0)))).get("stream");

      Future<Value> second = client.call("bell", ReferenceNames.EVENTS, stream, Value.of(0));
      cluster.world.run(1_000);
      assertThat(second.succeeded()).isTrue();
      assertThat(((DictValue) second.result()).get("held")).isEqualTo(Value.list());

      Future<Value> third = client.call("bell", ReferenceNames.EVENTS, stream, Value.of(0));
      cluster.world.run(5_000);
      assertThat(third.isComplete()).isFalse();
    });
  }
}
