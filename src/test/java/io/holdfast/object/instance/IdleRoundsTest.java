package io.holdfast.object.instance;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.object.instance.IdleRounds.Urgency;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How the budget for comparing idle objects is shared. */
class IdleRoundsTest {
  private static final int ROUNDS = 2_000;
  private static final long SMALL = 3_000;
  private static final long LARGE = 5_000_000;

  private final Set<Idle> all = new LinkedHashSet<>();

  private static final class Idle extends IdleRounds.Member {
    private final Urgency urgency;
    private final long cost;
    private int compared;

    Idle(Urgency urgency, long cost) {
      this.urgency = urgency;
      this.cost = cost;
    }

    @Override
    Urgency urgency(long nowMs) {
      return urgency;
    }

    @Override
    long costNanos() {
      return cost;
    }

    @Override
    void compareInRound() {
      compared++;
    }
  }

  private List<Idle> add(int count, Urgency urgency, long cost) {
    List<Idle> added = Stream.generate(() -> new Idle(urgency, cost)).limit(count).toList();
    all.addAll(added);
    return added;
  }

  /** Returns the part of a processor that the budget has paid for. */
  private double run() {
    for (int round = 0; round < ROUNDS; round++) {
      IdleRounds.due(all, 0).forEach(IdleRounds.Member::compareInRound);
    }
    return all.stream().filter(one -> one.urgency != Urgency.ACTIVE).mapToDouble(one -> one.cost * one.compared).sum()
        / (ROUNDS * IdleRounds.ROUND_MS * 1e6);
  }

  @Test
  void manySmallStatesAndALargeOneAreComparedInEachRound() {
    add(999, Urgency.UNLIKELY, SMALL);
    add(1, Urgency.UNLIKELY, LARGE);
    run();
    assertThat(all).allMatch(one -> one.compared == ROUNDS);
  }

  @Test
  void beyondTheBudgetTheLargeIdleStatesWaitButAllGetTheirTurn() {
    List<Idle> large = add(900, Urgency.UNLIKELY, LARGE);
    List<Idle> always = Stream.of(add(98, Urgency.UNLIKELY, 2_000), add(1, Urgency.LIKELY, LARGE),
        add(1, Urgency.ACTIVE, 10 * LARGE)).flatMap(List::stream).toList();

    assertThat(run()).isBetween(0.01, 0.0121);
    assertThat(always).allMatch(one -> one.compared == ROUNDS);
    assertThat(large).allMatch(one -> one.compared > 0);
  }

  /** Otherwise they would all have saved enough in the same round. */
  @Test
  void equalStatesAreSpreadOverTheRounds() {
    add(1_000, Urgency.UNLIKELY, LARGE);
    for (int round = 0; round < ROUNDS; round++) {
      assertThat(IdleRounds.due(all, 0).size()).isLessThan(10);
    }
  }
}
