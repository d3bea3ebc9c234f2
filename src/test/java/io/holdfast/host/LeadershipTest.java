package io.holdfast.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Leadership.Term;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A term may end at any moment, on another thread than the one that begins to serve in it. */
@Timeout(120)
class LeadershipTest {
  private static final int RACES = 50_000;
  private static final int SPINS_BEFORE_YIELD = 1_000;

  private final Leadership leadership = new Leadership("here", (call, failure) -> true);

  @Test
  void aTermThatHasEndedNeverServesThoughTheNodeIsElectedAgain() {
    Term first = leadership.elect();
    leadership.stepDown();
    assertThat(leadership.serve(first)).isFalse();
    Term second = leadership.elect();
    assertThat(leadership.serve(first)).isFalse();
    assertThat(leadership.serving()).isNull();
    assertThat(leadership.serve(second)).isTrue();
    assertThat(leadership.serving()).isSameAs(second);
    assertThat(leadership.leader()).isEqualTo("here");
  }

  @Test
  void aHandOverThatFailsGoesOnInItsTermUnlessThatHasEnded() {
    Term term = leadership.elect();
    assertThat(leadership.beginHandOver()).as("before it serves").isNull();
    leadership.serve(term);
    assertThat(leadership.beginHandOver()).isSameAs(term);
    assertThat(leadership.leader()).isNull();
    assertThat(leadership.servesOrTakesOver()).isFalse();
    assertThat(leadership.serve(term)).isTrue();
    leadership.beginHandOver();
    leadership.stepDown();
    assertThat(leadership.serve(term)).isFalse();
  }

  @Test
  void aFailedCallGoesToTheNextLeaderOnlyAfterItsTerm() {
    Term term = leadership.elect();
    assertThat(term.takes(null, new Unavailable("a full disk"))).isFalse();
    leadership.stepDown();
    assertThat(term.takes(null, new Unavailable("another leader"))).isTrue();
  }

  @Test
  void aNodeThatStepsDownWhileItTakesOverDoesNotServe() {
    race(term -> { }, leadership::serve, null);
  }

  @Test
  void aNodeThatStepsDownWhileItsHandOverFailsDoesNotServe() {
    race(leadership::serve, term -> {
      leadership.beginHandOver();
      leadership.serve(term);
    }, null);
  }

  @Test
  void aNodeThatStepsDownWhileItHearsOfTheNextLeaderRemembersThatOne() {
    race(leadership::serve, term -> leadership.follow("next"), "next");
  }

  /** Runs the step, again and again, while another thread steps down. */
  private void race(Consumer<Term> before, Consumer<Term> step, String leader) {
    AtomicInteger begun = new AtomicInteger();
    AtomicInteger ended = new AtomicInteger();
    CompletableFuture<Void> journal = CompletableFuture.runAsync(() -> {
      for (int round = 1; round <= RACES; round++) {
        spinUntil(() -> begun.get() > ended.get());
        leadership.stepDown();
        ended.set(round);
      }
    }, task -> new Thread(task, "steps down").start());
    try {
      for (int round = 1; round <= RACES; round++) {
        Term term = leadership.elect();
        before.accept(term);
        begun.set(round);
        for (int delay = round % 16; delay > 0; delay--) { // so that the two meet at different places
          Thread.onSpinWait();
        }
        step.accept(term);
        spinUntil(() -> ended.get() == begun.get());
        assertThat(leadership.isElected()).as("in round %d", round).isFalse();
        assertThat(leadership.leader()).as("in round %d", round).isEqualTo(leader);
      }
    } finally {
      begun.set(RACES);
      journal.join();
    }
  }

  /** A thread that sleeps would wake too late to meet the other. */
  private static void spinUntil(BooleanSupplier condition) {
    for (int spins = 1; !condition.getAsBoolean(); spins++) {
      if (spins % SPINS_BEFORE_YIELD == 0) {
        Thread.yield();
      }
    }
  }
}
