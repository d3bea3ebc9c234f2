package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.backup.JournalExport;
import io.holdfast.host.backup.JournalImport;
import io.holdfast.host.session.Session;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.tools.ExportReader;
import io.holdfast.journal.tools.ExportWriter;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.ObjectRuntime;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients take items and confirm some. After an export and an import, the same come back as after a restart. */
@LongTest
class ExportedHistoryTest {
  private static final int CLIENTS = 12;
  private static final int STEPS = 10;
  private static final int ITEMS = 2 * CLIENTS * STEPS;
  /** The types, and how an item is taken. */
  private static final Map<String, String> TAKE = new TreeMap<>(Map.of("queue", "get", "list", "pop", "dict",
      "popitem", "set", "pop"));
  private static final List<String> TYPES = List.copyOf(TAKE.keySet());

  @TempDir
  Path directory;
  private final Random random = Seeds.random(55);
  private final List<Client> clients = new ArrayList<>();
  private final Map<String, Long> sizes = new TreeMap<>(); // by type, when the history has ended

  private record Taken(long call, String type) {
  }

  private static String name(String type) {
    return "{" + type + "}items";
  }

  /** The calls of a batch that takes so many items. */
  private static List<?> taking(String type, int count) {
    return Collections.nCopies(count, Map.of("op", TAKE.get(type), "args", List.of()));
  }

  /** A session, and what it has not confirmed. */
  private final class Client {
    private final KeptHost host;
    private final Session session;
    private final List<Taken> unconfirmed = new ArrayList<>();
    private long call;
    private long floor = 1;

    Client(KeptHost host) {
      this.host = host;
      session = host.session(600_000);
    }

    void step() {
      String type = TYPES.get(random.nextInt(TYPES.size()));
      String other = TYPES.get(random.nextInt(TYPES.size()));
      switch (random.nextInt(8)) {
        case 0 -> take(List.of(type, type), name(type), "batch", taking(type, 2));
        case 1 -> take(List.of(type, other), "", "batch", List.of(part(type), part(other)));
        case 2 -> take(List.of("queue", "queue"), name("queue"), "get_many", 2);
        case 3 -> confirmOne();
        case 4 -> confirmAtAnObjectThatIsDropped();
        default -> take(List.of(type), name(type), TAKE.get(type));
      }
    }

    private Map<String, Object> part(String type) {
      return Map.of("object", name(type), "op", TAKE.get(type), "args", List.of());
    }

    private void take(List<String> types, String object, String operation, Object... arguments) {
      TestCall taking = new TestCall(object, operation, new Caller(session.id(), "main", ++call, floor),
          Call.NO_DEADLINE, arguments).confirming();
      await(taking.sendTo(host.host()));
      types.forEach(type -> {
        unconfirmed.add(new Taken(call, type));
        sizes.merge(type, -1L, Long::sum);
      });
    }

    private void confirmOne() {
      if (!unconfirmed.isEmpty()) {
        long which = unconfirmed.get(random.nextInt(unconfirmed.size())).call;
        await(host.host().sessions().settle(session, ObjectRuntime.RECEIVED, List.of(Value.of(which))));
        unconfirmed.removeIf(taken -> taken.call == which);
      }
    }

    /** Then only the log has the watermark. */
    private void confirmAtAnObjectThatIsDropped() {
      floor += random.nextInt((int) (call - floor) + 2);
      host.make("counter", "passing");
      take(List.of(), "passing", "add", 1);
      host.call("passing", "drop");
      unconfirmed.removeIf(taken -> taken.call < floor);
    }
  }

  private void writeHistory() {
    try (KeptHost host = KeptHost.start(directory.resolve("original"))) {
      for (String type : TYPES) {
        String put = Map.of("queue", "put", "list", "append", "dict", "set", "set", "add").get(type);
        host.make(type, name(type)).call(name(type), "batch", IntStream.range(0, ITEMS).mapToObj(item ->
            Map.of("op", put, "args", type.equals("dict") ? List.of(item, -item) : List.of(item))).toList());
        sizes.put(type, (long) ITEMS);
      }
      IntStream.range(0, CLIENTS).forEach(client -> clients.add(new Client(host)));
      IntStream.range(0, CLIENTS * STEPS).forEach(step -> clients.get(random.nextInt(CLIENTS)).step());
    }
  }

