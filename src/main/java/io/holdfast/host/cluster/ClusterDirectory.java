package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOperations.ClusterStatus;
import io.holdfast.host.HostOperations.PartitionStatus;
import io.holdfast.host.HostOptions;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.MoveRoutes;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.host.objects.PartitionEvents;
import io.holdfast.host.objects.RecipeOffer;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.overview.Overview;
import io.holdfast.system.StopSteps;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a node in a cluster, and the entry to its core. The core has one state for each partition, the
 * {@link Role}, and one thread, that of the {@link Scheduler}. It reaches the world through four interfaces: that one,
 * {@link ReplicatedLog}, {@link Membership} and {@link Transport}. So a simulation can run it as it is.
 */
@ApiStatus.Internal
public final class ClusterDirectory implements Directory {
  private static final Logger logger = LoggerFactory.getLogger(ClusterDirectory.class);
  private static final long LOOK_WHILE_STARTING_MS = 50;
  private static final long WARN_WHILE_STARTING_MS = 60_000;
  private static final long LAST_ANSWERS_MS = 500;
  private static final long ANSWERS_POLL_MS = 5;
  private static final String ONLY_NEW_VOTERS = "A node without a host reaches only voters that are in its Vert.x "
      + "cluster and have Holdfast 0.9 or later. To reach others, deploy a HostVerticle with their secret here.";

  private final ReplicatedLog log; // of partition 0; null if this node cannot vote
  private final Membership members;
  private final Scheduler clock;
  private final HostOptions options;
  private final Leadership leadership; // in partition 0
  private final NodeLink link;
  private final Peers peers;
  private final Layouts layouts;
  private final OldestLeads oldest; // null if this node can vote
  private final Promise<Void> ready = Promise.promise();
  private final List<Runnable> atStop = new ArrayList<>();
  private final LocalParts local;
  private final ClassCheck classes;
  private final PartitionCores cores;
  private final Founding founding; // null if this node cannot vote
  private final FirstVoters firstVoters;
  private final Division division;
  private final Balancer balancer;
  private final ClusterControl control;
  private final ClusterBackups backups;
  private final MemoryPlaces memory;
  private long obstructedLooks;
  private Future<Void> announcement = Future.succeededFuture();
  private Future<Void> nextAnnouncement; // null unless one waits for that

  /** Gives the sender's anonymous objects that those of the receiver, or its clients, refer to. */
  @Message.Topic("name.needed")
  private record Needed() implements Message<List<String>> {
  }

  /** @param log that of partition 0; null for a node that cannot vote */
  public ClusterDirectory(String nodeId, ReplicatedLog log, Membership members, Transport transport, Scheduler clock,
      HostOptions options, LocalParts local) {
    this.log = log;
    this.members = members;
    this.clock = clock;
    this.options = options;
    this.local = local;
    leadership = new Leadership(nodeId, 0, clock);
    link = new NodeLink(transport, nodeId, this::mayBeThere, clock);
    peers = new Peers(leadership, link, members, options, log, clock, new Peers.Listener() {
      @Override
      public void met(String other, Peer said, boolean isNew) {
        lookWhoBegins(); // first: a voter must not hear that this node leads
        local.lostObjects().met(other, said.address());
        layouts.met(other, said);
        cores.all().forEach(core -> core.met(other, said, isNew));
        lookAtMemory();
      }

      @Override
      public void left(String other, Peer said) {
        ClusterDirectory.this.left(other, said);
      }
    }, this::cores);
    layouts = new Layouts(link, peers, type -> local.extension().classes().model(type) != null, this::adopt);
    oldest = log == null ? new OldestLeads(nodeId, options, members, peers) : null;
    classes = new ClassCheck(peers, local);
    PartitionCore.Node node = new PartitionCore.Node(log, oldest, link, peers, layouts, clock, local, classes,
        this::routeAgain);
    cores = new PartitionCores(leadership, node, () -> ready.future().isComplete());
    PartitionCore first = cores.first();
    founding = log == null ? null : new Founding(first, node, members, options.getExpectedVoters());
    firstVoters = new FirstVoters(log, first, peers, layouts, clock, options.getExpectedVoters());
    division = new Division(first, node, options.getPartitions());
    balancer = new Balancer(cores, division, node, options.getReplaceAfterMs());
    control = new ClusterControl(first, node, division, balancer);
    backups = new ClusterBackups(cores, node);
    memory = new MemoryPlaces(first, node);
    link.answer(Needed.class, (from, said) -> local.needed().map(all -> all.stream()
        .filter(name -> Names.isAnonymous(name) && isAt(name, from)).toList()));
  }

