package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.PartitionEvents;
import io.holdfast.host.objects.StopStage;
import io.holdfast.host.objects.WindDown;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Phase;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.journal.write.VoterIds;
import io.holdfast.overview.Overview;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How a node begins and stops to lead a partition. The log elects it. It tells the other nodes, and they answer with
 * the names of their objects in memory, and in partition 0 with their sessions. Only then it runs calls, so that no
 * name is given twice and no living session ends. Runs on the core's thread.
 */
final class Succession {
  private static final Logger logger = LoggerFactory.getLogger(Succession.class);
  /** In place of the id of the cluster's log. */
  private static final String NO_LOG = "";
  /** How long a new leader waits for the other nodes to say what they have. */
  private static final long INTRODUCTIONS_MS = 500;
  /** The former leader is mostly dead. If it has handed over, it answers within a few milliseconds. */
  private static final long INTRODUCTION_OF_FORMER_MS = 100;
  /** How long a name that nobody has mentioned may still belong to a busy node that has said nothing yet. */
  private static final long LATE_INTRODUCTIONS_MS = 3_000;
  /** How long a former leader waits for the end of its objects before it sends calls to the next. */
  private static final long DISCARDING_MS = 1_000;
  /** How long a hand-over waits until the other nodes have the last answers of its objects. */
  private static final long LAST_ANSWERS_MS = 300;
  /** Each attempt to hand over pauses the calls. */
  private static final long YIELD_AGAIN_MS = 10_000;

  private final Leadership leadership;
  private final OwnCopy copy;
  private final Peers peers;
  private final Voters voters;
  private final NodeLink link;
  private final Forwarder forwarder;
  private final ClusterNames names;
  private final Scheduler clock;
  private final Supplier<WindDown> windDown;
  private final Supplier<Optional<BetterLeader>> betterLeader;
  private final BiConsumer<String, Boolean> beforeCalls;
  private final Set<String> untold = new HashSet<>(); // nodes that will be told again that this one leads
  private volatile Future<?> introduced = Future.succeededFuture();
  private volatile String latestLeader; // null if this node has known none since its start
  private String addressOfLatest; // kept, because that node may be gone when this one takes over
  private volatile Takeover takeover; // the latest; null before the first
  private Promise<Void> discarded; // the objects of the latest term of this node; null if it has none to wait for
  private Term leaving; // the term of the latest hand-over; null before the first
  private Future<?> handedOver = Future.succeededFuture(); // the outcome of that
  private long latestTerm; // of a log
  private long yieldAgainMs = Long.MIN_VALUE;
  private Runnable whenLeading = () -> { };

  /**
   * The sender was elected. Gives the names of the objects in the memory of the receiver.
   *
   * @param isLate whether it has led for a while, and only meets the receiver now
   */
  @Message.Topic("owner")
  private record Leads(long term, String cluster, boolean isLate) implements Message<List<String>> {
  }

  /** @param whence as the text of {@link #lastTakeover} */
  private record Takeover(long atMs, String whence) {
  }

  /** @param why ends the sentence that reports the hand-over to it */
  record BetterLeader(String voter, String why) {
  }

  /**
   * @param betterLeader gives a voter that can run objects which this host cannot
   * @param beforeCalls gets each new leader, also this node, before any call goes there; and whether it has no log
   */
  Succession(Leadership leadership, OwnCopy copy, Peers peers, Voters voters, NodeLink link, Forwarder forwarder,
      ClusterNames names, Scheduler clock, Supplier<WindDown> windDown,
      Supplier<Optional<BetterLeader>> betterLeader, BiConsumer<String, Boolean> beforeCalls) {
    this.windDown = windDown;
    this.beforeCalls = beforeCalls;
    this.betterLeader = betterLeader;
    this.leadership = leadership;
    this.copy = copy;
    this.peers = peers;
    this.voters = voters;
    this.link = link;
    this.forwarder = forwarder;
    this.names = names;
    this.clock = clock;
    link.answer(leadership.partition(), Leads.class, (from, said) -> staysWithLeader(from, said)
        ? Future.failedFuture(new Unavailable("this node has another leader")) : follow(from, said.term, said.cluster));
  }

