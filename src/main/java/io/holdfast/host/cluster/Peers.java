package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOptions;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.holdfast.host.objects.RecipeOffer;
import io.holdfast.host.objects.StopStage;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.system.LruMap;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The other nodes that run Holdfast. {@link Membership} finds a node; then each tells the other about itself. It stays
 * for as long as its link answers, also if it is not found any more.
 *
 * <p>Changed on the core's thread; any thread may read.
 */
final class Peers {
  static final long LOOK_EVERY_MS = 500;
  /** A node is asked again after so many looks: it may have got a vote, and the cluster may have lost its address. */
  private static final int LOOKS_TO_REFRESH = 6;
  private static final Logger logger = LoggerFactory.getLogger(Peers.class);
  /** How long a node waits for the others to hear that it leaves, or who the next leader is. */
  private static final long ANNOUNCEMENT_MS = 300;
  private static final long GREETINGS_MS = 1_000;
  /** Silence is counted in looks, so that a node that was paused itself does not take the others for dead. */
  private static final int LOOKS_TO_PING = 2;
  private static final int LOOKS_TO_DOUBT = 4;
  private static final int LOOKS_TO_LEAVE = 20;
  /** A member that has taken no question for so many looks does not run Holdfast, or cannot be reached. */
  private static final int LOOKS_FOR_STRANGERS = 10;
  /** A host does not wait longer for its vote, or for a slow member's answer, before it is ready. */
  static final int MOST_LOOKS = 60;
  /** A longer time between two looks is a pause of this node, which the others may have taken for its end. */
  private static final long PAUSE_MS = 5_000;
  /** Halves of a cluster have met again within this time after a pause. */
  private static final long RESUMED_MS = 120_000;
  private static final int MOST_STOPPED = 1_000;

  /** Learns of nodes. */
  interface Listener {
    /** The node has said hello. @param isNew whether it has just come, or come back */
    void met(String node, Peer said, boolean isNew);

    /** @param said what it has said last */
    void left(String node, Peer said);
  }

  /** What this node says of all its partitions. */
  interface Own {
    Share share(String receiver);

    boolean hasStarted();

    /** See {@link Peer#takesWork}. */
    boolean takesWork();

    HostClasses classes();

    Map<String, RecipeOffer> offers();

    /** See {@link Peer#failing}. */
    List<String> failingTypes();

    StopStage stopStage();

    /** Why this host cannot keep one of its copies now; empty if it can, or has none. */
    Optional<String> problem();
  }

  private final String nodeId;
  private final Leadership leadership;
  private final NodeLink link;
  private final Membership members;
  private final HostOptions options;
  private final ReplicatedLog log; // null if this node cannot vote
  private final Scheduler clock;
  private final Map<String, Peer> nodes = new ConcurrentHashMap<>();
  private final Map<String, Peer> away = new ConcurrentHashMap<>(); // voters that have left, by their names
  private final Map<String, Integer> silentLooks = new ConcurrentHashMap<>();
  private final Map<String, Integer> foundAt = new HashMap<>(); // in looks
  private final Map<String, String> foreign = new ConcurrentHashMap<>(); // addresses of nodes with another log
  private final Set<String> asked = new HashSet<>();
  private final Set<String> otherClusters = new HashSet<>(); // those that this host has warned of
  private final Map<String, Boolean> stopped = Collections.synchronizedMap(new LruMap<>(MOST_STOPPED));
  private final Map<String, Boolean> warnedOfAge = new LruMap<>(MOST_STOPPED);
  private final Listener listener;
  private final Supplier<Own> own;
  private volatile int looks;
  private volatile long lookedMs = Long.MAX_VALUE;
  private volatile long resumedUntilMs = Long.MIN_VALUE;
  private volatile boolean isLeaving;
  private List<?> told = List.of(); // what the others know of this host
  private String visited = ""; // the id of the cluster whose guest this node is
  private Optional<String> warned = Optional.empty(); // of another cluster
  private volatile String refusal; // why this host may not take part; null if it may

