package io.holdfast.host;

import io.holdfast.host.cluster.Membership;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The hosts of a cluster without a log: those of {@code serve --cluster FILE}, and those that programs start on a
 * clustered Vert.x of their own. They have no secret and no votes. An object lives in the memory of the host that has
 * made it, and is lost with that host alone.
 *
 * <p>The oldest host does what else the owner does: it decides about names and keeps the sessions. It has nothing that
 * the others could not tell its successor, so it needs no majority. Halves that cannot see each other both go on.
 */
@ApiStatus.Internal
public final class FormerHosts {
  /** In place of the id of the cluster's log. */
  static final String NO_LOG = "";
  /** In place of what the status says about votes. */
  static final String SUMMARY = "This cluster keeps no copies: each object lives in the memory of one host, and is "
      + "lost with it.";

  private static final byte[] NO_SECRET = "a cluster of version 0.1 has no secret".getBytes(StandardCharsets.US_ASCII);

  private FormerHosts() {
  }

  /** The options of such a host. They still need the file, which says the port. */
  public static ClusterOptions options(String host) {
    return new ClusterOptions(host, 0, NO_SECRET).addCheck(ClusterMembers.KIND, "0.1");
  }

  /** Then the event bus is that of plain Vert.x, so that programs which only have the file can use it. */
  static boolean isOne(ClusterOptions options) {
    return options.getChecks().containsKey(ClusterMembers.KIND);
  }

  /** Whether a host without a journal is one of these now. A program's host is, unless it finds others to follow. */
  static boolean includes(String nodeId, HostOptions options, Membership members, ClusterNodes nodes) {
    return !options.isCallsOnly() && (members.isWithoutLog(nodeId)
        || options.getExpectedVoters() == 0 && members.areAllPlain() && !nodes.hasMetVoter());
  }

  /**
   * Whether such a host should lead now.
   *
   * @param leads whether it does
   */
  static boolean shouldLead(String nodeId, boolean leads, Membership members, ClusterNodes nodes) {
    List<String> otherHosts = nodes.otherHosts();
    Stream<String> older = members.nodes().stream().takeWhile(node -> !node.equals(nodeId))
        .filter(otherHosts::contains);
    if (members.isWithoutLog(nodeId)) {
      return older.noneMatch(node -> members.isWithoutLog(node));
    }
    // An old member may start its host late. The leader stays then, because it has the actors.
    return leads ? older.noneMatch(nodes::claimsToLead) : nodes.claimant().isEmpty() && older.findAny().isEmpty();
  }
}
