package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReplayedActorsTest {
  private static final int RUNTIMES = 300;
  private static final int ACTORS = 400;
  private static final int ROUNDS = 5;

  private static byte[] state(long actor, long round) {
    return FactObject.STORED.facts().encode(new StateSet(1, DictValue.of("sum", Value.of(actor * round))));
  }

  @Test
  void moreActorsThanFitDoNotAllPushEachOtherOut() {
    AtomicLong packings = new AtomicLong(); // whoever packs an actor asks whether its session lives
    ReplayedActors actors = new ReplayedActors((session, latest) -> packings.incrementAndGet() > 0,
        () -> PartitionLayout.UNDIVIDED,
        new ActorDisk(null, Long.MAX_VALUE, 4 * RUNTIMES, Runnable::run, Runnable::run, never -> { },
            Runtime.getRuntime().maxMemory()), Map.of());
    for (int round = 0; round <= ROUNDS; round++) {
      for (int actor = 1; actor <= ACTORS; actor++) {
        actors.replay(round == 0 ? StoredActor.made("Account/" + actor, actor) : new StoredRecord.Turn(actor, round,
            List.of(state(actor, round)), List.of(new Progress("a", 1, null)), List.of(), null));
      }
    }
    assertThat(packings.get()).isBetween(1L, ROUNDS * ACTORS * 3L / 5);
    assertThat(actors.handOver()).hasSize(ACTORS).allSatisfy(actor ->
        assertThat(actor.requireWhole().encodeAll()).contains(state(actor.incarnation(), ROUNDS)));
  }
}
