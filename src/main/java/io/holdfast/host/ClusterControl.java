package io.holdfast.host;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Shows a cluster to people and changes it for them. Only the owner of the objects can make a change. It refuses one
 * after which no majority would be left, because nobody could undo that. Thread-safe.
 */
final class ClusterControl {
  private static final String HELP = "free some space or check the disk, and the host completes its copy by itself";

  private final ClusterDirectory directory;
  private final ClusterNodes nodes;
  private final NodeLink link;

  ClusterControl(ClusterDirectory directory, ClusterNodes nodes, NodeLink link) {
    this.directory = directory;
    this.nodes = nodes;
    this.link = link;
  }

  /** Whether this node has the log, and so knows all voters. */
  boolean hasLog() {
    return nodes.hasLog();
  }

  /** The node that owns the objects; empty if this node cannot reach it. */
  Optional<String> owner() {
    return directory.reachableOwner();
  }

  /** Where this node is in the cluster, as host:port. */
  String address() {
    return nodes.address();
  }

  // ---------------------------------------------------------------- status

  /** How many nodes there are, and how many of them vote. */
  Map<String, Object> size() {
    return nodes.size();
  }

  ClusterStatus status() {
    List<ClusterHost> hosts = nodes.hosts(owner());
    Map<String, String> problems = nodes.problems();
    boolean available = owner().isPresent();
    List<ClusterHost> well = hosts.stream().filter(host -> !problems.containsKey(host.id())).toList();
    int spare = available ? Math.max(0, present(well) - majority(voters(hosts))) : 0;
    return new ClusterStatus(hosts, available, spare, summary(hosts, available, spare, problems));
  }

  /** Why this host cannot keep a copy of the objects now; empty if it can, or need not. */
  Optional<String> problem() {
    return nodes.problem().map(why -> "this host keeps no copy of the objects now: " + why + "; " + HELP);
  }

  private static int voters(List<ClusterHost> hosts) {
    return (int) hosts.stream().filter(ClusterHost::voter).count();
  }

  private static int present(List<ClusterHost> hosts) {
    return (int) hosts.stream().filter(host -> host.voter() && host.present()).count();
  }

  private static int majority(int voters) {
    return voters / 2 + 1;
  }

  /** Package-private for its test. */
  static String summary(List<ClusterHost> hosts, boolean available, int spare, Map<String, String> problems) {
    int voters = voters(hosts);
    int present = present(hosts);
    String there = present + " of " + voters + " hosts that vote " + (present == 1 ? "is" : "are") + " there";
    if (voters == 0) {
      return available ? FormerHosts.SUMMARY : "The cluster has not begun: it waits for more hosts.";
    } else if (present < majority(voters)) {
      return "No majority: " + there + ", and " + majority(voters) + " are needed. Calls wait or fail until another "
          + "one is back: start it, or check the network.";
    } else if (!available) {
      return "No host owns the objects now, although " + there + ". Try again in a moment.";
    }
    String survives = spare == 0 ? "The cluster does not survive the loss of another host"
        : "The cluster survives the loss of " + (spare == 1 ? "any one host" : "any " + spare + " hosts");
    Optional<ClusterHost> ill = hosts.stream().filter(host -> problems.containsKey(host.id())).findFirst();
    if (ill.isPresent()) {
      return survives + ": " + shown(ill.get()) + " keeps no copy now, because " + problems.get(ill.get().id()) + ". "
          + "There, " + HELP + ".";
    } else if (spare > 0) {
      return survives + ".";
    }
    if (present < voters) {
      return survives + ": " + there + ", and " + majority(voters)
          + " are needed. Start the missing host, or remove it and add another.";
    }
    return "The cluster does not survive the loss of a host that votes: that takes three, and it has " + voters + ". "
        + (hosts.stream().anyMatch(host -> !host.voter()) ? "Give another host a vote with 'holdfast cluster add'."
            : "Start another host with --join.");
  }

  // ---------------------------------------------------------------- changes

