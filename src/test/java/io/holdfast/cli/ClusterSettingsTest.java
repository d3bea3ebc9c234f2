package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.server.settings.ClusterSettings;
import io.holdfast.server.settings.OtherKeys;
import io.holdfast.server.settings.Setting;
import io.holdfast.server.settings.Settings;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.json.JsonObject;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a host says while it waits for its cluster. */
class ClusterSettingsTest {
  @TempDir
  Path directory;

  private ClusterSettings settings(Long expect) throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Settings settings = Settings.defaults();
    settings.override(Setting.CLUSTER, "127.0.0.1:7880", "--cluster");
    settings.override(Setting.CLUSTER_JOIN, List.of("127.0.0.1:7880", "127.0.0.1:7881"), "--join");
    settings.override(Setting.CLUSTER_SECRET, "secret", "--cluster-secret-file");
    settings.override(Setting.CLUSTER_EXPECT, expect, "--expect");
    return ClusterSettings.of(settings, new Terminal(InputStream.nullInputStream(), System.out, System.err, Map.of(),
        directory, false)).orElseThrow();
  }

  private static ClusterStatus seen(int hosts, boolean vote, boolean available) {
    return new ClusterStatus(IntStream.range(0, hosts).mapToObj(i -> new ClusterHost("id" + i, "node" + i, "", true,
        vote, false, Optional.empty(), "")).toList(), available, 0, "the summary");
  }

  @Test
  void aNewClusterWaitsForItsHosts() throws Exception {
    ClusterSettings three = settings(3L);
    assertThat(three.awaited(seen(1, false, false))).isEqualTo("waiting for 2 more hosts (1 of 3 is there)…");
    assertThat(three.awaited(seen(2, false, false))).isEqualTo("waiting for 1 more host (2 of 3 are there)…");
    assertThat(three.awaited(seen(3, false, false))).contains("all 3 hosts are there");
  }

  @Test
  void aVerticleWithItsOwnLogPortSaysWhyItMayNeverMeetTheOthers() throws Exception {
    assertThat(awaitedByAVerticle(7900, false)).contains("waiting for 2 more hosts", "the same cluster.logPort");
    assertThat(awaitedByAVerticle(7900, true)).doesNotContain("logPort");
    assertThat(awaitedByAVerticle(null, false)).doesNotContain("logPort");
  }

  private String awaitedByAVerticle(Integer logPort, boolean isClustered) throws Exception {
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    JsonObject cluster = JsonObject.of("address", "127.0.0.1:7880", "join", List.of("127.0.0.1:7881"), "expect", 3,
        "secretFile", "secret", "logPort", logPort);
    Settings settings = Settings.ofVerticle(JsonObject.of("cluster", cluster), List.of(),
        new Settings.Embedding(getClass().getClassLoader(), isClustered));
    return ClusterSettings.of(settings, new Terminal(InputStream.nullInputStream(), System.out, System.err, Map.of(),
        directory, false)).orElseThrow().awaited(seen(1, false, false));
  }

  @Test
  void aSecondKeyNeedsTheKeyOfTheSealsAndASecondSecretItsLength() throws Exception {
    Terminal terminal = new Terminal(InputStream.nullInputStream(), System.out, System.err, Map.of(), directory, false);
    Files.writeString(directory.resolve("secret"), "a secret that all hosts have");
    Files.writeString(directory.resolve("short"), "too short");
    Settings settings = Settings.defaults();
    settings.override(Setting.OTHER_AUTHKEY_FILE, "secret", "otherAuthkeyFile");
    assertThatThrownBy(() -> OtherKeys.of(settings, terminal)).hasMessageContaining("give its file as sealKeyFile");
    settings.override(Setting.CLUSTER_OTHER_SECRET, "short", "cluster.otherSecretFile");
    assertThatThrownBy(() -> ClusterSettings.of(settings, terminal)).hasMessageContaining("it needs --cluster");
    settings.override(Setting.CLUSTER, "127.0.0.1:7880", "--cluster");
    settings.override(Setting.CLUSTER_SECRET, "secret", "--cluster-secret-file");
    assertThatThrownBy(() -> ClusterSettings.of(settings, terminal)).hasMessageContaining("cluster.otherSecretFile")
        .hasMessageContaining("at least 16 bytes");
  }

  @Test
  void aHostThatExpectsNobodyWaitsForACluster() throws Exception {
    assertThat(settings(null).awaited(seen(1, false, false))).contains("127.0.0.1:7881").contains("--expect");
  }

  @Test
  void aHostOfAnExistingClusterWaitsForAMajorityAndThenForItsCopy() throws Exception {
    assertThat(settings(3L).awaited(seen(1, true, false))).isEqualTo("the summary");
    assertThat(settings(3L).awaited(seen(3, true, true))).contains("until this host has all objects");
  }
}
