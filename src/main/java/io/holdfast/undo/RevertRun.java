package io.holdfast.undo;

import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ActorUndo;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jetbrains.annotations.ApiStatus;

/**
 * Carries out a {@link RevertPlan}. The host refuses the turn of an actor that has changed meanwhile. Then this reads
 * the new turns and tries again, and the next time it lets the actor's calls wait while it does so. A
 * {@link RevertGroup} goes back in one transaction, so the host refuses all of its turns or none. Blocks.
 */
@ApiStatus.Internal
public final class RevertRun {
  /** Why an actor is skipped. */
  public static final String HAS_CHANGED = "it has changed since its history was read";

  private static final int ROUNDS = 5;
  private static final int HELD_AT_ONCE = 500;
  private static final long SHORTEST_HOLD_MS = 5_000;
  private static final long LONGEST_HOLD_MS = 60_000;
  private static final long PROGRESS_EVERY_MS = 2_000;

  /** These three are by the names of the actors. This has the reasons. */
  public final Map<String, String> failed = new ConcurrentSkipListMap<>();
  /** Of those that were reverted: why they are not whole. */
  public final Map<String, List<String>> notWhole = new ConcurrentSkipListMap<>();
  /** Of the same: the changes that are lost, although the plan did not have them yet. */
  public final Map<String, List<ActorChange>> lostMeanwhile = new ConcurrentSkipListMap<>();

  private final RevertPlan plan;
  private final boolean takesUnseenChanges;
  private final Map<ActorPlan, Previewed> shown = new HashMap<>();
  private final Set<ActorPlan> stale = ConcurrentHashMap.newKeySet();
  /** Those of which the first of several turns has run. */
  private final Set<ActorPlan> begun = ConcurrentHashMap.newKeySet();
  /** Those whose turn may have run without an answer, as when a host dies. Their history tells. */
  private final Map<ActorPlan, Runnable> uncertain = new ConcurrentHashMap<>();
  private final Set<ActorPlan> reverted = ConcurrentHashMap.newKeySet();
  private long readingMs;
  private long toldMs;

  private record Previewed(long number, int lost, int repairs) {
  }

  /** @param takesUnseenChanges false if it skips an actor whose data has changed since the plan */
  public RevertRun(RevertPlan plan, boolean takesUnseenChanges) {
    this.plan = plan;
    this.takesUnseenChanges = takesUnseenChanges;
  }

  /** Returns how many actors were reverted. */
  public long apply(List<ActorPlan> actors) {
    actors.forEach(actor -> shown.put(actor, new Previewed(actor.number, actor.lost().size(), actor.repairs)));
    toldMs = plan.clock.getAsLong();
    HostRetries.forEach(actors.stream().filter(actor -> actor.shares.isEmpty()).toList(), this::attempt);
    for (int round = 0; round < ROUNDS; round++) {
      int most = round == 0 ? HistoryQuery.MOST_PATTERNS : HELD_AT_ONCE;
      for (List<ActorPlan> all : actors.stream().filter(stale::contains)
          .collect(Collectors.groupingBy(actor -> actor.partition)).values()) {
        for (int from = 0; from < all.size(); from += most) {
          retry(all.subList(from, Math.min(all.size(), from + most)), round > 0);
        }
      }
    }
    stale.forEach(actor -> giveUp(actor, HAS_CHANGED, plan.skipped));
    applyGroups(plan.groups);
    return reverted.size();
  }

  private void applyGroups(List<RevertGroup> groups) {
    List<RevertGroup> open = groups;
    for (int round = 0; round < ROUNDS && !open.isEmpty(); round++) {
      HostRetries.forEach(open, group -> attempt(plannedOf(group)));
      open = open.stream().filter(group -> group.members.stream().anyMatch(stale::contains)).toList();
      List<ActorPlan> members = open.stream().flatMap(group -> group.members.stream()).toList();
      members.forEach(stale::remove);
      Map<ActorPlan, Long> known = indexesOf(members);
      try {
        members.stream().gather(Gatherers.windowFixed(HistoryQuery.MOST_PATTERNS)).forEach(plan::catchUp);
      } catch (HoldfastException why) {
        open.forEach(group -> giveUp(plannedOf(group), why.getMessage(), failed));
        return;
      }
      open = open.stream().filter(group -> mayTryAgain(group, known)).toList();
    }
    open.forEach(group -> giveUp(plannedOf(group), HAS_CHANGED, plan.skipped));
  }

