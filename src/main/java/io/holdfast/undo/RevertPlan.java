package io.holdfast.undo;

import io.holdfast.actor.history.HistoryLimits;
import io.holdfast.actor.history.ScratchMap;
import io.holdfast.archive.Archive;
import io.holdfast.archive.ArchivedEntries;
import io.holdfast.archive.RoundName;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.HostOperations;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Wait;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.TurnPage;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** Reads the history for a revert, from the host's logs and from an archive, and plans each actor. Blocks. */
@ApiStatus.Internal
public final class RevertPlan {
  /** Why an actor is skipped. */
  public static final String AFTER_ARCHIVE = "it has changed since the end of the archive";

  private static final long LONGEST_WAIT_MS = 300_000;
  private static final long SPARE_MS = 5_000;

  /** The reasons, by the names of the actors. */
  public final Map<String, String> skipped = new ConcurrentSkipListMap<>();

  /** The actors that go back together. */
  final List<RevertGroup> groups = new ArrayList<>();
  final HostOperations host;
  final HostRetries retries;
  final RevertChoice choice;
  final LongSupplier clock;
  final Consumer<String> notes;

  private final RunningForms forms;
  private final SeenCancellations cancellations = new SeenCancellations();
  private final Map<String, ActorPlan> plans = new TreeMap<>();
  private final Set<String> operations = new TreeSet<>();
  private final List<PastTurn> pieces = new ArrayList<>(); // of the latest turn
  private int partitionOfPieces;
  /** By partition: a page without its turns, if the host's log does not reach back to the time. */
  private final Map<Integer, TurnPage> shortLogs = new HashMap<>();

  /** Lists the archive anew. */
  public interface ArchiveOpener {
    Archive open() throws IOException;
  }

  /**
   * Throws if the class lacks a chosen field.
   *
   * @param clock the cluster's
   * @param notes takes sentences for the operator
   */
  public RevertPlan(HostOperations host, HostRetries retries, RevertChoice choice, LongSupplier clock,
      Consumer<String> notes) {
    this.host = host;
    this.retries = retries;
    this.choice = choice;
    this.clock = clock;
    this.notes = notes;
    forms = new RunningForms(host, retries, choice);
  }

  /**
   * Returns the actors that would change, by their names.
   *
   * @param opener null if there is no archive
   */
  public List<ActorPlan> make(ArchiveOpener opener) throws IOException {
    HostHistory logs = new HostHistory(host, retries);
    if (opener == null) {
      logs.read(wanted(choice.actors(), choice.timeMs()), this::take);
      endTurn();
      requireComplete(logs);
    } else {
      try (ScratchMap later = new ScratchMap(HistoryLimits.ofCommand(Runtime.getRuntime().maxMemory()))) {
        join(logs, opener, later);
      }
    }
    tellOfUnchosen();
    plans.values().stream().filter(plan -> !skipped.containsKey(plan.actor) && plan.isNeeded())
        .forEach(plan -> plan.refusal().ifPresent(why -> skipped.put(plan.actor, why)));
    for (RevertGroup group : RevertGroup.among(plans.values(), skipped.keySet())) {
      Map<ActorPlan, String> refusals = group.refusals();
      refusals.forEach((plan, why) -> skipped.put(plan.actor, why));
      if (refusals.isEmpty()) {
        groups.add(group);
      }
    }
    List<ActorPlan> planned = plans.values().stream()
        .filter(plan -> !skipped.containsKey(plan.actor) && plan.isNeeded()).toList();
    Set<ActorPlan> kept = new HashSet<>(planned);
    groups.forEach(group -> kept.addAll(group.members));
    plans.values().retainAll(kept);
    tellOfMissedReminders();
    return planned;
  }

  /** Reads what these actors have done since their latest known turns. */
  void catchUp(List<ActorPlan> some) {
    some.forEach(ActorPlan::beginReading);
    new HostHistory(host, retries).read(wanted(some.stream().map(plan -> plan.actor).toList(),
        some.stream().mapToLong(plan -> plan.timeMs).min().orElseThrow() - 1), this::take);
    endTurn();
  }

  private static HistorySource.WantedHistory wanted(List<String> actors, long sinceMs) {
    return new HistorySource.WantedHistory(actors, sinceMs, true, true);
  }

  private void requireComplete(HistorySource source) {
    if (!source.isCompleteAfter(choice.timeMs())) {
      throw new BadArguments("nothing was changed, because not all changes after " + TurnText.time(choice.timeMs())
          + " are known. " + String.join(" ", source.knowledge(choice.timeMs())) + " You can also choose a later time");
    }
  }

  private void take(TurnPage page) {
    forms.prepare(page.turns());
    for (PastTurn piece : page.turns()) {
      if (!piece.change().continued()) {
        endTurn();
      }
      pieces.add(piece);
      partitionOfPieces = page.partition();
    }
  }

  private void endTurn() {
    if (!pieces.isEmpty()) {
      PastTurn turn = PastTurn.joined(pieces);
      pieces.clear();
      TurnPage log = shortLogs.get(partitionOfPieces);
      operations.addAll(RevertChoice.operationsOf(turn));
      if (!choice.isFaulty(turn)) {
        ReminderUndo.learn(turn, cancellations);
      }
      plans.computeIfAbsent(turn.change().actor(), first ->
          new ActorPlan(turn, partitionOfPieces, choice, forms, cancellations, clock))
          .add(turn, log != null && !log.covers(turn.change().timeMs() - 1));
    }
  }

  // ---------------------------------------------------------------- an archive, and then the host's logs

