package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostOptions;
import io.holdfast.host.link.Fields;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.HostedActors;
import io.holdfast.host.objects.LocalObjects;
import io.holdfast.host.objects.Missing;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.host.objects.Routes;
import io.holdfast.host.session.SessionTable;
import io.holdfast.journal.Replica;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.Clock;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a node in a cluster, and the entry to its core. The core has one state, the {@link Role}, and one
 * thread, that of the {@link Scheduler}. It reaches the world through four interfaces: that one, {@link ReplicatedLog},
 * {@link Membership} and {@link Transport}. So a simulation can run it as it is.
 */
@ApiStatus.Internal
public final class ClusterDirectory implements Directory {
  private static final Logger logger = LoggerFactory.getLogger(ClusterDirectory.class);
  private static final String NEEDED = "name.needed";
  private static final long LOOK_WHILE_STARTING_MS = 50;
  /** After so many looks, a leader that cannot store changes tries to hand over again. */
  private static final int LOOKS_TO_RELIEVE = 2;

  private final ReplicatedLog log; // null if this node cannot vote
  private final Membership members;
  private final Scheduler clock;
  private final HostOptions options;
  private final Leadership leadership;
  private final ObjectPlaces places;
  private final NodeLink link;
  private final Peers peers;
  private final Voters voters;
  private final OldestLeads oldest; // null if this node can vote
  private final Forwarder forwarder;
  private final Promise<Void> ready = Promise.promise();
  private Clock.Timer looks = () -> { };
  private Parts local; // this and the rest: set by connect
  private ClusterNames names;
  private LeaderSessions leaderSessions;
  private FollowerSessions followerSessions;
  private Succession succession;
  private ClusterControl control;

  /**
   * What the core needs of its host.
   *
   * @param needed gives the names of all objects that those of this node and its clients refer to
   */
  public record Parts(Routes router, Replica partition, LocalObjects objects, HostedActors actors,
      SessionTable sessions,
      Supplier<Future<Set<String>>> needed) {
  }

  /** @param log null for a node that cannot vote */
  public ClusterDirectory(String nodeId, ReplicatedLog log, Membership members, Transport transport, Scheduler clock,
      HostOptions options) {
    this.log = log;
    this.members = members;
    this.clock = clock;
    this.options = options;
    leadership = new Leadership(nodeId, clock);
    places = new ObjectPlaces(nodeId, this::mayBeThere);
    link = new NodeLink(transport, nodeId, this::mayBeThere, clock);
    peers = new Peers(leadership, link, members, options, log, clock);
    voters = new Voters(log, peers, link, members, leadership, clock, options.getExpectedVoters());
    oldest = log == null ? new OldestLeads(nodeId, options, members, peers) : null;
    forwarder = new Forwarder(leadership, link, places, clock, this::routeAgain, this::whyNoLeader);
  }

  private boolean mayBeThere(String node) {
    return peers.mayBeThere(node);
  }

  // ---------------------------------------------------------------- start and end

  /** Completes the core. The parts of the host need this directory first, so the constructor cannot. */
  public void connect(Parts parts) {
    local = parts;
    names = new ClusterNames(leadership, forwarder, link, places, parts.objects());
    leaderSessions = new LeaderSessions(leadership, forwarder, link, parts.sessions(), clock);
    followerSessions = new FollowerSessions(leadership, forwarder, link, parts.sessions(), clock);
    parts.sessions().openToCluster(followerSessions);
    succession = new Succession(leadership, log, peers, voters, link, forwarder, followerSessions, names, clock);
    control = new ClusterControl(leadership, peers, voters, succession, forwarder, link, clock);
    link.answer(NEEDED, (from, said) -> parts.needed().get().map(all -> Value.from(all.stream()
        .filter(name -> Names.isAnonymous(name) && places.find(name).equals(Optional.of(from))).toList())));
    peers.tell(new Peers.Listener() {
      @Override
      public void met(String node, Peer said, boolean isNew) {
        lookWhoIsOldest(); // first: a voter must not hear that this node leads
        succession.met(node, said, isNew);
      }

      @Override
      public void left(String node) {
        ClusterDirectory.this.left(node);
      }
    });
  }

