package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Broken;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Question;
import io.holdfast.host.link.RemoteNode;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.LocalObject;
import io.holdfast.host.objects.ObjectPlaces;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.model.Call;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.transaction.InnerCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Sends calls and messages to the leader of a partition, and sends them again if need be. When the leader
 * changes, a call that is under way goes on at the next one if it has not run, or if a second run does no harm: the log
 * has the answers of calls with a request id or an idempotency key. Any other fails with {@code Unknown}. Only the node
 * at which a call has entered does this; the others return the call to it.
 *
 * <p>A call that cannot go on waits in the queue of its object, for a {@link Reason}. Callable from any thread, unless
 * a method says otherwise. Any thread may add a call to a queue, but only the core's thread takes one out.
 */
final class Forwarder {
  /** How long a former leader has to say which of its calls have not run. */
  private static final long FAREWELL_MS = 1_000;
  /** How long a call waits for the next leader, unless its deadline is earlier. */
  private static final long LONGEST_WAIT_MS = 30_000;
  /** How long calls wait for earlier ones to come back from the node that had their object. It may be paused. */
  private static final long LONGEST_MOVE_MS = 5_000;
  private static final long MOVE_POLL_MS = 1;
  private static final long RETRY_MS = 50;
  private static final long INSIST_MS = 500;
  /** One more is refused, unless it may have run or is a {@link Question}. */
  private static final int MOST_WAITING = 100_000;

  private enum Reason {
    LEADER, // there is none, or earlier calls wait for one; new calls for the leader queue up behind this one
    PLACE, // it is not known yet where the object is
    MOVE // the object has moved, and the calls that were sent to its old node come back one by one
  }

  /** Exists while calls of an object wait, or would have to. Changed under the forwarder's lock. */
  private static final class ObjectQueue {
    final Set<Trip> calls = new HashSet<>();
    volatile int stalled; // how many wait for a leader or a place; each counts until it has taken its next step
    volatile Future<?> move; // null unless the object moves, which takes at least until this is complete
    volatile boolean hasReturns; // calls that were sent before its latest move come back
  }

  private final Leadership leadership;
  private final NodeLink link;
  private final ObjectPlaces places;
  private final Scheduler clock;
  private final Layouts layouts;
  private final Consumer<Call> here;
  private final Supplier<String> whyNoLeader;
  private final Peers peers;
  private final LocalParts local;
  private final AtomicLong trips = new AtomicLong();
  private final Map<String, ObjectQueue> queues = new ConcurrentHashMap<>();
  /** While it is not 0, new calls for the leader queue up, so that they do not overtake those that wait. */
  private final AtomicInteger ahead = new AtomicInteger();
  private int waiting; // for a leader or a place, of the calls that the core's thread has seen
  private boolean isSendingOn; // the calls that have waited for a leader or a place
  private ObjectQueue following; // whose calls are being sent after their object
  private Trip rerouted; // whose call this node is routing anew
  private volatile boolean isChangingPlace;
  private boolean willRetry;
  private int holds;

  /** @param here has this node route a call anew */
  Forwarder(Leadership leadership, NodeLink link, ObjectPlaces places, Scheduler clock, Layouts layouts,
      Consumer<Call> here, Supplier<String> whyNoLeader, Peers peers, LocalParts local) {
    this.layouts = layouts;
    this.leadership = leadership;
    this.link = link;
    this.places = places;
    this.clock = clock;
    this.here = here;
    this.whyNoLeader = whyNoLeader;
    this.peers = peers;
    this.local = local;
  }

  // ---------------------------------------------------------------- sending

  /** For a call of an object whose place is not known. */
  void toLeader(Call call) {
    new Trip(call).begin();
    if (places.find(call.target().name()).isPresent()) { // it has become known in this instant
      moved(call.target().name());
    }
  }