  private boolean mayBeThere(String node) {
    return peers.mayBeThere(node);
  }

  private PartitionCores cores() {
    return cores;
  }

  private void adopt(PartitionLayout next, Runnable publish) {
    cores.adopt(next, publish);
    division.look();
  }

  /** Durable anonymous objects are in partition 0, and the objects of other partitions may refer to them. */
  private boolean isAt(String anonymous, String node) {
    return ObjectPlaces.saysNode(anonymous) ? placeOf(anonymous).equals(Optional.of(node))
        : layout().isDivided() && node.equals(leadership.leader());
  }

  // ---------------------------------------------------------------- start and end

  /** Starts to take part in the cluster. Other nodes may call this one from now on. */
  public Future<Void> open() {
    classes.read();
    return (log == null ? Future.<Void>succeededFuture() : log.start(local.partitions().first()))
        .compose(running -> link.open(this::receive, peers::unreachable))
        .compose(open -> members.listen(() -> clock.run(peers::greetFound)))
        .onSuccess(listening -> clock.run(() -> {
          if (!isStopped()) {
            atStop.add(clock.every(Peers.LOOK_EVERY_MS, this::look)::stop);
            atStop.add(local.extension().classes().whenChanged(() -> {
              classes.read();
              clock.run(division::look);
            }));
            look();
            lookWhileStarting();
          }
        }));
  }

  private boolean isStopped() {
    return leadership.role() instanceof Role.Stopped;
  }

  @Override
  public Future<Void> ready() {
    return ready.future();
  }

  private void lookWhileStarting() {
    if (ready.future().isComplete()) {
      return;
    }
    clock.after(LOOK_WHILE_STARTING_MS, this::lookWhileStarting); // first, because a step may throw
    lookWhoBegins();
    division.look();
    peers.refusal().or(members::refusal).or(division::refusal).ifPresent(why -> ready.tryFail(new Denied(why)));
    if (leadership.leader() != null && hasMetEnough() && warnIfLasting(obstacle()).isEmpty()) {
      classes.started();
      firstVoters.started();
      ready.tryComplete();
    }
  }

  /** A guest needs only the voters, and their nodes never answer as members of the Vert.x cluster. */
  private boolean hasMetEnough() {
    return peers.haveMet() || peers.isGuest();
  }

  /**
   * What keeps a node that has found its cluster from being ready. The next step of a rolling restart relies on this
   * host, so it also waits for copies that are missing.
   */
  private Optional<String> obstacle() {
    if (!firstVoters.isUpToDate()) {
      return Optional.of("it has not caught up with " + cores.describe(List.of(0)));
    } else if (!division.hasBegun() || !layouts.isLatest()) {
      return Optional.of("the leader has not told it how the cluster is divided");
    }
    List<Integer> incomplete = cores.incomplete(balancer.placement());
    if (!incomplete.isEmpty()) {
      return Optional.of("it has not caught up with " + cores.describe(incomplete));
    }
    cores.caughtUp();
    boolean movesNothing = !layout().founders().isEmpty() && peers.hasWaitedLongEnough();
    List<Integer> coming = movesNothing ? List.of() : balancer.placement().comingTo(peers.self().voter());
    return coming.isEmpty() ? Optional.empty() : Optional.of("it is about to get copies of the partitions " + coming);
  }

  private Optional<String> warnIfLasting(Optional<String> obstacle) {
    if (obstacle.isPresent() && ++obstructedLooks % (WARN_WHILE_STARTING_MS / LOOK_WHILE_STARTING_MS) == 0) {
      logger.warn("this host is not ready, because {}. If that does not change, check the links to the leaders that "
          + "'holdfast cluster status' names", obstacle.get());
    }
    return obstacle;
  }

