package io.holdfast.object;

import io.holdfast.journal.Journal;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.Scratch;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.call.Author;
import io.holdfast.object.monitor.CallMeter;
import io.holdfast.object.monitor.RunningCall;
import io.holdfast.object.monitor.StallWatch;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.overview.Loss;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jetbrains.annotations.ApiStatus;

/** Everything an object is given by its host. */
@ApiStatus.Internal
public interface ObjectEnvironment {

  Clock clock();

  /** Where this object's turns go. */
  Journal journal();

  /** Where it may keep state outside the heap; empty if all of it stays there. */
  default Optional<Scratch> scratch() {
    return Optional.empty();
  }

  /** The object's context, for what the journal answers: at once when called on it. Callable from any thread. */
  ReplyContext replyContext();

  SessionLedger sessions();

  ObjectLimits limits();

  /** Runs the task on the object's context, after what is already queued there. Callable from any thread. */
  void run(Runnable task);

  /** As {@link #run}, for a task that holds up all turns of the object. It may overtake what is queued. */
  default void resume(Runnable task) {
    run(task);
  }

  /** The Vert.x context for the code of a user's class; null in a test kit. */
  default ContextInternal codeContext() {
    return null;
  }

  /**
   * Changes the {@link #codeContext}. On the object's context.
   *
   * @param code null for the object's own
   */
  default void runCodeOn(ContextInternal code) {
    throw new UnsupportedOperationException("a test kit runs no deployments; deploy the object on a host");
  }

  /** Runs blocking code of a user's class off the event loop. */
  <T> Future<T> runOnWorker(Callable<T> code);

  /** The next number of the host's one counter of fencing tokens and incarnations: ascending, below 2^53. */
  long newToken();

  /** What is told of calls. */
  default CallMeter meter() {
    return CallMeter.NONE;
  }

  /** Whether the host is short of memory: then nothing may grow. Cheap. */
  boolean shortOfMemory();

  /** Somebody began to use the object, or it has ended. On the object's context. */
  default void inUse(ObjectRuntime object, boolean now) {
    // nobody asks
  }

  /** Watches the methods of the plain objects on this event loop; null in a test kit. On the object's context. */
  default StallWatch<RunningCall> methodWatch() {
    return null;
  }

  /** The object has dropped something or failed to do it, which the operator has to know. On the object's context. */
  default void lost(Loss loss) {
    // nobody asks
  }

  /** Where the answers of its transactions are kept for idempotency keys; null if they are not. */
  default AnswerStore answers() {
    return null;
  }

  /** The object as a client of others. Callable from any thread. */
  default ObjectClient client() {
    throw new UnsupportedOperationException("this host lets its objects call nobody");
  }

  /**
   * The object's class cannot take its kept state, which the operator has to know. Callable from any thread.
   *
   * @param why null when that is over
   */
  default void stateIsUnfit(String why) {
    // nobody asks
  }

  /** For pools: see {@code StorageNeeds.check}. */
  default void checkStorage(String typeOfActors) {
    // a test kit is in memory by choice
  }

  /** Takes the object out of its host; completes when its name is free again. */
  Future<Void> drop();

  /**
   * Returns the stamp of a change that happens now, or null if the object has no history.
   *
   * @param author null if that is not known
   */
  default TurnStamp stamp(String operation, Author author) {
    return null;
  }

  /** The turn will have a record, though it has made no fact. The journal may not know the object yet. */
  default void beforeRecord() {
    // it has known most objects since their creation
  }
}
