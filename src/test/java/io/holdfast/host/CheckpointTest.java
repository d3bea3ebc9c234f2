package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.cluster.RoomActor;
import io.holdfast.host.session.Session;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.Replica;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.snapshot.Checkpoints;
import io.holdfast.kit.BitFlips;
import io.holdfast.kit.Closing;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Replays;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A host whose queues and actors are on disk starts from its checkpoint, or else from its whole journal. */
@LongTest
class CheckpointTest {
  private static final Session.Attachment CLIENT = Future::succeededFuture;
  private static final String READ = "read the checkpoint";
  private static final int JOBS = 300;

  @TempDir
  private Path directory;
  @Closing
  private final LogLines logged = new LogLines(Checkpoints.class).withInfo();
  private final AtomicLong room = new AtomicLong(Long.MAX_VALUE);
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final HostOptions options = new HostOptions();
  private long snapshotBytes = Integer.MAX_VALUE;
  private volatile boolean stopsWithCheckpoint = true;
  private volatile Runnable whenCheckpointBegins = () -> { };
  private DiskJournal journal;
  private Host host;
  private String actors;

  private Path path(String name) {
    return directory.resolve("journal").resolve(name);
  }

  /** @return what the start has said of checkpoints */
  private List<String> start() {
    logged.events().clear();
    journal = DiskJournal.open(new JournalOptions(path("")).setSpillBytes(2_000).setSnapshotBytes(snapshotBytes),
        new DiskJournal.Surroundings(System::currentTimeMillis, room::get, Runnable::run, told -> { }));
    Journal given = proxy(Journal.class, (proxy, method, arguments) -> switch (method.getName()) {
      case "checkpoint" -> stopsWithCheckpoint ? journal.checkpoint() : Future.succeededFuture();
      case "start" -> journal.start(watched((Replica) arguments[0]));
      default -> method.invoke(journal, arguments);
    });
    host = await(Host.start(vertx, options.setJournal(given)));
    actors = await(vertx.deployVerticle(Actors.of(RoomActor.class)));
    synchronized (logged) {
      return logged.messages().stream()
          .filter(line -> line.contains(directory.toString()) && !line.contains("unfinished")).toList();
    }
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private Replica watched(Replica replica) {
    return proxy(Replica.class, (proxy, method, arguments) -> {
      if (method.getName().equals("inHeap")) {
        whenCheckpointBegins.run();
      }
      try {
        return method.invoke(replica, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      }
    });
  }

  private void awaitSnapshot() {
    until("a snapshot", () -> path("raft").resolve(LogFiles.GROUP + "/sm").toFile()
        .list((in, name) -> !name.endsWith("unfinished")).length > 0);
  }

  private void stop() {
    await(host.stop());
    await(vertx.undeploy(actors));
  }

  private Future<Value> send(String object, String operation, Object... arguments) {
    return TestCall.call(host, object, operation, arguments);
  }

  private Future<Value> post(Object room, String text) {
    return send("room/" + room, "post", Map.of("author", "ana", "text", text));
  }

  /** A queue with pages, and so many rooms that most are on disk. */
  private void fill() {
    start();
    await(host.create("queue", "jobs", DictValue.of()));
    await(Future.all(IntStream.range(0, JOBS).mapToObj(job -> send("jobs", "put", "job " + job)).toList()));
    IntStream.range(0, 150).forEach(key -> await(post(key, "first of " + key)));
  }

  private void requireAllThere() {
    assertThat(await(send("jobs", "drain")))
        .isEqualTo(Value.from(IntStream.range(0, JOBS).mapToObj(job -> "job " + job).toList()));
    assertThat(host.actors().get(0).actors()).isEqualTo(150);
    assertThat(await(send("room/0", "before", 9, 9)).toString()).contains("first of 0");
  }

  @Test
  void aStartReadsNoSnapshotAndGoesOnInTheSameLog() throws IOException {
    snapshotBytes = 10_000;
    fill();
    awaitSnapshot();
    stop();
    snapshotBytes = Integer.MAX_VALUE;
    Path snapshot = new LogFiles(path("")).snapshot();
    byte[] intact = Files.readAllBytes(snapshot);
    Files.write(snapshot, new byte[intact.length]);
    assertThat(start()).singleElement().asString().contains(READ);
    assertThat(host.actors().get(0).onDisk()).isPositive();
    await(post(1, "second"));
    stop();

    Files.write(snapshot, intact);
    LogFiles.deleteAll(path("checkpoint"));
    assertThat(start()).isEmpty();
    requireAllThere();
    assertThat(await(post(1, "third"))).isEqualTo(Value.of(2));
  }

  @Test
  void aStopWaitsForTheCheckpointThatIsBeingWritten() {
    fill();
    stop();
    snapshotBytes = 500_000;
    start();
    Promise<Void> begun = Promise.promise();
    Promise<Void> goOn = Promise.promise();
    whenCheckpointBegins = () -> {
      begun.tryComplete();
      await(goOn.future());
    };
    await(send("jobs", "put", "x".repeat(600_000))); // its snapshot makes the last checkpoint useless
    await(begun.future());
    awaitSnapshot();
    Future<Void> beforeStop = journal.checkpoint();
    boolean waits = !beforeStop.isComplete();
    goOn.complete();
    stop();
    assertThat(waits).isTrue();
    assertThat(start()).singleElement().asString().contains(READ);
  }

  @Test
  void aCallThatIsRepeatedAfterTheStartRunsOnceThoughItsActorWasNotRead() {
    start();
    Session session = host.sessions().open(60_000, CLIENT);
    await(session.kept());
    Supplier<Value> call = () -> {
      TestCall same = new TestCall("room/mine", "post", new Caller(session.id(), "h", 1, 1), Call.NO_DEADLINE,
          Map.of("author", "ana", "text", "once"));
      return await(same.sendTo(host));
    };
    assertThat(call.get()).isEqualTo(Value.of(0));
    IntStream.range(0, 300).forEach(key -> await(post(key, "of others")));
    for (int starts = 0; starts < 2; starts++) { // the second checkpoint is of a host that has never read it
      IntStream.range(0, 20).forEach(key -> await(post(key, "more")));
      stop();
      assertThat(start()).singleElement().asString().contains(READ);
    }
    await(host.sessions().resume(session.id(), session.secret(), CLIENT));
    assertThat(call.get()).isEqualTo(Value.of(0));
  }

  private interface Harm {
    void to(Path checkpoint) throws IOException;
  }

  private static void flip(Path file, int place) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[Math.floorMod(place, bytes.length)] ^= 1;
    Files.write(file, bytes);
  }

  private static Path page(Path checkpoint) throws IOException {
    return Directories.list(checkpoint).filter(file -> file.getFileName().toString().startsWith("facts"))
        .findAny().orElseThrow();
  }

  @Test
  void aCheckpointThatCannotBeTrustedIsDeletedWithOneLine() throws IOException {
    fill();
    stop();
    Path good = directory.resolve("good");
    Files.move(path(""), good);
    List<Map.Entry<String, Harm>> harms = List.of(
        Map.entry("heap is damaged", at -> flip(at.resolve("heap"), 100)),
        Map.entry("actors is damaged", at -> LogFiles.truncate(at.resolve("actors"), 10_000)),
        Map.entry("actors is damaged", at -> Files.delete(at.resolve("actors"))),
        Map.entry("actors.notes is damaged", at -> flip(at.resolve("actors.notes"), -20)),
        Map.entry("is damaged or missing", at -> Files.delete(page(at))),
        Map.entry("is damaged or missing", at -> Files.write(page(at), new byte[0])),
        Map.entry("index is damaged", at -> flip(at.resolve("index"), -20)),
        Map.entry("index is damaged", at -> Files.write(at.resolve("index"), new byte[3])),
        Map.entry("another format", at -> flip(at.resolve("index"), 7)),
        Map.entry("another log", at -> JournalFile.alone("another", true).write(at.getParent())));
    for (Map.Entry<String, Harm> harm : harms) {
      Replays.copy(good, path(""));
      harm.getValue().to(path("checkpoint"));
      assertThat(start()).singleElement().asString().contains("was deleted", harm.getKey(), "No data is lost");
      requireAllThere();
      stop();
      LogFiles.deleteAll(path(""));
    }
  }

  @Test
  void aCheckpointServesNothingThatTheLogHasLostAndNoneOutlivesALaterSnapshot() throws IOException {
    fill();
    stop();
    Path earlier = directory.resolve("earlier");
    Replays.copy(path(""), earlier);
    snapshotBytes = 10_000;
    start();
    await(send("jobs", "put", "x".repeat(20_000)));
    awaitSnapshot();
    stop();
    Files.move(path("checkpoint"), directory.resolve("later"));
    Files.move(earlier.resolve("checkpoint"), path("checkpoint"));
    assertThat(start()).singleElement().asString().contains("a snapshot is later");
    stop();

    LogFiles.deleteAll(path(""));
    Files.move(earlier, path(""));
    Files.move(directory.resolve("later"), path("checkpoint"));
    assertThatThrownBy(this::start).hasMessageContainingAll("has lost its end", "the checkpoint", "journal recover");
    LogFiles.deleteAll(path("checkpoint"));
    start();
    requireAllThere();
  }

  @Test
  void aDiskThatFillsCostsOnlyTheCheckpoint() {
    fill();
    await(journal.checkpoint());
    assertThat(path("checkpoint")).exists();
    room.set(new JournalOptions(directory).getReserveBytes() - 1);
    until("the checkpoint making way", () -> !Files.exists(path("checkpoint")));
    stop();
    assertThat(path("checkpoint")).doesNotExist();
    room.set(Long.MAX_VALUE);
    assertThat(start()).isEmpty();
    requireAllThere();
  }

  @Test
  void aScratchFileThatIsDamagedTakesTheCheckpointWithIt() throws IOException {
    fill();
    await(journal.checkpoint());
    journal.scratch().orElseThrow().lost(path("scratch/facts-0"), new IOException("a page has a wrong checksum"));
    stop();
    assertThat(start()).isEmpty();
    requireAllThere();
  }

  /** Returns a text with a mark that is in no first or last block of a chunk, because a start reads some of those. */
  private static String marked() {
    return "x".repeat(20_000) + "owes 1" + "x".repeat(20_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDamagedBlockCostsTheCheckpointWhenTheReplayOrALaterCallFindsIt(boolean inReplay) throws IOException {
    fill();
    await(post(7, marked()));
    stop();
    if (inReplay) {
      Replays.copy(path("checkpoint"), directory.resolve("earlier"));
      start();
      await(post(7, marked())); // to write this, the replay reads the page of the one before
      await(post(7, marked())); // and here it waits for that write
      stop();
      LogFiles.deleteAll(path("checkpoint"));
      Files.move(directory.resolve("earlier"), path("checkpoint"));
    }
    BitFlips.inText(path("checkpoint/actors"), "owes 1");
    assertThat(start()).last().asString().contains(inReplay ? "its file of actors is damaged" : READ);
    if (!inReplay) {
      until("the repair", () -> await(send("room/7", "before", 9, 9).otherwiseEmpty()) != null);
      stop();
      start();
    }
    assertThat(await(send("room/7", "before", 9, 9)).toString()).contains("first of 7").doesNotContain("owes 9");
    requireAllThere();
  }

  @Test
  void anIdleHostRenewsItsCheckpointUntilTheFileHasShrunk() {
    fill();
    IntStream.range(0, 300).forEach(posts -> await(post("large", marked())));
    await(journal.checkpoint());
    await(send("room/large", "close"));
    assertThat(path("scratch").toFile().listFiles((in, name) -> name.startsWith("actors"))).singleElement()
        .satisfies(file -> until("a small file", () -> file.length() < 5 << 20));
    requireAllThere();
  }

  private Future<Value> anyCall(Random random) {
    String queue = random.nextBoolean() ? "fifo" : "lifo";
    String item = "item " + random.nextInt(1 << random.nextInt(30));
    int luck = random.nextInt(100);
    if (luck < 30) {
      return send(queue, "put_many", Collections.nCopies(1 + random.nextInt(8), item));
    } else if (luck < 36) {
      return send(queue, "put_job", item, luck < 33 ? "key " + random.nextInt(50) : null,
          luck % 2 == 0 ? "group " + random.nextInt(5) : null);
    } else if (luck < 38) {
      return send(queue, "put", item, null, 3_600_000);
    } else if (luck < 48) {
      return send(queue, "drain", 1 + random.nextInt(10));
    } else if (luck < 54) {
      return send(queue, luck % 2 == 0 ? "cancel_job" : "run_now", random.nextInt(600));
    } else if (luck < 94) {
      return post(random.nextInt(120), item);
    }
    return send("room/" + random.nextInt(120), luck < 98 ? "close" : "drop");
  }

  static IntStream seeds() {
    return IntStream.range(0, TestExtent.of(1, 2, 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void checkpointsThatAreWrittenAmidCallsGiveWhatAWholeReplayGives(int seed) throws IOException {
    Random random = Seeds.random(seed);
    snapshotBytes = seed % 2 == 0 ? 60_000 : snapshotBytes;
    stopsWithCheckpoint = false;
    start();
    await(host.create("queue", "fifo", DictValue.of()));
    await(host.create("queue", "lifo", DictValue.of("kind", "lifo")));
    int compared = 0;
    for (int round = 0; round < 6; round++) {
      Future<Void> written = Future.succeededFuture();
      for (int burst = 0; burst < 40 || !written.isComplete(); burst++) {
        written = burst < 38 && written.isComplete() ? journal.checkpoint() : written;
        await(Future.join(Stream.generate(() -> anyCall(random)).limit(10).toList()).otherwiseEmpty());
      }
      int counted = host.size();
      stop();
      compared += Replays.compare(path("")) ? 1 : 0;
      start();
      assertThat(host.size()).isEqualTo(counted);
    }
    assertThat(compared).isGreaterThan(2);
  }
}