  /** Each side says what it is, as a {@link Peer}. */
  @Message.Topic("node.hello")
  private record Hello(DictValue peer) implements Message<DictValue> {
  }

  /** @param lastCall see {@link NodeLink#lastCallOf} */
  @Message.Topic("node.goodbye")
  private record Goodbye(long lastCall) implements Message<Void> {
  }

  Peers(Leadership leadership, NodeLink link, Membership members, HostOptions options, ReplicatedLog log,
      Scheduler clock, Listener listener, Supplier<Own> own) {
    this.listener = listener;
    this.own = own;
    this.leadership = leadership;
    this.link = link;
    this.members = members;
    this.options = options;
    this.log = log;
    this.clock = clock;
    nodeId = leadership.nodeId();
    link.answer(Goodbye.class, Message.notice((from, said) -> {
      stopped.put(from, true);
      if (said.lastCall > 0) {
        link.runsNoCallAfter(from, said.lastCall);
      }
      clock.run(() -> left(from)); // after this answer
    }));
    link.answer(Hello.class, (from, said) -> {
      if (leadership.role() instanceof Role.Stopped) {
        return Future.failedFuture(new Unavailable("this node has left the cluster"));
      }
      return read(from, said.peer).map(peer -> met(from, peer)).map(peer -> self(from).toValue());
    });
  }

  /** Tells the others that this node has stopped, because it is found for as long as its Vert.x lives. */
  Future<Void> sayGoodbye() {
    return Future.join(others().stream().map(node -> announce(List.of(node), 0, new Goodbye(link.lastCallOf(node))))
        .toList()).mapEmpty();
  }

  /** Whether the node has said goodbye. It had answered each call that it had begun by then. */
  boolean hasStopped(String node) {
    return stopped.containsKey(node) && !nodes.containsKey(node);
  }

  /** Tells the others that this node is {@link Peer.HostPhase#LEAVING}. */
  Future<Void> sayLeaving() {
    isLeaving = true;
    return greetAll();
  }

  Peer.HostPhase phase() {
    return isLeaving ? Peer.HostPhase.LEAVING
        : hasJustPaused() || clock.nowMs() < resumedUntilMs ? Peer.HostPhase.RESUMED : Peer.HostPhase.SERVING;
  }

  private boolean hasJustPaused() {
    return clock.nowMs() - PAUSE_MS > lookedMs;
  }

  /** Whether the cluster has a log, as far as this node knows. */
  boolean hasElections() {
    return log != null || haveMetVoter();
  }

  /** Completes when these nodes have heard it, but does not wait long for that. */
  Future<Void> announce(List<String> to, int partition, Message<?> news) {
    return clock.atMost(ANNOUNCEMENT_MS, Future.join(to.stream().map(node -> link.ask(node, partition, news))
        .toList()));
  }

  // ---------------------------------------------------------------- who is there

  /** Greets those that are new, asks those that are silent, and gives up on those that stay so. */
  void look() {
    resumedUntilMs = hasJustPaused() ? clock.nowMs() + RESUMED_MS : resumedUntilMs;
    lookedMs = clock.nowMs();
    List<?> news = List.of(problem(), own.get().share(nodeId).news(), own.get().takesWork(), own.get().hasStarted(),
        own.get().classes(), own.get().offers(), options.isCallsOnly());
    // A node without a leader tells everybody, so that a leader whose first message was lost speaks again.
    boolean refresh = ++looks % LOOKS_TO_REFRESH == 0 || !news.equals(told)
        || leadership.role().equals(new Role.Follower(null));
    told = news;
    // Without a log, the oldest member leads. If a link could drop it, one busy event loop would make two leaders.
    boolean hasElections = hasElections();
    for (String node : others()) {
      int silent = link.hasAnswered(node) ? 0 : silentLooks.getOrDefault(node, 0) + 1;
      silentLooks.put(node, silent);
      if (hasElections ? silent >= LOOKS_TO_LEAVE : !members.nodes().contains(node)) {
        left(node);
      } else if (refresh || silent >= LOOKS_TO_PING) {
        greet(node);
      }
    }
    greetFound();
    lookForOtherCluster();
  }

