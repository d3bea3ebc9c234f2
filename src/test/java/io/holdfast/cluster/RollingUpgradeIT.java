package io.holdfast.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cli.SourceCode;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.kit.TestHost;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three hosts are replaced by those of the next version, one after the other, while clients use them. The next version
 * is this one with a later protocol, and with a counter whose {@code set} writes a fact that this version cannot read.
 */
@ReleaseTest
@StartsCluster
@Tag("lane:upgrades") @Tag("host/cluster")
class RollingUpgradeIT {
  @TempDir
  private Path directory;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private ClusterOfHosts cluster;

  @BeforeEach
  void begin() throws Exception {
    cluster = new ClusterOfHosts(directory);
    cluster.add(3, "--expect", "3");
    cluster.startAll();
  }

  private String nextVersion() throws Exception {
    Path classes = directory.resolve("next-version");
    change(classes, "io/holdfast/journal/format/Protocol", "new Protocol(7, 7)", "new Protocol(8, 7)");
    change(classes, "io/holdfast/types/coordination/CounterObject", "permits Became {", """
        permits Became, WasSet {
          }

          @io.holdfast.journal.format.SinceProtocol(8)
          record WasSet(long value) implements CounterFact {
        """, "long before = value;\n    commit(new Became(newValue));",
        "long before = value;\n    commit(new WasSet(newValue));",
        "value = ((Became) fact).value();",
        "value = fact instanceof WasSet set ? set.value() : ((Became) fact).value();");
    return classes.toString();
  }

  private static void change(Path classes, String name, String... changes) throws Exception {
    String source = Files.readString(Path.of("src/main/java", name + ".java"));
    for (int i = 0; i < changes.length; i += 2) {
      assertThat(source).as("the source of %s; if it has changed, change it in another way", name)
          .containsOnlyOnce(changes[i]);
      source = source.replace(changes[i], changes[i + 1]);
    }
    SourceCode.compile(classes, name.replace('/', '.'), source);
  }

  @Test
  void oneHostAfterTheOtherIsReplacedAndNoCallFails() throws Exception {
    String next = nextVersion();
    TestHost owner = cluster.owner();
    List<TestHost> others = cluster.others();
    SharedObjects objects = cluster.connect(vertx, others.get(0), others.get(1), owner);
    SharedCounter counter = objects.counter("set-by-both-versions");
    assertThat(await(counter.set(1), "a call of this version")).isZero();
    List<CountingClient> clients = new ArrayList<>();
    for (TestHost host : cluster.hosts()) {
      clients.add(new CountingClient(cluster.connect(vertx, host, owner, others.get(0), others.get(1)), "at-" + host));
    }
    for (TestHost host : List.of(others.get(0), others.get(1), owner)) {
      for (CountingClient client : clients) {
        client.awaitAnswer();
      }
      host.stop();
      if (host == owner) { // it may come back as it was
        cluster.owner();
        assertThatThrownBy(() -> await(counter.set(2), "what one host may not be able to read"))
            .isInstanceOf(Unavailable.class).hasMessageContaining("'holdfast cluster status' lists them");
        assertThat(await(counter.get(), "its value")).isEqualTo(1);
      }
      host.replaceVersion(next);
      host.start().awaitReady();
      if (host == others.get(0)) { // an upgrade can be given up and begun again
        host.stop();
        host.replaceVersion("");
        host.start().awaitReady();
        host.stop();
        host.replaceVersion(next);
        host.start().awaitReady();
      }
    }
    cluster.owner().await("the next protocol", line -> line.contains("all hosts that vote read protocol 8"));
    assertThat(await(counter.set(2), "the next version's call")).isEqualTo(1);
    for (CountingClient client : clients) {
      client.awaitAnswer();
      client.close();
      assertThat(client.mistakes()).isEmpty();
      assertThat(client.failures()).isEmpty();
    }

    TestHost back = cluster.others().get(0);
    back.stop();
    back.replaceVersion("");
    assertThat(back.start().awaitExit()).isNotZero();
    assertThat(back.log()).as("another host tells it, or it meets an entry first").containsAnyOf(
        "cannot read them; start this host with that version", "Use the version that wrote it, or a later one");
    assertThat(await(counter.get(), "its value at the others")).isEqualTo(2);
    await(objects.close(), "the end of the client");
  }
}