  /** The host's logs are read first. They only lose their beginning meanwhile, and the archive only gains. */
  private void join(HostHistory logs, ArchiveOpener opener, ScratchMap later) throws IOException {
    AtomicLong pages = new AtomicLong();
    logs.read(wanted(choice.actors(), choice.timeMs()), page -> {
      later.set(HexFormat.of().toHexDigits(pages.incrementAndGet()), ValueJson.toBytes(JavaValues.toValue(page)));
      if (!page.covers(choice.timeMs())) {
        shortLogs.put(page.partition(), page.with(List.of(), Optional.empty()));
      }
    });
    boolean isJoined;
    try (Archive archive = awaitBackup(opener)) {
      ArchivedEntries past = archive.past();
      isJoined = shortLogs.values().stream().allMatch(log -> reaches(past, log) && log.covers(past.lastMs()));
      if (!shortLogs.isEmpty()) {
        ArchivedHistory archived = ArchivedHistory.of(archive, Long.MAX_VALUE);
        archived.read(wanted(choice.actors(), choice.timeMs()), this::take);
        endTurn();
        requireComplete(archived);
      }
    }
    Map<String, Long> archivedIndexes = new HashMap<>();
    plans.forEach((actor, plan) -> archivedIndexes.put(actor, plan.index));
    plans.values().forEach(ActorPlan::beginReading);
    later.drain("", (key, page) -> take(JavaValues.toJava(ValueJson.fromBytes(page, 0, page.length), TurnPage.class)));
    endTurn();
    if (!isJoined || plans.values().stream().anyMatch(plan -> plan.isBehind)) {
      skipChangedBetween(archivedIndexes);
    }
  }

  private static boolean reaches(ArchivedEntries past, TurnPage log) {
    return past.lastIndex(log.partition()) >= log.firstIndex();
  }

  /** A snapshot may have replaced the log since the last backup. If backups run, the next one closes that gap. */
  private Archive awaitBackup(ArchiveOpener opener) throws IOException {
    long endMs = clock.getAsLong() + LONGEST_WAIT_MS;
    for (boolean isFirst = true; true; isFirst = false) {
      Archive archive = opener.open();
      List<RoundName> all = archive.requireBackups();
      ArchivedEntries past = archive.past();
      long everyMs = past.lastMs() - all.get(Math.max(0, all.size() - 2)).timeMs();
      if (shortLogs.values().stream().allMatch(log -> reaches(past, log)) || all.size() < 2
          || past.lastMs() + everyMs > endMs
          || clock.getAsLong() > Math.min(endMs, past.lastMs() + 2 * everyMs + SPARE_MS)) {
        return archive;
      } else if (isFirst) {
        notes.accept("waiting for the next backup, because the host's log begins after the last one");
      }
      archive.close();
      retries.pause(Math.max(SPARE_MS, everyMs) / 10);
    }
  }

  /** An actor whose turns go on from the archive in the host's log has no gap. For the others, numbers tell it. */
  private void skipChangedBetween(Map<String, Long> archivedIndexes) {
    notes.accept("the host's log does not reach back to the end of the archive, so an actor whose only changes came "
        + "between the two may be missing below");
    HostRetries.forEach(List.copyOf(plans.values()), plan -> {
      Long archived = archivedIndexes.get(plan.actor);
      if (plan.isChosen() && archived == null || plan.missesFault) {
        skipped.put(plan.actor, AFTER_ARCHIVE);
      } else if (plan.isChosen() && plan.index == archived && plan.turns().get(0).position().isPresent()) {
        return retries.read(() -> host.actorState(plan.actor, Optional.empty(), Wait.none()))
            .map(stored -> stored.number() == plan.number ? null : skipped.put(plan.actor, AFTER_ARCHIVE));
      }
      return Future.succeededFuture();
    });
  }

  /** A misspelt name must not look as if nothing had been damaged. */
  private void tellOfUnchosen() {
    operations.remove("");
    if (operations.isEmpty()) {
      notes.accept("no actor with such a name has changed after that time; check the names and the time");
      return;
    }
    choice.changedBy().stream().filter(named -> !operations.contains(named)).forEach(named -> notes.accept("'" + named
        + "' has changed none of these actors after that time; these have: " + String.join(", ", operations)));
    tellOf(plan -> plan.wasRepaired && !plan.isChosen(), "an earlier revert has repaired %s");
    tellOf(ActorPlan::hasOnlyFaultyReminders, "the faulty changes of %s touch only reminders, so they are not chosen; "
        + "revert them with --only 'reminder:*' --before-first");
    if (!choice.isWhole() && plans.values().stream().noneMatch(plan -> plan.isChosen() || plan.wasRepaired)) {
      notes.accept("no faulty change has touched " + String.join(" or ", choice.only()) + "; 'holdfast history --all' "
          + "shows what has changed");
    }
  }

  private void tellOfMissedReminders() {
    plans.values().stream().filter(ActorPlan::isNeeded).flatMap(ActorPlan::missedReminders).distinct().sorted()
        .forEach(operation -> tellOf(plan -> plan.isNeeded() && plan.missedReminders().anyMatch(operation::equals),
            "'" + operation.replace("%", "%%")
            + "' has run on %s while a reminder was missing. If it would have cancelled that reminder, leave these "
            + "actors out, or cancel it again afterwards"));
  }

  private void tellOf(Predicate<ActorPlan> which, String sentence) {
    List<String> names = TurnText.few(plans.values().stream().filter(which).map(plan -> plan.actor));
    if (!names.isEmpty()) {
      notes.accept(sentence.formatted(String.join(", ", names)));
    }
  }
}