  /** Sends the call to the node that has its object in memory. */
  void toNode(String node, Call call) {
    String name = call.target().name();
    if (isStalled(name) && !peers.hasElections() && !(clock.isCurrent() && isSendingOn)) {
      new Trip(call).await(Reason.LEADER); // behind those that were made while its place was unknown
      return;
    } else if (isChangingPlace && !clock.isCurrent() || awaitsReturns(name)) { // since the router has asked
      new Trip(call).await(Reason.MOVE);
      return;
    }
    new Trip(call).send(node, false);
    if (!Names.isAnonymous(name) && !node.equals(places.find(name).orElse(null))) { // it has moved in this instant
      moved(name);
    }
  }

  /** See {@link Directory#holdsBack}. */
  boolean holdsBack(Call call) {
    return isMoving(call.target().name()) && new Trip(call).await(Reason.MOVE);
  }

  /**
   * Runs the code that notes a new place, and then holds back the object's calls. Another thread could see that place
   * in between, so its call waits, too. On the core's thread.
   */
  void changePlace(Runnable change) {
    boolean before = isChangingPlace;
    isChangingPlace = true;
    try {
      change.run();
    } finally {
      isChangingPlace = before;
    }
  }

  /** The object has come to the node that {@link ObjectPlaces} names. New calls must not overtake earlier ones. */
  void moved(String name) {
    if (!name.isEmpty() && hasEarlierCalls(name)) {
      synchronized (this) {
        queues.computeIfAbsent(name, first -> new ObjectQueue()).hasReturns = true;
        moves(name, Future.succeededFuture());
      }
    }
  }

  /** Lets the calls of the object wait until the future is complete, and all earlier ones have come back. */
  synchronized void moves(String name, Future<?> until) {
    ObjectQueue queue = queues.computeIfAbsent(name, first -> new ObjectQueue());
    if (queue.move == null) {
      long untilMs = clock.nowMs() + LONGEST_MOVE_MS;
      clock.run(() -> followMove(name, queue, untilMs));
    }
    queue.move = queue.move == null || !until.isComplete() ? until : queue.move;
  }

  /** See {@link MoveRoutes#departed}. The calls that the object returns were made before any that enter from now on. */
  Future<?> departed(String name, String to, Function<Consumer<Call>, Future<?>> end) {
    Promise<Void> returned = Promise.promise();
    moves(name, returned.future());
    places.moved(name, leadership.nodeId(), to);
    return end.apply(call -> {
      if (call instanceof NodeCall remote) {
        remote.notHere(to);
        return;
      }
      Trip trip = new Trip(call);
      trip.number += Long.MIN_VALUE;
      trip.await(Reason.MOVE);
    }).onComplete(over -> returned.complete());
  }

  /** Routes the call again in a moment: this node leads, or is about to, and does not know all objects yet. */
  void postpone(Call call) {
    new Trip(call).await(Reason.PLACE);
  }

  /** The object is here, but this node has not {@link #tryTake taken} the call. */
  void queueUp(Call call) {
    new Trip(call).await(Reason.LEADER);
  }

  /** Has the leader run a call that may run twice. @param name decides its partition; null for this one */
  Future<Value> ask(String name, PromisedCall call) {
    new Trip(call, name, true).begin();
    return call.answer();
  }

  /** Asks the leader what it {@link #answerAsLeader answers}. */
  <A> Future<A> ask(Message<A> message) {
    Question<A> question = new Question<>(leadership.partition(), message);
    Future<A> reply = question.reply();
    ask(null, question);
    return reply;
  }

  /** See {@link Messenger#insist}: for messages to one node, which no other can take in its place. */
  <T> Future<T> insist(Supplier<Future<T>> attempt, Predicate<Throwable> again) {
    return attempt.get().recover(failure -> insistAfter(failure, attempt, again));
  }

  /** The same, when the first attempt has failed. */
  <T> Future<T> insistAfter(Throwable failure, Supplier<Future<T>> attempt, Predicate<Throwable> again) {
    return Future.future(later -> clock.after(INSIST_MS, () ->
        (leadership.role() instanceof Role.Stopped || !again.test(failure) ? Future.<T>failedFuture(failure)
            : insist(attempt, again)).onComplete(later)));
  }

  // ---------------------------------------------------------------- running here, in a term that may end

