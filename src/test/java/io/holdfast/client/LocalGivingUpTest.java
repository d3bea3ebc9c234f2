package io.holdfast.client;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.holdfast.client.call.LateResults;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.object.ObjectType;
import io.holdfast.object.SharedObject;
import io.holdfast.object.WaitLine;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Giving up in the host's own JVM, where calls have no request ids. */
class LocalGivingUpTest extends GivingUpContract {
  @Closing
  private final LogLines log = new LogLines(SharedObjects.class);

  @BeforeAll
  void start() {
    vertx = Vertx.vertx();
    await(Host.start(vertx, new HostOptions().addType(ObjectType.of(TicketsObject.class))));
    objects = SharedObjects.connect(vertx).await();
  }

  private List<String> warnings(String call) {
    return log.messages().stream().filter(line -> line.startsWith(call)).toList();
  }

  private static Map<String, Function<Future<?>, Future<?>>> foreignChains() {
    return Map.of("compose", call -> Future.succeededFuture().compose(other -> call).onFailure(why -> { }),
        "all", call -> Future.all(call, Future.succeededFuture()).map(both -> both.resultAt(0)),
        "promise", call -> Future.<Object>future(call::onComplete));
  }

  @TestFactory
  Stream<DynamicTest> whatComesAfterTheTimeoutOfAForeignFutureGoesBack() {
    return foreignChains().entrySet().stream().flatMap(chain -> operations().entrySet().stream().flatMap(operation ->
        Stream.of("timeout", "stage").map(way -> dynamicTest(chain.getKey() + ", " + operation.getKey() + ", " + way,
            () -> {
              Scarce object = operation.getValue().get();
              Future<?> foreign = chain.getValue().apply(object.take().get());
              if (way.equals("timeout")) {
                timeOut(foreign);
              } else {
                foreign.toCompletionStage().toCompletableFuture().cancel(true);
              }
              await(object.supply().get());
              until(foreign::isComplete);
              assertThat(foreign.cause()).isInstanceOf(Cancelled.class);
              await(object.takeAll().get());
            }))));
  }

  @Test
  void aForeignChainThatRetriesAfterItsTimeoutTakesNothing() {
    SharedQueue<String> jobs = objects.queue("retried", String.class);
    AtomicInteger attempts = new AtomicInteger();
    Future<String> chain = vertx.timer(1).compose(fired -> retrying(jobs, attempts));
    timeOut(chain);
    await(jobs.put("job"));
    until(() -> attempts.get() >= 2 || chain.isComplete());
    assertThat(chain.isComplete()).isFalse();
    assertThat(await(jobs.get())).isEqualTo("job");
  }

  private static Future<String> retrying(SharedQueue<String> jobs, AtomicInteger attempts) {
    Future<String> call = jobs.get();
    attempts.incrementAndGet();
    return call.recover(why -> retrying(jobs, attempts));
  }

  @Test
  void aForeignChainThatHasALockRunsToItsRelease() {
    SharedQueue<String> jobs = objects.queue("locked", String.class);
    SharedLock lock = objects.lock("around");
    Promise<Void> start = Promise.promise();
    Promise<Void> inside = Promise.promise();
    Future<String> chain = start.future().compose(now -> lock.acquire())
        .compose(held -> inside.tryComplete() ? jobs.get() : null).compose(job -> lock.release().map(job));
    SharedLock other = objects.lock("around");
    await(other.acquire());
    start.complete();
    await(other.release().compose(done -> inside.future()));
    timeOut(chain);
    await(jobs.put("job"));
    until(chain::isComplete);
    assertThat(chain.result()).isEqualTo("job");
  }

  private static final Map<String, Executor> THREADS = Map.of("platform", task -> Thread.ofPlatform().start(task),
      "virtual", Thread::startVirtualThread);

  private interface AwaitCase {
    void run(Function<Future<?>, Future<?>> chain, Executor thread, SharedQueue<String> jobs);
  }

  private Stream<DynamicTest> onEachChainAndThread(String name, AwaitCase test) {
    return foreignChains().entrySet().stream().flatMap(chain -> THREADS.entrySet().stream().map(thread -> {
      String label = name + "-" + chain.getKey() + "-" + thread.getKey();
      return dynamicTest(label,
          () -> test.run(chain.getValue(), thread.getValue(), objects.queue(label, String.class)));
    }));
  }

  private static void giveUpAwait(Future<?> foreign, Executor thread) {
    assertThat(CompletableFuture.supplyAsync(() -> catchThrowable(() -> foreign.await(1, MILLISECONDS)), thread).join())
        .isInstanceOf(TimeoutException.class);
  }

  @TestFactory
  Stream<DynamicTest> whatComesAfterTheAwaitOfAForeignFutureGoesBack() {
    return onEachChainAndThread("left", (chain, thread, jobs) -> {
      Future<?> foreign = chain.apply(jobs.get());
      giveUpAwait(foreign, thread);
      await(jobs.put("job"));
      until(foreign::isComplete);
      assertThat(foreign.cause()).isInstanceOf(Cancelled.class);
      assertThat(await(jobs.get())).isEqualTo("job");
    });
  }

  @TestFactory
  Stream<DynamicTest> aThreadThatAwaitsAForeignFutureAgainGetsItsItem() {
    return onEachChainAndThread("back", (chain, thread, jobs) -> {
      Future<?> foreign = chain.apply(jobs.get());
      giveUpAwait(foreign, thread);
      CompletableFuture<Thread> waiter = new CompletableFuture<>();
      CompletableFuture<Object> got = CompletableFuture.supplyAsync(() -> {
        waiter.complete(Thread.currentThread());
        return foreign.await();
      }, thread);
      until(() -> LockSupport.getBlocker(waiter.join()) instanceof AbstractQueuedSynchronizer);
      await(jobs.put("job"));
      assertThat(await(Future.fromCompletionStage(got))).isEqualTo("job");
      assertThat(await(jobs.size())).isZero();
    });
  }

