package io.holdfast.bridge;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.monitor.FrameMemory;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.holdfast.wire.FrameOutput;

/** A call of a bridge client. Its answer goes to the event loop of its connection. */
final class BridgeCall extends Call {
  /** A value takes at most so many bytes for each unit of {@link Weight}: below that nothing has to be measured. */
  private static final int MOST_PER_WEIGHT = 24;
  private static final int ENVELOPE = 100;

  private final BridgeConnection connection;
  private final String address;
  private final String replyAddress;
  private Value result;
  private HoldfastException failure;

  /** The memory of the large frame that it came in; null if that was small. */
  FrameMemory.Claim memory;

  /** The watch that made the call; null if the client made it. */
  Watches.WatchedObject watch;

  /** Whether it is a message on the event bus of the client's node, and so not of the connection's session. */
  boolean isRelayed;

  /** Null until it is answered. */
  Thread answeredBy;
  /** The next in the list of answered calls of {@link ArrivingAnswers}. */
  BridgeCall answeredBefore;
  /** Its neighbours in a {@link CallChain}. */
  BridgeCall older;
  BridgeCall newer;

  /**
   * @param address where the frame was sent
   * @param replyAddress where the answer goes; null when nobody waits for it
   */
  BridgeCall(BridgeConnection connection, String address, String replyAddress, CallData data) {
    super(data);
    this.connection = connection;
    this.address = address;
    this.replyAddress = replyAddress;
  }

  /** Whether the answer fits a frame that this client takes. */
  @Override
  public HoldfastException refusalOf(Value answer) {
    if (replyAddress == null) {
      return null;
    }
    int limit = connection.frameBytes();
    long bytes = limit - ENVELOPE - MOST_PER_WEIGHT * (long) replyAddress.length();
    long room = bytes / MOST_PER_WEIGHT;
    if (Weight.of(answer, Math.max(0, room)) < room) {
      return null;
    }
    try {
      PickledValues pickles = connection.pickles();
      if (pickles == null || connection.isBinary() || PickledValues.isPlain(answer, false)
          || pickles.textLength(answer, limit) > bytes) {
        ConnectionOutput.result(new FrameOutput(limit), replyAddress, answer, connection, true);
      }
      return null;
    } catch (FrameOutput.FrameTooLong | MalformedValue e) {
      return new TooLarge(this + " had no effect: its answer is " + e.getMessage() + ", the limit for a frame of this "
          + "connection. Ask for less at a time, or raise the limit: limits.bridge.frameBytes of the host, and the "
          + "client's own if it has one");
    }
  }

  /** A pickle is binary too, but may be much longer than the frame of the same value between nodes. */
  @Override
  public boolean isBinary() {
    return connection.isBinary() && connection.pickles() == null;
  }

  @Override
  public boolean readsNotes() {
    return connection.readsNotes();
  }

  @Override
  public Source source() {
    return new Source(isRelayed ? "event bus" : "bridge", caller().session());
  }

  @Override
  protected void answered(Value value, HoldfastException why) {
    result = value;
    failure = why;
    answeredBy = Thread.currentThread();
    connection.arriving.add(this);
  }

  @Override
  public boolean confirms() {
    return replyAddress != null && !isRelayed && connection.confirms();
  }

  String address() {
    return address;
  }

  String replyAddress() {
    return replyAddress;
  }

  Value result() {
    return result;
  }

  HoldfastException failure() {
    return failure;
  }
}
