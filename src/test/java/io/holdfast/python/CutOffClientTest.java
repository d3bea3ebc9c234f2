package io.holdfast.python;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.python.StockClient.Answer;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stock Python clients of a host that the rest of its cluster took for lost. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("host/cluster")
class CutOffClientTest {
  @Test
  void aClientWhoseSessionTheClusterHasEndedIsDisconnectedAndCanConnectAgain() throws Exception {
    try (LocalCluster cluster = new LocalCluster()) {
      Host owner = cluster.host(new HostOptions());
      Host other = cluster.host(new HostOptions());
      await(owner.create("lock", "door", DictValue.of()), "the lock");
      PythonEntrance entrance = await(PythonEntrance.start(other, new PythonOptions(StockClient.KEY)
          .setAddress("127.0.0.1", 0)), "the entrance");
      Answer acquired = new Answer("#RETURN", Value.of(true));
      try (StockClient client = StockClient.lasting(entrance.port())) {
        assertThat(client.ask("door", "acquire")).isEqualTo(acquired);
        LocalCluster.endSessions(owner, "python");
        assertThatThrownBy(() -> client.ask("door", "acquire")).isInstanceOf(IOException.class);
      }
      try (StockClient again = StockClient.lasting(entrance.port())) {
        assertThat(again.ask("door", "acquire")).as("the lock of the ended session").isEqualTo(acquired);
      }
      await(entrance.stop(), "the end of the entrance");
    }
  }
}
