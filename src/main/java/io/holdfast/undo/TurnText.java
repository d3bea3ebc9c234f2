package io.holdfast.undo;

import io.holdfast.actor.history.Differences;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.Ages;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.PastTurn.KeyChange;
import io.holdfast.overview.PastTurn.KeyStatus;
import io.holdfast.overview.PastTurn.ReminderChange;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Words for what turns have done. */
@ApiStatus.Internal
public final class TurnText {
  private static final int MOST_LINES = 10;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private TurnText() {
  }

  /** In UTC, and exact enough to be passed to {@code revert}. */
  public static String time(long ms) {
    return TIME.format(Instant.ofEpochMilli(ms));
  }

  /** False for the host's own notes, such as the end of a message or the expiry of keys. */
  public static boolean isNotable(PastTurn turn) {
    return !turn.change().operation().isEmpty() || !turn.reminders().isEmpty();
  }

  /** Returns the change without its values, and with all parts in its difference. */
  public static ActorChange described(PastTurn turn) {
    List<String> lines = new ArrayList<>(turn.change().difference());
    lines.addAll(few(turn.reminders().stream().map(each -> ReminderUndo.isRunOf(each, turn) ? "reminder "
        + each.name() + " ran" + each.after().map(next -> ", next " + time(next.atMs())).orElse("") : of(each))));
    lines.addAll(few(turn.events().stream().map(event -> switch (event.kind()) {
      case SENT -> event.part() == ActorPart.TASKS ? "started " : "sent ";
      case CONTINUED -> "got the outcome of ";
      case DROPPED -> "dropped ";
    } + event.subject()).distinct()));
    if (turn.keys().stream().anyMatch(KeyChange::isOwn)) {
      lines.add("with an idempotency key");
    }
    lines.addAll(ofKeys(turn.keys().stream().filter(key -> !key.isOwn()).map(KeyChange::status).toList()));
    turn.change().transaction().ifPresent(its -> lines.add("together with " + some(its.partners(), its.objects() - 1)));
    return brief(turn.change(), lines);
  }

  /** Names some of so many objects. */
  static String some(List<String> names, int count) {
    int shown = Math.min(MOST_LINES, names.size());
    return String.join(", ", names.subList(0, shown)) + (shown >= count ? "" : (shown == 0 ? "" : " and ")
        + Differences.counted(count - shown, "other object", "other objects"));
  }

  static ActorChange brief(ActorChange change, List<String> difference) {
    return new ActorChange(change.actor(), change.timeMs(), change.operation(), change.by(), change.number(),
        difference, Optional.empty(), Optional.empty(), List.of(), change.continued(), change.transaction());
  }

  static String of(ReminderChange change) {
    return "reminder " + change.name() + change.after().map(set -> " set to call " + set.op() + " at "
        + time(set.atMs()) + (set.everyMs() == 0 ? "" : ", every " + Ages.text(set.everyMs()))).orElse(" cancelled");
  }

  static List<String> ofKeys(Collection<KeyStatus> statuses) {
    return Stream.of(KeyStatus.values()).filter(statuses::contains).map(status ->
        Differences.counted(Collections.frequency(statuses, status), "key ", "keys ") + switch (status) {
          case FREE -> "freed";
          case UNDONE -> "marked as undone";
          case DONE, FAILED -> "answered again";
        }).toList();
  }

  static List<String> few(Stream<String> lines) {
    List<String> all = lines.toList();
    return all.size() <= MOST_LINES ? all
        : Stream.concat(all.stream().limit(MOST_LINES), Stream.of("and " + (all.size() - MOST_LINES) + " more"))
            .toList();
  }
}
