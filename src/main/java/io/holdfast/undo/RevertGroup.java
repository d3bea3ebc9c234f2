package io.holdfast.undo;

import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ChangeTransaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Actors that transactions connect, directly or through each other. They go back together, or not at all.
 * One whose changes add up to nothing is a member too, because it may have passed on what it got.
 */
final class RevertGroup {
  /** So many can be read in one history, and changed in one transaction. */
  private static final int MOST_MEMBERS = HistoryQuery.MOST_PATTERNS;

  final List<ActorPlan> members = new ArrayList<>();

  /** Those of which an earlier revert has undone changes, by the ids of the transactions. */
  private final Map<String, Set<String>> repaired;

  /** @param isWhole false if the plan keeps a part of the change */
  record Share(ActorPlan plan, ChangeTransaction transaction, long timeMs, boolean isWhole) {
    /** Unique among all partitions. */
    String key() {
      return plan.partition + " " + transaction.id();
    }
  }

  private RevertGroup(Map<String, Set<String>> repaired) {
    this.repaired = repaired;
  }

  /** Returns the groups in which some actor would change. */
  static List<RevertGroup> among(Collection<ActorPlan> plans, Set<String> skipped) {
    Map<String, Set<String>> repaired = new HashMap<>();
    Map<String, List<ActorPlan>> sharers = new HashMap<>();
    for (ActorPlan plan : plans) {
      noteRepairs(plan, repaired);
      if (!plan.shares.isEmpty() && !skipped.contains(plan.actor) && goesBack(plan)) {
        plan.shares.forEach(share -> sharers.computeIfAbsent(share.key(), first -> new ArrayList<>()).add(plan));
      }
    }
    List<RevertGroup> groups = new ArrayList<>();
    Set<ActorPlan> grouped = new HashSet<>();
    for (ActorPlan first : plans) {
      if (!first.shares.isEmpty() && !skipped.contains(first.actor) && first.isNeeded() && grouped.add(first)) {
        RevertGroup group = new RevertGroup(repaired);
        group.members.add(first);
        for (int i = 0; i < group.members.size(); i++) {
          group.members.get(i).shares.stream().map(share -> sharers.remove(share.key())).filter(Objects::nonNull)
              .flatMap(List::stream).filter(grouped::add).forEach(group.members::add);
        }
        groups.add(group);
      }
    }
    return groups;
  }

  private static void noteRepairs(ActorPlan plan, Map<String, Set<String>> repaired) {
    plan.repairedShares.forEach(id ->
        repaired.computeIfAbsent(plan.partition + " " + id, first -> new HashSet<>()).add(plan.actor));
  }

  private static boolean goesBack(ActorPlan plan) {
    return plan.isNeeded() || !plan.differs() && !plan.isBehind;
  }

  List<ActorPlan> needed() {
    return members.stream().filter(ActorPlan::isNeeded).toList();
  }

  /** Says for each member that would change why it cannot; empty if all can. */
  Map<ActorPlan, String> refusals() {
    members.forEach(plan -> noteRepairs(plan, repaired));
    Map<String, Set<String>> undone = new HashMap<>();
    members.stream().filter(RevertGroup::goesBack).flatMap(plan -> plan.shares.stream()).filter(Share::isWhole)
        .forEach(share -> undone.computeIfAbsent(share.key(),
            key -> new HashSet<>(repaired.getOrDefault(key, Set.of()))).add(share.plan.actor));
    Map<ActorPlan, String> own = new LinkedHashMap<>();
    for (ActorPlan plan : members) {
      plan.refusal().or(() -> plan.shares.stream()
          .flatMap(share -> refusal(share, undone.getOrDefault(share.key(), Set.of())).stream()).findFirst())
          .or(() -> Optional.of("a revert takes at most " + MOST_MEMBERS + " connected actors; choose a later time, or "
              + "restore a backup").filter(any -> members.size() > MOST_MEMBERS))
          .or(() -> Optional.of("it goes back only with its partners, but its revert does not fit into one turn; "
              + "choose a later time, or restore a backup").filter(any -> plan.isNeeded() && plan.turns().size() > 1))
          .ifPresent(why -> own.put(plan, why));
    }
    Map<ActorPlan, String> all = new LinkedHashMap<>();
    own.entrySet().stream().findFirst().ifPresent(first -> needed().forEach(plan -> all.put(plan, own.getOrDefault(plan,
        "transactions connect it with " + first.getKey().actor + ", which cannot go back: " + first.getValue()))));
    return all;
  }

  /** @param undone the actors whose changes in that transaction go back */
  private static Optional<String> refusal(Share share, Set<String> undone) {
    ChangeTransaction transaction = share.transaction;
    if (undone.size() == transaction.objects()) {
      return Optional.empty();
    }
    String change = "its change of " + TurnText.time(share.timeMs) + " is one transaction with ";
    List<String> kept = transaction.partners().stream().filter(name -> !undone.contains(name)).toList();
    List<String> others = kept.stream().filter(name -> ActorNames.type(name) == null).toList();
    if (!others.isEmpty()) {
      return Optional.of(change + TurnText.some(others, others.size()) + ", and a revert takes back only actors; "
          + "choose a later time, or repair them all with a correcting operation");
    } else if (!share.isWhole) {
      return Optional.of(change + TurnText.some(transaction.partners(), transaction.objects() - 1) + ", and --only "
          + "keeps a part of it; name all that it has changed, or leave out --only");
    }
    return Optional.of(change + TurnText.some(kept, transaction.objects() - undone.size()) + ", whose change this "
        + "revert would keep; name all of them in one revert that skips none, or choose a later time");
  }
}