  /** See {@link Directory#tryTake}. */
  boolean tryTake(Call call) {
    if (call instanceof InnerCall) { // its outermost call was taken, and is the one that goes on
      return true;
    }
    Term term = leadership.serving();
    if (term == null || mustQueue() && !(call instanceof NodeCall)) {
      return false;
    }
    call.rescuedBy((failed, refusal) -> {
      HoldfastException failure = failed.asTold(refusal);
      return (endedWith(term, failure) || failed instanceof NodeCall && endedByStop(failure))
          && rescue(failed, failure);
    });
    return true;
  }

  /** Ask it after the role: it is true before that changes. */
  private boolean mustQueue() {
    return ahead.get() > 0 && !(clock.isCurrent() && isSendingOn);
  }

  /**
   * Answers messages while this node keeps the sessions. A former leader must not deny what it has forgotten. Nor may
   * it agree late: its own node has told the next leader all that it knew.
   */
  <M extends Message<A>, A> void answerAsLeader(Class<M> kind, Message.Handler<M, A> handler) {
    link.answer(leadership.partition(), kind, (from, message) -> {
      Term term = leadership.keeping();
      if (term == null) {
        return Future.failedFuture(NodeLink.ELSEWHERE);
      }
      Future<A> answer = handler.answer(from, message);
      return clock.here(answer).transform(done -> leadership.role().term() != term || endedWith(term, done.cause())
          || endedByStop(done.cause()) && !leadership.nodeId().equals(from)
          ? Future.failedFuture(NodeLink.ELSEWHERE) : answer);
    });
  }

  /** See {@link Directory#inAnyTerm}. The next attempt asks the next leader, even if that is this node again. */
  <T> Future<T> inAnyTerm(Supplier<Future<T>> attempt) {
    Term term = leadership.keeping();
    return attempt.get().recover(first -> term == null || !endedWith(term, first) ? Future.failedFuture(first)
        : inAnyTerm(attempt).recover(next -> Future.failedFuture(
            !(first instanceof Unknown && next instanceof Unavailable) ? next
                : next == NodeLink.ELSEWHERE ? NodeLink.DEPOSED : first)));
  }

  private static boolean endedWith(Term term, Throwable failure) {
    return term.isOver() && (failure instanceof Unavailable || failure instanceof Unknown || failure instanceof Broken);
  }

  /** A host may stop in its term: its hand-over has failed, or it was elected again. Other hosts' calls outlive it. */
  private boolean endedByStop(Throwable failure) {
    return (failure instanceof Unavailable || failure instanceof Unknown) && local.router().isClosed();
  }

  private boolean rescue(Call call, HoldfastException failure) {
    boolean mayHaveRun = failure instanceof Unknown || call.madeFacts();
    call.forgetFacts();
    new Trip(call).again(mayHaveRun, failure.getMessage());
    return true;
  }

  // ---------------------------------------------------------------- the queues

  private synchronized void add(Trip trip, Reason why) {
    String name = trip.call.target().name();
    queues.computeIfAbsent(name, first -> new ObjectQueue()).calls.add(trip);
    count(name, why, 1);
    trip.reason = why;
    if (why == Reason.MOVE) {
      moves(name, Future.succeededFuture()); // the move may have ended in this instant
    }
  }

  private synchronized void remove(Trip trip) {
    queues.get(trip.call.target().name()).calls.remove(trip);
    trip.reason = null;
  }

  private synchronized void count(String name, Reason why, int change) {
    if (why != Reason.MOVE) {
      ahead.addAndGet(why == Reason.LEADER ? change : 0);
      queues.get(name).stalled += change;
      endIfUnused(name);
    }
  }

  private synchronized void endIfUnused(String name) {
    queues.computeIfPresent(name, (same, queue) -> queue.stalled == 0 && queue.move == null ? null : queue);
  }

  private synchronized List<Trip> inOrderOfEntry(Collection<ObjectQueue> from, Predicate<Trip> which) {
    return from.stream().flatMap(queue -> queue.calls.stream()).filter(which)
        .sorted(Comparator.comparingLong(trip -> trip.number)).toList();
  }

  private boolean isStalled(String name) {
    ObjectQueue queue = queues.get(name);
    return queue != null && queue.stalled > 0;
  }

