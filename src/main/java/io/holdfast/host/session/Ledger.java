package io.holdfast.host.session;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.Session.Borrowed;
import io.holdfast.host.session.Session.Ending;
import io.holdfast.host.session.SessionMessages.DeliveredMessages;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.call.Sender;
import io.holdfast.object.BusCall;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The sessions that one group of objects knows: the durable objects of a partition in one term, or the objects in the
 * memory of a node. Partition 0 decides which sessions live ({@link Leases}). All other ledgers borrow them, and ask.
 * Each ledger stores an end before its objects, or anybody else, hear of it.
 *
 * <p><b>Threads.</b> Only the core's thread changes the state of a session, or removes one. Messages, timers and
 * completed writes arrive there, and entrances post their events there. Calls and objects use a ledger on any thread,
 * without a lock: they read a state, add a session, raise its floor, or enlist. Two of these race with an end. Both
 * sides write first and read then, so one sees the other: a call raises the floor and is refused, or the end has that
 * floor; an object is refused, or is told. The thread of the log opens and discards a ledger, and touches no session
 * that others can see. The objects of a past term keep their ledger, whose journal refuses everything.
 */
@ApiStatus.Internal
public final class Ledger implements SessionLedger {
  /** In place of a partition, for the ledger of a node. */
  static final int MEMORY = -1;
  private static final long LOOK_AT_DISK_MS = 100;

  /** What a ledger needs of the others of its node. */
  interface Node {
    /** The session in the ledger of the node, and in that of partition 0 if that is here. */
    List<Session> copies(String id);

    /** Asks partition 0 about these sessions, and gives the ledger the answers. */
    Future<?> ask(Ledger ledger, List<String> ids);

    /** See {@link SessionLedger#endEverywhere}. */
    Future<Long> endEverywhere(String id, long floor);

    /** @param inPartition null unless a partition asks that has the session */
    Client client(String id, Session inPartition);

    void ended(Session session);
  }

  private final int partition;
  private final Node node;
  private final Messenger messenger;
  private final Scheduler clock;
  private final IdBatches questions;
  private final DelayedCalls delayed;
  private final Map<String, Session> sessions = new ConcurrentHashMap<>();
  private final Promise<Void> restored = Promise.promise();
  private final Promise<Void> reachable = Promise.promise();
  private volatile SessionRegistry registry = new SessionRegistry();
  private volatile Journal journal; // null until its term begins
  private volatile long beganMs;
  private volatile boolean isOpen;
  private volatile int ending;

  Ledger(int partition, Node node, Messenger messenger, Scheduler clock) {
    this.partition = partition;
    this.node = node;
    this.messenger = messenger;
    this.clock = clock;
    questions = new IdBatches(clock, ids -> node.ask(this, ids));
    // Partition 0 only waits for the core's thread: the message that opens a session has come before its first call.
    delayed = new DelayedCalls(clock,
        id -> partition == MEMORY && borrow(id) == null ? questions.add(id) : Future.succeededFuture());
  }

  // ---------------------------------------------------------------- its term

  /** Takes over the sessions of the log. Those without a lease have ended with a host that is alone. */
  void open(SessionRegistry ofLog, Journal ofTerm) {
    assert journal == null : clock.defect("a ledger has one term");
    registry = ofLog;
    journal = ofTerm;
    beganMs = clock.nowMs();
    ofLog.all().forEach(opened -> findOrAdd(opened.session()).describe(opened, ClientInfo.NONE, 1));
    if (!messenger.isAlone()) {
      ofLog.known().forEach(id -> findOrAdd(id).isInLog());
    }
    all().forEach(session -> session.advanceFloor(ofLog.floor(session.id())));
    isOpen = true;
  }

  /** Objects from the journal enlist one after the other. @param all completes when the last one has */
  public void restoring(Future<?> all) {
    all.<Void>mapEmpty().onComplete(restored);
  }

  /** Leases run when this has completed. */
  void reachableWhen(Future<Void> clientsCanResume) {
    clientsCanResume.onComplete(reachable);
  }

  void discard() {
    isOpen = false;
  }

  boolean isOpen() {
    return isOpen;
  }

  int partition() {
    return partition;
  }

  /** What its log says of sessions. */
  public SessionRegistry registry() {
    return registry;
  }

