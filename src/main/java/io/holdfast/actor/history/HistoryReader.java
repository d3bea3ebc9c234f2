package io.holdfast.actor.history;

import io.holdfast.actor.history.ChangeFinder.FoundChange;
import io.holdfast.actor.history.ChangeReplay.RawChange;
import io.holdfast.actor.state.StateCalls;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.PastEntries;
import io.holdfast.journal.format.RecordSieve;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.call.Author;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ChangeCaller;
import io.holdfast.overview.EntryChange;
import io.holdfast.overview.HistoryPage;
import io.holdfast.overview.PastValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads a page of history from one log, in bounded memory. It reads the log twice: to find the changes of the page
 * ({@link ChangeFinder}), and to learn the earlier values of only what these touch ({@link ChangeReplay}). Blocks.
 */
@ApiStatus.Internal
public final class HistoryReader {
  private static final byte[] WHOLE = {};
  /** The calls by which the host edits an actor, and the host's operations that users know them as. */
  private static final Map<String, String> EDITS = Map.of(StateCalls.MEND, "mend_state", StateCalls.MEND_ENTRY,
      "mend_entry", StateCalls.MIGRATE, "migrate_actor", StateCalls.REVERT, "revert_actor");

  private final PastEntries log;
  private final int partition;
  private final HistoryQuery query;
  private final HistoryLimits limits;
  private final HistoryCursor cursor; // null for the first page
  private final long lastIndex;
  private final List<ActorChange> changes = new ArrayList<>();

  /** A snapshot has replaced the log between the two readings. */
  public static final class LogReplaced extends IOException {
    private static final long serialVersionUID = 1;

    LogReplaced() {
      super("a snapshot has replaced the log while it was read; try again");
    }
  }

  private HistoryReader(PastEntries log, int partition, HistoryQuery query, long lastIndex, HistoryLimits limits) {
    this.log = log;
    this.partition = partition;
    this.query = query;
    this.limits = limits;
    cursor = query.after().isEmpty() ? null : HistoryCursor.of(query.after());
    this.lastIndex = cursor == null ? lastIndex : cursor.lastIndex();
  }

  /**
   * Reads the page.
   *
   * @param query its {@code after} is a place within the partition
   * @param lastIndex neither this page nor the next ones have the changes of later entries
   */
  public static HistoryPage page(PastEntries log, int partition, HistoryQuery query, long lastIndex,
      HistoryLimits limits) throws IOException {
    return new HistoryReader(log, partition, query, lastIndex, limits).page();
  }

  /** Returns the latest layout of the partitions. */
  public static PartitionLayout layoutOf(PastEntries logs) throws IOException {
    PartitionLayout[] latest = {PartitionLayout.UNDIVIDED};
    if (logs.partitions() > 1) {
      logs.read(0, Long.MAX_VALUE, new RecordSieve() {
        @Override
        protected void take(StoredRecord record, int bytes) {
          if (record instanceof PartitionLayout layout && layout.version() > latest[0].version()) {
            latest[0] = layout;
          }
        }
      });
    }
    return latest[0];
  }

  private HistoryPage page() throws IOException {
    ChangeFinder finder = new ChangeFinder(query, cursor, lastIndex, limits);
    log.read(partition, query.sinceMs(), finder);
    finder.finish();
    List<FoundChange> found = finder.found();
    FoundChange beyond = finder.beyond;
    HistoryCursor next = null;
    while (!found.isEmpty()) {
      boolean isRest = cursor != null && cursor.compareTo(found.get(0).index(), found.get(0).ordinal()) == 0;
      byte[] fromKey = isRest ? cursor.fromKey() : WHOLE;
      ChangeReplay replay = new ChangeReplay(found, query.values(), fromKey, limits.workBytes());
      log.read(partition, query.sinceMs(), replay);
      if (!replay.isFull) {
        if (replay.changes.size() < found.size() || !replay.snapshots.isEmpty()
            && (finder.snapshots.isEmpty() || !replay.snapshots.get(0).equals(finder.snapshots.get(0)))) {
          throw new LogReplaced();
        }
        next = fill(found, replay.changes, fromKey.length > 0);
        break;
      }
      beyond = found.get(Math.max(1, found.size() / 4));
      found = found.subList(0, Math.max(1, found.size() / 4));
    }
    next = next == null && beyond != null ? cursorAt(beyond, WHOLE) : next;
    return new HistoryPage(changes, finder.beginsMs(), finder.gaps, finder.latestMs,
        Optional.ofNullable(next).map(HistoryCursor::text));
  }