  static String export(Path directory, String data, Collection<ObjectType> types, boolean sessions) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (StoppedJournal journal = StoppedJournal.open(directory.resolve(data).resolve("journal"))) {
      new JournalExport(journal, types, new ExportWriter(out), sessions, Set.of()).run(read -> { }, directory);
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  private static ExportReader reader(String export) {
    return new ExportReader(new ByteArrayInputStream(export.getBytes(StandardCharsets.UTF_8)));
  }

  private void importInto(String data, String export, int partitions) throws IOException {
    new JournalImport(BuiltInTypes.all(), reader(export), OptionalLong.empty()).run(
        Files.createDirectories(directory.resolve(data)).resolve("journal"),
        partitions == 1 ? PartitionLayout.UNDIVIDED : JournalImport.layoutOf(reader(export), partitions, null));
  }

  /** Ends the sessions one after the other, unless they are gone. @return the items of each object, in their order */
  private Map<String, List<String>> itemsAtLast(String data, boolean hasSessions) {
    try (KeptHost host = KeptHost.start(directory.resolve(data))) {
      Map<String, Long> expected = new TreeMap<>(sizes);
      for (Client client : clients) {
        client.unconfirmed.forEach(taken -> expected.merge(taken.type, 1L, Long::sum));
        if (hasSessions) {
          await(host.host().sessions().end(host.resume(client.session)));
          awaitSizes(host, expected);
        }
      }
      awaitSizes(host, expected);
      Map<String, List<String>> items = new TreeMap<>();
      expected.forEach((type, size) -> items.put(type, ((ListValue) host.call(name(type), "batch",
          taking(type, size.intValue()))).items().stream().map(Value::toString).toList()));
      return items;
    }
  }

  private static void awaitSizes(KeptHost host, Map<String, Long> expected) {
    expected.forEach((type, size) -> until(size + " items in the " + type, () -> Value.of(size.longValue())
        .equals(host.call(name(type), type.equals("queue") ? "size" : "length"))));
  }

  @Test
  void whatWasNotConfirmedComesBackAndNothingElse() throws IOException {
    writeHistory();
    String export = export(directory, "original", BuiltInTypes.all(), true);
    assertThat(export).contains("\"removed\":[[");
    assertThatThrownBy(() -> export(directory, "original", List.of(), true)).as("without the classes")
        .hasMessageContaining("has not confirmed").hasMessageContaining("--deploy");
    importInto("divided", export, 3);
    assertThat(export(directory, "divided", BuiltInTypes.all(), true)).isEqualTo(export);
    importInto("imported", export, 1);
    importInto("without sessions", export(directory, "original", BuiltInTypes.all(), false), 1);

    Map<String, List<String>> restarted = itemsAtLast("original", true);
    assertThat(itemsAtLast("imported", true)).isEqualTo(restarted);
    itemsAtLast("without sessions", false).forEach((type, items) -> // its sessions end in any order
        assertThat(items).containsExactlyInAnyOrderElementsOf(restarted.get(type)));
    assertThat(export(directory, "imported", List.of(), true)).as("without the classes, nothing goes back twice")
        .doesNotContain("\"removed\":[[");
  }

  @Test
  void snapshotsOfAHostWithoutTheClassesKeepWhatWasNotConfirmed() throws IOException {
    writeHistory();
    String export = export(directory, "original", BuiltInTypes.all(), true);
    importInto("imported", export, 1);
    snapshotWithoutTheClasses();
    snapshotWithoutTheClasses();
    assertThatThrownBy(() -> export(directory, "original", List.of(), true)).hasMessageContaining("has not confirmed");
    assertThat(itemsAtLast("original", true)).isEqualTo(itemsAtLast("imported", true));
  }

  private void snapshotWithoutTheClasses() {
    Path journal = directory.resolve("original/journal");
    List<ObjectType> others = BuiltInTypes.all().stream().filter(type -> !TYPES.contains(type.name())).toList();
    List<Path> before = snapshots(journal);
    try (KeptHost host = KeptHost.start(new JournalOptions(journal).setSnapshotBytes(1).setSnapshotRecords(1),
        new HostOptions().setTypes(others))) {
      until("a new snapshot", () -> {
        host.make("counter", "passing").call("passing", "drop");
        return !before.containsAll(snapshots(journal));
      });
    }
  }

  private static List<Path> snapshots(Path journal) {
    return Stream.of(journal.resolve("raft").toFile().listFiles(File::isDirectory))
        .flatMap(log -> Stream.of(new File(log, "sm").listFiles((in, name) -> name.matches("snapshot\\.[\\d_]+"))))
        .map(File::toPath).toList();
  }
}
