package io.holdfast.object.transaction;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Call;
import io.holdfast.object.CallBatch;
import io.holdfast.object.LiveObject;
import io.holdfast.object.Turn;
import io.holdfast.object.paging.PageFault;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** The drafts of a built-in object. They are facts of its turn from the start, as in a batch, and can be undone. */
@ApiStatus.Internal
public final class UndoneFacts implements Drafts {
  private final LiveObject live;
  private final Turn turn;
  private final CallBatch batch;
  private final List<Turn.Mark> before = new ArrayList<>(1); // each call that has changed it
  private final List<Long> sizes = new ArrayList<>(1); // after each of those
  private InnerCall reading; // this and the next: null unless a call has had to wait for the disk
  private Turn.Mark beforeReading;

  /** @param owner the call for which what is removed can be put back */
  public UndoneFacts(LiveObject live, Turn turn, Call owner) {
    this.live = live;
    this.turn = turn;
    batch = new CallBatch(live, turn);
    turn.inNameOf(owner, batch::begin);
  }

  /** Runs the call in its own name. After a {@link PageFault}, run the same call again. */
  public Value run(InnerCall call) throws Throwable {
    boolean hasAwaitedDisk = reading == call;
    Turn.Mark mark = hasAwaitedDisk ? beforeReading : dropReading();
    reading = null;
    Value[] result = new Value[1];
    Throwable[] failure = new Throwable[1];
    turn.inNameOf(call, () -> {
      try {
        if (hasAwaitedDisk) {
          live.catchUp(); // with what was due when it joined, and had to be read first
        }
        result[0] = batch.run(call.operation(), call.arguments(), call.index(), call.role == InnerCall.Role.FOR_CLIENT);
      } catch (Throwable e) {
        failure[0] = e;
      }
    });
    if (failure[0] instanceof PageFault) {
      reading = call;
      beforeReading = mark;
    } else if (!turn.mark().equals(mark)) {
      sizes.add(bytes() + turn.bytesSince(mark, Transaction.MOST_BYTES));
      before.add(mark);
    }
    if (failure[0] != null) {
      throw failure[0];
    }
    return result[0];
  }

  /** Undoes what a call has done that never came again after its wait for the disk. */
  private Turn.Mark dropReading() {
    if (reading != null) {
      turn.undoTo(beforeReading);
      reading = null;
    }
    return turn.mark();
  }

  @Override
  public int count() {
    return before.size();
  }

  @Override
  public void keepFirst(int count) {
    if (count < before.size()) {
      turn.undoTo(before.get(count));
      before.subList(count, before.size()).clear();
      sizes.subList(count, sizes.size()).clear();
      reading = null;
    }
  }

  @Override
  public long bytes() {
    return sizes.isEmpty() ? 0 : sizes.getLast();
  }

  @Override
  public void commit() {
    dropReading();
    turn.batch(null);
  }

  @Override
  public void end(HoldfastException failure) {
    dropReading();
    turn.batch(null);
    turn.endUndoable();
  }
}
