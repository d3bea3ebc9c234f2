package io.holdfast.host.cluster;

import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a node says about its part in a cluster with partitions.
 *
 * @param layout the version of the {@link PartitionLayout} that it knows
 * @param isMember whether it knows of partitions, or has files of one
 * @param hasOpened whether {@code copies} are all that it has
 * @param takesWork whether it may be given a copy, or the lead of one: it has started, and is not about to stop
 * @param isFull whether it is short of memory
 * @param follows the partitions that the receiver leads, as far as this node knows
 */
@ApiStatus.Internal
public record Share(long layout, boolean isMember, boolean hasOpened, boolean takesWork, boolean isFull,
    List<Integer> follows, List<Copy> copies) {
  /** Of a node whose cluster has no partitions. */
  public static final Share NONE = new Share(0, false, false, false, false, List.of(), List.of());

  /**
   * Its copy of a partition.
   *
   * @param hasLog false if it has files, but has not begun to follow the log
   * @param works whether its disk does
   * @param term in which it runs the calls; 0 if it runs none
   */
  public record Copy(int partition, String voter, boolean hasLog, boolean works, long term, List<Voter> voters,
      long objects, long bytes) {
  }

  /** @param said null from a node without partitions */
  static Share of(Value said) {
    return said instanceof DictValue ? JavaValues.toJava(said, Share.class) : NONE;
  }

  Value toValue() {
    return this == NONE ? Value.none() : JavaValues.toValue(this);
  }

  Optional<Copy> copyOf(int partition) {
    return copies.stream().filter(copy -> copy.partition == partition).findAny();
  }

  /** When this changes, the others must hear at once. The figures can wait. */
  List<?> news() {
    return List.of(layout, hasOpened, takesWork, isFull, copies.stream()
        .map(copy -> List.of(copy.voter, copy.hasLog, copy.works, copy.term, copy.voters.size())).toList());
  }
}
