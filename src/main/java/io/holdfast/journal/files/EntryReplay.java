package io.holdfast.journal.files;

import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.format.StoredRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replays a log: the latest snapshot, then the entries in their order. Not thread-safe. */
@ApiStatus.Internal
public final class EntryReplay {
  private static final Logger log = LoggerFactory.getLogger(EntryReplay.class);

  private final LogFiles files;
  private final Consumer<StoredRecord> records;
  private final LongConsumer progress;
  private final Entry.Joiner reader = new Entry.Joiner();
  private TermIndex whole = TermIndex.INITIAL_VALUE;
  private long last = -1;
  private int protocol;
  private long numbers;
  private long bytes;
  private long entries;
  private long snapshotBytes;

  /** @param progress receives the number of bytes that were read, again and again */
  public EntryReplay(LogFiles files, Consumer<StoredRecord> records, LongConsumer progress) {
    this.files = files;
    this.records = records;
    this.progress = progress;
  }

  /** Replays the latest snapshot. @return the entry at which it stands; null if there is no snapshot */
  public TermIndex snapshot() throws IOException {
    Path latest = files.snapshot();
    if (latest == null) {
      return null;
    }
    whole = LogFiles.at(latest);
    snapshotBytes = Files.size(latest);
    SnapshotFile.read(latest, this::follow, records, progress);
    return whole;
  }

  /** Replays the snapshot of the heap that a checkpoint has, in place of the log up to that entry. */
  public void checkpoint(Path heap, TermIndex at) throws IOException {
    SnapshotFile.read(heap, this::follow, records, progress);
    Path latest = files.snapshot();
    long next = latest == null ? 0 : LogFiles.at(latest).getIndex() + 1;
    snapshotBytes = latest == null ? 0 : Files.size(latest);
    entries = at.getIndex() + 1 - next;
    bytes = files.segments().stream().filter(segment -> segment.last() >= next && segment.last() <= at.getIndex())
        .mapToLong(segment -> segment.path().toFile().length()).sum();
    whole = at;
  }

  /** Replays the rest of a log that is intact and not in use. */
  public void rest() throws IOException {
    for (SegmentFile segment : files.segments()) {
      if (segment.isOpen() || segment.last() > whole.getIndex()) {
        long read = segment.read(entry -> {
          TermIndex at = TermIndex.valueOf(entry.term(), entry.index());
          if (entry.records() == null) {
            passed(at);
          } else {
            entry(at, entry::records);
          }
        });
        if (read < segment.last()) {
          throw new MalformedRecord(segment.path() + " is damaged");
        }
      }
    }
  }

  /** Replays an entry, unless a checkpoint had it. @throws MalformedRecord if it is unreadable */
  public void entry(LogEntryProto entry) {
    entry(TermIndex.valueOf(entry), entry.getStateMachineLogEntry().getLogData()::toByteArray);
  }

  private void entry(TermIndex at, Supplier<byte[]> contents) {
    if (at.getIndex() <= whole.getIndex()) {
      return;
    }
    byte[] data = contents.get();
    Entry.Header header = Entry.header(data);
    if (header.term() != at.getTerm()) { // written by a former owner
      log.warn("ignored entry {}: an earlier leader wrote it in term {}", at, header.term());
    } else {
      follow(reader.read(data, records));
    }
    bytes += data.length;
    entries++;
    progress.accept(data.length);
    passed(at);
  }

  private void follow(Entry.Header header) {
    protocol = Math.max(protocol, header.protocol());
    numbers = Math.max(numbers, header.numbers());
  }

  /** Passes an entry without records, such as the first entry of a term. */
  public void passed(TermIndex at) {
    last = at.getIndex();
    if (!reader.isAmidRecord() && at.getIndex() > whole.getIndex()) {
      whole = at;
    }
  }

  /** The last entry that does not end within a record. A snapshot that begins now covers the log up to this entry. */
  public TermIndex whole() {
    return whole;
  }

  /** The index of the last entry of which the replica has records. The last of these may be incomplete. */
  public long last() {
    return Math.max(last, whole.getIndex());
  }

  /** The latest protocol in which an owner has written; 0 if nothing was read. */
  public int protocol() {
    return protocol;
  }

  /** The highest incarnation or token that an owner has given out. */
  public long numbers() {
    return numbers;
  }

  /** A snapshot of that size now has what was replayed. */
  public void replacedBy(long newSnapshotBytes) {
    snapshotBytes = newSnapshotBytes;
    bytes = 0;
    entries = 0;
  }

  /** The size of the latest snapshot; 0 if there is none. */
  public long snapshotBytes() {
    return snapshotBytes;
  }

  /** The number of entries after the snapshot. */
  public long entries() {
    return entries;
  }

  /** The size of the log after the snapshot. */
  public long bytes() {
    return bytes;
  }
}
