package io.holdfast.bench.journal;

import io.holdfast.actor.Actor;
import io.vertx.core.Future;
import java.time.Duration;

/** The actor that is measured. */
public final class TallyActor extends Actor<TallyActor.State> implements Tally {
  private static final Duration AFTER_THE_RUN = Duration.ofHours(1);

  public record State(long total) {
  }

  @Override
  protected State initial() {
    return new State(0);
  }

  @Override
  public Future<Long> add(long amount) {
    setState(new State(state().total() + amount));
    return Future.succeededFuture(state().total());
  }

  @Override
  public Future<Long> addAndRemind(long amount) {
    remind("later", AFTER_THE_RUN, Tally::add, 1L);
    return add(amount);
  }

  @Override
  public Future<Long> addAndSend(long amount, String other) {
    send(Tally.class, other, Tally::add, amount);
    return addAndRemind(amount);
  }
}