  /** Starts to take part in the cluster. Other nodes may call this one from now on. */
  public Future<Void> open() {
    return (log == null ? Future.<Void>succeededFuture() : log.start(local.partition()))
        .compose(running -> link.open(this::receive, peers::unreachable))
        .compose(open -> members.listen(() -> clock.run(peers::greetFound)))
        .onSuccess(listening -> clock.run(() -> {
          if (!(role() instanceof Role.Stopped)) {
            looks = clock.every(Peers.LOOK_EVERY_MS, this::look);
            look();
            lookWhileStarting();
          }
        }));
  }

  @Override
  public Future<Void> ready() {
    return ready.future();
  }

  private void lookWhileStarting() {
    lookWhoIsOldest();
    peers.refusal().ifPresent(why -> ready.tryFail(new Denied(why)));
    if (leadership.leader() != null && peers.haveMet() && voters.isUpToDate()) {
      ready.tryComplete();
    } else if (!ready.future().isComplete()) {
      clock.after(LOOK_WHILE_STARTING_MS, this::lookWhileStarting);
    }
  }

  /** What this node waits for before it is ready, and what to do. Call it on the core's thread. */
  public String awaited() {
    if (!peers.haveMet()) {
      return "It waits for the other members of the cluster to say whether they run Holdfast.";
    } else if (log != null || peers.haveMetVoter()) {
      return control.owner().isPresent() ? "It waits until it has all objects." : control.status().summary();
    }
    return "It waits for a host that leads the cluster. " + (members.areAllPlain() && options.getExpectedVoters() == 0
        ? "Call Host.start on any node, before SharedObjects.connect there."
        : "Start one with 'holdfast serve --cluster', with the same secret and addresses.");
  }

  @Override
  public Future<Void> close() {
    return clock.ask(() -> {
      leadership.stop();
      looks.stop();
      ready.tryFail(new Unavailable("this host has left the cluster"));
      forwarder.retry();
      return peers.sayGoodbye();
    }).compose(heard -> members.close()).compose(deaf -> link.close());
  }

  // ---------------------------------------------------------------- events

  public Role role() {
    return leadership.role();
  }

  public ClusterControl control() {
    return control;
  }

  @Override
  public void elected(long restoredMs) {
    (log == null ? oldest.ownTerm() : log.ownTerm())
        .ifPresent(term -> clock.run(() -> succession.takeOver(term, restoredMs)));
  }

  @Override
  public void deposed() {
    clock.run(leadership::stepDownIfOver);
  }

  @Override
  public void discarded() {
    clock.run(succession::discarded);
  }

  private void look() {
    voters.look();
    lookWhoIsOldest();
    peers.look(); // last: while it greets a member without Holdfast, the others would wait for the answer
    if (role() instanceof Role.Follower follower && follower.leader() != null
        && peers.looks() % Peers.LOOKS_TO_REFRESH == 0) {
      followerSessions.refresh(follower.leader());
    } else if (decides() && peers.looks() % LOOKS_TO_RELIEVE == 0) {
      peers.problem().ifPresent(why -> voters.successor().ifPresent(next -> succession.handOver(next).onSuccess(done ->
          logger.warn("this host has handed the objects of the cluster over to host {}, because {}", next, why))));
    }
  }

  private void lookWhoIsOldest() {
    if (oldest != null && !(role() instanceof Role.Stopped)) {
      oldest.look(local.partition());
    }
  }

  private void left(String node) {
    if (node.equals(leadership.leader())) {
      leadership.follow(null);
    }
    boolean hadObjects = places.left(node);
    link.left(node);
    leaderSessions.left(node);
    if (hadObjects) {
      succession.remind();
    }
    lookWhoIsOldest();
  }

