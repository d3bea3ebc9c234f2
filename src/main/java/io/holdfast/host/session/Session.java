package io.holdfast.host.session;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.system.LruMap;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * A client's session, as one {@link Ledger} has it. It lives while a connection or a local client is attached to it,
 * and for its lease afterwards. Its {@link State} changes as follows, and each state but the last may become {@link
 * Ending}:
 *
 * <pre>
 * at a node        Connected ──the connection is lost or displaced──► Borrowed ──resumed here──► Connected
 * in partition 0   Borrowed ──► AtNode ──its node says so, or leaves──► Leased ──resumed──► AtNode
 *                  Borrowed ──a term begins──► Leased ──the lease runs out──► Ending
 * in the others    Borrowed
 * everywhere       Ending ──the end is durable──► Ended
 * </pre>
 */
@ApiStatus.Internal
public final class Session {
  /** Keeps a session alive. A session has one attachment, the newest. */
  public interface Attachment {
    /**
     * A newer connection has resumed the session, or the cluster has ended it: this one must stop using it. Called on
     * the core's thread, so it must not block.
     *
     * @return completes when it makes no more calls
     */
    Future<Void> displaced();

    /** Whether the client is gone when this is. Else only its lease tells. */
    default boolean isConnection() {
      return true;
    }

    /** Whether the client still asks something now and then. Without a connection, it may leave without a word. */
    default boolean isInUse() {
      return true;
    }

    /** Whether this node asks the leader every second if the session lives, and calls {@link #confirmed}. */
    default boolean needsConfirmation() {
      return false;
    }

    /** The leader has kept the session, with its client, until after that time. Called on the core's thread. */
    default void confirmed(long askedMs) {
      // only a client without a connection asks
    }

    /** Somebody has ended the session by hand: the client must learn it. Called on that thread, too. */
    default void ended(Denied why) {
      displaced();
    }
  }

  /** What a ledger knows of the life of a session. */
  public sealed interface State {
    /** Whether it is known to have no connection, so that nobody would receive what is given to it. */
    default boolean isAway() {
      return false;
    }
  }

  /** A client of this node uses it. */
  public record Connected(Attachment attachment) implements State {
  }

  /** Partition 0 says what becomes of it. There, it is a session of which nothing is decided yet. */
  public record Borrowed(boolean isAway) implements State {
  }

  /** A client of that node uses it. */
  public record AtNode(String node) implements State {
  }

  /** Nobody uses it, and the timer will end it. */
  public record Leased(Clock.Timer timer, boolean isAway) implements State {
  }

  /** It makes no more calls. Objects keep what it holds: after a crash now, it would exist again. */
  public record Ending() implements State {
  }

  /** Objects have been told, and its ledger has it no more. */
  public record Ended() implements State {
  }

  private static final int MOST_MADE = 10_000;
  private static final int SWEPT_AT_ONCE = 2_000;

  private final String id;
  private final Scheduler clock;
  private final long openedMs;
  private final Set<SessionLedger.Member> members = ConcurrentHashMap.newKeySet(4);
  private final OnceCalls onceCalls = new OnceCalls();
  private final AtomicLong floor = new AtomicLong();
  private volatile State state;
  private volatile SessionOpened opened; // null while this ledger knows only the id
  private volatile ClientInfo client = ClientInfo.NONE;
  private volatile int connections = 1; // that it has had; nodes may disagree for a moment about which is the latest
  private volatile Future<Void> kept = Future.succeededFuture();
  private volatile Future<Void> quiet = Future.succeededFuture();
  private volatile boolean mayBeInLog;
  private volatile boolean isAnnounced;
  private long calls; // for people, so it may be a little behind
  private boolean isHeard; // likewise: there was a call since the last sweep
  private volatile long lastCallHereMs; // to within a sweep: calls read no clock for it
  private volatile long lastCallElsewhereMs = Long.MIN_VALUE;
  private long sweptFloor;
  private long reportedFloor;
  private Iterator<SessionLedger.Member> sweeping; // null between sweeps
  private Map<String, Boolean> made; // anonymous objects; null if there are none; guarded by this