  /** False for the thread that is sending the object's calls after it. */
  private boolean isMoving(String name) {
    ObjectQueue queue = queues.isEmpty() ? null : queues.get(name);
    return queue != null && queue.move != null && !(queue == following && clock.isCurrent());
  }

  private boolean awaitsReturns(String name) {
    ObjectQueue queue = queues.isEmpty() ? null : queues.get(name);
    return queue != null && queue.hasReturns && isMoving(name);
  }

  /** Whether calls of the object wait for a leader or a place, or are at a node that no longer has it. */
  private boolean hasEarlierCalls(String name) {
    String place = local.objects().has(name) ? null : places.find(name).orElseGet(leadership::leader);
    return isStalled(name) || link.hasCallsElsewhere(name, place);
  }

  // ---------------------------------------------------------------- waiting; on the core's thread

  /** This node was elected: what the last leader still answers does not count, and is asked again. */
  void recall() {
    recall(leadership.nodeId(), false);
  }

  /** Without a log, a former leader keeps its objects, and returns by itself what only a leader can answer. */
  private void recall(String leader, boolean all) {
    if (peers.hasElections()) {
      link.leaderIs(leadership.partition(), leader, all);
    }
  }

  /** Changes the role. If that node leads then, all calls go there that wait or that others have not answered. */
  void changeLeader(String node, Runnable changeRole) {
    ahead.incrementAndGet();
    changeRole.run();
    if (node.equals(leadership.leader())) {
      recall(node, false);
      clock.after(FAREWELL_MS, () -> {
        if (node.equals(leadership.leader())) {
          recall(node, true);
        }
      });
      retry();
    }
    ahead.decrementAndGet();
  }

  /** Changes the partitions of names. The calls that have waited for that go first. */
  void changeLayout(Runnable change) {
    ahead.incrementAndGet();
    change.run();
    retry();
    ahead.decrementAndGet();
  }

  /** Lets all calls wait for a while, so that earlier ones can join them that are on their way back from elsewhere. */
  void hold(long ms) {
    ahead.incrementAndGet();
    holds++;
    clock.after(ms, () -> {
      holds--;
      retry();
      ahead.decrementAndGet();
    });
  }

  /** Whether no call waits here. */
  boolean isIdle() {
    return queues.isEmpty();
  }

  /** Sends the calls on that wait for a leader or a place, or ends those that cannot wait any longer. */
  void retry() {
    Predicate<Trip> retries = trip -> trip.reason != Reason.MOVE;
    inOrderOfEntry(queues.values(), retries.and(Trip::isOver)).forEach(trip -> trip.leave(trip::giveUp));
    if (leadership.leader() != null && holds == 0) {
      sendOn(inOrderOfEntry(queues.values(), retries), null);
    }
  }

  /** Sends the calls after their object once all earlier ones have joined them. The move ends when none is left. */
  private void followMove(String name, ObjectQueue queue, long untilMs) {
    List<Trip> due;
    synchronized (this) {
      if (clock.nowMs() < untilMs && (!queue.move.isComplete() || hasEarlierCalls(name))) {
        clock.after(MOVE_POLL_MS, () -> followMove(name, queue, untilMs));
        return;
      }
      due = inOrderOfEntry(List.of(queue), trip -> trip.reason == Reason.MOVE);
      if (due.isEmpty()) {
        queue.move = null;
        endIfUnused(name);
        return;
      }
    }
    clock.run(() -> followMove(name, queue, untilMs)); // other threads may add calls meanwhile
    sendOn(due, queue);
  }

  /** @param moved the queue of these calls if they follow their object; else null */
  private void sendOn(List<Trip> due, ObjectQueue moved) {
    following = moved;
    isSendingOn = moved == null;
    try {
      inOrderOfTheirCallers(due).forEach(trip -> trip.leave(moved == null ? trip::begin : trip::follow));
    } finally {
      following = null;
      isSendingOn = false;
    }
  }

