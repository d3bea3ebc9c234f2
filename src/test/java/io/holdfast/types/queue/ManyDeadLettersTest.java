package io.holdfast.types.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitRequest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.Replay;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A queue keeps all its dead letters, most of them on disk, where they behave as they do in the heap. */
class ManyDeadLettersTest {
  private static final ObjectType QUEUE = ObjectType.of(QueueObject.class);
  private static final int JOBS = 1_200;
  private static final int WINDOW = 200_000;
  private static final int LEASE_MS = 100;

  @TempDir
  private Path directory;
  private long freeBytes = Long.MAX_VALUE;
  private final DiskRoom room = new DiskRoom(() -> freeBytes, () -> 0, 1_000);
  private ObjectKit kit;

  private void begin(ObjectType type, int window, Object... options) {
    kit = ObjectKit.onDisk(type, thread -> new ScratchDirectory(directory, window, room, thread), options);
  }

  private KitCall call(String operation, Object... arguments) {
    return kit.call("s", "h", operation, arguments);
  }

  private static List<Value> jobs(int from, int to) {
    return IntStream.range(from, to).<Value>mapToObj(job -> Value.of("job " + (10_000 + job))).toList();
  }

  private static List<Value> each(KitCall call, String part) {
    return ((ListValue) call.result()).items().stream().map(one -> ((DictValue) one).get(part)).toList();
  }

  private void fail(List<Value> jobs) {
    call("put_many", jobs).result();
    failNext(jobs.size());
  }

  private void failNext(int jobs) {
    each(call("lease_many", jobs), "id").forEach(id -> call("fail", id, "the service is down", false).result());
  }

  private List<Value> dead() {
    return each(call("dead_letters", 1, 10_000), "item");
  }

  private long itemsOnDisk() {
    return ((DictValue) call("describe").result()).get("items_on_disk") instanceof IntValue items ? items.value() : 0;
  }

  static Stream<Arguments> queues() {
    return Stream.of(QueueObject.class, JoinableQueueObject.class)
        .flatMap(type -> Stream.of("fifo", "lifo", "priority").map(kind -> Arguments.of(type, kind)));
  }

