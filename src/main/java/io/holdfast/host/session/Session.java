package io.holdfast.host.session;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.SessionLedger;
import io.holdfast.value.Value;
import io.holdfast.wire.LruMap;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The identity and lease of a client. A session lives while a connection or a local client is attached to it, and for
 * its lease afterwards. {@link SessionTable} opens and ends sessions. Thread-safe.
 */
@ApiStatus.Internal
public final class Session {
  /** Keeps a session alive. A session has one attachment, the newest. */
  public interface Attachment {
    /**
     * A newer connection has resumed the session, or the cluster has ended it: this one must stop using it.
     *
     * @return completes when it makes no more calls
     */
    Future<Void> displaced();

    /** Whether the client is gone when this is. Else only its lease tells. */
    default boolean isConnection() {
      return true;
    }

    /** The node that has the connection; empty for this one. */
    default Optional<String> otherNode() {
      return Optional.empty();
    }

    /** Whether the client still asks something now and then. Without a connection, it may leave without a word. */
    default boolean isInUse() {
      return true;
    }

    /** Somebody has ended the session by hand: the client must learn it. Callable from any thread. */
    default void ended(Denied why) {
      displaced();
    }
  }

  private static final int MOST_MADE = 10_000;

  private volatile SessionOpened opened;
  private volatile boolean adopted;
  private final Set<SessionLedger.Member> members = ConcurrentHashMap.newKeySet(4);
  private final OnceCalls onceCalls = new OnceCalls();
  private final Future<Void> kept;
  private volatile boolean hasHadMembers;
  private volatile boolean ended;
  private volatile boolean hasOneWay;
  private volatile boolean away; // known to have no connection anywhere
  private volatile long floor;
  private volatile ClientInfo client;
  private final long openedMs;
  private long calls; // written by the connection's event loop, read by anybody: it may be a little behind
  private boolean isHeard; // likewise: there was a call since the last sweep
  private volatile long lastCallMs; // to within a sweep: calls read no clock for it
  private volatile long lastCallElsewhereMs = Long.MIN_VALUE; // in other partitions, as partition 0 has said
  private long sweptFloor;
  private long reportedFloor; // on the core's thread
  private Iterator<SessionLedger.Member> sweeping; // null between sweeps

  // guarded by this
  private Attachment attachment;
  private int connections = 1; // that the session has had; nodes may disagree for a moment about which is the latest
  private Future<Void> quiet = Future.succeededFuture();
  private Clock.Timer lease;
  private long leases;
  private Map<String, Boolean> made; // anonymous objects; null if there are none

  /** @param kept completes when the journal keeps it, if one does */
  Session(SessionOpened opened, ClientInfo client, Attachment attachment, Future<Void> kept, long nowMs) {
    this.opened = opened;
    this.client = client;
    openedMs = nowMs;
    lastCallMs = nowMs;
    this.attachment = attachment;
    hasOneWay = attachment != null && attachment.isConnection();
    this.kept = kept;
  }

  /** A session that another node keeps, or will say more of. It cannot be resumed here. */
  static Session adopted(String id, long nowMs) {
    Session session = new Session(new SessionOpened(id, new byte[0], 0, ""), ClientInfo.NONE, null,
        Future.succeededFuture(), nowMs);
    session.adopted = true;
    session.hasHadMembers = true; // else nobody would need to know it here
    return session;
  }

  /**
   * Why a resume fails when another has come between. That may be an attempt that the client has given up long ago, so
   * it is no refusal.
   */
  public static Unavailable overtaken() {
    return new Unavailable("another connection has resumed this session meanwhile; connect again");
  }

  /** Whether all its calls so far have come over one connection, and so in their order. */
  boolean hasOneWay() {
    return hasOneWay;
  }

  public boolean isAdopted() {
    return adopted;
  }

  /** This node keeps the session from now on, and knows it. */
  void known(SessionOpened known) {
    opened = known;
    adopted = false;
  }

  /**
   * Another node keeps the session from now on.
   *
   * @return false if nothing here needs to know it any more
   */
  synchronized boolean givenAway() {
    if (lease != null) {
      lease.stop();
      lease = null;
    }
    adopted = true;
    attachment = null;
    return !members.isEmpty();
  }

