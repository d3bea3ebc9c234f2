package io.holdfast.actor.host;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.BatchConverter;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.worker.WorkerClass;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.Directory;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.system.Backoff;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Finds code that converts values for a reader: the class at this host, a worker, or during a deployment the later
 * class of another host. Thread-safe.
 */
final class ClusterConverter implements BatchConverter {
  /** Longer than workers take to find the next leader. */
  private static final long LONGEST_MS = 20_000;
  private static final long LONGEST_QUESTION_MS = 5_000;
  private static final Backoff BACKOFF = new Backoff(20, 1_000);

  /** Has a {@link ValueBatch}. Is answered with null if the host's class is too old for it. */
  @Message.Topic("classes.convert")
  private record ConvertBatch(Value batch) implements Message<Value> {
  }

  private final ActorClasses classes;
  private final Directory directory;
  private final Scheduler clock;
  private final Consumer<Call> router;

  ClusterConverter(ActorClasses classes, Directory directory, Scheduler clock, Consumer<Call> router) {
    this.classes = classes;
    this.directory = directory;
    this.clock = clock;
    this.router = router;
    directory.answer(ConvertBatch.class, (from, said) -> here(JavaValues.toJava(said.batch, ValueBatch.class),
        clock.nowMs() + LONGEST_QUESTION_MS).map(JavaValues::toValue));
  }

  @Override
  public Future<List<ConvertedValue>> convert(ValueBatch batch) {
    return within(LONGEST_MS, attempt(batch, clock.nowMs() + LONGEST_MS, 0))
        .compose(all -> all != null ? Future.succeededFuture(all) : Future.failedFuture(batch.lacksClass()));
  }

  private Future<List<ConvertedValue>> attempt(ValueBatch batch, long deadlineMs, int failures) {
    return here(batch, deadlineMs).compose(all -> all != null || classes.find(batch.type()) instanceof WorkerClass
        ? Future.succeededFuture(all) : clock.ask(() -> elsewhere(batch))).recover(why -> {
          long pauseMs = BACKOFF.pauseMs(failures);
          boolean lasts = why instanceof Failed || why instanceof TooLarge || why instanceof BadArguments;
          return lasts || clock.nowMs() + pauseMs >= deadlineMs ? Future.failedFuture(why)
              : clock.pause(pauseMs).compose(over -> attempt(batch, deadlineMs, failures + 1));
        });
  }

  private Future<List<ConvertedValue>> here(ValueBatch batch, long deadlineMs) {
    ActorClass code = classes.find(batch.type());
    return code == null ? Future.succeededFuture() : code.convert(batch, classes, router, clock,
        code.schema().isPresent(), deadlineMs);
  }

  /** The values go to the first host that takes an empty batch, so one that is silent delays nothing. */
  private Future<List<ConvertedValue>> elsewhere(ValueBatch batch) {
    ValueBatch empty = new ValueBatch(batch.type(), batch.entries(), batch.leastVersionOfClass(), List.of());
    List<Future<String>> able = directory.otherHosts().stream()
        .map(host -> ask(host, empty).expecting(Objects::nonNull).map(host)).toList();
    return Future.any(able).transform(over -> able.stream().filter(Future::succeeded).findFirst()
        .map(host -> ask(host.result(), batch)).orElse(Future.succeededFuture()));
  }

  private Future<List<ConvertedValue>> ask(String host, ValueBatch batch) {
    return within(LONGEST_QUESTION_MS, directory.ask(host, new ConvertBatch(JavaValues.toValue(batch))))
        .map(said -> said instanceof ListValue ? List.of(JavaValues.toJava(said, ConvertedValue[].class)) : null);
  }

  private <T> Future<T> within(long ms, Future<T> answer) {
    return clock.atMost(ms, answer).compose(over -> answer.isComplete() ? answer
        : Future.failedFuture(new Unavailable("no class has converted it within " + ms / 1_000 + " seconds"
            + (directory.missesPartitionZero() ? "; partition 0, to which workers attach, has no leader" : ""))));
  }
}
