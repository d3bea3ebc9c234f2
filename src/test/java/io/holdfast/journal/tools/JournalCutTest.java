package io.holdfast.journal.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.Records;
import io.holdfast.journal.files.JournalFile;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.files.SegmentWriter;
import io.holdfast.journal.files.SnapshotFile;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.format.StoredRecord.KeptUntil;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.call.Author;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalCutTest {
  private static final LogHead HEAD = new LogHead(TurnStamp.PROTOCOL, 1);

  @TempDir
  private Path directory;

  /** The snapshot begins at entry 1, and ends between the entries 3 and 4. */
  private SegmentFile writeLog() throws IOException {
    JournalFile.openOrMake(directory);
    LogFiles files = new LogFiles(directory);
    Files.writeString(Files.createDirectories(files.directory().resolve("current")).resolve(SegmentFile.openName(0)),
        "RaftLog1");
    try (SegmentWriter log = SegmentWriter.after(-1, files)) {
      for (int index = 0; index <= 5; index++) {
        RecordOutput entry = Entry.begin(0, 1, HEAD);
        Entry.record(entry, RecordCodec.encode(new TurnRecord("ann", 1, index + 1, List.of(new Records.Said("hi")),
            Records.CODEC, List.of(), List.of(), new TurnStamp(10L * index, "say", Author.UNKNOWN))));
        log.append(1, Entry.end(entry));
      }
    }
    Path snapshot = files.unfinishedSnapshot(TermIndex.valueOf(1, 1));
    try (SnapshotFile.Output out = new SnapshotFile.Output(snapshot, 1, HEAD)) {
      out.add(new KeptUntil(35));
      out.finish();
    }
    LogFiles.finishSnapshot(snapshot);
    return files.segments().get(0);
  }

  @ParameterizedTest
  @CsvSource({"1, false, true", "2, false, true", "3, false, false", "2, true, true", "3, true, true",
      "4, true, false"})
  void saysWhetherTheSnapshotMayHaveRemovedChanges(int to, boolean isNextDamaged, boolean overlaps) throws IOException {
    SegmentFile segment = writeLog();
    byte[] bytes = Files.readAllBytes(segment.path());
    segment.scan(entry -> {
      if (isNextDamaged && entry.index() == to + 1) {
        bytes[(int) entry.end() - 1] ^= 1;
      }
    });
    Files.write(segment.path(), bytes);

    try (StoppedJournal journal = StoppedJournal.open(directory)) {
      assertThat(new JournalCut(journal, to).run(kept -> { }).overlapsSnapshot()).isEqualTo(overlaps);
    }
  }
}