  public synchronized int connections() {
    return connections;
  }

  /** The session's connection of that number. @return the one before; null if there was none */
  synchronized Attachment attach(Attachment next, int number) {
    connections = number;
    return attach(next);
  }

  /** Whether a connection of this node uses the session. */
  public boolean isAttachedHere() {
    Attachment now = attachment();
    return now != null && now.otherNode().isEmpty();
  }

  public synchronized Attachment attachment() {
    return attachment;
  }

  /** Whether it is known to have no connection, at this node or another. */
  boolean isAway() {
    return away;
  }

  /** The node that keeps the session says so. */
  public synchronized void isAway(boolean now) {
    if (attachment == null) { // else this node knows better
      changePresence(now);
    }
  }

  /** Members then ask for the latest, so it does not matter in which order they are told of two changes. */
  private void changePresence(boolean nowAway) {
    if (away != nowAway && !ended) {
      away = nowAway;
      members.forEach(member -> member.presenceChanged(id()));
    }
  }

  /** @return whether that was the attachment; now there is none */
  synchronized boolean release(Attachment gone) {
    boolean was = Objects.equals(attachment, gone) && !ended;
    if (was) {
      attachment = null;
      changePresence(gone.isConnection());
    }
    return was;
  }

  /** As the journal keeps it. */
  public SessionOpened opened() {
    return opened;
  }

  public String id() {
    return opened.session();
  }

  /** What the client says about itself. */
  public ClientInfo client() {
    return client;
  }

  public void client(ClientInfo now) {
    client = now;
  }

  /** When the session was opened, or this host first heard of it. */
  public long openedMs() {
    return openedMs;
  }

  /** The client has made a call. Its connection says so of each call. */
  public void called() {
    calls++;
    isHeard = true;
  }

  /** The same for clients in this JVM. They make calls on many threads at once, so these are not counted. */
  public void heard() {
    if (!isHeard) { // a write would take the cache line from the other threads
      isHeard = true;
    }
  }

  public long calls() {
    return calls;
  }

  /** When the client made its last call, to within {@link SessionTable#SWEEP_EVERY_MS}. */
  public long lastCallMs() {
    return lastCallMs;
  }

  void calledElsewhere(long atMs) {
    lastCallElsewhereMs = atMs;
  }

  long lastCallAnywhereMs() {
    return Math.max(lastCallMs, lastCallElsewhereMs);
  }

  /** Notices new calls. Only one thread at a time may call this. */
  void noticeCalls(long nowMs) {
    if (isHeard) {
      isHeard = false;
      lastCallMs = nowMs;
    }
  }

  /** Completes when the session is durable. Do not tell the client its id before: a restart could lose it. */
  public Future<Void> kept() {
    return kept;
  }

  /** The calls that create or drop objects. */
  OnceCalls onceCalls() {
    return onceCalls;
  }

  /** Proves that a client that resumes the session is the one that opened it. Never logged. */
  public byte[] secret() {
    return opened.secret().clone();
  }

  /** How long the session survives without an attachment, in milliseconds. */
  public long leaseMs() {
    return opened.leaseMs();
  }

  /** The user who opened the session; empty if the client used the shared key. */
  public String user() {
    return opened.user();
  }

  /**
   * Allows a user to use an anonymous object that they created. The session remembers the latest {@value #MOST_MADE}.
   */
  public synchronized void made(String name) {
    if (made == null) {
      made = new LruMap<>(MOST_MADE);
    }
    made.put(name, true);
  }

  /** The anonymous objects that it made, but for the oldest if there are very many. Some may be gone. */
  public synchronized List<String> made() {
    return made == null ? List.of() : List.copyOf(made.keySet());
  }

  public synchronized boolean hasMade(String name) {
    return made != null && made.get(name) != null;
  }

  public boolean hasEnded() {
    return ended;
  }

  /** The client has received the answers of all its calls below this number. */
  public void advanceFloor(long newFloor) {
    if (newFloor > floor) {
      floor = newFloor; // concurrent writers may lose an update; the next call corrects it
    }
  }

