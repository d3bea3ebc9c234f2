package io.holdfast.client;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.holdfast.client.bridge.BridgeDialer;
import io.holdfast.client.bridge.CallFrames;
import io.holdfast.client.bridge.SocketLoan;
import io.holdfast.client.bridge.Welcome;
import io.holdfast.client.call.SessionLife;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.BadLength;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.FrameJson;
import io.holdfast.wire.FrameOutput;
import io.holdfast.wire.Json;
import io.holdfast.wire.JsonScanner;
import io.holdfast.wire.OldestRelease;
import io.holdfast.wire.WireError;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.impl.ConnectionBase;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.util.Optional;

/**
 * One connection to a bridge: the handshake, then frames both ways. Used on one context only; a {@link BridgePath} has
 * one after the other.
 */
final class BridgeLink implements FrameDecoder.Sink {
  /** The longest frame either way until the host has said what it takes. */
  private static final int FRAME_LIMIT = 16 << 20;
  private static final long HANDSHAKE_MS = 5_000;
  private static final long HELLO = 1;
  private static final long PROVE = 2;
  /** Answers of calls have numbers from here. */
  static final long FIRST_CALL = 3;
  private static final byte[] MESSAGE_TO = Json.ascii("{\"type\":\"message\",\"address\":");
  private static final byte[] WITH_RESULT = Json.ascii(",\"headers\":{},\"body\":{\"result\":");
  private static final byte[] RESULT_END = Json.ascii("},\"send\":true");

  private final ContextInternal context;
  private final NetSocket socket;
  private final WritableByteChannel lendable; // null if this socket cannot be lent
  private final BridgeAddress address;
  private final BridgePath path;
  private final byte[] nonce = CallFrames.nonce();
  private final Optional<Welcome> before;
  private final Promise<BridgeLink> ready;
  private final FrameDecoder decoder = new FrameDecoder(FRAME_LIMIT, this);
  private FrameOutput out = new FrameOutput(FRAME_LIMIT);
  private byte[] challenge;
  private Welcome welcome; // null until the handshake is over
  private long provedMs;
  private SocketLoan loan; // null unless another thread may be writing
  private boolean flushWaits;
  private boolean closed;
  private boolean heard;
  private long unsentBytes;
  private HoldfastException said; // the host's last error that belongs to no call

  // the frame being read
  private String type;
  private String to;
  private Value result;
  private boolean confirm;
  private boolean reachesLeader;

  private BridgeLink(ContextInternal context, NetSocket socket, BridgeAddress address, BridgePath path,
      Optional<Welcome> before) {
    this.context = context;
    this.socket = socket;
    lendable = SocketLoan.channelOf(socket);
    this.address = address;
    this.path = path;
    this.before = before;
    ready = context.promise();
  }

  /**
   * Connects and authenticates.
   *
   * @param before the session to resume, if it still lives
   * @return fails with {@link Denied} for a wrong key, with {@link Unavailable} if no host answers there
   */
  static Future<BridgeLink> open(ContextInternal context, BridgeDialer dialer, BridgeAddress address, BridgePath path,
      Optional<Welcome> before) {
    return dialer.connect(address)
        .recover(e -> Future.failedFuture(new Unavailable("no connection to " + address + ": " + e.getMessage()
            + (e.getCause() == null ? "" : ": " + e.getCause().getMessage()))))
        .compose(socket -> new BridgeLink(context, socket, address, path, before).start(dialer));
  }

  private Future<BridgeLink> start(BridgeDialer dialer) {
    socket.handler(this::received);
    socket.closeHandler(gone -> closed());
    socket.exceptionHandler(dialer::failed); // the close follows
    CallFrames.auth(out, HELLO, DictValue.of("op", "hello"));
    flush();
    long deadline = context.setTimer(HANDSHAKE_MS, late -> abandon(
        new Unavailable(address + " did not answer the handshake within " + HANDSHAKE_MS
            + (challenge == null ? " ms; is it the address of a bridge?" : " ms. In a cluster, a session needs the "
                + "leader, or that of partition 0; see 'holdfast cluster status'"))));
    return ready.future().onComplete(done -> context.owner().cancelTimer(deadline));
  }

  Welcome welcome() {
    return welcome;
  }

  /** When this client sent what opened or resumed the session, in milliseconds of {@link System#nanoTime}. */
  long provedMs() {
    return provedMs;
  }

  // ---------------------------------------------------------------- input

  private void received(Buffer buffer) {
    heard = true;
    path.arriving();
    try {
      decoder.feed(buffer);
    } catch (BadLength e) {
      abandon(noBridge(e));
    }
  }