  private List<ActorPlan> plannedOf(RevertGroup group) {
    return group.members.stream().filter(shown::containsKey).toList();
  }

  private boolean mayTryAgain(RevertGroup group, Map<ActorPlan, Long> known) {
    List<ActorPlan> planned = plannedOf(group);
    if (planned.stream().allMatch(this::hasRunUnanswered)) {
      planned.forEach(actor -> uncertain.remove(actor).run());
    } else if (!group.needed().equals(planned) || !group.refusals().isEmpty()
        || !takesUnseenChanges && planned.stream().anyMatch(actor -> actor.number != shown.get(actor).number)) {
      giveUp(planned, HAS_CHANGED, plan.skipped);
    } else { // if the log does not explain the refusal, the host has removed a deleted member
      boolean isUnexplained = planned.stream()
          .allMatch(actor -> actor.index == known.get(actor) && !uncertain.containsKey(actor));
      planned.forEach(actor -> actor.hasUnknownTurns = isUnexplained && actor.number == 0);
      return true;
    }
    return false;
  }

  private static Map<ActorPlan, Long> indexesOf(List<ActorPlan> actors) {
    return actors.stream().collect(Collectors.toMap(actor -> actor, actor -> actor.index));
  }

  private boolean hasRunUnanswered(ActorPlan actor) {
    return uncertain.containsKey(actor) && actor.repairs > shown.get(actor).repairs;
  }

  private void retry(List<ActorPlan> actors, boolean holds) {
    List<ActorPlan> held = holds ? actors : List.of();
    HostRetries.forEach(held, actor -> hold(actor, Math.min(LONGEST_HOLD_MS, SHORTEST_HOLD_MS + 3 * readingMs)));
    Map<ActorPlan, Long> known = indexesOf(actors);
    actors.forEach(stale::remove);
    long beganMs = plan.clock.getAsLong();
    try {
      plan.catchUp(actors);
    } catch (HoldfastException why) {
      actors.forEach(actor -> giveUp(actor, why.getMessage(), failed));
      HostRetries.forEach(held, actor -> hold(actor, 0));
      return;
    }
    readingMs = Math.max(readingMs, plan.clock.getAsLong() - beganMs);
    HostRetries.forEach(actors, actor -> decideAnew(actor, actor.index != known.get(actor))
        .eventually(() -> holds ? hold(actor, 0) : Future.succeededFuture()));
  }

  /** Only progress depends on it, and it ends by itself. */
  private Future<Void> hold(ActorPlan actor, long ms) {
    return plan.host.holdActor(actor.actor, ms).otherwiseEmpty();
  }

  private Future<?> decideAnew(ActorPlan actor, boolean hasNews) {
    if (hasRunUnanswered(actor)) {
      uncertain.remove(actor).run();
    } else if (!hasNews && actor.hasUnknownTurns
        || !takesUnseenChanges && actor.number != shown.get(actor).number && actor.isNeeded()) {
      giveUp(actor, HAS_CHANGED, plan.skipped);
    } else if (actor.hasOnlyFaultyReminders()) {
      giveUp(actor, "its state has changed meanwhile, and its faulty changes touch only reminders; revert those with "
          + "--only 'reminder:*' --before-first", plan.skipped);
    } else if (!actor.isNeeded()) { // somebody else has made it what the plan wanted
      reverted.add(actor);
    } else if (!actor.shares.isEmpty()) { // a new transaction, whose partners this run has not read
      giveUp(actor, HAS_CHANGED, plan.skipped);
    } else if (actor.refusal().isPresent()) {
      giveUp(actor, actor.refusal().get(), plan.skipped);
    } else {
      actor.hasUnknownTurns = !hasNews && !uncertain.containsKey(actor);
      return attempt(actor);
    }
    return Future.succeededFuture();
  }