  /** Callable from any thread. */
  boolean hasKnownLeader() {
    return latestLeader != null;
  }

  /** At the leader: whether it has heard of all objects in memory, or waits no longer. Callable from any thread. */
  boolean knowsAllNames() {
    return introduced.isComplete() || leadership.msSinceElection() > LATE_INTRODUCTIONS_MS;
  }

  /** When this node last began to lead, after whom and why. Callable from any thread. */
  Optional<Overview.Event> lastTakeover() {
    return Optional.ofNullable(takeover).map(last -> new Overview.Event(clock.nowMs() - last.atMs, last.whence));
  }

  /** Runs the task whenever this node begins to lead, and with {@link #remind}. */
  void whenLeading(Runnable task) {
    whenLeading = task;
    remind();
  }

  /** Runs the task of {@link #whenLeading} now, if this node leads. */
  void remind() {
    if (leadership.serving() != null) {
      whenLeading.run();
    }
  }

  // ---------------------------------------------------------------- this node leads

  /** @param restoredMs how long it took to make the objects ready */
  void takeOver(Term term, long restoredMs) {
    if (term.isOver()) { // else the others would follow this node instead of the next leader
      return;
    }
    leadership.takeOver(term);
    forwarder.recall();
    names.takeOver();
    beforeCalls.accept(leadership.nodeId(), copy.log() == null);
    discarded = Promise.promise();
    latestTerm = Math.max(latestTerm, term.number());
    voters.raiseProtocol(); // so that a new cluster takes all that this version can write from its first call on
    Map<String, Future<Void>> all = new TreeMap<>();
    peers.those(this::knowsPartition).forEach(node -> all.put(node, introduce(node, term.number(), false)));
    introduced = Future.join(List.copyOf(all.values()));
    noteTakeover(latestLeader == null ? null : all.get(latestLeader));
    all.replaceAll((node, said) -> node.equals(latestLeader) ? clock.atMost(INTRODUCTION_OF_FORMER_MS, said) : said);
    // Without a log, all objects are in the memory of nodes, and a name that is given twice makes a second holder.
    (copy.log() == null ? clock.atMost(LATE_INTRODUCTIONS_MS, introduced)
        : clock.atMost(INTRODUCTIONS_MS, Future.join(List.copyOf(all.values())))).onComplete(done -> {
      if (leadership.keeping() == term && !yieldToBetter() && serve(term)) {
        List<Phase> phases = new ArrayList<>(term.phases());
        phases.add(new Phase("restoring objects", restoredMs));
        phases.add(new Phase("hearing the other nodes", leadership.msSinceElection()));
        logger.info("this host {} now, in term {}, after {} ms: {}", leadership.partition() == 0
            ? "owns the objects of the cluster" : "leads partition " + leadership.partition(), term.number(),
            phases.stream().mapToLong(Phase::ms).sum(),
            phases.stream().map(phase -> phase.name() + " " + phase.ms()).collect(Collectors.joining(", ")));
        remind();
      }
    });
  }

  /**
   * An election does not say what has caused it. But a leader that has handed over answers at once, and a lost one
   * does not.
   *
   * @param answer of the former leader; null if it was not asked
   */
  private void noteTakeover(Future<Void> answer) {
    long nowMs = clock.nowMs();
    String former = latestLeader;
    String from = "from " + addressOfLatest;
    if (former == null || former.equals(leadership.nodeId())) {
      takeover = new Takeover(nowMs, "from the journal, when this node was elected");
    } else if (peers.hasStopped(former) || peers.those(said -> said.stop() != StopStage.NONE).contains(former)) {
      takeover = new Takeover(nowMs, from + ", which was stopped");
    } else {
      takeover = new Takeover(nowMs, from + ", which no longer answered");
      Optional.ofNullable(answer).ifPresent(asked -> asked.onSuccess(said -> {
        if (takeover.atMs == nowMs && clock.nowMs() - nowMs <= LATE_INTRODUCTIONS_MS) {
          takeover = new Takeover(nowMs, from + ", which kept running but gave up the leadership; its log says why");
        }
      }));
    }
  }

