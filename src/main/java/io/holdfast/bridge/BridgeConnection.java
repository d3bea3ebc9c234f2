package io.holdfast.bridge;

import io.holdfast.access.Principal;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.host.session.Session;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.util.Optional;

/**
 * One connection to the bridge, from its first byte to its last: when it is read, when it is written, and when it ends.
 * {@link FrameReader} reads the frames. {@link Admission} handles them until the client is known,
 * {@link AdmittedClient} from then on. {@link OpenCalls} sends the answers.
 *
 * <p>Runs on the event loop that its {@link ConnectionPlace} names, except {@link #displaced} and {@link #ended}.
 */
final class BridgeConnection implements Session.Attachment {
  private static final long GOODBYE_MS = 1_000;
  /** When the host stops, calls that run are answered within this time. Those that wait are repeated later. */
  private static final long LAST_ANSWERS_MS = 200;
  /** Clients of this bridge speak sooner, also on a busy machine. */
  private static final long SILENT_MS = 3_000;
  /** If the memory for answers is full, a client that does not read is cut this many times sooner. */
  private static final int SHORT_OF_MEMORY = 10;

  final ArrivingAnswers arriving;
  private final ConnectionPlace place;
  private final BridgeSetup setup;
  private final BridgeOptions options;
  private final ClientSocket socket;
  private final String peer;
  private final FrameReader reader;
  private final ConnectionOutput out;
  private final OpenCalls calls;
  private final long openedMs;

  private Admission admission; // null once the client is known
  private AdmittedClient client; // null until it is known
  private boolean isStranger = true;
  private int frameBytes;
  private boolean confirms;
  private boolean readsNotes;
  private boolean isBinary;
  private PickledValues pickles; // null if the client wants JSON
  private long idleMs;
  private boolean directed; // to the port that it may have meant
  private boolean goingOn;
  private boolean stopping;
  private long stoppingMs; // since when
  private boolean ending; // says no more than what is owed, then closes
  private boolean answersLater; // of a wrong key after a while, of the goodbye when it is kept
  private boolean welcomed; // the answer to its proof has been written
  private volatile boolean closed;
  private long lastHeardMs;
  private long lastProgressMs;

  BridgeConnection(BridgeListener listener, BridgeSetup setup, ClientSocket socket) {
    this.setup = setup;
    this.socket = socket;
    place = new ConnectionPlace(this, socket, setup, listener);
    arriving = new ArrivingAnswers(place, this::answered);
    options = setup.options();
    peer = socket.peer().map(SocketAddress::hostAddress).orElse("unknown");
    admission = new Admission(this, setup, socket, peer);
    reader = new FrameReader(this, setup, socket);
    frameBytes = options.frameBytes;
    out = new ConnectionOutput(socket, this, frameBytes, setup.limiter(), setup.owed());
    calls = new OpenCalls(this, setup, out);
    openedMs = setup.clock().nowMs();
    lastHeardMs = openedMs;
    lastProgressMs = openedMs;
    idleMs = options.idleMs;
  }

  /** @param full why the host accepts no more connections; null if it accepts this one */
  void open(HoldfastException full) {
    socket.open(bytes -> loop().context().dispatch(bytes, reader::received), () -> run(this::closed));
    if (full != null) {
      endBecauseOf(full);
      flush();
    }
  }

  /** Where it runs now. Callable from any thread. */
  BridgeLoop loop() {
    return place.loop();
  }

  /** Runs the task soon, on the loop that has the connection then. Callable from any thread. */
  void run(Runnable task) {
    place.run(task);
  }

  /** Whether it may change its event loop at all. */
  boolean mayEverMove() {
    return welcomed && !isOver() && !stopping && !client.isBoundToLoop();
  }

  /** Whether it may do so now, because this one has none of its input or output. */
  boolean isAtRest() {
    return mayEverMove() && calls.mayRead() && out.isAtRest() && reader.isAtRest();
  }

  // ---------------------------------------------------------------- input

  /** Whether the client has room for the answer to another frame. */
  boolean mayRead() {
    return !isOver() && calls.mayRead() && (client == null ? admission.mayRead() : client.mayRead());
  }

  boolean hasOpenCalls() {
    return !calls.isEmpty();
  }

  /** Whether nothing that the client sends matters any more. */
  boolean isOver() {
    return closed || ending;
  }

  /** Call this after a change that may let reading continue. */
  void readOnSoon() {
    reader.readOnSoon();
  }

  void readOn() {
    reader.readOn();
  }

  /** The memory for the large frame that is being handled; null for a small one. */
  FrameMemory.Claim requestMemory() {
    return reader.memory();
  }

  /** Answers a frame that cannot be handled. */
  void refuse(InboundFrame frame, HoldfastException refusal) {
    setup.limiter().refused(peer, "refused a frame: " + refusal);
    if (!closed) {
      out.err(frame.replyAddress, frame.address, refusal);
    }
  }

