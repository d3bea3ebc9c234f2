package io.holdfast.actor.history;

import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TurnStamp;
import io.holdfast.model.call.Author;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.ChangeCaller;
import io.holdfast.overview.ChangeTransaction;
import io.holdfast.overview.EntryChange;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.PastTurn.KeyChange;
import io.holdfast.overview.PastTurn.ReminderChange;
import io.holdfast.overview.PastTurn.TurnEvent;
import io.holdfast.overview.PastTurn.TurnEventKind;
import io.holdfast.overview.PastValue;
import io.holdfast.value.Weight;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Collects what one record does while it is replayed, and makes the {@link PastTurn}s that show it. */
final class ShownTurn {
  /** The calls by which the host edits an actor, and the host's operations that users know them as. */
  private static final Map<String, String> EDITS = Map.of(StateCalls.MEND, "mend_state", StateCalls.MEND_ENTRY,
      "mend_entry", StateCalls.MIGRATE, "migrate_actor", StateCalls.REVERT, "revert_actor", StateCalls.FREE_KEYS,
      "free_keys");
  /** In the scratch map: what each item was before the turn. A turn may clear millions. */
  private static final String BEFORE = "before ";

  final PastActor actor;
  final List<EntriesCounted> cleared = new ArrayList<>();
  final List<KeyChange> keys = new ArrayList<>();
  /** The numbers of its plain messages. */
  final Set<Long> sent = new LinkedHashSet<>();
  /** The {@link PastOutbox.AwaitedCall#kind} whose continuation it is. */
  String continued = "";

  private final HistoryScan scan;
  private final StoredRecord record;
  private final TurnStamp stamp;
  private final Optional<ChangeTransaction> transaction;
  private final boolean changesData;
  private final byte[] stateBefore;
  private final long from;
  private final Set<TurnEvent> events = new LinkedHashSet<>();
  private long entriesWritten;

  private HistoryCursor place; // this and the rest: of the piece that is being filled
  private List<EntryChange> entries = new ArrayList<>();
  private List<ReminderChange> reminders = new ArrayList<>();
  private long bytes;

  ShownTurn(HistoryScan scan, PastActor actor, StoredRecord record, HistoryCursor place,
      Optional<ChangeTransaction> transaction) {
    this.transaction = transaction;
    this.scan = scan;
    this.actor = actor;
    this.record = record;
    this.place = scan.cursor != null && scan.cursor.compareTo(place.index(), place.ordinal()) == 0
        ? place.from(scan.cursor.fromKey()) : place;
    stamp = Objects.requireNonNullElse(RawFacts.stampOf(record), new TurnStamp(place.timeMs(), "", Author.UNKNOWN))
        .unmarked();
    changesData = RawFacts.changesData(record);
    stateBefore = changesData ? actor.state() : null;
    from = actor.position();
  }

  /** As users know it. */
  static String operationOf(TurnStamp stamp) {
    String operation = stamp.unmarked().operation();
    return EDITS.getOrDefault(operation, operation);
  }

  /** Whether the actor's code has run. Otherwise the host has only noted something. */
  boolean isOfCode() {
    return !stamp.operation().isEmpty();
  }

  void note(TurnEvent event) {
    if (scan.showsAll) {
      events.add(event);
    }
  }

  /** Returns whether it shows this entry, which the turn writes. */
  boolean takesEntry(String key) {
    if (entriesWritten++ >= scan.mostEntriesOfChange()) {
      scan.scratch.set(BEFORE + key, null); // the turn may have cleared it first
      return false;
    }
    return true;
  }

  /** Takes null for an item that was not there. */
  void itemWas(String key, byte[] before) {
    if (scan.scratch.get(BEFORE + key) == null) {
      scan.scratch.set(BEFORE + key, before == null ? EntryBytes.REMOVED : before);
    }
  }

