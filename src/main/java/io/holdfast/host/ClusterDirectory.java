package io.holdfast.host;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Leadership.Term;
import io.holdfast.host.cluster.Membership;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.link.Transport;
import io.holdfast.journal.write.ReplicatedLog;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.object.Clock;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of a node in a cluster. It knows the owner of the stored objects, and sends calls there. When the owner
 * changes, it sends the calls that are under way to the next one: those that have not run, and those that run only once
 * however often they are sent. Of the others it says {@code Unknown}.
 *
 * <p>The owner also records the names of objects that live in the memory of other nodes.
 */
final class ClusterDirectory implements Directory, KeptState.OwnerListener {
  private static final Logger log = LoggerFactory.getLogger(ClusterDirectory.class);
  private static final String OWNER = "owner";
  private static final String DECIDES = "owner.decides";
  private static final String CLAIM = "name.claim";
  private static final String RELEASE = "name.release";
  private static final String LOSE = "name.lose";
  private static final String NEEDED = "name.needed";
  private static final long CHECK_EVERY_MS = 50;
  /** How long a new owner waits for the other nodes to say what they have. */
  private static final long INTRODUCTIONS_MS = 500;
  /** The former owner is mostly dead. If it has handed over, it answers within a few milliseconds. */
  private static final long INTRODUCTION_OF_FORMER_MS = 100;
  /** How long a name that nobody has mentioned may still belong to a busy node that has said nothing yet. */
  private static final long LATE_INTRODUCTIONS_MS = 3_000;
  /** How long a former owner has to say which of its calls have not run. */
  private static final long FAREWELL_MS = 1_000;
  /** How often the owner is asked which sessions have ended: a message may have been lost. */
  private static final long REFRESH_SESSIONS_MS = 3_000;
  /** How long a call waits for the next owner, unless its deadline is earlier. */
  private static final long LONGEST_WAIT_MS = 30_000;
  /** An election takes less, if the hosts are not busy. After that, a voter looks whether most others are there. */
  private static final long LONGEST_ELECTION_MS = 1_200;
  /** A voter that hears of no owner for so long is cut off from most voters, though they seem to be there. */
  private static final long LONGEST_SILENCE_MS = 5_000;
  /** How often an owner that cannot store changes tries to hand over. */
  private static final long RELIEF_MS = 1_000;

  /** A call that waits for an owner. */
  private record Waiting(Call call, boolean repeats, boolean mayHaveRun, long untilMs) {
  }

  private final String nodeId;
  private final Scheduler clock;
  private final Membership members;
  private final NodeLink link;
  private final ClusterNodes nodes;
  private final Optional<ClusterControl> control;
  private final ReplicatedLog group; // null if this node is no voter
  private final HostOptions options;
  private final ObjectPlaces places;
  private final Leadership leadership;
  private final ConcurrentLinkedQueue<Waiting> waiting = new ConcurrentLinkedQueue<>();
  private final Promise<Void> ready = Promise.promise();
  private volatile boolean cutOff;
  private volatile String latestOwner; // null if this node has known none since its start
  private volatile boolean closed;
  private volatile long beganMs; // the latest term of this node
  private volatile Future<Void> introduced = Future.succeededFuture(); // the others have said what they have
  private long ownerTerm = -1; // this and the rest: used on the context
  private long heardOfOwnerMs;
  private long checkedMs;
  private long refreshedMs;
  private long relievedMs;
  private Clock.Timer check = () -> { };
  private Runnable whenOwning = () -> { };
  private Router router;
  private LocalObjects objects;
  private HostedActors actors;
  private ClusterSessions sessions;

  /** @param group the journal of a voter; null for other nodes */
  ClusterDirectory(String nodeId, ReplicatedLog group, Membership members, Transport transport, Scheduler clock,
      HostOptions options) {
    this.nodeId = nodeId;
    this.members = members;
    this.group = group;
    this.options = options;
    this.clock = clock;
    leadership = new Leadership(nodeId, this::rescue);
    places = new ObjectPlaces(nodeId, node -> members.nodes().contains(node));
    link = new NodeLink(transport, nodeId, node -> members.nodes().contains(node), clock);
    nodes = new ClusterNodes(nodeId, link, members, options, group, clock, new ClusterNodes.Listener() {
      @Override
      public void met(String node, String itsOwner) {
        if (group == null && leadership.isElected()) {
          ownIfOldest(); // a voter must not hear that this node leads
        }
        if (leadership.isElected() && !nodeId.equals(itsOwner)) {
          introduce(node);
        }
      }

      @Override
      public void left(String node) {
        ClusterDirectory.this.left(node);
      }

      @Override
      public String owner() {
        return leadership.leader();
      }
    });
    control = Optional.of(new ClusterControl(this, nodes, link));
  }

