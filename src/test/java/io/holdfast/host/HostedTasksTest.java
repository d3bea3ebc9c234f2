package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Buyer;
import io.holdfast.actor.Buyer.Bank;
import io.holdfast.actor.Buyer.Receipt;
import io.holdfast.actor.BuyerActor;
import io.holdfast.actor.TaskAttempt;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.kit.LongTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.Overview;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What requests and tasks do on a host, and not in a kit: threads, real objects, and what operators see. */
@LongTest
class HostedTasksTest {
  private final Queue<Consumer<BuyerActor>> steps = new ConcurrentLinkedQueue<>();
  private final Semaphore bell = new Semaphore(0);
  private final Bank bank = new Bank() {
    @Override
    public Future<Receipt> charge(String order) {
      return host.vertx().timer(1).map(later -> new Receipt(TaskAttempt.current().actor(), List.of()));
    }

    /** Blocks while it calls its own actor. */
    @Override
    public int count(String text) {
      return buyer.twice(text.length()).await();
    }

    @Override
    public void ring() {
      bell.acquireUninterruptibly();
    }
  };
  private KeptHost kept;
  private Host host;
  private SharedObjects objects;
  private Buyer buyer;

  @BeforeEach
  void start(@TempDir Path data) {
    kept = KeptHost.start(data);
    host = kept.host();
    objects = await(SharedObjects.connect(host.vertx()));
    buyer = objects.actor(Buyer.class, "1");
    await(host.vertx().deployVerticle(Actors.of(BuyerActor.class, () -> new BuyerActor(steps))));
  }

  @AfterEach
  void stop() {
    bell.release(100);
    kept.close();
  }

  private void deployBank() {
    await(host.vertx().deployVerticle(Actors.of().withTasks(Bank.class, bank, 1)));
  }

  private void run(Consumer<BuyerActor> step) {
    steps.add(step);
    await(buyer.run());
  }

  private List<String> notes(int count) {
    until(count + " notes", () -> await(buyer.notes()).size() >= count);
    return await(buyer.notes());
  }

  private List<String> problems() {
    return await(host.overview()).stuck().stream().map(Overview.Stuck::text).toList();
  }

  @Test
  void tasksWaitForTheirCodeAndThenRunOnALoopOrAThread() {
    run(actor -> {
      actor.bank(Bank::charge, "1").named("pay").then(Buyer::charged);
      actor.bank(Bank::count, "abc").then(Buyer::got);
    });
    assertThat(problems()).anyMatch(text -> text.contains("no code for the tasks 'bank'"));
    assertThat(await(objects.describe("buyer/1")).get("tasks").toString()).contains("'call': 'bank.charge'",
        "'name': 'pay'", "'running': False");
    deployBank();
    assertThat(notes(3)).containsExactlyInAnyOrder("Receipt[id=buyer/1, seats=[]]", "twice 3", "6");
    assertThat(problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "2, 20"})
  void threadsThatIgnoreTheirTimeLimitHaveALimitWhichIsShown(int atOnce, int threads) {
    await(host.vertx().deployVerticle(Actors.of().withTasks(Bank.class, bank, atOnce)));
    run(actor -> actor.bank(Bank::ring).timeout(Duration.ofMillis(20)).attempts(10_000).named("hangs")
        .pauses(Duration.ofMillis(1), Duration.ofMillis(1)));
    until("the threads", () -> bell.getQueueLength() >= threads);
    until("the advice", () -> problems().stream().anyMatch(text -> text.contains("have not returned")));
    run(actor -> actor.bank(Bank::charge, "1").named("hangs").then(Buyer::done));
    assertThat(await(objects.describe("buyer/1")).get("tasks").toString()).contains("'running': False");
    bell.release();
    assertThat(notes(1)).containsExactly("done");
    assertThat(bell.getQueueLength()).isEqualTo(threads - 1);
  }

  @Test
  void beforeAStopTheRunningTaskMayFinishAndNoOtherBegins() {
    deployBank();
    run(actor -> List.of(1, 2).forEach(each -> actor.bank(Bank::ring).then(Buyer::done)));
    until("the first task", bell::hasQueuedThreads);
    await(host.finishTasks(Duration.ofMillis(1)));
    Future<Void> finished = host.finishTasks(Duration.ofHours(1));
    assertThat(await(buyer.notes())).isEmpty();
    assertThat(finished.isComplete()).isFalse();
    bell.release();
    await(finished);
    assertThat(notes(1)).containsExactly("done");
    assertThat(bell.hasQueuedThreads()).isFalse();
  }

  @Test
  void aBuiltInObjectGivesItsResultAndKeepsOneThatTheActorCouldNotStore() {
    SharedQueue<String> jobs = objects.queue("jobs", String.class);
    await(jobs.putMany(List.of("abc", "x".repeat(1_100_000))));
    Consumer<BuyerActor> take = actor -> actor.textOf(ObjectCall.of("jobs", "get")).then(Buyer::gotText)
        .orElse(Buyer::failed);
    run(take.andThen(take));
    assertThat(notes(2)).startsWith("3").last().asString().startsWith("TooLarge: jobs.get had no effect");
    assertThat(await(jobs.size())).isOne();
  }

  @Test
  void requestsThatWaitInAQueueLeaveRoomForTheMessagesThatServeThem() {
    await(objects.queue("jobs", String.class).size());
    await(Future.all(IntStream.range(0, 2_100).mapToObj(key -> {
      steps.add(actor -> actor.textOf(ObjectCall.of("jobs", "get")));
      return objects.actor(Buyer.class, "later " + key).run();
    }).toList()));
    run(actor -> actor.textOf(ObjectCall.of("jobs", "put", "job")).then(Buyer::done));
    assertThat(notes(1)).containsExactly("done");
  }

  @Test
  void noContinuationBringsADroppedActorBack() {
    deployBank();
    await(Future.all(IntStream.range(0, 200).mapToObj(key -> {
      steps.add(actor -> actor.bank(Bank::charge, "1").then(Buyer::charged));
      return objects.actor(Buyer.class, "" + key).run().compose(ran -> objects.call("buyer/" + key, "drop"));
    }).toList()));
    until("the ends", () -> host.actors().get(0).waiting() + host.actors().get(0).tasks().get(0).open() == 0);
    assertThat(host.actors().get(0).actors()).isZero();
  }

  @Test
  void clientsNeitherSeeNorCallInternalOperations() {
    run(actor -> actor.note("made"));
    DictValue described = await(objects.describe("buyer/1"));
    assertThat(described.get("operations").toString()).contains("twice").doesNotContain("got");
    assertThatThrownBy(() -> await(buyer.got(1))).isInstanceOf(Denied.class);
    assertThatThrownBy(() -> kept.call("buyer/1", "done")).isInstanceOf(Denied.class);
    assertThatThrownBy(() -> await(buyer.cancel("mine"))).isInstanceOf(Denied.class);
    assertThat(await(objects.call("buyer/1", "cancel", 7)).truth()).as("that of every object").isFalse();
    assertThat(notes(1)).containsExactly("made");
  }
}
