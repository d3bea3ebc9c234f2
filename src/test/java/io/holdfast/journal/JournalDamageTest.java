package io.holdfast.journal;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.MemoryReplica.Diary;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.files.VoterFiles;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import java.io.IOException;
import java.io.StringReader;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a journal makes of files that are not as it left them. */
@LongTest
class JournalDamageTest extends JournalOnDisk {
  private Path lastSegment() throws IOException {
    List<Path> segments = files("log_inprogress_.*");
    return segments.get(segments.size() - 1);
  }

  /** The files that say how far the log reaches. A machine that fails during a write leaves them as they were. */
  private Map<Path, byte[]> marks() throws IOException {
    Map<Path, byte[]> marks = new HashMap<>();
    for (Path file : files("last-entry|raft-meta.conf")) {
      marks.put(file, Files.readAllBytes(file));
    }
    return marks;
  }

  private static void putBack(Map<Path, byte[]> marks) throws IOException {
    for (Map.Entry<Path, byte[]> mark : marks.entrySet()) {
      Files.write(mark.getKey(), mark.getValue());
    }
  }

  @Test
  void aLogThatIsCutAtAnyByteStartsWithWhatIsWholeBeforeTheCut() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    MemoryReplica replica = new MemoryReplica();
    Diary diary = new Diary(Records.made("ann", 1));
    await(append(journal, diary.made), "the making");
    List<Long> ends = new ArrayList<>(); // where the log ended when that many facts were kept
    Map<Path, byte[]> beforeLast = null;
    for (int i = 1; i <= 6; i++) {
      beforeLast = marks();
      await(append(journal, Records.said("ann", 1, i, "ann " + i)), "a turn");
      ends.add(SegmentFile.of(lastSegment()).scan(entry -> { }).end());
    }
    stop(journal);
    byte[] whole = Files.readAllBytes(lastSegment());
    Path segment = lastSegment();
    for (int cut = ends.get(2).intValue(); cut <= ends.get(5); cut++) {
      Files.write(segment, Arrays.copyOf(whole, cut));
      int end = cut;
      new LogFiles(directory).repairTornTail();
      List<String> facts = new ArrayList<>();
      SegmentFile.Scan scan = SegmentFile.of(segment).scan(entry -> {
        if (entry.records() != null) {
          new Entry.Joiner().read(entry.records(), record -> {
            if (record instanceof StoredRecord.Turn turn) {
              facts.addAll(Records.texts(turn.facts()));
            }
          });
        }
      });
      assertThat(scan.problem()).as("cut at %d", cut).isNull();
      assertThat(facts).as("cut at %d", cut).isEqualTo(said("ann", (int) ends.stream().filter(at -> at <= end)
          .count()));
    }
    for (int cut = ends.get(4).intValue() + 1; cut < ends.get(5); cut += 25) {
      for (Path log : files("(log_|torn-).*")) {
        Files.delete(log);
      }
      Files.write(segment, Arrays.copyOf(whole, cut));
      putBack(beforeLast);
      MemoryReplica back = new MemoryReplica();
      DiskJournal again = start(back);
      assertThat(back.diaries.get(1L).said).as("started after a cut at %d", cut).isEqualTo(said("ann", 5));
      await(append(again, Records.said("ann", 1, 6, "again")), "a turn after the cut");
      stop(again);
    }
  }

  /** The machine failed while the last entry of 4,000 bytes was being written; some of its sectors are as they were. */
  private void aTurnOfWhichIsMissing(ToIntFunction<Integer> from, ToIntFunction<Integer> to) throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 3);
    int end = (int) SegmentFile.of(lastSegment()).scan(entry -> { }).end();
    Map<Path, byte[]> before = marks();
    await(append(journal, Records.said("ann", 1, 4, "w".repeat(4_000))), "a turn");
    Path segment = lastSegment();
    byte[] bytes = Files.readAllBytes(segment);
    stop(journal); // which writes another entry
    Arrays.fill(bytes, from.applyAsInt(end), Math.min(to.applyAsInt(end), bytes.length), (byte) 0);
    Files.write(segment, bytes);
    putBack(before);
  }

  private void theTurnsBeforeItAreThere() throws IOException {
    MemoryReplica back = new MemoryReplica();
    start(back);
    assertThat(back.diaries.get(1L).said).isEqualTo(said("ann", 3));
    assertThat(files("torn-.*")).hasSize(1);
  }

  private static int sector(int at, int later) {
    return (at / 512 + later) * 512;
  }

  @Test
  void aLogWhoseEndWasNeverWrittenStartsAndKeepsACopyOfIt() throws IOException {
    aTurnOfWhichIsMissing(end -> sector(end, 3), end -> Integer.MAX_VALUE);
    theTurnsBeforeItAreThere();
  }

  @Test
  void anEntryWhoseFirstSectorWasNeverWrittenIsTorn() throws IOException {
    aTurnOfWhichIsMissing(end -> end, end -> sector(end, 1));
    theTurnsBeforeItAreThere();
  }

  @Test
  void anEntryWithASectorInItThatWasNeverWrittenIsTorn() throws IOException {
    aTurnOfWhichIsMissing(end -> sector(end, 3), end -> sector(end, 4));
    theTurnsBeforeItAreThere();
  }

  @Test
  void anEntryWithZerosThatAreNoSectorIsDamaged() throws IOException {
    aTurnOfWhichIsMissing(end -> sector(end, 3) + 1, end -> sector(end, 4));
    DiskJournal damaged = open(options());
    assertThatThrownBy(() -> await(damaged.start(new MemoryReplica()), "the start")).isInstanceOf(BadJournal.class)
        .hasMessageContaining("Nothing was changed");
  }

  @Test
  void aCopyOfARunningJournalStarts(@TempDir Path copy) throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 300);
    // as a machine that fails now leaves it: written ahead, not closed
    for (Path file : Directories.walk(directory).skip(1).toList()) {
      Files.copy(file, copy.resolve(directory.relativize(file).toString()));
    }
    MemoryReplica back = new MemoryReplica();
    start(new JournalOptions(copy), back);
    assertThat(back.diaries.get(1L).said).isEqualTo(said("ann", 300));
  }

  @Test
  void aFlippedBitAnywhereIsFoundAndNothingIsChanged() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 1);
    for (int i = 2; i <= 5; i++) {
      await(append(journal, Records.said("ann", 1, i, "ann " + i)), "a turn");
    }
    long end = SegmentFile.of(lastSegment()).scan(entry -> { }).end();
    stop(journal);
    Path segment = lastSegment();
    byte[] whole = Files.readAllBytes(segment);
    int found = 0;
    for (int bit = 0; bit < 8 * end; bit += 3) {
      byte[] flipped = whole.clone();
      flipped[bit / 8] ^= (byte) (1 << bit % 8);
      Files.write(segment, flipped);
      int at = bit;
      assertThatThrownBy(() -> new LogFiles(directory).repairTornTail()).as("bit %d", at)
          .isInstanceOf(BadJournal.class).hasMessageContaining("log_inprogress_").hasMessageContaining("byte")
          .hasMessageContaining("journal check").hasMessageContaining("recover");
      assertThat(Files.readAllBytes(segment)).isEqualTo(flipped);
      found++;
    }
    assertThat(found).isGreaterThan(100);
    DiskJournal refused = open(options());
    assertThatThrownBy(() -> await(refused.start(new MemoryReplica()), "the start")).isInstanceOf(BadJournal.class);
  }

  @Test
  void missingSegmentsAreMissed() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    MemoryReplica replica = new MemoryReplica();
    fill(journal, replica, "ann", 1, 1);
    for (int i = 2; i < 30; i++) {
      await(append(journal, Records.said("ann", 1, i, "q".repeat(900_000))), "a turn");
    }
    stop(journal);
    List<Path> closed = files("log_\\d+-\\d+");
    assertThat(closed).hasSizeGreaterThan(1);
    Files.move(closed.get(1), directory.resolve("elsewhere"));
    DiskJournal refused = open(options());
    assertThatThrownBy(() -> await(refused.start(new MemoryReplica()), "the start")).isInstanceOf(BadJournal.class)
        .hasMessageContaining("lacks the entries").hasMessageContaining("from a backup");
  }

  @Test
  void aSegmentThatWasJustBegunMayBeAnything() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 5);
    stop(journal);
    Path open = lastSegment();
    SegmentFile.Scan scan = SegmentFile.of(open).scan(entry -> { });
    Path closed = open.resolveSibling("log_" + SegmentFile.of(open).first() + "-" + scan.lastIndex());
    try (FileChannel channel = FileChannel.open(open, StandardOpenOption.WRITE)) {
      channel.truncate(scan.end());
    }
    Files.move(open, closed);
    Path next = open.resolveSibling("log_inprogress_" + (scan.lastIndex() + 1));
    byte[] closedBytes = Files.readAllBytes(closed);
    Map<Path, byte[]> before = marks();
    for (String begun : List.of("", "RaftLo", "RaftLog1", "RaftLog1\0\0\0\0", "\0".repeat(8_192),
        "RaftLog1" + "\0".repeat(8_192), "none")) {
      for (Path file : files("log_.*|torn-.*")) {
        Files.delete(file);
      }
      Files.write(closed, closedBytes);
      putBack(before);
      if (!begun.equals("none")) {
        Files.writeString(next, begun);
      }
      MemoryReplica back = new MemoryReplica();
      DiskJournal again = start(back);
      assertThat(back.diaries.get(1L).said).as("begun with %d bytes", begun.length()).isEqualTo(said("ann", 5));
      await(append(again, Records.said("ann", 1, 6, "ann 6")), "a turn");
      stop(again);
      MemoryReplica later = new MemoryReplica();
      stop(start(later));
      assertThat(later.diaries.get(1L).said).as("begun with %d bytes", begun.length()).isEqualTo(said("ann", 6));
    }
  }

  @Test
  void aClosedSegmentThatEndsTooEarlyIsRefused() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 1);
    for (int i = 2; i < 14; i++) {
      await(append(journal, Records.said("ann", 1, i, "q".repeat(900_000))), "a turn");
    }
    stop(journal);
    Path closed = files("log_\\d+-\\d+").get(0);
    List<Long> starts = new ArrayList<>();
    SegmentFile.of(closed).scan(entry -> starts.add(entry.at()));
    Files.delete(lastSegment());
    Files.delete(files("last-entry").get(0));
    try (FileChannel channel = FileChannel.open(closed, StandardOpenOption.WRITE)) {
      channel.truncate(starts.get(starts.size() - 1));
    }
    DiskJournal refused = open(options());
    assertThatThrownBy(() -> await(refused.start(new MemoryReplica()), "the start")).isInstanceOf(BadJournal.class)
        .hasMessageContaining(closed.getFileName().toString()).hasMessageContaining("lost its end");
  }

  private void remove(Path root) throws IOException {
    for (Path file : Directories.walk(root).sorted(Comparator.reverseOrder()).toList()) {
      Files.delete(file);
    }
  }

  private void refused(String what, String why) {
    DiskJournal refused = open(options());
    assertThatThrownBy(() -> await(refused.start(new MemoryReplica()), "the start")).as(what)
        .isInstanceOf(BadJournal.class).hasMessageContaining(why).hasMessageContaining("from a backup");
    stop(refused);
  }

  @Test
  void aLogThatIsNotThereIsMissed() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 10);
    stop(journal);
    Path log = new LogFiles(directory).directory();
    Path elsewhere = directory.resolve("elsewhere");
    Files.move(log, elsewhere);
    refused("the directory", "is missing");
    Files.createDirectory(log);
    refused("an empty directory", "its log is missing");
    Files.delete(log);
    Files.move(elsewhere, log);
    Path current = log.resolve("current");
    for (String file : List.of("raft-meta", "raft-meta.conf")) {
      Files.move(current.resolve(file), elsewhere);
      refused(file, "its " + file + " is missing");
      Files.move(elsewhere, current.resolve(file));
    }
    Files.write(elsewhere, Files.readAllBytes(current.resolve("raft-meta.conf")));
    Files.write(current.resolve("raft-meta.conf"), new byte[] {1});
    refused("no configuration", "its raft-meta.conf is damaged");
    Files.move(elsewhere, current.resolve("raft-meta.conf"), StandardCopyOption.REPLACE_EXISTING);
    Files.move(current, elsewhere);
    refused("its log", "its log is missing");
    Files.move(elsewhere, current);
    remove(directory.resolve("raft"));
    refused("all of them", "is missing");
  }

  /** What Ratis leaves if it writes them while the disk is full. */
  @Test
  void filesBesideTheLogThatHaveLostTheirContentsGetThemAgain() throws IOException {
    DiskJournal journal = start(new MemoryReplica());
    fill(journal, new MemoryReplica(), "ann", 1, 10);
    stop(journal);
    LogFiles log = new LogFiles(directory);
    List<String> voters = log.voters();
    long[] term = {0};
    SegmentFile.of(lastSegment()).scan(entry -> term[0] = entry.term());
    Path vote = log.directory().resolve("current").resolve("raft-meta");
    Files.write(vote, new byte[0]);
    Files.write(vote.resolveSibling("raft-meta.conf"), new byte[0]);
    new VoterFiles(log).repair();
    assertThat(log.voters()).isEqualTo(voters);
    Properties contents = new Properties();
    contents.load(new StringReader(Files.readString(vote)));
    assertThat(contents.getProperty("votedFor")).as("a vote that it may not have given").isEmpty();
    assertThat(Long.parseLong(contents.getProperty("term"))).as("the term").isGreaterThan(term[0] + 1_000_000_000);
    String repaired = Files.readString(vote);
    new VoterFiles(log).repair();
    assertThat(vote).as("after it was repaired").hasContent(repaired);
    MemoryReplica back = new MemoryReplica();
    DiskJournal again = start(back);
    assertThat(back.diaries.get(1L).said).hasSize(10);
    await(append(again, Records.said("ann", 1, 11, "again")), "a turn in the later term");
  }

  @Test
  void aFirstStartThatWasNotFinishedIsBegunAnew() throws IOException {
    stop(start(new MemoryReplica()));
    Path json = directory.resolve("journal.json");
    String unfinished = Files.readString(json).replace("\"begun\" : true", "\"begun\" : false");
    Path current = new LogFiles(directory).directory().resolve("current");
    for (String left : List.of("no log", "an empty directory", "raft-meta.tmp", "raft-meta", "a log")) {
      Files.writeString(json, unfinished);
      switch (left) {
        case "no log" -> remove(directory.resolve("raft"));
        case "an empty directory" -> {
          remove(current.getParent());
          Files.createDirectory(current.getParent());
        }
        case "raft-meta.tmp" -> {
          remove(current);
          Files.createDirectory(current);
          Files.createFile(current.resolve("raft-meta.tmp"));
        }
        case "raft-meta" -> {
          for (Path file : files("log_.*|raft-meta.conf")) {
            Files.delete(file);
          }
        }
        default -> {
          Files.delete(current.resolve("raft-meta.conf"));
        }
      }
      DiskJournal journal = start(new MemoryReplica());
      await(append(journal, Records.made("ann", journal.newNumber())), "a record after " + left);
      stop(journal);
      assertThat(Files.readString(json)).as(left).contains("\"begun\" : true");
      MemoryReplica back = new MemoryReplica();
      stop(start(back));
      assertThat(back.diaries).as(left).hasSize(1);
      for (Path file : files("log_.*")) {
        Files.delete(file);
      }
    }
  }
}
