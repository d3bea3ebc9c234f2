package io.holdfast.actor.run;

import io.holdfast.actor.store.KeptAnswers;
import io.holdfast.actor.store.KeptAnswers.ErasedPage;
import io.holdfast.actor.store.KeyRange;
import io.holdfast.error.HoldfastException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Iterator;
import java.util.List;

/**
 * Removes the results that one actor keeps for idempotency keys. The keys stay until they expire, so no call runs a
 * second time. Each page is a turn, and the actor may serve or be unloaded between them.
 */
final class AnswerErasure {
  private final ActorTable table;
  private final String name;
  private final long incarnation;
  private final Iterator<Long> generations;
  private final Promise<Void> done = Promise.promise();

  private AnswerErasure(LoadedActor actor) {
    table = actor.cell.shard.table;
    name = actor.name();
    incarnation = actor.incarnation();
    generations = actor.data().answers().generationNumbers().iterator();
  }

  /** Call this on the actor's loop. Completes, on any thread, when all pages are durable. */
  static Future<Void> of(LoadedActor actor) {
    AnswerErasure erasure = new AnswerErasure(actor);
    erasure.nextGeneration();
    return erasure.done.future();
  }

  private void nextGeneration() {
    if (generations.hasNext()) {
      erase(generations.next(), KeyRange.ALL);
    } else {
      done.complete();
    }
  }

  private void erase(long generation, KeyRange range) {
    table.file.entries().room()
        .compose(free -> KeptAnswers.readToErase(incarnation, generation, range, table.file.entries()))
        .recover(why -> Future.failedFuture(why instanceof HoldfastException ? why : table.unreadable(why)))
        .compose(page -> store(page).map(page)).onComplete(page -> {
          if (page.rest() == null) {
            nextGeneration();
          } else {
            erase(generation, page.rest());
          }
        }, done::fail);
  }

  private Future<Void> store(ErasedPage page) {
    return table.withActor(name, null, actor -> actor.changeAnswers(answers ->
        actor.incarnation() == incarnation ? answers.replace(page.erased()) : List.of()));
  }
}
