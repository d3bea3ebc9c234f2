package io.holdfast.simulation;

import io.holdfast.actor.run.ActorAudit;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.FactSheet;
import io.holdfast.actor.store.StoreAudit;
import io.holdfast.journal.format.TurnRecord;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Decides when a random run has an {@link ActorAudit}, and compares the actors that it finds with the log. */
final class Auditor {
  /** One in so many other writes is audited too, because some data is wrong only while work is under way. */
  private static final int OTHER_WRITES = 10;

  private final Scene scene;
  private final Set<SimulatedLog> audited = new HashSet<>(); // since the latest act of an operator

  Auditor(Scene scene) {
    this.scene = scene;
  }

  /**
   * From now on, audits a leader as it writes an operator's act, so that no later write can cover a mistake. Audits a
   * follower when it has caught up after such an act, or after its start.
   */
  void followOperators() {
    scene.cluster.onWrite = scene.cluster.onWrite.andThen((log, record) -> {
      if (record instanceof TurnRecord turn && Customer.NAMES.contains(turn.object()) && log.isLeader()) {
        if (isOfOperator(turn)) {
          audit(log, false);
          audited.clear();
        } else if (scene.world.random.nextInt(OTHER_WRITES) == 0 && !turn.facts().isEmpty()) {
          audit(log, false); // without facts, an actor that comes from disk gets its timer only after the turn
        }
        ActorAudit.updateIndexes(log.host.host());
      }
    });
    scene.cluster.onCaughtUp = log -> {
      if (audited.add(log)) {
        audit(log, false);
      }
    };
  }

  private static boolean isOfOperator(TurnRecord turn) {
    return turn.stamp() != null && turn.stamp().operation().contains("$")
        || turn.facts().stream().anyMatch(ActorFact.FailureEnded.class::isInstance);
  }

  /** Audits all copies. No client may be active. */
  void auditAtRest() {
    scene.cluster.hosts().forEach(host -> scene.world.await("the indexes", ActorAudit.updateIndexes(host.host())));
    scene.world.until("all copies are current, and all hosts idle", Scene.HEALING_MS, () ->
        scene.cluster.hosts().stream().allMatch(SimulatedHost::isIdle) && copies().allMatch(SimulatedLog::isSettled));
    copies().forEach(log -> audit(log, true));
  }

  private Stream<SimulatedLog> copies() {
    return IntStream.range(0, scene.cluster.promises.layout().count()).mapToObj(scene.cluster::consensus)
        .flatMap(consensus -> consensus.voters.stream().map(consensus.logs::get));
  }

  private void audit(SimulatedLog log, boolean isAtRest) {
    try {
      Map<Long, FactSheet> found = ActorAudit.of(log.host.host(), log.partition(), isAtRest);
      Map<Long, FactSheet> logged = scene.books.sheetsIn(log.partition());
      boolean mayBeAhead = !isAtRest && log.ownTerm().isPresent();
      if (!mayBeAhead) {
        StoreAudit.agree("the incarnations", found.keySet(), logged.keySet());
      }
      found.forEach((incarnation, own) -> {
        FactSheet inLog = logged.get(incarnation);
        if (!mayBeAhead || inLog != null && own.factNumber <= inLog.factNumber) {
          StoreAudit.agree("the number of facts of " + own.actor, own.factNumber, inLog.factNumber);
          StoreAudit.agree(own.actor, own.parts, inLog.parts);
        }
      });
    } catch (AssertionError | RuntimeException e) { // the host in whose task this runs would catch it
      scene.world.require(false, () -> "the audit of " + log.host + " has failed at "
          + (e instanceof AssertionError ? e.getMessage() : e));
    }
  }
}
