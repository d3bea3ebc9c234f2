package io.holdfast.journal.tools;

import io.holdfast.journal.BadJournal;
import io.holdfast.journal.files.EntryReplay;
import io.holdfast.journal.files.JournalWalk;
import io.holdfast.journal.files.JournalWalk.Location;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import io.holdfast.journal.files.SegmentWriter;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptUntil;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.journal.single.LoneLog;
import io.holdfast.system.DurableFiles;
import io.holdfast.system.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;

/**
 * Removes the end of the log, after a given entry. The log and its snapshots are copied first, and nothing is deleted
 * before the copy is on the disk. If the cut is interrupted, the log is still readable.
 */
@ApiStatus.Internal
public final class JournalCut {
  private static final int RECORDS_PER_ENTRY = 1_000;

  private final StoppedJournal journal;
  private final LogFiles files;
  private final long to;
  private boolean keepsDamage;

  /**
   * What was removed.
   *
   * @param copy the directory with the copy of the log and its snapshots
   * @param entries the number of readable entries that were removed
   * @param facts the number of facts that each object lost, by the object's name
   * @param unreadable whether an unreadable part was removed, too
   * @param numbers the highest incarnation or fencing token in any readable entry, removed or not
   * @param overlapsSnapshot whether removed changes may have been made while the snapshot was being written
   */
  public record Removal(Path copy, long entries, long records, Map<String, Long> facts, boolean unreadable,
      long numbers, boolean overlapsSnapshot) {
    /** The number of lost facts of all objects. */
    public long allFacts() {
      return facts.values().stream().mapToLong(count -> count).sum();
    }
  }

  /** @param to the index of the last entry to keep */
  public JournalCut(StoppedJournal journal, long to) {
    this.journal = journal;
    this.files = journal.files();
    this.to = to;
  }

  /**
   * @param kept receives the records that stay, in the order of a replay
   * @throws BadJournal if the log cannot be cut there
   */
  public Removal run(Consumer<StoredRecord> kept) throws IOException {
    List<SegmentFile> segments = files.segments();
    Path snapshot = files.snapshot();
    long from = snapshot == null ? 0 : LogFiles.at(snapshot).getIndex();
    if (to < from) {
      throw new BadJournal("cannot cut the log at entry " + to + ": the log begins with entry " + from
          + (snapshot == null ? "" : "; earlier entries are only in the snapshot " + snapshot.getFileName())
          + ". Choose --to " + from + " or higher");
    }
    long last = files.lastReachable();
    if (to > last) {
      throw new BadJournal("cannot cut the log at entry " + to + ": its last readable entry is " + last
          + ". Choose --to " + from + " to " + last);
    }
    Losing losing = new Losing(kept);
    new JournalWalk(files, losing, read -> { }).go();
    losing.unreadable |= journal.missingEnd().find().isPresent();
    if (losing.entries == 0 && !losing.unreadable && to == last) {
      throw new BadJournal("the log already ends with entry " + to + "; there is nothing to cut off");
    }
    Path copy = copy();
    journal.leaveCluster(); // first, so that no host starts there with a part of its log
    cut(segments);
    journal.missingEnd().accept();
    return new Removal(copy, losing.entries, losing.records, losing.facts, losing.unreadable, losing.numbers,
        losing.overlapsSnapshot());
  }

  /**
   * Begins a new term after the cut, so that no checkpoint or archive takes its entries for removed ones, and adds
   * records.
   *
   * @param numbers where incarnations and fencing tokens go on; empty to leave them
   * @return false if there is nothing to add, or if no host could start with this log
   */
  public boolean append(List<StoredRecord> records, OptionalLong numbers) throws IOException {
    boolean canStart = !keepsDamage && journal.partition() == 0 && journal.voters().size() <= 1;
    if (!canStart) {
      return false;
    }
    EntryReplay replay = new EntryReplay(files, record -> { }, read -> { });
    TermIndex first = LoneLog.open(files, replay);
    if (records.isEmpty() && numbers.isEmpty()) {
      return false;
    }
    long term = first.getTerm();
    LogHead head = new LogHead(replay.protocol(), numbers.orElse(replay.numbers()));
    try (SegmentWriter log = SegmentWriter.after(first.getIndex(), files)) {
      for (int from = 0; from == 0 || from < records.size(); from += RECORDS_PER_ENTRY) {
        RecordOutput entry = Entry.begin(0, term, head);
        records.subList(from, Math.min(records.size(), from + RECORDS_PER_ENTRY))
            .forEach(record -> Entry.record(entry, RecordCodec.encodeStored(record)));
        log.append(term, Entry.end(entry));
      }
    }
    return true;
  }

