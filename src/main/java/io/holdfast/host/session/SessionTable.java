package io.holdfast.host.session;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.link.NodeCall;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Sender;
import io.holdfast.object.BusCall;
import io.holdfast.object.Clock;
import io.holdfast.overview.Client;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The sessions of clients. In a cluster, the owner of the objects has all of them, and the other nodes have those that
 * their own clients and objects need. Thread-safe.
 */
@ApiStatus.Internal
public final class SessionTable implements LoggedSessions {
  /** How often objects are told which stored answers clients have received, and how many objects at a time. */
  public static final long SWEEP_EVERY_MS = 1_000;
  private static final int SWEEP_MEMBERS = 2_000;
  private static final int ENDED_NAMES = 1_000;
  private static final long LOOK_AT_DISK_MS = 100;

  private final ConcurrentHashMap<String, Session> sessions = new ConcurrentHashMap<>();
  private final Map<String, Future<Void>> expiring = new ConcurrentHashMap<>(); // whose end is not durable yet
  private final AtomicInteger count = new AtomicInteger();
  /** What clients were called whose sessions have ended: a queue still says who took its last item. */
  private final Map<String, String> endedNames = Collections.synchronizedMap(new LinkedHashMap<>() {
    @Override
    protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
      return size() > ENDED_NAMES;
    }
  });
  private final Clock clock;
  private final Supplier<String> ids;
  private final Supplier<byte[]> secrets;
  private volatile int maxSessions;
  private volatile long longestLeaseMs;
  private final Journal journal;
  private volatile Future<?> restored = Future.succeededFuture();
  private volatile SessionRegistry registry = new SessionRegistry(); // of the latest term of this host
  private volatile SessionLeader cluster; // null if this host is alone
  private volatile OtherPartitions partitions; // likewise

  /**
   * @param ids creates unguessable ids that begin with this node's id
   * @param secrets creates secrets of at least 128 random bits
   * @param journal stores sessions that outlive their connections
   */
  public SessionTable(Clock clock, Supplier<String> ids, Supplier<byte[]> secrets, int maxSessions,
      long longestLeaseMs, Journal journal) {
    this.journal = journal;
    this.clock = clock;
    this.ids = ids;
    this.secrets = secrets;
    this.maxSessions = maxSessions;
    this.longestLeaseMs = longestLeaseMs;
  }

  public void setLimits(int most, long longestLease) {
    maxSessions = most;
    longestLeaseMs = longestLease;
  }

  /** From now on, the leader of the cluster keeps the sessions. */
  public void openToCluster(SessionLeader leader, OtherPartitions others) {
    partitions = others;
    cluster = leader;
  }

  private boolean hasPartitions() {
    return partitions != null && partitions.exist();
  }

  private boolean isKeptHere() {
    return cluster == null || cluster.isHere();
  }

  /**
   * Opens a session for a client with the shared key.
   *
   * @param leaseMs how long the session survives without an attachment, in milliseconds; 0 if it does not
   */
  public Session open(long leaseMs, Session.Attachment attachment) {
    return open(leaseMs, "", ClientInfo.NONE, attachment);
  }

  /** As above. @param user only that user may resume the session; empty if the client used the shared key */
  public Session open(long leaseMs, String user, ClientInfo client, Session.Attachment attachment) {
    return open(leaseMs, user, client, false, attachment);
  }

  /** As above. @param takesOnlyData see {@link Caller#DATA_ONLY} */
  public Session open(long leaseMs, String user, ClientInfo client, boolean takesOnlyData,
      Session.Attachment attachment) {
    if (leaseMs < 0 || leaseMs > longestLeaseMs) {
      throw new BadArguments("the lease of a session must be 0 to " + longestLeaseMs + " ms, not " + leaseMs);
    }
    String id = ids.get() + (takesOnlyData ? Caller.DATA_ONLY : "");
    SessionOpened opened = new SessionOpened(id, secrets.get(), leaseMs, user);
    Promise<Void> kept = Promise.promise();
    Session session = add(opened, client, attachment, kept.future());
    (cluster == null || leaseMs == 0 && isKeptHere() ? keep(opened) : cluster.open(session)).onComplete(kept);
    return session;
  }

  /** The same lease, or the longest that this host allows if that is shorter. */
  public long allowedLeaseMs(long leaseMs) {
    return Math.min(leaseMs, longestLeaseMs);
  }

  private Session add(SessionOpened opened, ClientInfo client, Session.Attachment attachment, Future<Void> kept) {
    if (count.incrementAndGet() > maxSessions) {
      count.decrementAndGet();
      throw new TooLarge("this host has " + maxSessions + " sessions, its limit; close some or raise limits.sessions");
    }
    Session session = new Session(opened, client, attachment, kept, clock.nowMs());
    sessions.put(session.id(), session);
    return session;
  }

  /**
   * A session without a lease ends with its connection, so it need not be kept. If the disk is full, the client need
   * not wait either: it can read. Whatever it changes is kept after its session, and confirmed only then.
   */
  public Future<Void> keep(SessionOpened opened) {
    if (opened.leaseMs() == 0) {
      return Future.succeededFuture();
    }
    registry.opened(opened); // before the journal: later snapshots must contain it
    Future<Void> kept = journal.append(opened, Runnable::run);
    if (kept.isComplete()) {
      return kept;
    }
    Promise<Void> keptOrStuck = Promise.promise();
    kept.onSuccess(keptOrStuck::tryComplete).onFailure(keptOrStuck::tryFail);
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
   * Attaches a new connection to a session and displaces the one before.
   *
   * @return fails with {@link Denied} if there is no such session or the secret is wrong; the message does not say
   *     which
   */
  public Future<Session> resume(String id, byte[] secret, Session.Attachment attachment) {
    return resume(id, "", own -> MessageDigest.isEqual(own, secret), ClientInfo.NONE, attachment);
  }

  /**
   * As above, for a client that does not send the secret but shows that it has it.
   *
   * @param user who the client has proved to be; another's session is not resumed
   * @param proves tells, in a time that does not depend on it, whether the client has the session's secret
   */
  public Future<Session> resume(String id, String user, Predicate<byte[]> proves, ClientInfo client,
      Session.Attachment attachment) {
    if (cluster != null && !cluster.servesHere()) {
      return cluster.find(id).compose(opened -> mayResume(opened, user, proves)
          ? resumeAtLeader(opened, client, attachment) : Future.failedFuture(cannotResume()));
    }
    Session session = sessions.get(id);
    if (session == null || session.isAdopted() || !mayResume(session.opened(), user, proves)) {
      return Future.failedFuture(cannotResume());
    }
    session.client(client);
    attach(session, attachment, session.connections() + 1);
    return session.hasEnded() ? Future.failedFuture(cannotResume()) : Future.succeededFuture(session);
  }

  private Future<Session> resumeAtLeader(SessionOpened opened, ClientInfo client, Session.Attachment attachment) {
    return cluster.inOrder(opened.session(), true, () -> cluster.attach(opened.session(), client)
        .map(number -> attachHere(opened, client, attachment, number)));
  }

  private static boolean mayResume(SessionOpened opened, String user, Predicate<byte[]> proves) {
    return opened != null && opened.user().equals(user) && proves.test(opened.secret());
  }

  private static Denied cannotResume() {
    return new Denied("the session cannot be resumed: it has ended, or the secret is wrong; open a new one");
  }

  private static void attach(Session session, Session.Attachment attachment, int number) {
    Session.Attachment before = session.attach(attachment, number);
    if (before != null && !before.equals(attachment)) {
      session.quietWhen(before.displaced());
    }
  }

  /**
   * Runs an operation about kept answers at every object that knows the session. Only the connection that has sent an
   * answer knows its objects, so this is for the answers of earlier connections.
   *
   * @return whether any object has answered true
   */
  public Future<Boolean> settle(Session session, String operation, List<Value> calls) {
    Future<Boolean> first = settleInFirstPartition(session, operation, calls);
    return !hasPartitions() ? first
        : partitions.settle(session.id(), operation, calls).compose(other -> first.map(own -> own || other));
  }

  /** As above, at the objects of partition 0 and those in memory. */
  public Future<Boolean> settleInFirstPartition(Session session, String operation, List<Value> calls) {
    return isKeptHere() ? restored.compose(awake -> session.settle(operation, calls, member -> true))
        : cluster.settle(session, operation, calls);
  }

  @Override
  public void restoring(Future<?> all) {
    restored = all;
  }

  /** The connection broke, so the lease starts to run. Has no effect if a newer connection has resumed the session. */
  public void detach(Session session, Session.Attachment attachment) {
    if (isKeptHere() || session.leaseMs() == 0) {
      detached(session, attachment, session.leaseMs());
    } else { // the leader must not hear of its opening afterwards
      session.kept().onComplete(kept ->
          cluster.inOrder(session.id(), false, () -> detachAtLeader(session, attachment)));
    }
  }

  private Future<Void> detachAtLeader(Session session, Session.Attachment attachment) {
    if (isKeptHere()) { // this node was elected meanwhile
      detached(session, attachment, session.leaseMs());
    } else if (session.release(attachment)) {
      Future<Void> told = cluster.detached(session, attachment.isConnection());
      leave(session);
      return told;
    }
    return Future.succeededFuture();
  }

  private void detached(Session session, Session.Attachment attachment, long patienceMs) {
    if (session.detach(attachment, patienceMs, clock, () -> expired(session))) {
      ended(session);
    }
  }

  /** The client uses the session at another node now, or will. Objects of this node still hear what becomes of it. */
  public void leave(Session session) {
    giveAway(session);
    if (sessions.get(session.id()) == session) {
      cluster.enlist(session.id());
    }
  }

  private void giveAway(Session session) {
    if (!session.givenAway() && sessions.remove(session.id(), session)) {
      count.decrementAndGet();
    }
  }

  /**
   * Ends the session: releases what it holds and cancels its waiting calls.
   *
   * @return completes when the end is durable, so that not even a restart of this host brings the session back
   */
  public Future<Void> end(Session session) {
    return session.end() ? ended(session) : Future.succeededFuture();
  }

  private Future<Void> ended(Session session) {
    SessionRegistry ofTerm = registry; // first: the next term has another
    if (!isKeptHere()) {
      noteEnd(session);
      return forget(session, () -> session.isAdopted() ? Future.succeededFuture() : cluster.end(session));
    }
    ofTerm.ended(session.id(), session.floor());
    return forget(session, () -> !isInJournal(session) ? Future.succeededFuture()
        : cluster == null ? keepEnd(session.id()) : cluster.end(session));
  }

  /**
   * Its lease has run out in the term of this host, so no other leader hears of it: this one may have been paused, and
   * the client may have gone on at the next one long ago.
   */
  private void expired(Session session) {
    Promise<Void> durable = Promise.promise();
    expiring.put(session.id(), durable.future());
    registry.ended(session.id(), session.floor());
    remove(session);
    keepEnd(session.id()).onComplete(kept -> {
      if (kept.succeeded()) {
        expiring.remove(session.id());
        durable.complete();
      }
      if (kept.succeeded() || cluster == null) {
        session.tellEnd();
      } else if (session.passMembersTo(() -> adopt(session.id()))) {
        cluster.enlist(session.id());
      }
    });
  }

  /** At the leader: its client has left this node while that was about to lead, and so had given it up. */
  public void takeBack(String id) {
    SessionOpened opened = registry.find(id);
    if (opened != null && adopt(id).isAdopted()) {
      Session session = adopt(id);
      session.known(opened);
      detached(session, null, opened.leaseMs());
    }
  }

  /** At the leader: a node, perhaps this one, says that the session has ended. Completes when that is durable. */
  public Future<Void> end(String id, long floor) {
    Session session = sessions.get(id);
    registry.ended(id, Math.max(floor, session == null ? 0 : session.floor()));
    if (session == null || !session.end()) {
      return keepEnd(id);
    }
    session.advanceFloor(floor);
    return forget(session, () -> isInJournal(session) ? keepEnd(id) : Future.succeededFuture());
  }

  private Future<Void> keepEnd(String id) {
    if (hasPartitions()) { // they may hear of the end from the next leader
      journal.append(new SessionFloor(id, registry.floor(id)), Runnable::run);
    }
    return journal.append(new SessionEnded(id), Runnable::run);
  }

  /** Its locks are released only when its end is durable. Otherwise it could exist after a restart, and hold them. */
  private Future<Void> forget(Session session, Supplier<Future<Void>> makeDurable) {
    remove(session);
    return makeDurable.get().onComplete(done -> session.tellEnd());
  }

  private void remove(Session session) {
    if (sessions.remove(session.id(), session)) {
      count.decrementAndGet();
      if (!session.client().name().isEmpty()) {
        endedNames.put(session.id(), session.client().name());
      }
    }
  }

  /**
   * Whether the journal must have the session's end. A session without a lease enters the journal with its first
   * change. No restart of a single host brings it back, but the next leader of a cluster would wait for its node.
   */
  private boolean isInJournal(Session session) {
    return session.leaseMs() > 0 || cluster != null && session.hasHadMembers() || hasPartitions();
  }

  // ---------------------------------------------------------------- this host leads

  /** Their leases start to run, until their nodes say that they are in use. */
  @Override
  public void serve(SessionRegistry ofLog) {
    expiring.clear();
    registry = ofLog;
    for (Session session : sessions.values()) { // an earlier leader may have ended them while it could not say so
      boolean wasInLog = session.leaseMs() > 0 && session.kept().succeeded() && journal.durable();
      if (ofLog.hasEnded(session.id()) || wasInLog && ofLog.find(session.id()) == null) {
        endedElsewhere(session);
      }
    }
    for (SessionOpened opened : ofLog.all()) {
      Session session = adopt(opened.session());
      session.known(opened);
      session.advanceFloor(ofLog.floor(session.id()));
      ofLog.drops(session.id()).forEach(session.onceCalls()::restore);
      detached(session, null, session.leaseMs());
    }
    if (cluster != null) {
      ofLog.known().forEach(id -> adopt(id).advanceFloor(ofLog.floor(id)));
      adopted().forEach(this::expect);
    }
  }

  @Override
  public SessionRegistry registry() {
    return registry;
  }

  /** At the leader: the session, if it lives or may. Its node has a while to say so. Null if it has ended. */
  public Session findOrExpect(String id) {
    if (!sessions.containsKey(id) && !hasEnded(id)) {
      expect(id);
    }
    return sessions.get(id);
  }

  /** Whether the session has ended lately. Other nodes may not know it yet. */
  public boolean hasEnded(String id) {
    return registry.hasEnded(id);
  }

  /** The node of the session will soon say that it lives. Otherwise it ends. */
  public void expect(String id) {
    detached(adopt(id), null, SessionLeader.LONGEST_SILENCE_MS); // this node may know it already, and not its lease
  }

  // ---------------------------------------------------------------- other nodes

  /** The sessions of this node's clients and objects stay. */
  @Override
  public void disown() {
    for (Session session : sessions.values()) {
      if (!session.isAttachedHere()) {
        giveAway(session);
      }
    }
    registry = new SessionRegistry();
  }

  /** The session that another node keeps, or will say more of. */
  public Session adopt(String id) {
    return sessions.computeIfAbsent(id, first -> {
      count.incrementAndGet();
      return Session.adopted(id, clock.nowMs());
    });
  }

  /** A client of this node has resumed a session that another node keeps. */
  private Session attachHere(SessionOpened opened, ClientInfo client, Session.Attachment attachment, int number) {
    Session session = adopt(opened.session());
    session.client(client);
    session.known(opened);
    attach(session, attachment, number);
    return session;
  }

  /**
   * A client of another node uses the session.
   *
   * @param isNew whether it has just been opened
   * @param number counts the connections of the session; an earlier one does not displace a later one
   * @return completes when the session is kept, and no other connection uses it; fails with {@link Denied} if it has
   *     ended
   */
  public Future<Void> attach(SessionOpened opened, ClientInfo client, boolean isNew, int number,
      Session.Attachment elsewhere) {
    Session session = sessions.get(opened.session());
    if (session == null && (hasEnded(opened.session()) || !isNew && opened.leaseMs() > 0)) {
      return Future.failedFuture(cannotResume());
    } else if (session == null) {
      Promise<Void> kept = Promise.promise();
      add(opened, client, elsewhere, kept.future());
      keep(opened).onComplete(kept);
      return kept.future();
    }
    boolean wasExpected = isNew && session.isAdopted() && registry.find(opened.session()) == null;
    session.known(opened);
    if (wasExpected) { // a partition has asked about it before its node could speak
      session.quietWhen(keep(opened));
    }
    if (number < session.connections() && session.attachment() != null) {
      return elsewhere.equals(session.attachment()) ? session.quiet() : elsewhere.displaced();
    }
    session.client(client);
    attach(session, elsewhere, number);
    return session.quiet();
  }

  /** The node of these clients is gone. */
  public void detachAll(String node) {
    for (Session session : sessions.values()) {
      Session.Attachment there = session.attachment();
      if (there != null && there.otherNode().equals(Optional.of(node))) {
        detach(session, there);
      }
    }
  }

  /** The sessions that clients of this node use. */
  public List<Session> attachedHere() {
    return sessions.values().stream().filter(Session::isAttachedHere).toList();
  }

  /** The sessions that only objects of this node know. */
  public List<String> adopted() {
    return sessions.values().stream().filter(Session::isAdopted).map(Session::id).toList();
  }

  /** The node that keeps the session has ended it. */
  public void endAdopted(String id, long floor) {
    Session session = sessions.get(id);
    if (session != null && (!isKeptHere() || session.isAdopted())) {
      session.advanceFloor(floor);
      endedElsewhere(session);
    }
  }

  /** A client of this node that still uses the session is disconnected. It connects again, and gets another. */
  private void endedElsewhere(Session session) {
    Session.Attachment attachment = session.attachment();
    if (session.end()) { // first: whoever hears of the end may look at the session
      noteEnd(session);
      forget(session, Future::succeededFuture);
    }
    if (attachment != null) {
      attachment.displaced();
    }
  }

  /** For {@link #lastFloor}, which objects in the memory of this node ask for. */
  private void noteEnd(Session session) {
    if (hasPartitions()) {
      expiring.remove(session.id());
      registry.ended(session.id(), session.floor());
    }
  }

  /** Asking ends the session everywhere. An object of a term that is over takes all for ended, and must not ask. */
  @Override
  public Future<Long> lastFloor(String session, long floor) {
    long known = Math.max(floor, registry.floor(session));
    if (!hasPartitions() || !hasEnded(session)) {
      return Future.succeededFuture(known);
    }
    return expiring.getOrDefault(session, Future.succeededFuture()) // never completes if this term is over
        .compose(durable -> lastFloorOfEnded(session, known));
  }

  Future<Long> lastFloorOfEnded(String session, long floor) {
    return partitions.lastFloor(session, floor);
  }

  /** Returns the session with this id if it lives. */
  public Session find(String id) {
    return sessions.get(id);
  }

  public int size() {
    return sessions.size();
  }

  /**
   * Tells objects which stored answers clients have received, and notices who made calls. Call this every {@link
   * #SWEEP_EVERY_MS}.
   */
  public synchronized void sweep() {
    long nowMs = clock.nowMs();
    sessions.values().forEach(session -> {
      session.sweep(SWEEP_MEMBERS);
      session.noticeCalls(nowMs);
    });
  }

  // ---------------------------------------------------------------- for people

  @Override
  public Stream<Session> all() {
    return sessions.values().stream();
  }

  @Override
  public Client client(String id) {
    Session session = id == null ? null : sessions.get(id);
    if (id != null && Sender.of(id) instanceof Sender.Outbox) {
      return new Client("a message of an actor", Optional.empty());
    }
    return session == null ? new Client(id == null ? "" : endedNames.getOrDefault(id, ""), Optional.empty())
        : session.isAdopted() ? Client.UNKNOWN
        : new Client(session.client().name(), Optional.of(clock.nowMs() - session.lastCallMs()));
  }

  /**
   * Ends the session of a client by hand. The client learns why.
   *
   * @return completes as {@link #end(Session)}
   */
  public Future<Void> end(Session session, Denied why) {
    Session.Attachment attachment = session.attachment();
    Future<Void> ended = end(session);
    if (attachment != null) {
      attachment.ended(why);
    }
    return ended;
  }

  /** The call enters a cluster here. Another node may still hold a copy that its client has sent there before. */
  public void enters(Call call) {
    if (cluster != null && call.caller().repeatable() && !(call.sender() instanceof Sender.Outbox)) {
      Session session = sessions.get(call.caller().session());
      if (session == null || !session.hasOneWay()) {
        call.mayBeCopy();
      }
    }
  }

  @Override
  public void admit(Call call, Runnable next) {
    SessionLeader others = cluster;
    if (call instanceof BusCall && call.caller().session() != null) { // it has no connection that counts it
      Session ofBus = sessions.get(call.caller().session());
      if (ofBus != null) {
        ofBus.called();
      }
    }
    if (others == null || call.caller().session() == null || call.sender() instanceof Sender.Outbox) {
      next.run();
      return;
    }
    Session known = sessions.get(call.caller().session());
    if (known != null) {
      known.advanceFloor(call.caller().firstOpen());
      if (call instanceof NodeCall) { // else the entrance has counted it
        known.called();
      }
      next.run();
    } else {
      others.admit(call, next);
    }
  }

  @Override
  public boolean enlist(String session, Member member) {
    Session found = sessions.get(session);
    return found == null ? Sender.of(session) instanceof Sender.Outbox : found.enlist(member);
  }

  @Override
  public boolean isOver(String session) {
    return !sessions.containsKey(session) && !(Sender.of(session) instanceof Sender.Outbox);
  }

  @Override
  public boolean hasRead(String session, long callId) {
    Session found = sessions.get(session);
    return found != null ? callId < found.floor()
        : Sender.of(session) instanceof Sender.OtherOutbox && callId < registry.floor(session);
  }

  @Override
  public boolean isAway(String session) {
    Session found = sessions.get(session);
    return found != null && found.isAway();
  }

  @Override
  public void dropped(String session, long callId) {
    Session found = sessions.get(session);
    if (found != null && registry.find(session) != null) { // no other is in a snapshot
      registry.dropped(new CallNumber(session, callId), found.floor());
    }
  }

  @Override
  public void delist(String session, Member member) {
    Session found = sessions.get(session);
    if (found != null) {
      found.delist(member);
    }
  }
}
