package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.run.ActorShard;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.EntryRead;
import io.holdfast.actor.store.ActorDisk;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.model.PromisedCall;
import io.holdfast.overview.EntryPage;
import io.holdfast.overview.StoredEntry;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares entries with a {@code TreeMap} for each actor, while operations fail, the disk lags or is full, and the host
 * crashes. Each start reads a snapshot that was written while operations ran, and the log behind it.
 */
class EntriesRandomTest {
  private static final int ACTORS = 3;
  private static final int KEYS = 60;

  @TempDir
  private Path directory;
  private final Map<String, Function<Shelf, Future<?>>> steps = new HashMap<>();
  private final ActorClasses classes = new ActorClasses();
  private final SlowDisk slow = new SlowDisk();
  private final AtomicLong numbers = new AtomicLong();
  private final List<StoredRecord> log = new ArrayList<>();
  private final Map<Integer, TreeMap<Long, String>> expected = new HashMap<>();
  private final List<AssertionError> wrong = new ArrayList<>();
  private ActorDisk disk;
  private Random random;
  private long spareBytes;
  private Life life;

  private void begin(ActorDisk where) {
    disk = where;
    classes.add(this, Actors.of(Shelf.class, () -> new Shelf(steps)).read(), List.of());
    IntStream.range(0, ACTORS).forEach(actor -> expected.put(actor, new TreeMap<>()));
    start();
  }

  @AfterEach
  void end() {
    life.table.close(new Unavailable("the test is over"));
    slow.finish();
  }

  private ReplayedActors replay() {
    ReplayedActors actors = new ReplayedActors(disk);
    for (StoredRecord record : log) {
      if (record instanceof Dropped) {
        actors.remove(record.incarnation());
      } else {
        actors.replay(record);
      }
      slow.work(1);
    }
    return actors;
  }

  private void start() {
    if (life != null) {
      life.table.close(new Unavailable("the host has crashed"));
    }
    ReplayedActors actors = replay();
    Life next = new Life(log, numbers);
    next.loop.run(() -> next.table = new ActorTable(next.host, classes, List.of(next.loop), actors));
    life = next;
  }

  private Future<Value> call(int actor, String operation, Object argument) {
    PromisedCall call = new PromisedCall(CallTarget.of("script/" + actor), operation,
        argument == null ? Arguments.positional() : Arguments.positional(JavaValues.toValue(argument)),
        Caller.anonymous());
    life.table.call(call);
    return call.answer();
  }

  private Future<Value> run(int actor, Function<Shelf, Future<?>> step) {
    steps.put("step " + actor, step);
    return call(actor, "run", "step " + actor);
  }

  /** Does no more of the disk's work than it takes. */
  private <T> Future<T> await(Future<T> future) {
    for (int round = 0; !future.isComplete(); round++) {
      assertThat(round).as("the rounds without an answer").isLessThan(10_000);
      life.keep(1);
      slow.work(1);
    }
    return future;
  }

  private void check(Object found, Object wanted) {
    if (!Objects.equals(found, wanted)) {
      wrong.add(new AssertionError(found + " instead of " + wanted));
    }
  }

  private Future<?> oneStep(Shelf shelf, TreeMap<Long, String> model) {
    long key = random.nextInt(KEYS) - 10;
    int luck = random.nextInt(100);
    if (luck < 40) {
      model.put(key, "v" + random.nextInt(1 << random.nextInt(20)));
      shelf.numbered.put(key, model.get(key));
    } else if (luck < 55) {
      model.remove(key);
      shelf.numbered.remove(key);
    } else if (luck < 70) {
      return shelf.numbered.get(key).onSuccess(found -> check(found, model.get(key)));
    } else if (luck < 78) {
      return shelf.numbered.size().onSuccess(size -> check(size, (long) model.size()));
    } else if (luck < 98) {
      long last = key + random.nextInt(KEYS);
      boolean isClosed = random.nextBoolean();
      int limit = random.nextInt(12);
      EntryRange<Long, String> range = isClosed ? shelf.numbered.from(key).through(last)
          : shelf.numbered.after(key).before(last);
      NavigableMap<Long, String> part = model.subMap(key, isClosed, last, isClosed);
      return (luck % 2 == 0 ? range.ascending(limit) : range.descending(limit)).onSuccess(found ->
          check(found, (luck % 2 == 0 ? part : part.descendingMap()).entrySet().stream().limit(limit).toList()));
    } else if (luck == 98) {
      model.clear();
      shelf.numbered.clear();
    } else {
      model.clear();
      shelf.delete();
    }
    return Future.succeededFuture();
  }

  private Future<Value> operation(int actor, TreeMap<Long, String> model, boolean fails) {
    return run(actor, shelf -> {
      Future<?> all = Future.succeededFuture();
      for (int left = random.nextInt(10); left >= 0; left--) {
        all = all.compose(before -> oneStep(shelf, model));
      }
      return all.compose(done -> fails ? Future.failedFuture("on purpose") : Future.succeededFuture());
    });
  }

