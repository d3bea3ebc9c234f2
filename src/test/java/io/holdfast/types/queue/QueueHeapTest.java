package io.holdfast.types.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.Replica.LaterFacts;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.Replay;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a queue brings from disk into the heap goes back there, or is refused. A replay needs no more heap. */
class QueueHeapTest {
  private static final ObjectType QUEUE = ObjectType.of(QueueObject.class);
  private static final int JOB_BYTES = 4_000;
  private static final int JOBS = 120;
  private static final int WINDOW = 10_000;
  /** A quarter of what the jobs take. */
  private static final long HEAP = JOBS * JOB_BYTES / 4;
  private static final long HOUR_MS = 3_600_000;

  @TempDir
  private Path directory;
  private long freeBytes = Long.MAX_VALUE;
  private final DiskRoom room = new DiskRoom(() -> freeBytes, () -> 0, 1_000);
  private ScratchDirectory scratch;
  private ObjectKit kit;

  private void begin(Object... options) {
    kit = ObjectKit.onDisk(QUEUE, thread -> scratch = new ScratchDirectory(directory, WINDOW, room, thread), options);
  }

  private static Value job(int number) {
    return Value.of(number + "x".repeat(JOB_BYTES));
  }

  private KitCall call(String operation, Object... arguments) {
    return kit.call("s", "h", operation, arguments);
  }

  private void putAll() {
    IntStream.range(0, JOBS).forEach(number -> call("put", job(number)).result());
  }

  private static Value part(Value whole, String name) {
    return ((DictValue) whole).entries().get(Value.of(name));
  }

  private static long number(Value value) {
    return ((IntValue) value).value();
  }

  private List<Value> drain() {
    List<Value> items = new ArrayList<>();
    while (items.addAll(((ListValue) call("drain").result()).items())) {
      assertThat(items).hasSizeLessThanOrEqualTo(JOBS);
    }
    return items;
  }

  @Test
  void jobsThatFailGoToDiskWithTheirErrorsAndComeBackWhenEachIsDue() {
    begin();
    putAll();
    for (int i = 0; i < JOBS; i++) {
      call("fail", part(call("lease", HOUR_MS).result(), "id"), i + "e".repeat(3_000), true, HOUR_MS - i).result();
    }
    assertThat(Replay.heapBytes(kit.runtime())).isLessThan(HEAP);
    assertThat(number(part(call("describe").result(), "items_on_disk"))).isGreaterThan(JOBS - 10);
    assertThat(part(call("job", 8).result(), "error")).isEqualTo(Value.of(7 + "e".repeat(3_000)));

    kit.passTime(HOUR_MS);
    assertThat(Replay.heapBytes(kit.runtime())).isLessThan(HEAP);
    assertThat(drain()).isEqualTo(IntStream.range(0, JOBS).mapToObj(i -> job(JOBS - 1 - i)).toList());
    assertThat(directory).isEmptyDirectory();
  }

  private void putAllDelayed() {
    begin();
    IntStream.range(0, JOBS).forEach(number -> call("put", job(number), 0, HOUR_MS).result());
  }

  @Test
  void nobodyHearsThatTheQueueIsEmptyWhileJobsThatAreDueAreRead() {
    putAllDelayed();
    kit.holdWork();
    kit.passTime(HOUR_MS);
    KitCall take = call("get_nowait");
    kit.runWork();
    assertThat(take.result()).isEqualTo(job(0));
  }

  @Test
  @LongTest
  void aDelayedJobThatSeemsLargerThanAQuarterOfTheHeapIsReadWhenItIsDue() {
    begin();
    long parts = Runtime.getRuntime().maxMemory() / 4 / Weight.inHeap(Value.of(0));
    Value large = Value.list(Collections.nCopies((int) parts, Value.of(0)));
    call("put", large, 0, HOUR_MS).result();
    kit.holdWork();
    kit.passTime(HOUR_MS);
    KitCall take = call("get_nowait");
    kit.runWork();
    assertThat(take.result().equals(large)).isTrue();
  }