  public long floor() {
    return floor;
  }

  /** Whether the floor has risen since this was last asked. */
  public boolean takeFloorNews() {
    long before = reportedFloor;
    reportedFloor = floor;
    return reportedFloor > before;
  }

  /** Runs a call that creates or drops an object. It runs once, however often it is sent. */
  public Future<Value> once(Call call, Consumer<Call> route) {
    return onceCalls.call(call, floor, route);
  }

  /** Whether an object may have something of the session, or has had it. */
  boolean hasHadMembers() {
    return hasHadMembers;
  }

  boolean enlist(SessionLedger.Member member) {
    hasHadMembers = true;
    members.add(member);
    if (ended) { // whoever ended it may have missed this member
      members.remove(member);
      return false;
    }
    return true;
  }

  void delist(SessionLedger.Member member) {
    members.remove(member);
  }

  /**
   * Completes when the earlier connections will make no more calls. A newer connection must wait for this. Otherwise an
   * unread call on an old connection could run again after the client has repeated it and got its answer.
   */
  public synchronized Future<Void> quiet() {
    return quiet;
  }

  synchronized void quietWhen(Future<Void> stopped) {
    quiet = quiet.eventually(() -> stopped);
  }

  /** @return the previous attachment; null if there was none */
  public synchronized Attachment attach(Attachment next) {
    Attachment before = attachment;
    attachment = next;
    hasOneWay = false;
    if (lease != null) {
      lease.stop();
      lease = null;
    }
    changePresence(false);
    return before;
  }

  /**
   * The attachment is gone. The session ends if it gets no other in time.
   *
   * @param patienceMs how long it waits for one; 0 to end at once
   * @param onExpiry runs when that time is over and this has ended the session
   * @return whether the session has ended now
   */
  synchronized boolean detach(Attachment gone, long patienceMs, Clock clock, Runnable onExpiry) {
    if (!Objects.equals(attachment, gone) || ended) {
      return false;
    }
    attachment = null;
    if (patienceMs == 0) {
      ended = true;
      return true;
    }
    changePresence(gone == null || gone.isConnection());
    long thisOne = ++leases;
    lease = clock.after(patienceMs, () -> {
      if (expire(thisOne)) {
        onExpiry.run();
      }
    });
    return false;
  }

  /** A timer may fire while a client resumes the session. Either it comes first, or it has no effect. */
  private synchronized boolean expire(long number) {
    if (ended || attachment != null || number != leases) {
      return false;
    }
    ended = true;
    return true;
  }

  /** @return false if the session had ended already */
  synchronized boolean end() {
    if (ended) {
      return false;
    }
    ended = true;
    attachment = null;
    if (lease != null) {
      lease.stop();
      lease = null;
    }
    return true;
  }

  /** Has these members {@link SessionLedger.Member#settle settle} the calls. @return whether any has answered true */
  public Future<Boolean> settle(String operation, List<Value> calls, Predicate<SessionLedger.Member> which) {
    List<Future<Boolean>> answers = members.stream().filter(which)
        .map(member -> member.settle(id(), operation, calls)).toList();
    return Future.join(answers).map(all -> answers.stream().anyMatch(Future::result));
  }

  /** It has not ended after all, and goes on as another instance. Returns false if no member needs one. */
  boolean passMembersTo(Supplier<Session> again) {
    members.forEach(member -> again.get().enlist(member));
    return !members.isEmpty();
  }

  /** Tells all members that the session has ended. */
  void tellEnd() {
    members.forEach(member -> member.sessionEnded(id(), floor));
    members.clear();
  }

  /**
   * Tells up to this many members which answers the client has received, if there are new ones. The next sweep
   * continues where this one stops. Only one thread at a time may call this.
   */
  void sweep(int most) {
    if (sweeping == null) {
      long now = floor;
      if (now == sweptFloor) {
        return;
      }
      sweptFloor = now;
      sweeping = members.iterator();
    }
    int left = most;
    while (left-- > 0 && sweeping.hasNext()) {
      sweeping.next().answersRead(id(), floor);
    }
    if (!sweeping.hasNext()) {
      sweeping = null;
    }
  }
}