  private boolean serve(Term term) {
    leaderIs(leadership.nodeId(), () -> leadership.serve(term));
    return leadership.serving() == term;
  }

  /** A node that comes back must name its sessions again, though it may still follow this one. */
  void met(String node, Peer said, boolean isNew) {
    if (leadership.keeping() != null && knowsPartition(said)
        && (isNew || !said.follows(leadership.nodeId(), leadership.partition()))) {
      introduce(node, latestTerm, true);
    }
  }

  /** One that does not has no objects of it, and says hello when it does. */
  private boolean knowsPartition(Peer said) {
    return leadership.partition() == 0 || said.share().layout() > 0;
  }

  /** Repeated if a message is lost: the node may follow this one already, and then nothing else has it answer. */
  private Future<Void> introduce(String node, long term, boolean isLate) {
    return tell(node, term, isLate).onFailure(e -> clock.run(() -> {
      boolean mayMeetRival = link.isGuest(node) || copy.log() == null && (e instanceof Unavailable
          || e instanceof Denied);
      if (peers.all().containsKey(node) && !node.equals(latestLeader) && !mayMeetRival) { // else that is no surprise
        logger.warn("node {} did not accept this host as the {}: {}", node, leadership.partition() == 0 ? "owner"
            : "leader of partition " + leadership.partition(), e.getMessage());
      }
      if (isLost(e) && untold.add(node)) {
        forwarder.insistAfter(e, () -> tell(node, latestTerm, true), failure -> isLost(failure)
            && leadership.keeping() != null && peers.all().containsKey(node)).onComplete(over -> untold.remove(node));
      }
    }));
  }

  private static boolean isLost(Throwable failure) {
    return failure instanceof Unknown || failure instanceof Unavailable;
  }

  private Future<Void> tell(String node, long term, boolean isLate) {
    ReplicatedLog log = copy.log();
    return link.ask(node, leadership.partition(), new Leads(term, log == null ? NO_LOG : log.cluster(), isLate))
        .onSuccess(inMemory -> names.areAt(node, inMemory)).mapEmpty();
  }

  /** Hands over if another voter can run more than this host, also before the first call. Returns whether. */
  boolean yieldToBetter() {
    Optional<BetterLeader> better = leadership.keeping() == null || isHandingOver() || clock.nowMs() < yieldAgainMs
        ? Optional.empty() : betterLeader.get();
    long limitMs = windDown.get().limitMs();
    better.ifPresent(next -> handOver(leadership.keeping(), limitMs, next::voter).onComplete(done -> clock.run(() -> {
      if (done.succeeded()) {
        logger.warn("this host has handed {} over to host {}, {}", whatIsLed(), VoterIds.hostOf(next.voter),
            next.why);
      } else {
        yieldAgainMs = clock.nowMs() + YIELD_AGAIN_MS;
        remind();
      }
    })));
    return better.isPresent();
  }

  /** As {@link #handOver}, after a checkpoint. So this node need not read its log again, and still serves meanwhile. */
  Future<Void> move(String voter) {
    Future<Void> checkpoint = copy.log() == null ? Future.succeededFuture() : copy.log().checkpoint();
    return checkpoint.isComplete() ? handOver(voter) : checkpoint.compose(written -> clock.ask(() -> handOver(voter)));
  }

  /** Winds the objects down, and hands them over to that voter. Fails if this node keeps them. */
  private Future<Void> handOver(String voter) {
    return logged(handOver(leadership.serving(), windDown.get().limitMs(), () -> voter));
  }

  /** The same to the voter that is the best choice when the objects are ready. Does nothing if there is none. */
  Future<Void> handOverToAnybody() {
    if (isHandingOver()) { // a stop must not end what that waits for
      return handedOver.transform(over -> clock.ask(this::handOverToAnybody));
    }
    return leadership.serving() == null || voters.successor().isEmpty() ? Future.succeededFuture()
        : logged(handOver(leadership.serving(), windDown.get().limitMs(), () -> voters.successor()
            .orElseThrow(() -> new Unavailable("no other voter can take the objects now; try again later"))));
  }