  // ---------------------------------------------------------------- its sessions

  /** Null if it has none of this id. */
  Session find(String id) {
    return sessions.get(id);
  }

  public Stream<Session> all() {
    return sessions.values().stream();
  }

  /** Of the sessions that have not ended, and of which the log may know. */
  public Map<String, Long> floorsInLog() {
    Map<String, Long> floors = new TreeMap<>();
    for (Session session : sessions.values()) {
      if ((session.leaseMs() > 0 || session.mayBeInLog()) && !registry().hasEnded(session.id())) {
        floors.put(session.id(), session.floor());
      }
    }
    return floors;
  }

  /** Without those that are ending: on a full disk, they would keep all other clients out. */
  int size() {
    return sessions.size() - ending;
  }

  void add(Session opened) {
    Session before = sessions.put(opened.id(), opened);
    assert before == null : clock.defect("two sessions have the same id");
  }

  /** Finds a session of which partition 0 has said that it lives, or adds it. */
  Session findOrAdd(String id) {
    return sessions.computeIfAbsent(id, first -> new Session(id, clock));
  }

  /** Finds the session, or adds it if no call has to wait for partition 0's word. Otherwise null. */
  Session borrow(String id) {
    Session session = sessions.get(id);
    if (session == null && trusts(id)) {
      session = sessions.computeIfAbsent(id, first -> registry.hasEnded(id) ? null : new Session(id, clock));
      if (partition != 0) {
        askAbout(id);
      }
    }
    return session;
  }

  /**
   * A further partition trusts the node at which a call has entered. Partition 0 trusts only its own node, and only
   * about a session of this term, whose opening is on its way: an older one may have ended long ago.
   */
  private boolean trusts(String id) {
    return partition > 0 || node.copies(id).stream().anyMatch(copy -> partition == MEMORY
        || copy.attachment() != null && copy.openedMs() >= beganMs);
  }

  void askAbout(String id) {
    assert partition != 0 : clock.defect("partition 0 has nobody to ask");
    questions.add(id);
  }

  /** As {@link #askAbout}. Completes when this ledger has the answers. */
  Future<?> learnOf(List<String> ids) {
    return Future.all(ids.stream().map(questions::add).distinct().toList());
  }

  void askAbout(Predicate<Session> which) {
    all().filter(session -> session.state() instanceof Borrowed && which.test(session))
        .forEach(session -> askAbout(session.id()));
  }

  /** Partition 0 says so. A node with a connection knows better. */
  void presence(String id, boolean isAway) {
    Session session = sessions.get(id);
    if (session != null && session.state() instanceof Borrowed) {
      session.become(new Borrowed(isAway));
    }
  }

  /** Takes in what the session has confirmed to other objects of this node. */
  void catchUp(Session session) {
    node.copies(session.id()).stream().filter(copy -> copy != session)
        .forEach(copy -> session.learn(copy.floor(), copy.lastCallMs()));
  }

  /** See {@link Ledgers#sweep}. */
  void sweep() {
    long nowMs = clock.nowMs();
    for (Session session : sessions.values()) {
      catchUp(session);
      session.sweep(nowMs);
    }
  }

  Future<Boolean> settle(String id, String operation, List<Value> calls) {
    Session session = sessions.get(id);
    return session == null ? Future.succeededFuture(false)
        : restored.future().compose(awake -> session.settle(operation, calls));
  }

  // ---------------------------------------------------------------- what it stores

  /**
   * A session without a lease ends with its connection, so it need not be kept. If the disk is full, the client need
   * not wait either: it can read. Whatever it changes is kept after its session, and confirmed only then.
   */
  Future<Void> keep(SessionOpened opened) {
    assert partition == 0 : clock.defect("only partition 0 opens sessions");
    if (opened.leaseMs() == 0) {
      return Future.succeededFuture();
    }
    registry.opened(opened); // before the journal: later snapshots must contain it
    Promise<Void> keptOrStuck = Promise.promise();
    append(opened).onSuccess(keptOrStuck::tryComplete).onFailure(keptOrStuck::tryFail);
    waitUnlessStuck(keptOrStuck);
    return keptOrStuck.future();
  }