  @Test
  void jobsThatAreDueStayOnAFullDiskUntilTheyAreTaken() {
    putAllDelayed();
    freeBytes = 0;
    room.look();
    kit.passTime(HOUR_MS + 10_000);
    assertThat(Replay.heapBytes(kit.runtime())).isLessThan(2 * HEAP);
    assertThat(drain()).isEqualTo(IntStream.range(0, JOBS).mapToObj(QueueHeapTest::job).toList());
  }

  @Test
  void aDelayedJobWhoseFileIsDamagedIsNotSkipped() throws IOException {
    putAllDelayed();
    for (File file : directory.toFile().listFiles()) {
      Files.write(file.toPath(), new byte[(int) file.length()]);
    }
    kit.passTime(HOUR_MS);
    assertThat(call("get_nowait").failure()).isInstanceOf(Unavailable.class).hasMessageContaining("is damaged");
    assertThat(call("delayed").result()).isEqualTo(Value.of(JOBS));
    assertThat(kit.losses()).hasSize(1);
  }

  @Test
  void aPageOfDelayedJobsThatTakeMoreHeapThanTheyWeighNeedsFewReads() {
    AtomicInteger tasks = new AtomicInteger();
    kit = ObjectKit.onDisk(QUEUE, thread -> new ScratchDirectory(directory, WINDOW, room, task -> {
      tasks.incrementAndGet();
      thread.execute(task);
    }));
    IntStream.range(0, JOBS).forEach(number -> call("put", Collections.nCopies(500, 1), 0, HOUR_MS).result());
    tasks.set(0);
    assertThat(((ListValue) call("delayed_jobs", 0, 10_000).result()).items()).hasSize(JOBS);
    assertThat(tasks).hasValueBetween(1, 3);
  }

  @Test
  void aSnapshotHoldsNoFactForEachDelayOnDiskButHasAllTheirDates() throws IOException {
    begin();
    IntStream.range(0, 1_000).forEach(number -> call("put", number, 0, HOUR_MS).result());
    Captured state = kit.runtime().capture();
    call("clear").result();
    assertThat(state.facts()).hasSizeLessThan(500);
    int dates = 0;
    for (Object fact : state.facts()) {
      dates += fact instanceof LaterFacts ? state.encode(fact).size() : 0;
    }
    assertThat(dates).isEqualTo(1_000);
  }

  @Test
  void aFewLongDelaysDoNotKeepTheFilesOfAllOthers() {
    begin();
    IntStream.range(0, 1_200).forEach(number -> call("put", number, 0, number % 10 == 0 ? HOUR_MS : 1).result());
    kit.passTime(1);
    call("drain").result();
    assertThat(scratch.factBytes()).isLessThan(2 * WINDOW);
    kit.passTime(HOUR_MS);
    assertThat(drain()).isEqualTo(IntStream.range(0, 120).mapToObj(i -> Value.of(10 * i)).toList());
  }

  @Test
  void aFullHeapRefusesLeasesBeyondAFewButNotAConsumerThatFinishesItsJobs() {
    begin();
    putAll();
    kit.shortOfMemory(true);
    call("lease_many", 10, HOUR_MS).result();
    for (KitCall refused : List.of(call("lease"), call("set_aside"), call("run_now", 100),
        call("change_options", Map.of("kind", "priority")))) {
      assertThat(refused.failure()).isInstanceOf(Unavailable.class)
          .hasMessageContainingAll("memory is nearly full", "No item is lost", "-Xmx").hasMessageNotContaining("drop");
    }
    call("acknowledge_many", IntStream.rangeClosed(1, 10).boxed().toList()).result();
    for (int i = 10; i < JOBS; i++) {
      Value delivery = call("lease").result();
      assertThat(part(delivery, "item")).isEqualTo(job(i));
      call("acknowledge", part(delivery, "id")).result();
    }
  }

  @Test
  void aFullHeapLetsConsumersFinishJobsWithManyErrorsOnceTheyAreDue() {
    begin();
    call("put", "next year", 0, 8_000 * HOUR_MS).result();
    putAll();
    for (int i = 1; i < JOBS; i++) {
      call("fail", part(call("lease", HOUR_MS).result(), "id"), "e".repeat(3_000), true, HOUR_MS).result();
    }
    kit.shortOfMemory(true);
    assertThat(call("lease").failure()).hasMessageContaining("wait until delayed items are due");
    kit.passTime(HOUR_MS);
    for (int i = 0; i < JOBS; i++) {
      call("acknowledge", part(call("lease").result(), "id")).result();
    }
  }

