package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.CommonNames;
import io.holdfast.object.reference.ReferenceHost;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.object.transaction.BatchRun;
import io.vertx.core.Future;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object as a client of other objects. It has a session, as every client has, so a call that it repeats runs once.
 * The session lives as long as the object, and survives a restart of the host and a change of the owner.
 */
@ApiStatus.Internal
public interface ObjectClient {

  /**
   * Resumes the object's session, or opens the first one.
   *
   * @param session the id that this gave before; empty for a new session
   * @return the session's id when the session is kept; fails with {@code Denied} if it has ended, and with another
   *     error if it is worth trying again
   */
  Future<String> connect(String session);

  /** The type of the object or actor with this name; null if this host does not know it now. */
  TypeModel typeOf(String name);

  /** Whether only an actor can have this name, as far as this host knows now. */
  default boolean isOfActor(String name) {
    return false;
  }

  /**
   * Checks a call that is to be made later, as far as that is possible now: its object need not exist yet.
   *
   * @throws BadArguments if it would fail, whatever the state of its object
   */
  default void requireFit(ObjectCall call) {
    Arguments arguments = Arguments.of(call.args());
    TypeModel type = typeOf(call.object());
    try {
      ActorNames.requireCallable(call.object(), isOfActor(call.object()));
      if (type != null && !call.op().equals(BatchRun.OPERATION)) {
        CallData asked = new CallData(CallTarget.of(call.object()), call.op(),
            CommonNames.inDoubt(call.op(), arguments), Caller.anonymous(), Call.NO_DEADLINE, null, null);
        CommonNames.requireUnmistaken(type, asked);
        OperationModel common = type.find(call.op()) == null ? ObjectOperations.MODEL.find(asked.operation()) : null;
        (common == null ? type.operation(call.op()) : common).check(arguments);
      }
    } catch (BadArguments | NoSuchOperation slip) {
      throw new BadArguments("'call' cannot be made: " + slip.getMessage());
    }
  }

  /** Sends the call as any client's. Its answer may come on any thread. */
  void call(Call call);

  /** Whether an operator has paused the jobs of all schedules. */
  default boolean pausesSchedules() {
    return false;
  }

  /** For plain objects. */
  default ReferenceHost references() {
    throw new Unavailable("a test kit passes no objects by reference; deploy the object on a host");
  }

  /** Null if this host keeps no answers for the object's idempotency keys. */
  default AnswerStore answers() {
    return null;
  }

  /** For pools. */
  default PoolHost poolHost() {
    throw new Unavailable("this host runs no actors; use one that was started with 'holdfast serve'");
  }
}
