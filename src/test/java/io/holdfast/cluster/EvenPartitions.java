package io.holdfast.cluster;

import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.kit.Await;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** Waits until a cluster has spread its partitions. */
public final class EvenPartitions {
  private static final int COPIES = 3;
  private static final long LONGEST_S = 600;
  private static final long LOOK_MS = 200;

  private EvenPartitions() {
  }

  /**
   * Until each partition has a leader and three copies that work, on so many hosts in all. No host has two copies or
   * two leaders more than another.
   */
  public static List<PartitionStatus> await(HostOperations host, int count, int hosts) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(LONGEST_S);
    while (true) {
      List<PartitionStatus> partitions = Await.await(host.partitions(), "the partitions");
      if (partitions.size() == count && partitions.stream().allMatch(EvenPartitions::isWhole)
          && areEven(partitions, hosts)) {
        return partitions;
      } else if (System.nanoTime() > end) {
        throw new AssertionError(count + " partitions were not spread evenly over " + hosts + " hosts within "
            + LONGEST_S + " s:\n" + partitions.stream().map(String::valueOf).collect(Collectors.joining("\n")));
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MS));
    }
  }

  private static boolean isWhole(PartitionStatus partition) {
    return partition.leader().isPresent() && partition.copies().size() == COPIES
        && partition.copies().stream().allMatch(PartitionCopy::works);
  }

  private static boolean areEven(List<PartitionStatus> partitions, int hosts) {
    Map<String, Long> copies = partitions.stream().flatMap(partition -> partition.copies().stream())
        .collect(Collectors.groupingBy(PartitionCopy::host, Collectors.counting()));
    List<Long> leaders = copies.keySet().stream().map(host -> partitions.stream()
        .filter(partition -> partition.leader().orElseThrow().equals(host)).count()).toList();
    return copies.size() == hosts && isEven(copies.values()) && isEven(leaders);
  }

  private static boolean isEven(Collection<Long> counts) {
    return Collections.max(counts) - Collections.min(counts) <= 1;
  }
}
