package io.holdfast.types.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.files.ScratchDirectory;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.kit.KitCall;
import io.holdfast.kit.KitRequest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.JavaValues;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.object.Replay;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue whose middle is in files behaves as one in the heap, however slow, full or faulty the disk is. */
class QueueOnDiskTest {
  private static final ObjectType QUEUE = ObjectType.of(QueueObject.class);
  private static final int ITEMS = 300;
  /** Pages of three numbers. */
  private static final int WINDOW = 4_000;
  private static final int RUNS = Integer.getInteger("holdfast.queue.runs", TestExtent.of(3, 12, 12));

  @TempDir
  private Path directory;
  private long freeBytes = Long.MAX_VALUE;
  private LongSupplier measuring = () -> freeBytes;
  private final DiskRoom room = new DiskRoom(() -> measuring.getAsLong(), () -> 0, 1_000);
  private ScratchDirectory scratch;
  private ObjectKit kit;

  private void begin(long spillBytes, Object... options) {
    kit = ObjectKit.onDisk(QUEUE, thread -> scratch = new ScratchDirectory(directory, spillBytes, room, thread),
        options);
  }

  private void beginLong(Object... options) {
    begin(WINDOW, options);
    call("put_many", numbers(0, ITEMS)).result();
  }

  private static List<Integer> numbers(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  private KitCall call(String operation, Object... arguments) {
    return kit.call("s", "h", operation, arguments);
  }

  private long described(String detail) {
    return ((DictValue) call("describe").result()).entries().get(Value.of(detail)) instanceof IntValue number
        ? number.value() : 0;
  }

  private static List<String> written(Captured state) throws IOException {
    List<String> facts = new ArrayList<>();
    for (Object fact : state.facts()) {
      state.encode(fact).forEach(bytes -> facts.add(new String(bytes, StandardCharsets.UTF_8)));
    }
    return facts;
  }

  /** Twice restores the files. */
  private void flipABitInEachFile() throws IOException {
    for (File file : directory.toFile().listFiles()) {
      byte[] bytes = Files.readAllBytes(file.toPath());
      bytes[bytes.length / 2] ^= 1;
      Files.write(file.toPath(), bytes);
    }
  }

  @Test
  void aShortQueueMakesNoFiles() {
    begin(WINDOW);
    call("put_many", numbers(0, 30));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aTinyShareOfTheHeapDoesNotMakeAFileForEachItem() {
    begin(1);
    call("put_many", numbers(0, 3_000)).result();
    assertThat(directory.toFile().list().length).isBetween(100, 300);
    assertThat(call("drain", 3_000).result()).isEqualTo(JavaValues.toValue(numbers(0, 3_000)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"drain", "clear", "drop"})
  void theMiddleIsOnDiskUntilItIsGone(String end) {
    beginLong();
    assertThat(described("items_on_disk")).isBetween(ITEMS - 50L, ITEMS - 30L);
    assertThat(described("bytes_on_disk")).isPositive().isEqualTo(scratch.factBytes());
    call(end).result();
    assertThat(directory).isEmptyDirectory();
    assertThat(scratch.factBytes()).isZero();
  }

  @Test
  void callsWaitInOrderForASlowDiskAndKeepTheirDeadlines() {
    beginLong();
    kit.holdWork();
    KitCall hasty = kit.request("drain", 100).within(500).send();
    KitCall cancelled = call("get_nowait");
    KitCall many = call("drain", 100);
    KitCall next = call("get_nowait");
    kit.cancel(cancelled);
    kit.passTime(500);
    assertThat(hasty.failure()).isInstanceOf(Timeout.class);
    assertThat(cancelled.failure()).isInstanceOf(Cancelled.class);
    assertThat(next.isAnswered()).isFalse();

    kit.runWork();
    assertThat(many.result()).isEqualTo(Value.from(numbers(0, 100)));
    assertThat(next.result()).isEqualTo(Value.of(100));
  }

  @Test
  void callsThatWaitForTheDiskHaveNotRunWhenTheLeaderStepsDown() {
    beginLong();
    kit.holdWork();
    KitCall waiting = call("drain");
    kit.end(new Unavailable("another host leads"));
    assertThat(waiting.failure()).isInstanceOf(Unavailable.class);
    kit.runWork();
    assertThat(directory).isEmptyDirectory();
    assertThat(kit.losses()).isEmpty();
  }

  @Test
  void moreWaitingTakersThanItemsInTheHeapAreAllServedBeforeANewOne() {
    beginLong();
    call("pause");
    List<KitCall> takers = Stream.generate(() -> call("get")).limit(100).toList();
    kit.holdWork();
    call("resume");
    KitCall late = call("get_nowait");
    kit.runWork();
    assertThat(Value.list(takers.stream().map(KitCall::result).toList())).isEqualTo(Value.from(numbers(0, 100)));
    assertThat(late.result()).isEqualTo(Value.of(100));
  }

  @Test
  void putsWaitForADiskThatLags() {
    beginLong();
    kit.holdWork();
    List<KitCall> puts = numbers(ITEMS, 2 * ITEMS).stream().map(number -> call("put", number)).toList();
    assertThat(puts.stream().filter(KitCall::isAnswered).count()).isBetween(30L, 50L);
    kit.runWork();
    assertThat(call("drain").result()).isEqualTo(Value.from(numbers(0, 2 * ITEMS)));
  }

  @Test
  void aLinkageErrorIsNotBlamedOnTheDisk() {
    beginLong();
    freeBytes = 0;
    room.look(); // so that the next write measures again
    measuring = () -> {
      throw new NoSuchMethodError("of another version");
    };
    call("put_many", numbers(ITEMS, ITEMS + 10)).result();
    assertThat(call("put", -1).failure()).hasMessageContaining("NoSuchMethodError")
        .hasMessageContaining("check the class path").hasMessageNotContaining("space");
  }

  @Test
  void aFullDiskRefusesPutsAndLosesNothing() {
    beginLong();
    freeBytes = 0;
    room.look();
    call("put_many", numbers(ITEMS, ITEMS + 10)).result();
    assertThat(call("put", -1).failure()).isInstanceOf(Unavailable.class).hasMessageContaining("the disk is full")
        .hasMessageContaining("Free space");
    assertThat(call("get").result()).isEqualTo(Value.of(0));
    assertThat(kit.losses()).hasSize(1);

    freeBytes = Long.MAX_VALUE;
    room.look();
    call("put", ITEMS + 10).result();
    assertThat(call("drain").result()).isEqualTo(Value.from(numbers(1, ITEMS + 11)));
  }

  @Test
  void aDamagedFileRefusesTheCallAndSkipsNothing() throws IOException {
    beginLong();
    flipABitInEachFile();
    assertThat(call("drain").failure()).isInstanceOf(Unavailable.class).hasMessageContaining("is damaged")
        .hasMessageContaining("restart this host");
    assertThat(kit.losses()).isNotEmpty();
    assertThatThrownBy(() -> written(kit.runtime().capture())).isInstanceOf(IOException.class);
    flipABitInEachFile();
    assertThat(call("drain").result()).isEqualTo(Value.from(numbers(0, ITEMS)));
  }

  @Test
  void aCallThatADamagedFileSendsElsewhereDoesNotAlsoRunHere() throws IOException {
    beginLong();
    flipABitInEachFile();
    kit.holdWork();
    KitCall drain = call("drain");
    drain.rescuedBy((refused, why) -> true);
    kit.runWork();
    assertThat(drain.rescues()).isOne();
    assertThat(drain.isAnswered()).isFalse();
  }

  @Test
  void aDamagedFileStopsAReplayAndDoesNotBreakTheObject() throws IOException {
    beginLong();
    ObjectRuntime copy = Replay.of(kit.runtime(), kit.facts());
    flipABitInEachFile();
    assertThatThrownBy(() -> copy.replay(Collections.nCopies(ITEMS, QUEUE.facts().encode(new QueueFact.Taken()))))
        .isInstanceOf(UncheckedIOException.class).hasMessageContaining("is damaged");
    assertThat(copy.whyEnded()).isNull();
  }

  @Test
  void aSnapshotReadsTheFilesOfItemsThatWereTakenMeanwhile() throws IOException {
    beginLong();
    Runnable over = scratch.keepForSnapshot();
    Captured state = kit.runtime().capture();
    List<String> before = written(state);
    call("drain").result();
    assertThat(written(state)).hasSize(ITEMS + 1).isEqualTo(before);
    over.run();
    kit.settle();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void limitsQuotasAndReferencesCountWhatIsOnDiskWithoutReadingIt() {
    beginLong("maxsize", ITEMS + 11);
    call("put", new RefValue("other", "dict", 1));
    call("put_many", numbers(0, 10));
    kit.holdWork();
    QuotaAccount quota = new QuotaAccount("team");
    Replay.countFor(kit.runtime(), quota);
    QuotaAccount inHeap = new QuotaAccount("team");
    Replay.countFor(kit.restarted().runtime(), inHeap);

    assertThat(quota.usedHere()).isEqualTo(inHeap.usedHere());
    assertThat(quota.usedHere().items()).isEqualTo(ITEMS + 11);
    assertThat(call("put_nowait", 0).failure()).isInstanceOf(Full.class);
    assertThat(kit.runtime().references()).containsExactly("other");
    assertThat(call("cancel_job", 200).result()).isEqualTo(Value.of(true));
  }

  // ---------------------------------------------------------------- random calls

  @ParameterizedTest
  @ValueSource(ints = {1, 700, WINDOW, 2 * WINDOW})
  void randomCallsHaveTheSameAnswersAndSnapshotsAsInTheHeap(int spillBytes) throws IOException {
    long mostOnDisk = 0;
    for (int run = 0; run < RUNS; run++) {
      long seed = Seeds.of(spillBytes * 1_000L + run);
      Object[] options = {"kind", run % 3 == 0 ? "lifo" : "fifo", "max_deliveries", 3};
      begin(spillBytes, options);
      ObjectKit inHeap = ObjectKit.of(QUEUE, options);
      List<String> expected = answersOfRandomCalls(inHeap, new Random(seed));
      assertThat(answersOfRandomCalls(kit, new Random(seed))).as("seed %d", seed).containsExactlyElementsOf(expected);
      mostOnDisk = Math.max(mostOnDisk, described("items_on_disk"));

      List<String> state = written(inHeap.runtime().capture());
      ObjectRuntime follower = Replay.of(kit.runtime(), kit.facts());
      assertThat(written(kit.runtime().capture())).as("the leader, seed %d", seed).isEqualTo(state);
      assertThat(written(follower.capture())).as("a follower, seed %d", seed).isEqualTo(state);
      follower.discard();
      call("clear").result();
      call("clear_dead_letters").result();
      assertThat(directory).isEmptyDirectory();
    }
    assertThat(mostOnDisk).isGreaterThan(50);
  }

  private static List<String> answersOfRandomCalls(ObjectKit queue, Random random) {
    List<KitCall> calls = new ArrayList<>();
    int session = 0;
    for (int step = 1; step <= 300; step++) {
      int event = random.nextInt(40);
      if (event < 4) {
        queue.runWork();
        queue.passTime(event * 40L);
        if (event == 0) { // what it has not confirmed goes back
          queue.endSession("s" + session++);
        }
        queue.holdWork();
      }
      List<Object> asked = event == 4 ? List.of("change_options", Map.of("kind",
          List.of("fifo", "fifo", "fifo", "lifo", "lifo", "priority").get(random.nextInt(6))))
          : event < 9 ? randomBatch(random, step) : randomCall(random, step);
      KitRequest request = queue.request((String) asked.get(0), asked.subList(1, asked.size()).toArray())
          .as("s" + session, "h").numbered(step, Math.max(0, step - 10)).confirming();
      calls.add((event == 9 ? request.refusing(new TooLarge("it does not fit")) : request).send());
    }
    queue.runWork();
    return calls.stream().map(call -> call.operation() + ": "
        + (!call.isAnswered() ? "waits" : call.hasFailed() ? call.failure() : call.result())).toList();
  }

  private static List<Object> randomBatch(Random random, int step) {
    return List.of("batch", Stream.generate(() -> randomCall(random, step)).limit(1 + random.nextInt(6))
        .map(call -> Map.of("op", call.get(0), "args", call.subList(1, call.size()))).toList());
  }

  private static List<Object> randomCall(Random random, int step) {
    int id = 1 + random.nextInt(4 * step);
    int few = 1 + random.nextInt(random.nextInt(8) == 0 ? 100 : 8);
    return switch (random.nextInt(22)) {
      case 0, 1, 2 -> List.of("put_many", numbers(100 * step, 100 * step + random.nextInt(40)));
      case 3 -> List.of("put_many", numbers(100 * step, 100 * step + few), 0, random.nextInt(5) * 150);
      case 4, 5 -> Arrays.asList("put_job", step, "key " + few, null, 0, "replace");
      case 6, 7 -> Arrays.asList("put_job", step, null, "group " + few % 3);
      case 8 -> List.of("get");
      case 9 -> List.of("get_nowait");
      case 10 -> List.of("drain", few);
      case 11 -> List.of("lease_many", few, 200, 0);
      case 12 -> List.of("acknowledge", 1 + id / 8);
      case 13 -> few % 2 == 0 ? List.of("release", 1 + id / 8, 30)
          : List.of("fail", 1 + id / 8, "error " + step, true, few * 20);
      case 14 -> few % 2 == 0 ? List.of("peek_many", few) : List.of("delayed_jobs", id / 2, few);
      case 15 -> List.of("job", id);
      case 16, 17 -> List.of("cancel_job", id);
      case 18 -> List.of("run_now", id);
      case 19 -> List.of("set_aside");
      case 20 -> List.of("requeue_dead_letters", few);
      default -> List.of(List.of("size", "peek", "resume", "resume", "resume", few == 1 ? "clear" : "pause")
          .get(random.nextInt(6)));
    };
  }
}
