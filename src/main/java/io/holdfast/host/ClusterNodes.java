package io.holdfast.host;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.cluster.Membership;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Voter;
import io.holdfast.object.Clock;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes of the cluster that run Holdfast, and which of them vote. Each node tells each other one about itself. The
 * oldest hosts begin the log of a new cluster together; later, the owner gives other hosts a vote until there are
 * enough.
 *
 * <p>All methods run on the link's context, unless they say something else.
 */
final class ClusterNodes {
  private static final Logger log = LoggerFactory.getLogger(ClusterNodes.class);
  private static final String HELLO = "node.hello";
  private static final String GOODBYE = "node.goodbye";
  private static final String VOTE = "node.vote";
  private static final String LEAVE = "node.leave";
  private static final String NEXT = "node.next";
  /** How long a node waits for the others to hear that it leaves, or who the next owner is. */
  private static final long ANNOUNCEMENT_MS = 300;
  private static final long LOOK_EVERY_MS = 500;
  /** A node is asked again after so many looks: it may have got a vote, and the cluster may have lost its address. */
  private static final int LOOKS_TO_REFRESH = 6;
  /** A member that has taken no question for so many looks does not run Holdfast, or cannot be reached. */
  private static final int LOOKS_FOR_STRANGERS = 10;
  /** A host does not wait longer for its vote, or for a slow member's answer, before it is ready. */
  private static final int MOST_LOOKS = 60;
  /** The owner makes so many hosts voters by itself, or more if they expect more. */
  private static final int ENOUGH_VOTERS = 3;

  /** Learns of nodes. */
  interface Listener {
    /** @param itsOwner the node that it takes for the owner of the cluster's objects; empty if it knows none */
    void met(String node, String itsOwner);

    void left(String node);

    /** The node that owns the objects of the cluster; null if that is not known. */
    String owner();
  }

  /**
   * What a node says about itself.
   *
   * @param objects whether it has objects
   * @param voter its name in the log's group; empty if it cannot vote
   * @param cluster the id of the cluster whose log it has; empty if it has none
   * @param hasVoted whether the log that it has says that it votes, or did once
   * @param expected how many voters it expects; 0 if it leaves that to others
   * @param address where it is in the cluster
   * @param version the version of Holdfast
   * @param protocol the latest {@link Protocol} that it reads
   * @param written that in which its log is written; 0 if it has none
   * @param owner the node that it takes for the owner of the objects; empty if it knows none
   * @param problem why it cannot keep a copy of the objects now; empty if it can, or has none
   */
  private record Node(boolean objects, String voter, String host, int port, String cluster, boolean hasVoted,
      int expected, String address, String version, int protocol, int written, String owner, String problem) {
    static Node of(DictValue said) {
      return new Node(said.get("objects").equals(Value.of(true)), text(said.get("voter")), text(said.get("host")),
          (int) ((IntValue) said.get("port")).value(), text(said.get("cluster")),
          said.get("has_voted").equals(Value.of(true)), (int) ((IntValue) said.get("expected")).value(),
          text(said.get("address")), text(said.get("version")), (int) ((IntValue) said.get("protocol")).value(),
          (int) ((IntValue) said.get("written")).value(), text(said.get("owner")), text(said.get("problem")));
    }

    DictValue toValue() {
      return DictValue.of("objects", objects, "voter", voter, "host", host, "port", port, "cluster", cluster,
          "has_voted", hasVoted, "expected", expected, "address", address, "version", version, "protocol", protocol,
          "written", written, "owner", owner, "problem", problem);
    }
  }

  private final String nodeId;
  private final NodeLink link;
  private final Membership members;
  private final HostOptions options;
  private final ReplicatedLog group;
  private final Listener listener;
  private final Map<String, Node> nodes = new ConcurrentHashMap<>(); // the others
  private final Map<String, Node> away = new ConcurrentHashMap<>(); // voters that have left, by their names
  private final Set<String> asked = new HashSet<>();
  private final Set<String> otherClusters = new HashSet<>(); // those that this host has warned of
  private int looks;
  private boolean closed;
  private Optional<String> told = Optional.empty(); // the latest problem of this host that the others know
  private final Scheduler clock;
  private Clock.Timer timer = () -> { };
  private Future<Void> lastChange = Future.succeededFuture();
  private volatile String refusal; // why this host may not take part; null if it may

  /** @param group the journal of a host that can vote; null for other nodes */
  ClusterNodes(String nodeId, NodeLink link, Membership members, HostOptions options, ReplicatedLog group,
      Scheduler clock, Listener listener) {
    this.clock = clock;
    this.nodeId = nodeId;
    this.link = link;
    this.members = members;
    this.options = options;
    this.group = group;
    this.listener = listener;
  }

