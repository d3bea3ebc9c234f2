package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.EveryType;
import io.holdfast.host.KeptHost;
import io.holdfast.host.session.Session;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
@Tag("lane:tools") @Tag("journal") @Tag("cli")
class JournalCommandTest {
  @TempDir
  Path directory;

  private Ended journal(String... arguments) throws Exception {
    return CommandRun.run(directory, Map.of(), List.of("journal"), arguments);
  }

  private Ended done(String... arguments) throws Exception {
    return succeeded(journal(arguments));
  }

  private String refused(String... arguments) throws Exception {
    Ended ended = journal(arguments);
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    assertThat(ended.out()).isEmpty();
    return ended.onlyError();
  }

  private JournalOptions options() {
    return new JournalOptions(directory.resolve("data/journal"));
  }

  /** A counter that was added to ten times in one run and ten times in the next, each time in an entry of its own. */
  private void count() {
    for (int run = 0; run < 2; run++) {
      try (KeptHost host = KeptHost.start(options())) {
        host.make("counter", "c");
        for (int i = 0; i < 10; i++) {
          host.call("c", "add", 1);
        }
      }
    }
  }

  private long entryOf(int fact) throws Exception {
    for (String line : done("inspect", "--object", "c", "--json").out()) {
      JsonObject record = new JsonObject(line);
      if (record.getString("record").equals("turn") && record.getInteger("first") == fact) {
        return record.getLong("entry");
      }
    }
    throw new AssertionError("no entry has fact " + fact);
  }

  private Path log() throws IOException {
    try (Stream<Path> files = Files.walk(directory.resolve("data/journal/raft"))) {
      return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress")).findFirst()
          .orElseThrow();
    }
  }

  private Value value() {
    try (KeptHost host = KeptHost.start(options())) {
      return host.call("c", "get");
    }
  }

  @Test
  @ReleaseTest
  void aFlippedBitIsFoundNamedAndGoneBackBehind() throws Exception {
    count();
    assertThat(done("check").onlyError()).contains("1 objects, 20 facts, 0 sessions").contains("no problems");
    long good = entryOf(15);
    byte[] bytes = Files.readAllBytes(log());
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    int at = text.indexOf("{\"value\":16}");
    bytes[at + 10] ^= 1;
    Files.write(log(), bytes);
    assertThatThrownBy(this::value).isInstanceOf(BadJournal.class)
        .hasMessageContaining("holdfast journal recover --to " + good);
    Ended found = journal("check");
    assertThat(found.code()).isEqualTo(1);
    assertThat(found.out().get(0)).contains(log().toString()).contains("byte ").contains("entry " + (good + 1))
        .contains("the checksum of an entry does not match").contains("recover --to " + good);
    assertThat(found.out()).anyMatch(line -> line.contains("object 'c'")
        && line.contains("fact 17 follows, but 16 is expected"));
    assertThat(found.err().get(0)).contains("2 problems");
    assertThat(refused("export", "x.jsonl")).contains("entry " + (good + 1)).contains("journal check");
    assertThat(directory.resolve("x.jsonl")).doesNotExist();
    Path name = log().getFileName();
    Ended cut = done("recover", "--to", "" + good);
    assertThat(cut.out()).containsExactly("c\t4");
    assertThat(cut.err().get(0)).contains("recovered-1");
    assertThat(cut.err().get(1)).contains("after entry " + good).contains("4 facts, and an unreadable part");
    Path copy = Directories.walk(directory.resolve("data/journal/recovered-1"))
        .filter(file -> file.endsWith(name)).findFirst().orElseThrow();
    assertThat(Files.readAllBytes(copy)).isEqualTo(bytes);
    assertThat(done("check").onlyError()).contains("no problems");
    assertThat(value()).isEqualTo(Value.of(15));
    long earlier = entryOf(5); // in a segment that is closed, of an earlier term
    assertThat(done("recover", "--to", "" + earlier).out()).containsExactly("c\t10");
    assertThat(value()).isEqualTo(Value.of(5));
    assertThat(done("check").onlyError()).contains("no problems");
  }

  /** It would be a host with a vote that lacks entries for which it has voted. */
  @Test
  void aLogThatWasCutBelongsToAnotherCluster() throws Exception {
    count();
    Path file = directory.resolve("data/journal/journal.json");
    JsonObject before = new JsonObject(Files.readString(file)).put("cluster", "2290bbq1dutli").put("voter", "host");
    Files.writeString(file, before.encode());
    done("recover", "--to", "" + entryOf(15));
    JsonObject after = new JsonObject(Files.readString(file));
    assertThat(after.getString("cluster")).isNotEmpty().isNotEqualTo("2290bbq1dutli");
    assertThat(after.put("cluster", "2290bbq1dutli")).isEqualTo(before);
  }