  /**
   * Starts to take part in the cluster. Other nodes may call this one from now on.
   *
   * @param needed gives the names of all objects that those of this node and its clients refer to
   */
  Future<Void> connect(Router calls, LocalObjects local, HostedActors localActors, SessionTable table,
      Supplier<Future<Set<String>>> needed) {
    actors = localActors;
    router = calls;
    objects = local;
    sessions = new ClusterSessions(this, link, table, clock);
    link.answer(OWNER, this::isOwner);
    link.answer(DECIDES, (from, arguments) -> decides() ? Future.succeededFuture(Value.none())
        : Future.failedFuture(NodeLink.ELSEWHERE));
    link.answer(NEEDED, (from, arguments) -> needed.get().map(names -> Value.list(names.stream()
        .filter(name -> Names.isAnonymous(name) && places.find(name).equals(Optional.of(from))).map(Value::of)
        .toList())));
    link.answer(CLAIM, (from, arguments) -> claimed(from, text(arguments.get(0))));
    link.answer(RELEASE, (from, arguments) -> {
      places.forget(text(arguments.get(0)), from);
      return Future.succeededFuture(Value.none());
    });
    link.answer(LOSE, (from, arguments) -> {
      String name = text(arguments.get(0));
      objects.lose(name, new ObjectGone("'" + name + "' was ended, because the cluster had another object of that name "
          + "when this node came back; ask for the name again to use that one"));
      return Future.succeededFuture(Value.none());
    });
    heardOfOwnerMs = clock.nowMs();
    return link.open(this::receive).compose(open -> nodes.open()).onSuccess(open ->
        check = clock.every(CHECK_EVERY_MS, this::check));
  }

  @Override
  public void whenOwning(Runnable task) {
    clock.run(() -> {
      whenOwning = task;
      if (decides()) {
        task.run();
      }
    });
  }

  private static String text(Value value) {
    return ((StringValue) value).value();
  }

  // ---------------------------------------------------------------- the owner

  @Override
  public String nodeId() {
    return nodeId;
  }

  @Override
  public boolean decides() {
    return leadership.serving() != null;
  }

  @Override
  public BooleanSupplier deposal() {
    Term now = leadership.serving();
    return () -> now != null && now.isOver();
  }

  /**
   * Answers questions about sessions. A former owner does not know them any more, so it must not deny them. The next
   * owner is asked then, also if this one is deposed before its journal has the answer.
   */
  void answerAsOwner(String topic, NodeLink.Topic answer) {
    link.answer(topic, (from, arguments) -> !hasSessions() ? Future.failedFuture(NodeLink.ELSEWHERE)
        : answer.answer(from, arguments).recover(e -> Future.failedFuture(hasSessions() ? e : NodeLink.ELSEWHERE)));
  }

  /** Whether this node has all sessions: it decides, or begins to and is told about them by the other nodes. */
  boolean hasSessions() {
    return leadership.servesOrTakesOver();
  }

  /** The journal says whether this node owns the objects. */
  @Override
  public void changed(boolean ownsNow) {
    if (ownsNow) {
      Term term = leadership.elect();
      clock.run(() -> takeOver(term));
    } else {
      leadership.stepDown();
    }
  }

  @Override
  public boolean spreadsObjects() {
    return group == null && FormerHosts.includes(nodeId, options, members, nodes);
  }

  /** What the journal does in other clusters. */
  private void ownIfOldest() {
    boolean isOldest = spreadsObjects() && FormerHosts.shouldLead(nodeId, leadership.isElected(), members, nodes);
    if (isOldest && !leadership.isElected() && !closed && nodes.haveMet()) {
      sessions.expectAll();
      actors.own(List.of());
      changed(true);
    } else if (!isOldest && leadership.isElected()) { // two halves have met, or a host with a log has come
      log.warn("another host leads this cluster from now on; the actors that lived in the memory of this one are lost");
      ownerTerm = -1; // the terms of a log begin anew
      changed(false);
      actors.disown(new Unavailable("another host runs the actors of the cluster now; repeat the call"));
      sessions.disown();
    }
  }

