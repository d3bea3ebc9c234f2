package io.holdfast.undo;

import io.holdfast.actor.code.Effects;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.PastTurn.KeyChange;
import io.holdfast.overview.PastTurn.PastReminder;
import io.holdfast.overview.PastTurn.ReminderChange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The reminders become what they were, except that none runs a second time. One that has run since gives way to its
 * successor: its next period, or the next reminder for the same operation.
 */
final class ReminderUndo implements PartUndo {
  private final String actor;
  private final SeenCancellations cancellations;
  private final RevertChoice choice;
  private final LongSupplier clock;
  private final Map<String, FollowedReminder> reminders = new TreeMap<>();
  /** By operation: the name of a reminder that has run, and has no successor yet. */
  private final Map<String, String> unfollowed = new HashMap<>();
  private final Set<String> shortfalls = new LinkedHashSet<>();

  private static final class FollowedReminder {
    private final String name;
    private Optional<PastReminder> wanted;
    private Optional<PastReminder> now;
    /** Of the change that has set the present one. */
    private boolean isOfFault;
    private String keyOfCause;
    /** The operations that have run since it is missing, if their changes stay. */
    private final Set<String> missedBy = new TreeSet<>();

    FollowedReminder(ReminderChange first) {
      name = first.name();
      wanted = first.before();
      now = first.before();
    }
  }

  /** @param clock the cluster's */
  ReminderUndo(String actor, SeenCancellations cancellations, RevertChoice choice, LongSupplier clock) {
    this.actor = actor;
    this.cancellations = cancellations;
    this.choice = choice;
    this.clock = clock;
  }

  static boolean isRunOf(ReminderChange change, PastTurn turn) {
    return turn.change().by().kind().equals("reminder") && turn.change().by().name().equals(change.name());
  }

  /** Whether the turn has run an operation of the actor's class. */
  private static boolean isOfClass(PastTurn turn) {
    String by = turn.change().by().kind();
    return !turn.change().operation().isEmpty() && !by.equals("operator") && !by.equals("migration");
  }

  /** Takes any turn that is not faulty, also of an actor that is not chosen. */
  static void learn(PastTurn turn, SeenCancellations cancellations) {
    if (isOfClass(turn) && !RevertChoice.deletes(turn)) {
      turn.reminders().stream().filter(change -> change.after().isEmpty() && !isRunOf(change, turn))
          .flatMap(change -> change.before().stream())
          .forEach(gone -> cancellations.add(turn.change().actor(), turn.change().operation(), gone));
    }
  }

  /** The log does not name a reminder that has failed. Version 0.5 did not name one that changed no state either. */
  private boolean mayBeRun(ReminderChange change, PastTurn turn) {
    boolean isUnnamed = turn.change().operation().isEmpty();
    return change.before().filter(due -> isRunOf(change, turn) || isUnnamed && due.atMs() <= clock.getAsLong()
        || turn.change().by().kind().equals("refusal") && due.atMs() <= turn.change().timeMs()).isPresent();
  }

  @Override
  public void add(TurnFate fate) {
    if (!choice.isWhole() && isOfClass(fate.turn)) {
      reminders.values().stream().filter(each -> each.now.isEmpty())
          .forEach(each -> each.missedBy.add(fate.turn.change().operation()));
    }
    List<ReminderChange> changes = new ArrayList<>();
    for (ReminderChange change : fate.turn.reminders()) {
      boolean isRun = mayBeRun(change, fate.turn);
      boolean isChosen = choice.coversReminder(change.name());
      boolean isFollowed = reminders.containsKey(change.name());
      if (isRun && !fate.isFaulty ? isChosen && (fate.begins || isFollowed) : fate.undoes(isChosen, isFollowed)) {
        reminders.putIfAbsent(change.name(), new FollowedReminder(change));
        changes.add(change);
      }
      if (isRun) {
        ran(change, fate);
      }
    }
    changes.forEach(change -> set(reminders.get(change.name()), change.after(), fate));
  }

