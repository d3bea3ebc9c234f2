package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.overview.ActorUse.Stall;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No actor stands still unseen. */
@Tag("lane:objects") @Tag("actor")
class StallsTest extends Steps {
  private final Promise<Void> never = Promise.promise();

  @Test
  void anOperationThatHangsIsNamedAndHasNoEffectOnceItIsAborted() {
    Future<Object> hung = run(actor -> actor.note("lost").compose(noted -> never.future())
        .compose(late -> actor.note("late")));
    Future<Object> next = run(actor -> actor.note("next"));
    assertThat(kit.abort().advance(Duration.ofHours(1)).use().stalls()).singleElement().satisfies(stall -> {
      assertThat(stall).extracting(Stall::actor, Stall::sinceMs, Stall::waits)
          .containsExactly("script/one", 3_600_000L, 2);
      assertThat(stall.text()).contains("operation run has not finished", "holdfast abort");
    });
    assertThat(kit.abort().use().stalls()).isEmpty();
    never.complete();
    assertThat(hung.cause()).isInstanceOf(Cancelled.class).hasMessageContaining("aborted");
    assertThat(next.succeeded()).isTrue();
    assertThat(notes()).containsExactly("next");
  }

  @Test
  void anAbortedMessageOrReminderIsKeptAndDoesNotHangAgain() {
    steps.put("hang", actor -> never.future());
    let(actor -> actor.send(Script.class, "one", Script::run, "hang"));
    kit.advance(Duration.ofSeconds(2)).abort();
    let(actor -> actor.remind("r", Duration.ZERO, Script::run, "hang"));
    assertThat(kit.advance(Duration.ofSeconds(2)).use().stalls().get(0).text()).contains("the reminder 'r' in run");
    assertThat(kit.abort().advance(Duration.ofMinutes(1)).failed()).hasSize(2)
        .allMatch(failed -> !failed.waits() && failed.error().contains("aborted"));
  }

  @Test
  void anOperationThatBlocksItsLoopIsNamed() {
    let(actor -> assertThat(kit.advance(Duration.ofSeconds(2)).use().stalls()).singleElement()
        .extracting(Stall::text).asString().contains("run blocks an event loop")).await();
  }

  @Test
  void itCanBeAbortedAndThenHasNoEffect() {
    Future<Object> blocking = let(actor -> {
      actor.note("lost");
      kit.advance(Duration.ofSeconds(2)).abort();
    });
    assertThat(blocking.cause()).isInstanceOf(Cancelled.class).hasMessageContaining("aborted");
    assertThat(notes()).isEmpty();
  }

  @TimeLimit(5)
  static final class BlockingActor extends SlowActor {
    private final Runnable block;

    BlockingActor(Runnable block) {
      this.block = block;
    }

    @Override
    public Future<Void> hang() {
      setState(new ActorTest.Count(1));
      block.run();
      return Future.succeededFuture();
    }
  }

  @Test
  void norHasOneThatBlocksBeyondItsTimeLimit() {
    kit.restart(Actors.of(BlockingActor.class, () -> new BlockingActor(() -> kit.advance(Duration.ofSeconds(6)))));
    assertThat(kit.actor(Slow.class, "1").hang().cause()).isInstanceOf(HoldfastException.Timeout.class);
  }

  @SharedType("slow")
  interface Slow {
    Future<Void> hang();

    Future<Void> hangLater();
  }

  static class SlowActor extends Actor<ActorTest.Count> implements Slow {
    @Override
    protected ActorTest.Count initial() {
      return new ActorTest.Count(0);
    }

    @Override
    public Future<Void> hang() {
      setState(new ActorTest.Count(1));
      return Promise.<Void>promise().future();
    }

    @Override
    public Future<Void> hangLater() {
      remind("hang", Duration.ofSeconds(10), Slow::hang);
      return Future.succeededFuture();
    }
  }

  @TimeLimit(5)
  static final class LimitedActor extends SlowActor {
  }

  @TimeLimit(0)
  static final class HastyActor extends SlowActor {
  }

  @Test
  void aClassCanSetATimeLimit() {
    ActorKit<Slow> limited = ActorKit.of(LimitedActor.class, "1");
    Future<Void> hung = limited.actor().hang();
    limited.advance(Duration.ofMillis(4_999));
    assertThat(hung.isComplete()).isFalse();
    assertThat(limited.advance(Duration.ofMillis(1)).isDeleted()).isTrue();
    assertThat(hung.cause()).isInstanceOf(HoldfastException.Timeout.class).hasMessageContaining("time limit");
    assertThatThrownBy(() -> Actors.of(HastyActor.class).types()).hasMessageContaining("@TimeLimit");
  }

  @Test
  void slowRemindersOfOneTypeHoldUpNoOther() {
    kit.restart(Actors.of(Scripted.class, () -> new Scripted(steps)).and(SlowActor.class));
    IntStream.range(0, 1_100).forEach(key -> kit.actor(Slow.class, "" + key).hangLater());
    steps.put("note", actor -> actor.note("on time"));
    let(actor -> actor.remind("r", Duration.ofSeconds(11), Script::run, "note"));
    kit.advance(Duration.ofSeconds(11));
    assertThat(notes()).containsExactly("on time");
  }

  @LongTest
  @Test
  void aCrawlerWhoseOutboxWouldNeverHaveRoomFailsWithTheReason() {
    crawl("x".repeat(1_000_000), 2, key -> key);
  }

  @ReleaseTest
  @Test
  void soDoesOneWithSmallPages() {
    crawl("page", 8, key -> key);
  }

  @ReleaseTest
  @Test
  void soDoTwoThatSendEachOtherTheirLinks() {
    crawl("x".repeat(1_000_000), 2, key -> key.equals("one") ? "two" : "one");
  }

  @Test
  void anOutboxThatIsAboutToDrainIsWaitedFor() {
    ObjectCall job = ObjectCall.of("jobs", "put", "x".repeat(1_000_000));
    steps.put("batch", actor -> {
      IntStream.range(0, 12).forEach(each -> actor.send(job));
      return actor.note("sent");
    });
    kit.stub("jobs", call -> {
      throw new HoldfastException.Unavailable("not yet");
    });
    let(actor -> IntStream.range(0, 3).forEach(batch -> actor.send(Script.class, "one", Script::run, "batch")));
    assertThat(notes()).hasSize(2);
    assertThat(kit.stub("jobs", call -> null).advance(Duration.ofSeconds(2)).failed()).isEmpty();
    assertThat(notes()).hasSize(3);
  }

  private void crawl(String page, int links, UnaryOperator<String> next) {
    steps.put(page, actor -> {
      IntStream.range(0, links).forEach(link -> actor.send(Script.class, next.apply(actor.key()), Script::run, page));
      return Future.succeededFuture();
    });
    kit.actor().run(page);
    assertThat(kit.advance(Duration.ofSeconds(4)).use().waiting()).isZero();
    assertThat(kit.failed()).anyMatch(failed -> failed.error().contains("would never have room"));
  }
}
