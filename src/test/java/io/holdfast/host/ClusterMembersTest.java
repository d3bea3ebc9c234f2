package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.hazelcast.ClusterConfig;
import io.holdfast.host.hazelcast.ClusterMembers;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Hosts that find each other, but do not belong together. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("host/network")
class ClusterMembersTest {
  private static final List<Vertx> STARTED = new ArrayList<>();
  private static String seed;
  private static ClusterMembers first;

  @BeforeAll
  static void start() {
    Vertx vertx = join(options("the secret of them all"));
    seed = "127.0.0.1:" + Cluster.memberOf(vertx).orElseThrow().getCluster().getLocalMember().getAddress().getPort();
    first = members(vertx);
  }

  @AfterAll
  static void stop() {
    await(Future.join(STARTED.stream().map(Vertx::close).toList()), "the end");
  }

  private static ClusterOptions options(String secret) {
    return new ClusterOptions("127.0.0.1", 0, secret.getBytes(StandardCharsets.UTF_8)).addCheck("authkey", "the key")
        .addCheck("users file", "");
  }

  private static Vertx join(ClusterOptions options) {
    Vertx vertx = await(Cluster.join(seed == null ? options : options.addSeed(seed)), "a Vert.x instance");
    STARTED.add(vertx);
    return vertx;
  }

  private static Config config(ClusterOptions options) {
    Config config = ClusterConfig.of(options);
    ClusterMembers.describe(config, options, "of-a-test");
    return config;
  }

  private static ClusterMembers members(Vertx vertx) {
    return new ClusterMembers(vertx, Cluster.memberOf(vertx).orElseThrow());
  }

  /** So they do while the halves of a cluster that was cut in two come together again. */
  @Test
  void aHostThatIsRefusedForAMomentJoinsLater() {
    var cluster = Cluster.memberOf(STARTED.get(0)).orElseThrow().getCluster();
    until("the cluster is frozen", () -> {
      try {
        cluster.changeClusterState(ClusterState.FROZEN);
        return true;
      } catch (IllegalStateException memberOfEarlierTestLeaves) {
        return false;
      }
    });
    STARTED.get(0).setTimer(3_000, over -> cluster.changeClusterState(ClusterState.ACTIVE));
    Vertx late = join(options("the secret of them all"));
    assertThat(members(late).nodes()).hasSizeGreaterThan(1);
    await(late.close(), "the end of the late host");
    until("the late host has left", () -> cluster.getMembers().size() == 1);
  }

  @Test
  void aHostWithTheSameSettingsBelongsToTheOthers() {
    AtomicInteger changes = new AtomicInteger();
    await(first.listen(changes::incrementAndGet), "a listener");
    Vertx vertx = join(options("the secret of them all"));
    ClusterMembers second = members(vertx);
    until("both see each other",
        () -> changes.get() > 0 && first.nodes().size() == 2 && second.nodes().equals(first.nodes()));
    assertThat(second.refusal()).isEmpty();
    await(vertx.close(), "the end of the second");
    until("the second has left", () -> first.nodes().size() == 1);
    await(first.close(), "the end of the listener");
  }

  private static void isRefused(ClusterOptions options, String why) {
    assertThatThrownBy(() -> join(options)).isInstanceOf(Denied.class).hasMessageContaining(
        "the host at " + seed + " has another " + why + "; start this one with the same");
    assertThat(first.refusal()).as("the later host is wrong, not the first").isEmpty();
  }

  @Test
  void aHostWithANewSecretIsRefusedUntilTheOthersAcceptIt() {
    isRefused(options("the secret of others").setOtherSecret("the secret of them all".getBytes(StandardCharsets.UTF_8)),
        "cluster secret");
  }

  @Test
  void aHostWithAnotherSecretIsRefused() {
    isRefused(options("the secret of others"), "cluster secret");
  }

  @Test
  void aHostOfAnotherClusterIsRefused() {
    isRefused(options("the secret of them all").setName("staging"), "cluster name");
  }

