package io.holdfast.host.cluster;

import static io.holdfast.host.cluster.Placement.quorum;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.PartitionCopy;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.StopStage;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.overview.Finding;
import io.holdfast.overview.LostNode;
import io.holdfast.overview.Overview.Stuck;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Shows a cluster to people and changes it for them. Only the owner of the objects can make a change. It refuses one
 * after which no majority would be left, because nobody could undo that. Thread-safe.
 */
@ApiStatus.Internal
public final class ClusterControl {
  /** In place of what the status says about votes. */
  private static final String WITHOUT_LOG = "This cluster keeps no copies: each object lives in the memory of one "
      + "host, and is lost with it.";
  private static final long ELECTION_MS = 3_000;
  private static final Comparator<ClusterHost> BY_ADDRESS = Comparator.comparing(ClusterHost::address)
      .thenComparing(ClusterHost::id);

  private final Leadership leadership;
  private final Peers peers;
  private final Voters voters;
  private final Succession succession;
  private final PartitionCore first;
  private final Layouts layouts;
  private final Division division;
  private final Balancer balancer;
  private final ClassCheck classes;
  private final Scheduler clock;
  private final Map<Integer, Long> stoppedSinceMs = new HashMap<>(); // when this node first saw it; guarded by this
  private final Map<String, Long> lostAtMs = new ConcurrentHashMap<>(); // by the ids of hosts that may vote

  ClusterControl(PartitionCore first, PartitionCore.Node node, Division division, Balancer balancer) {
    this.first = first;
    this.division = division;
    this.balancer = balancer;
    leadership = first.leadership;
    voters = first.voters;
    succession = first.succession;
    peers = node.peers();
    layouts = node.layouts();
    classes = node.classes();
    clock = node.clock();
  }

  /** Whether this node has the log, and so knows all voters. */
  public boolean hasLog() {
    return voters.hasLog();
  }

  /** The leader's node; empty if this node cannot reach it. */
  public Optional<String> owner() {
    if (!succession.hasKnownLeader()) { // the leader has not heard of this node yet, but this one may know it
      return peers.claimants().stream().findFirst();
    }
    return voters.missesLeader() ? Optional.empty() : Optional.ofNullable(leadership.leader());
  }

  /** Whether this node leads partition 0, or hears its leader. Without the log, it has only that one's word. */
  public boolean reachesLeader() {
    return owner().filter(node -> hears(node)
        && (hasLog() || node.equals(leadership.nodeId()) || peers.claimants().contains(node))).isPresent();
  }

  /** Whether that node is this one, or was heard from a moment ago. */
  public boolean hears(String node) {
    return node.equals(leadership.nodeId()) || peers.hears(node);
  }

  /** The nodes that lead a partition. */
  public List<String> leaders(ClusterStatus status) {
    Set<String> ids = status.partitioning().stream().flatMap(divided -> divided.partitions().stream())
        .flatMap(partition -> partition.leader().stream()).collect(Collectors.toSet());
    return Stream.concat(owner().stream(), status.hosts().stream()
        .filter(host -> host.present() && ids.contains(host.id())).map(ClusterHost::node)).distinct().toList();
  }

  /** Where this node is in the cluster, as host:port. */
  public String address() {
    return peers.self().address();
  }

  /** Whether another host admits users. */
  public boolean othersCheckUsers() {
    return !peers.those(peer -> peer.checksUsers().orElse(false)).isEmpty();
  }

  /** Says that this host is in touch with a host of another cluster; empty if it is not. */
  public Optional<String> otherCluster() {
    return peers.otherCluster();
  }

  // ---------------------------------------------------------------- status

  /** How many nodes there are, and how many of them vote. */
  public Map<String, Object> size() {
    long voting = isDivided() ? voters(hosts(partitions()))
        : hasLog() ? voters.all().size() : peers.those(Peer::hasLog).size();
    return Map.of("members", peers.all().size() + 1, "voters", voting);
  }

  public ClusterStatus status() {
    ClusterStatus status = statusOfVotes();
    return new ClusterStatus(status.hosts(), status.available(), status.spare(),
        Stream.of(Optional.of(status.summary()), classes.summary(), peers.problemOfDiscovery(), otherCluster())
            .flatMap(Optional::stream).collect(Collectors.joining(" ")), status.partitioning());
  }

