package io.holdfast.host.hazelcast;

import static io.holdfast.host.hazelcast.ClusterPorts.EVENT_BUS;
import static io.holdfast.host.hazelcast.ClusterPorts.LOG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.Cluster;
import io.holdfast.host.ClusterOptions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which ports a node takes beside the one that it was given. */
class ClusterPortsTest {
  private final List<String> warnings = new ArrayList<>();
  private int free;

  @BeforeEach
  void findFreePort() throws IOException {
    free = Integer.parseInt(ClusterOfHosts.freeAddress().split(":")[1]);
  }

  static ClusterOptions at(int port) {
    return new ClusterOptions("127.0.0.1", port, new byte[16]);
  }

  @Test
  void theyFollowFromThePortOfTheCluster() {
    assertThat(EVENT_BUS.choose(at(free - 330), warnings::add)).isEqualTo(free);
    assertThat(Cluster.logPort(at(free - 660))).isEqualTo(free);
    assertThat(EVENT_BUS.choose(at(0), warnings::add)).isZero();
    assertThat(LOG.choose(at(0), warnings::add)).isZero();
    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 10, 50, 100, 500, 1_000, 1_111, 10_000})
  void hostsAtEvenDistancesShareNoPort(int distance) {
    assertThat(IntStream.range(0, 9).map(host -> 7880 + host * distance)
        .flatMap(port -> IntStream.of(port, EVENT_BUS.beside(port), LOG.beside(port)))).doesNotHaveDuplicates();
  }

  @Test
  void aPortThatIsSetIsUsed() {
    assertThat(EVENT_BUS.choose(new ClusterOptions(at(0).setEventBusPort(free)), warnings::add)).isEqualTo(free);
    assertThat(LOG.choose(new ClusterOptions(at(7880).setLogPort(free)), warnings::add)).isEqualTo(free);
    assertThat(LOG.choose(at(free - 660).setLogPort(0), warnings::add)).isZero();
    assertThat(warnings).isEmpty();
    assertThatThrownBy(() -> at(0).setLogPort(65_536)).hasMessageContaining("65536 is no port");
    assertThatThrownBy(() -> at(0).setEventBusPort(-1)).hasMessageContaining("-1 is no port");
  }

  private void givesWay(ClusterOptions options, String why) {
    warnings.clear();
    assertThat(LOG.choose(options, warnings::add)).isZero();
    assertThat(warnings).singleElement().asString().contains("port " + (options.getPort() + 660), why,
        "any free port", "cluster.logPort");
  }

  @Test
  void aDefaultGivesWayToAnotherProgramAndASettingDoesNot() throws IOException {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      givesWay(at(other.getLocalPort() - 660), "in use");
      assertThatThrownBy(() -> Cluster.logPort(at(0).setLogPort(other.getLocalPort())))
          .isInstanceOf(IllegalStateException.class).hasMessageContainingAll("in use", "give it a free port");
    }
  }

  @Test
  void aDefaultGivesWayToWhatStartsLater() {
    givesWay(at(free - 660).addSeed("localhost:" + free), "another host of the cluster");
    givesWay(new ClusterOptions(at(free - 660).addReservedPort(free)), "something else");
    givesWay(at(free - 660).setEventBusPort(free), "something else");
    givesWay(at(65_000), "the highest port");
    assertThat(Cluster.logPort(at(free - 660).addSeed("127.0.0.2:" + free))).as("another machine").isEqualTo(free);
    assertThatThrownBy(() -> Cluster.logPort(at(free).setLogPort(free))).hasMessageContaining("something else");
  }
}