  /** First the other nodes say what they have, so that no name is given twice and no living session ends. */
  private void takeOver(Term term) {
    OptionalLong ofLog = group == null ? OptionalLong.of(0)
        : group.ownTerm().stream().mapToLong(ReplicatedLog.Term::number).findAny();
    if (term.isOver() || ofLog.isEmpty()) { // else the others would follow this node instead of the next leader
      return;
    }
    if (group != null) {
      nodes.raiseProtocol(); // so that a new cluster takes all that this version can write from its first call on
    }
    beganMs = clock.nowMs();
    ownerTerm = Math.max(ownerTerm + 1, ofLog.getAsLong());
    long announced = ownerTerm;
    List<Future<Void>> all = new ArrayList<>();
    List<Future<Void>> first = new ArrayList<>();
    for (String node : nodes.others()) {
      Future<Void> said = introduce(node);
      all.add(said);
      first.add(node.equals(latestOwner) ? clock.atMost(INTRODUCTION_OF_FORMER_MS, said) : said);
    }
    introduced = Future.join(all).mapEmpty();
    clock.atMost(INTRODUCTIONS_MS, Future.join(first)).onComplete(done ->
        clock.run(() -> {
          if (ownerTerm == announced && leadership.serve(term)) {
            sendTo(nodeId);
            log.info("this host owns the objects of the cluster now");
            whenOwning.run();
          }
        }));
  }

  @Override
  public boolean isUnused(String name) {
    return knowsMissing(name) && placeOf(name).isEmpty()
        && places.missing(name) instanceof HoldfastException.NoSuchObject;
  }

  /**
   * Whether this node can say that there is no such object, after the router has found none. A term may have begun
   * since then, and brought the object back from the log.
   */
  private boolean knowsMissing(String name) {
    Term term = leadership.serving();
    if (term == null) {
      return false;
    }
    LocalObject entry = objects.entry(name);
    return (entry == null || !entry.revived && entry.dormant == null) && actors.tableOf(name) == null
        && !term.isOver() && (introduced.isComplete() || clock.nowMs() - beganMs > LATE_INTRODUCTIONS_MS);
  }

  /** Whether other nodes may still have to say which sessions live. */
  boolean hasJustBegun() {
    return clock.nowMs() - beganMs < ClusterSessions.LONGEST_SILENCE_MS;
  }

  private Future<Void> introduce(String node) {
    String cluster = group == null ? FormerHosts.NO_LOG : group.cluster();
    return link.ask(node, OWNER, Value.of(ownerTerm), Value.of(cluster)).<Void>map(names -> {
      for (Value name : ((ListValue) names).items()) {
        if (!places.claim(text(name), node, objects::has).equals(node)) {
          link.ask(node, LOSE, name);
        }
      }
      return null;
    }).onFailure(e -> {
      if (members.nodes().contains(node)) { // else it is lost, as the former owner mostly is
        log.warn("node {} did not accept this host as the owner: {}", node, e.getMessage());
      }
    });
  }

  /** Another node owns the objects. Answers the names of the objects that this node has in its memory. */
  private Future<Value> isOwner(String from, List<Value> arguments) {
    long term = ((IntValue) arguments.get(0)).value();
    boolean hasLog = !text(arguments.get(1)).equals(FormerHosts.NO_LOG);
    // Without a log, terms say nothing; the oldest host asks until all agree.
    if (hasLog ? term < ownerTerm : leadership.isElected()) {
      return Future.failedFuture(new Unavailable("there is a later owner"));
    }
    Optional<String> foreign = nodes.refusal(text(arguments.get(1)));
    if (foreign.isPresent()) {
      return Future.failedFuture(new Denied(foreign.get()));
    }
    ownerTerm = hasLog ? term : -1;
    sessions.introduce(from, !hasLog); // before any call
    leadership.follow(from);
    sendTo(from);
    return Future.succeededFuture(Value.list(objects.inMemory().stream().map(Value::of).toList()));
  }

  /** Sends the calls there that wait for an owner, or for an answer of the one before. */
  private void sendTo(String node) {
    latestOwner = node;
    heardOfOwnerMs = clock.nowMs();
    cutOff = false;
    lastOnesMoved(node, false);
    clock.after(FAREWELL_MS, () -> lastOnesMoved(node, true));
    sendWaiting();
  }

  /** An owner that hands over says itself which calls have not run. */
  private void lastOnesMoved(String now, boolean all) {
    if (now.equals(leadership.leader())) {
      nodes.others().stream().filter(other -> !other.equals(now)).forEach(other -> link.moved(other, all));
    }
  }