  private void lookForOtherCluster() {
    foreign.keySet().removeIf(node -> nodes.containsKey(node) || !members.nodes().contains(node));
    Optional<String> now = otherCluster();
    if (warned.isEmpty()) {
      now.ifPresent(logger::warn);
    }
    warned = now;
  }

  /** See {@link ClusterControl#otherCluster}. */
  Optional<String> otherCluster() {
    return members.otherCluster().map(address -> address + " with another secret")
        .or(() -> foreign.values().stream().min(Comparator.naturalOrder()))
        .map(other -> "Host " + members.ownAddress() + " has met another cluster, at " + other + ". Clusters never "
            + "merge, so each has its own objects. Stop one of them, or keep their event buses and join lists apart. "
            + "To move a host to this cluster, start it with an empty data directory and this cluster's settings.");
  }

  /** Greets the nodes that were found, and asks those that were lost whether they still live. */
  void greetFound() {
    List<String> found = members.nodes();
    foundAt.keySet().retainAll(found);
    found.forEach(node -> foundAt.putIfAbsent(node, looks));
    Stream.concat(found.stream(), others().stream())
        .filter(node -> !node.equals(nodeId) && found.contains(node) != nodes.containsKey(node)).forEach(this::greet);
  }

  private void greet(String node) {
    if (!(leadership.role() instanceof Role.Stopped) && asked.add(node)) { // no hello may follow the goodbye
      hello(node).onComplete(answer -> {
        asked.remove(node);
        if (answer.failed() && nodes.containsKey(node)) {
          link.register(); // it may not reach this node, either
        }
      });
    }
  }

  /** Tells all nodes what this one is now, and asks them. Does not wait long for those that are silent. */
  Future<Void> greetAll() {
    return leadership.role() instanceof Role.Stopped ? Future.succeededFuture()
        : clock.atMost(GREETINGS_MS, Future.join(others().stream().map(this::hello).toList()));
  }

  /** Asks the node what it is now. */
  Future<Peer> hello(String node) {
    return link.ask(node, new Hello(self(node).toValue())).compose(said -> read(node, said))
        .map(said -> met(node, said));
  }

  /** Nodes without a secret have shown no {@link NodeTraits}, so only their greeting tells their version. */
  private Future<Peer> read(String node, DictValue said) {
    Optional<String> why = Peer.tooOld(said);
    if (why.isEmpty()) {
      return Future.succeededFuture(Peer.of(said));
    } else if (warnedOfAge.put(node, true) == null) {
      logger.warn("refused a node: {}", why.get());
    }
    if (!link.isGuest(node) && said.get("objects").truth()) { // two groups of hosts would each have their own objects
      refusal = why.get();
    }
    return Future.failedFuture(new Denied(why.get()));
  }

  /** Returns what it has said. */
  Peer met(String node, Peer claimed) {
    Peer said = link.isGuest(node) ? claimed.asGuest() : claimed;
    if (!mayBeThere(node)) {
      return said;
    } else if (said.hasLog() && refusal(said.cluster()).isPresent()) {
      if (log != null) { // a guest has a warning of its own
        foreign.put(node, said.address());
      }
      return said;
    } else if (log != null && said.written() > Protocol.OWN.latest()) {
      refusal = "version " + said.version() + " has written the objects of this cluster, and this version, "
          + Peer.ownVersion() + ", cannot read them; start this host with that version";
      return said;
    }
    boolean isNew = !nodes.containsKey(node);
    if (isNew) {
      those(earlier -> earlier.address().equals(said.address())).stream() // the host was started again
          .filter(earlier -> link.isGuest(earlier) == link.isGuest(node)).forEach(this::left);
      logger.atLevel(levelOfNews(node)).log("the host at {} is in the cluster", said.address());
    }
    nodes.put(node, said);
    if (isNew) { // a program may start another host on the same Vert.x
      stopped.remove(node);
    }
    away.remove(said.voter());
    if (log != null && said.canVote()) {
      log.found(said.voter(), said.host(), said.port(), isNew);
    }
    if (said.canVote()) {
      members.met(said.voter(), said.host(), said.port());
    }
    listener.met(node, said, isNew);
    return said;
  }