  /** One of which only the id is known. */
  Session(String id, Scheduler clock) {
    this.id = id;
    this.clock = clock;
    openedMs = clock.nowMs();
    lastCallHereMs = openedMs;
    state = new Borrowed(false);
  }

  /** One that a client of this node opens. */
  Session(SessionOpened opened, ClientInfo client, Attachment attachment, Future<Void> kept, Scheduler clock) {
    this(opened.session(), clock);
    describe(opened, client, 1);
    this.kept = kept;
    state = new Connected(attachment);
  }

  /**
   * Why a resume fails when another has come between. That may be an attempt that the client has given up long ago, so
   * it is no refusal.
   */
  public static Unavailable overtaken() {
    return new Unavailable("another connection has resumed this session meanwhile; connect again");
  }

  // ---------------------------------------------------------------- its state

  public State state() {
    return state;
  }

  /** Members ask for the latest presence, so it does not matter in which order they hear of two changes. */
  void become(State next) {
    State before = state;
    assert clock.isCurrent() : clock.defect("only the core's thread may change a session");
    assert mayFollow(before, next) : clock.defect(before + " cannot become " + next);
    if (before instanceof Leased lease) {
      lease.timer.stop();
    }
    state = next;
    if (next instanceof Ended) {
      members.forEach(member -> member.sessionEnded(id, floor()));
      members.clear();
    } else if (before.isAway() != next.isAway() && !hasEnded()) {
      members.forEach(member -> member.presenceChanged(id));
    }
  }

  private static boolean mayFollow(State before, State next) {
    if (before instanceof Ending || before instanceof Ended || next instanceof Ended) {
      return before instanceof Ending && next instanceof Ended;
    } else if (next instanceof AtNode || next instanceof Leased) {
      return !(before instanceof Connected || before instanceof Leased && next instanceof Leased);
    }
    return next instanceof Ending || before instanceof Connected || before instanceof Borrowed;
  }

  /** Whether it is {@link Ending} or has {@link Ended}. */
  public boolean hasEnded() {
    State now = state;
    return now instanceof Ending || now instanceof Ended;
  }

  /** Null unless it is {@link Connected}. */
  public Attachment attachment() {
    return state instanceof Connected now ? now.attachment : null;
  }

  /** The message that opens it is no longer under way, so a question about it cannot overtake that message. */
  void announced() {
    isAnnounced = true;
  }

  boolean needsConfirmation() {
    return isAnnounced && state instanceof Connected now && now.attachment.needsConfirmation();
  }

  void confirmed(long askedMs) {
    if (state instanceof Connected now) {
      now.attachment.confirmed(askedMs);
    }
  }

  /** Whether all its calls so far have come over one connection, and so in their order. */
  boolean hasOneWay() {
    return state instanceof Connected now && now.attachment.isConnection() && connections == 1;
  }

  /** Completes when the session is durable. Do not tell the client its id before: a restart could lose it. */
  public Future<Void> kept() {
    return kept;
  }

  void keptWhen(Future<Void> durable) {
    kept = durable;
  }

  /**
   * Completes when the earlier connections will make no more calls. A newer connection must wait for this. Otherwise an
   * unread call on an old connection could run again after the client has repeated it and got its answer.
   */
  public Future<Void> quiet() {
    return quiet;
  }

  void quietWhen(Future<Void> stopped) {
    quiet = quiet.eventually(() -> stopped);
  }

  // ---------------------------------------------------------------- whose it is

  /** @param info null from a version that does not tell it */
  void describe(SessionOpened known, ClientInfo info, int connection) {
    client = Objects.requireNonNullElse(info, ClientInfo.NONE);
    connections = connection;
    opened = known;
  }

