package io.holdfast.actor.outbox;

import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFile;
import io.vertx.core.Future;
import java.util.function.BiFunction;
import org.jetbrains.annotations.ApiStatus;

/** How the {@link Outboxes} reach the actors of their table. Callable from any thread. */
@ApiStatus.Internal
public interface Senders {
  ActorFile file();

  ActorCounts countsOf(String type);

  /**
   * Loads an actor that has an outbox, and shows it to the reader on its loop. Completes with the reader's result when
   * all that the reader has seen is durable. Fails if the actor is gone or cannot be read.
   */
  <T> Future<T> read(long incarnation, BiFunction<OutboxOwner, ActorData, Future<T>> reader);
}