  /** A message could not be sent. There is no way to a node that is not found any more. */
  void unreachable(String node, Throwable why) {
    if (why instanceof Transport.Refused || !members.nodes().contains(node)) {
      left(node);
    }
  }

  /** A start meets all hosts, and its READY line counts them. A caller without a host is only a client. */
  private Level levelOfNews(String node) {
    return own.get().hasStarted() && !isGuest() && !link.isGuest(node) ? Level.INFO : Level.DEBUG;
  }

  private void left(String node) {
    Peer gone = nodes.remove(node);
    silentLooks.remove(node);
    if (gone != null) {
      logger.atLevel(levelOfNews(node)).log("the host at {} has left the cluster", gone.address());
      if (gone.canVote()) {
        away.put(gone.voter(), gone);
      }
      listener.left(node, gone);
    }
  }

  /** Why a node with the log of that cluster does not belong to this one; empty if it does. */
  Optional<String> refusal(String cluster) {
    if (log == null) {
      return refusalOfGuest(cluster);
    } else if (!log.isVoter() && !log.hasVoted() || log.cluster().equals(cluster)) {
      return Optional.empty();
    }
    refusal = "the data directories of two hosts belong to different clusters, " + log.cluster() + " and " + cluster
        + "; start the one that shall join with an empty data directory";
    if (otherClusters.add(cluster)) {
      logger.warn(refusal);
    }
    return Optional.of(refusal);
  }

  /** No secret tells a guest which cluster is its own. So it keeps the first, or a repeated call could run in two. */
  private Optional<String> refusalOfGuest(String cluster) {
    if (visited.isEmpty() && members.areAllPlain()) {
      visited = cluster;
    }
    if (visited.isEmpty() || visited.equals(cluster)) {
      return Optional.empty();
    }
    String why = "this node uses the Holdfast cluster " + visited + ", and ignores "
        + (cluster.isEmpty() ? "the hosts without a log" : "the cluster " + cluster) + " on the same event bus. To "
        + "change its cluster, restart it while only the wanted one runs, or deploy a HostVerticle on it";
    if (otherClusters.add(cluster)) {
      logger.warn(why);
    }
    return Optional.of(why);
  }

  /** Why this host may not take part; empty if it may. */
  Optional<String> refusal() {
    return refusal != null || log == null ? Optional.ofNullable(refusal)
        : log.unreadable().map(why -> "this host cannot read the log of the cluster: " + why);
  }

  /**
   * Whether all members have said what they are. Those without Holdfast never do, so this ends after a while. A
   * question that is under way gets more time: on a busy machine, the first TLS handshake takes seconds.
   */
  boolean haveMet() {
    Predicate<String> isKnown = node -> nodes.containsKey(node) || !hasElections() && stopped.containsKey(node);
    int mostLooks = asked.stream().allMatch(isKnown) || hasWaitedLongEnough() ? LOOKS_FOR_STRANGERS : MOST_LOOKS;
    return (members.hasSearched() || hasWaitedLongEnough()) && members.nodes().stream().allMatch(node ->
        node.equals(nodeId) || isKnown.test(node) || looks - foundAt.getOrDefault(node, looks) > mostLooks);
  }

  /** Whether the first greetings are answered or have failed. Unlike {@link #haveMet}, it gives strangers no time. */
  boolean haveAskedAround() {
    return looks > 0 && asked.isEmpty() || looks > LOOKS_TO_DOUBT;
  }