  private static String text(Value value) {
    return ((StringValue) value).value();
  }

  /** Where this node is in the cluster, as host:port. */
  String address() {
    return members.address(nodeId);
  }

  private Node self() {
    String owner = listener.owner() == null ? "" : listener.owner();
    String address = address();
    int latest = Protocol.OWN.latest();
    return group == null ? new Node(!options.isCallsOnly(), "", "", 0, "", false, 0, address, HostService.version(),
        latest, 0, owner, "")
        : new Node(true, group.id(), group.host(), group.port(), group.isVoter() ? group.cluster() : "",
            group.hasVoted(), options.getExpectedVoters(), address, HostService.version(), latest,
            group.isVoter() ? group.protocol() : 0, owner, problem().orElse(""));
  }

  Future<Void> open() {
    link.answer(GOODBYE, (from, arguments) -> {
      link.run(() -> left(from)); // after this answer
      return Future.succeededFuture(Value.none());
    });
    link.answer(HELLO, (from, arguments) -> {
      if (closed) {
        return Future.failedFuture(new Unavailable("this node has left the cluster"));
      }
      met(from, Node.of((DictValue) arguments.get(0)));
      return Future.succeededFuture(self().toValue());
    });
    link.answer(VOTE, (from, arguments) -> vote(text(arguments.get(0)), ((ListValue) arguments.get(1)).items().stream()
        .map(ClusterNodes::text).toList()));
    link.answer(LEAVE, (from, arguments) -> leave(((IntValue) arguments.get(0)).value()));
    link.answer(NEXT, (from, arguments) -> {
      if (group != null) {
        group.allow(text(arguments.get(0)), ((IntValue) arguments.get(1)).value());
      }
      return Future.succeededFuture(Value.none());
    });
    timer = clock.every(LOOK_EVERY_MS, this::look);
    return members.listen(() -> link.run(this::look)).onSuccess(listening -> link.run(this::look)).mapEmpty();
  }

  /** Tells the others, because this node stays a member for as long as its Vert.x lives. Callable from any thread. */
  Future<Void> close() {
    timer.stop();
    Promise<Void> quiet = Promise.promise();
    link.run(() -> {
      closed = true; // no hello may follow the goodbye
      quiet.complete();
    });
    return quiet.future().compose(now -> heard(others().stream().map(node -> link.ask(node, GOODBYE)).toList()))
        .compose(heard -> members.close());
  }

  private Future<Void> heard(List<Future<Value>> told) {
    return clock.atMost(ANNOUNCEMENT_MS, Future.join(told));
  }

  // ---------------------------------------------------------------- who is there

  private void look() {
    if (closed) {
      return;
    }
    List<String> present = members.nodes();
    others().stream().filter(node -> !present.contains(node)).forEach(this::left);
    Optional<String> problem = problem();
    boolean refresh = ++looks % LOOKS_TO_REFRESH == 0 || !problem.equals(told);
    told = problem;
    for (String node : present) {
      if (!node.equals(nodeId) && (refresh || !nodes.containsKey(node)) && asked.add(node)) {
        hello(node).onComplete(answer -> {
          asked.remove(node);
          if (answer.failed() && nodes.containsKey(node)) {
            link.register(); // it may not reach this node, either
          }
        });
      }
    }
    considerVoters(present);
  }

  private void left(String node) {
    Node gone = nodes.remove(node);
    if (gone == null) {
      return;
    }
    log.info("the host at {} has left the cluster", gone.address);
    if (!gone.voter.isEmpty()) {
      away.put(gone.voter, gone);
    }
    listener.left(node);
  }

  private Future<Node> hello(String node) {
    return link.ask(node, HELLO, self().toValue()).map(said -> {
      Node now = Node.of((DictValue) said);
      met(node, now);
      return now;
    });
  }

  private void met(String node, Node said) {
    if (!members.nodes().contains(node)) {
      return;
    }
    Optional<String> foreign = said.cluster.isEmpty() ? Optional.empty() : refusal(said.cluster);
    if (foreign.isPresent()) {
      return;
    }
    if (group != null && said.written > Protocol.OWN.latest()) {
      refusal = "version " + said.version + " has written the objects of this cluster, and this version, "
          + HostService.version() + ", cannot read them; start this host with that version";
      return;
    }
    Node before = nodes.put(node, said);
    away.remove(said.voter);
    if (!said.equals(before)) {
      log.debug("{}: {} says {}", nodeId, node, said);
    }
    if (group != null && !said.voter.isEmpty()) {
      group.found(said.voter, said.host, said.port, before == null);
    }
    if (before == null) {
      log.info("the host at {} is in the cluster", said.address);
    }
    listener.met(node, said.owner);
  }