  private HistoryCursor cursorAt(FoundChange change, byte[] fromKey) {
    return new HistoryCursor(change.index(), change.ordinal(), change.stamp().timeMs(), lastIndex, fromKey);
  }

  /** Adds the changes that fit into the page. Returns where the next page begins, or null if all fit. */
  private HistoryCursor fill(List<FoundChange> found, Map<FoundChange, RawChange> replayed, boolean isContinued) {
    long room = limits.pageBytes();
    for (FoundChange change : found) {
      RawChange raw = replayed.get(change);
      if (!changes.isEmpty() && (query.values() ? raw.bytes() : 0) >= room) {
        return cursorAt(change, WHOLE);
      }
      int count = query.values() ? 0 : raw.entries.size();
      for (room -= query.values() ? raw.bytesOfStates() : 0; count < raw.entries.size() && (room > 0 || count == 0);) {
        room -= raw.entries.get(count++).bytes();
      }
      ActorChange shown = shown(change.stamp(), raw, count, isContinued);
      changes.add(shown);
      room -= 2L * PastActor.AROUND + shown.difference().stream().mapToLong(String::length).sum();
      byte[] rest = count < raw.entries.size() ? raw.entries.get(count).key() : raw.restFrom;
      if (rest != null && query.values()) {
        return cursorAt(change, rest);
      }
    }
    return null;
  }

  private ActorChange shown(TurnStamp stamp, RawChange raw, int entryCount, boolean isContinued) {
    Optional<PastValue> before = PastActor.shownState(raw.before);
    Optional<PastValue> after = PastActor.shownState(raw.after);
    List<EntryChange> entries = raw.entries.subList(0, entryCount).stream()
        .map(entry -> PastActor.shown(entry.key(), entry.before(), entry.after())).toList();
    Differences difference = new Differences().state(before, after);
    raw.turn.cleared.forEach(counted -> difference.cleared(counted.name(), counted.size()));
    entries.stream().filter(entry -> entry.after().isPresent()
        || raw.turn.cleared.stream().noneMatch(counted -> counted.name().equals(entry.name())))
        .forEach(difference::entry);
    long unseen = raw.turn.untracked + raw.entries.subList(entryCount, raw.entries.size()).stream()
        .filter(entry -> entry.after().length > 0 || raw.turn.cleared.isEmpty()).count();
    boolean values = query.values();
    return new ActorChange(raw.actor, stamp.timeMs(), EDITS.getOrDefault(stamp.operation(), stamp.operation()),
        callerOf(stamp, raw.outcome), raw.number, isContinued ? List.of() : difference.lines(unseen),
        before.filter(any -> values), after.filter(any -> values), values ? entries : List.of(), isContinued);
  }

  /** @param outcome see {@link PastActor#outcomeIn} */
  private static ChangeCaller callerOf(TurnStamp stamp, String outcome) {
    Author author = stamp.author();
    String client = (author.name().isEmpty() ? "a client" : author.name())
        + (author.user().isEmpty() ? "" : " (user " + author.user() + ")");
    if (EDITS.containsKey(stamp.operation())) {
      boolean isMigration = stamp.operation().equals(StateCalls.MIGRATE);
      return new ChangeCaller(isMigration ? "migration" : "operator", author.user(), author.name(),
          (isMigration ? "a migration, " : "an operator, ") + client);
    }
    String text = switch (author.kind()) {
      case CLIENT -> client;
      case ACTOR -> "actor " + author.name();
      case OUTCOME -> "its " + (outcome == null ? "task or request" : outcome);
      case TASK -> "its task";
      case REMINDER -> "its reminder " + author.name();
      case REFUSAL -> "a refusal";
      case UNKNOWN -> "an unknown caller";
    };
    return new ChangeCaller(author.kind() == Author.AuthorKind.OUTCOME && outcome != null ? outcome
        : author.kind().name().toLowerCase(Locale.ROOT), author.user(), author.name(), text);
  }
}