  /** Null while only its id is known. */
  SessionOpened opened() {
    return opened;
  }

  int connections() {
    return connections;
  }

  public String id() {
    return id;
  }

  /** Proves that a client that resumes the session is the one that opened it. Never logged. */
  public byte[] secret() {
    return opened.secret().clone();
  }

  /** How long the session survives without an attachment, in milliseconds; 0 also if that is not known. */
  public long leaseMs() {
    return opened == null ? 0 : opened.leaseMs();
  }

  /** The user who opened the session; empty if the client used the shared key, or if that is not known. */
  public String user() {
    return opened == null ? "" : opened.user();
  }

  /** What the client says about itself. */
  public ClientInfo client() {
    return client;
  }

  public void client(ClientInfo now) {
    client = now;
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

  // ---------------------------------------------------------------- its calls

  /** When the session was opened, or this ledger first heard of it. */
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

  long calls() {
    return calls;
  }

  /** When the client made its last call, to within {@link Ledgers#SWEEP_EVERY_MS}. */
  public long lastCallMs() {
    return Math.max(lastCallHereMs, lastCallElsewhereMs);
  }

  long lastCallHereMs() {
    return lastCallHereMs;
  }

  /** Takes in what another ledger knows of its calls. */
  void learn(long itsFloor, long lastCallMs) {
    advanceFloor(itsFloor);
    lastCallElsewhereMs = Math.max(lastCallElsewhereMs, lastCallMs);
  }

  /** The client has received the answers of all its calls below this number. */
  public void advanceFloor(long newFloor) {
    if (newFloor > floor.get()) {
      floor.accumulateAndGet(newFloor, Math::max);
    }
  }

  public long floor() {
    return floor.get();
  }

  /** Whether the floor has risen since this was last asked. */
  boolean takeFloorNews() {
    long before = reportedFloor;
    reportedFloor = floor();
    return reportedFloor > before;
  }

  /** Runs a call that creates or drops an object. It runs once, however often it is sent. */
  public Future<Value> once(Call call, Consumer<Call> route) {
    advanceFloor(call.caller().firstOpen());
    return onceCalls.call(call, floor(), route);
  }

  // ---------------------------------------------------------------- its members

  /** A session without a lease enters the log with its first change, for which an object enlists. */
  boolean mayBeInLog() {
    return mayBeInLog;
  }

  void isInLog() {
    mayBeInLog = true;
  }

  /** Returns false if it is too late to be told of the end. */
  boolean enlist(SessionLedger.Member member) {
    mayBeInLog = true;
    members.add(member);
    if (state instanceof Ended) { // whoever ended it may have missed this member
      members.remove(member);
      return false;
    }
    return true;
  }

  void delist(SessionLedger.Member member) {
    members.remove(member);
  }

  /** Has all members {@link SessionLedger.Member#settle settle} the calls. @return whether any has answered true */
  Future<Boolean> settle(String operation, List<Value> unread) {
    return any(members.stream().map(member -> member.settle(id, operation, unread)).toList());
  }

  static Future<Boolean> any(List<Future<Boolean>> answers) {
    return Future.join(answers).map(all -> answers.stream().anyMatch(Future::result));
  }

  /**
   * Notices new calls, and tells some members which answers the client has received, if there are new ones. The next
   * sweep continues where this one stops. Only one thread at a time may call this.
   */
  void sweep(long nowMs) {
    if (isHeard) {
      isHeard = false;
      lastCallHereMs = nowMs;
    }
    if (sweeping == null && floor() > sweptFloor) {
      sweptFloor = floor();
      sweeping = members.iterator();
    }
    for (int left = SWEPT_AT_ONCE; left > 0 && sweeping != null && sweeping.hasNext(); left--) {
      sweeping.next().answersRead(id, floor());
    }
    if (sweeping != null && !sweeping.hasNext()) {
      sweeping = null;
    }
  }
}