  // ---------------------------------------------------------------- the copy

  private Path copy() throws IOException {
    int number = 1;
    while (Files.exists(journal.directory().resolve("recovered-" + number))) {
      number++;
    }
    Path copy = journal.directory().resolve("recovered-" + number);
    try (WorkDirectory work = WorkDirectory.in(journal.directory());
        Stream<Path> all = Files.walk(files.directory())) { // a directory comes before its contents
      for (Path one : (Iterable<Path>) all::iterator) {
        Path target = work.path().resolve(files.directory().relativize(one).toString());
        if (Files.isDirectory(one)) {
          Files.createDirectories(target);
        } else {
          Files.copy(one, target);
        }
      }
      LogFiles.syncAll(work.path());
      DurableFiles.rename(work.path(), copy);
    }
    return copy;
  }

  // ---------------------------------------------------------------- the cut

  private void cut(List<SegmentFile> segments) throws IOException {
    for (int i = segments.size() - 1; i >= 0; i--) { // the last first, so the rest is always a valid log
      SegmentFile segment = segments.get(i);
      if (segment.first() <= to && cutWithin(segment)) {
        return;
      }
      Files.delete(segment.path());
      LogFiles.sync(segment.path().getParent());
    }
  }

  /** Returns false if the segment lacks the entry to keep. Then only the snapshot has it, or nothing stays. */
  private boolean cutWithin(SegmentFile segment) throws IOException {
    long[] end = {0};
    SegmentFile.Scan scan = segment.scan(found -> {
      if (found.index() == to) {
        end[0] = found.end();
      }
    });
    if (end[0] == 0) {
      return false;
    } else if (scan.problem() == null && scan.lastIndex() == to && segment.last() <= to) {
      return true;
    }
    Path open = segment.isOpen() ? segment.path()
        : segment.path().resolveSibling(SegmentFile.openName(segment.first()));
    DurableFiles.rename(segment.path(), open); // its name no longer says where it ends
    LogFiles.truncate(open, end[0]);
    return true;
  }

  // ---------------------------------------------------------------- what is lost

  private final class Losing implements JournalWalk.Visitor {
    private final Map<Long, String> names = new HashMap<>();
    private final Map<String, Long> facts = new TreeMap<>();
    private final Consumer<StoredRecord> kept;
    private long entries;
    private long records;
    private long numbers;
    private boolean unreadable;
    private long snapshotEndMs = Long.MIN_VALUE;
    private long latestKeptMs = Long.MIN_VALUE;
    private long earliestRemovedMs = Long.MAX_VALUE;

    Losing(Consumer<StoredRecord> kept) {
      this.kept = kept;
    }

    boolean overlapsSnapshot() {
      return earliestRemovedMs <= snapshotEndMs || unreadable && latestKeptMs < snapshotEndMs;
    }

    private void noteTime(Location at, StoredRecord record) {
      if (record instanceof KeptUntil end && at.counts()) {
        snapshotEndMs = end.timeMs();
      } else if (record instanceof Turn turn && turn.stamp() != null) {
        if (at.index() > to) {
          earliestRemovedMs = Math.min(earliestRemovedMs, turn.stamp().timeMs());
        } else {
          latestKeptMs = Math.max(latestKeptMs, turn.stamp().timeMs());
        }
      }
    }

    @Override
    public void entry(Location at, Entry.Header header) {
      numbers = Math.max(numbers, header.numbers());
      if (!at.inSnapshot() && at.index() > to) {
        entries++;
      }
    }

    @Override
    public void record(Location at, StoredRecord record) {
      noteTime(at, record);
      if (record.object() != null) {
        names.put(record.incarnation(), record.object());
      }
      if (at.inSnapshot() || at.index() <= to) {
        if (at.counts()) {
          kept.accept(record);
        }
        return;
      }
      records++;
      if (record.incarnation() > 0) {
        facts.merge(names.getOrDefault(record.incarnation(), "#" + record.incarnation()),
            record instanceof Turn turn ? (long) turn.facts().size() : 0L, Long::sum);
      }
    }

    @Override
    public void problem(Location at, String what) {
      boolean isRemoved = !at.inSnapshot() && (at.index() > to || at.index() == 0 || !at.counts());
      unreadable |= isRemoved;
      keepsDamage |= at.counts() && !isRemoved;
    }
  }
}
