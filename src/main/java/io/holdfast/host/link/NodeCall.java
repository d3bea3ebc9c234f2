package io.holdfast.host.link;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import io.holdfast.wire.FrameOutput.FrameTooLong;
import io.vertx.core.buffer.Buffer;
import org.jetbrains.annotations.ApiStatus;

/** A call of another node that runs here. */
@ApiStatus.Internal
public final class NodeCall extends Call {
  /** A value of less {@link Weight} fits a frame, however it is written. */
  private static final long SURELY_SHORT = Outbox.LONGEST_FRAME / 16;

  private final RemoteNode from;
  private final long id;
  private final boolean confirms;
  private final boolean isBinary;

  NodeCall(RemoteNode from, long id, CallData data, boolean confirms, boolean isBinary) {
    super(data);
    this.from = from;
    this.id = id;
    this.confirms = confirms;
    this.isBinary = isBinary;
  }

  @Override
  public boolean confirms() {
    return confirms;
  }

  @Override
  public boolean isBinary() {
    return isBinary;
  }

  /** The node that makes the call. */
  public String from() {
    return from.id();
  }

  /** Whether the answer fits a frame, also in the form in which the other node passes it on. */
  @Override
  public HoldfastException refusalOf(Value result) {
    HoldfastException ofActor = super.refusalOf(result);
    if (ofActor != null || Weight.of(result, SURELY_SHORT) < SURELY_SHORT) {
      return ofActor;
    }
    try {
      LinkMessage.result(id, result, true, isBinary);
      return null;
    } catch (FrameTooLong | MalformedValue e) {
      return new TooLarge(this + " had no effect: its answer is " + e.getMessage() + ", the limit between nodes. Ask "
          + "for less at a time");
    }
  }

  /** Answers that the object is not at this node. @param at the node that has it; null if that is not known */
  public void notHere(String at) {
    from.answer(id, LinkMessage.notHere(id, at));
  }

  /** Answers that another node has the object now. */
  public void moved(boolean mayHaveRun) {
    from.answer(id, LinkMessage.moved(id, mayHaveRun));
  }

  @Override
  protected void answered(Value result, HoldfastException failure) {
    if (isReplay()) {
      from.tell(LinkMessage.REPLAY, id);
    }
    Buffer frame;
    try {
      frame = failure == null ? LinkMessage.result(id, result, isToConfirm(), from.isBinary())
          : LinkMessage.failure(id, failure);
    } catch (FrameTooLong | MalformedValue e) {
      frame = LinkMessage.failure(id, new TooLarge(this + " has run, but its answer is " + e.getMessage()
          + ", the limit between nodes; request it in parts"));
    }
    from.answer(id, frame);
  }
}
