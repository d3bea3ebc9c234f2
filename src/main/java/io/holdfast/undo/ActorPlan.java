package io.holdfast.undo;

import io.holdfast.actor.history.Differences;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ActorPart;
import io.holdfast.overview.ActorUndo;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.PastValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** What a revert does to one actor. It takes the actor's turns in their order, also those that come later. */
@ApiStatus.Internal
public final class ActorPlan {
  public final String actor;

  final int partition;
  /** Of its latest known turn. */
  long number;
  long position;
  long timeMs;
  long index = PastTurn.UNKNOWN;
  /** Whether turns are missing after the known ones. */
  boolean isBehind;
  boolean missesFault;
  /** Whether an earlier revert has undone its faulty changes. */
  boolean wasRepaired;
  /** How many reverts have made it what this plan wants. */
  int repairs;
  /** Whether the host has refused its position, although the log has no further turn of it. */
  boolean hasUnknownTurns;
  /** Its changes in transactions, of which it takes back some or all. */
  final List<RevertGroup.Share> shares = new ArrayList<>();
  /** The ids of the transactions in which an earlier revert has undone its change. */
  final Set<String> repairedShares = new HashSet<>();

  private final RevertChoice choice;
  private final RunningForms forms;
  private final SeenCancellations cancellations;
  private final LongSupplier clock;
  private final Map<ActorPart, PartUndo> parts = new EnumMap<>(ActorPart.class); // empty until something goes back
  private final List<ActorChange> undone = new ArrayList<>();
  private final List<ActorChange> lost = new ArrayList<>();
  private final Set<String> shortfalls = new LinkedHashSet<>();
  private long readIndex = PastTurn.UNKNOWN;
  private FormerLife formerLife; // null unless a deletion is not undone
  private boolean hasUndone;
  private boolean hasFault;
  private boolean hasFaultyData;
  private boolean losesGoodChange;
  private boolean isDeleted;

  /** The actor's state, and what the plan had lost, just before a deletion. */
  private record FormerLife(PastValue state, int lost, boolean losesGoodChange) {
  }

  /** @param clock the cluster's */
  ActorPlan(PastTurn first, int partition, RevertChoice choice, RunningForms forms, SeenCancellations cancellations,
      LongSupplier clock) {
    actor = first.change().actor();
    position = first.from();
    this.partition = partition;
    this.choice = choice;
    this.forms = forms;
    this.cancellations = cancellations;
    this.clock = clock;
  }

  private PartUndo undoOf(ActorPart part) {
    return switch (part) {
      case STATE -> choice.isWhole() ? new StateUndo(forms) : new FieldsUndo(forms, choice.beforeFirst());
      case ENTRIES -> new EntriesUndo(choice);
      case REMINDERS -> new ReminderUndo(actor, cancellations, choice, clock);
      case MESSAGES, TASKS, FAILED_MESSAGES -> new OutboxUndo(part, choice);
      case ANSWERS -> new KeyUndo(clock);
    };
  }

  // ---------------------------------------------------------------- its turns

  /** Another reading of a log begins, which may repeat turns. */
  void beginReading() {
    readIndex = index;
  }

  /** @param mayBeErased whether the host's log has lost the turn, as it does in an erasure */
  void add(PastTurn turn, boolean mayBeErased) {
    boolean isFaulty = choice.isFaulty(turn);
    if (turn.index() <= readIndex) {
      return;
    } else if (isBehind || turn.from() != position) {
      isBehind = true;
      missesFault |= isFaulty && turn.changesData() && turn.change().timeMs() > timeMs;
      return;
    }
    number = turn.change().number();
    position = turn.to();
    timeMs = turn.change().timeMs();
    index = turn.index();
    if (parts.isEmpty() && (!choice.beforeFirst() || isFaulty && (turn.changesData() || !turn.reminders().isEmpty()))) {
      Stream.of(ActorPart.values()).forEach(part -> parts.put(part, undoOf(part)));
    }
    PartUndo.TurnFate fate = new PartUndo.TurnFate(turn, choice);
    parts.values().forEach(part -> part.add(fate));
    if (turn.changesData()) {
      followDeletion(fate);
    }
    if (!parts.isEmpty() && (choice.isWhole() || fate.undoesSome)) {
      turn.change().transaction().ifPresent(its ->
          shares.add(new RevertGroup.Share(this, its, turn.change().timeMs(), fate.isUndone())));
    }
    boolean isRepair = fate.isRevert() && hasFault
        && parts.values().stream().noneMatch(PartUndo::differsAfterRevert);
    repairs += isRepair ? 1 : 0;
    if (isRepair && !choice.isReset() && !choice.changedBy().contains(turn.change().operation())) {
      beginAnew();
    } else if (fate.undoesSome) {
      note(fate, mayBeErased);
    }
  }

  /** Single parts of its former life do not fit an actor that a call has made anew. */
  private void followDeletion(PartUndo.TurnFate fate) {
    ActorChange change = fate.turn.change();
    if (RevertChoice.deletes(fate.turn) && formerLife == null && !choice.isWhole() && (fate.undoesSome || hasUndone)) {
      formerLife = new FormerLife(change.before().orElseThrow(), lost.size(), losesGoodChange);
    } else if (formerLife != null && fate.isRevert() && change.after()
        .filter(now -> isDeleted || forms.of(actor, now).equals(forms.of(actor, formerLife.state))).isPresent()) {
      lost.subList(formerLife.lost, lost.size()).clear(); // that revert has undone them
      losesGoodChange = formerLife.losesGoodChange;
      formerLife = null;
    }
    isDeleted = change.after().isEmpty();
  }

