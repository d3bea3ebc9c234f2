package io.holdfast.client;

import io.holdfast.client.bridge.BridgeDialer;
import io.holdfast.client.bridge.CallFrames;
import io.holdfast.client.bridge.HostFrame;
import io.holdfast.client.bridge.HostSocket;
import io.holdfast.client.bridge.SocketLending;
import io.holdfast.client.bridge.SocketLoan;
import io.holdfast.client.bridge.Welcome;
import io.holdfast.client.call.SessionLife;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.holdfast.wire.AuthProof;
import io.holdfast.wire.BadLength;
import io.holdfast.wire.FrameDecoder;
import io.holdfast.wire.FrameOutput;
import io.holdfast.wire.OldestRelease;
import io.holdfast.wire.WireError;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.ContextInternal;
import java.util.Optional;
import java.util.function.BooleanSupplier;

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

  private final ContextInternal context;
  private final HostSocket socket;
  private final SocketLending lending;
  private final BridgeAddress address;
  private final BridgePath path;
  private final byte[] nonce = CallFrames.nonce();
  private final Optional<Welcome> before;
  private final Promise<BridgeLink> ready;
  private final FrameDecoder decoder = new FrameDecoder(FRAME_LIMIT, this);
  private final HostFrame frame = new HostFrame();
  private FrameOutput out = new FrameOutput(FRAME_LIMIT);
  private byte[] challenge;
  private Welcome welcome; // null until the handshake is over
  private long provedMs;
  private boolean flushWaits;
  private boolean closed;
  private boolean heard;
  private long unsentBytes;
  private int loneFrameBytes; // the length of a frame that is all that has just been read
  private HoldfastException said; // the host's last error that belongs to no call

  private BridgeLink(ContextInternal context, HostSocket socket, BridgeAddress address, BridgePath path,
      Optional<Welcome> before) {
    this.context = context;
    this.socket = socket;
    lending = new SocketLending(socket, context, () -> context.nettyEventLoop().execute(this::flush));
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
        .compose(socket -> new BridgeLink(context, socket, address, path, before).start())
        .recover(e -> Future.failedFuture(dialer.meaningOf(e)));
  }

  private Future<BridgeLink> start() {
    socket.open(this::received, this::closed);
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

  /** When this client sent what opened or resumed the session, on the clock of its path. */
  long provedMs() {
    return provedMs;
  }

  // ---------------------------------------------------------------- input

  private void received(Buffer buffer) {
    heard = true;
    path.arriving();
    loneFrameBytes = decoder.heldBytes() == 0 ? buffer.length() - FrameDecoder.HEADER : -1;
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
    try {
      frame.read(bytes, offset, length);
      dispatch(bytes, offset, length);
    } catch (MalformedValue e) {
      lending.heard(false);
      if (frame.number >= FIRST_CALL) {
        path.answered(frame.number, null, new Unknown("the host answered the call, but the answer cannot be read: "
            + e.getMessage()), false);
      } else {
        abandon(noBridge(e));
      }
    }
    return true;
  }

  private void dispatch(byte[] bytes, int offset, int length) {
    long number = frame.number;
    path.mark = frame.mark == null ? path.mark : frame.mark;
    if (frame.type.equals(HostFrame.MESSAGE)) {
      if (number >= FIRST_CALL) {
        lending.heard(length == loneFrameBytes && length + FrameDecoder.HEADER <= SocketLoan.MOST_BYTES
            && !frame.confirm);
        path.answered(number, frame.result, null, frame.confirm);
      } else if (number >= 0) {
        handshake(number, (DictValue) ValueJson.fromBytes(bytes, offset, length));
      }
    } else if (frame.type.equals("pong")) {
      path.ponged(frame.reachesLeader);
    } else if (frame.type.equals("err")) {
      lending.heard(false);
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
    provedMs = path.nowMs();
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

  /** While a caller uses the socket, this does nothing. The caller has it called again afterwards. */
  private void flush() {
    flushWaits = false;
    Buffer unread = null;
    if (lending.isLent()) {
      path.calls.endLoan();
      SocketLoan ended = lending.takeBack();
      if (ended == null) {
        return;
      }
      unread = ended.unread();
      Buffer rest = ended.unwritten();
      if (rest == null) {
        cut(said);
      } else if (rest.length() > 0) {
        write(rest);
      }
    }
    if (out.size() > 0) {
      write(out.take());
    }
    path.receipts.sent();
    if (unread != null) { // last, because an answer may begin the next loan
      context.dispatch(unread, this::received);
    }
  }

  private void write(Buffer bytes) {
    if (!closed) {
      int size = bytes.length();
      unsentBytes += size;
      socket.write(bytes, () -> {
        unsentBytes -= size;
        path.calls.places.sendWaiting();
      });
    }
  }

  /** As {@link SocketLending#lend}. Null unless all that was written so far has left. */
  SocketLoan lend(long number, BooleanSupplier isCurrent, boolean othersWait) {
    return closed || flushWaits || unsentBytes() > 0 ? null
        : lending.lend(out.limit(), welcome, number, isCurrent, othersWait);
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
    socket.cut();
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
    lending.close();
    HoldfastException reason = said != null ? said : new Unavailable("the connection to " + address + " broke"
        + (challenge == null && !path.isLocal() ? " before the host said anything; " + likelyReason() : ""));
    if (!ready.tryFail(reason)) {
      path.broken(this, reason);
    }
  }
}
