package io.holdfast.cli;

import static io.holdfast.kit.CommandRun.succeeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.PartitionFiles;
import io.holdfast.journal.files.SegmentWriter;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.tools.StoppedJournal;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Directories;
import io.holdfast.value.DictValue;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import for several hosts, and an export from what is left of their directories. */
class RescueTest {
  @TempDir
  Path directory;
  private long numbers = 50;

  /** The hosts have the partitions 0 1 2, 0 1 3, 0 2 3 and 1 2 3. */
  @BeforeEach
  void importForFourHosts() throws Exception {
    Files.writeString(directory.resolve("backup"), PartitionedJournalTest.EXPORT);
    done("import --keep-numbers --data c --partitions 4 --hosts 4 backup");
  }

  private Ended journal(String line) throws Exception {
    return CommandRun.run(directory, Map.of(), ("journal " + line).split(" "));
  }

  private Ended done(String line) throws Exception {
    return succeeded(journal(line));
  }

  private String refused(String line) throws Exception {
    Ended ended = journal(line);
    assertThat(ended.code()).as("%s", ended).isEqualTo(2);
    return ended.onlyError();
  }

  private Path copy(int host, int partition) {
    return PartitionFiles.of(directory.resolve("c/host-" + host + "/journal"), partition);
  }

  /** Appends an entry that creates a counter. */
  private void append(int host, int partition, long term, String name) throws IOException {
    LogFiles files = new LogFiles(copy(host, partition));
    RecordOutput entry = Entry.begin(100, term, new LogHead(Protocol.OWN.latest(), ++numbers));
    Entry.record(entry, RecordCodec.encode(new Made(name, numbers, "counter", DictValue.of())));
    try (SegmentWriter log = SegmentWriter.after(files.last().getIndex(), files)) {
      log.append(term, Entry.end(entry));
    }
  }

  private List<String> files() throws IOException {
    List<String> all = new ArrayList<>();
    for (Path file : Directories.walk(directory.resolve("c")).sorted().toList()) {
      all.add(file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file));
    }
    return all;
  }

  private static long numbers(Ended export) {
    return new JsonObject(export.out().get(0)).getLong("numbers");
  }

  @Test
  void eachHostGetsItsShareAndAnyQuorumHasAll() throws Exception {
    assertThat(directory.resolve("c").toFile().list()).containsOnly("host-1", "host-2", "host-3", "host-4");
    for (int partition = 0; partition < 4; partition++) {
      List<String> keepers = new ArrayList<>();
      for (int host = 1; host <= 4; host++) {
        if (host != 4 - partition) {
          keepers.add(JournalFile.read(copy(host, partition)).voter());
        }
      }
      assertThat(new LogFiles(copy(4 - partition, partition)).last()).isNull();
      assertThat(new LogFiles(copy(partition == 3 ? 2 : 1, partition)).voters()).hasSameElementsAs(keepers).hasSize(3);
    }
    done("check --data c/host-4");
    done("import --keep-numbers --data one backup");
    List<String> whole = done("export --data one -").out();
    Ended joined = done("export --data c/host-2 --data c/host-3 --data c/host-4 -");
    assertThat(joined.out().subList(1, joined.out().size())).isEqualTo(whole.subList(1, whole.size()));
    assertThat(numbers(joined)).isEqualTo(numbers);
    assertThat(joined.err()).noneMatch(line -> line.contains("warning"))
        .anyMatch(line -> line.contains("have every change that was acknowledged"));
  }

  @Test
  void theCopyThatWouldWinAnElectionIsTakenAndALoneOneIsNamed() throws Exception {
    append(1, 0, 2, "longer");
    append(1, 0, 2, "but deposed");
    append(2, 0, 3, "later term");
    append(1, 1, 2, "later index");
    Files.createFile(copy(1, 0).resolve("lock"));
    List<String> before = files();
    Ended rescued = done("export --data c/host-1 --data c/host-2 -");
    assertThat(files()).isEqualTo(before);
    assertThat(String.join("\n", rescued.out())).contains("later term", "later index", "{b}other")
        .doesNotContain("longer", "but deposed");
    assertThat(String.join("\n", rescued.err())).contains("partition 0: 2 of 3 copies; took " + copy(2, 0),
        "partition 3: 1 of 3 copies", "no quorum of the copies of partition 2, 3", "may lack the latest acknowledged",
        "never acknowledged");
    assertThat(numbers(rescued)).as("it is the import that skips the lost numbers").isBetween(50L, numbers);
  }

  @Test
  void aDamagedCopyIsNoPartOfAQuorum() throws Exception {
    append(1, 0, 2, "damaged");
    append(1, 0, 2, "acknowledged");
    Path segment = new LogFiles(copy(1, 0)).segments().get(0).path();
    Files.writeString(segment, Files.readString(segment, ISO_8859_1).replace("damaged", "dXmaged"), ISO_8859_1);
    assertThat(String.join("\n", done("export --data c/host-2 --data c/host-1 --data c/host-4 -").err()))
        .contains(copy(1, 0) + " is damaged", "no quorum of the copies of partition 0 was");
  }

  @Test
  void aPartitionWithoutACopyMustBeGivenUpByItsNumber() throws Exception {
    assertThat(refused("export --data c/host-1 rescue")).contains("it lacks 3", "repeat --data",
        "--without-partition 3");
    assertThat(refused("export --data c/host-1 --without-partition 3,4 rescue")).contains("the partitions 0 to 3");
    assertThat(refused("export --data c/host-4 rescue")).contains("--without-partition 0");
    assertThat(directory.toFile().list()).containsOnly("backup", "c");
    assertThat(done("export --data c/host-1 --without-partition 3 -").err())
        .anyMatch(line -> line.contains("lacks all objects of partition 3"));
    assertThat(String.join("\n", done("export --data c/host-4 --without-partition 0 rescue").err()))
        .contains("partition 0, and all sessions", "If there were more than 4");
    done("import --keep-numbers --data new rescue");
    assertThat(String.join("\n", done("export --data new -").out())).contains("{a}hits").doesNotContain("early/1");
  }

  @Test
  void whatMakesNoSenseIsRefused() throws Exception {
    done("import --keep-numbers --data other --hosts 3 backup");
    assertThat(refused("export --data c/host-1 --data other/host-2 -")).contains("belong to different clusters");
    assertThat(refused("export --data c/host-1 --data nowhere -")).contains("there is no journal in");
    assertThat(refused("export --data c/host-1 --data c/host-2 --at 127.0.0.1:0 -")).contains("either a running host");
    try (StoppedJournal running = StoppedJournal.open(copy(2, 0))) {
      assertThat(refused("export --data c/host-1 --data c/host-2 -")).contains("is in use", "stop all their hosts");
    }
    done("import --keep-numbers --data twin1 backup");
    done("import --keep-numbers --data twin2 backup");
    assertThat(refused("export --data twin1 --data twin2 -")).contains("are both of the host n");
    assertThat(refused("check --data c/host-1 --data c/host-2")).contains("give one directory");

    assertThat(refused("import --data c --partitions 2 --hosts 5 backup")).contains("host-1 exists already");
    assertThat(refused("import --data bad --hosts 4 backup")).contains("use 2 to 3");
    Files.writeString(directory.resolve("half"), PartitionedJournalTest.EXPORT.replace("\"facts\":7", "\"facts\":8"));
    assertThat(refused("import --data bad --partitions 2 --hosts 4 half")).contains("lines are missing");
    assertThat(directory.resolve("bad")).isEmptyDirectory();
  }
}
