package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.value.DictValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.wire.ConnectionLimiter;
import io.holdfast.wire.FrameOutput;
import io.holdfast.wire.Json;
import io.holdfast.wire.WireError;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;

/**
 * The output of one connection. Frames are sent together, at the end of a turn of the event loop or when there are
 * many. Knows how many bytes the client has not taken yet. On the connection's event loop only.
 */
final class ConnectionOutput {
  private static final byte[] PONG = Json.ascii("{\"type\":\"pong\"}");
  private static final byte[] PONG_WITHOUT_LEADER = Json.ascii("{\"type\":\"pong\",\"leader\":false}");
  private static final byte[] MESSAGE_TO = Json.ascii("{\"type\":\"message\",\"address\":");
  private static final byte[] WITH_RESULT = Json.ascii(",\"headers\":{},\"body\":{\"result\":");
  private static final byte[] WITH_PICKLE = Json.ascii(",\"headers\":{},\"body\":{\"pickle\":\"");
  private static final byte[] PICKLE_END = Json.ascii("\"");
  private static final byte[] TO_CONFIRM = Json.ascii(",\"confirm\":true");
  private static final byte[] PUSH_END = Json.ascii(",\"send\":false}");
  private static final byte[] RESULT_END = Json.ascii("},\"send\":true}");
  private static final byte[] WITH_BODY = Json.ascii(",\"headers\":{},\"body\":");
  private static final byte[] BODY_END = Json.ascii(",\"send\":true}");
  /** Output goes to the socket in pieces of about this size, so that progress shows. */
  private static final int PIECE = 1 << 17;
  /** Netty copies all that it is given into memory outside the heap, and keeps that memory. */
  private static final int MOST_AT_SOCKET = 4 << 20;

  private static final String FACTS = "facts";

  private final ClientSocket socket;
  private final BridgeConnection connection;
  private final ConnectionLimiter limiter;
  private final OwedMemory memory;
  private final Queue<Buffer> waiting = new ArrayDeque<>(1); // pieces that the socket does not have yet
  private FrameOutput out;
  private long unsent; // with those pieces
  private int atSocket;
  private boolean dirty;
  private boolean flushing;
  private boolean progressed;

  ConnectionOutput(ClientSocket socket, BridgeConnection connection, int frameBytes,
      ConnectionLimiter limiter, OwedMemory memory) {
    this.memory = memory;
    this.limiter = limiter;
    this.socket = socket;
    this.connection = connection;
    out = new FrameOutput(frameBytes);
  }

  /** Sets the longest frame that the client accepts. Frames written before are sent first. */
  void limit(int frameBytes) {
    flush();
    out = new FrameOutput(frameBytes);
  }

  /** Bytes that the client has not taken yet. */
  long owed() {
    return unsent + out.size();
  }

  /** Whether nothing waits to be written, and the loop will not ask for it. */
  boolean isAtRest() {
    return owed() == 0 && !dirty;
  }

  /** Whether the client has taken anything since the last time this was asked, or has nothing to take. */
  boolean progressed() {
    boolean did = progressed || unsent == 0;
    progressed = false;
    return did;
  }

  /** @param mark needs no escapes */
  void pong(boolean missesLeader, Optional<String> mark) {
    byte[] pong = missesLeader ? PONG_WITHOUT_LEADER
        : mark.map(text -> Json.ascii("{\"type\":\"pong\",\"mark\":\"" + text + "\"}")).orElse(PONG);
    out.frame(pong, 0, pong.length);
    flushSoon();
  }

  /** The result of a call. @return how many bytes it took */
  int result(BridgeCall call) {
    if (call.replyAddress() == null) {
      return 0;
    }
    int before = out.size();
    try {
      if (call.operation().equals(FACTS) && connection.pickles() == null) {
        out.begin().raw(MESSAGE_TO).text(call.replyAddress()).raw(WITH_RESULT);
        shared(call.result());
        out.raw(RESULT_END).end();
      } else {
        result(out, call.replyAddress(), call.result(), connection, call.isToConfirm());
      }
    } catch (FrameOutput.FrameTooLong e) {
      err(call.replyAddress(), call.address(), new TooLarge(call + " has run, but its answer is " + e.getMessage()
          + ", the limit of a frame; request it in parts"));
    } catch (MalformedValue e) {
      out.abandon();
      err(call.replyAddress(), call.address(), new TooLarge(call + " has run, but its answer is " + e.getMessage()));
    }
    int size = out.size() - before;
    flushSoon();
    return size;
  }

