package io.holdfast.actor.run;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AnswerKept;
import io.holdfast.actor.store.ActorFact.AnswersCounted;
import io.holdfast.actor.store.KeptAnswers;
import io.holdfast.actor.store.KeyMarks;
import io.holdfast.actor.store.KeyRange;
import io.holdfast.error.HoldfastException;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Function;

/**
 * Erases an actor that has nothing but answers for idempotency keys. The keys move to its {@link ErasedKeys tombstone}
 * without their results, so no call runs a second time. Each page is a turn, and the actor may serve between them.
 */
final class AnswerErasure {
  private final ActorTable table;
  private final String name;
  private final long incarnation;
  private final AnswersCounted generation;

  private AnswerErasure(LoadedActor actor, AnswersCounted generation) {
    table = actor.cell.shard.table;
    name = actor.name();
    incarnation = actor.incarnation();
    this.generation = generation;
  }

  /** Call this on the actor's loop. Completes, on any thread, when all is durable. */
  static Future<Void> of(LoadedActor actor) {
    Future<Void> done = Future.succeededFuture();
    for (AnswersCounted generation : List.copyOf(actor.data().answers().generations())) {
      AnswerErasure erasure = new AnswerErasure(actor, generation);
      done = done.compose(earlier -> erasure.run());
    }
    return done;
  }

  /** A generation that has grown during its move stays, and loses its results in place. */
  private Future<Void> run() {
    Future<Void> moved = !table.erasedKeys.canTake(name) ? Future.succeededFuture()
        : eachPage(page -> table.erasedKeys.add(name, inUse(page)))
            .compose(copied -> change(own -> own.end(generation)));
    return moved.compose(done -> table.withActor(name, null, actor ->
        Future.succeededFuture(actor.data().answers().count(generation.generation()))))
        .compose(stays -> stays == null ? Future.succeededFuture() : eachPage(page ->
            change(own -> own.replace(stays.equals(own.count(stays.generation())) ? page : inUse(page)))));
  }

  /** Leaves out free keys. A call may have used one again since it was read. */
  private static List<AnswerKept> inUse(List<AnswerKept> page) {
    return page.stream().filter(each -> KeyMarks.statusOf(each) != KeyStatus.FREE).toList();
  }

  private Future<Void> change(Function<KeptAnswers, List<ActorFact>> facts) {
    return table.withActor(name, null, actor -> actor.changeAnswers(own -> {
      actor.lacksTombstone = false;
      return actor.incarnation() == incarnation ? facts.apply(own) : List.of();
    }));
  }

  private Future<Void> eachPage(Function<List<AnswerKept>, Future<Void>> store) {
    return Future.future(done -> pagesOf(KeyRange.ALL, store, done));
  }

  private void pagesOf(KeyRange range, Function<List<AnswerKept>, Future<Void>> store, Promise<Void> done) {
    table.file.entries().room()
        .compose(free -> KeptAnswers.readErased(incarnation, generation.generation(), range, table.file.entries()))
        .recover(why -> Future.failedFuture(why instanceof HoldfastException ? why : table.unreadable(why)))
        .compose(page -> store.apply(page.answers()).map(page)).onComplete(page -> {
          if (page.rest() == null) {
            done.complete();
          } else {
            pagesOf(page.rest(), store, done);
          }
        }, done::fail);
  }
}