  /** Calls come back in any order. Those of one session take each other's places, so that their numbers ascend. */
  private static List<Trip> inOrderOfTheirCallers(Collection<Trip> waiting) {
    Map<String, Queue<Trip>> numbered = new HashMap<>();
    waiting.stream().filter(trip -> trip.call.caller().repeatable())
        .sorted(Comparator.comparingLong(trip -> trip.call.caller().callId()))
        .forEach(trip -> numbered.computeIfAbsent(trip.call.caller().session(), first -> new ArrayDeque<>()).add(trip));
    return waiting.stream().map(trip -> trip.call.caller().repeatable()
        ? numbered.get(trip.call.caller().session()).poll() : trip).toList();
  }

  /** @param isDue whether a leader may take the calls at once; else one has just returned them, or there is none */
  private void planRetry(boolean isDue) {
    Runnable planned = () -> {
      willRetry = false;
      retry();
      planRetry(false);
    };
    if (!willRetry && waiting > 0) {
      willRetry = true;
      if (isDue) {
        clock.run(planned);
      } else {
        clock.after(RETRY_MS, planned);
      }
    }
  }

  /** The way of one call, through all its attempts. */
  private final class Trip implements RemoteNode.Fate {
    private final Call call;
    private final String name; // decides its partition; null if that is this one
    private final boolean mayRunTwice;
    private long number; // ascends in the order in which the calls have entered
    private boolean mayHaveRun;
    private boolean hasFailed;
    private long untilMs = clock.nowMs() + LONGEST_WAIT_MS;
    private String node; // this and the rest: of the latest attempt
    private boolean isForLeader = true;
    private volatile Reason reason; // null unless it is in a queue
    private boolean isCounted; // among those that are waiting; on the core's thread
    private long sentMs = clock.nowMs();

    Trip(Call call) {
      this(call, call.target().name(), false);
    }

    Trip(Call call, String name, boolean mayRunTwice) {
      this.name = name;
      this.call = call;
      this.mayRunTwice = mayRunTwice;
      Trip before = rerouted;
      number = before != null && before.call == call ? before.number : trips.incrementAndGet();
      mayHaveRun = call.isDoubtful();
    }

    void begin() {
      String leader = leadership.leader();
      if (isMoving(call.target().name())) {
        await(Reason.MOVE);
      } else if (name != null && !layouts.isSettled(name)) {
        await(Reason.PLACE);
      } else if (name != null && layouts.current().partitionOf(name) != leadership.partition() || isInMemoryHere()) {
        routeAnew();
      } else if (leader == null || mustQueue()) {
        await(Reason.LEADER);
      } else if (!leader.equals(leadership.nodeId()) && !(call instanceof NodeCall)) {
        send(leader, true);
      } else if (call instanceof Question) {
        call.rescuedBy((failed, failure) -> failure == NodeLink.ELSEWHERE && await(Reason.LEADER));
        link.answerHere(call);
      } else {
        routeAnew();
      }
    }

    private void routeAnew() {
      rerouted = this;
      here.accept(call);
      rerouted = null;
    }

    /** It may have come here since this call began its way. */
    private boolean isInMemoryHere() {
      LocalObject entry = local.objects().entry(call.target().name());
      return entry != null && !entry.lasts;
    }

    /** Goes where the object is now. */
    void follow() {
      places.find(name).filter(at -> !isInMemoryHere()).ifPresentOrElse(at -> send(at, false), this::begin);
    }

    void send(String to, boolean toLeader) {
      node = to;
      isForLeader = toLeader;
      sentMs = clock.nowMs();
      link.forward(to, call, this);
    }

    @Override
    public boolean isForLeaderOf(int partition) {
      return isForLeader && partition == leadership.partition();
    }

    @Override
    public boolean mayRepeat() {
      return mayRunTwice || call.caller().repeatable() || call.idempotencyKey() != null;
    }

    @Override
    public void notHere(String at) {
      String object = call.target().name();
      boolean isHere = leadership.nodeId().equals(at);
      if (at == null || isHere && !isInMemoryHere() || peers.hasStopped(at)) {
        lost(false, "");
      } else {
        changePlace(() -> goTo(object, at, isHere));
      }
    }

