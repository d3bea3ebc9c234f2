package io.holdfast.connection;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.JavaValues;
import io.holdfast.pickle.MalformedPickle;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.pickle.Pickled;
import io.holdfast.pickle.ProxyTable;
import io.holdfast.pickle.Seal;
import io.holdfast.system.RandomBytes;
import io.holdfast.value.Value;
import io.holdfast.wire.BadLength;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.MutualChallenge;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetSocket;
import java.io.EOFException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToLongFunction;

/**
 * A connection to a Python program, as its {@code multiprocessing.connection.Connection}. Both sides send messages at
 * any time. A message is one value ({@link #send}, Python's {@code send}) or plain bytes ({@link #sendBytes}).
 *
 * <p><b>Pickles are data.</b> Python writes values as pickles. They are read as data: no class is looked up and no code
 * runs. An instance of a Python class arrives as a {@link Value} that can be sent back to a program with the same key.
 * Python itself runs what is in a pickle, so it must trust everybody who has the key.
 *
 * <p><b>Order and threads.</b> Messages arrive in the order in which they were sent, and calls of {@link #receive} get
 * them in the order of the calls. Thread-safe. Futures complete on the caller's Vert.x context.
 *
 * <p><b>Back-pressure.</b> While nobody calls {@code receive}, at most one message and 64 KiB more are read; then the
 * sender waits. A future of {@code send} completes when the operating system has taken the message. Wait for it: when
 * more than {@link ConnectionOptions#setMessageBytes} are on their way, {@code send} fails with {@code Full}.
 */
public final class Connection {
  private static final int MOST_WAITING = 64 << 10;
  private static final int KEY_BYTES = 32;

  private final ContextInternal context; // all fields below that are not final belong to it
  private final Vertx vertx;
  private final NetSocket socket;
  private final ConnectionOptions options;
  private final ToLongFunction<String> wrongKeys;
  private final Seal seal;
  private final FrameDecoder decoder;
  private final MessageHandshake handshake; // null without a key
  private final Promise<Connection> opened = Promise.promise();
  private final Promise<Void> closed = Promise.promise();
  private final AtomicLong unsent = new AtomicLong();
  private final Deque<Receiver> receivers = new ArrayDeque<>();
  private Received ready; // a message that nobody has asked for yet; else null
  private Throwable ended; // why nothing more is received; null while it may be
  private long deadline;
  private boolean isOpen;
  private boolean decoding;
  private boolean paused;

  /** A message, or why it could not be read. */
  private record Received(byte[] message, Throwable failure) {
    void to(Receiver receiver) {
      if (failure == null) {
        receiver.promise.tryComplete(message);
      } else {
        receiver.promise.tryFail(failure);
      }
    }
  }

  private static final class Receiver {
    private final Promise<byte[]> promise;
    private long timer = -1;

    private Receiver(Promise<byte[]> promise) {
      this.promise = promise;
    }
  }

  /**
   * A connection before its handshake.
   *
   * @param wrongKeys receives the address of a peer with a wrong key, and returns how many milliseconds it has to wait
   *     for the answer
   */
  Connection(Vertx vertx, NetSocket socket, ConnectionOptions options, boolean listens,
      ToLongFunction<String> wrongKeys) {
    this.vertx = vertx;
    this.socket = socket;
    this.options = options;
    this.wrongKeys = wrongKeys;
    context = (ContextInternal) vertx.getOrCreateContext();
    // Without a key, nobody else has the seal.
    seal = Seal.of(options.key != null ? options.key : RandomBytes.of(KEY_BYTES));
    handshake = options.key == null ? null : new MessageHandshake(new MutualChallenge(options.key, options.md5,
        RandomBytes.of(MutualChallenge.NONCE_BYTES)), listens);
    decoder = new FrameDecoder(MutualChallenge.MOST_BYTES, new Messages());
  }