  private void beginAnew() {
    formerLife = null;
    hasUndone = false;
    shares.stream().filter(RevertGroup.Share::isWhole).forEach(share -> repairedShares.add(share.transaction().id()));
    Stream.of(parts.values(), undone, lost, shortfalls, shares).forEach(Collection::clear);
    wasRepaired = true;
    hasFault = false;
    hasFaultyData = false;
    losesGoodChange = false;
  }

  private void note(PartUndo.TurnFate fate, boolean mayBeErased) {
    PastTurn turn = fate.turn;
    ActorChange change = turn.change();
    String by = change.by().kind();
    hasUndone = true;
    hasFault |= fate.isFaulty;
    hasFaultyData |= fate.isFaulty && turn.changesData();
    losesGoodChange |= !fate.isFaulty && !fate.followsFault && !fate.isRevert() && !by.equals("migration");
    boolean isListed = turn.changesData() || !change.operation().isEmpty() && !by.equals("reminder");
    if (isListed && (choice.isWhole() || fate.isFaulty || !fate.isRevert())) {
      (fate.isFaulty && choice.narrows() ? undone : lost)
          .add(turn.changesData() ? TurnText.brief(change, change.difference()) : TurnText.described(turn));
    }
    boolean isNamed = fate.isFaulty && !choice.changedBy().isEmpty();
    if (mayBeErased && !isNamed && !fate.isRevert() && (by.equals("operator") || RevertChoice.deletes(turn))) {
      shortfalls.add(change.operation() + " by " + change.by().text() + " has "
          + (RevertChoice.deletes(turn) ? "deleted" : "edited") + " it, and the host's log no longer has that: if it "
          + "was erased, the revert brings erased data back");
    }
  }

  void fallsShort(String why) {
    shortfalls.add(why);
  }

  // ---------------------------------------------------------------- what follows from them

  private boolean dataDiffers() {
    return parts.get(ActorPart.STATE).differs() || parts.get(ActorPart.ENTRIES).differs();
  }

  /** A reset chooses its actors by their data, so a faulty reminder alone makes no state go back. */
  boolean hasOnlyFaultyReminders() {
    return choice.isReset() && hasFault && !hasFaultyData && dataDiffers();
  }

  boolean isChosen() {
    return hasFault && !hasOnlyFaultyReminders();
  }

  boolean isNeeded() {
    return isChosen() && differs();
  }

  boolean differs() {
    return parts.values().stream().anyMatch(PartUndo::differs);
  }

  /** Why it is left out, although it is needed. */
  Optional<String> refusal() {
    if (isDeleted && !choice.isWhole()) {
      return Optional.of("it is deleted; to bring it back, revert it with --deleted and without --only");
    }
    Stream<String> losses = !losesGoodChange ? Stream.empty() : Stream.of("it would lose "
        + (lost.isEmpty() ? "a change that is not faulty" : Differences.counted(lost.size(), "later change by ",
            "later changes by ") + String.join(", ", lost.stream().map(ActorChange::operation).distinct().toList())));
    return parts.values().stream().flatMap(part -> part.refusal().stream()).findFirst().or(() ->
        Stream.concat(losses, shortfalls().stream()).filter(any -> choice.safe())
            .reduce((one, other) -> one + "; " + other).map(why -> why + "; --force reverts it anyway"));
  }

  public List<String> difference() {
    return parts.values().stream().flatMap(part -> part.difference().stream()).toList();
  }

  /** Why the actor will not be whole; empty if it will. */
  public List<String> shortfalls() {
    Stream<String> ofLife = Stream.ofNullable(formerLife).map(any -> "it was deleted, and a later call has made it "
        + "anew, so its other parts have begun again; revert it with --deleted and without --only");
    return TurnText.few(Stream.of(ofLife, shortfalls.stream(), parts.values().stream().flatMap(PartUndo::shortfalls))
        .flatMap(each -> each));
  }

  /** The operations that have run without a reminder that comes back, and so could not cancel it. */
  Stream<String> missedReminders() {
    return ((ReminderUndo) parts.get(ActorPart.REMINDERS)).missedBy();
  }

  /** The faulty changes that the operator has named, without their values. */
  public List<ActorChange> undone() {
    return List.copyOf(undone);
  }

  /** The other changes that go with them. */
  public List<ActorChange> lost() {
    return List.copyOf(lost);
  }

  /**
   * Unknown turns that have left the state alone do not matter, unless one may have run a reminder. Then it must have
   * been the removal of an actor that had nothing, whose position is 0.
   */
  private Optional<Long> expectedPosition() {
    return !hasUnknownTurns ? Optional.of(position)
        : Optional.of(0L).filter(none -> parts.get(ActorPart.REMINDERS).differs());
  }

  public List<ActorUndo> turns() {
    UndoTurns turns = new UndoTurns(number, expectedPosition());
    parts.values().forEach(part -> part.writeTo(turns));
    return turns.finish();
  }
}
