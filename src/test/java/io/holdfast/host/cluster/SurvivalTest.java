package io.holdfast.host.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.HostLoss;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.HostOperations.Partitioning;
import io.holdfast.journal.format.PartitionLayout;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What the status says about a cluster with partitions. */
class SurvivalTest {
  private Set<String> away = Set.of();
  private Set<String> tags = Set.of();
  private Map<String, String> problems = Map.of();
  private List<List<String>> founders = List.of();

  private ClusterStatus status(String... groups) {
    return survival(groups).status();
  }

  /** @param groups the hosts of each partition, such as {@code "a b c"} */
  private Survival survival(String... groups) {
    List<PartitionStatus> partitions = IntStream.range(0, groups.length).mapToObj(partition -> {
      List<String> hosts = List.of(groups[partition].split(" "));
      List<String> there = hosts.stream().filter(host -> !away.contains(host)).toList();
      int spare = there.size() - Placement.quorum(hosts.size());
      return new PartitionStatus(partition, there.stream().filter(host -> spare >= 0).findFirst(), hosts.stream()
          .map(host -> new PartitionCopy(host, there.contains(host), Optional.of(0L))).toList(), 0, 0, spare);
    }).toList();
    List<ClusterHost> hosts = Stream.of(groups).flatMap(group -> Stream.of(group.split(" "))).distinct().sorted()
        .map(id -> new ClusterHost(id, id, "", !away.contains(id), true, false, Optional.empty(), "")).toList();
    return new Survival(new PartitionLayout(1, "c", groups.length, 3, 0, Map.of(), tags, founders, List.of()), hosts,
        partitions, problems);
  }

  @Test
  void threeHostsSurviveOneLossAndNoSecond() {
    assertThat(status("a b c", "b c a").summary())
        .isEqualTo("The cluster survives the loss of any one host. The loss of any 2 would stop all partitions.");
    away = Set.of("c");
    ClusterStatus status = status("a b c", "b c a");
    assertThat(status.spare()).isZero();
    assertThat(status.summary()).isEqualTo("The cluster does not survive the loss of another host: that would stop "
        + "all partitions. Host c is away: start it, or remove it.");
  }

  @Test
  void thePairsThatWouldStopMostComeFirst() {
    ClusterStatus status = status("a b c", "d e f", "d e a");
    assertThat(status.partitioning().orElseThrow().losses()).hasSize(8)
        .startsWith(new HostLoss(List.of("d", "e"), List.of(1, 2)));
    assertThat(status.summary()).isEqualTo("The cluster survives the loss of any one host. Of its 15 pairs of hosts, "
        + "8 would stop partitions if lost; at worst, partitions 1-2 without d and e.");
  }

  @Test
  void theWeakestPartitionDecides() {
    away = Set.of("f");
    ClusterStatus status = status("a b c", "d e f");
    assertThat(status.available()).isTrue();
    assertThat(status.spare()).isZero();
    assertThat(status.summary()).startsWith("The cluster may not survive the loss of another host. Of its 5 hosts, 2 "
        + "would stop partitions if lost; at worst, partition 1 without d.");
  }

  @Test
  void tooFewHostsAndAFullDiskAreNamed() {
    problems = Map.of("b", "its disk is full");
    assertThat(status("a b", "b a").summary()).contains("start another host with --join",
        "Host b cannot keep all its copies now, because its disk is full");
  }

  @Test
  void whatIsStoppedComesFirst() {
    away = Set.of("e", "f");
    ClusterStatus status = status("a b c", "d e f");
    assertThat(status.available()).isFalse();
    assertThat(status.spare()).isZero();
    assertThat(status.summary()).isEqualTo("Partition 1 has no quorum, so calls of its objects wait or fail: start "
        + "the missing hosts, or check the network. " + Survival.RESCUE + " Hosts e and f are away.");
    assertThatThrownBy(() -> survival("a b c", "d e f").requireQuorumsOf("e")).isInstanceOf(Unavailable.class)
        .hasMessageContainingAll("host e was not removed", "Partition 1 has no quorum", Survival.RESCUE);
    survival("a b c", "d e f").requireQuorumsOf("a");
    founders = List.of(List.of("a"), List.of("d"));
    assertThat(status("a b c", "d e f").summary()).startsWith("Partition 1 has not begun yet");
  }

  @Test
  void aThousandPartitionsOnAHundredHostsTakeAFewSentences() {
    String[] groups = IntStream.range(0, 1_000).mapToObj(one -> "h" + one % 100 + " h" + (one + 1 + one / 100) % 100
        + " h" + (one + 30 + 2 * (one / 100)) % 100).toArray(String[]::new);
    tags = IntStream.rangeClosed(0, Survival.MOST_LISTED).mapToObj(String::valueOf).collect(Collectors.toSet());
    Partitioning divided = status(groups).partitioning().orElseThrow();
    assertThat(divided.losses()).hasSize(Survival.MOST_LISTED).hasSizeLessThan(divided.lossesTotal());
    assertThat(divided.keptTags()).hasSize(Survival.MOST_LISTED).hasSizeLessThan(divided.keptTagsTotal());
    away = IntStream.range(0, 50).mapToObj(one -> "h" + 2 * one).collect(Collectors.toSet());
    assertThat(status(groups).summary()).hasSizeLessThan(400).contains(" more have no quorum", "and 47 more are away");
  }
}
