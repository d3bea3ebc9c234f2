package io.holdfast.actor.run;

import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.FreeKeys;
import io.holdfast.actor.state.StateEdit;
import io.holdfast.actor.store.KeyMarks;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.overview.FreedKeys;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/** Frees idempotency keys for an operator: those of one actor in its turn, and those of a table step by step. */
@ApiStatus.Internal
public final class KeyRelease {
  /** One step reads so many pages of answers, at most one of them for most actors. */
  private static final int MOST_TURNS = 256;

  private final ActorTable table;
  private final FreeKeys asked;
  private final Map<String, Long> counts = new TreeMap<>();
  private final Promise<FreedKeys> done = Promise.promise();

  private KeyRelease(ActorTable table, FreeKeys asked) {
    this.table = table;
    this.asked = asked;
  }

  /** Gives the facts that mark these keys. Those that an erasure has moved to a tombstone are marked at once. */
  private static Future<KeyMarks.Marked> mark(LoadedActor actor, Map<String, KeyStatus> keys, boolean stores) {
    return actor.keyMarks().mark(keys).compose(own -> actor.cell.shard.table.erasedKeys.mark(actor, keys, stores)
        .map(erased -> erased.isEmpty() ? own
            : new KeyMarks.Marked(own.facts(), new FreedKeys(erased, Optional.empty()))));
  }

  /** A tombstone joins no transaction. If that failed after the tombstone had freed a key, its call could run twice. */
  static Future<KeyMarks.Marked> markForRevert(LoadedActor actor, Map<String, KeyStatus> keys) {
    return !actor.isInTransaction() ? mark(actor, keys, true) : actor.keyMarks().mark(keys).compose(own ->
        actor.cell.shard.table.erasedKeys.mark(actor, keys, false).compose(erased -> erased.isEmpty()
            ? Future.succeededFuture(own) : Future.failedFuture(new BadArguments("'" + actor.name() + "' was not "
                + "changed: an erasure has moved its idempotency keys, so they cannot go back in one step with other "
                + "actors; free them with 'holdfast free-keys', or wait until they expire"))));
  }

  /** The turn of a {@link StateCalls#FREE_KEYS}. */
  static Future<StateEdit> inTurn(LoadedActor actor, FreeKeys asked) {
    if (!asked.after().matches("(\\d{1,18} [\\w=-]{0,100})?")) {
      throw new BadArguments("'after' is not the 'next' of a step; pass that as it is, or begin without it");
    }
    return StateEdit.onLoop(actor, asked.key().isEmpty() ? actor.keyMarks().free(asked::chooses, asked.after())
        : mark(actor, Map.of(CallFingerprint.idOf(asked.user(), new IdempotencyKey(asked.key().get())), KeyStatus.FREE),
            !asked.dryRun()))
        .map(marked -> {
          if (!asked.dryRun()) {
            actor.cell.shard.table.oldExceptions.freed(actor.cell.counts.type, marked.keys().counts().keySet());
          }
          return new StateEdit(asked.dryRun() ? List.of() : marked.facts(), JavaValues.toValue(marked.keys()));
        });
  }

  /** One step through the actors whose names begin so. Its cursor is a name, a zero, and a place in that actor. */
  public static Future<FreedKeys> step(ActorTable table, String prefix, FreeKeys asked) {
    String[] place = (asked.after().compareTo(prefix) > 0 ? asked.after() : prefix).split("\0", 2);
    return table.from(place[0], true, MOST_TURNS).compose(all -> {
      Deque<String> names = new ArrayDeque<>();
      all.forEachRemaining(each -> names.add(each.getKey()));
      names.removeIf(name -> !name.startsWith(prefix));
      KeyRelease step = new KeyRelease(table, asked);
      step.goOn(names, place.length > 1 && place[0].equals(names.peek()) ? place[1] : "", MOST_TURNS);
      return step.done.future();
    });
  }

  private void goOn(Deque<String> names, String after, int turns) {
    if (names.isEmpty() || turns == 0) {
      done.complete(new FreedKeys(counts, Optional.ofNullable(names.peek()).map(name -> name + '\0' + after)));
      return;
    }
    PromisedCall call = new PromisedCall(CallTarget.of(names.peek()), StateCalls.FREE_KEYS,
        Arguments.positional(JavaValues.toValue(asked.after(after))), Caller.anonymous());
    call.answer().map(said -> JavaValues.toJava(said, FreedKeys.class)).onComplete(freed -> {
      freed.counts().forEach((type, count) -> counts.merge(type, count, Long::sum));
      if (freed.next().isEmpty()) {
        names.remove();
      }
      goOn(names, freed.next().orElse(""), turns - 1);
    }, done::fail);
    table.call(call);
  }
}