  @Test
  void aFullHeapRefusesToKeepEverMoreAnswers() {
    begin();
    putAll();
    kit.shortOfMemory(true);
    kit.request("drain", 50).as("s", "h").numbered(1, 0).send().result();
    assertThat(kit.request("get").as("s", "h").numbered(2, 0).send().failure()).hasMessageContaining("not confirmed");
    assertThat(kit.request("get").as("s", "h").numbered(3, 3).send().result()).isEqualTo(job(50));
  }

  // ---------------------------------------------------------------- a host starts with the heap that it ran with

  @ParameterizedTest
  @ValueSource(strings = {"fifo", "lifo"})
  void aReplayOfTheLogOrOfASnapshotFitsIntoTheHeapThatTheQueueRanWith(String kind) throws IOException {
    for (int run = 0; run < TestExtent.of(1, 2, 10); run++) {
      long seed = Seeds.of(kind.hashCode() + run);
      begin("kind", kind, "max_deliveries", 3);
      putAll();
      long ran = mostHeapOfRandomCalls(new Random(seed));
      assertThat(ran).as("while it runs, seed %d", seed).isLessThan(HEAP + 8 * WINDOW);

      List<byte[]> snapshot = new ArrayList<>();
      Captured state = kit.runtime().capture();
      for (Object fact : state.facts()) {
        snapshot.addAll(state.encode(fact));
      }
      List<byte[]> log = kit.facts().stream().map(QUEUE.facts()::encode).toList();
      assertThat(mostHeapOfReplay(log)).as("the log, seed %d", seed).isLessThan(ran + 3 * WINDOW);
      assertThat(mostHeapOfReplay(snapshot)).as("the snapshot, seed %d", seed).isLessThan(ran + 3 * WINDOW);
      call("drop").result();
      assertThat(directory).isEmptyDirectory();
    }
  }

  private long mostHeapOfReplay(List<byte[]> facts) {
    ObjectRuntime copy = Replay.of(kit.runtime(), List.of());
    long most = 0;
    for (int from = 0; from < facts.size(); from += 20) {
      copy.replay(facts.subList(from, Math.min(facts.size(), from + 20)));
      most = Math.max(most, Replay.heapBytes(copy));
    }
    assertThat(copy.whyEnded()).isNull();
    copy.discard();
    return most;
  }

  /** The heap is full whenever the queue takes more than {@link #HEAP}. */
  private long mostHeapOfRandomCalls(Random random) {
    long most = 0;
    for (int step = 0; step < 120; step++) {
      int id = 1 + random.nextInt(JOBS);
      switch (random.nextInt(12)) {
        case 0 -> call("put", job(step), 0, random.nextInt(9_000));
        case 1 -> call("put_job", job(step), "key " + id % 20, null, 0, "replace");
        case 2 -> call("put_job", job(step), null, "group " + id % 3, random.nextInt(2) * 500);
        case 3 -> call(List.of("run_now", "cancel_job", "job").get(id % 3), id);
        case 4 -> call(id % 4 == 0 ? "requeue_dead_letters" : "set_aside");
        case 5 -> kit.passTime(random.nextInt(400));
        default -> work(random);
      }
      long now = Replay.heapBytes(kit.runtime());
      kit.shortOfMemory(now > HEAP);
      most = Math.max(most, now);
    }
    return most;
  }

  private void work(Random random) {
    KitCall lease = call("lease_many", 1 + random.nextInt(10), 1 + random.nextInt(9_000), 0);
    for (Value delivery : lease.hasFailed() ? List.<Value>of() : ((ListValue) lease.result()).items()) {
      int outcome = random.nextInt(20);
      if (outcome == 0) {
        call("acknowledge", part(delivery, "id")).result();
      } else if (outcome > 3) {
        call("fail", part(delivery, "id"), "e".repeat(random.nextInt(4_000)), outcome > 4, random.nextInt(9_000))
            .result();
      }
    }
  }
}