  private ClusterStatus statusOfVotes() {
    if (isDivided()) {
      return survival(partitions()).status();
    }
    List<ClusterHost> hosts = hosts();
    Map<String, String> problems = problems();
    boolean available = owner().isPresent();
    List<ClusterHost> well = hosts.stream().filter(host -> !problems.containsKey(host.id())).toList();
    int spare = available ? Math.max(0, present(well) - quorum(voters(hosts))) : 0;
    return new ClusterStatus(hosts, available, spare, summary(hosts, available, spare, problems));
  }

  private Map<String, String> problems() {
    Map<String, String> problems = new TreeMap<>();
    Stream.concat(peers.all().values().stream(), Stream.of(peers.self())).filter(peer -> !peer.problem().isEmpty())
        .forEach(peer -> problems.put(peer.voter(), peer.problem()));
    return problems;
  }

  private Survival survival(List<PartitionStatus> partitions) {
    return new Survival(layouts.current(), hosts(partitions), partitions, problems());
  }

  /** Why this node can serve nobody; empty if it reaches the leader of partition 0, whatever the others do. */
  public Optional<String> whyNoOwner() {
    // A node without a copy follows a leader that has stepped down until it hears of the next.
    boolean hasOwner = owner().isPresent()
        && partitions().stream().limit(1).noneMatch(zero -> zero.leader().isEmpty() && zero.spare() < 0);
    return hasOwner ? Optional.empty()
        : Optional.of(statusOfVotes()).filter(status -> !status.available()).map(ClusterStatus::summary);
  }

  /** Says which partitions are stopped. Empty if none is, or only for the moment that a change of its leader takes. */
  public synchronized Optional<Stuck> stopped() {
    List<PartitionStatus> all = partitions();
    List<Integer> stopped = all.stream().filter(one -> !one.runs()).map(PartitionStatus::partition).toList();
    long nowMs = clock.nowMs();
    stoppedSinceMs.keySet().retainAll(Set.copyOf(stopped));
    stopped.forEach(partition -> stoppedSinceMs.putIfAbsent(partition, nowMs));
    long forMs = nowMs - stoppedSinceMs.values().stream().min(Long::compare).orElse(nowMs);
    boolean lacksQuorum = layouts.current().founders().isEmpty() && all.stream().anyMatch(one -> one.spare() < 0);
    return lacksQuorum || forMs >= ELECTION_MS
        ? Optional.of(Finding.STOPPED.with(List.of(), List.of(), survival(all).stopped(), forMs, 0))
        : Optional.empty();
  }

  /** A voter that stops in order is not lost: a rolling restart must raise no alarm. */
  void left(String node, Peer said) {
    if (said.canVote() && said.stop() == StopStage.NONE && !peers.hasStopped(node)) {
      lostAtMs.put(said.voter(), clock.nowMs());
    } else {
      lostAtMs.remove(said.voter());
    }
  }

  /** The voters that have vanished, and were neither started again nor removed. */
  public List<LostNode> lostVoters() {
    Map<String, Long> known = Map.copyOf(lostAtMs);
    if (known.isEmpty()) {
      return List.of();
    }
    ClusterStatus status = statusOfVotes();
    List<ClusterHost> lost = status.hosts().stream()
        .filter(host -> host.voter() && !host.present() && known.containsKey(host.id())).toList();
    known.forEach((id, atMs) -> {
      if (lost.stream().noneMatch(host -> host.id().equals(id))) {
        lostAtMs.remove(id, atMs);
      }
    });
    boolean hasQuorum = isDivided() ? partitions().stream().allMatch(one -> one.spare() >= 0)
        : present(status.hosts()) >= quorum(voters(status.hosts()));
    return lost.stream().map(host -> new LostNode(host.address().isEmpty() ? host.id() : host.address(),
        clock.nowMs() - known.get(host.id()), List.of(), 0, true,
        hasQuorum ? LostNode.Vote.MISSED : LostNode.Vote.NEEDED)).toList();
  }

  public boolean isDivided() {
    return layouts.current().isDivided();
  }

  /** See {@link HostOperations#partitions}. */
  public List<PartitionStatus> partitions() {
    return !isDivided() ? List.of() : balancer.placement().groups().stream().map(group -> new PartitionStatus(
        group.partition(),
        Optional.ofNullable(group.leader()).filter(leader -> group.partition() > 0 || owner().isPresent()),
        group.seats().stream().map(seat -> new PartitionCopy(seat.host(), seat.works(),
            Optional.of(seat.behind()).filter(behind -> behind >= 0))).toList(),
        group.objects(), group.bytes(), group.spare())).toList();
  }