  private void waitUnlessStuck(Promise<Void> kept) {
    if (journal.isStuck()) {
      kept.tryComplete();
    } else if (!kept.future().isComplete()) {
      clock.after(LOOK_AT_DISK_MS, () -> waitUnlessStuck(kept));
    }
  }

  /**
   * Ends the session here, whether this ledger has it or not. If the term ends first, nobody hears of it: this leader
   * may have been paused, and the client may have gone on at the next one long ago.
   *
   * @return the highest floor that this ledger knows of it, when the end is durable
   */
  Future<Long> end(String id, long floor) {
    assert clock.isCurrent() : clock.defect("only the core's thread may end a session");
    registry.ended(id, floor); // first: from now on it is not borrowed, and snapshots have its end
    Session session = sessions.compute(id, (same, found) -> found); // waits for one that is being added
    if (session != null) {
      beginEnd(session);
      catchUp(session);
      registry.advance(id, session.floor());
    }
    long last = registry.floor(id);
    return keepEnd(id, session, last).andThen(kept -> {
      if (session != null && (kept.succeeded() || messenger.isAlone()) && sessions.remove(id, session)) {
        ending--;
        node.ended(session);
        session.advanceFloor(last);
        session.become(new Session.Ended());
      }
    }).map(last);
  }

  void beginEnd(Session session) {
    if (!session.hasEnded()) {
      session.become(new Ending());
      ending++;
    }
  }

  /** No restart of a single host brings back a session without a lease, but the next leader would wait for its node. */
  private Future<Void> keepEnd(String id, Session session, long floor) {
    if (messenger.partitions() > 1) { // the others may hear of the end from the next leader
      append(new SessionFloor(id, floor));
    } else if (session != null && session.leaseMs() == 0 && (messenger.isAlone() || !session.mayBeInLog())) {
      return Future.succeededFuture();
    }
    return append(new SessionEnded(id));
  }

  public Future<Void> keepFloor(Sender.Outbox outbox, long floor) {
    return keepDelivered(outbox, new DeliveredMessages(floor, List.of(), true)).mapEmpty();
  }

  /** Returns false if the answers of some delivered messages have to stay. */
  public Future<Boolean> keepDelivered(Sender.Outbox outbox, DeliveredMessages messages) {
    SessionFloor all = new SessionFloor(outbox.session(), messages.floor(), messages.waiting());
    registry.advance(all);
    return append(all).map(messages.isComplete());
  }

  /** Learns what clients have confirmed to other partitions. On the core's thread. */
  public Future<?> learnFloors() {
    all().forEach(this::catchUp);
    return partition == 0 ? Future.succeededFuture() : Future.join(all().map(Session::id).map(questions::add).toList());
  }

  /**
   * Asks the other partitions which answers their actors have received, and stores that. By themselves they tell it
   * only at their next sweep, and not at all if their leader changes first.
   *
   * @return the partitions for which {@link #keepDelivered} has returned false
   */
  public Future<List<Integer>> fetchOutboxFloors() {
    return Future.all(IntStream.range(0, messenger.partitions()).filter(other -> other != partition)
        .mapToObj(other -> messenger.askLeader(other, new SessionMessages.AskOutboxFloor()).compose(
            messages -> keepDelivered(new Sender.OtherOutbox(other), messages).map(isAll -> isAll ? null : other),
            e -> Future.failedFuture(new Unavailable(
                "partition " + other + " has not said which answers it still needs: " + e.getMessage()))))
        .toList()).map(all -> all.<Integer>list().stream().filter(Objects::nonNull).toList());
  }

  /** Stores which answers clients have received, so that followers can forget them, too. */
  public Future<?> keepFloorsOfClients() {
    return messenger.isAlone() ? Future.succeededFuture() : Future.all(floorsInLog().entrySet().stream()
        .map(floor -> append(new SessionFloor(floor.getKey(), floor.getValue()))).toList());
  }

  /** Whether this call has dropped its object before. */
  public boolean hasDropped(Caller caller) {
    return registry.drops(caller.session()).contains(caller.callId());
  }

  /** Completes when that is durable. A log without partitions has no record for that: wait for the object's end. */
  public Future<Void> whenDropIsKept(Caller caller) {
    return messenger.partitions() > 1 ? append(new SessionFloor(caller.session(), caller.firstOpen()))
        : Future.succeededFuture();
  }

