package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.TestCall;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** A thread writes its call to an idle socket itself. These tests hold the client's event loop while it does. */
class CallersOwnWritesTest extends BridgeHost {
  private Vertx ofClient;
  private Semaphore loopGoesOn;
  private String name;
  private CuttingProxy network;
  private BridgePath path;
  private SharedObjects objects;
  private SharedCounter counter;
  private SharedQueue<String> queue;

  @BeforeEach
  void connect(TestInfo test) {
    ofClient = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
    loopGoesOn = new Semaphore(0);
    name = test.getTestMethod().orElseThrow().getName();
    network = await(new CuttingProxy(vertx(), bridge().port()).open());
    path = await(BridgePath.connect(ofClient, BridgeAddress.of("127.0.0.1", network.port(), RawClient.KEY)));
    objects = SharedObjects.over(ofClient, path);
    counter = objects.counter(name);
    queue = objects.queue(name + "-queue", String.class);
    await(queue.size());
  }

  @AfterEach
  void close() {
    loopGoesOn.release();
    await(objects.close());
    await(ofClient.close());
    await(network.close());
  }

  private static Object field(Object of, String name) throws ReflectiveOperationException {
    Field field = of.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(of);
  }

  /** A ping may have ended the loan, so this tries until the loop is held with one. */
  private void holdLoopWithLoan() {
    until("the socket is lent", () -> {
      await(counter.get());
      Promise<Void> held = Promise.promise();
      ofClient.runOnContext(turn -> {
        held.complete();
        loopGoesOn.acquireUninterruptibly();
      });
      await(held.future());
      boolean isLent = field(field(path, "calls"), "loan") != null;
      if (!isLent) {
        loopGoesOn.release();
      }
      return isLent;
    });
  }

  private void untilHostCounts(long count) {
    until("the host counts " + count, () -> await(TestCall.call(host(), name, "get")).equals(Value.of(count)));
  }

  @Test
  void aCallReachesTheHostWithoutTheEventLoop() {
    holdLoopWithLoan();
    Future<Long> first = counter.add();
    Future<Long> second = counter.add();
    untilHostCounts(1);
    loopGoesOn.release();
    assertThat(List.of(await(first), await(second))).containsExactly(1L, 2L);
  }

  @Test
  void anInterruptedThreadDoesNotCloseTheSocket() {
    holdLoopWithLoan();
    Thread.currentThread().interrupt();
    Future<Long> added = counter.add();
    assertThat(Thread.interrupted()).isTrue();
    untilHostCounts(1);
    loopGoesOn.release();
    assertThat(await(added)).isOne();
  }

  @Test
  void theLoopFinishesALongFrameBeforeItWritesTheNext() {
    String large = "0123456789".repeat(100_000);
    holdLoopWithLoan();
    queue.putNowait(large);
    queue.putNowait("after it");
    loopGoesOn.release();
    assertThat(await(queue.get(Wait.none()))).isEqualTo(large);
    assertThat(await(queue.get(Wait.none()))).isEqualTo("after it");
  }

  /** Only the order of the frames is promised: the host may still serve a call whose cancellation it has queued. */
  @Test
  void aCallIsNotWrittenAheadOfACancellation() throws ReflectiveOperationException {
    Promise<Void> signal = Promise.promise();
    Future<String> givenUp = objects.cancelledBy(queue, signal.future()).get(Wait.forever());
    await(queue.size());
    holdLoopWithLoan();
    signal.complete();
    Future<Long> later = counter.add();
    assertThat((AtomicReference<?>) field(field(field(path, "calls"), "loan"), "used")).hasNullValue();
    loopGoesOn.release();
    assertThat(failureOf(givenUp)).isInstanceOf(Cancelled.class);
    assertThat(await(later)).isOne();
  }

  @Test
  void aCallThatItsThreadHasWrittenCanBeCancelled() {
    Promise<Void> signal = Promise.promise();
    holdLoopWithLoan();
    Future<String> givenUp = objects.cancelledBy(queue, signal.future()).get(Wait.forever());
    signal.complete();
    loopGoesOn.release();
    assertThat(failureOf(givenUp)).isInstanceOf(Cancelled.class);
  }

  @Test
  void aCallDoesNotOvertakeTheClose() {
    holdLoopWithLoan();
    Future<Void> closed = objects.close();
    Future<Long> late = counter.add();
    loopGoesOn.release();
    await(closed);
    assertThat(failureOf(late)).isInstanceOf(Unavailable.class);
    untilHostCounts(0);
  }

  @Test
  void aCallWhoseAnswerIsLostRunsOnce() {
    holdLoopWithLoan();
    network.swallow(true);
    Future<Long> added = counter.add();
    untilHostCounts(1);
    network.cut();
    network.swallow(false);
    loopGoesOn.release();
    assertThat(await(added)).isOne();
    assertThat(await(counter.get())).isOne();
  }

  @Test
  void aCallWithoutANumberWhoseAnswerIsLostIsUnknown() {
    TestCall call = new TestCall(name, "add", new Caller(path.session(), "", Call.NOT_REPEATED, 0), Call.NO_DEADLINE);
    holdLoopWithLoan();
    network.swallow(true);
    path.call(call);
    untilHostCounts(1);
    network.cut();
    network.swallow(false);
    loopGoesOn.release();
    assertThat(failureOf(call.answer())).isInstanceOf(Unknown.class);
    assertThat(await(counter.get())).isOne();
  }

  @Test
  void theQuestionOfAWatchIsAskedAgainOnTheNextConnection() {
    await(counter.add());
    TestCall question = new TestCall(name, "facts", new Caller(path.session(), "", Call.NOT_REPEATED, 0),
        Call.NO_DEADLINE, 2, 10, 60_000);
    path.call(question);
    await(counter.get());
    network.cut();
    await(counter.add());
    assertThat(await(question.answer()).toString()).contains("became");
  }

  @Test
  void threadsThatCompeteForTheSocketKeepTheirOrderWhileConnectionsBreak() {
    int steps = 400;
    List<CompletableFuture<List<Long>>> threads = IntStream.range(0, 3).mapToObj(thread -> CompletableFuture
        .supplyAsync(() -> count(objects.counter(name + thread), steps, thread == 0), task -> new Thread(task).start()))
        .toList();
    List<Long> all = IntStream.rangeClosed(1, 2 * steps).mapToObj(Long::valueOf).toList();
    threads.forEach(thread -> assertThat(await(Future.fromCompletionStage(thread))).isEqualTo(all));
  }

  private List<Long> count(SharedCounter own, int steps, boolean cuts) {
    List<Long> answers = new ArrayList<>();
    for (int step = 1; step <= steps; step++) {
      Future<Long> first = own.add();
      if (cuts && step % 100 == 0) {
        network.cut();
      }
      Future<Long> second = own.add();
      answers.addAll(List.of(await(first), await(second)));
      await(own.get()); // a single call earns a loan
    }
    return answers;
  }
}