    private void goTo(String object, String at, boolean isHere) {
      if (leadership.serving() == null && !isHere) { // the leader knows better
        places.remember(object, at);
      }
      moved(object);
      if (isMoving(object)) {
        await(Reason.MOVE);
      } else if (isHere) {
        routeAnew();
      } else {
        send(at, false);
      }
    }

    @Override
    public void lost(boolean thisTime, String why) {
      if (!isForLeader && leadership.serving() == null) {
        places.forget(call.target().name(), node);
      }
      // Nobody else has the object and knows the answer, unless its node has handed it over.
      if (thisTime && !isForLeader && (peers.hasElections() || !peers.hasStopped(node))) {
        call.fail(new Unknown(why));
      } else {
        again(thisTime, why);
      }
    }

    /** @param thisTime whether the latest attempt may have run */
    void again(boolean thisTime, String why) {
      if (call instanceof NodeCall remote) {
        remote.moved(thisTime);
        return;
      } else if (thisTime && !mayRepeat()) {
        call.fail(new Unknown(why));
        return;
      } else if (thisTime && !mayRunTwice) {
        call.doubt();
      }
      mayHaveRun |= thisTime;
      hasFailed = true;
      // A host that has stopped returns each call at once. That is no new wait, or the call would travel for ever.
      untilMs = clock.nowMs() - sentMs < FAREWELL_MS ? untilMs : clock.nowMs() + LONGEST_WAIT_MS;
      await(isForLeader ? Reason.LEADER : Reason.PLACE);
      if (!isForLeader && !peers.hasElections()) {
        moved(call.target().name());
      }
    }

    /** Returns true, for a {@link Call.Rescue}. */
    boolean await(Reason why) {
      add(this, why);
      if (clock.isCurrent()) {
        limitWait();
      } else {
        clock.run(this::limitWait);
      }
      return true;
    }

    /** A move has its own limit, and leaves the deadline and a cancellation to the object's new node. */
    private void limitWait() {
      Reason why = reason;
      if (why == null || why == Reason.MOVE || isCounted) { // a retry may have taken it before this task
        return;
      }
      isCounted = true;
      waiting++;
      if (isOver()) {
        leave(this::giveUp);
      } else if (waiting > MOST_WAITING && !mayHaveRun && !(call instanceof Question)) {
        leave(() -> call.fail(new Unavailable(call + " did not run: " + MOST_WAITING + " calls of this node wait for "
            + "a leader, the limit; try again later")));
      } else {
        planRetry(why == Reason.LEADER && !hasFailed && leadership.leader() != null && holds == 0);
        call.onCancel(() -> clock.run(this::cancel));
      }
    }

    private void cancel() {
      if (isCounted) {
        leave(() -> fail(new Cancelled(call + " was cancelled while it waited for a host"), "it was cancelled"));
      }
    }

    /** Ends its wait and takes the next step, unless that has happened. */
    void leave(Runnable next) {
      Reason before = reason;
      if (before != null) {
        remove(this);
        waiting -= isCounted ? 1 : 0;
        isCounted = false;
        try {
          next.run();
        } finally { // else one defect would have all later calls queue up
          count(call.target().name(), before, -1);
        }
      }
    }

    boolean isOver() {
      return leadership.role() instanceof Role.Stopped || clock.nowMs() > Math.min(untilMs, call.deadlineMs());
    }

    void giveUp() {
      String why = name == null || layouts.isSettled(name) ? whyNoLeader.get()
          : "partition 0 has not decided yet where '" + name + "' belongs; 'holdfast cluster status' says why";
      if (clock.nowMs() > call.deadlineMs()) {
        fail(new Timeout("the deadline of " + call + " passed while it waited for a leader: " + why), why);
      } else {
        fail(new Unavailable(call + " did not run: " + why), why);
      }
    }

    private void fail(HoldfastException ifItDidNotRun, String why) {
      if (call instanceof NodeCall remote) { // only its own node knows whether an earlier leader may have run it
        remote.moved(false);
      } else {
        call.fail(!mayHaveRun ? ifItDidNotRun : new Unknown(call + " may have run: its host was lost, and " + why
            + ". Look at the object before you call again"));
      }
    }
  }
}
