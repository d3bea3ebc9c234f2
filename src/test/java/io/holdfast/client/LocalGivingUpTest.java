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
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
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

  @TestFactory
  Stream<DynamicTest> aForeignFutureThatAThreadHasAwaitedGetsItsItemWithAWarningIfNobodyWaits() {
    return foreignChains().keySet().stream().flatMap(chain -> Stream.of("await", "patient").map(way ->
        dynamicTest(chain + ", " + way, () -> {
          SharedQueue<String> jobs = objects.queue(chain + way, String.class);
          Future<?> foreign = foreignChains().get(chain).apply(jobs.get());
          catchThrowable(() -> foreign.await(25, MILLISECONDS));
          boolean waits = way.equals("patient");
          Thread waiter = new Thread(waits ? foreign::await : () -> { });
          waiter.start();
          until(() -> waiter.getState() == (waits ? Thread.State.WAITING : Thread.State.TERMINATED));
          await(jobs.put("job").compose(done -> jobs.size()));
          until(() -> "job".equals(foreign.result()) && warnings(chain + way + ".get").size() == (waits ? 0 : 1));
        })));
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
