package io.holdfast.undo;

import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.overview.ActorChange;
import io.holdfast.overview.ActorUndo;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * Carries out a {@link RevertPlan}. The host refuses the turn of an actor that has changed meanwhile. Then this reads
 * the new turns and tries again, and the next time it lets the actor's calls wait while it does so. The calls of
 * a {@link RevertGroup} wait from the start, so that none of its turns is refused after another has run. Blocks.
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
    List<RevertGroup> some = new ArrayList<>();
    for (RevertGroup group : plan.groups) {
      if (some.stream().mapToInt(each -> each.members.size()).sum() + group.members.size() > HELD_AT_ONCE) {
        applyGroups(some);
        some.clear();
      }
      some.add(group);
    }
    applyGroups(some);
    return reverted.size();
  }

  private void applyGroups(List<RevertGroup> groups) {
    List<RevertGroup> open = groups;
    for (int round = 0; round < ROUNDS && !open.isEmpty(); round++) {
      List<ActorPlan> members = open.stream().flatMap(group -> group.members.stream()).toList();
      members.forEach(stale::remove);
      try {
        Map<ActorPlan, String> unheld = holdAll(members);
        if (unheld != null) {
          plan.catchUp(members);
          open = open.stream().filter(group -> mayGoOn(group, unheld)).toList();
          HostRetries.forEach(open.stream().flatMap(group -> pendingOf(group).stream()).toList(), this::attempt);
          open = open.stream().filter(group -> group.members.stream().anyMatch(stale::contains)).toList();
        }
      } catch (HoldfastException why) {
        open.forEach(group -> giveUp(group, why.getMessage(), failed));
        open = List.of();
      } finally {
        HostRetries.forEach(members, actor -> hold(actor, 0));
      }
    }
    open.forEach(group -> giveUp(group, HAS_CHANGED, plan.skipped));
    groups.forEach(this::tellOfHalf);
  }

  /**
   * A transaction that has one of them and waits for another delays the answer until that hold ends. So the first hold
   * is short, and counts only if it was answered in time.
   *
   * @return why some cannot be held, as when the user may not revert them; null if they were not at rest in time
   */
  private Map<ActorPlan, String> holdAll(List<ActorPlan> members) {
    Map<ActorPlan, String> unheld = new ConcurrentHashMap<>();
    long shortMs = SHORTEST_HOLD_MS / 2 + members.size();
    long beganMs = plan.clock.getAsLong();
    for (long ms : List.of(shortMs, LONGEST_HOLD_MS)) {
      if (plan.clock.getAsLong() - beganMs > shortMs * 3 / 4) {
        return null;
      }
      HostRetries.forEach(members, actor -> plan.retries.read(() -> plan.host.holdActor(actor.actor, ms))
          .onFailure(why -> unheld.put(actor, why.getMessage())).otherwiseEmpty());
    }
    return unheld;
  }

  private List<ActorPlan> pendingOf(RevertGroup group) {
    return group.members.stream().filter(actor -> shown.containsKey(actor) && !reverted.contains(actor)
        && !failed.containsKey(actor.actor)).toList();
  }

  /** Decides for all of them, while their calls wait. */
  private boolean mayGoOn(RevertGroup group, Map<ActorPlan, String> unheld) {
    pendingOf(group).stream().filter(actor -> uncertain.containsKey(actor) && !actor.isNeeded())
        .forEach(actor -> uncertain.remove(actor).run());
    List<ActorPlan> pending = pendingOf(group);
    Optional<String> refusal = group.members.stream().map(unheld::get).filter(Objects::nonNull).findFirst();
    if (refusal.isPresent()) {
      giveUp(group, "it goes back only with the partners of its transactions: " + refusal.get(), failed);
    } else if (!group.needed().equals(pending) || !group.refusals().isEmpty()
        || !takesUnseenChanges && pending.stream().anyMatch(actor -> actor.number != shown.get(actor).number)) {
      giveUp(group, HAS_CHANGED, plan.skipped);
    } else {
      return true;
    }
    return false;
  }

  private void giveUp(RevertGroup group, String why, Map<String, String> reasons) {
    pendingOf(group).forEach(actor -> giveUp(actor, why, reasons));
  }

  /** A class may refuse the earlier state of one member, after the others have gone back. */
  private void tellOfHalf(RevertGroup group) {
    List<String> done = group.members.stream().filter(reverted::contains).map(actor -> actor.actor).toList();
    for (ActorPlan actor : done.isEmpty() ? List.<ActorPlan>of() : group.members) {
      String why = failed.getOrDefault(actor.actor, plan.skipped.remove(actor.actor));
      if (why != null) {
        failed.put(actor.actor, why + ". Its transactions are only half taken back, because "
            + TurnText.some(done, done.size()) + " went back; remove the cause, and repeat the command");
      }
    }
  }

  private void retry(List<ActorPlan> actors, boolean holds) {
    List<ActorPlan> held = holds ? actors : List.of();
    HostRetries.forEach(held, actor -> hold(actor, Math.min(LONGEST_HOLD_MS, SHORTEST_HOLD_MS + 3 * readingMs)));
    Map<ActorPlan, Long> known = actors.stream().collect(Collectors.toMap(actor -> actor, actor -> actor.index));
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
    if (uncertain.containsKey(actor) && actor.repairs > shown.get(actor).repairs) {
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

  private Future<?> attempt(ActorPlan actor) {
    if (plan.clock.getAsLong() - toldMs > PROGRESS_EVERY_MS) {
      toldMs = plan.clock.getAsLong();
      plan.notes.accept(reverted.size() + " of " + shown.size() + " actors");
    }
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
      if (done.succeeded()) {
        successOf(actor).run();
      } else if (done.cause() instanceof Unknown) {
        uncertain.put(actor, successOf(actor));
        stale.add(actor);
      } else if (done.cause() instanceof StaleToken) {
        stale.add(actor);
      } else {
        giveUp(actor, done.cause().getMessage(), failed);
      }
      return turns.size() == 1 ? Future.succeededFuture() : hold(actor, 0);
    });
  }

  private Future<Long> send(ActorPlan actor, ActorUndo turn) {
    return plan.retries.insist(() -> plan.host.undoActor(actor.actor, turn)
        .recover(why -> why instanceof Denied ? sendWithoutCalls(actor, turn, why) : Future.failedFuture(why)));
  }

  /** The permission to revert is enough for all but the calls. */
  private Future<Long> sendWithoutCalls(ActorPlan actor, ActorUndo turn, Throwable denial) {
    if (plan.choice.safe() || !plan.choice.isReset() || turn.calledOperations().findAny().isEmpty()) {
      return Future.failedFuture(denial);
    }
    actor.fallsShort("no reminder was set, and no outcome sent: " + denial.getMessage() + ". A user who may call that "
        + "can restore the reminders with --only 'reminder:*'");
    return plan.host.undoActor(actor.actor, turn.withoutCalls());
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

  private void giveUp(ActorPlan actor, String why, Map<String, String> reasons) {
    String partly = begun.contains(actor) ? "only a part of it is reverted: "
        : uncertain.containsKey(actor) ? "it may have been reverted, which its history shows: " : "";
    (partly.isEmpty() ? reasons : failed).put(actor.actor, partly + why);
  }
}