  /**
   * Connects to a {@code multiprocessing.connection.Listener} of Python, or to a {@link Listener}: Python's
   * {@code Client}.
   *
   * <pre>{@code
   * Connection.connect(vertx, "localhost", 6000, new ConnectionOptions(key))
   *     .compose(open -> open.send("job").compose(sent -> open.receive(Integer.class)));
   * }</pre>
   *
   * @return fails with {@code Denied} if the keys differ, with {@code Timeout} if the handshake takes too long, and
   *     with Vert.x's exception if nobody listens there
   */
  public static Future<Connection> connect(Vertx vertx, String host, int port, ConnectionOptions options) {
    ConnectionOptions own = new ConnectionOptions(options);
    NetClient client = vertx.createNetClient(new NetClientOptions().setTcpNoDelay(true)
        .setConnectTimeout((int) Math.min(Integer.MAX_VALUE, own.handshakeMs)));
    Promise<Connection> connected = Promise.promise();
    // The other side speaks first, and what comes before there is a handler is lost. On the context, it comes later.
    vertx.getOrCreateContext().runOnContext(here -> client.connect(port, host)
        .compose(socket -> new Connection(vertx, socket, own, false, refusal -> 0L).open()).onComplete(connected));
    return connected.future().onSuccess(open -> open.closed().onComplete(gone -> client.close()))
        .onFailure(failed -> client.close());
  }

  /** Begins to read. @return completes after the handshake */
  Future<Connection> open() {
    socket.handler(this::received);
    socket.exceptionHandler(broken -> { }); // the end follows
    socket.endHandler(end -> end(new EOFException("the other side has closed the connection")));
    socket.closeHandler(gone -> closed.tryComplete()); // more may follow, and then the end
    deadline = vertx.setTimer(options.handshakeMs, late -> refuse(new Timeout("the handshake with "
        + socket.remoteAddress() + " took longer than " + options.handshakeMs + " ms; does the other side give an "
        + "authkey?")));
    if (handshake == null) {
      opened();
    } else if (handshake.first() != null) {
      write(handshake.first());
    }
    return opened.future();
  }

  private void opened() {
    vertx.cancelTimer(deadline);
    isOpen = true;
    decoder.skipLongerThan(options.messageBytes);
    opened.tryComplete(this);
  }

  private void refuse(HoldfastException why) {
    end(why);
    socket.close();
  }

  // ---------------------------------------------------------------- receiving

  private void received(Buffer bytes) {
    byte[] array = bytes.getBytes();
    decode(() -> decoder.feed(array, 0, array.length));
  }

  private void decode(Runnable step) {
    decoding = true;
    try {
      step.run();
    } catch (BadLength e) {
      refuse(new TooLarge(e.getMessage()));
    } finally {
      decoding = false;
    }
    boolean full = decoder.waitingBytes() >= MOST_WAITING;
    if (full != paused) {
      paused = full;
      if (full) {
        socket.pause();
      } else {
        socket.resume();
      }
    }
  }

  private final class Messages implements FrameDecoder.Sink {
    @Override
    public boolean frame(byte[] bytes, int offset, int length) {
      byte[] message = Arrays.copyOfRange(bytes, offset, offset + length);
      if (isOpen) {
        return deliver(new Received(message, null));
      }
      return shakeHands(message);
    }

    @Override
    public boolean skipped(long length) {
      return deliver(new Received(null, new TooLarge("a message of " + length + " bytes was skipped: at most "
          + options.messageBytes + " are received; send it in parts, or raise setMessageBytes")));
    }
  }

  private boolean shakeHands(byte[] message) {
    try {
      byte[] answer = handshake.answer(message);
      if (answer != null) {
        write(answer);
      }
      if (handshake.isDone()) {
        opened();
      }
      return true;
    } catch (MessageHandshake.WrongKey wrong) {
      long delay = wrongKeys.applyAsLong(socket.remoteAddress().hostAddress());
      Runnable answer = () -> {
        write(MutualChallenge.failure());
        refuse(new Denied(wrong.getMessage()));
      };
      if (delay > 0) {
        vertx.setTimer(delay, later -> answer.run());
      } else {
        answer.run();
      }
    } catch (Denied refused) {
      refuse(refused);
    }
    return false;
  }

  /** @return whether somebody waits for the next message */
  private boolean deliver(Received message) {
    Receiver receiver = receivers.poll();
    if (receiver == null) {
      ready = message;
      return false;
    }
    vertx.cancelTimer(receiver.timer);
    message.to(receiver);
    return !receivers.isEmpty();
  }

  /** Messages that have arrived before can still be received. */
  private void end(Throwable why) {
    if (ended == null) {
      ended = why;
      vertx.cancelTimer(deadline);
      opened.tryFail(why);
      failReceivers();
    }
  }

  private void failReceivers() {
    for (Receiver receiver = receivers.poll(); receiver != null; receiver = receivers.poll()) {
      vertx.cancelTimer(receiver.timer);
      receiver.promise.tryFail(ended);
    }
  }

