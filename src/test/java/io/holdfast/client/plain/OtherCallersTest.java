package io.holdfast.client.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.cli.NodeProgram;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.kit.Closing;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.StartsCluster;
import io.holdfast.python.PythonEntrance;
import io.holdfast.python.PythonOptions;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Calls classes of the JDK and of Netty through a second node of a cluster: from Java, from Python and from Node. */
@StartsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OtherCallersTest {
  private static final Path SCRIPTS = Path.of("src/test/resources/plain");

  @Closing
  private final LocalCluster cluster = new LocalCluster();
  private Host owner;
  private Host other;
  private int bridge;

  @BeforeAll
  void join() {
    owner = cluster.host(new HostOptions());
    other = cluster.host(new HostOptions());
    bridge = Bridge.start(other, new BridgeOptions(WithHost.KEY).setAddress("127.0.0.1", 0)).await().port();
    owner.create("pool", "workers", DictValue.of()).await();
  }

  private void shareFor(String caller) {
    Map.of("list", new ArrayList<>(List.of(5, 1, 0)), "text", new StringBuilder(), "bits", new BitSet(),
        "headers", new DefaultHttpHeaders(), "booking", new OwnNamesTest.PlainBooking(),
        "books", new SharedMethodsTest.Books(), "gateway", new OwnExceptionsTest.FailingGateway())
        .forEach((name, instance) -> owner.deployPlain(caller + "_" + name, instance).await());
  }

  @Test
  void java() throws IOException {
    shareFor("java");
    SharedObjects objects = SharedObjects.connect(other.vertx()).await();
    List<Integer> list = objects.blocking().existing(List.class, "java_list", Integer.class);
    assertThat(list.remove(Integer.valueOf(0))).isTrue();
    assertThat(list.remove(0)).isEqualTo(5);
    objects.blocking().existing(Appendable.class, "java_text").append("ab").append('c');
    assertThat(objects.call("java_text", "substring", 1).await()).isEqualTo(Value.of("bc"));
    assertThat(objects.existing(OwnNamesTest.BookingView.class, "java_booking").cancel(2).await()).isEqualTo(2);
    assertThat(objects.describe("java_booking").await().get("type")).isEqualTo(Value.of("plain_booking"));
  }

  @Test
  void python() throws IOException {
    PythonScript.assumeNewest();
    Stream.of("package", "standard", "aio").forEach(this::shareFor);
    int listener = PythonEntrance.start(other, new PythonOptions(WithHost.KEY).setAddress("127.0.0.1", 0)).await()
        .port();
    assertThat(PythonScript.run(PythonScript.newest().get(), Map.of("PYTHONPATH", "clients/python"),
        SCRIPTS.resolve("callers.py"), bridge, listener)).endsWith("all answers fit");
  }

  @Test
  void node() throws Exception {
    shareFor("node");
    assertThat(NodeProgram.run(SCRIPTS.resolve("callers.mjs").toString(), "127.0.0.1:" + bridge))
        .containsExactly("all answers fit");
  }
}
