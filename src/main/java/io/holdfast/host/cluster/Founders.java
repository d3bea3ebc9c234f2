package io.holdfast.host.cluster;

import io.holdfast.host.cluster.Membership.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Which hosts may begin a new cluster, as one node sees them now. Two groups that cannot see each other must not both
 * be enough. So the founders include a majority of the hosts in {@code --join}. If that list is too long for this,
 * they include a majority of its first hosts.
 */
final class Founders {
  private final Map<String, Peer> hosts;
  private final List<Seed> seeds;
  private final int expected;
  private final List<Seed> deciding;
  private final List<String> candidates; // those of the list first

  /** @param hosts all that are there, this one too, by their nodes */
  Founders(String nodeId, Map<String, Peer> hosts, List<Seed> seeds, int expected) {
    this.hosts = hosts;
    this.seeds = seeds;
    this.expected = expected;
    List<Seed> listed = new ArrayList<>();
    for (Seed seed : seeds) { // a host may stand there by its name and by its address
      if (seed.node().isEmpty() || listed.stream().noneMatch(earlier -> earlier.node().equals(seed.node()))) {
        listed.add(seed);
      }
    }
    if (listed.stream().noneMatch(seed -> seed.node().equals(nodeId))) {
      listed.add(new Seed(hosts.get(nodeId).address(), nodeId));
    }
    deciding = listed.stream().filter(seed -> !hosts.containsKey(seed.node()) || hosts.get(seed.node()).canVote())
        .limit(listed.size() < 2 * expected ? listed.size() : expected).toList();
    List<String> order = listed.stream().map(Seed::node).toList();
    candidates = hosts.keySet().stream().filter(node -> hosts.get(node).canVote())
        .sorted(Comparator.<String>comparingInt(node -> order.contains(node) ? order.indexOf(node) : order.size())
            .thenComparing(node -> hosts.get(node).voter())).toList();
  }

  boolean areThere() {
    return candidates.size() >= expected && whoIsMissing().isEmpty();
  }

  /** Says why the hosts that are there are enough, but not the right ones. */
  Optional<String> whoIsMissing() {
    return candidates.size() < expected ? Optional.empty() : missingAmong(candidates);
  }

  /**
   * Why this host does not consent to those founders. A host with another list chooses others, so that must do if all
   * of this list are there.
   */
  Optional<String> objection(List<String> founders, List<String> itsList) {
    boolean seesAll = seeds.stream().allMatch(seed -> hosts.containsKey(seed.node()));
    return seesAll && !itsList.equals(seeds.stream().map(Seed::address).toList()) ? Optional.empty()
        : missingAmong(founders);
  }

  /** A host that expects only itself waits for nobody. */
  private Optional<String> missingAmong(List<String> nodes) {
    List<String> away = deciding.stream().filter(seed -> !nodes.contains(seed.node())).map(Seed::address).toList();
    return expected == 1 || 2 * away.size() < deciding.size() ? Optional.empty()
        : Optional.of("It needs most of the hosts at " + String.join(", ", deciding.stream().map(Seed::address)
            .toList()) + ", so that no second cluster can begin elsewhere. Start those at " + String.join(", ", away)
            + ", or take them out of --join");
  }

  /** The nodes that begin the log. Only if they {@link #areThere}. */
  List<String> first() {
    return candidates.subList(0, expected);
  }

  /** Several proposers would do no harm, but could hold each other up. */
  String proposer() {
    return candidates.stream().filter(node -> hosts.get(node).expected() > 0)
        .min(Comparator.comparing(node -> hosts.get(node).voter())).orElseThrow();
  }
}