  /** While this node starts: says how far it has read its copies. Empty if it waits for others. On any thread. */
  public Optional<String> progress() {
    return ready.future().isComplete() ? Optional.empty() : cores.progress();
  }

  /** See {@link ClassCheck#whyNotReady}. */
  public Optional<String> missingClasses() {
    return classes.whyNotReady();
  }

  /**
   * Whether all members are programs, and the cluster may be waiting for a host that this one has yet to start: as its
   * first host, or for a quorum. Call it on the core's thread.
   */
  public boolean awaitsFirstHost() {
    return peers.isGuest() || members.areAllPlain() && peers.haveMet() && otherHosts().isEmpty();
  }

  /** What this node waits for before it is ready, and what to do. Call it on the core's thread. */
  public String awaited() {
    Optional<String> progress = progress();
    if (progress.isPresent()) {
      return "It is " + progress.get() + ".";
    } else if (peers.isGuest() && leadership.leader() == null) {
      return "It has found voters, and waits for their leader. Start a quorum of them. " + ONLY_NEW_VOTERS;
    } else if (!hasMetEnough()) {
      return "It waits for the other members of the cluster to say whether they run Holdfast.";
    } else if (log != null || peers.haveMetVoter()) {
      return Optional.of(control.status()).filter(status -> !status.available()).map(ClusterStatus::summary)
          .orElse("It waits until it has " + (layout().isDivided() ? "its partitions." : "all objects."));
    }
    return "It waits for a host that leads the cluster. " + (members.areAllPlain() && options.getExpectedVoters() == 0
        ? "Deploy HostVerticle.voter on any node, or a HostVerticle with the setting inMemory. " + ONLY_NEW_VOTERS
        : "Start one with 'holdfast serve --cluster', with the same secret and addresses.");
  }

  @Override
  public Future<Void> close() {
    return new StopSteps().await(() -> clock.ask(() -> awaitAnswers(clock.nowMs() + LAST_ANSWERS_MS)))
        .await(() -> clock.ask(this::resign)).await(members::close).await(link::close).done();
  }

  /** The calls that have followed this node's objects should get their answers. Those that wait there never do. */
  private Future<Void> awaitAnswers(long untilMs) {
    if (peers.phase() != Peer.HostPhase.LEAVING || clock.nowMs() >= untilMs
        || cores.first().forwarder.isIdle() && !link.hasCalls()) {
      return Future.succeededFuture();
    }
    return clock.pause(ANSWERS_POLL_MS).compose(paused -> awaitAnswers(untilMs));
  }

  private Future<Void> resign() {
    return new StopSteps()
        .runEach(cores.all(), core -> core.leadership.stop())
        .runEach(atStop, Runnable::run)
        .run(() -> ready.tryFail(new Unavailable("this host has left the cluster")))
        .runEach(cores.all(), core -> core.forwarder.retry())
        .await(peers::sayGoodbye)
        .done();
  }

  // ---------------------------------------------------------------- events

  /** Empty if this node knows no such partition. */
  public Optional<Role> role(int partition) {
    return partition < cores.all().size() ? Optional.of(cores.get(partition).leadership.role()) : Optional.empty();
  }

  public ClusterControl control() {
    return control;
  }

  @Override
  public boolean missesPartitionZero() {
    return control.isDivided() && !control.reachesLeader();
  }

  @Override
  public PartitionEvents events(int partition) {
    return cores.get(partition);
  }

  private void look() {
    classes.look();
    cores.all().forEach(PartitionCore::look);
    firstVoters.look();
    lookWhoBegins();
    division.look();
    balancer.look();
    lookAtMemory();
    peers.look(); // last: while it greets a member without Holdfast, the others would wait for the answer
  }

  private void lookAtMemory() {
    memory.look(cores.all().stream().filter(PartitionCore::leads).map(core -> core.index).toList());
  }

  /** A cluster begins with its log, or without one at its oldest host. */
  private void lookWhoBegins() {
    if (isStopped()) {
      return;
    } else if (log == null) {
      oldest.look(local.partitions().first());
    } else {
      founding.look();
    }
    memory.reportLosses();
  }

