package io.holdfast.actor.outbox;

import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.error.HoldfastException;
import io.holdfast.object.loop.Loop;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** An actor as the sender of messages and tasks. It may go to disk while they are on their way. */
@ApiStatus.Internal
public abstract class OutboxOwner {
  /**
   * What an attempt has brought.
   *
   * @param error null if there is a result
   * @param retry null unless another attempt of this task follows. It gets its time when it is stored
   */
  public record Delivery(MessageSent message, Value result, HoldfastException error, AttemptFailed retry) {
  }

  public final String name;
  public final long incarnation;
  public final ActorCounts counts;
  /** How many of its messages the relays have. It and the next are written under the lock of {@link Outboxes}. */
  volatile int messages;
  /** Of the results of its tasks that it has not stored yet. */
  volatile long resultBytes;

  protected OutboxOwner(String name, long incarnation, ActorCounts counts) {
    this.name = name;
    this.incarnation = incarnation;
    this.counts = counts;
  }

  protected abstract Loop loop();

  /** Has the actor run a report of one of its tasks. Runs on its loop. */
  protected abstract void call(ReportCall report);

  /** Stores these in one turn, up to the first that has to wait, and gives how many are durable. Runs on its loop. */
  protected abstract Future<Integer> store(List<Delivery> deliveries);

  /** An actor that comes back from disk is the same sender. */
  @Override
  public final boolean equals(Object other) {
    return other instanceof OutboxOwner owner && owner.incarnation == incarnation;
  }

  @Override
  public final int hashCode() {
    return Long.hashCode(incarnation);
  }
}