  /** @throws HoldfastException saying why the frame is refused */
  void handle(InboundFrame frame) {
    if (frame.type == FrameType.PING) {
      out.pong(client != null && !setup.host().reachesLeader(),
          client == null ? Optional.empty() : setup.host().markForClient());
    } else if (client == null) {
      admission.handle(frame);
    } else {
      client.handle(frame);
    }
  }

  // ---------------------------------------------------------------- who it is

  /** The client has authenticated and may make calls from now on. */
  void admitted(Session session, Principal principal, Handshake.Login login) {
    if (login.resume().isPresent() || socket.peer().isEmpty()) { // what a resumed session holds is not known here
      place.stayHome();
    }
    confirms = login.confirms();
    readsNotes = login.unsetNotes();
    isBinary = login.binary();
    if (login.pickles()) {
      pickles = principal == Principal.TRUSTED ? setup.pickles() : setup.usersPickles();
    }
    client = new AdmittedClient(this, setup, session, principal, out, calls);
    admission = null;
    if (login.idleMs() > 0) {
      idleMs = idleMs == 0 ? login.idleMs() : Math.min(idleMs, login.idleMs());
    }
    authenticated();
    reader.limit(options.frameBytes);
    if (login.frameBytes() < frameBytes) {
      frameBytes = login.frameBytes();
      out.limit(frameBytes);
    }
  }

  /** The client has proved a key. */
  void authenticated() {
    isStranger = false;
    setup.limiter().authenticated();
  }

  /** The longest frame that this client accepts, in bytes. Callable on any thread once the client is known. */
  int frameBytes() {
    return frameBytes;
  }

  boolean readsNotes() {
    return readsNotes;
  }

  /** Whether the client reads the tails of frames. Callable on any thread once the client is known. */
  boolean isBinary() {
    return isBinary;
  }

  /** Whether the client confirms answers. Callable on any thread once the client is known. */
  boolean confirms() {
    return confirms;
  }

  /** The answer, which the client will confirm, has been sent. */
  void toConfirm(BridgeCall call) {
    client.unread().sent(call);
  }

  /** How values travel; null if as JSON. Callable on any thread once the client is known. */
  PickledValues pickles() {
    return pickles;
  }

  /** Ends the connection, but only after {@link #answeredLate} has sent one more answer. */
  void answersLater() {
    ending = true;
    answersLater = true;
    lastHeardMs = setup.clock().nowMs();
  }

  /** @param why it was refused; null when all went well */
  void answeredLate(String replyAddress, Throwable why) {
    if (!closed) {
      answersLater = false;
      if (why == null) {
        out.reply(replyAddress, DictValue.of());
      } else {
        out.err(replyAddress, Addresses.AUTH, why instanceof HoldfastException known ? known
            : new Unknown("the session may have ended or not: " + why));
      }
      flush();
    }
  }

  /** As {@link #answeredLate}, with an answer that has a body. */
  void answerLate(String replyAddress, DictValue body) {
    answersLater = false;
    reply(replyAddress, body);
    flush();
  }

  /** Callable on any thread. */
  boolean isClosed() {
    return closed;
  }

  /** Answers the client's proof, unless it was told meanwhile that the connection ends. */
  void welcome(String replyAddress, DictValue answer) {
    if (!isOver()) {
      welcomed = true;
      out.reply(replyAddress, answer);
    }
  }

  void reply(String replyAddress, DictValue body) {
    if (!closed) {
      out.reply(replyAddress, body);
    }
  }

  boolean isStopping() {
    return stopping;
  }

  /** @throws Unavailable when the host is stopping */
  void requireRunning() {
    if (stopping) {
      throw hostStops();
    }
  }

  static Unavailable hostStops() {
    return new Unavailable("this host is stopping; connect to another or try again later");
  }

  /** The user was removed or has a new key: ends the connection and the session, which releases what it holds. */
  void revoked() {
    endWithSession(new Denied("this user was removed from the host, or now has another key or certificate"));
  }

  @Override
  public void ended(Denied why) {
    run(() -> endWithSession(why));
  }

  private void endWithSession(Denied why) {
    if (!closed) {
      endBecauseOf(why);
      if (client != null) {
        client.endSession();
      }
      flush();
    }
  }

  @Override
  public Future<Void> displaced() {
    Promise<Void> stopped = Promise.promise();
    run(() -> {
      endBecauseOf(welcomed ? new Denied("a newer connection has resumed this session; this one ends")
          : Session.overtaken()); // in a handshake, Denied means a wrong key
      stopped.complete();
    });
    return stopped.future();
  }

  private void answered(BridgeCall call) {
    if (call.memory != null) {
      call.memory.close();
    }
    if (call.watch != null) {
      if (!closed) {
        call.watch.answered(call);
      }
      return;
    }
    calls.remove(call);
    if (closed) {
      return;
    }
    calls.answer(call);
    if (call.mayTakeHold()) {
      place.stayHome();
    }
    place.answered(call.failure() == null ? call.answeredBy : null); // a slow object refuses quickly
    if (stopping && calls.isEmpty()) {
      endBecauseOf(hostStops());
    }
    if (ending) {
      out.flushSoon(); // the flush that follows may find that this was the last
    } else {
      readOnSoon();
    }
  }