  /** Call this when the record is replayed. */
  void giveTo(Consumer<TurnPiece> taker) {
    sent.forEach(number -> actor.outbox.note(number, ActorPart.MESSAGES, TurnEventKind.SENT, this));
    // So that a later revert knows that this one has restored an entry, even if its class made the same of it.
    boolean showsRewritten = scan.showsAll && stamp.operation().equals(StateCalls.REVERT);
    scan.scratch.drain(BEFORE, (key, stored) -> {
      byte[] before = stored.length == 0 ? null : stored;
      byte[] after = actor.takeItem(key);
      if (Arrays.equals(before, after) && !(showsRewritten && after != null && !key.startsWith(PastActor.REMINDER))
          || key.compareTo(place.fromKey()) < 0
          || after == null && !scan.query.values() && isCleared(key)) {
        return;
      } else if (bytes >= scan.limits.pageBytes()) {
        taker.accept(piece(true));
        place = place.from(key);
      }
      boolean isReminder = key.startsWith(PastActor.REMINDER);
      bytes += isReminder || scan.query.values() ? ScratchMap.AROUND + key.length() + length(before) + length(after)
          : 0;
      if (isReminder) {
        reminders.add(RawFacts.reminder(before, after));
      } else {
        entries.add(RawFacts.entry(key, before, after));
      }
    });
    taker.accept(piece(false));
  }

  private boolean isCleared(String key) {
    return cleared.stream().anyMatch(counted -> key.startsWith(RawFacts.keyOf(counted.name(), null)));
  }

  private static long length(byte[] value) {
    return value == null ? 0 : value.length;
  }

  private TurnPiece piece(boolean hasMore) {
    boolean isFirst = place.fromKey().isEmpty();
    boolean values = scan.query.values();
    byte[] stateAfter = changesData ? actor.state() : null;
    Optional<PastValue> before = RawFacts.state(stateBefore);
    Optional<PastValue> after = stateAfter == stateBefore ? before : RawFacts.state(stateAfter);
    List<String> lines = isFirst ? difference(before, after, hasMore) : List.of();
    ActorChange change = new ActorChange(actor.name, stamp.timeMs(), operationOf(stamp), caller(), number(), lines,
        before.filter(any -> values), after.filter(any -> values), values ? entries : List.of(), !isFirst,
        transaction);
    long size = bytes + (values ? length(stateBefore) + length(stateAfter) : 0) + String.join("", lines).length()
        + transaction.map(its -> String.join("", its.partners()).length()).orElse(0)
        + ScratchMap.AROUND * (3L + events.size() + keys.size()) + events.stream()
            .flatMap(event -> event.outcome().stream()).mapToLong(call -> Weight.of(call.args(), Long.MAX_VALUE)).sum();
    TurnPiece piece = new TurnPiece(place, new PastTurn(change, changesData, place.index(), from, actor.position(),
        reminders, isFirst ? List.copyOf(events) : List.of(), isFirst ? keys : List.of()), size);
    entries = new ArrayList<>();
    reminders = new ArrayList<>();
    bytes = 0;
    return piece;
  }

  private long number() {
    byte[] raise = record instanceof StoredRecord.Turn turn
        ? scan.scratch.get(LogSurvey.raiseOf(turn.incarnation(), turn.firstNumber())) : null;
    long number = actor.number();
    return raise == null || number == 0 ? number : number + EntryBytes.versionOf(raise);
  }

  private List<String> difference(Optional<PastValue> before, Optional<PastValue> after, boolean hasMore) {
    Differences difference = new Differences().state(before, after);
    cleared.forEach(counted -> difference.cleared(counted.name(), counted.size()));
    List<EntryChange> written = entries.stream()
        .filter(entry -> !scan.showsAll || !entry.before().equals(entry.after()))
        .filter(entry -> entry.after().isPresent() || !isCleared(RawFacts.keyOf(entry.name(), null))).toList();
    written.forEach(difference::entry);
    return difference.lines(Math.max(0, entriesWritten - (hasMore ? written.size() : scan.mostEntriesOfChange())));
  }

  private ChangeCaller caller() {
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
      case OUTCOME -> "its " + (continued.isEmpty() ? "task or request" : continued);
      case TASK -> "its task";
      case REMINDER -> "its reminder " + author.name();
      case REFUSAL -> "a refusal";
      case UNKNOWN -> "an unknown caller";
    };
    return new ChangeCaller(continued.isEmpty() ? author.kind().name().toLowerCase(Locale.ROOT) : continued,
        author.user(), author.name(), text);
  }
}