  @Test
  void aHostForOtherClientsIsRefused() {
    isRefused(options("the secret of them all").addCheck("authkey", "another key"), "authkey");
    isRefused(options("the secret of them all").addCheck("users file", "[ann]"), "users file");
  }

  @ParameterizedTest
  @CsvSource({"7, 2, true", "8, 7, true", "99, 98, false", "6, 2, false", ", , false"})
  void aHostBelongsToThoseWhoseMessagesItUnderstands(String latest, String least, boolean fits) {
    Config config = config(options("the secret of them all").addSeed(seed));
    Map<String, String> attributes = config.getMemberAttributeConfig().getAttributes();
    attributes.put("__vertx.nodeId", "of-another-version");
    attributes.computeIfPresent("holdfast.protocol", (protocol, own) -> latest);
    attributes.computeIfPresent("holdfast.protocol.least", (protocol, own) -> least);
    HazelcastInstance other = Hazelcast.newHazelcastInstance(config);
    try {
      assertThat(members(STARTED.get(0)).nodes().contains("of-another-version")).isEqualTo(fits);
    } finally {
      other.shutdown();
    }
  }

  @Test
  void aMemberWhoseProgramHasMadeItsOwnVertxBelongsToTheOthers() {
    Config config = config(options("the secret of them all").addSeed(seed));
    config.getMemberAttributeConfig().getAttributes().clear();
    config.getMemberAttributeConfig().setAttribute("__vertx.nodeId", "plain");
    HazelcastInstance plain = Hazelcast.newHazelcastInstance(config);
    try {
      assertThat(members(STARTED.get(0)).nodes()).contains("plain");
      assertThat(new ClusterMembers(null, plain).nodes()).contains("plain").hasSizeGreaterThan(1);
    } finally {
      plain.shutdown();
    }
  }

  @Test
  void aHostThatDoesNotUnderstandTheOthersSaysWhatToDo() {
    Config config = config(options("the secret of them all"));
    config.getMemberAttributeConfig().setAttribute("holdfast.protocol.least", "9").setAttribute("holdfast.protocol",
        "9");
    HazelcastInstance later = Hazelcast.newHazelcastInstance(config);
    int port = later.getCluster().getLocalMember().getAddress().getPort();
    assertThatThrownBy(() -> await(Cluster.join(options("the secret of them all").addSeed("127.0.0.1:" + port)),
        "a Vert.x instance")).isInstanceOf(Denied.class).hasMessage("the host at 127.0.0.1:" + port
            + " has another version of Holdfast, and this version needs 0.9 or later on all nodes; stop all of them, "
            + "and start them again with one version");
    later.shutdown();
  }

  @Test
  void nobodyLearnsWhatIsCompared() {
    assertThat(options("the secret of them all").getChecks()).containsOnlyKeys("authkey", "users file")
        .allSatisfy((what, content) -> assertThat(content).matches("[0-9a-f]{32}"));
  }

  @Test
  void aCopyOfOptionsStaysAsItIs() {
    ClusterOptions options = options("the secret of them all").setName("a").addSeed("one:1");
    ClusterOptions copy = new ClusterOptions(options);
    options.setName("b").addSeed("two:2").addCheck("more", "");
    assertThat(copy.getName()).isEqualTo("a");
    assertThat(copy.getSeeds()).containsExactly("one:1");
    assertThat(copy.getChecks()).hasSize(2);
    assertThat(copy.getIdentity()).isSameAs(options.getIdentity());
  }

  @Test
  void aHazelcastFileThatCannotBeReadIsNamed(@TempDir Path directory) throws Exception {
    ClusterOptions options = options("the secret of them all").setFile(directory.resolve("absent.xml"));
    assertThatThrownBy(() -> await(Cluster.join(options), "a Vert.x instance"))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("absent.xml does not exist");
    options.setFile(Files.writeString(directory.resolve("wrong.xml"), "<beans/>"));
    assertThatThrownBy(() -> await(Cluster.join(options), "a Vert.x instance"))
        .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("wrong.xml is not a Hazelcast");
  }
}