  private void enter(Receiver receiver, Duration timeout) {
    if (ready != null) {
      Received message = ready;
      ready = null;
      message.to(receiver);
    } else {
      receivers.add(receiver);
      if (timeout != null) {
        receiver.timer = vertx.setTimer(Math.max(1, timeout.toMillis()), late -> {
          receivers.remove(receiver);
          receiver.promise.tryFail(new Timeout("no message came within " + timeout.toMillis() + " ms"));
        });
      }
    }
    if (!decoding && ready == null) { // while it decodes, it goes on by itself
      decode(decoder::resume);
    }
    if (ended != null && ready == null) {
      failReceivers();
    }
  }

  /**
   * Receives the next message as bytes, whatever they mean: Python's {@code recv_bytes}.
   *
   * @param timeout how long to wait; null for ever. After {@code Timeout}, the next call gets the message
   * @return fails with {@link EOFException} when the other side has closed the connection, and everything that it sent
   *     was received
   */
  public Future<byte[]> receiveBytes(Duration timeout) {
    Promise<byte[]> promise = ((ContextInternal) vertx.getOrCreateContext()).promise();
    context.execute(() -> enter(new Receiver(promise), timeout));
    return promise.future();
  }

  /** The same without a time limit. */
  public Future<byte[]> receiveBytes() {
    return receiveBytes(null);
  }

  /**
   * Receives the next message: Python's {@code recv}.
   *
   * @return fails as {@link #receiveBytes(Duration)} does, and with {@code BadArguments} if the message is no value,
   *     for example because it was sent with {@code send_bytes}
   */
  public Future<Value> receive() {
    return receiveBytes().map(this::value);
  }

  /**
   * The same with a time limit, as an object of a class: a dict can be a record or a {@code Map}, for example.
   *
   * @param timeout as in {@link #receiveBytes(Duration)}
   * @return fails with {@link IllegalArgumentException} if the value does not fit; the message is lost then
   */
  public <T> Future<T> receive(Class<T> type, Duration timeout) {
    return receiveBytes(timeout).map(message -> JavaValues.toJava(value(message), type));
  }

  /** The same without a time limit. */
  public <T> Future<T> receive(Class<T> type) {
    return receive(type, null);
  }

  private Value value(byte[] message) {
    try {
      return Pickled.read(message, 0, message.length, ProxyTable.NONE, PickleLimits.DEFAULT, seal).value();
    } catch (MalformedPickle e) {
      throw new BadArguments("the message is not a value that can be read: " + e.getMessage());
    }
  }

  // ---------------------------------------------------------------- sending

  /**
   * Sends a value: Python's {@code send}.
   *
   * @param message anything that has a value, such as a {@link Value}, a number, text, a list, a map or a record
   * @return completes when the operating system has taken the message
   * @throws IllegalArgumentException if the object has no value
   */
  public Future<Void> send(Object message) {
    return sendBytes(PickleWriter.pickle(JavaValues.toValue(message), ProxyTable.NONE, PickleLimits.DEFAULT, seal));
  }

  /** Sends bytes as they are: Python's {@code send_bytes}. */
  public Future<Void> sendBytes(byte[] message) {
    if (message.length > options.messageBytes) {
      return Future.failedFuture(new TooLarge("the message has " + message.length + " bytes, and at most "
          + options.messageBytes + " are sent; send it in parts, or raise setMessageBytes"));
    }
    long before = unsent.getAndAdd(message.length);
    if (before > 0 && before + message.length > options.messageBytes) {
      unsent.addAndGet(-message.length);
      return Future.failedFuture(new Full(before + " bytes of earlier messages are still being sent; wait for the "
          + "future of send() before you send more"));
    }
    return write(message).onComplete(sent -> unsent.addAndGet(-message.length));
  }

  private Future<Void> write(byte[] message) {
    return socket.write(Buffer.buffer(FrameDecoder.HEADER + message.length).appendInt(message.length)
        .appendBytes(message));
  }

  // ---------------------------------------------------------------- the end

  /** Sends what was given to {@link #send}, then closes the connection. Calls that wait for a message fail. */
  public Future<Void> close() {
    context.execute(() -> end(new EOFException("this side has closed the connection")));
    return socket.close();
  }

  /** Completes when the connection is closed, by either side. */
  public Future<Void> closed() {
    return closed.future();
  }

  /** Where the other side is. */
  @Override
  public String toString() {
    return "connection to " + socket.remoteAddress();
  }
}