  private void operate() {
    int actor = random.nextInt(ACTORS);
    TreeMap<Long, String> model = new TreeMap<>(expected.get(actor));
    boolean fails = random.nextInt(6) == 0;
    Future<Value> answer = await(operation(actor, model, fails));
    assertThat(wrong).isEmpty();
    if (answer.succeeded()) {
      expected.put(actor, model);
    } else {
      assertThat(answer.cause()).hasMessageContaining(fails ? "on purpose" : "the disk is full");
    }
  }

  /** @param meanwhile runs before each part is read */
  private void snapshot(Replica.Capture objects, Runnable meanwhile) throws IOException {
    int covered = log.size();
    List<StoredRecord> written = new ArrayList<>();
    for (Optional<Captured> next = await(objects.next()).result(); next.isPresent();) {
      Captured actor = next.get();
      written.add(new Kept(actor.made(), actor.factNumber(), actor.sessions(), actor.latest(), actor.answers()));
      actor.encodeTo(fact -> {
        written.add(new KeptFacts(actor.made().incarnation(), List.of(fact)));
        meanwhile.run();
      });
      next = await(objects.next()).result();
    }
    life.keep(Integer.MAX_VALUE);
    log.subList(0, covered).clear();
    log.addAll(0, written);
  }

  private void pass(long ms) {
    for (long left = ms; left > 0; left -= 500) {
      life.loop.advance(Duration.ofMillis(500));
      life.keep(Integer.MAX_VALUE);
      slow.finish();
    }
  }