  /** Why a node with the log of that cluster does not belong to this one; empty if it does. */
  Optional<String> refusal(String cluster) {
    if (group == null || !group.isVoter() && !group.hasVoted() || group.cluster().equals(cluster)) {
      return Optional.empty();
    }
    String why = "the data directories of two hosts belong to different clusters, " + group.cluster() + " and "
        + cluster + "; start the one that shall join with an empty data directory";
    if (otherClusters.add(cluster)) {
      log.warn(why);
    }
    refusal = why;
    return Optional.of(why);
  }

  /** Why this host may not take part; empty if it may. */
  Optional<String> refusal() {
    return refusal != null || group == null ? Optional.ofNullable(refusal)
        : group.unreadable().map(why -> "this host cannot read the log of the cluster: " + why);
  }

  /**
   * Whether all members have said what they are. Those without Holdfast never do, so this ends after a while. A
   * question that is under way gets more time: on a busy machine, the first TLS handshake takes seconds.
   */
  boolean haveMet() {
    return nodes.size() == members.nodes().size() - 1 || looks > MOST_LOOKS
        || looks > LOOKS_FOR_STRANGERS && nodes.keySet().containsAll(asked);
  }

  /** Whether the owner will soon give this host a vote and a copy of all objects. */
  boolean awaitsVote() {
    long voters = nodes.values().stream().filter(node -> !node.cluster.isEmpty()).count();
    return group != null && !group.isVoter() && !group.hasVoted() && looks < MOST_LOOKS
        && voters < Math.max(ENOUGH_VOTERS, options.getExpectedVoters());
  }

  /** The other nodes. Callable from any thread. */
  List<String> others() {
    return List.copyOf(nodes.keySet());
  }

  /** The other nodes that have objects. Callable from any thread. */
  List<String> otherHosts() {
    return nodes.entrySet().stream().filter(each -> each.getValue().objects).map(Map.Entry::getKey).sorted().toList();
  }

  /** How many nodes there are, and how many of them vote. Callable from any thread. */
  Map<String, Object> size() {
    long voters = group != null && group.isVoter() ? group.voters().size()
        : nodes.values().stream().filter(node -> !node.cluster.isEmpty()).count();
    return Map.of("members", nodes.size() + 1, "voters", voters);
  }

  /** Whether this node has the log, which says who votes. Callable from any thread. */
  boolean hasLog() {
    return group != null && group.isVoter();
  }

  /** All hosts, and the voters that are away. Callable from any thread. @param owner the node that owns the objects */
  List<ClusterHost> hosts(Optional<String> owner) {
    List<Voter> voters = group == null ? List.of() : group.voters();
    long last = voters.stream().filter(Voter::owns).mapToLong(Voter::index).findFirst().orElse(-1);
    Map<String, Node> present = new HashMap<>(nodes);
    present.put(nodeId, self());
    List<ClusterHost> hosts = new ArrayList<>();
    present.forEach((node, said) -> {
      if (said.objects) {
        Optional<Voter> voter = voters.stream().filter(each -> each.id().equals(said.voter)).findFirst();
        hosts.add(new ClusterHost(said.voter.isEmpty() ? node : said.voter, node, said.address, true,
            hasLog() ? voter.isPresent() : !said.cluster.isEmpty(), owner.equals(Optional.of(node)),
            voter.flatMap(each -> behind(each, last)), said.version));
      }
    });
    for (Voter voter : voters) {
      if (hosts.stream().noneMatch(host -> host.id().equals(voter.id()))) {
        Node gone = away.get(voter.id());
        hosts.add(new ClusterHost(voter.id(), "", gone == null ? "" : gone.address, false, true, false,
            behind(voter, last), gone == null ? "" : gone.version));
      }
    }
    hosts.sort(Comparator.comparing(ClusterHost::address).thenComparing(ClusterHost::id));
    return hosts;
  }

  /** Why this host cannot keep a copy of the objects now; empty if it can, or need not. Callable from any thread. */
  Optional<String> problem() {
    return hasLog() ? group.problem() : Optional.empty();
  }

