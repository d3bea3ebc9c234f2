package io.holdfast.host;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.session.Session;
import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.tools.JournalCheck;
import io.holdfast.journal.tools.JournalInspection;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a released version wrote is read as it was, for ever: a data directory with every kind of record and every
 * built-in type, and its export. The files of a version never change. {@code src/test/released/add} writes those of a
 * new one.
 */
@LongTest
class GoldenJournalTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/journal");

  @TempDir
  Path directory;

  /** Without locks, which name the process that had them. */
  private static void copy(Path from, Path to) throws IOException {
    for (Path one : Directories.walk(from).toList()) {
      Path target = to.resolve(from.relativize(one).toString());
      if (Files.isDirectory(one)) {
        Files.createDirectories(target);
      } else if (!one.getFileName().toString().endsWith("lock")) {
        Files.copy(one, target);
      }
    }
  }

  private static String export(Path data) throws IOException {
    return JournalExportTest.export(data, true);
  }

  /** The lines of an export, without the header and the types, which depend on the version, and without dates. */
  private static List<String> stored(Path data) throws IOException {
    return export(data).lines().skip(1).filter(line -> !line.startsWith("{\"type\""))
        .map(line -> line.replaceAll("\"wall_ms\":\\d+", "")).toList();
  }

  private static void importInto(Path data, Path export) throws IOException {
    JournalExportTest.importInto(data, Files.readAllBytes(export));
  }

  @Test
  @Tag("recording")
  @EnabledIfEnvironmentVariable(named = "HOLDFAST_RELEASED", matches = "\\w+", disabledReason = "writes a new version")
  void theFilesOfANewVersionAreWritten() throws Exception {
    Path version = GOLDEN.resolve(System.getenv("HOLDFAST_RELEASED"));
    assertThat(version).as("the files of a released version never change").doesNotExist();
    write(version);
  }

  @ParameterizedTest
  @ValueSource(strings = {"25e2062", "970a4f76", "6277ddce", "2fe021ff", "49d6d624", "124251ae", "7164afd0",
      "bf0023e3", "cdba6df2", "bf7beee3"})
  void whatWasWrittenIsReadAsItWas(String version) throws Exception {
    copy(GOLDEN.resolve(version).resolve("host"), directory.resolve("data"));
    importInto(directory.resolve("imported"), GOLDEN.resolve(version).resolve("export.jsonl"));
    if (version.equals("25e2062")) {
      KeptHost.start(directory.resolve("data")).close(); // unites its two logs, and dates its times
      KeptHost.start(directory.resolve("imported")).close();
    }
    assertThat(stored(directory.resolve("data"))).isEqualTo(stored(directory.resolve("imported")))
        .hasSizeGreaterThan(100);
    List<String> problems = new ArrayList<>();
    Map<String, FactCodec> types = new HashMap<>();
    BuiltInTypes.all().stream().filter(ObjectType::canLast).forEach(type -> types.put(type.name(), type.facts()));
    Set<String> kinds = new TreeSet<>();
    Set<String> typesThere = new TreeSet<>();
    try (StoppedJournal journal = StoppedJournal.open(directory.resolve("data/journal"))) {
      JournalCheck.Summary found = new JournalCheck(journal, types, made -> false, problems::add, read -> { }).run();
      assertThat(found.sessions()).isEqualTo(1);
      new JournalInspection(journal).records(new JournalInspection.Filter(-1, Long.MAX_VALUE, null), record -> {
        kinds.add(record.get("record").asText());
        if (record.has("type")) {
          typesThere.add(record.get("type").asText());
        }
        assertThat(record.has("secret")).isFalse();
      }, problems::add);
    }
    assertThat(problems).isEmpty();
    assertThat(kinds.remove("kept_until")).as("a record of protocol 5")
        .isEqualTo(Set.of("124251ae", "7164afd0", "bf0023e3", "cdba6df2", "bf7beee3").contains(version));
    assertThat(kinds).containsExactly("dropped", "kept", "kept_drop", "kept_facts", "made", "session_ended",
        "session_opened", "turn");
    assertThat(types.keySet()).containsAll(typesThere);
    long writtenMs = Pattern.compile("\"wall_ms\":(\\d+)").matcher(export(directory.resolve("data"))).results()
        .mapToLong(date -> Long.parseLong(date.group(1))).max().orElse(System.currentTimeMillis());
    try (KeptHost host = new KeptHost(directory.resolve("data"), writtenMs)) { // "shown" expires after a day
      assertThat(host.call("counter", "get")).isEqualTo(Value.of(44));
      assertThat(host.call("long", "get", 0)).isEqualTo(Value.of("x".repeat(LONG)));
      assertThat(host.call("shown", "get")).isEqualTo(Value.of(1));
    }
    if (!Set.of("25e2062", "970a4f76").contains(version)) { // 0.1 has no rolling upgrades
      var recorded = SchemaFile.of(directory.resolve("data/journal"));
      SchemaFile.of(GOLDEN.resolve(version).resolve("host/journal")).forEach((type, facts) ->
          assertThat(recorded.get(type)).as("what a host finds that goes back").containsAllEntriesOf(facts));
    }
  }

  private static final int LONG = (1 << 20) + 100;

  /** A log, a snapshot of it, and a log behind that; among it a record in two parts. */
  private void write(Path version) throws Exception {
    Path made = directory.resolve("made");
    JournalOptions options = new JournalOptions(made.resolve("journal"));
    try (KeptHost host = KeptHost.start(options)) {
      EveryType.fill(host);
    }
    try (KeptHost host = KeptHost.start(options.setSnapshotBytes(1).setSnapshotRecords(1))) {
      host.call("counter", "add", 1);
      host.make("counter", "a{1}").make("counter", "a{2}").make("counter", "a{3}");
      until("a snapshot", () -> hasSnapshot(made));
    }
    try (KeptHost host = KeptHost.start(options)) {
      Session late = host.session(60_000);
      host.call(late, 1, "counter", "add", 1);
      host.call(late, 2, "a{1}", "drop");
      host.call("a{2}", "drop");
      host.host().sessions().end(late);
      host.make("list", "long");
      host.call("long", "append", "x".repeat(LONG));
    }
    Files.createDirectories(version);
    for (Path one : Directories.walk(made).filter(Files::isRegularFile).toList()) {
      trim(one);
    }
    copy(made, version.resolve("host"));
    Files.writeString(version.resolve("export.jsonl"), export(made));
  }

  /** The zeros that a segment ends with are not kept. */
  private static void trim(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0 && file.getFileName().toString().startsWith("log_inprogress")) {
      end--;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(end);
    }
  }

  private static boolean hasSnapshot(Path made) {
    try (Stream<Path> all = Files.walk(made)) {
      return all.anyMatch(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
