package io.holdfast.actor.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.code.ValueBatch;
import io.holdfast.actor.code.ValueBatch.BatchConverter;
import io.holdfast.actor.code.ValueBatch.ConvertedValue;
import io.holdfast.actor.code.ValueBatch.VersionedValue;
import io.holdfast.host.link.Scheduler;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One worker takes a millisecond for a call or a value, in the order of arrival. */
class PacedConverterTest {
  private record ManualScheduler(ManualLoop loop, boolean isCurrent) implements Scheduler {
    @Override
    public long nowMs() {
      return loop.nowMs();
    }

    @Override
    public Timer after(long delayMs, Runnable action) {
      return loop.after(delayMs, action);
    }

    @Override
    public void run(Runnable task) {
      loop.after(0, task);
    }
  }

  private final ManualLoop loop = new ManualLoop();
  private final BatchConverter converter = new PacedConverter(this::inWorker, new ManualScheduler(loop, true),
      () -> this.calls);
  private boolean hasWorker = true;
  private long freeAtMs;
  private int calls;

  private Future<Void> work(long ms) {
    freeAtMs = Math.max(freeAtMs, loop.nowMs()) + ms;
    return Future.future(done -> loop.after(freeAtMs - loop.nowMs(), done::complete));
  }

  private Future<List<ConvertedValue>> inWorker(ValueBatch batch) {
    return hasWorker ? work(batch.values().size()).map(converted(batch))
        : Future.future(done -> loop.after(20_000, () -> done.fail("no worker")));
  }

  private static List<ConvertedValue> converted(ValueBatch batch) {
    return batch.values().stream().map(each -> new ConvertedValue(Optional.of(each.value()), Optional.empty()))
        .toList();
  }

  private static ValueBatch batchOf(int values) {
    return new ValueBatch("bill", Optional.empty(), 2,
        IntStream.range(0, values).mapToObj(i -> new VersionedValue("k", 1, Value.of(i))).toList());
  }

  private List<Future<List<ConvertedValue>>> read(int readers, int values) {
    return Stream.generate(() -> converter.convert(batchOf(values))).limit(readers).toList();
  }

  private void keepCalling() {
    calls++;
    work(1).onSuccess(done -> keepCalling());
  }

  @Test
  void callsKeepMostOfTheWorkerHoweverManyReadersScan() {
    List<Future<List<ConvertedValue>>> scans = read(12, 500);
    keepCalling();
    loop.advance(Duration.ofSeconds(6));
    assertThat(calls).isGreaterThan(3_600);
    loop.advance(Duration.ofSeconds(14));
    assertThat(scans).extracting(Future::result).containsOnly(converted(batchOf(500)));
  }

  @Test
  void aScanDoesNotRestWhileNobodyCalls() {
    Future<?> scan = converter.convert(batchOf(5_000));
    loop.advance(Duration.ofMillis(5_100));
    assertThat(scan.succeeded()).isTrue();
  }

  @Test
  void aPageAloneAndASingleValueAmongScansDoNotRest() {
    Future<?> page = converter.convert(batchOf(21)).compose(compared -> converter.convert(batchOf(20)));
    loop.advance(Duration.ofMillis(50));
    assertThat(page.succeeded()).isTrue();
    read(12, 500);
    loop.advance(Duration.ofSeconds(1));
    Future<?> single = converter.convert(batchOf(1));
    loop.advance(Duration.ofMillis(PacedConverter.ROUND_VALUES + 1));
    assertThat(single.succeeded()).isTrue();
  }

  @Test
  void withoutAWorkerReadersFailTogetherAndTheirNumberIsLimited() {
    hasWorker = false;
    List<Future<List<ConvertedValue>>> all = read(PacedConverter.MOST_WAITING + 100, 2);
    loop.advance(Duration.ofSeconds(41));
    assertThat(all).allMatch(Future::failed).anyMatch(each -> each.cause().getMessage().contains("the limit"));
  }
}