  @Override
  public boolean frame(byte[] bytes, int offset, int length) {
    if (closed) {
      return true;
    }
    if (welcome != null && scanResult(new JsonScanner(bytes, offset, length))) {
      return true;
    }
    to = null;
    try {
      FrameJson.read(bytes, offset, length, this::readTokens);
      dispatch(bytes, offset, length);
    } catch (MalformedValue e) {
      long number = number(to);
      if (number >= FIRST_CALL) {
        path.answered(number, null, new Unknown("the host answered the call, but the answer cannot be read: "
            + e.getMessage()), false);
      } else {
        abandon(noBridge(e));
      }
    }
    return true;
  }

  /** Takes the usual answer, as hosts write it. Returns false for any other frame. */
  private boolean scanResult(JsonScanner in) {
    long number = in.skip(MESSAGE_TO) ? number(in.text()) : -1;
    Value plain = number >= FIRST_CALL && in.skip(WITH_RESULT) ? in.value() : null;
    boolean isUsual = plain != null && in.skip(RESULT_END) && in.endsFrame();
    if (isUsual) {
      path.answered(number, plain, null, false);
    }
    return isUsual;
  }

  private void readTokens(JsonParser in) throws IOException {
    type = "";
    to = null;
    result = NoneValue.NONE;
    confirm = false;
    reachesLeader = true;
    if (in.nextToken() != JsonToken.START_OBJECT) {
      throw new MalformedValue("a frame is a JSON object");
    }
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      JsonToken token = in.nextToken();
      if (name.equals("type") && token == JsonToken.VALUE_STRING) {
        type = in.getText();
      } else if (name.equals("address") && token == JsonToken.VALUE_STRING) {
        to = in.getText();
      } else if (name.equals("body") && token == JsonToken.START_OBJECT && challenge != null && welcome != null) {
        readResult(in);
      } else if (name.equals("leader") && token == JsonToken.VALUE_FALSE) {
        reachesLeader = false;
      } else if (name.equals("mark") && token == JsonToken.VALUE_STRING) {
        path.mark = in.getText();
      } else {
        in.skipChildren();
      }
    }
  }

  private void readResult(JsonParser in) throws IOException {
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      if (name.equals("result")) {
        result = ValueJson.read(in);
      } else if (name.equals("confirm")) {
        confirm = in.currentToken() == JsonToken.VALUE_TRUE;
      } else {
        in.skipChildren();
      }
    }
  }

  private void dispatch(byte[] bytes, int offset, int length) {
    long number = number(to);
    if (type.equals("message")) {
      if (number >= FIRST_CALL) {
        path.answered(number, result, null, confirm);
      } else if (number >= 0) {
        handshake(number, (DictValue) ValueJson.fromBytes(bytes, offset, length));
      }
    } else if (type.equals("pong")) {
      path.ponged(reachesLeader);
    } else if (type.equals("err")) {
      HoldfastException failure = WireError.read((DictValue) ValueJson.fromBytes(bytes, offset, length));
      if (number >= FIRST_CALL) {
        path.answered(number, null, failure, false);
      } else {
        said = failure;
        if (welcome == null && number >= 0) { // the handshake has failed; after other errors the host closes
          socket.close();
        }
      }
    }
  }

  private Unavailable noBridge(Exception why) {
    return new Unavailable(address + " does not speak the protocol of a bridge: " + why.getMessage());
  }

  private static long number(String text) {
    if (text == null || text.isEmpty() || text.length() > 18) {
      return -1;
    }
    long number = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < '0' || c > '9') {
        return -1;
      }
      number = 10 * number + c - '0';
    }
    return number;
  }

  // ---------------------------------------------------------------- the handshake

  private void handshake(long number, DictValue frame) {
    if (!(frame.get("body") instanceof DictValue body)) {
      return;
    }
    try {
      if (number == HELLO && challenge == null) {
        prove(body);
      } else if (number == PROVE && challenge != null && welcome == null) {
        accept(body);
      }
    } catch (IllegalArgumentException e) { // base64
      abandon(noBridge(e));
    }
  }

  private void prove(DictValue hello) {
    challenge = Welcome.bytes(hello, "challenge");
    if (challenge.length != AuthProof.CHALLENGE_BYTES || !Value.of(AuthProof.PROTOCOL).equals(hello.get("protocol"))) {
      abandon(new Unavailable(address + " speaks another version of the protocol; this client speaks version "
          + AuthProof.PROTOCOL));
      return;
    } else if (hello.get("server") instanceof StringValue server && OldestRelease.excludes(server.value())) {
      abandon(new Unavailable(address + " runs " + HoldfastException.shortened(server.value()) + ", which is too old "
          + "for this client: upgrade the host to Holdfast " + OldestRelease.NAME + " or later"));
      return;
    }
    provedMs = System.nanoTime() / 1_000_000;
    DictValue resume = before.map(earlier -> DictValue.of("session", earlier.session(), "proof",
        AuthProof.base64(AuthProof.resume(earlier.secret(), challenge, nonce)))).orElse(null);
    CallFrames.auth(out, PROVE, DictValue.of("op", "prove", "nonce", AuthProof.base64(nonce),
        "proof", AuthProof.base64(AuthProof.client(address.key().bytes(), challenge, nonce)),
        "lease", address.leaseMs(), "idle", SessionLife.SILENCE_MS, "resume", resume,
        "user", address.user().orElse(null), "name", address.name(), "language", "java", "confirms", true,
        "version", OldestRelease.OF_CLIENT, "mark", path.mark, "binary", true));
    flush();
  }

  private void accept(DictValue answer) {
    if (!AuthProof.matches(AuthProof.server(address.key().bytes(), challenge, nonce), Welcome.bytes(answer, "proof"))) {
      abandon(new Denied(address + " does not know the key, so it may be an impostor; this client left"));
      return;
    }
    welcome = Welcome.of(answer);
    path.mark = answer.get("mark") instanceof StringValue given ? given.value() : path.mark;
    int frameLimit = (int) Math.min(Welcome.integer(answer, "frame", FRAME_LIMIT), Integer.MAX_VALUE - 8);
    decoder.limit(frameLimit);
    out = new FrameOutput(frameLimit);
    ready.complete(this);
  }

  // ---------------------------------------------------------------- output

  /** Where frames are written to. They are sent at the end of this turn of the event loop. */
  FrameOutput out() {
    path.calls.endLoan();
    if (!flushWaits) {
      flushWaits = true;
      context.nettyEventLoop().execute(this::flush);
    }
    return out;
  }

  /** Tells the host that the program has the result of that call. */
  void sendReceipt(long callId) {
    CallFrames.received(out(), callId);
  }

  /** Bytes written here that the socket has not taken yet. */
  long unsentBytes() {
    return unsentBytes + out.size();
  }

  private void flush() {
    flushWaits = false;
    if (loan != null && !takeBack()) {
      return;
    }
    if (out.size() > 0) {
      write(out.take());
    }
    path.receipts.sent();
  }

  private void write(Buffer bytes) {
    if (!closed) {
      int size = bytes.length();
      unsentBytes += size;
      socket.write(bytes).onComplete(done -> {
        unsentBytes -= size;
        path.calls.places.sendWaiting();
      });
    }
  }

  /** Null unless all that was written so far has left. End the loan before this one first. */
  SocketLoan lend(long number) {
    if (lendable == null || closed || flushWaits || unsentBytes() > 0 || loan != null && !loan.isDone()) {
      return null;
    }
    forgetLoan();
    loan = new SocketLoan(lendable, out.limit(), welcome, number, () -> context.nettyEventLoop().execute(this::flush));
    return loan;
  }

  /** Returns false while the caller still writes. It has {@link #flush} called again afterwards. */
  private boolean takeBack() {
    path.calls.endLoan();
    SocketLoan ended = loan;
    if (!ended.isDone() && ended.awaitCaller()) {
      return false;
    }
    forgetLoan();
    if (!ended.isDone() && ended.rest() == null) {
      cut(said);
    } else if (!ended.isDone()) {
      write(ended.rest());
    }
    return true;
  }

  private void forgetLoan() {
    if (loan != null) {
      ((ConnectionBase) socket).reportBytesWritten(loan.written()); // for the metrics of Vert.x
      loan = null;
    }
  }

  // ---------------------------------------------------------------- the end

  /** Whether anything has come since the last time this was asked. */
  boolean wasHeard() {
    boolean was = heard;
    heard = false;
    return was;
  }

  /** Closes the connection and gives the reason to the path. */
  void abandon(HoldfastException reason) {
    said = reason;
    socket.close();
  }

  /** As {@link #abandon}, but at once: a silent host would never take what is not sent yet. */
  void cut(HoldfastException reason) {
    said = reason;
    closed();
    ((NetSocketInternal) socket).channelHandlerContext().close();
  }

  /** A client believes the TLS handshake over before the host has looked at its certificate. */
  private String likelyReason() {
    return address.trustPath().isPresent()
        ? "it may require a client certificate of an issuer that it trusts"
        : "it may require TLS: name the certificates to trust";
  }

  private void closed() {
    if (closed) {
      return;
    }
    closed = true;
    HoldfastException reason = said != null ? said : new Unavailable("the connection to " + address + " broke"
        + (challenge == null ? " before the host said anything; " + likelyReason() : ""));
    if (!ready.tryFail(reason)) {
      path.broken(this, reason);
    }
  }
}