  /** What keeps voters from having a copy of the objects, by their ids. Callable from any thread. */
  Map<String, String> problems() {
    Map<String, String> problems = new TreeMap<>();
    nodes.values().stream().filter(node -> !node.problem.isEmpty())
        .forEach(node -> problems.put(node.voter, node.problem));
    problem().ifPresent(why -> problems.put(group.id(), why));
    return problems;
  }

  /** A node that says that it owns the objects; empty if none does. Callable from any thread. */
  Optional<String> claimant() {
    return nodes.entrySet().stream().filter(each -> each.getKey().equals(each.getValue().owner)).map(Map.Entry::getKey)
        .findFirst();
  }

  /** Whether that node says that it owns the objects. Callable from any thread. */
  boolean claimsToLead(String node) {
    Node said = nodes.get(node);
    return said != null && node.equals(said.owner);
  }

  /** Whether any other node can vote, or could before it left. Callable from any thread. */
  boolean hasMetVoter() {
    return !away.isEmpty() || nodes.values().stream().anyMatch(node -> !node.voter.isEmpty());
  }

  private static Optional<Long> behind(Voter voter, long last) {
    return last < 0 || voter.index() < 0 ? Optional.empty() : Optional.of(Math.max(0, last - voter.index()));
  }

  // ---------------------------------------------------------------- who votes

  /** The voter that can own the objects next; empty if there is no other. */
  Optional<String> nextOwner() {
    if (group == null) {
      return Optional.empty();
    }
    Map<String, String> problems = problems();
    return group.voters().stream().filter(voter -> !voter.id().equals(group.id()) && nodeOf(voter.id()).isPresent()
        && !problems.containsKey(voter.id())).max(Comparator.comparingLong(Voter::index)).map(Voter::id);
  }

  /** This host stops to own the objects for good, and the other voters hear who may take over at once. */
  Future<Void> announce(String next) {
    long term = group.endLease();
    group.allow(next, term);
    return heard(nodes.entrySet().stream().filter(each -> !each.getValue().voter.isEmpty())
        .map(each -> link.ask(each.getKey(), NEXT, Value.of(next), Value.of(term))).toList());
  }

  /** Whether enough voters are in the cluster to elect an owner. */
  boolean hasMostVoters() {
    List<Voter> voters = group.voters();
    return 2 * voters.stream().filter(voter -> voter.id().equals(group.id()) || nodeOf(voter.id()).isPresent()).count()
        > voters.size();
  }

  private Optional<String> nodeOf(String voter) {
    return nodes.entrySet().stream().filter(each -> each.getValue().voter.equals(voter)).map(Map.Entry::getKey)
        .findFirst();
  }

  private void considerVoters(List<String> present) {
    if (group == null || isChangingVoters()) {
      return;
    }
    if (nodeId.equals(listener.owner())) {
      raiseProtocol();
      adjustVoters();
    } else if (!group.isVoter() && !group.hasVoted() && options.getExpectedVoters() > 0) {
      found(present);
    }
  }

  /** All voters must read what is written from now on, also those that are away: they may come back as they were. */
  void raiseProtocol() {
    List<Optional<String>> others = voters().stream().filter(id -> !id.equals(group.id())).map(this::nodeOf).toList();
    if (others.stream().allMatch(Optional::isPresent)) {
      group.raise(others.stream().mapToInt(node -> nodes.get(node.get()).protocol)
          .reduce(Protocol.OWN.latest(), Math::min));
    }
  }

  /** The oldest of the hosts that a new cluster expects begins the log, when all are there and no member has one. */
  private void found(List<String> present) {
    List<String> hosts = present.stream().filter(node -> node.equals(nodeId)
        || nodes.containsKey(node) && !nodes.get(node).voter.isEmpty()).toList();
    boolean hasLog = nodes.values().stream().anyMatch(node -> !node.cluster.isEmpty());
    int expected = options.getExpectedVoters();
    if (hasLog || !haveMet() || hosts.size() < expected || !hosts.get(0).equals(nodeId)) {
      return;
    }
    List<String> first = hosts.subList(0, expected);
    log.debug("{}: begins a cluster with {}", nodeId, first);
    List<String> voters = first.stream().map(node -> node.equals(nodeId) ? group.id() : nodes.get(node).voter).toList();
    String cluster = group.node().orElseThrow();
    List<Future<Value>> agreed = first.stream().filter(node -> !node.equals(nodeId))
        .map(node -> link.ask(node, VOTE, Value.of(cluster), Value.list(voters.stream().map(Value::of).toList())))
        .toList();
    changeByItself(() -> Future.all(agreed).compose(all -> group.begin(cluster, voters)));
  }