  /**
   * Writes the frame that answers a call.
   *
   * @param toConfirm whether the client has to confirm the answer
   * @throws FrameOutput.FrameTooLong when it does not fit a frame
   * @throws MalformedValue when the result is nested too deep
   */
  static void result(FrameOutput out, String replyAddress, Value result, BridgeConnection to, boolean toConfirm) {
    boolean isPickled = to.pickles() != null && !PickledValues.isPlain(result, to.isBinary());
    out.frame(to.isBinary() && (isPickled || to.pickles() == null), json -> {
      json.raw(MESSAGE_TO).text(replyAddress);
      if (isPickled) {
        to.pickles().write(result, json.raw(WITH_PICKLE));
        json.raw(PICKLE_END);
      } else {
        json.raw(WITH_RESULT).value(result);
      }
      (toConfirm ? json.raw(TO_CONFIRM) : json).raw(RESULT_END);
    });
  }

  /** Writes facts, whose JSON many watchers share. */
  private void shared(Value facts) {
    byte[] json = connection.loop().encoded(facts);
    out.write(json, 0, json.length);
  }

  /** Sends facts to a watcher. @return false if they do not fit a frame; then nothing is sent */
  boolean push(String address, Value facts) {
    try {
      out.begin().raw(MESSAGE_TO).text(address).raw(WITH_BODY);
      shared(facts);
      out.raw(PUSH_END).end();
    } catch (FrameOutput.FrameTooLong | MalformedValue e) {
      out.abandon();
      return false;
    }
    flushSoon();
    return true;
  }

  /** Answers a frame that was no call. */
  void reply(String replyAddress, DictValue body) {
    if (replyAddress != null) {
      out.begin().raw(MESSAGE_TO).text(replyAddress).raw(WITH_BODY).value(body).raw(BODY_END).end();
      flushSoon();
    }
  }

  /** The pickle of an exception has its private attributes, and a client without pickles has no use for it. */
  private static HoldfastException withoutInstance(HoldfastException failure) {
    return failure instanceof HoldfastException.Failed failed && failed.instance() != null
        ? new HoldfastException.Failed(failed.type(), failed.getMessage(), failed.arguments(), failed.remoteStack(),
            null, failed.superclasses(), failed.attributes()) : failure;
  }

  void err(String address, String source, HoldfastException failure) {
    try {
      WireError.write(out, address, source, connection.pickles() == null ? withoutInstance(failure)
          : connection.pickles().pickled(failure));
    } catch (FrameOutput.FrameTooLong e) {
      WireError.write(out, address, null, HoldfastException.of(failure.code(), "a failure whose words are "
          + e.getMessage()));
    }
    flushSoon();
  }

  void relay(JsonObject frame) {
    byte[] json = frame.encode().getBytes(StandardCharsets.UTF_8);
    try {
      out.frame(json, 0, json.length);
      flushSoon();
    } catch (FrameOutput.FrameTooLong e) {
      err(null, null, new TooLarge("a message to this client was dropped: it is " + e.getMessage()));
    }
  }

  void flushSoon() {
    if (out.size() >= PIECE) {
      connection.flush();
    } else if (!dirty) {
      dirty = true;
      connection.loop().dirty(connection);
    }
  }

  /** Hands what has been written to the socket. */
  void flush() {
    dirty = false;
    if (out.size() == 0) {
      return;
    }
    Buffer bytes = out.take();
    limiter.sent(bytes.length());
    unsent += bytes.length();
    memory.add(bytes.length());
    for (int from = 0; from < bytes.length(); from += PIECE) {
      int to = Math.min(bytes.length(), from + PIECE);
      waiting.add(from == 0 && to == bytes.length() ? bytes : bytes.slice(from, to));
    }
    writeWaiting();
  }

  private void writeWaiting() {
    flushing = true; // a write may be done before it returns
    while (atSocket < MOST_AT_SOCKET && !waiting.isEmpty()) {
      write(waiting.remove());
    }
    flushing = false;
  }

  private void write(Buffer piece) {
    int size = piece.length();
    atSocket += size;
    socket.write(piece, () -> {
      atSocket -= size;
      unsent -= size;
      memory.remove(size);
      progressed = true;
      if (!flushing) {
        writeWaiting();
        connection.goOn();
      }
    });
  }
}