  @Test
  @ReleaseTest
  void whereALogCannotBeCutIsSaid() throws Exception {
    count();
    assertThat(refused("recover", "--to", "1000")).contains("Choose --to 0 to ");
    assertThat(refused("recover", "--to", "-1")).contains("Choose --to 0 or higher");
    assertThat(refused("recover")).contains("--to");
    try (KeptHost host = KeptHost.start(options().setSnapshotBytes(1).setSnapshotRecords(1))) {
      host.call("c", "add", 1);
      until("a snapshot", () -> {
        try (Stream<Path> files = Files.walk(directory.resolve("data/journal/raft"))) {
          return files.anyMatch(file -> file.getFileName().toString().matches("snapshot\\.\\d+_\\d+"));
        } catch (IOException e) {
          return false;
        }
      });
    }
    assertThat(refused("recover", "--to", "3")).contains("only in the snapshot");
    assertThat(String.join("\n", done("inspect").out())).contains("data/journal/raft").contains("snapshot  up to entry")
        .contains("segment   entries");
  }

  @Test
  @ReleaseTest
  void whatIsThereIsShownWithoutSecrets() throws Exception {
    Session session;
    try (KeptHost host = KeptHost.start(directory.resolve("data"))) {
      session = EveryType.fill(host);
    }
    String all = String.join("\n", done("inspect", "--from", "0").out());
    assertThat(all).contains("session_opened").contains(session.id()).contains("turn jobs")
        .doesNotContain(Base64.getEncoder().encodeToString(session.secret()));
    assertThat(done("inspect", "--limit", "3").out()).hasSize(3);
    assertThat(done("inspect", "--object", "counter", "--json").out())
        .anySatisfy(line -> assertThat(line).contains("\"facts\":[[\"became\",{\"value\":41}]]"))
        .allSatisfy(line -> assertThat(line).contains("\"object\":\"counter\""));
    assertThat(done("inspect", "--limit", "1").out().get(0)).startsWith("entry ");
    assertThat(refused("inspect", "--limit", "0")).contains("--limit").contains("1 or more");
    assertThat(refused("inspect", "--from", "-1")).contains("--from").contains("0 or more");
  }

  @Test
  @ReleaseTest
  void changedOptionsAndIdleTimesOutliveARestartAndAnExport() throws Exception {
    DictValue first = DictValue.of("limit", 1, "ttl_ms", 3_600_000, "ttl_idle", true);
    try (KeptHost host = KeptHost.start(directory.resolve("data"))) {
      for (String name : List.of("idle", "staying")) {
        host.call("", "create", "limiter", name, first);
        host.call(name, "change_options", DictValue.of("limit", 5));
      }
      host.call("staying", "never_expire");
    }
    done("export", "a.jsonl");
    done("import", "--data", "imported", "a.jsonl");
    for (String data : List.of("data", "imported")) {
      try (KeptHost host = KeptHost.start(directory.resolve(data))) {
        host.call("", "create", "limiter", "idle", first);
        host.call("", "create", "limiter", "idle", DictValue.of("limit", 5));
        assertThat(host.call("idle", "available")).isEqualTo(Value.of(5));
        assertThat(((DictValue) host.call("idle", "describe")).get("ttl_idle")).isEqualTo(Value.of(true));
        assertThat(host.call("staying", "never_expire")).isEqualTo(Value.of(false));
      }
    }
  }

  @Test
  @ReleaseTest
  void anExportGoesThroughAFileOrAPipe() throws Exception {
    try (KeptHost host = KeptHost.start(directory.resolve("data"))) {
      EveryType.fill(host);
      String busy = "in use by process " + ProcessHandle.current().pid();
      assertThat(refused("inspect")).contains(busy);
      assertThat(refused("check")).contains(busy);
      assertThat(refused("recover", "--to", "1")).contains(busy);
      assertThat(refused("export", "x")).contains(busy);
      assertThat(refused("import", "--data", "data", "x")).contains("'x'");
    }
    assertThat(done("export", "a.jsonl").onlyError()).contains("objects").contains("can resume");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("a.jsonl"))))
        .isEqualTo("rw-------");
    assertThat(refused("export", "a.jsonl")).contains("the file exists");
    List<String> lines = Files.readAllLines(directory.resolve("a.jsonl"));
    assertThat(done("export", "-").out()).isEqualTo(lines);
    byte[] bytes = Files.readAllBytes(directory.resolve("a.jsonl"));
    Ended piped = CommandRun.run(directory, Map.of(), new ByteArrayInputStream(bytes), "journal", "import", "--data",
        "new/b", "--keep-numbers", "-");
    assertThat(piped.code()).as("%s", piped).isZero();
    done("export", "--data", "new/b", "b.jsonl");
    assertThat(Files.readAllLines(directory.resolve("b.jsonl"))).isEqualTo(lines);
    done("import", "--data", "c", "a.jsonl");
    assertThat(done("inspect", "--data", "c", "--json").out()).hasSize(1);
    assertThat(refused("import", "--data", "c", "a.jsonl")).contains("there is already a journal in");
    Files.write(directory.resolve("cut"), lines.subList(0, lines.size() - 1));
    assertThat(refused("import", "--data", "d", "cut")).contains("cut, line " + lines.size())
        .contains("the export is incomplete");
    assertThat(directory.resolve("d/journal")).doesNotExist();
    assertThat(refused("check", "--data", "nowhere")).contains("no journal in");
    assertThat(refused()).contains("inspect, check, recover, export or import");
  }
}