  /** Of a cluster with partitions: all hosts, and those that are away and have a vote in one. */
  private List<ClusterHost> hosts(List<PartitionStatus> partitions) {
    Map<String, List<PartitionCopy>> copies = partitions.stream().flatMap(partition -> partition.copies().stream())
        .collect(Collectors.groupingBy(PartitionCopy::host));
    Map<String, ClusterHost> known = new HashMap<>();
    hosts().forEach(host -> known.put(host.id(), host));
    copies.keySet().forEach(id -> known.computeIfAbsent(id, missing -> away(id, Optional.empty())));
    return known.values().stream().filter(host -> host.present() || copies.containsKey(host.id()))
        .map(host -> new ClusterHost(host.id(), host.node(), host.address(), host.present(),
            copies.containsKey(host.id()), host.owner(), copies.getOrDefault(host.id(), List.of()).stream()
                .flatMap(copy -> copy.behind().stream()).max(Comparator.naturalOrder()), host.version()))
        .sorted(BY_ADDRESS).toList();
  }

  private ClusterHost away(String voter, Optional<Long> behind) {
    Optional<Peer> gone = peers.away(voter);
    return new ClusterHost(voter, "", gone.map(Peer::address).orElse(""), false, true, false, behind,
        gone.map(Peer::version).orElse(""));
  }

  /** All hosts, and the voters that are away, as far as partition 0 is concerned. */
  private List<ClusterHost> hosts() {
    Optional<String> owner = owner();
    List<Voter> all = voters.all();
    long last = all.stream().filter(Voter::owns).mapToLong(Voter::index).findFirst().orElse(-1);
    Map<String, Peer> present = new HashMap<>(peers.all());
    present.put(leadership.nodeId(), peers.self());
    List<ClusterHost> hosts = new ArrayList<>();
    present.forEach((node, said) -> {
      if (said.objects()) {
        Optional<Voter> voter = all.stream().filter(each -> each.id().equals(said.voter())).findFirst();
        hosts.add(new ClusterHost(said.canVote() ? said.voter() : node, node, said.address(), true,
            hasLog() ? voter.isPresent() : said.hasLog(), owner.equals(Optional.of(node)),
            voter.flatMap(each -> behind(each, last)), said.version()));
      }
    });
    for (Voter voter : all) {
      if (hosts.stream().noneMatch(host -> host.id().equals(voter.id()))) {
        hosts.add(away(voter.id(), behind(voter, last)));
      }
    }
    hosts.sort(BY_ADDRESS);
    return hosts;
  }

  private static Optional<Long> behind(Voter voter, long last) {
    return last < 0 || voter.index() < 0 ? Optional.empty() : Optional.of(Math.max(0, last - voter.index()));
  }

  /** Why this host cannot keep a copy of the objects now; empty if it can, or need not. */
  public Optional<String> problem() {
    return peers.problem().map(why -> "this host keeps no copy of the objects now: " + why + "; "
        + Survival.help(why));
  }

  private static int voters(List<ClusterHost> hosts) {
    return (int) hosts.stream().filter(ClusterHost::voter).count();
  }

  private static int present(List<ClusterHost> hosts) {
    return (int) hosts.stream().filter(host -> host.voter() && host.present()).count();
  }

  /** Package-private for its test. */
  static String summary(List<ClusterHost> hosts, boolean available, int spare, Map<String, String> problems) {
    int voters = voters(hosts);
    int present = present(hosts);
    String there = present + " of " + voters + " hosts that vote " + (present == 1 ? "is" : "are") + " there";
    if (voters == 0) {
      return available ? WITHOUT_LOG : "The cluster has not begun: it waits for more hosts.";
    } else if (present < quorum(voters)) {
      return "No majority: " + there + ", and " + quorum(voters) + " are needed. Calls wait or fail until another "
          + "one is back: start the missing hosts, or check the network. " + Survival.RESCUE;
    } else if (!available) {
      return "There is no leader now, although " + there + ". Try again in a moment.";
    }
    String survives = spare == 0 ? "The cluster does not survive the loss of another host"
        : "The cluster survives the loss of " + (spare == 1 ? "any one host" : "any " + spare + " hosts");
    Optional<ClusterHost> ill = hosts.stream().filter(host -> problems.containsKey(host.id())).findFirst();
    if (ill.isPresent()) {
      return survives + ": " + shown(ill.get()) + " keeps no copy now, because " + problems.get(ill.get().id()) + ". "
          + "There, " + Survival.help(problems.get(ill.get().id())) + ".";
    } else if (spare > 0) {
      return survives + ".";
    }
    if (present < voters) {
      return survives + ": " + there + ", and " + quorum(voters)
          + " are needed. Start the missing host, or remove it and add another.";
    }
    return "The cluster does not survive the loss of a host that votes: that takes three, and it has " + voters + ". "
        + (hosts.stream().anyMatch(host -> !host.voter()) ? "Give another host a vote with 'holdfast cluster add'."
            : "Start another host with --join.");
  }