  @Test
  void aVerticleThatAwaitsAForeignFutureGetsItsItem() {
    SharedQueue<String> jobs = objects.queue("of-verticle", String.class);
    CompletableFuture<Thread> waiter = new CompletableFuture<>();
    Promise<String> got = Promise.promise();
    await(vertx.deployVerticle(context -> {
      context.runOnContext(there -> {
        waiter.complete(Thread.currentThread());
        got.complete(vertx.timer(1).compose(fired -> jobs.get()).await());
      });
      return Future.succeededFuture();
    }, new DeploymentOptions().setThreadingModel(ThreadingModel.VIRTUAL_THREAD)));
    until(() -> LockSupport.getBlocker(waiter.join()) instanceof AbstractQueuedSynchronizer);
    await(jobs.put("job"));
    assertThat(await(got.future())).isEqualTo("job");
  }

  @Test
  void aCallThatBeginsAfterTheAwaitHasEndedTakesNothing() {
    SharedQueue<String> jobs = objects.queue("begun-late", String.class);
    await(jobs.put("job"));
    Promise<Void> start = Promise.promise();
    Future<String> chain = start.future().compose(now -> jobs.get());
    giveUpAwait(chain, Runnable::run);
    vertx.runOnContext(loop -> start.complete());
    until(chain::isComplete);
    assertThat(chain.cause()).isInstanceOf(Cancelled.class);
    assertThat(await(jobs.get())).isEqualTo("job");
  }

  @RepeatedTest(20)
  void theCallsOfOneAwaitKeepTheirOrder() throws TimeoutException {
    SharedQueue<Integer> jobs = objects.queue("in-order", Integer.class);
    List<Integer> numbers = IntStream.range(0, 500).boxed().toList();
    List<Integer> seen = new CopyOnWriteArrayList<>();
    Future<?> all = Future.all(numbers.stream().map(each -> jobs.get().map(seen::add)).toList());
    Thread waiter = Thread.currentThread();
    Thread.ofPlatform().start(() -> {
      until(() -> LockSupport.getBlocker(waiter) instanceof AbstractQueuedSynchronizer);
      numbers.forEach(jobs::put);
    });
    all.await(1, TimeUnit.MINUTES);
    assertThat(seen).isEqualTo(numbers);
  }

  @Test
  void warningsAreLimitedInEachMinute() {
    LateResults late = new LateResults();
    for (int second = 0; second < 120; second++) {
      late.warn("flood-" + second / 2, LateResults.Obstacle.NO_WAY_BACK, second * 1_000L);
    }
    assertThat(warnings("flood-")).hasSize(2 * LateResults.MOST_PER_MINUTE).doesNotHaveDuplicates();
  }

  public static class OwnInbox extends LinkedBlockingQueue<String> {
    private static final long serialVersionUID = 1;
  }

  @Test
  void whatCannotGoBackIsReported() {
    Future<?> both = Future.all(objects.queue("half").get(), objects.queue("never").get());
    Future.<Object>future(limited -> {
      both.onComplete(limited);
      await(objects.queue("half").put(Value.of(1)).compose(done -> objects.queue("half").size()));
      limited.fail(new TimeoutException());
    });
    await(vertx.deployVerticle(SharedVerticle.ofPlain("inbox", new OwnInbox())));
    Future<?> taken = objects.call("inbox", "take");
    timeOut(taken);
    objects.call("inbox", "release"); // it must not wait for the take, or hold up the put
    objects.call("inbox", "put", "job");
    await(objects.queue("queued", String.class).put("job"));
    Future<?> early = objects.queue("queued").get();
    await(early);
    early.toCompletionStage().toCompletableFuture().thenApplyAsync(job -> job, never -> { }).orTimeout(1, MILLISECONDS);
    until(() -> Stream.of("half.get", "inbox.take", "queued.get").allMatch(call -> warnings(call).size() == 1));
    assertThat(await(taken)).isEqualTo(Value.of("job"));
  }

  @SharedType("tickets")
  public interface Tickets {
    @Operation
    Future<String> draw(Wait wait);

    @Operation
    Future<Long> add(long count);
  }

  static final class TicketsObject extends SharedObject<TicketsObject.Fact> implements Tickets {
    sealed interface Fact {
      long count();
    }

    record Added(long count) implements Fact {
    }

    private long left;
    private final WaitLine waiting = openWhile(() -> left > 0);

    public Future<String> draw(Wait wait) {
      return waiting.enterOr(wait, () -> null, () -> "ticket " + add(-1).result());
    }

    public Future<Long> add(long count) {
      commit(new Added(count));
      return Future.succeededFuture(left);
    }

    protected void apply(Fact fact) {
      left += fact.count();
    }

    protected Runnable undo(Fact fact) {
      return () -> left -= fact.count();
    }

    protected BooleanSupplier putBack(Fact fact) {
      return () -> add(-fact.count()).succeeded();
    }

    protected Stream<Fact> snapshot() {
      return Stream.of(new Added(left));
    }
  }

  @Test
  void aTypeOfTheProgramTakesBackWhatItDeclares() {
    Tickets tickets = objects.object(Tickets.class, "tickets", DictValue.of());
    timeOut(tickets.draw(Wait.forever()));
    await(tickets.add(1));
    assertThat(await(tickets.draw(Wait.forever()))).isEqualTo("ticket 0");
  }
}
