package io.holdfast.object.batch;

import io.holdfast.error.HoldfastException;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.object.CallBatch;
import io.holdfast.object.LiveObject;
import io.holdfast.object.ObjectOperations.BatchCall;
import io.holdfast.object.Turn;
import io.holdfast.object.paging.PageFault;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object that takes part in a batch over several objects. It is held: no other turn of it runs until it is let go.
 * Everything here runs on the object's context, except for what says otherwise.
 */
@ApiStatus.Internal
public final class BatchMember {
  private final LiveObject live;
  private final Turn turn;
  private final JoinCall call;
  private final Consumer<Runnable> leave;
  private CallBatch batch; // null before its first call
  private boolean awaitedDisk; // in its latest call

  /** @param leave runs what ends the object's part as the end of its turn, and lets the object go */
  public BatchMember(LiveObject live, Turn turn, JoinCall call, Consumer<Runnable> leave) {
    this.live = live;
    this.turn = turn;
    this.call = call;
    this.leave = leave;
  }

  /** Runs the task on the object's context. Callable from any thread. */
  void run(Runnable task) {
    live.host.run(task);
  }

  /** Why the object cannot go on; null while it can. Also readable where another object's part is over. */
  HoldfastException whyEnded() {
    return live.whyEnded();
  }

  /** Whether its journal keeps it. Callable from any thread. */
  boolean isDurable() {
    return live.host.journal().durable();
  }

  /** Completes when the state in which the batch found the object is kept. */
  Future<Void> earlierTurnsKept() {
    return turn.lastKept();
  }

  /** The parameters are those of {@link CallBatch#run(BatchCall, int, boolean)}. */
  Value call(BatchCall next, int done, boolean passedOn) throws Throwable {
    live.requireAlive();
    Value[] result = new Value[1];
    Throwable[] failure = new Throwable[1];
    turn.inNameOf(call, () -> {
      try {
        if (batch == null) {
          batch = new CallBatch(live, turn);
          batch.begin();
        } else if (awaitedDisk) {
          live.catchUp(); // with what was due when the batch began, and had to be read first
        }
        result[0] = batch.run(next, done, passedOn);
      } catch (Throwable e) {
        failure[0] = e;
      }
    });
    awaitedDisk = failure[0] instanceof PageFault;
    if (failure[0] != null) {
      throw failure[0];
    }
    return result[0];
  }

  /** What the journal has to keep; null for nothing. The object is at rest, so any thread may ask that was told so. */
  TurnRecord record() {
    return turn.record();
  }

  /** Gives records of this object and others to the journal. */
  Future<Void> append(JournalRecord record) {
    return turn.append(record);
  }

  /** Whether the caller gets something that this object has no more. As {@link #record}. */
  boolean hasRemoved() {
    return turn.hasRemoved();
  }

  /** Another object has removed something, too, so the caller confirms the answer. */
  void removedElsewhere() {
    turn.removedElsewhere();
  }

  /**
   * The first object's turn answers the call of the whole batch. Any other that was changed keeps that it has run, and
   * what to put back if the caller does not receive the answer. As {@link #record}.
   */
  void answer(Value result, HoldfastException failure) {
    turn.finish(call, result, failure);
  }

  /** Whether the batch has changed this object. As {@link #record}. */
  boolean isChanged() {
    return call.madeFacts();
  }

  /**
   * The batch has taken effect.
   *
   * @param record what was given to the journal for this object; null for nothing
   * @param kept completes when all records of the batch are kept; null if there are none: then it was a read
   */
  void end(TurnRecord record, Future<Void> kept) {
    leave.accept(() -> {
      endBatch();
      if (kept != null) {
        turn.closeWith(record, keptHere(kept));
      }
    });
  }

  /** The batch failed: what it did here is undone. @param failure the answer; null if another object gives it */
  void undo(HoldfastException failure) {
    leave.accept(() -> {
      if (batch != null) {
        turn.undo();
      }
      endBatch();
      if (failure != null) {
        answer(null, failure);
      }
    });
  }

  private void endBatch() {
    turn.batch(null);
    turn.endUndoable();
  }

  /** The same on this object's context, where its answers leave. */
  private Future<Void> keptHere(Future<Void> kept) {
    if (kept.succeeded()) {
      return kept;
    }
    Promise<Void> here = Promise.promise();
    kept.onComplete(done -> live.host.replyContext().execute(() -> here.handle(done)));
    return here.future();
  }
}
