package io.holdfast.actor.run;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.OperationModel;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.UserObject.Replay;
import io.holdfast.object.transaction.AnswerStore;
import io.holdfast.object.transaction.CallFrame;
import io.holdfast.object.transaction.Drafts;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps the answers of transactions as those of an actor, so that they go to disk, expire and are exported like all
 * answers. An object that is no actor has a hidden one for that, which only the holder of the object changes.
 *
 * @param keeper the name of that actor
 */
record TransactionAnswers(ActorTable table, String keeper) implements AnswerStore {
  /** Of an object that is no actor. The name has no more of the object's than decides the partition. */
  static TransactionAnswers of(ActorTable table, String object) {
    return new TransactionAnswers(table, ActorNames.keeperOf(object, CallFingerprint.idAtTombstone(object, "")));
  }

  @Override
  public Future<Optional<Replay>> find(Call call, OperationModel operation) {
    return withKeeper(actor -> new KeyedCall(actor, call, operation, false).lookUp(Stream.empty()));
  }

  private <T> Future<T> withKeeper(Function<LoadedActor, Future<T>> task) {
    return table.withActorOrNew(keeper, true, task);
  }

  @Override
  public void keep(CallFrame outermost, Call call, OperationModel operation, Value result, HoldfastException failure) {
    Keeping keeping = new Keeping(keeper, actor -> new KeyedCall(actor, call, operation, false).kept(result, failure));
    keeping.answer().onFailure(why -> outermost.transaction.takeBack(Call.errorOf(why)));
    outermost.take(keeping, inner -> withKeeper(actor -> {
      actor.runtime.call(inner);
      return Future.succeededFuture();
    }).onFailure(why -> inner.fail(HoldfastException.ofCallNotMade(why))));
  }

  private static final class Keeping extends PromisedCall implements Addition {
    private final Function<LoadedActor, KeyedCall.Kept> answer;

    Keeping(String keeper, Function<LoadedActor, KeyedCall.Kept> answer) {
      super(CallTarget.of(keeper), "keep_answer", Arguments.none(), Caller.anonymous());
      this.answer = answer;
    }

    @Override
    public void addTo(Drafts drafts, Call inner) {
      ((ActorDrafts) drafts).addAnswer(inner, answer);
    }
  }
}