  private void tellProgress() {
    if (plan.clock.getAsLong() - toldMs > PROGRESS_EVERY_MS) {
      toldMs = plan.clock.getAsLong();
      plan.notes.accept(reverted.size() + " of " + shown.size() + " actors");
    }
  }

  private Future<?> attempt(List<ActorPlan> together) {
    tellProgress();
    Map<ActorPlan, ActorUndo> turns = together.stream()
        .collect(Collectors.toMap(actor -> actor, actor -> actor.turns().getFirst()));
    return send(turns, plan.host::undoActors)
        .andThen(done -> together.forEach(actor -> note(actor, done.cause()))).otherwiseEmpty();
  }

  private Future<?> attempt(ActorPlan actor) {
    tellProgress();
    List<ActorUndo> turns = actor.turns();
    Future<Long> number = turns.size() == 1 ? send(actor, turns.get(0))
        : hold(actor, LONGEST_HOLD_MS).compose(held -> send(actor, turns.get(0)));
    for (ActorUndo turn : turns.subList(1, turns.size())) {
      number = number.compose(seen -> {
        begun.add(actor);
        return send(actor, turn.after(seen));
      });
    }
    return number.transform(done -> {
      note(actor, done.cause());
      return turns.size() == 1 ? Future.succeededFuture() : hold(actor, 0);
    });
  }

  /** @param failure null for a success */
  private void note(ActorPlan actor, Throwable failure) {
    switch (failure) {
      case null -> successOf(actor).run();
      case Unknown _ -> {
        uncertain.put(actor, successOf(actor));
        stale.add(actor);
      }
      case StaleToken _ -> stale.add(actor);
      default -> giveUp(actor, actor.shares.isEmpty() ? failure.getMessage()
          : "it goes back only with the partners of its transactions: " + failure.getMessage()
              + (failure instanceof TooLarge ? ". To revert less, choose a later time" : ""), failed);
    }
  }

  private Future<Long> send(ActorPlan actor, ActorUndo turn) {
    return send(Map.of(actor, turn), one -> plan.host.undoActor(actor.actor, one.get(actor.actor)));
  }

  /** The permission to revert is enough for all but the calls, so a forced reset may leave those out. */
  private <T> Future<T> send(Map<ActorPlan, ActorUndo> turns, Function<Map<String, ActorUndo>, Future<T>> call) {
    Map<String, ActorUndo> byName = new TreeMap<>();
    turns.forEach((actor, turn) -> byName.put(actor.actor, turn));
    return plan.retries.insist(() -> call.apply(byName).recover(why -> {
      List<ActorPlan> calling = turns.keySet().stream()
          .filter(actor -> byName.get(actor.actor).calledOperations().findAny().isPresent()).toList();
      if (!(why instanceof Denied) || plan.choice.safe() || !plan.choice.isReset() || calling.isEmpty()) {
        return Future.failedFuture(why);
      }
      calling.forEach(actor -> actor.fallsShort("no reminder was set, and no outcome sent: " + why.getMessage()
          + ". A user who may call that can restore the reminders with --only 'reminder:*'"));
      byName.replaceAll((_, turn) -> turn.withoutCalls());
      return call.apply(byName);
    }));
  }

  /** Returns what notes the present plan of the actor as done. */
  private Runnable successOf(ActorPlan actor) {
    List<ActorChange> later = actor.lost().stream().skip(shown.get(actor).lost).toList();
    List<String> shortfalls = actor.shortfalls();
    return () -> {
      reverted.add(actor);
      if (!later.isEmpty()) {
        lostMeanwhile.put(actor.actor, later);
      }
      if (!shortfalls.isEmpty()) {
        notWhole.put(actor.actor, shortfalls);
      }
    };
  }

  private void giveUp(List<ActorPlan> actors, String why, Map<String, String> reasons) {
    actors.forEach(actor -> giveUp(actor, why, reasons));
  }

  private void giveUp(ActorPlan actor, String why, Map<String, String> reasons) {
    String partly = begun.contains(actor) ? "only a part of it is reverted: "
        : uncertain.containsKey(actor) ? "it may have been reverted, which its history shows: " : "";
    (partly.isEmpty() ? reasons : failed).put(actor.actor, partly + why);
  }
}