  @ParameterizedTest
  @MethodSource("queues")
  void noJobIsLostWhileAServiceIsDown(Class<? extends QueueObject> type, String kind) {
    begin(ObjectType.of(type), WINDOW, "kind", kind);
    fail(jobs(0, JOBS));
    assertThat(call("dead_letter_count").result()).isEqualTo(Value.of(JOBS));
    assertThat(dead()).hasSize(JOBS);
    assertThat(itemsOnDisk()).isGreaterThan(JOBS - 100);
    assertThat(call("requeue_dead_letters").result()).isEqualTo(Value.of(JOBS));
    assertThat(call("drain").result()).isEqualTo(Value.list(jobs(0, JOBS)));
    assertThat(kit.losses()).isEmpty();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aTimerDropsTheOldestOfALimitedQueueWithoutReadingThem() {
    begin(QUEUE, WINDOW, "max_deliveries", 1);
    call("change_options", Map.of("max_dead_letters", 1_000)).result();
    fail(jobs(0, 1_000));
    assertThat(itemsOnDisk()).isPositive();
    call("put_many", jobs(1_000, JOBS)).result();
    call("lease_many", JOBS, LEASE_MS).result();
    kit.holdWork();
    kit.passTime(LEASE_MS);
    assertThat(kit.losses()).hasSize(JOBS - 1_000);
    kit.runWork();
    assertThat(dead()).isEqualTo(jobs(JOBS - 1_000, JOBS));
  }

  @Test
  void aNewLimitDropsNothing() {
    begin(QUEUE, WINDOW);
    fail(jobs(0, JOBS));
    assertThat(call("change_options", Map.of("max_dead_letters", JOBS - 1)).failure())
        .hasMessageContaining(JOBS + " dead letters");
  }

  @Test
  void aFullDiskAndAFullHeapRefuseLeasesAndLoseNoLetter() {
    begin(QUEUE, WINDOW);
    fail(jobs(0, JOBS));
    call("put", "another job").result();
    kit.shortOfMemory(true);
    call("lease", LEASE_MS, 0).result();
    kit.shortOfMemory(false);
    freeBytes = 0;
    room.look();
    call("put_many", jobs(JOBS, 2 * JOBS + 1)).result();
    failNext(JOBS);
    kit.shortOfMemory(true);
    assertThat(call("lease", LEASE_MS, 0).failure()).hasMessageContaining("take dead letters out");
    assertThat(dead()).isEqualTo(jobs(0, 2 * JOBS));
  }

  @Test
  void anErasureRemovesATakenLetterFromItsFile() throws IOException {
    begin(QUEUE, WINDOW);
    fail(jobs(0, JOBS));
    call("take_dead_letter").result();
    call("job", JOBS / 2).result(); // so that the first page has to be read again
    assertThat(files()).contains("job 10000");
    Replay.eraseRemoved(kit.runtime());
    kit.settle();
    assertThat(files()).doesNotContain("job 10000");
    assertThat(dead()).isEqualTo(jobs(1, JOBS));
  }

  private String files() throws IOException {
    StringBuilder all = new StringBuilder();
    for (File file : directory.toFile().listFiles()) {
      all.append(Files.readString(file.toPath(), StandardCharsets.ISO_8859_1));
    }
    return all.toString();
  }

  // ---------------------------------------------------------------- random calls

  @ParameterizedTest
  @CsvSource({"fifo, 0, 1", "fifo, 0, 20000", "lifo, 80, 10000", "priority, 0, 10000"})
  void randomCallsHaveTheSameAnswersAndSnapshotsAsInTheHeap(String kind, int limit, int window) {
    long seed = Seeds.of(window + limit);
    Object[] options = {"kind", kind, "max_deliveries", 1, "max_dead_letters", limit};
    begin(QUEUE, window, options);
    ObjectKit inHeap = ObjectKit.of(QUEUE, options);
    assertThat(answers(kit, new Random(seed))).containsExactlyElementsOf(answers(inHeap, new Random(seed)));

    ObjectRuntime follower = Replay.of(kit.runtime(), kit.facts());
    ObjectRuntime restored = Replay.of(kit.runtime(), List.of());
    restored.replay(kit.runtime().capture().encodeAll());
    for (ObjectRuntime copy : List.of(kit.runtime(), follower, restored)) {
      assertThat(snapshot(copy)).isEqualTo(snapshot(inHeap.runtime()));
    }
    follower.discard();
    restored.discard();
    call("clear").result();
    assertThat(itemsOnDisk()).isPositive();
    call("clear_dead_letters").result();
    assertThat(directory).isEmptyDirectory();
  }

  /** Sorted, because a letter that was put back follows the pages. */
  private static List<String> snapshot(ObjectRuntime queue) {
    return queue.capture().encodeAll().stream().map(fact -> new String(fact, StandardCharsets.UTF_8)).sorted().toList();
  }

  private static List<String> answers(ObjectKit queue, Random random) {
    List<KitCall> calls = new ArrayList<>();
    int session = 0;
    for (int step = 1; step <= 500; step++) {
      int event = random.nextInt(20);
      if (event < 3) {
        queue.runWork();
        queue.passTime(LEASE_MS);
        if (event == 0) { // what it has not confirmed goes back
          queue.endSession("s" + session++);
        }
        queue.holdWork();
      }
      List<Object> asked = event == 3 ? batch(List.of("clear_dead_letters"), List.of("take_dead_letter")) // is undone
          : event < 8 ? batch(randomCall(random, step), randomCall(random, step)) : randomCall(random, step);
      KitRequest request = queue.request((String) asked.get(0), asked.subList(1, asked.size()).toArray())
          .as("s" + session, "h").numbered(step, Math.max(0, step - 10)).confirming();
      calls.add((event == 7 ? request.refusing(new TooLarge("it does not fit")) : request).send());
    }
    queue.runWork();
    return calls.stream().map(call -> call.operation() + ": " + (call.hasFailed() ? call.failure() : call.result()))
        .toList();
  }

  private static List<Object> batch(List<Object> first, List<Object> second) {
    return List.of("batch", Stream.of(first, second)
        .map(call -> Map.of("op", call.get(0), "args", call.subList(1, call.size()))).toList());
  }

  private static List<Object> randomCall(Random random, int step) {
    int id = 1 + random.nextInt(2 * step);
    int few = 1 + random.nextInt(12);
    Object job = random.nextBoolean() ? id : "key " + few;
    return switch (random.nextInt(16)) {
      case 0, 1 -> List.of("put_many", jobs(30 * step, 30 * step + 2 * few));
      case 2, 3 -> Arrays.asList("put_job", "keyed " + step, "key " + few, few < 4 ? "group" : null);
      case 4, 5, 6 -> List.of("lease_many", 30, LEASE_MS, 0);
      case 7 -> List.of("set_aside");
      case 8 -> List.of("dead_letters", id, 3 * few);
      case 9, 10 -> Arrays.asList("take_dead_letter", few < 6 ? null : id);
      case 11 -> List.of("requeue_dead_letter", id);
      case 12 -> List.of("requeue_dead_letters", few);
      default -> List.of(List.of("job", "cancel_job", "run_now").get(random.nextInt(3)), job);
    };
  }
}
