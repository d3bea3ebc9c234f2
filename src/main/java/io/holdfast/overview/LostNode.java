package io.holdfast.overview;

import io.holdfast.overview.Overview.Stuck;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one host knows of a node that has left the cluster. Each voter misses its vote, and the leader of each partition
 * knows the objects of that partition.
 *
 * @param objects the first names of what was in its memory; {@code TYPE/*} stands for all keys of a type
 * @param total how many such names there are in all
 * @param hasJournal whether the cluster has voters, which keep the other objects
 */
@ApiStatus.Internal
public record LostNode(String address, long agoMs, List<String> objects, int total, boolean hasJournal, Vote vote) {
  /** The {@link Loss#what} of each of its objects. */
  public static final String WHAT = "objects with their node";
  public static final int MOST_NAMED = 20;
  /** The hosts notice the same loss at slightly different times. */
  private static final long SAME_LOSS_MS = 60_000;

  /** What its absence means for the quorum. */
  public enum Vote {
    /** The cluster does not wait for it. */
    NOT_MISSED,
    /** The others go on without it. */
    MISSED,
    /** The others cannot go on, and so cannot remove it either. */
    NEEDED
  }

  /** One finding for each node. It lasts for ten minutes, and for as long as the cluster misses the node's vote. */
  static Stream<Stuck> findings(Stream<LostNode> reports) {
    return reports.collect(Collectors.groupingBy(LostNode::address, TreeMap::new, Collectors.toList())).values()
        .stream().flatMap(all -> current(all).reduce(LostNode::plus).stream())
        .sorted(Comparator.comparingLong(LostNode::agoMs).reversed())
        .map(LostNode::finding);
  }

  private Stuck finding() {
    Stuck usual = Finding.NODE_LEFT.with(List.of(), List.of(), text(), agoMs, 0);
    return new Stuck(usual.reason(), List.of(), List.of(), usual.text(), agoMs, 0, usual.kind(), Optional.of(objects));
  }

  /** Whether the finding is that of the node with which the object was lost. {@code losses.js} decides alike. */
  public static boolean tells(Stuck stuck, Loss loss) {
    return loss.what().equals(WHAT) && stuck.lost().orElse(List.of()).contains(loss.object());
  }

  private static Stream<LostNode> current(Collection<LostNode> ofOneNode) {
    long sinceMs = ofOneNode.stream().filter(one -> one.vote != Vote.NOT_MISSED)
        .mapToLong(one -> one.agoMs + SAME_LOSS_MS).max().orElse(0);
    return ofOneNode.stream().filter(one -> one.agoMs < Math.max(sinceMs, Use.NEW_DEATH_MS));
  }

  private LostNode plus(LostNode other) {
    List<String> names = Stream.concat(objects.stream(), other.objects.stream()).distinct().sorted().toList();
    int unnamed = total - objects.size() + other.total - other.objects.size();
    return new LostNode(address, Math.min(agoMs, other.agoMs), names.stream().limit(MOST_NAMED).toList(),
        names.size() + unnamed, hasJournal, vote.compareTo(other.vote) > 0 ? vote : other.vote);
  }

  private String text() {
    String lost = total == 0 ? "" : " Lost with its memory: " + String.join(", ", objects)
        + (total > objects.size() ? " and " + (total - objects.size()) + " more" : "") + ". " + advice();
    String ofVoter = switch (vote) {
      case NOT_MISSED -> "";
      case MISSED -> " The node is a voter: start it again. If it is gone for good, run 'holdfast cluster remove "
          + address + "', and add another host.";
      case NEEDED -> " The node is a voter, and calls wait for its vote: start it again. If it is gone for good, "
          + "'holdfast cluster status' says what to do.";
    };
    return "Node " + address + " has left the cluster." + lost
        + (hasJournal ? " Nothing that the journal keeps is lost." : "") + ofVoter;
  }

  /** What becomes of its objects, and how to keep them the next time. */
  public String advice() {
    return "Such objects start again empty. To keep them through a crash, "
        + (hasJournal ? "deploy them with SharedVerticle.durable, or create them without durability=memory."
            : "run three voters (docs/cluster.md).");
  }
}