  @Override
  public void whenOwning(Runnable task) {
    clock.run(() -> succession.whenLeading(task));
  }

  @Override
  public Future<Void> handOver() {
    return clock.ask(() -> voters.successor().filter(next -> decides()).map(succession::handOver)
        .orElse(Future.succeededFuture()));
  }

  // ---------------------------------------------------------------- calls

  @Override
  public boolean decides() {
    return leadership.serving() != null;
  }

  @Override
  public boolean takes(Call call) {
    return forwarder.takes(call);
  }

  @Override
  public <T> Future<T> inAnyTerm(Supplier<Future<T>> attempt) {
    return forwarder.inAnyTerm(attempt);
  }

  @Override
  public Future<Value> askLeader(CallData call) {
    return forwarder.ask(new PromisedCall(call));
  }

  @Override
  public void call(Call call) {
    String name = call.target().name();
    Optional<String> at = placeOf(name);
    if (at.isPresent()) {
      forwarder.toNode(at.get(), call);
    } else if (knowsMissing(name) || ObjectPlaces.saysNode(name)) {
      call.fail(Missing.of(call.target(), places.missing(name)));
    } else if (decides() && isHere(name)) {
      forwarder.queueUp(call);
    } else if (decides()) {
      forwarder.postpone(call);
    } else {
      forwarder.toLeader(call);
    }
  }

  /** Runs a call of another node, or returns it there. */
  private void receive(NodeCall call) {
    if (local.router().isClosed() && !decides()) { // this host is stopping, and has handed over
      call.notHere(null);
    } else if (!local.router().callHere(call)) {
      String name = call.target().name();
      String at = placeOf(name).orElse(null);
      if (at != null && !at.equals(call.from())) {
        call.notHere(at);
      } else if (knowsMissing(name)) {
        call.fail(Missing.of(call.target(), places.missing(name)));
      } else if (leadership.isElected()) { // in a moment, or another host does
        forwarder.postpone(call);
      } else {
        call.notHere(null);
      }
    }
  }

  private void routeAgain(Call call) {
    if (call instanceof NodeCall remote) {
      receive(remote);
    } else {
      local.router().call(call);
    }
  }

  private String whyNoLeader() {
    return role() instanceof Role.Stopped ? "this host has stopped; connect to another host, or try again later"
        : voters.missesLeader() ? "this host cannot reach most hosts that vote; check the network, or start more hosts"
        : "no host owns the objects of the cluster now; 'holdfast cluster status' says why";
  }

  // ---------------------------------------------------------------- names

  /**
   * Whether this node can say that there is no such object, after the router has found none. A term may have begun
   * since then, and brought the object back from the log.
   */
  private boolean knowsMissing(String name) {
    Term term = leadership.serving();
    return term != null && !isHere(name) && !term.isOver() && succession.knowsAllNames();
  }

  private boolean isHere(String name) {
    return local.objects().has(name) || local.actors().tableOf(name) != null;
  }

  @Override
  public boolean isUnused(String name) {
    return knowsMissing(name) && placeOf(name).isEmpty() && places.missing(name) instanceof NoSuchObject;
  }

  @Override
  public Optional<String> placeOf(String name) {
    return places.find(name);
  }

  @Override
  public Future<String> claim(String name, Runnable reserve) {
    return names.claim(name, reserve);
  }

  @Override
  public Future<Void> release(String name) {
    return names.release(name);
  }

  @Override
  public boolean spreadsObjects() {
    return oldest != null && oldest.applies();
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
  public void answer(String topic, NodeLink.Topic answer) {
    link.answer(topic, answer);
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
  public Future<Map<String, Set<String>>> neededElsewhere() {
    Map<String, Set<String>> needed = new ConcurrentHashMap<>();
    return Future.all(otherHosts().stream().map(node -> link.ask(node, NEEDED)
        .onSuccess(all -> needed.put(node, Set.copyOf(Fields.of(all).texts())))).toList()).map(needed);
  }
}