  /** Runs the change on the link's context, where the nodes can be changed. */
  private <T> Future<T> change(Supplier<Future<T>> change) {
    Promise<T> done = Promise.promise();
    link.run(() -> {
      try {
        change.get().onComplete(done);
      } catch (RuntimeException refused) {
        done.fail(refused);
      }
    });
    return done.future();
  }

  Future<String> add(String name) {
    return change(() -> {
      ClusterHost host = find(nodes.hosts(owner()), name);
      if (!host.present()) {
        throw new BadArguments(shown(host) + " is not in the cluster now; start it first");
      }
      return nodes.add(host.node()).map(host.id());
    });
  }

  Future<String> remove(String name) {
    return change(() -> {
      List<ClusterHost> hosts = nodes.hosts(owner());
      ClusterHost host = find(hosts, name);
      requireRemovable(hosts, host);
      return nodes.remove(host.id()).map(host.id());
    });
  }

  /** Package-private for its test. */
  static void requireRemovable(List<ClusterHost> hosts, ClusterHost host) {
    int left = voters(hosts) - 1;
    int leftPresent = present(hosts) - (host.present() ? 1 : 0);
    if (!host.voter()) {
      throw new BadArguments(shown(host) + " does not vote, so there is nothing to remove; it can be stopped");
    } else if (left == 0) {
      throw new BadArguments(shown(host) + " is the last host that votes and has the only copy of the objects; add "
          + "another host first, or stop this one");
    } else if (host.owner()) {
      throw new BadArguments(shown(host) + " owns the objects; hand them over first with 'holdfast cluster move'");
    } else if (leftPresent < majority(left)) {
      throw new BadArguments("without " + shown(host) + ", only " + leftPresent + " of " + left + " hosts that vote "
          + "would be there, and calls would fail. First remove or start the hosts that are away: "
          + String.join(", ", hosts.stream().filter(other -> other.voter() && !other.present())
              .map(ClusterControl::shown).toList()));
    }
  }

  Future<String> move(Optional<String> name) {
    return change(() -> {
      List<ClusterHost> hosts = nodes.hosts(owner());
      ClusterHost next = name.isPresent() ? find(hosts, name.get()) : nodes.nextOwner()
          .map(voter -> find(hosts, voter)).orElseThrow(() -> new BadArguments("there is no other host that votes; "
              + "start one, or add it with 'holdfast cluster add'"));
      if (next.owner()) {
        return Future.succeededFuture(next.id());
      } else if (!next.voter()) {
        throw new BadArguments(shown(next) + " does not vote, so it has no copy of the objects; add it first with "
            + "'holdfast cluster add'");
      } else if (!next.present()) {
        throw new BadArguments(shown(next) + " is not in the cluster now; start it, or choose another host");
      }
      return directory.handOver(next.id()).recover(e -> Future.failedFuture(new Unavailable(
          "the objects stay where they are: " + e.getMessage()))).compose(voted -> directory.awaitOwner())
          .map(next.id());
    });
  }

  private static String shown(ClusterHost host) {
    return "host " + host.id() + (host.address().isEmpty() ? "" : " (" + host.address() + ")");
  }

  /** The host with that id or address, or with an id that begins so. Package-private for its test. */
  static ClusterHost find(List<ClusterHost> hosts, String name) {
    if (name.isEmpty()) {
      throw new BadArguments("give the id or address of a host; 'holdfast cluster status' lists them");
    }
    List<ClusterHost> exact = hosts.stream()
        .filter(host -> name.equals(host.id()) || name.equals(host.node()) || name.equals(host.address())).toList();
    List<ClusterHost> found = !exact.isEmpty() ? exact : hosts.stream()
        .filter(host -> host.id().startsWith(name) || host.node().startsWith(name)).toList();
    if (found.isEmpty()) {
      throw new BadArguments("the cluster has no host '" + HoldfastException.shortened(name) + "'; give the id or "
          + "address of one of these: " + ids(hosts));
    } else if (found.size() > 1) {
      throw new BadArguments("'" + name + "' can mean several hosts; give more of the id: " + ids(found));
    }
    return found.get(0);
  }

  private static String ids(List<ClusterHost> hosts) {
    return String.join(", ", hosts.stream().map(ClusterHost::id).toList());
  }
}