  private void left(String node, Peer said) {
    String address = said.address();
    Set<String> types = memory.wasLeader(node) ? local.extension().classes().deployed().keySet() : Set.of();
    Set<String> lost = new TreeSet<>();
    Set<String> named = memory.namedBy(node);
    boolean mayHaveHadObjects = layout().isDivided(); // only the leader of each partition knows
    for (PartitionCore core : cores.all()) {
      Set<String> its = core.left(node, address, named);
      mayHaveHadObjects |= !its.isEmpty();
      if (!peers.hasElections() || core.leads() && !peers.hasStopped(node)) {
        lost.addAll(its);
      }
    }
    link.left(node);
    local.ledgers().left(node);
    if (mayHaveHadObjects) {
      cores.first().succession.remind();
    }
    if (peers.hasElections()) {
      memory.lostAmongVoters(node, address, lost);
      control.left(node, said);
    } else if (!lost.isEmpty() || !types.isEmpty()) {
      memory.lost(node, address, lost, types);
    }
    lookWhoBegins();
  }

  /** Runs the task when this node begins to lead partition 0, and when a node was lost with objects in memory. */
  public void whenOwning(Runnable task) {
    clock.run(() -> cores.first().succession.whenLeading(task));
  }

  @Override
  public Future<Void> handOver() {
    return clock.ask(cores::handOver);
  }

  @Override
  public Future<Void> awaitStoppingLeaders(long mostMs) {
    return log == null ? Future.succeededFuture() : clock.ask(() -> cores.awaitStoppingLeaders(clock.nowMs() + mostMs));
  }

  @Override
  public Future<JournalCopy> copy(Journal first) {
    return layout().isDivided() ? clock.ask(backups::copy) : first.copy().map(this::unlessDivided);
  }

  /** The log has a new layout a moment before this node adopts it. A copy with that would lack the other partitions. */
  private JournalCopy unlessDivided(JournalCopy copy) {
    if (!local.partitions().first().isDivided()) {
      return copy;
    }
    HeldCopies.close(copy);
    throw new HoldfastException.Unavailable("the cluster is being divided into partitions; begin another backup");
  }

  // ---------------------------------------------------------------- calls

  @Override
  public PartitionLayout layout() {
    return layouts.current();
  }

  @Override
  public boolean isSettled(String name) {
    return layouts.isSettled(name);
  }

  @Override
  public boolean leads(int partition) {
    return cores.get(partition).leads();
  }

  @Override
  public boolean tryTake(Call call) {
    return cores.of(call.target().name()).forwarder.tryTake(call);
  }

  @Override
  public <T> Future<T> inAnyTerm(String name, Supplier<Future<T>> attempt) {
    return cores.of(name).forwarder.inAnyTerm(attempt);
  }

  @Override
  public Future<Value> askLeader(String name, CallData call) {
    return cores.of(name).forwarder.ask(name, new PromisedCall(call));
  }

  @Override
  public void call(Call call) {
    cores.of(call.target().name()).call(call);
  }

  private void receive(NodeCall call) {
    cores.of(call.target().name()).receive(call);
  }

  @Override
  public boolean holdsBack(Call call) {
    return cores.of(call.target().name()).forwarder.holdsBack(call);
  }

  private void routeAgain(Call call) {
    if (call instanceof NodeCall remote) {
      receive(remote);
    } else {
      local.router().call(call);
    }
  }

  // ---------------------------------------------------------------- names

  @Override
  public boolean isUnused(String name) {
    PartitionCore core = cores.of(name);
    return core.knowsMissing(name) && placeOf(name).isEmpty() && core.places.missing(name) instanceof NoSuchObject;
  }

  @Override
  public Optional<String> placeOf(String name) {
    return cores.of(name).places.find(name);
  }

  @Override
  public boolean forgetPlace(String name, String node) {
    PartitionCore core = cores.of(name);
    if (!core.leads() || !peers.all().containsKey(node)) {
      core.places.forget(name, node);
    }
    return !peers.hasElections() && !placeOf(name).equals(Optional.of(node));
  }

  @Override
  public HoldfastException notFound(String name) {
    return cores.of(name).places.notFound(name);
  }

  /** How objects in memory change their node. */
  public MoveRoutes moveRoutes() {
    return memory;
  }

  @Override
  public boolean expectsObjects() {
    return peers.phase() != Peer.HostPhase.LEAVING
        && !peers.those(said -> said.phase() == Peer.HostPhase.LEAVING).isEmpty();
  }