  /** Hands over without waiting for running calls, because this node could not store their outcomes. */
  Future<Void> handOverAtOnce(String voter) {
    return logged(handOver(leadership.serving(), 0, () -> voter));
  }

  private boolean isHandingOver() {
    return !handedOver.isComplete() && !leaving.isOver();
  }

  /** Gives the next leader. This node serves during the wind-down, because a running call may call other objects. */
  private Future<String> handOver(Term term, long windDownMs, Supplier<String> successor) {
    if (term == null || isHandingOver()) {
      return Future.failedFuture(new Unavailable((term == null ? "this host is not the leader now"
          : "this host is already handing over") + "; try again in a moment"));
    }
    Future<String> elected = bringToRest(term, windDownMs).compose(ready -> {
      String voter = successor.get();
      if (leadership.keeping() != term) {
        throw new Unavailable("this host is no longer the leader; try again in a moment");
      }
      leadership.beginHandOver();
      return voters.handOver(voter).map(voter);
    }).onFailure(e -> clock.run(() -> {
      if (serve(term)) {
        windDown.get().cancel(leadership.partition());
      }
    }));
    leaving = term;
    handedOver = elected;
    return elected;
  }

  /**
   * A node that hears of the next leader repeats its open calls there, and the log lacks the answers of singletons. So
   * each node is greeted first: a link keeps its order, and the greeting arrives after the last answers.
   */
  private Future<Void> bringToRest(Term term, long limitMs) {
    Future<Void> down = limitMs == 0 ? Future.succeededFuture()
        : windDown.get().begin(leadership.partition(), term::isOver, limitMs);
    return down.isComplete() ? down
        : clock.here(down).compose(rests -> clock.here(clock.atMost(LAST_ANSWERS_MS, peers.greetAll())));
  }

  private Future<Void> logged(Future<String> elected) {
    return elected.onSuccess(voter -> logger.info("this host has handed {} over to host {}", whatIsLed(),
        VoterIds.hostOf(voter))).mapEmpty();
  }

  private String whatIsLed() {
    return leadership.partition() == 0 ? "the objects of the cluster" : "partition " + leadership.partition();
  }

  // ---------------------------------------------------------------- another node leads

  /** See {@link PartitionEvents#discarded}. */
  void discarded() {
    if (discarded != null) {
      discarded.tryComplete();
    }
  }

  /** Without a log, two leaders that meet settle between them which one stays. Their followers wait for that. */
  private boolean staysWithLeader(String rival, Leads said) {
    String own = leadership.leader();
    return said.cluster.equals(NO_LOG) && own != null && !own.equals(rival)
        && peers.claimants().contains(own) && (said.isLate || !peers.all().containsKey(rival));
  }

  private Future<List<String>> follow(String leader, long term, String cluster) {
    boolean hasLog = !cluster.equals(NO_LOG);
    // Without a log, terms say nothing; the oldest host asks until all agree.
    if (hasLog ? term < latestTerm : leadership.isElected()) {
      return Future.failedFuture(new Unavailable("there is a later leader"));
    }
    Optional<String> foreign = peers.refusal(cluster);
    if (foreign.isPresent()) {
      return Future.failedFuture(new Denied(foreign.get()));
    }
    latestTerm = hasLog ? term : 0;
    beforeCalls.accept(leader, !hasLog);
    if (discarded == null) {
      leaderIs(leader, () -> leadership.follow(leader));
    } else { // new calls of its clients must not overtake those that its objects still have to return
      leadership.follow(null);
      clock.atMost(DISCARDING_MS, discarded.future()).onComplete(over -> {
        if (latestTerm == (hasLog ? term : 0) && !leadership.isElected()) {
          discarded = null;
          leaderIs(leader, () -> leadership.follow(leader));
        }
      });
    }
    return Future.succeededFuture(names.inMemory());
  }

  private void leaderIs(String node, Runnable changeRole) {
    forwarder.changeLeader(node, changeRole);
    if (node.equals(leadership.leader())) {
      latestLeader = node;
      addressOfLatest = Optional.ofNullable(peers.all().get(node)).map(Peer::address).orElse("node " + node);
    }
  }
}
