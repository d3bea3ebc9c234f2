package io.holdfast.host.cluster;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.host.link.ContextClock;
import io.holdfast.host.link.Scheduler;
import io.holdfast.journal.write.ReplicatedLog.Term;
import io.holdfast.kit.Closing;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The log ends a term at any moment, and its events may overtake each other on their way to the core. */
class LeadershipTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final Scheduler core = new ContextClock(((VertxInternal) vertx).createEventLoopContext());
  private final Leadership leadership = new Leadership("here", 0, core);
  private final Term first = new Term(1, List.of());
  private final Term second = new Term(2, List.of());

  private void onCore(Runnable steps) {
    await(core.ask(() -> {
      steps.run();
      return Future.succeededFuture();
    }), "the steps");
  }

  @Test
  void noOtherThreadChangesTheRole() {
    assertThatThrownBy(() -> leadership.takeOver(first)).hasMessageContaining("only the core's thread");
  }

  @Test
  void aLeaderRunsNoCallsFromTheMomentItsTermIsOver() {
    onCore(() -> {
      leadership.takeOver(first);
      leadership.serve(first);
    });
    assertThat(leadership.leader()).isEqualTo("here");
    first.end();
    assertThat(leadership.serving()).isNull();
    assertThat(leadership.keeping()).isNull();
    assertThat(leadership.leader()).isNull();
  }

  @Test
  void theLateEndOfATermDoesNotEndTheNext() {
    first.end();
    onCore(() -> {
      leadership.takeOver(second);
      leadership.stepDownIfOver();
      assertThat(leadership.serve(first)).isFalse();
    });
    assertThat(leadership.role()).isEqualTo(new Role.TakingOver(second));
  }

  @Test
  void aHandOverThatFailsGoesOnInItsTermUnlessAnotherLeaderHasSpoken() {
    onCore(() -> {
      leadership.takeOver(first);
      assertThat(leadership.beginHandOver()).as("before it serves").isSameAs(first);
      assertThat(leadership.beginHandOver()).as("amid a hand-over").isNull();
      leadership.serve(first);
      assertThat(leadership.beginHandOver()).isSameAs(first);
      assertThat(leadership.leader()).isNull();
      assertThat(leadership.serve(first)).isTrue();
      leadership.beginHandOver();
      leadership.follow("next");
      assertThat(leadership.serve(first)).isFalse();
    });
    assertThat(leadership.leader()).isEqualTo("next");
  }

  @Test
  void aHostThatHasStoppedStaysSo() {
    onCore(() -> {
      leadership.stop();
      leadership.takeOver(first);
      assertThat(leadership.serve(first)).isFalse();
    });
    assertThat(leadership.role()).isEqualTo(new Role.Stopped());
  }
}
