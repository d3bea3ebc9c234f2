package io.holdfast.python;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.HandoffBatch;
import io.holdfast.pickle.MalformedPickle;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.pickle.Pickled;
import io.holdfast.value.DictValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.holdfast.wire.BadLength;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.MutualChallenge;
import io.holdfast.wire.VanishedPeers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.RecvByteBufAllocator;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.SocketAddress;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One connection of a Python client, from its first byte to its last: the handshake, then either one request to the
 * server itself, or any number of requests to objects, one at a time. Everything here runs on the event loop of its
 * listener, but for {@link #displaced}.
 *
 * <p>While a request is being answered reading goes on, so that the end of a client is noticed whose call waits. A
 * client sends one request at a time. When it sends another before the answer, it was interrupted (Ctrl-C) and would
 * take the answer for that of the new request: so the first call is cancelled and its answer is never sent. The new
 * request waits until the first has ended; with {@link #MOST_WAITING} bytes of it nothing more is read.
 */
final class PythonConnection implements FrameDecoder.Sink, Session.Attachment {
  /** Most bytes that are read behind a request that is being answered. */
  private static final int MOST_WAITING = 1 << 16;
  /** Of a long message; a socket gives it in pieces of up to so many bytes. */
  private static final RecvByteBufAllocator LARGER_AND_LARGER = new AdaptiveRecvByteBufAllocator(64, 1 << 11, 1 << 18);
  /** A set of called objects is first searched for removed ones when it has this size. */
  private static final int FEWEST_TO_FORGET = 100;
  private static final Value NO_ADDRESS = Value.tuple(Value.of("127.0.0.1"), Value.of(0));

  private enum Phase { PROVING, CHALLENGED, ANSWERED, OPEN, LASTING, ENDING }

  private final PythonListener listener;
  private final PythonSetup setup;
  private final NetSocketInternal socket;
  private final String peer;
  private final QuickAck quickAck;
  private final FrameDecoder decoder;
  private final MutualChallenge challenge;
  private final long openedMs;
  private Phase phase = Phase.PROVING;
  private ConnectionProxies proxies; // null until the client is known
  private Value address = NO_ADDRESS;
  private Session session; // null until the client wants to talk to objects
  private Caller caller; // of calls without a number
  private ProxyHolds.Holder holder; // null as long as the session is
  private final AtomicLong calls = new AtomicLong(); // made so far, if they are numbered
  private volatile long floor; // the client has the answers of all calls below
  private boolean ofChild; // the client is a process that multiprocessing started
  private final Set<Referent> used = new HashSet<>(4); // what it has called
  private int forgetsAt = FEWEST_TO_FORGET;
  private Referent lastUsed;
  private Invocation running; // null unless an object is being called
  private boolean waits; // a request to an object has no answer yet
  private boolean interrupted; // and the client no longer waits for it
  private ReplyPortions unfinished; // a long answer that is still being sent; else null
  private Clock.Timer refusal; // null unless it has shown a wrong key
  private FrameMemory.Claim memory; // for a large request, until it is answered; else null
  private boolean busy; // a request is being answered, or the answer has not been taken
  private boolean reading;
  private boolean paused;
  private boolean closed;
  private boolean stopping;
  private long owedSinceMs = Long.MAX_VALUE;

  PythonConnection(PythonListener listener, NetSocket socket, MutualChallenge challenge) {
    this.listener = listener;
    this.setup = listener.setup;
    this.socket = (NetSocketInternal) socket;
    this.challenge = challenge;
    decoder = new FrameDecoder(MutualChallenge.MOST_BYTES, this, listener.spare);
    peer = socket.remoteAddress() == null ? "unknown" : socket.remoteAddress().hostAddress();
    Channel channel = this.socket.channelHandlerContext().channel();
    quickAck = QuickAck.of(channel, PythonListener.LOG);
    channel.config().setRecvByteBufAllocator(LARGER_AND_LARGER); // before the first read, which settles it
    Loopback.unpaced(channel);
    VanishedPeers.notice(channel);
    openedMs = setup.clock().nowMs();
  }

  /** By its name, because the method's return type differs between the supported versions of Vert.x. */
  private void onMessage(Handler<Object> handler) {
    try {
      NetSocketInternal.class.getMethod("messageHandler", Handler.class).invoke(socket, handler);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of Vert.x is not supported; use one that docs/java.md names", e);
    }
  }

  /** @param full why it must go away at once; null when it is welcome */
  void open(HoldfastException full) {
    onMessage(this::received);
    socket.closeHandler(gone -> closed());
    socket.exceptionHandler(broken -> { }); // the close follows
    socket.shutdownHandler(soon -> stop());
    if (full != null) {
      setup.limiter().log(peer, "was turned away: " + full.getMessage());
      phase = Phase.ENDING;
      close();
      return;
    }
    send(challenge.challenge());
  }

  // ---------------------------------------------------------------- input

  private void received(Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      if (!closed && phase != Phase.ENDING) {
        received(bytes);
      }
    } finally {
      bytes.release();
    }
  }

  private void received(ByteBuf bytes) {
    boolean lasting = phase == Phase.LASTING;
    if (!lasting) {
      quickAck.again();
    }
    setup.limiter().received(bytes.readableBytes());
    reading = true;
    byte[] scratch = listener.borrowScratch();
    try {
      decoder.feed(bytes, scratch);
    } catch (BadLength e) {
      end("was disconnected: " + e.getMessage());
    } finally {
      reading = false;
      listener.giveBack(scratch);
    }
    if (lasting && decoder.hasLengthAlone()) {
      quickAck.again(); // what it announces comes when this has been acknowledged
    }
    lookAtWhatWaits();
  }

  /** Another request behind one without an answer shows that the client was interrupted. */
  private void lookAtWhatWaits() {
    if (decoder.waitingBytes() > 0) {
      if (unfinished != null) { // it would read the rest as another answer
        cut("was disconnected: it sent a request before it had read the last answer");
      } else if (waits && !interrupted) {
        interrupted = true;
        if (running != null) {
          running.cancel();
        }
      }
    }
    pauseOrResume();
  }

  private void pauseOrResume() {
    boolean full = decoder.waitingBytes() >= MOST_WAITING;
    if (full != paused && !closed) {
      paused = full;
      if (full) {
        socket.pause();
      } else {
        socket.resume();
      }
    }
  }

  @Override
  public boolean frame(byte[] bytes, int offset, int length) {
    switch (phase) {
      case PROVING -> prove(Arrays.copyOfRange(bytes, offset, offset + length));
      case CHALLENGED -> answerChallenge(Arrays.copyOfRange(bytes, offset, offset + length));
      case ANSWERED -> welcomed(bytes, offset, length);
      case OPEN, LASTING -> request(bytes, offset, length);
      case ENDING -> { }
    }
    return !busy && !closed && phase != Phase.ENDING;
  }

  @Override
  public FrameDecoder.Verdict large(byte[] bytes, int offset, int count, int length) {
    if (memory == null) {
      memory = setup.host().frameMemory().claim(length, () -> run(this::readOn));
    }
    return memory.isWaiting() ? FrameDecoder.Verdict.WAIT
        : memory.isGranted() ? FrameDecoder.Verdict.KEEP : FrameDecoder.Verdict.SKIP;
  }

  @Override
  public boolean skipped(long length) {
    busy = true;
    answer(memory != null ? failed(memory.refusal(), phase == Phase.LASTING)
        : Reply.traceback("ValueError: a message of " + length + " bytes is too long: this host accepts at most "
            + setup.options().messageBytes + " bytes. Send the value in parts, or raise "
            + "limits.python.messageBytes"));
    return !busy && !closed && phase != Phase.ENDING;
  }

  // ---------------------------------------------------------------- authentication

  private void prove(byte[] answer) {
    if (challenge.proves(answer)) {
      phase = Phase.CHALLENGED;
      send(MutualChallenge.welcome());
      return;
    }
    phase = Phase.ENDING;
    long delay = setup.limiter().wrongKey(peer);
    setup.limiter().refused(peer, challenge.isLegacy() && !setup.options().md5
        ? "authenticated with MD5, which is switched off (pythonMd5)" : "has a wrong key");
    refusal = listener.after(delay, () -> {
      if (!closed) {
        send(MutualChallenge.failure());
        close();
      }
    });
  }

  private void answerChallenge(byte[] message) {
    byte[] answer = challenge.answer(message);
    if (answer == null) {
      end("was disconnected: it sent no valid challenge");
      return;
    }
    phase = Phase.ANSWERED;
    send(answer);
  }

  private void welcomed(byte[] bytes, int offset, int length) {
    if (!MutualChallenge.isWelcome(Arrays.copyOfRange(bytes, offset, offset + length))) {
      end("was disconnected: it rejected the host's proof of the key");
      return;
    }
    phase = Phase.OPEN;
    setup.limiter().authenticated();
    decoder.skipLongerThan(setup.options().messageBytes);
    SocketAddress local = socket.localAddress();
    if (local != null && local.hostAddress() != null) {
      address = Value.tuple(Value.of(local.hostAddress()), Value.of(local.port()));
    }
    proxies = new ConnectionProxies(setup.typeids(), address);
  }

  // ---------------------------------------------------------------- requests

  private void request(byte[] bytes, int offset, int length) {
    busy = true;
    waits = phase == Phase.LASTING;
    Future<Reply> answer;
    Request request = null;
    try {
      request = Request.of(Pickled.read(bytes, offset, length, proxies, PickleLimits.DEFAULT,
          setup.seal()));
      answer = phase == Phase.OPEN ? first(request) : ofObject(request);
    } catch (RuntimeException | StackOverflowError refused) {
      answer = Future.failedFuture(refused);
    } catch (OutOfMemoryError e) { // its values take far more memory than its bytes
      answer = Future.failedFuture(request == null
          ? new Unavailable("the host has too little memory to read this request; send the value in parts")
          : new Unknown("the host ran out of memory while it handled this request"));
    }
    if (memory != null) {
      memory.closeSoon(); // the answer closes it earlier
    }
    boolean ofMethod = request != null && request.ident() != null;
    if (answer.succeeded()) {
      answer(answer.result());
      return;
    }
    answer.onComplete(done -> run(() -> {
      if (done.cause() instanceof Denied && session != null && session.hasEnded()) {
        close(); // a program connects again after EOFError, and not after PermissionError
      } else {
        answer(done.succeeded() ? done.result() : failed(done.cause(), ofMethod));
      }
    }));
  }

  /** On the event loop: at once when this is it. */
  private void run(Runnable task) {
    ContextInternal context = listener.context();
    if (context.nettyEventLoop().inEventLoop()) {
      task.run();
    } else {
      HandoffBatch.to(context.nettyEventLoop(), task);
    }
  }

  private Reply failed(Throwable failure, boolean ofMethod) {
    if (failure instanceof Adapter.NotExposed unknown) {
      return Reply.traceback("KeyError: " + Value.of(unknown.getMessage()));
    } else if (!(failure instanceof HoldfastException || failure instanceof Raised
        || failure instanceof MalformedPickle || failure instanceof NeedsWorkers
        || failure instanceof UnsuitableValue)) {
      listener.unexpected(failure);
    }
    return ofMethod ? FailureReply.ofMethod(failure, challenge.isLegacy()) : FailureReply.remote(failure);
  }

  private static Raised handleRefused() {
    return Raised.typeError("a Pipe's end, a socket or a torch tensor is pickled as a handle to the process that sends "
        + "it. The handle works once, and only while that process lives, so it can be put into a queue but not be "
        + "stored. Store the data: tensor.numpy() or pickle.dumps(tensor); use a manager's Queue instead of a Pipe");
  }

  private Future<Reply> first(Request request) {
    if (request.hasHandle()) {
      return Future.failedFuture(handleRefused());
    }
    if (request.ident() != null) {
      return Future.failedFuture(Raised.builtin("AssertionError", Value.of(request.method()) + " unrecognized"));
    }
    if (!request.method().equals("accept_connection")) {
      return listener.functions().run(request);
    }
    String name = proxies.introduce(request.callerName());
    session = setup.host().sessions().open(0, "", ClientInfo.ofProcess(name, "python", socket.remoteAddress() == null
        ? "" : socket.remoteAddress().toString(), true), this);
    caller = new Caller(session.id(), "", Call.NOT_REPEATED, 0);
    holder = setup.holds().new Holder(session, this::nextCaller);
    ofChild = !request.isOfMainProcess();
    phase = Phase.LASTING;
    return Future.succeededFuture(Reply.NONE);
  }

  /** In a cluster, calls are numbered: another host may have to repeat them. */
  private Caller nextCaller() {
    return setup.host().repeatsCalls() ? new Caller(session.id(), "", calls.incrementAndGet(), floor) : caller;
  }

  private Future<Reply> ofObject(Request request) {
    String ident = request.ident() == null ? "None" : request.ident();
    Referent known = setup.table().find(ident);
    if (known != null) {
      return call(known, request);
    }
    Promise<Referent> here = Promise.promise();
    setup.find(ident).onComplete(found -> run(() -> here.handle(found)));
    return here.future().compose(referent -> call(referent, request),
        missing -> Future.succeededFuture(FailureReply.remote(missing)));
  }

  private Future<Reply> call(Referent referent, Request request) {
    if (request.hasHandle() && !referent.adapter().givesOnce()) {
      return Future.failedFuture(handleRefused());
    }
    if (referent != lastUsed) {
      lastUsed = referent;
      use(referent);
    }
    floor = calls.get() + 1;
    session.called();
    running = new Invocation(setup, referent, holder, request);
    if (interrupted) {
      running.cancel();
    }
    return referent.adapter().call(request.method(), running);
  }

  private void use(Referent referent) {
    if (!closed && !referent.isActor() && used.add(referent)) {
      referent.enter(ofChild);
      if (used.size() >= forgetsAt) {
        used.removeIf(Referent::isGone);
        forgetsAt = Math.max(FEWEST_TO_FORGET, 2 * used.size());
      }
    }
  }

  // ---------------------------------------------------------------- output

  private void answer(Reply reply) {
    boolean unwanted = interrupted;
    running = null;
    waits = false;
    interrupted = false;
    if (memory != null) {
      memory.close();
      memory = null;
    }
    if (closed) {
      return;
    } else if (unwanted) {
      answered();
      return;
    }
    PickleWriter pickle = pickled(reply);
    setup.limiter().sent(pickle.length());
    send(new ReplyPortions(pickle.pieces(), pickle.length()));
  }

  /** A portion after the other, as the socket takes them: one is not in its queue before the last one has left. */
  private void send(ReplyPortions reply) {
    ByteBufAllocator allocator = socket.channelHandlerContext().alloc();
    Future<Void> taken = socket.writeMessage(reply.next(allocator));
    unfinished = reply;
    while (!reply.isDone()) {
      if (!taken.isComplete()) {
        owedSinceMs = setup.clock().nowMs();
        taken.onSuccess(gone -> {
          owedSinceMs = Long.MAX_VALUE;
          if (!closed) {
            send(reply);
          }
        });
        return;
      } else if (taken.failed()) {
        return; // the close follows
      }
      taken = socket.writeMessage(reply.next(allocator));
    }
    unfinished = null;
    answered();
  }

  private void answered() {
    if (phase == Phase.OPEN || stopping) { // one request to the server itself is all
      phase = Phase.ENDING;
      close();
      return;
    }
    if (socket.writeQueueFull()) {
      owedSinceMs = setup.clock().nowMs();
      socket.drainHandler(taken -> {
        owedSinceMs = Long.MAX_VALUE;
        next();
      });
    } else {
      next();
    }
  }

  private void next() {
    busy = false;
    readOn();
  }

  private void readOn() {
    if (!busy && !reading && !closed) {
      reading = true;
      try {
        decoder.resume();
      } catch (BadLength e) {
        end("was disconnected: " + e.getMessage());
      } finally {
        reading = false;
      }
      lookAtWhatWaits();
    }
  }

  private PickleWriter pickled(Reply reply) {
    try {
      return written(reply);
    } catch (RuntimeException | StackOverflowError cannot) {
      if (!(cannot instanceof HoldfastException || cannot instanceof MalformedPickle)) {
        listener.unexpected(cannot);
      }
      return written(Reply.unserializable("ValueError: the result cannot be pickled: " + cannot.getMessage()));
    }
  }

  private PickleWriter written(Reply reply) {
    PickleWriter out = new PickleWriter(proxies, PickleLimits.DEFAULT, setup.seal());
    reply.write(out, address);
    out.end();
    return out;
  }

  private void send(byte[] message) {
    setup.limiter().sent(message.length);
    socket.write(Buffer.buffer().appendInt(message.length).appendBytes(message));
  }

  // ---------------------------------------------------------------- its end

  /** Ends what takes too long. */
  void sweep(long nowMs) {
    PythonOptions limits = setup.options();
    if (isStranger() && nowMs - openedMs >= limits.handshakeMs) {
      end("was disconnected: it did not authenticate within " + limits.handshakeMs + " ms");
    } else if (owedSinceMs != Long.MAX_VALUE && nowMs - owedSinceMs >= limits.stallMs) {
      cut("was disconnected: it did not read its answer for " + limits.stallMs + " ms");
    }
    if (memory != null && !busy && memory.expire()) {
      decoder.reconsider();
      readOn();
    }
  }

  /** Closes it without waiting until the client has taken what it was sent. */
  private void cut(String why) {
    end(why);
    socket.channelHandlerContext().close();
  }

  boolean isStranger() {
    return proxies == null;
  }

  /** The entrance stops: what runs is still answered, what waits is cancelled. */
  private void stop() {
    stopping = true;
    if (holder != null) {
      holder.close(false);
    }
    if (!busy) {
      phase = Phase.ENDING;
      close();
    }
  }

  private void close() {
    socket.shutdownHandler(null); // Vert.x calls it for every close, also for one of ours
    socket.close();
  }

  private void end(String why) {
    if (!closed && phase != Phase.ENDING) {
      setup.limiter().refused(peer, why);
    }
    phase = Phase.ENDING;
    close();
  }

  private void closed() {
    closed = true;
    if (memory != null) {
      memory.close();
    }
    if (refusal != null) {
      refusal.stop();
    }
    used.forEach(Referent::leave);
    used.clear();
    listener.left(this, isStranger());
    if (holder != null) {
      holder.close(running == null && phase == Phase.LASTING).forEach(this::keepOnlyIfOwned);
    }
  }

  /** Others release a lock that has no owner without this session, which would then stay for ever. */
  private void keepOnlyIfOwned(String lock) {
    setup.objects().call(Caller.anonymous(), lock, "describe", Arguments.none()).onSuccess(described -> {
      if (((DictValue) described).get("options") instanceof DictValue options
          && Value.of(false).equals(options.get("owned"))) {
        holder.forget(lock);
      }
    });
  }

  /** The call that waits is answered, and then the connection closes. */
  @Override
  public void ended(Denied why) {
    run(this::stop);
  }

  /** The cluster has ended the session, mostly because this host was cut off. The next connection gets another one. */
  @Override
  public Future<Void> displaced() {
    run(() -> {
      holder.close(false);
      cut("was disconnected: its session has ended");
    });
    return Future.succeededFuture();
  }
}
