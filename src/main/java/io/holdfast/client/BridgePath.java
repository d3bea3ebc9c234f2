package io.holdfast.client;

import io.holdfast.client.bridge.BridgeDialer;
import io.holdfast.client.bridge.CallFrames;
import io.holdfast.client.bridge.KnownVoters;
import io.holdfast.client.bridge.Lookout;
import io.holdfast.client.bridge.Receipts;
import io.holdfast.client.bridge.Retries;
import io.holdfast.client.bridge.VoterDialer;
import io.holdfast.client.bridge.Welcome;
import io.holdfast.client.call.SessionLife;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.Host;
import io.holdfast.host.VertxHost;
import io.holdfast.model.Call;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextBuilder;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection to the bridge of a host in another JVM. Its session survives broken connections.
 *
 * <p>When the TCP connection breaks, the path connects again: to the next host if it has several addresses. It resumes
 * the session, and its {@link PendingCalls} go on. The path breaks the connection itself when its {@link Lookout} has
 * found a better host.
 *
 * <p>The session is lost when it cannot be resumed, or when no host could be reached for too long: for the patience,
 * or for the lease of the session if the client has acquired or leased something. Then everything it held is
 * released, calls that were sent fail with {@code Unknown}, calls that may rely on what it held with {@code
 * Unavailable}, the handler of {@link #onSessionLost} runs, and a new session begins as soon as a host can be
 * reached.
 *
 * <p>Thread-safe. The path has a context of its own, on which it answers calls.
 */
@ApiStatus.Internal
public final class BridgePath implements CallPath {
  private static final Logger log = LoggerFactory.getLogger(SharedObjects.class);
  private static final long GOODBYE_MS = 2_000;
  private static final long LONGEST_MOVE_MS = 1_000;

  // for its link and its calls, which only read them
  final PendingCalls calls;
  final Receipts receipts = new Receipts();
  volatile BridgeAddress address; // written on the context; the host in use comes first
  BridgeLink link; // null while there is no connection
  Welcome welcome; // null when the session is lost
  HoldfastException trouble; // why there is no connection
  Promise<Void> closing; // null until it begins to close

  private final ContextInternal context;
  private final CloseFuture owner;
  private final Closeable closeHook = done -> closeWithOwner().onComplete(done);
  private final BridgeDialer dialer;
  private final VertxHost slot; // null unless the hosts are of this Vert.x cluster
  private final Promise<BridgePath> connected;
  private volatile String session;
  private volatile boolean inDoubt; // whether the session still lives
  private volatile String givenUp; // a session that the next tick loses
  private volatile SessionLife inCluster; // counts only the pongs of a host that reaches a leader
  String mark; // how far the host's log has reached, which the next handshake shows; null if no host has said so
  private volatile boolean missesLeader; // the host, as its latest pong has said
  private volatile Runnable sessionLost = () -> { };
  private volatile Runnable doubted = () -> { };
  private volatile LongSupplier received = () -> 0;

  // on the context
  private Lookout lookout; // of that connection; null if the session cannot go on at another host
  private BridgeAddress better; // where the lookout has sent this client; null unless that ends the connection soon
  private long moveAtMs; // at the latest
  private final Retries retries;
  private SessionLife life;
  private final ArrayDeque<Long> pings = new ArrayDeque<>(); // when those were sent that are not answered
  private long lastTickMs;
  private long lastHeardMs;
  private long lastPingMs;
  private Throwable lastingFailure; // of the first connection: waiting for the host would not end it
  private int tried; // hosts, one after the other
  private boolean connecting;
  private long floor; // what the program had received when the session was lost or closed
  private long goodbye; // the number of its answer
  private boolean dismissed; // it came
  private volatile boolean closed; // written on the context
  private long ticker;

  /** On the context, so that the NetClient belongs to it: Vert.x keeps those of others until it is closed itself. */
  private BridgePath(ContextInternal context, CloseFuture owner, BridgeDialer dialer, Promise<BridgePath> connected) {
    this.context = context;
    this.owner = owner;
    this.dialer = dialer;
    this.connected = connected;
    retries = new Retries(dialer.platform.random());
    address = dialer.first();
    slot = dialer.isOfOwnCluster() ? VertxHost.of(context.owner()) : null;
    calls = new PendingCalls(context, this);
  }

  /**
   * Connects to a bridge and opens a session. As other resources of Vert.x, the connection is closed with the Vert.x
   * instance, or with the verticle that called this method.
   *
   * @return completes on the caller's context, if there is one; fails with {@code Unavailable} when no host answers
   *     there, and with {@code Denied} when the key is wrong
   */
  public static Future<BridgePath> connect(Vertx vertx, BridgeAddress address) {
    return connect(vertx, address, 0, false);
  }

  /**
   * @param waitMs how long to try again while no host answers
   * @param sharesLoop whether the path runs on the event loop of the caller, if that has one
   */
  static Future<BridgePath> connect(Vertx vertx, BridgeAddress address, long waitMs, boolean sharesLoop) {
    return connect(vertx, own -> new BridgeDialer(own, address), waitMs, sharesLoop);
  }

  /**
   * Connects to the voters of this clustered Vert.x, of which one must have made an offer. Call it outside verticles,
   * or the client ends with that verticle.
   *
   * @param leaseMs negative for the usual one
   */
  public static Future<BridgePath> connectToVoters(Vertx vertx, long leaseMs) {
    return connect(vertx, own -> new VoterDialer(own, KnownVoters.of(vertx), leaseMs), 0, false);
  }

  private static Future<BridgePath> connect(Vertx vertx, Function<ContextInternal, BridgeDialer> dialer, long waitMs,
      boolean sharesLoop) {
    VertxInternal internal = (VertxInternal) vertx;
    if (internal.closeFuture().isClosed()) {
      return Future.failedFuture(new Unavailable("this Vert.x instance is closed; use another"));
    }
    ContextInternal current = (ContextInternal) Vertx.currentContext();
    ContextInternal caller = current != null && current.owner() == vertx ? current : null;
    // Off any context the Future must not need an event loop: the caller may close Vert.x with what follows it.
    Promise<BridgePath> connected = caller == null ? Promise.promise() : caller.promise();
    CloseFuture owner = caller == null ? internal.closeFuture() : caller.closeFuture();
    ContextBuilder builder = internal.contextBuilder().withThreadingModel(ThreadingModel.EVENT_LOOP)
        .withCloseFuture(new CloseFuture());
    ContextInternal own = (sharesLoop && caller != null ? builder.withEventLoop(caller.nettyEventLoop()) : builder)
        .build();
    own.runOnContext(start -> new BridgePath(own, owner, dialer.apply(own), connected).begin(waitMs));
    return connected.future();
  }

  private void begin(long waitMs) {
    if (owner.add(closeHook)) {
      openFirst(nowMs(), waitMs);
    } else {
      close();
    }
  }

  private void openFirst(long sinceMs, long waitMs) {
    BridgeLink.open(context, dialer, address, this, Optional.empty()).onSuccess(opened -> {
      if (closed) {
        opened.abandon(new Unavailable("this client is closed"));
        return;
      }
      adopt(opened);
      ticker = context.owner().setPeriodic(life.tickMs(), tick -> tick());
      connected.complete(this);
    }).onFailure(e -> {
      if (lastingFailure == null && waitMs > 0 && !(e instanceof Denied)
          && (dialer.hasTlsFailed() || !(e instanceof Unavailable))) {
        lastingFailure = e;
      }
      if (closing == null && !(e instanceof Denied) && nextOfRound()) {
        openFirst(sinceMs, waitMs);
      } else if (closing != null || waitMs == 0 || e instanceof Denied) {
        failFirst(e);
      } else if (lastingFailure != null) {
        failFirst(lastingFailure);
      } else {
        waitForHost(sinceMs, waitMs, e);
      }
    });
  }

  /** Each address has failed once more. */
  private void waitForHost(long sinceMs, long waitMs, Throwable last) {
    long leftMs = waitMs - (nowMs() - sinceMs);
    if (leftMs <= 0) {
      failFirst(new Unavailable("no host answered within " + waitMs + " ms. The last attempt failed: "
          + last.getMessage() + ". Start the host, check the address, or raise 'waitForHost'"));
      return;
    }
    context.setTimer(Math.min(leftMs, retries.failed(Retries.NO_LEASE)), again -> {
      if (closing == null) {
        openFirst(sinceMs, waitMs);
      }
    });
  }

  private void failFirst(Throwable why) {
    connected.tryFail(why);
    close();
  }

  /** Turns to the next host. @return false when each of them was tried once */
  private boolean nextOfRound() {
    address = dialer.after(address);
    tried = (tried + 1) % dialer.count(address);
    return tried > 0;
  }

  private void adopt(BridgeLink opened) {
    link = opened;
    welcome = opened.welcome();
    missesLeader = false;
    inCluster = SessionLife.inCluster(welcome.leaseMs(), opened.provedMs());
    session = welcome.session();
    life = new SessionLife(welcome.leaseMs(), opened.provedMs());
    dialer.works(address);
    lookout = welcome.node().filter(node -> (dialer.count(address) > 1 || isLocal()) && welcome.leaseMs() > 0)
        .map(node -> new Lookout(context, dialer, address, each -> each.key().bytes(), node, this::moveTo))
        .orElse(null);
    inDoubt = false;
    pings.clear();
    trouble = null;
    tried = 0;
    retries.succeeded();
    lastHeardMs = nowMs();
    lastPingMs = lastHeardMs;
    lastTickMs = lastHeardMs;
    if (welcome.isResumed()) {
      receipts.repeat(opened::sendReceipt);
    } else {
      receipts.forget();
    }
    calls.connected(welcome);
  }

  @Override
  public boolean isLocal() {
    return dialer.isOfOwnCluster();
  }

  @Override
  public Object hosts() {
    BridgeAddress all = address;
    return Stream.concat(Stream.of(new BridgeAddress.Other(all.host(), all.port())), all.others().stream())
        .collect(Collectors.toSet());
  }

  @Override
  public String session() {
    return session;
  }

  @Override
  public long nowMs() {
    return dialer.platform.nowMs();
  }

  @Override
  public boolean mayHaveEnded(String id) {
    return inDoubt || !id.equals(session) || id.equals(givenUp);
  }

  /** While the host of another cluster is silent, {@link #tick} decides. */
  @Override
  public long confirmedUntilMs() {
    return missesLeader || isLocal() ? inCluster.surelyUntilMs() : Long.MAX_VALUE;
  }

  @Override
  public void giveUp(String id) {
    givenUp = id;
  }

  @Override
  public void onDoubt(Runnable handler) {
    doubted = handler;
  }

  @Override
  public void onGoodbye(LongSupplier receivedBelow) {
    received = receivedBelow;
  }

  /**
   * Sets a handler that runs on the path's context each time a session is lost. All locks and permits of that session
   * are released by then, or will be when the host notices. Calls that the handler makes belong to the new session, if
   * there is one already.
   */
  public BridgePath onSessionLost(Runnable handler) {
    sessionLost = handler;
    return this;
  }

  // ---------------------------------------------------------------- calls

  @Override
  public void call(Call call) {
    if (closed) { // also when Vert.x is, whose event loops take nothing then
      call.fail(new Unavailable("this client is closed"));
    } else if (dialer.isOfOwnCluster() && call.origin() != null && call.origin().scope() != null) {
      // This node has started a host since, and only that can take the call into the transaction of its caller.
      Host.of(context.owner()).ifPresentOrElse(host -> host.router().call(call), () -> calls.add(call));
    } else {
      calls.add(call);
    }
  }

  /** The answer of a call, as {@link PendingCalls#answered} takes it, or of the goodbye. */
  void answered(long number, Value result, HoldfastException failure, boolean confirm) {
    if (closing != null && number == goodbye) {
      dismissed = true; // the close of the connection follows
    } else {
      calls.answered(number, result, failure, confirm);
    }
  }

  /** The host has heard what was sent before that time. */
  void proved(long sentMs) {
    life.answered(sentMs);
    receipts.proved(sentMs);
  }

  /** Tells the host that the program has a result. @param give gives it to the program, as soon as that is sent */
  void received(long callId, Runnable give) {
    if (!context.inThread()) {
      context.nettyEventLoop().execute(() -> received(callId, give));
      return;
    }
    calls.endLoan(); // first: the answer to a call that was written earlier must not prove this receipt
    receipts.add(callId, nowMs(), give);
    if (link == null) {
      receipts.sent();
    } else {
      link.sendReceipt(callId);
    }
  }

  // ---------------------------------------------------------------- connections

  /** After a pause of this process what comes now may be older than the end of the session: that is told first. */
  void arriving() {
    if (welcome != null && isLost(nowMs())) {
      doubt();
    }
  }

  /** Null while a pong is due. Otherwise it says, on any thread, whether {@link #arriving} would have nothing to do. */
  BooleanSupplier whileCurrent() {
    SessionLife present = life;
    return pings.isEmpty() ? () -> !present.mayHaveEnded(nowMs()) && !mayHaveEnded(session) : null;
  }

  /**
   * Whether the session counts as lost by then. What it holds may belong to others when its lease is over. If it holds
   * nothing there is more time: a host that was restarted may still resume it. A node of the cluster behaves as one
   * with a host does: it keeps trying, unless a holder has asked to hear of a loss.
   */
  private boolean isLost(long ms) {
    if (isLocal()) {
      return mayHaveEnded(session);
    }
    return mayHaveEnded(session) || (calls.holds() ? life.mayHaveEnded(ms) : welcome.leaseMs() > 0
        && life.silentFor(ms) >= Math.max(SessionLife.surely(welcome.leaseMs()), address.patienceMs()));
  }

  /** The oldest ping without an answer was answered. */
  void ponged(boolean reachesLeader) {
    Long sentMs = pings.poll();
    if (sentMs != null && lookout == null) {
      proved(sentMs);
    } else if (sentMs != null) {
      life.answered(sentMs); // receipts stay: a host that is cut off has heard them, and cannot pass them on
      lookout.ponged(reachesLeader);
    }
    missesLeader = !reachesLeader;
    if (!reachesLeader) {
      doubted.run();
    } else if (sentMs != null) {
      inCluster.answered(sentMs);
    }
  }

  private void moveTo(BridgeAddress other) {
    better = other;
    moveAtMs = nowMs() + LONGEST_MOVE_MS;
    moveIfDue();
  }

  /** Whether new calls wait, because the client is about to leave its connection. */
  boolean isMoving() {
    return better != null;
  }

  /** A message of the event bus cannot be repeated, so it gets a moment for its answer. */
  private void moveIfDue() {
    if (better == null || link == null || calls.awaitsMessages() && nowMs() < moveAtMs) {
      return;
    }
    link.cut(new Unavailable(address + " is cut off from its cluster, or no longer leads it"));
  }

  /** The connection has ended. @param reason the most likely one */
  void broken(BridgeLink broken, HoldfastException reason) {
    if (broken != link) {
      return;
    }
    link = null;
    trouble = reason;
    BridgeAddress next = better == null ? dialer.after(address) : better; // most likely its host is gone
    better = null;
    if (lookout != null) {
      lookout.stop();
      lookout = null;
    }
    receipts.sent();
    if (closing != null) {
      address = next;
      leave();
      return;
    }
    calls.broken();
    if (welcome != null && welcome.leaseMs() == 0) { // the host may not have noticed: it would resume it
      lose();
    }
    address = next;
    reconnect();
  }

  private void reconnect() {
    connecting = true;
    BridgeLink.open(context, dialer, address, this, Optional.ofNullable(welcome))
        .onComplete(done -> connecting = false).onSuccess(this::reconnected).onFailure(this::notReconnected);
  }

  private void notReconnected(Throwable why) {
    boolean more = nextOfRound();
    if (closing != null) {
      leave();
      return;
    }
    trouble = why instanceof HoldfastException known ? known : new Unavailable(why.toString());
    if (trouble instanceof Denied && welcome != null) { // another key: the session is out of reach
      lose();
    }
    if (more) {
      reconnect();
      return;
    }
    long leaseMs = welcome == null ? Retries.NO_LEASE : welcome.leaseMs();
    context.setTimer(retries.failed(leaseMs), again -> {
      if (closing == null) {
        reconnect();
      }
    });
  }

  private void reconnected(BridgeLink opened) {
    if (closing != null) {
      link = opened;
      receipts.repeat(opened::sendReceipt);
      goodbye = endSession(opened);
      return;
    }
    if (welcome != null && isLost(nowMs())) {
      lose();
    }
    boolean isResumed = opened.welcome().isResumed();
    if (welcome == null && isResumed) { // its loss was told meanwhile: nobody would give back what it has
      receipts.repeat(opened::sendReceipt);
      endSession(opened);
      reconnect();
      return;
    }
    if (welcome != null && !isResumed) {
      trouble = new Unavailable("the host has ended the session");
      lose();
    }
    adopt(opened);
  }

  /** Tells the holders of locks at once that others may have them. */
  private void doubt() {
    if (!inDoubt) {
      inDoubt = true;
      doubted.run();
    }
  }

  private void lose() {
    doubt();
    welcome = null;
    floor = received.getAsLong();
    if (isLocal() && calls.holds()) { // its program has set no handler, and need not watch its locks
      log.warn("this client has lost its session, and all that it held: {}. Its next calls have a new session",
          trouble.getMessage());
    }
    calls.sessionLost();
    context.runOnContext(told -> sessionLost.run()); // a turn of its own: what it throws stops nothing here
  }

  private void tick() {
    long now = nowMs();
    if (link != null && link.wasHeard()) {
      lastHeardMs = now;
      life.heardSince(lastTickMs);
    }
    lastTickMs = now;
    if (closing == null && welcome != null && isLost(now + life.tickMs())) {
      HoldfastException silence = new Unavailable(address + (session.equals(givenUp)
          ? " reached no leader for " + inCluster.silentFor(now) : " did not answer for " + life.silentFor(now))
          + " ms");
      trouble = trouble == null ? silence : trouble;
      lose();
      if (link != null) {
        link.abandon(silence);
      }
    } else if (link != null && now - lastHeardMs >= life.silenceMs()) {
      link.abandon(new Unavailable("nothing was heard from " + address + " for " + life.silenceMs() + " ms"));
    }
    if (lookout != null && better == null) {
      lookout.tick(!pings.isEmpty() && now - Math.max(lastHeardMs, pings.peek()) >= Lookout.SILENT_MS, now);
    }
    long pingEveryMs = lookout == null && !isLocal() ? life.pingEveryMs() // voters cut a silent node sooner
        : Math.min(life.pingEveryMs(), Lookout.PING_EVERY_MS);
    if (link != null && now - lastPingMs >= pingEveryMs) {
      lastPingMs = now;
      pings.add(now);
      CallFrames.ping(link.out());
    }
    moveIfDue();
    calls.tick(now);
  }

  // ---------------------------------------------------------------- the end

  @Override
  public boolean isClosed() {
    return closed;
  }

  @Override
  public Future<CallPath> openAnother(long leaseMs) {
    return (isLocal() ? connectToVoters(context.owner(), leaseMs)
        : connect(context.owner(), address.withLeaseMs(leaseMs))).map(path -> path);
  }

  @Override
  public Future<Void> close() {
    if (closed) {
      return Future.succeededFuture();
    }
    calls.leaving();
    Promise<Void> done = Promise.promise();
    context.runOnContext(start -> close(done));
    return done.future();
  }

  private Future<Void> closeWithOwner() {
    return isLocal() && owner == context.owner().closeFuture() ? slot.afterLastCalls(this::close).mapEmpty() : close();
  }

  private void close(Promise<Void> done) {
    if (closed) {
      done.complete();
      return;
    }
    if (closing != null) {
      closing.future().onComplete(done);
      return;
    }
    closing = done;
    floor = received.getAsLong();
    retries.succeeded();
    context.setTimer(GOODBYE_MS, late -> finish()); // the program does not wait for longer
    if (link != null) {
      goodbye = endSession(link);
    } else if (!connecting) {
      leave();
    }
  }

  /** Without a goodbye the host would keep what the session holds until its lease is over: so it is said again. */
  private void leave() {
    boolean isOver = dismissed || welcome == null || life.mayHaveEnded(nowMs()) || welcome.leaseMs() == 0;
    if (isOver || closed && context.owner().closeFuture().isClosed()) {
      finish();
      dialer.close();
      owner.remove(closeHook);
    } else {
      context.setTimer(retries.failed(welcome.leaseMs()), again -> reconnect());
    }
  }

  /** Says goodbye; the host then closes the connection. @return the number of the answer */
  private long endSession(BridgeLink ending) {
    long number = calls.nextNumber();
    CallFrames.auth(ending.out(), number, DictValue.of("op", "close", "floor", floor));
    context.setTimer(GOODBYE_MS, late -> ending.abandon(new Unavailable("this client is closed")));
    return number;
  }

  private void finish() {
    if (closed) {
      return;
    }
    closed = true;
    doubt();
    context.owner().cancelTimer(ticker);
    calls.closed();
    connected.tryFail(new Unavailable("this client was closed before it was connected"));
    closing.complete();
  }
}
