package io.holdfast.cli.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.HostLoss;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.HostOperations.Partitioning;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How {@code cluster status} prints many partitions. */
class PartitionTablesTest {
  private static final int STOPPED = 777;

  private static List<String> printed(boolean all) {
    List<PartitionStatus> partitions = IntStream.range(0, 1_000).mapToObj(one -> new PartitionStatus(one,
        Optional.of("a").filter(leader -> one != STOPPED), List.of(new PartitionCopy("a", true, Optional.of(0L)),
            new PartitionCopy("b", one != STOPPED, Optional.of(3L))), 5, 2_500_000, one == STOPPED ? -1 : 0)).toList();
    List<ClusterHost> hosts = List.of(new ClusterHost("a", "n", "one:1", true, true, true, Optional.of(0L), "1"),
        new ClusterHost("b", "m", "two:1", true, true, false, Optional.of(3L), "1"));
    Partitioning divided = new Partitioning(partitions, Collections.nCopies(50, new HostLoss(List.of("a"),
        List.of(0, 1, 2, 5))), 50, List.of("b"), List.of(), Collections.nCopies(30, "t\033"), 30);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new PartitionTables(new ClusterStatus(hosts, false, 0, "The end.", Optional.of(divided)), all)
        .print(new PrintStream(out, true, StandardCharsets.UTF_8));
    return out.toString(StandardCharsets.UTF_8).lines().map(line -> line.replaceAll(" +", " ")).toList();
  }

  @Test
  void aThousandPartitionsFitAScreenWithThoseThatAreStopped() {
    assertThat(printed(false)).hasSizeLessThan(60).endsWith("The end.").contains("a one:1 owner 999 1000 0 1",
        "b two:1 being emptied 0 1000 3 1", "0 at risk one:1 5 2.5 MB 3 two:1",
        "777 no quorum - 5 2.5 MB 3 one:1, two:1 (down)", "… and 968 more that are no worse off; --all lists them",
        "one:1 0-2, 5", "… and 40 more; --all lists them").anyMatch(line -> line.endsWith("{t?} and 10 more."));
  }

  @Test
  void allAreListedOnRequest() {
    assertThat(printed(true)).hasSizeGreaterThan(1_050).noneMatch(line -> line.contains("more"));
  }
}