  private void sendWaiting() {
    List<Waiting> all = new ArrayList<>();
    for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
      all.add(next); // first, because some may come back
    }
    for (Waiting next : all) {
      if (!next.call.isAnswered()) {
        toOwner(next.call, next.repeats, next.mayHaveRun, next.untilMs);
      }
    }
  }

  private void left(String node) {
    leadership.left(node);
    boolean lost = places.left(node);
    link.left(node);
    sessions.left(node);
    if (lost && decides()) {
      whenOwning.run();
    }
  }

  private void check() {
    if (group == null) {
      ownIfOldest();
    }
    long nowMs = clock.nowMs();
    boolean wasPaused = nowMs - checkedMs > LONGEST_ELECTION_MS / 2; // so it could not hear of an owner
    checkedMs = nowMs;
    if (wasPaused || group == null || !group.isVoter() || group.hasOwner()) {
      heardOfOwnerMs = nowMs;
    }
    long silentMs = nowMs - heardOfOwnerMs;
    cutOff = silentMs > LONGEST_ELECTION_MS && (silentMs > LONGEST_SILENCE_MS || !nodes.hasMostVoters());
    waiting.removeIf(each -> {
      boolean over = nowMs > Math.min(each.untilMs, each.call.deadlineMs());
      if (over && !each.mayHaveRun && nowMs > each.call.deadlineMs()) {
        each.call.fail(new Timeout("the deadline of " + each.call + " passed while it waited for a host that owns the "
            + "object"));
      } else if (over) {
        giveUp(each);
      }
      return over || each.call.isAnswered();
    });
    String owner = leadership.leader();
    if (owner != null && !waiting.isEmpty()) {
      sendWaiting();
    }
    if (nowMs - refreshedMs > REFRESH_SESSIONS_MS && owner != null) {
      refreshedMs = nowMs;
      sessions.ledger().refresh(owner);
    }
    if (decides() && nowMs - relievedMs > RELIEF_MS && nodes.problem().isPresent()) {
      relievedMs = nowMs;
      String why = nodes.problem().get();
      nodes.nextOwner().ifPresent(next -> handOver(next).onSuccess(done ->
          log.warn("this host has handed the objects of the cluster over to host {}, because {}", next, why)));
    }
    nodes.refusal().ifPresent(why -> ready.tryFail(new Denied(why)));
    if (!ready.future().isComplete() && owner != null && nodes.haveMet() && !nodes.awaitsVote()
        && (group == null || !group.isVoter() || group.isCurrent())) {
      ready.tryComplete(); // the host may be stopping
    }
  }

  /** What this node waits for before it is ready, and what to do. */
  String awaited() {
    if (!nodes.haveMet()) {
      return "It waits for the other members of the cluster to say whether they run Holdfast.";
    } else if (group != null || nodes.hasMetVoter()) {
      return reachableOwner().isPresent() ? "It waits until it has all objects."
          : control.orElseThrow().status().summary();
    }
    return "It waits for a host that leads the cluster. " + (members.areAllPlain() && options.getExpectedVoters() == 0
        ? "Call Host.start on any node, before SharedObjects.connect there."
        : "Start one with 'holdfast serve --cluster', with the same secret and addresses.");
  }

  private String whyNoOwner() {
    return closed ? "this host has stopped; connect to another host, or try again later"
        : cutOff ? "this host cannot reach most hosts that vote; check the network, or start more hosts"
        : "no host owns the objects of the cluster now; 'holdfast cluster status' says why";
  }

  @Override
  public Future<Map<String, Set<String>>> neededElsewhere() {
    Map<String, Set<String>> needed = new ConcurrentHashMap<>();
    return Future.all(otherHosts().stream().map(node -> link.ask(node, NEEDED).onSuccess(names -> needed.put(node,
        ((ListValue) names).items().stream().map(ClusterDirectory::text).collect(Collectors.toSet())))).toList())
        .map(needed);
  }

  @Override
  public Future<Void> ready() {
    return ready.future();
  }

  @Override
  public Future<Void> handOver() {
    Optional<String> next = decides() ? nodes.nextOwner() : Optional.empty();
    return next.isEmpty() ? Future.succeededFuture() : handOver(next.get());
  }

  /** Hands the objects over to that voter. Fails if this node keeps them. */
  Future<Void> handOver(String voter) {
    Term before = leadership.beginHandOver();
    if (before == null) {
      return Future.failedFuture(new Unavailable("this host does not own them now; try again in a moment"));
    }
    return Future.succeededFuture().compose(begun -> nodes.announce(voter)).compose(told -> group.handOver(voter))
        .onFailure(e -> clock.run(() -> {
          if (leadership.serve(before)) {
            sendTo(nodeId);
          }
        }));
  }

  /** Completes when a host runs the objects. The one that has the votes still reads the log and meets the others. */
  Future<Void> awaitOwner() {
    return askOwner(DECIDES).mapEmpty();
  }

  // ---------------------------------------------------------------- calls

  @Override
  public boolean takes(Call call) {
    Term now = leadership.serving();
    if (now != null) {
      call.rescuedBy(now);
    }
    return now != null;
  }

  /** The term of the call has ended. Another node has the object now, so the call goes on there. */
  private boolean rescue(Call call, HoldfastException failure) {
    if (!(failure instanceof Unavailable || failure instanceof Unknown || failure instanceof Broken)) {
      return false;
    }
    boolean mayHaveRun = failure instanceof Unknown || call.madeFacts();
    call.forgetFacts();
    if (call instanceof NodeCall remote) {
      remote.moved(mayHaveRun);
    } else {
      lost(call, false, mayHaveRun, failure.getMessage(), endOfWait());
    }
    return true;
  }

  /** Runs a call of another node. */
  private void receive(NodeCall call) {
    if (router.isClosed() && !decides()) { // this host is stopping, and has handed over
      call.notHere(null);
    } else if (!router.callHere(call)) {
      String name = call.target().name();
      String at = placeOf(name).orElse(null);
      if (at != null && !at.equals(call.from())) {
        call.notHere(at);
      } else if (knowsMissing(name)) {
        call.fail(Router.notFound(call, places.missing(name)));
      } else if (leadership.isElected()) { // in a moment, or another host does
        await(call, false, false, endOfWait());
      } else {
        call.notHere(null);
      }
    }
  }

  @Override
  public Optional<String> placeOf(String name) {
    return places.find(name);
  }

  @Override
  public void call(Call call) {
    String name = call.target().name();
    Optional<String> at = placeOf(name);
    if (at.isPresent()) {
      link.forward(at.get(), call, new Attempt(call, at.get(), false, false, endOfWait()));
    } else if (knowsMissing(name) || ObjectPlaces.saysNode(name)) {
      call.fail(Router.notFound(call, places.missing(name)));
    } else if (decides()) {
      await(call, false, false, endOfWait());
    } else {
      toOwner(call, false, false, endOfWait());
    }
  }

  @Override
  public void callOwner(Call call) {
    toOwner(call, true, false, endOfWait());
  }

  /** Asks the owner's directory, again if the owner changes. */
  Future<Value> askOwner(String topic, Value... arguments) {
    Question call = new Question(topic, arguments);
    callOwner(call);
    return call.answer();
  }

  /**
   * @param repeats whether the call may run twice
   * @param mayHaveRun whether a former owner may have run it
   * @param untilMs how long it waits for an owner
   */
  private void toOwner(Call call, boolean repeats, boolean mayHaveRun, long untilMs) {
    String now = leadership.leader();
    if (now == null) {
      await(call, repeats, mayHaveRun, untilMs);
    } else if (!now.equals(nodeId)) {
      link.forward(now, call, new Attempt(call, now, true, repeats, untilMs));
    } else if (!link.answerHere(call)) {
      router.call(call);
    }
  }

  /** Until when a call waits for an owner if it begins to now. */
  private long endOfWait() {
    return clock.nowMs() + LONGEST_WAIT_MS;
  }

  /** The call goes on when there is an owner, at the latest with the next {@link #check}. */
  private void await(Call call, boolean repeats, boolean mayHaveRun, long untilMs) {
    Waiting next = new Waiting(call, repeats, mayHaveRun, untilMs);
    if (closed) {
      giveUp(next);
      return;
    }
    waiting.add(next);
    call.onCancel(() -> call.fail(new Cancelled(call + " was cancelled while it waited for a host")));
  }

  /** This node will not send the call on. If it came from another node, that one can. */
  private void giveUp(Waiting each) {
    if (closed && each.call instanceof NodeCall remote) {
      remote.moved(each.mayHaveRun);
    } else {
      each.call.fail(each.mayHaveRun
          ? new Unknown(each.call + " may have run: its host was lost, and " + whyNoOwner() + ". Look at the object "
              + "before you call again")
          : new Unavailable(each.call + " did not run: " + whyNoOwner()));
    }
  }

  private void giveUpAll() {
    for (Waiting next = waiting.poll(); next != null; next = waiting.poll()) {
      giveUp(next);
    }
  }

  /** A host has lost the call. It goes to the next owner if that does no harm. */
  private void lost(Call call, boolean repeats, boolean mayHaveRun, String why, long untilMs) {
    if (!mayHaveRun || repeats) {
      await(call, repeats, mayHaveRun || call.isDoubtful(), untilMs);
    } else if (call.caller().repeatable()) {
      call.doubt();
      await(call, false, true, untilMs);
    } else {
      call.fail(new Unknown(why));
    }
  }

  /** A call at another node. */
  private final class Attempt implements RemoteNode.Fate {
    private final Call call;
    private final String node;
    private final boolean isForOwner;
    private final boolean repeats;
    private final long waitedUntilMs;
    private final long sentMs = clock.nowMs();

    /** @param waitedUntilMs how long the call would have waited for an owner */
    Attempt(Call call, String node, boolean isForOwner, boolean repeats, long waitedUntilMs) {
      this.call = call;
      this.node = node;
      this.isForOwner = isForOwner;
      this.repeats = repeats;
      this.waitedUntilMs = waitedUntilMs;
    }

    /**
     * A host that has stopped returns each call at once, also if its goodbye was lost. That is no new wait, or the call
     * would go back and forth for ever.
     */
    private long untilMs() {
      return clock.nowMs() - sentMs < FAREWELL_MS ? waitedUntilMs : endOfWait();
    }

    @Override
    public boolean isForOwner() {
      return isForOwner;
    }

    @Override
    public boolean mayRepeat() {
      return repeats || call.caller().repeatable();
    }

    @Override
    public void notHere(String at) {
      String name = call.target().name();
      if (at != null && !at.equals(nodeId)) {
        if (!decides()) { // the owner knows better
          places.remember(name, at);
        }
        link.forward(at, call, new Attempt(call, at, false, repeats, untilMs()));
      } else {
        forget(name);
        await(call, repeats, false, untilMs());
      }
    }

    @Override
    public void lost(boolean mayHaveRun, String why) {
      forget(call.target().name());
      if (mayHaveRun && !isForOwner) { // nobody else has the object, so nobody knows the answer
        call.fail(new Unknown(why));
      } else {
        ClusterDirectory.this.lost(call, repeats, mayHaveRun, why, untilMs());
      }
    }

    private void forget(String name) {
      if (!isForOwner && !decides()) {
        places.forget(name, node);
      }
    }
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
    return nodes.others();
  }

  @Override
  public List<String> otherHosts() {
    return nodes.otherHosts();
  }

  /** The nodes, voters and so on; for {@code holdfast cluster}. */
  ClusterNodes nodes() {
    return nodes;
  }

  /** The owner's node; empty while there is none that this node can reach. */
  Optional<String> reachableOwner() {
    if (latestOwner == null && !cutOff) { // the owner has not heard of this node yet, but others may know it
      return nodes.claimant();
    }
    return cutOff || group != null && group.isVoter() && !group.hasOwner() ? Optional.empty()
        : Optional.ofNullable(leadership.leader());
  }

  @Override
  public Optional<ClusterControl> control() {
    return control;
  }

  // ---------------------------------------------------------------- names of objects in memory

  @Override
  public Future<String> claim(String name, Runnable reserve) {
    if (!decides()) {
      return askOwner(CLAIM, Value.of(name)).map(got -> {
        if (text(got).equals(nodeId)) {
          reserve.run();
        }
        return text(got);
      });
    }
    return Future.succeededFuture(places.reserve(name, reserve));
  }

  private Future<Value> claimed(String from, String name) {
    return decides() ? objects.whenGone(name).map(gone -> Value.of(places.claim(name, from, objects::has)))
        : Future.failedFuture(NodeLink.ELSEWHERE);
  }

  @Override
  public Future<Void> release(String name) {
    if (Names.isAnonymous(name) || decides()) {
      return Future.succeededFuture();
    }
    return askOwner(RELEASE, Value.of(name)).mapEmpty();
  }

  @Override
  public Future<Void> close() {
    closed = true;
    check.stop();
    ready.tryFail(new Unavailable("this host has left the cluster"));
    giveUpAll();
    return nodes.close().compose(done -> link.close()).onComplete(done -> giveUpAll());
  }
}