  private static EntryRead pageAfter(Optional<Value> key, boolean reverse) {
    return new EntryRead("numbered", Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), key,
        reverse, 7, false);
  }

  private Map<Long, String> inPages(int actor) {
    Map<Long, String> all = new HashMap<>();
    Optional<Value> after = Optional.empty();
    do {
      EntryPage page = JavaValues.toJava(await(call(actor, StateCalls.ENTRIES, pageAfter(after, actor == 1)))
          .result(), EntryPage.class);
      page.entries().forEach(entry -> assertThat(all.put(((IntValue) entry.key()).value(),
          ((StringValue) entry.value()).value())).isNull());
      after = page.next();
    } while (after.isPresent());
    return all;
  }

  private long entriesInFile() {
    life.table.file.flush();
    pass(2_000);
    return life.table.file.read(open -> open.entries.sizeAsLong());
  }

  static IntStream seeds() {
    return IntStream.range(0, TestExtent.of(6, 12, 120));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void entriesAreWhatATreeMapWouldHave(int seed) throws IOException {
    random = Seeds.random(seed);
    ActorDisk each = slow.in(directory); // in turn: no disk, a flush for each change, and one now and then
    begin(seed % 3 == 0 ? ActorDisk.NONE
        : new ActorDisk(each.space(), seed % 3 == 1 ? 0 : 12_000, 1, each.reader(), each.writer(), each.later(),
            each.heapBytes(), () -> spareBytes));
    for (int step = 0; step < 300; step++) {
      spareBytes = seed % 2 == 0 ? List.of(100_000, 8_000, 0, 20_000).get(step / 25 % 4) : 0;
      int luck = random.nextInt(50);
      int actor = random.nextInt(ACTORS);
      if (luck == 0) { // with an operation whose record is lost
        life.keep(Integer.MAX_VALUE);
        operation(actor, new TreeMap<>(expected.get(actor)), false);
        slow.finish();
        start();
      } else if (luck == 1) {
        life.keep(Integer.MAX_VALUE);
        snapshot(life.table.capture(), this::operate);
      } else if (luck == 2) { // as a follower writes it
        life.keep(Integer.MAX_VALUE);
        ReplayedActors follower = replay();
        snapshot(follower.capture(), () -> slow.work(1));
        follower.close();
      } else if (luck == 3) {
        pass(ActorShard.IDLE_MS + 1_000);
      } else if (luck == 4) {
        slow.isFull = true;
        IntStream.range(0, 5).forEach(again -> operate());
        slow.isFull = false;
        pass(2_000);
      } else if (luck == 5 && await(call(actor, "drop", null)).succeeded()) {
        expected.get(actor).clear();
      } else if (luck < 9) {
        assertThat(inPages(actor)).isEqualTo(expected.get(actor));
      } else {
        operate();
      }
    }
    start();
    expected.forEach((actor, model) -> assertThat(inPages(actor)).isEqualTo(model));
    assertThat(IntStream.range(0, ACTORS).mapToLong(this::bytesOf).sum()).as("what quotas count").isEqualTo(
        expected.values().stream().flatMap(model -> model.entrySet().stream())
            .mapToLong(entry -> EntryBytes.number(entry.getKey()).length + entry.getValue().length() + 2).sum());
    spareBytes = 0;
    if (disk.exists()) {
      assertThat(entriesInFile()).isEqualTo(expected.values().stream().mapToInt(Map::size).sum());
    }
  }

  private long bytesOf(int actor) {
    return await(life.table.withActor("script/" + actor, 0L,
        loaded -> Future.succeededFuture(loaded.data().entryBytes()))).result();
  }

  private Future<Value> put(int actor, long from, long to) {
    return run(actor, shelf -> {
      LongStream.range(from, to).forEach(key -> shelf.numbered.put(key, "v"));
      return Future.succeededFuture();
    });
  }

  @Test
  void clearingIsOneSmallRecordAndTheFileIsPurgedInSlicesBetweenWhichOthersGoOn() {
    begin(slow.in(directory));
    await(put(0, 0, 50_000));
    assertThat(entriesInFile()).isEqualTo(50_000);
    log.clear();
    Future<Value> cleared = run(0, shelf -> Future.succeededFuture(shelf.numbered.clear()).mapEmpty());
    life.keep(1);
    assertThat(cleared.succeeded()).isTrue();
    assertThat(((StoredRecord.Turn) log.get(0)).facts()).singleElement().matches(fact -> fact.length < 200);
    assertThat(await(put(1, 0, 1)).succeeded()).isTrue();
    assertThat(life.table.file.<Long>read(open -> open.entries.sizeAsLong())).isGreaterThan(1);
    assertThat(entriesInFile()).isEqualTo(1);
  }

  @Test
  void whileTheDiskLagsChangesWaitAndWhileItIsFullOnlyRemovalsGoOn() {
    begin(slow.in(directory));
    put(0, 0, 10);
    Future<Value> second = put(1, 0, 10);
    life.keep(Integer.MAX_VALUE);
    assertThat(second.isComplete()).isFalse();
    slow.isFull = true;
    assertThat(await(second).cause()).isInstanceOf(Unavailable.class).hasMessageContaining("the disk is full");
    assertThat(await(run(0, shelf -> shelf.numbered.remove(3L).size())).result()).isEqualTo(Value.of(9));
    slow.isFull = false;
    pass(2_000);
    assertThat(await(put(1, 0, 10)).succeeded()).isTrue();
    assertThat(entriesInFile()).isEqualTo(19);
  }

  private Future<Value> changeMany(long from, long to, ObjLongConsumer<Shelf> change) {
    return await(run(0, shelf -> {
      LongStream.range(from, to).forEach(key -> change.accept(shelf, key));
      return shelf.numbered.size();
    }));
  }

  @Test
  void removalsThatTheDiskDoesNotTakeEndBeforeTheyFillTheHeap() {
    begin(slow.in(directory));
    changeMany(0, 20_000, (shelf, key) -> shelf.numbered.put(key, "v"));
    slow.finish();
    slow.isFull = true;
    await(put(1, 0, 10));
    assertThat(await(put(2, 0, 10)).cause()).hasMessageContaining("the disk is full");
    assertThat(changeMany(0, 15_000, (shelf, key) -> shelf.numbered.remove(key)).result()).isEqualTo(Value.of(5_000));
    assertThat(changeMany(15_000, 15_001, (shelf, key) -> shelf.numbered.remove(key)).cause())
        .isInstanceOf(Unavailable.class).hasMessageContaining("the disk is full");
    assertThat(await(run(0, shelf -> shelf.numbered.size())).result()).isEqualTo(Value.of(5_000));
    assertThat(await(run(0, shelf -> shelf.numbered.clear().size())).result()).isEqualTo(Value.of(0));
  }

  @Test
  void aPageIsReadAgainIfItsEntriesAreClearedMeanwhile() {
    begin(slow.in(directory));
    await(put(0, 0, 3));
    slow.finish();
    Future<Value> page = call(0, StateCalls.ENTRIES, pageAfter(Optional.empty(), false));
    run(0, shelf -> Future.succeededFuture(shelf.numbered.clear().put(7L, "v")).mapEmpty());
    life.table.file.flush();
    assertThat(JavaValues.toJava(await(page).result(), EntryPage.class).entries()).extracting(StoredEntry::key)
        .containsExactly(Value.of(7));
  }

  @Test
  void aWorkerGetsNoEntriesForAnOperationThatRunsAtAnotherLeader() {
    begin(slow.in(directory));
    await(put(0, 0, 3));
    Map<Value, Value> read = new HashMap<>(
        ((DictValue) JavaValues.toValue(pageAfter(Optional.empty(), false))).entries());
    read.put(Value.of(ActorTurn.TOKEN), Value.of(7));
    assertThat(await(call(0, StateCalls.ENTRIES, new DictValue(read))).cause()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("another host leads");
  }
}
