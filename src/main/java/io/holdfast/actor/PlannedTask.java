package io.holdfast.actor;

import io.holdfast.actor.code.Effects;
import io.holdfast.actor.store.TaskTerms;
import io.holdfast.error.HoldfastException;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A task of an actor, while the operation that makes it runs. Say here how it is tried, and which operations of that
 * actor get its outcome, as for a {@link PlannedRequest}. These options are stored with the task, and a
 * {@link TaskPolicy} on its method overrides them.
 */
public final class PlannedTask {
  private final PlannedRequest<Object> request;
  private final Effects effects;

  PlannedTask(PlannedRequest<Object> request, Effects effects) {
    this.request = request;
    this.effects = effects;
  }

  /** How long each attempt may take; 60 s by default. One that takes longer fails with {@code Unknown}. */
  public PlannedTask timeout(Duration limit) {
    TaskTerms now = request.open().terms();
    return with(new TaskTerms(limit.toMillis(), now.attempts(), now.firstPauseMs(), now.longestPauseMs(), 0));
  }

  /** How many attempts may fail; 10 by default. One that a restart or a failover cuts short does not count. */
  public PlannedTask attempts(int most) {
    TaskTerms now = request.open().terms();
    return with(new TaskTerms(now.timeoutMs(), most, now.firstPauseMs(), now.longestPauseMs(), 0));
  }

  /** The pauses between attempts double, less up to a quarter; by default from 1 s to 5 minutes. */
  public PlannedTask pauses(Duration first, Duration longest) {
    TaskTerms now = request.open().terms();
    return with(new TaskTerms(now.timeoutMs(), now.attempts(), first.toMillis(), longest.toMillis(), 0));
  }

  private PlannedTask with(TaskTerms terms) {
    request.open().terms(terms);
    return this;
  }

  /** A name for {@link Actor#cancelTask}. It cancels an earlier task of this actor with the same name. */
  public PlannedTask named(String name) {
    effects.name(request.open(), name);
    return this;
  }

  /**
   * The operation that gets the result.
   *
   * @param <T> the interface of the actor that makes the task
   * @throws HoldfastException.BadArguments if its parameter cannot take the result
   */
  @SuppressWarnings("unchecked") // checked against the method of the task
  public <T, R> PlannedTask then(BiConsumer<T, R> continuation) {
    request.then((BiConsumer<T, Object>) continuation);
    return this;
  }

  /** The same for an operation that does not take the result. */
  public <T> PlannedTask then(Consumer<T> continuation) {
    request.then(continuation);
    return this;
  }

  /** The operation that gets the error of the last attempt. Without one, that goes to {@link Actor#refused}. */
  public <T> PlannedTask orElse(BiConsumer<T, HoldfastException> continuation) {
    request.orElse(continuation);
    return this;
  }

  /** The same for an operation that does not take the error. */
  public <T> PlannedTask orElse(Consumer<T> continuation) {
    request.orElse(continuation);
    return this;
  }
}