  private void changeByItself(Supplier<Future<Void>> voters) {
    change(voters).onFailure(e -> log.warn("could not change the voters yet: {}", e.getMessage()));
  }

  /** Changes follow one another: each begins with the voters that the one before has left. */
  private Future<Void> change(Supplier<Future<Void>> voters) {
    Future<Void> before = lastChange;
    Promise<Void> changed = Promise.promise();
    lastChange = changed.future();
    before.onComplete(done -> link.run(() ->
        Future.succeededFuture().compose(ready -> voters.get()).onComplete(changed)));
    return lastChange;
  }

  private boolean isChangingVoters() {
    return !lastChange.isComplete();
  }

  /** This host begins to vote. @param voters all of them; none if the owner will say */
  private Future<Value> vote(String cluster, List<String> voters) {
    if (group == null) {
      return Future.failedFuture(new Denied("this node has no journal, so it cannot vote"));
    }
    Optional<String> foreign = refusal(cluster);
    return foreign.isPresent() ? Future.failedFuture(new Denied(foreign.get()))
        : (group.isVoter() ? Future.<Void>succeededFuture() : group.begin(cluster, voters)).map(Value.none());
  }

  /** This host has lost its vote. @param term that of the owner who says so; a former owner may be wrong */
  private Future<Value> leave(long term) {
    return term < group.term() ? Future.failedFuture(new Unavailable("there is a later owner"))
        : group.leave().map(left -> self().toValue());
  }

  /** Makes one change if one is needed. What this node knows of a host may be old, so it asks the host first. */
  private void adjustVoters() {
    nodes.forEach((node, known) -> {
      if (!isChangingVoters() && adjustment(node, known).isPresent()) {
        changeByItself(() -> hello(node).compose(said ->
            adjustment(node, said).map(Supplier::get).orElse(Future.succeededFuture())));
      }
    });
  }

  private Optional<Supplier<Future<Void>>> adjustment(String node, Node said) {
    List<String> voters = voters();
    if (said.voter.isEmpty()) {
      return Optional.empty();
    } else if (voters.contains(said.voter)) {
      return said.cluster.isEmpty() ? Optional.of(() -> takeVoteWithoutLog(said.voter)) : Optional.empty();
    } else if (said.hasVoted) { // somebody has removed it
      return said.cluster.isEmpty() ? Optional.empty() : Optional.of(() -> dismiss(node));
    }
    return voters.size() < Math.max(ENOUGH_VOTERS, said.expected) ? Optional.of(() -> giveVote(node))
        : Optional.empty();
  }

  /** With an empty log and its old vote, the host could help to elect an owner that lacks something. */
  private Future<Void> takeVoteWithoutLog(String voter) {
    log.warn("the host {} has lost its log; it gets a vote again when it has the log of the others", voter);
    return takeVote(voter);
  }

  private List<String> voters() {
    return group.voters().stream().map(Voter::id).toList();
  }

  /** Gives a host a vote. Fails unless this host owns the log. */
  Future<Void> add(String node) {
    return change(() -> giveVote(node));
  }

  private Future<Void> giveVote(String node) {
    Node said = nodes.get(node);
    if (said == null || said.voter.isEmpty()) {
      return Future.failedFuture(new Denied("node " + node + " cannot vote: it is not in the cluster, or it has no "
          + "journal"));
    }
    List<String> voters = new ArrayList<>(voters());
    if (voters.contains(said.voter)) {
      return Future.succeededFuture();
    }
    voters.add(said.voter);
    return link.ask(node, VOTE, Value.of(group.cluster()), Value.list(List.of()))
        .compose(ready -> setVoters(voters));
  }

  /** Takes a vote away. Fails unless this host owns the log. */
  Future<Void> remove(String voter) {
    return change(() -> takeVote(voter)
        .compose(taken -> nodeOf(voter).map(this::dismiss).orElse(Future.succeededFuture()).otherwiseEmpty()));
  }

  private Future<Void> takeVote(String voter) {
    return setVoters(voters().stream().filter(id -> !id.equals(voter)).toList());
  }

  private Future<Void> setVoters(List<String> voters) {
    return group.setVoters(voters).onSuccess(done -> log.info("hosts of the cluster that vote now: {}", voters.size()));
  }

  /** Tells a host that it has lost its vote. Otherwise it would ask for votes again and again. */
  private Future<Void> dismiss(String node) {
    return link.ask(node, LEAVE, Value.of(group.term())).<Void>map(said -> {
      met(node, Node.of((DictValue) said));
      return null;
    });
  }
}
