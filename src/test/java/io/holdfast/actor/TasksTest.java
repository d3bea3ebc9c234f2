package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Buyer.Bank;
import io.holdfast.actor.Buyer.Receipt;
import io.holdfast.actor.code.Effects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.TaskUse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TasksTest {
  private static final Receipt PAID = new Receipt("r1", List.of(7));

  /** Its charges end when the test says so. */
  private final class SlowBank implements Bank {
    @Override
    public Future<Receipt> charge(String order) {
      attempts.add(TaskAttempt.current());
      times.add(kit.now());
      charges.add(Promise.promise());
      return isDown ? Future.failedFuture(new IllegalStateException("down")) : charges.get(charges.size() - 1).future();
    }

    @Override
    public int count(String text) {
      return text.length();
    }

    @Override
    public void ring() {
      throw new IllegalStateException("wrapped", new DoNotRetry("declined"));
    }
  }

  private final Queue<Consumer<BuyerActor>> steps = new ArrayDeque<>();
  private final Actors buyers = Actors.of(BuyerActor.class, () -> new BuyerActor(steps));
  private final ActorKit<Buyer> kit = ActorKit.of(buyers.withTasks(Bank.class, new SlowBank(), 2), Buyer.class, "1");
  private final List<TaskAttempt> attempts = new ArrayList<>();
  private final List<Instant> times = new ArrayList<>();
  private final List<Promise<Receipt>> charges = new ArrayList<>();
  private boolean isDown;

  private Future<Void> run(Consumer<BuyerActor> step) {
    steps.add(step);
    return kit.actor().run();
  }

  private List<String> notes() {
    return kit.actor().notes().result();
  }

  private TaskUse use() {
    return kit.use().tasks().get(0);
  }

  private static PlannedTask charge(BuyerActor actor) {
    return actor.task(Bank.class, Bank::charge, "1").then(Buyer::charged).orElse(Buyer::failed);
  }

  @Test
  void theActorGoesOnAndIsUnloadedWhileItsTaskRuns() {
    run(actor -> charge(actor).timeout(Duration.ofHours(3)));
    assertThat(kit.actor().twice(1).result()).isEqualTo(2);
    assertThat(kit.advance(Duration.ofHours(2)).use().loaded()).isZero();
    assertThat(use().running()).isOne();
    charges.get(0).complete(PAID);
    assertThat(notes()).containsExactly("twice 1", PAID.toString());
    assertThat(use().open()).isZero();
  }

  /** The kit's loop runs at once, so the first attempt frees its place before the third task is stopped. */
  @Test
  void noAttemptBeginsWhileATableCloses() {
    run(actor -> IntStream.range(0, 5).forEach(each -> charge(actor)));
    kit.restart(buyers);
    assertThat(attempts).hasSize(2);
    assertThat(use().open()).isEqualTo(5);
  }

  @Test
  void withALimitOfOneAFutureKeepsItsPlaceAfterItsTimeoutButNotForEver() {
    kit.restart(buyers.withTasks(Bank.class, new SlowBank(), 1));
    run(actor -> charge(actor).timeout(Duration.ofSeconds(1)));
    kit.advance(Duration.ofSeconds(30));
    assertThat(attempts).hasSize(1);
    charges.get(0).complete(PAID);
    assertThat(attempts).hasSize(2);
    kit.advance(Duration.ofSeconds(60));
    assertThat(attempts).hasSize(2);
    kit.advance(Duration.ofSeconds(2));
    assertThat(attempts).hasSize(3);
  }

  interface Patient {
    void run();
  }

  interface Impatient {
    @TaskPolicy(timeout = -1)
    void call();
  }

  @Test
  void aPolicyThatIsOutOfRangeOrWouldBeIgnoredIsRefused() {
    assertThatThrownBy(() -> kit.stub(Impatient.class, () -> { })).hasMessageContaining("correct the @TaskPolicy");
    assertThatThrownBy(() -> kit.stub(Patient.class, new Patient() {
      @Override
      @TaskPolicy(timeout = 1)
      public void run() {
        isDown = true;
      }
    })).hasMessageContaining("has no effect");
  }

  @Test
  void pausesGrowAndTheCountAndTheIdSurviveRestarts() {
    isDown = true;
    run(actor -> charge(actor).attempts(5).pauses(Duration.ofSeconds(8), Duration.ofSeconds(32)));
    assertThat(use()).extracting(TaskUse::retrying, TaskUse::failedAttempts).containsExactly(1L, 1L);
    assertThat(kit.restart().failed()).singleElement().extracting(FailedMessage::error).asString()
        .contains("attempt 1 of 5", "down");
    assertThat(use().lastError().orElseThrow().text()).contains("bank.charge", "buyer/1", "down");
    IntStream.range(0, 100).forEach(second -> kit.advance(Duration.ofSeconds(1)).restart());

    assertThat(attempts).extracting(TaskAttempt::number).containsExactly(1, 2, 3, 4, 5);
    assertThat(attempts).extracting(TaskAttempt::id).containsOnly(attempts.get(0).id());
    List<Long> longest = List.of(8_000L, 16_000L, 32_000L, 32_000L);
    IntStream.range(0, 4).forEach(i -> assertThat(Duration.between(times.get(i), times.get(i + 1)).toMillis())
        .isBetween(longest.get(i) * 3 / 4, longest.get(i) + 1));
    assertThat(notes()).containsExactly("Failed: java.lang.IllegalStateException: down");
  }

  @Test
  void tasksThatFailTogetherComeBackApartAndHaveTheirOwnIds() {
    isDown = true;
    run(actor -> IntStream.range(0, 20).forEach(i -> charge(actor).attempts(2)));
    kit.advance(Duration.ofSeconds(1));
    assertThat(times.stream().distinct()).hasSizeGreaterThan(10);
    assertThat(attempts.stream().map(TaskAttempt::id).distinct()).hasSize(20);
  }

  @Test
  void methodsMayBlockAndSayThatNoAttemptWouldHelp() {
    run(actor -> {
      actor.task(Bank.class, Bank::count, "abc").then(Buyer::got);
      actor.task(Bank.class, Bank::ring).then(Buyer::done).orElse(Buyer::failed);
    });
    assertThat(notes()).containsExactly("3", "Failed: java.lang.IllegalStateException: wrapped");
  }

  @Test
  void onlySoManyRunAtOnce() {
    run(actor -> IntStream.range(0, 5).forEach(i -> charge(actor).timeout(Duration.ofSeconds(4))));
    kit.advance(Duration.ofSeconds(3));
    assertThat(use()).extracting(TaskUse::running, TaskUse::waiting).containsExactly(2L, 3L);
    charges.get(0).complete(PAID);
    charges.get(1).complete(PAID);
    kit.advance(Duration.ofSeconds(3));
    assertThat(use()).as("waiting for a place is not part of the time limit")
        .extracting(TaskUse::running, TaskUse::waiting, TaskUse::failedAttempts).containsExactly(2L, 1L, 0L);
  }

  @Test
  void theTaskOfADeletedActorStillRunsButBringsItNotBack() {
    isDown = true;
    run(actor -> {
      charge(actor);
      actor.delete();
    });
    isDown = false;
    kit.restart().advance(Duration.ofSeconds(1));
    charges.get(1).complete(PAID);
    assertThat(kit.isDeleted()).isTrue();
    assertThat(kit.use().actors()).isZero();
  }

  @Test
  void anOperatorEndsAPauseOrDiscardsATaskThatRuns() {
    isDown = true;
    run(TasksTest::charge);
    isDown = false;
    kit.retry(kit.failed().get(0));
    assertThat(use().running()).isOne();
    kit.discard(kit.failed().get(0));
    charges.get(1).complete(PAID);
    assertThat(notes()).singleElement().asString().startsWith("Unknown: an operator has discarded bank.charge");
    assertThat(use().open()).isZero();
  }

  /** An earlier version of the interface. */
  static final class Earlier {
    interface Bank {
      void ring();
    }
  }

  @Test
  void withoutItsCodeATaskWaitsAndSaysSo() {
    kit.restart(buyers);
    run(actor -> charge(actor).attempts(1));
    assertThat(kit.advance(Duration.ofDays(1)).failed()).singleElement().extracting(FailedMessage::error).asString()
        .contains("no code for the tasks 'bank'", "serve --tasks");
    kit.stub(Earlier.Bank.class, () -> { }).advance(Duration.ofMinutes(5));
    assertThat(kit.failed().get(0).error()).contains("has no operation 'charge'");
    kit.stub(Bank.class, new SlowBank());
    charges.get(0).complete(PAID);
    assertThat(notes()).containsExactly(PAID.toString());
  }

  @Test
  void slipsFailTheSendingCall() {
    List<Consumer<BuyerActor>> slips = List.of(
        actor -> actor.task(Bank.class, Bank::charge, "1").then(Buyer::gotTexts),
        actor -> actor.task(Bank.class, Bank::charge, "1").then(Buyer::got),
        actor -> actor.task(Bank.class, Bank::count, "1").then(Buyer::gotText),
        actor -> actor.task(Bank.class, Bank::ring).then(Buyer::charged),
        actor -> actor.task(Bank.class, bank -> { }),
        actor -> charge(actor).attempts(0),
        actor -> charge(actor).timeout(Duration.ZERO),
        actor -> charge(actor).timeout(Duration.ofDays(31)),
        actor -> charge(actor).pauses(Duration.ofSeconds(2), Duration.ofSeconds(1)),
        actor -> charge(actor).named("n".repeat(201)));
    assertThat(slips).allSatisfy(slip -> assertThat(run(slip).cause()).isInstanceOf(BadArguments.class));
    assertThat(attempts).isEmpty();
    assertThatThrownBy(buyers.withTasks(Bank.class, new SlowBank(), 2_001)::types).hasMessageContaining("at once");
    assertThatThrownBy(buyers.withTasks(Bank.class, new SlowBank()).withTasks(Earlier.Bank.class, () -> { })::types)
        .hasMessageContaining("both have the name 'bank'");
  }

  interface Echo {
    String of(String text);
  }

  @Test
  void largeResultsWaitForTheirContinuationsWhichMayStillSend() {
    String result = "r".repeat(900_000);
    Consumer<BuyerActor> half = actor -> IntStream.range(0, 24).forEach(i ->
        actor.task(Echo.class, Echo::of, "a".repeat(600_000)).then(Buyer::cancel));
    run(half.andThen(actor -> {
      steps.add(half);
      actor.send(Buyer.class, "1", Buyer::run);
    }));
    kit.stub(Echo.class, text -> result).advance(Duration.ofMinutes(1));
    assertThat(kit.sent()).filteredOn(call -> call.object().equals("log")).hasSize(48);
    assertThat(kit.failed()).isEmpty();
  }

  @Test
  void noTaskBeginsWhileManyResultsWaitForTheirActor() {
    List<String> ran = new ArrayList<>();
    String result = "r".repeat(900_000);
    kit.stub("buyer/1", call -> {
      if (isDown) {
        throw new Unavailable("its continuations cannot run");
      }
      return null;
    }).restart(buyers.withTasks(Echo.class, text -> ran.add(text) ? result : "", 1));
    isDown = true;
    run(actor -> IntStream.range(0, 60).forEach(i -> actor.task(Echo.class, Echo::of, "").then(Buyer::gotText)));
    kit.advance(Duration.ofSeconds(2));
    assertThat(ran).as("those in the outbox, and as many again").hasSizeBetween(30, 40);
    assertThat(use().lastError().orElseThrow().text()).contains("has not taken the results");
    isDown = false;
    kit.advance(Duration.ofMinutes(1));
    assertThat(ran).hasSize(60);
    assertThat(use().open()).isZero();
  }

  @Test
  void tasksCountForTheLimitOfTheOutbox() {
    assertThat(run(actor -> IntStream.rangeClosed(0, Effects.MOST_MESSAGES).forEach(i -> charge(actor))).cause())
        .isInstanceOf(TooLarge.class);
    run(actor -> IntStream.range(0, Effects.MOST_MESSAGES).forEach(i -> charge(actor)));
    assertThat(run(TasksTest::charge).cause()).isInstanceOf(Unavailable.class).hasMessageContaining("'bank'");
  }
}