  @Override
  public boolean hasStopped(String node) {
    return peers.hasStopped(node);
  }

  @Override
  public Optional<Overview.Event> lastTakeover(int partition) {
    return cores.get(partition).succession.lastTakeover();
  }

  @Override
  public boolean isRival(String node) {
    String own = leadership.isElected() ? nodeId() : leadership.leader();
    return !peers.hasElections() && own != null && !own.equals(node);
  }

  @Override
  public Future<String> claim(String name, Runnable reserve) {
    return cores.of(name).names.claim(name, reserve);
  }

  @Override
  public Future<Void> release(String name) {
    return cores.of(name).names.release(name);
  }

  @Override
  public Map<String, RecipeOffer> offers(String name) {
    Map<String, RecipeOffer> offers = new TreeMap<>();
    peers.all().forEach((node, said) -> {
      if (said.offers().containsKey(name)) {
        offers.put(node, said.offers().get(name));
      }
    });
    return offers;
  }

  @Override
  public Future<Void> announceOffers() {
    return clock.ask(() -> {
      if (nextAnnouncement == null) { // a program may deploy hundreds at once
        Promise<Void> told = Promise.promise();
        nextAnnouncement = told.future();
        announcement.onComplete(earlier -> clock.run(() -> {
          announcement = told.future();
          nextAnnouncement = null;
          classes.read();
          peers.greetAll().onComplete(told);
        }));
      }
      return nextAnnouncement;
    });
  }

  @Override
  public String address() {
    return members.ownAddress();
  }

  @Override
  public boolean spreadsObjects() {
    return oldest != null && oldest.applies();
  }

  /** As {@link #spreadsObjects}, but also at a node that only calls. */
  public boolean hasNoLog() {
    return oldest != null && oldest.hasNoLog();
  }

  // ---------------------------------------------------------------- other nodes

  @Override
  public String nodeId() {
    return leadership.nodeId();
  }

  @Override
  public void forward(String node, Call call) {
    link.forward(node, call, NodeLink.failing(call));
  }

  @Override
  public boolean isAlone() {
    return false;
  }

  @Override
  public boolean isMember(String node) {
    return node.equals(nodeId()) || mayBeThere(node);
  }

  @Override
  public boolean isSilent(String node) {
    return !node.equals(nodeId()) && link.isSilent(node);
  }

  @Override
  public <A> Future<A> ask(String node, Message<A> message) {
    return link.ask(node, message);
  }

  @Override
  public <A> Future<A> askLeader(int partition, Message<A> message) {
    return cores.get(partition).forwarder.ask(message);
  }

  @Override
  public <T> Future<T> insist(Supplier<Future<T>> attempt, Predicate<Throwable> again) {
    return cores.first().forwarder.insist(attempt, again);
  }

  @Override
  public <M extends Message<A>, A> void answer(Class<M> kind, Message.Handler<M, A> handler) {
    link.answer(kind, handler);
  }

  @Override
  public <M extends Message<A>, A> void answerAsLeader(Class<M> kind, IntFunction<Message.Handler<M, A>> handlers) {
    cores.forEachEver(core -> core.forwarder.answerAsLeader(kind, handlers.apply(core.index)));
  }

  @Override
  public List<String> otherNodes() {
    return peers.others();
  }

  @Override
  public List<String> otherHosts() {
    return peers.those(Peer::objects);
  }

  @Override
  public Future<?> whenAllLed() {
    return Future.all(cores.all().stream().map(PartitionCore::whenLed).toList());
  }

  @Override
  public Future<Map<String, Set<String>>> neededElsewhere() {
    Map<String, Set<String>> needed = new ConcurrentHashMap<>();
    if (!control.partitions().stream().allMatch(PartitionStatus::runs)) { // nobody can say what its objects refer to
      needed.put(nodeId(), local.objects().all().keySet().stream().filter(Names::isAnonymous)
          .collect(Collectors.toSet()));
    }
    return Future.all(otherHosts().stream().map(node -> link.ask(node, new Needed())
        .onSuccess(all -> needed.put(node, Set.copyOf(all)))).toList()).map(needed);
  }
}