  private void ran(ReminderChange change, TurnFate fate) {
    PastReminder run = change.before().orElseThrow();
    FollowedReminder own = reminders.get(change.name());
    FollowedReminder earlier = own == null ? null : earlierOf(own, run);
    if (own != null) {
      fate.keyOfCause = own.keyOfCause;
      fate.followsFault = earlier == null && own.isOfFault;
    }
    if (earlier == null || choice.rerun()) {
      return;
    }
    PastReminder due = earlier.wanted.orElseThrow();
    boolean repeats = change.after().filter(next -> run.everyMs() > 0 && (next.atMs() - run.atMs()) % run.everyMs() == 0
        && next.equals(new PastReminder(next.atMs(), run.everyMs(), run.op(), run.args()))).isPresent();
    if (due.everyMs() == 0) {
      unfollowed.put(due.op(), earlier.name);
      earlier.wanted = Optional.empty();
    } else if (repeats ? due.equals(run) : run.everyMs() > 0 && !choice.isWhole() && !fate.isFaulty) {
      earlier.wanted = change.after(); // its next period, or what a run that stays has made of it
    } else {
      earlier.wanted = Optional.of(Effects.next(new ReminderSet(earlier.name, due.atMs(), due.everyMs(), due.op(),
          due.args()), Math.max(due.atMs(), fate.turn.change().timeMs())).toPast());
    }
    if (choice.isWhole() ? fate.turn.changesData() || !repeats : fate.undoesSome && due.everyMs() == 0) {
      shortfalls.add("its reminder " + earlier.name + (isRunOf(change, fate.turn) ? " has run" : " may have run")
          + " since, and does not run again for the earlier state; --rerun repeats it");
    }
  }

  /** Returns the reminder of the earlier state whose work this run has done, or null. It may have had another name. */
  private FollowedReminder earlierOf(FollowedReminder own, PastReminder run) {
    return own.wanted.filter(due -> due.op().equals(run.op())).isPresent() ? own
        : reminders.values().stream().filter(each -> each.now.isEmpty() && each.wanted
            .filter(due -> due.op().equals(run.op()) && due.args().equals(run.args())).isPresent()).findFirst()
            .orElse(null);
  }

  private void set(FollowedReminder reminder, Optional<PastReminder> now, TurnFate fate) {
    reminder.now = now;
    reminder.missedBy.clear();
    reminder.isOfFault = fate.isFaulty || fate.followsFault;
    reminder.keyOfCause = fate.turn.keys().stream().filter(KeyChange::isOwn).map(KeyChange::id).findAny()
        .orElse(fate.keyOfCause);
    String before = now.map(set -> unfollowed.get(set.op())).orElse(null);
    if (before != null && reminder.wanted.isEmpty() && !fate.isRevert()
        && (before.equals(reminder.name) || !fate.turn.change().by().kind().equals("client"))) {
      unfollowed.remove(now.get().op());
      reminder.wanted = now;
    } else if (now.isEmpty() && reminder.wanted.isEmpty()) {
      reminders.remove(reminder.name); // an actor may use a new name each time
    }
  }

  private Stream<ReminderChange> differing() {
    return reminders.values().stream().filter(each -> !each.now.equals(each.wanted))
        .map(each -> new ReminderChange(each.name, each.now, each.wanted));
  }

  @Override
  public boolean differs() {
    return differing().findAny().isPresent();
  }

  @Override
  public List<String> difference() {
    return TurnText.few(differing().map(TurnText::of));
  }

  @Override
  public Stream<String> shortfalls() {
    return Stream.concat(shortfalls.stream(), wanted().flatMap(each -> each.missedBy.stream()
        .filter(operation -> cancellations.has(actor, operation, each.wanted.orElseThrow()))
        .map(operation -> "its reminder " + each.name + " comes back, although " + operation + " has run since, which "
            + "has cancelled such reminders in other calls")));
  }

  /** The operations that have run without a reminder that comes back. */
  Stream<String> missedBy() {
    return wanted().flatMap(each -> each.missedBy.stream());
  }

  private Stream<FollowedReminder> wanted() {
    return reminders.values().stream().filter(each -> each.wanted.isPresent());
  }

  @Override
  public void writeTo(UndoTurns turns) {
    differing().sorted(Comparator.comparing(change -> change.after().isPresent())).forEach(turns::reminder);
  }
}