  private Future<Void> append(JournalRecord record) {
    assert clock.isCurrent() || record instanceof SessionFloor : clock.defect("an opening could follow its end");
    return clock.here(journal.append(record, Runnable::run));
  }

  // ---------------------------------------------------------------- calls

  @Override
  public void admit(Call call, Runnable next) {
    if (!(call.sender() instanceof Sender.Client)) {
      next.run();
      return;
    }
    String id = call.caller().session();
    Session session = borrow(id);
    if (session != null && !delayed.has(id)) {
      admit(session, call, next);
    } else if (!delayed.add(id, failure -> admitLate(sessions.get(id), call, next, failure))) {
      call.fail(new Unavailable(call + " did not run: " + DelayedCalls.MOST + " calls wait until this host knows their "
          + "sessions, the limit; try again later"));
    }
  }

  private void admit(Session session, Call call, Runnable next) {
    session.advanceFloor(call.caller().firstOpen());
    if (session.hasEnded()) {
      call.fail(ended());
      return;
    } else if (call instanceof BusCall || call instanceof NodeCall) { // no connection of this node has counted it
      session.called();
    } else {
      session.heard();
    }
    next.run();
  }

  private void admitLate(Session session, Call call, Runnable next, Throwable failureToAsk) {
    if (session != null) {
      admit(session, call, next);
    } else if (failureToAsk != null) {
      call.fail(HoldfastException.ofCallNotMade(failureToAsk));
    } else if (isOpen && messenger.leads(0)) { // its node hears it first, so that the client is disconnected
      messenger.ask(call instanceof NodeCall remote ? remote.from() : messenger.nodeId(),
          new SessionMessages.Ended(call.caller().session(), 0)).onComplete(told -> call.fail(ended()));
    } else if (partition == 0) { // the next leader may know it
      messenger.call(call);
    } else {
      call.fail(ended());
    }
  }

  static Denied ended() {
    return Call.sessionEnded();
  }

  // ---------------------------------------------------------------- what objects ask

  @Override
  public boolean enlist(String id, Member member) {
    Session session = sessions.get(id);
    return session == null ? Sender.of(id) instanceof Sender.Outbox : session.enlist(member);
  }

  @Override
  public void delist(String id, Member member) {
    Session session = sessions.get(id);
    if (session != null) {
      session.delist(member);
    }
  }

  @Override
  public boolean isAway(String id) {
    Session session = sessions.get(id);
    return session != null && session.state().isAway();
  }

  @Override
  public Future<?> reachable() {
    return reachable.future();
  }

  @Override
  public boolean isOver(String id) {
    return !sessions.containsKey(id) && Sender.of(id) instanceof Sender.Client;
  }

  @Override
  public boolean hasRead(String id, long callId) {
    Session session = sessions.get(id);
    return session != null ? callId < session.floor()
        : Sender.of(id) instanceof Sender.OtherOutbox && callId < registry.floor(id);
  }

  @Override
  public boolean isDelivered(String id, long number) {
    return Sender.of(id) instanceof Sender.OtherOutbox && registry.hasAnswer(id, number);
  }

  @Override
  public boolean isNeedless(Answer answer) {
    String id = answer.session();
    return Sender.of(id) instanceof Sender.Outbox ? registry.isNeedless(answer)
        : hasRead(id, answer.callId()) || answer.removed() == null && isOver(id);
  }

  @Override
  public Future<Long> endEverywhere(String id, long floor) {
    assert partition == MEMORY || !sessions.containsKey(id) || !registry.hasEnded(id)
        : clock.defect("an object has heard of an end that is not durable");
    long known = Math.max(floor, registry.floor(id));
    return messenger.partitions() > 1 && registry.hasEnded(id) ? node.endEverywhere(id, known)
        : Future.succeededFuture(known);
  }

  @Override
  public void dropped(String id, long callId) {
    Session session = sessions.get(id);
    if (session != null && !session.hasEnded()) {
      registry.advance(id, session.floor());
      registry.dropped(new CallNumber(id, callId), session.floor());
    }
  }

  @Override
  public Client client(String id) {
    return node.client(id, id == null || partition == MEMORY ? null : sessions.get(id));
  }
}
