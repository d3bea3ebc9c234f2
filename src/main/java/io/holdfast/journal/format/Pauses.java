package io.holdfast.journal.format;

import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * All that operators have paused in a cluster. Each partition stores a copy, so a new leader knows it before it runs
 * anything, and without asking another partition.
 *
 * @param revision the record with the highest revision holds. It follows the wall clock, so that a log which has lost
 *     its end does not use a revision twice
 * @param names the oldest first
 */
@ApiStatus.Internal
public record Pauses(long revision, List<PausedName> names) implements JournalRecord, StoredRecord {
  /** The name that covers all reminders, tasks and schedules. */
  public static final String ALL = "all";
  /** The limit of names. {@link #ALL} does not count, so it is never refused. */
  public static final int MOST = 100;
  /** Of a cluster that has never been paused. No log contains it. */
  public static final Pauses NONE = new Pauses(0, List.of());

  /** {@link #ALL}, {@code TYPE/} or the name of tasks, with the time at which it was paused. */
  public record PausedName(String name, long wallMs) {
  }

  public boolean has(String name) {
    return !names.isEmpty() && names.stream().anyMatch(each -> each.name.equals(name));
  }

  /** Returns true if the reminders and tasks of this type of actors are paused. */
  public boolean coverType(String type) {
    return !names.isEmpty() && (has(ALL) || has(type + "/"));
  }

  public boolean areTooMany() {
    return names.size() > (has(ALL) ? MOST + 1 : MOST);
  }

  /** Returns the next revision. A name that is paused already keeps its time. */
  public Pauses with(String name, boolean isPaused, long wallMs) {
    Stream<PausedName> kept = names.stream().filter(each -> isPaused || !each.name.equals(name));
    Stream<PausedName> added = isPaused && !has(name) ? Stream.of(new PausedName(name, wallMs)) : Stream.empty();
    return new Pauses(Math.max(revision + 1, wallMs), Stream.concat(kept, added).toList());
  }

  /** Returns the record that holds, of this and another. */
  public Pauses orLater(Pauses other) {
    return other.revision > revision ? other : this;
  }
}