  // ---------------------------------------------------------------- changes

  /** See {@link HostOperations#clusterPartitions}. */
  public Future<Integer> divide(int count) {
    return clock.ask(() -> division.change(() -> division.divided(count))).map(count);
  }

  public Future<String> add(String name) {
    return clock.ask(() -> {
      ClusterHost host = find(isDivided() ? hosts(partitions()) : hosts(), name);
      if (!host.present()) {
        throw new BadArguments(shown(host) + " is not in the cluster now; start it first");
      } else if (isDivided() && lacksData(host)) {
        throw new BadArguments(shown(host) + " has no data directory, so it cannot keep copies; start it with one");
      }
      return (isDivided() ? balancer.welcome(host.id()) : voters.change(() -> voters.giveVote(host.node())))
          .map(host.id());
    });
  }

  public Future<String> remove(String name) {
    return clock.ask(() -> {
      List<ClusterHost> hosts = isDivided() ? hosts(partitions()) : hosts();
      Optional<String> replaced = peers.awayAs(name).filter(gone -> hosts.stream().noneMatch(host ->
          host.id().equals(gone) || host.address().equals(name) || host.id().startsWith(name)));
      if (replaced.isPresent()) { // a new host has taken its place
        return Future.succeededFuture(replaced.get());
      }
      ClusterHost host = find(hosts, name);
      if (isDivided() && !lacksData(host)) {
        survival(partitions()).requireQuorumsOf(host.id());
        return balancer.retire(host.id()).map(host.id());
      }
      requireRemovable(hosts, host);
      return voters.change(() -> voters.remove(host.id())).map(host.id());
    });
  }

  private boolean lacksData(ClusterHost host) {
    return host.present() && !peers.all().getOrDefault(host.node(), peers.self()).canVote();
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
      throw new BadArguments(shown(host) + " is the leader; hand over first with 'holdfast cluster move'");
    } else if (leftPresent < quorum(left)) {
      throw new BadArguments("without " + shown(host) + ", only " + leftPresent + " of " + left + " hosts that vote "
          + "would be there, and calls would fail. First remove or start the hosts that are away: "
          + String.join(", ", hosts.stream().filter(other -> other.voter() && !other.present())
              .map(ClusterControl::shown).toList()));
    }
  }

  public Future<String> move(Optional<String> name) {
    return clock.ask(() -> {
      List<ClusterHost> hosts = hosts();
      if (isDivided() && name.isPresent()) {
        requireMayLeadFirst(find(hosts(partitions()), name.get()));
      }
      ClusterHost next = name.isPresent() ? find(hosts, name.get()) : voters.successor()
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
      Optional.ofNullable(peers.all().get(next.node())).flatMap(classes::whyNotLead).ifPresent(lack -> {
        throw new BadArguments(shown(next) + " " + lack + "; deploy it there, or choose another host");
      });
      // The log of this host may hear of the next leader later than its link, or give up just before that one wins.
      return succession.move(next.id()).transform(voted -> first.whenLed().compose(serves ->
          voted.succeeded() || next.node().equals(leadership.leader()) ? Future.succeededFuture(next.id())
              : Future.failedFuture(new Unavailable((leadership.serving() != null ? "the objects stay where they are: "
                  : "another host has taken the objects: ") + voted.cause().getMessage()))));
    });
  }

  private void requireMayLeadFirst(ClusterHost next) {
    if (!voters.ids().contains(next.id())) {
      throw new BadArguments(shown(next) + " has no copy of partition 0, whose lead this moves; choose one of these: "
          + String.join(", ", voters.ids()) + ". The cluster places the leaders of the other partitions itself");
    } else if (layouts.current().retired().contains(next.id()) && !next.owner()) {
      throw new BadArguments(shown(next) + " is being emptied; choose another host, or keep it with 'holdfast cluster "
          + "add'");
    }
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
