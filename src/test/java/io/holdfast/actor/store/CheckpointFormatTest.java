package io.holdfast.actor.store;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Entries;
import io.holdfast.actor.Index;
import io.holdfast.actor.Purchase.Bought;
import io.holdfast.actor.SlowDisk;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.TestCall;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.files.CheckpointIndex;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.kit.Directories;
import io.holdfast.kit.Replays;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds with the same {@link CheckpointIndex#FORMAT} read each other's checkpoints. If a test here fails, raise that
 * number, run this class with {@code HOLDFAST_UPDATE=true} to record a sample of the new format, and delete the old
 * sample. A sample is never recorded again under its number.
 */
class CheckpointFormatTest {
  private static final Path SAMPLE = Path.of("src/test/resources/golden/checkpoint-" + CheckpointIndex.FORMAT + ".zip");
  private static final String ADVICE = "checkpoints have changed, so raise CheckpointIndex.FORMAT";

  @TempDir
  private Path directory;
  private Path journal;

  @SharedType("specimen")
  @StateVersion(1)
  @Index({"customer", "placed", "total"})
  public interface Specimen {
    Future<Void> fill(long number);
  }

  /** Has something for each map of the file. */
  public static class SpecimenActor extends Actor<Bought> implements Specimen {
    private final Entries<Long, String> notes = entries("notes", Long.class, String.class);

    @Override
    protected Bought initial() {
      return Bought.of("nobody", 0);
    }

    @Override
    public Future<Void> fill(long number) {
      setState(Bought.of("customer " + number, number));
      notes.put(number, "note " + number);
      remind("again", Duration.ofDays(300), Specimen::fill, number);
      if (number % 4 == 0) {
        send(ObjectCall.of(number % 8 == 0 ? "absent" : "jobs", "no_such_operation", number));
      }
      return Future.succeededFuture();
    }
  }

  @BeforeEach
  void unpack() throws IOException {
    if (!Files.exists(SAMPLE) && "true".equals(System.getenv("HOLDFAST_UPDATE"))) {
      recordSample(directory.resolve("recorded"));
    }
    journal = directory.resolve("journal");
    try (FileSystem zip = FileSystems.newFileSystem(SAMPLE)) {
      copy(zip.getPath("journal"), journal);
    }
  }

  private static void recordSample(Path files) throws IOException {
    Vertx vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions().setJournal(DiskJournal.open(
        new JournalOptions(files).setSpillBytes(2_000),
        new DiskJournal.Surroundings(System::currentTimeMillis, () -> Long.MAX_VALUE, Runnable::run, told -> { })))));
    await(vertx.deployVerticle(Actors.of(SpecimenActor.class)));
    await(host.create("queue", "jobs", DictValue.of()));
    for (int number = 0; number < 100; number++) {
      await(TestCall.call(host, "jobs", "put", "job " + number));
      await(TestCall.call(host, "specimen/" + number, "fill", number));
    }
    await(host.stop());
    await(vertx.close());
    Files.delete(files.resolve("lock"));
    try (FileSystem zip = FileSystems.newFileSystem(SAMPLE, Map.of("create", true))) {
      copy(files, zip.getPath("journal"));
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    for (Path file : Directories.walk(from).toList()) {
      Files.copy(file, to.resolve(from.relativize(file).toString()));
    }
  }

  @Test
  void theSampleGivesWhatItsLogGives() throws IOException {
    assertThat(Replays.compare(journal)).as(ADVICE).isTrue();
  }

  @Test
  void thisBuildStoresAndCountsItsActorsInTheSameWay() throws IOException {
    SlowDisk disk = new SlowDisk();
    ReplayedActors sample = new ReplayedActors(disk.in(directory));
    ReplayedActors anew = new ReplayedActors(disk.in(directory));
    sample.restoreFiles(journal.resolve("checkpoint"));
    String schema = sample.file.read(open -> open.indexes.get(open.indexes.ceilingKey("\1")));
    anew.file.indexes.follow(listener -> {
      listener.accept(Map.of("specimen", ClassSchema.parse(ValueJson.fromText(schema))));
      return () -> { };
    });
    sample.file.forEach(Set.of(), actor -> {
      Captured state = actor.state();
      anew.replay(new Kept(state.made(), state.factNumber(), state.sessions(), state.latest(), state.answers()));
      anew.replay(new KeptFacts(actor.incarnation(), state.encodeAll()));
    });
    anew.handOver().forEach(actor -> anew.file.put(new IdleActor(actor.packed(), actor.summary())));
    anew.file.flush();
    assertThat(contents(sample)).as(ADVICE).noneMatch(List::isEmpty).isEqualTo(contents(anew));
    assertThat(sample.totals).as(ADVICE).usingRecursiveComparison()
        .ignoringFieldsMatchingRegexes(".*(examples|onDisk)").isEqualTo(anew.totals);
    assertThat(anew.file.<Set<String>>read(open -> open.actors.getStore().getMapNames())).as(ADVICE)
        .containsOnly("actors", "names", "senders", "reminders", "indexes", "entries", "totals");
    sample.close();
    anew.close();
    disk.finish();
  }

  /** The host of the sample has too little heap to gather any. */
  @Test
  void gatheredChangesOfEntriesKeepTheirForm() throws IOException {
    SlowDisk disk = new SlowDisk();
    disk.spareBytes = 1 << 20;
    ActorFile file = new ActorFile(disk.in(directory), () -> 1);
    file.entries().write(new EntryStore.Space(7, 8), List.of(Map.entry(new byte[] {1}, new byte[] {2, 3})));
    ActorCheckpoint.write(file, directory, pin -> { });
    assertThat(HexFormat.of().formatHex(Files.readAllBytes(directory.resolve("actors.changes")))).as(ADVICE)
        .startsWith("00000001" + "0000000000000007" + "0000000000000008" + "0000000100000002" + "010203" + "ffffffff");
    file.close();
    disk.finish();
  }

  private static List<List<String>> contents(ReplayedActors of) {
    return of.file.read(open -> Stream.<Map<?, ?>>of(open.actors, open.names, open.senders, open.reminders,
        open.indexes).map(map -> map.entrySet().stream().map(row -> row.getKey() + "="
        + (row.getValue() instanceof byte[] bytes ? HexFormat.of().formatHex(bytes) : row.getValue())).toList())
        .toList());
  }
}