  /** Whether this node has no secret, and has met voters on its event bus. */
  boolean isGuest() {
    return log == null && haveMetVoter() && members.areAllPlain();
  }

  boolean hasWaitedLongEnough() {
    return looks > MOST_LOOKS;
  }

  int looks() {
    return looks;
  }

  // ---------------------------------------------------------------- what they have said

  /** What this node says. */
  Peer self() {
    return self(nodeId);
  }

  private Peer self(String receiver) {
    Share share = own.get().share(receiver);
    String leader = Objects.requireNonNullElse(leadership.leader(), "");
    String address = members.ownAddress();
    int latest = Protocol.OWN.latest();
    return log == null
        ? new Peer(!options.isCallsOnly(), "", "", 0, "", false, 0, address, Peer.ownVersion(), latest, 0, leader, "",
            false, false, HostClasses.UNKNOWN, share, options.getChecksUsers(), own.get().offers(), phase(),
            StopStage.NONE, List.of())
        : new Peer(true, log.id(), log.host(), log.port(), log.isVoter() ? log.cluster() : "", log.hasVoted(),
            options.getExpectedVoters(), address, Peer.ownVersion(), latest, log.isVoter() ? log.protocol() : 0, leader,
            problem().orElse(""), own.get().takesWork(), standsIn(share), own.get().classes(), share,
            options.getChecksUsers(), own.get().offers(), Peer.HostPhase.SERVING, own.get().stopStage(),
            own.get().failingTypes());
  }

  private boolean standsIn(Share share) {
    return !own.get().hasStarted()
        && (share.isMember() || !log.hasVoted() && log.note(ReplicatedLog.Note.SPARE).isEmpty());
  }

  /** Why this host cannot keep a copy of the objects now; empty if it can, or need not. */
  Optional<String> problem() {
    return own.get().problem();
  }

  /** See {@link Membership#problem}. */
  Optional<String> problemOfDiscovery() {
    return members.problem();
  }

  /** Whether the node is in the cluster, or is found and may be about to say hello. */
  boolean mayBeThere(String node) {
    return nodes.containsKey(node) || members.nodes().contains(node);
  }

  /** Whether the other node is in the cluster, and was heard from a moment ago. */
  boolean hears(String node) {
    return nodes.containsKey(node) && !link.isSilent(node) && silentLooks.getOrDefault(node, 0) < LOOKS_TO_DOUBT;
  }

  /** The other nodes, by their ids. */
  Map<String, Peer> all() {
    return Collections.unmodifiableMap(nodes);
  }

  List<String> others() {
    return List.copyOf(nodes.keySet());
  }

  /** The ids of the other nodes that are like that, in order. */
  List<String> those(Predicate<Peer> like) {
    return nodes.entrySet().stream().filter(each -> like.test(each.getValue())).map(Map.Entry::getKey).sorted()
        .toList();
  }

  /** The other node of the host that has this voter; empty if it is away. */
  Optional<String> nodeOf(String voter) {
    return those(peer -> peer.voter().equals(VoterIds.hostOf(voter))).stream().findFirst();
  }

  /** The nodes that say that they lead. */
  List<String> claimants() {
    return nodes.entrySet().stream().filter(each -> each.getKey().equals(each.getValue().owner()))
        .map(Map.Entry::getKey).filter(node -> !link.isGuest(node)).toList();
  }

  /** What a voter has said last before it left; empty if it is there, or never was. */
  Optional<Peer> away(String voter) {
    return Optional.ofNullable(away.get(voter));
  }

  /** The voter that has left, and had that address or an id that begins so. */
  Optional<String> awayAs(String name) {
    return away.values().stream().filter(gone -> gone.voter().startsWith(name) || gone.address().equals(name))
        .map(Peer::voter).min(Comparator.naturalOrder()).filter(voter -> !name.isEmpty());
  }

  /** Whether any other node can vote, or could before it left. */
  boolean haveMetVoter() {
    return !away.isEmpty() || !those(Peer::canVote).isEmpty();
  }
}