  /** Sends a frame from the event bus, which does not wait for slow clients: one that does not read is cut. */
  void relay(JsonObject frame) {
    if (closed || ending) {
      return;
    }
    if (out.owed() > options.owedBytes) {
      setup.limiter().log(peer, "was cut: it does not read the messages it registered for; "
          + out.owed() + " bytes wait");
      socket.close();
      return;
    }
    out.relay(frame);
    readOnSoon();
  }

  // ---------------------------------------------------------------- output

  /** Sends what has been written. */
  void flush() {
    if (!closed) {
      out.flush();
      goOn();
    }
  }

  /** Continues what waited for the client to take some output. */
  void goOn() {
    if (closed || goingOn) {
      return;
    }
    goingOn = true; // sending may flush, and flushing come back here
    calls.goOn();
    if (client != null) {
      client.goOn();
    }
    goingOn = false;
    closeWhenDone();
    readOnSoon();
  }

  private void closeWhenDone() {
    if (ending && !answersLater && out.owed() == 0 && !calls.holdsAnswers() && !awaitsAnswers()) {
      socket.close();
    }
  }

  // ---------------------------------------------------------------- the end

  /** After a goodbye: calls that the end of the session cancels are answered before the connection closes. */
  private boolean awaitsAnswers() {
    return client != null && client.hasEnded() && !calls.isEmpty()
        && setup.clock().nowMs() - lastHeardMs < GOODBYE_MS;
  }

  /** Sends the reason, then closes. */
  void endBecauseOf(HoldfastException reason) {
    if (closed || ending) {
      return;
    }
    ending = true;
    if (!stopping) { // a stop is the operator's wish: nothing to warn of
      setup.limiter().log(peer, "was disconnected: " + reason);
    }
    out.err(null, null, reason);
  }

  /**
   * The host is stopping: running calls are answered, then the connection ends. Waiting calls fail, unless the client
   * can repeat them.
   */
  void stop() {
    if (closed || stopping) {
      return;
    }
    stopping = true;
    stoppingMs = setup.clock().nowMs();
    if (client != null) {
      client.stop();
    }
    calls.stop();
    endIfStopped(stoppingMs);
  }

  private void endIfStopped(long nowMs) {
    if (calls.isEmpty() || calls.areOver() && nowMs - stoppingMs >= LAST_ANSWERS_MS) {
      endBecauseOf(hostStops());
      flush();
    }
  }

  /** Cuts connections that do not authenticate, do not read or have gone silent. */
  void sweep(long nowMs) {
    if (reader.wasHeard()) {
      lastHeardMs = nowMs;
    }
    if (out.progressed()) {
      lastProgressMs = nowMs;
    }
    if (lastHeardMs == openedMs && !directed && nowMs - openedMs >= SILENT_MS) {
      directed = true;
      direct();
    }
    if (client == null && nowMs - openedMs >= options.handshakeMs) {
      endBecauseOf(new Timeout("the client did not authenticate within " + options.handshakeMs + " ms"));
      flush();
    }
    if (stopping) {
      endIfStopped(nowMs);
    }
    if (ending) {
      closeWhenDone();
    }
    if (client != null) {
      client.unread().tell();
    }
    reader.sweep();
    place.sweep(nowMs);
    goOn(); // what waited for the memory that others were owed may have missed its end
    long patienceMs = setup.owed().isFull() && out.owed() > FrameMemory.SMALL
        ? options.stallMs / SHORT_OF_MEMORY : options.stallMs;
    if (out.owed() > 0 && nowMs - lastProgressMs >= patienceMs) {
      setup.limiter().log(peer, "was cut: it has taken nothing for " + patienceMs + " ms and is owed "
          + out.owed() + " bytes");
      socket.close();
    } else if (idleMs > 0 && !reader.isPaused() && nowMs - lastHeardMs >= idleMs) {
      endBecauseOf(new Timeout("the client sent nothing for " + idleMs + " ms; " + (setup.isForCallers()
          ? "look for a pause or a blocked event loop of its node, or a cut wire" : "send a ping more often")));
      flush();
    }
  }

  /** Clients of this bridge speak first, those of multiprocessing wait. They show what they get if it is short. */
  private void direct() {
    Integer port = setup.host().ports().get("python");
    if (port != null) {
      out.relay(new JsonObject().put("type", "err").put("message", "this is the port of the bridge; programs that use "
          + "multiprocessing.managers connect to port " + port));
      flush();
    }
  }

  /** Closes it, whatever it still owes. */
  void cut() {
    socket.close();
  }

  private void closed() {
    if (closed) {
      return;
    }
    closed = true;
    if (place.closed()) {
      setup.limiter().leave(isStranger);
    }
    reader.close();
    calls.close();
    if (client != null) {
      client.close();
    }
  }
}
