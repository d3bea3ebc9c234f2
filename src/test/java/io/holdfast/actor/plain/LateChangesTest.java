package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostInside;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.value.Value;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Only calls change a key. Any other change is refused at the deployment, or fails a call. */
class LateChangesTest extends HostPerTest {
  private static Future<Long> fetch() {
    return Vertx.currentContext().executeBlocking(() -> 7L);
  }

  public static class Forgetful {
    private final List<Long> prices = new ArrayList<>();
    private long price;

    public void assigns() {
      fetch().onSuccess(fetched -> price = fetched).onFailure(Throwable::printStackTrace);
    }

    public void adds() {
      fetch().onSuccess(fetched -> prices.add(fetched + 1));
    }

    public void refersToField() {
      fetch().onSuccess(prices::add);
    }

    public void refersToMethod() {
      fetch().onSuccess(this::set);
    }

    public Future<Void> answersEarly() {
      fetch().onSuccess(fetched -> set(fetched + 1));
      return Future.succeededFuture();
    }

    public void usesStage() {
      CompletableFuture.supplyAsync(() -> 7L).thenAccept(fetched -> price = fetched);
    }

    public void usesPool() {
      ForkJoinPool.commonPool().execute(() -> price++);
    }

    public void usesThread() {
      new Thread(() -> price++).start();
    }

    public void usesContext() {
      Vertx.currentContext().runOnContext(later -> price++);
    }

    private void set(long fetched) {
      price = fetched;
    }
  }

  @Test
  void theDeploymentNamesEachCallbackThatNoCallWaitsFor() {
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.perKey("quote", Forgetful.class, key -> new Forgetful()))))
        .hasMessageContainingAll("in assigns, line", "in adds,", "in refersToField,", "in refersToMethod,",
            "in answersEarly,", "in usesStage,", "in usesPool,", "in usesThread,", "in usesContext,",
            "the field 'price'", "the field 'prices'", "return a Future");
    await(vertx.deployVerticle(SharedVerticle.perKey("quote", Forgetful.class, key -> new Forgetful())
        .without("price", "prices")));
  }

  public static class Patient {
    private final List<Long> prices = new ArrayList<>();
    private long price;

    public Future<Long> returnsChain() {
      if (price == 0) {
        return fetch().onSuccess(fetched -> price = fetched);
      }
      return Future.succeededFuture(price);
    }

    public Future<Long> returnsSameFuture() {
      Future<Long> fetching = fetch();
      fetching.onSuccess(prices::add);
      return fetching;
    }

    public Future<Long> completesPromise() {
      Promise<Long> done = Promise.promise();
      fetch().onSuccess(fetched -> done.complete(price += fetched));
      return done.future();
    }

    public long joins() {
      CompletableFuture.runAsync(() -> price++).join();
      return price;
    }

    public long changesAtOnce() {
      prices.forEach(each -> price += each);
      fetch().onFailure(Throwable::printStackTrace);
      return price;
    }
  }

  @Test
  void aCallbackThatItsCallWaitsForIsStored() {
    await(vertx.deployVerticle(SharedVerticle.perKey("quote", Patient.class, key -> new Patient()),
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
    List.of("returns_chain", "returns_same_future", "completes_promise", "joins").forEach(this::call);
    await(HostInside.extension(host).unloadAll());
    assertThat(call("changes_at_once")).isEqualTo(Value.of(22));
  }

  /** Gives its callback to a dependency, which no look at the class can tell from a synchronous one. */
  public static class Subscriber implements AutoCloseable {
    private final transient AtomicReference<Runnable> feed;
    private final transient AtomicBoolean isClosed;
    private long price;

    Subscriber(AtomicReference<Runnable> feed, AtomicBoolean isClosed) {
      this.feed = feed;
      this.isClosed = isClosed;
    }

    public void subscribe() {
      feed.set(() -> price += 100);
    }

    public long raise() {
      return ++price;
    }

    public long price() {
      return price;
    }

    public long count() {
      return ++price;
    }

    public void countAndThrow() {
      throw new IllegalStateException("at " + ++price);
    }

    @Override
    public void close() {
      isClosed.set(true);
    }
  }

  private final AtomicReference<Runnable> feed = new AtomicReference<>();
  private final AtomicBoolean isClosed = new AtomicBoolean();

  private void subscribe(ThreadingModel model) {
    await(vertx.deployVerticle(SharedVerticle.perKey("quote", Subscriber.class, key -> new Subscriber(feed, isClosed))
            .without("feed", "isClosed").reading("price", "count", "countAndThrow"),
        new DeploymentOptions().setThreadingModel(model)));
    call("raise");
    call("subscribe");
    isClosed.set(false);
  }

  private Value call(String operation) {
    return await(objects.call("quote/1", operation));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void anyOtherLateChangeFailsTheNextCall(ThreadingModel model) {
    subscribe(model);
    feed.get().run();
    assertThat(failureOf(objects.call("quote/1", "raise"))).isInstanceOf(Unavailable.class)
        .hasMessageContaining("after their call had ended");
    assertThat(call("raise")).isEqualTo(Value.of(2));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void soItDoesIfTheKeyHasLeftTheHeapMeanwhile(ThreadingModel model) {
    subscribe(model);
    feed.get().run();
    until("the key has left", () -> await(HostInside.extension(host).unloadAll().map(done -> isClosed.get())));
    assertThat(failureOf(objects.call("quote/1", "price"))).hasMessageContaining("after their call had ended");
    assertThat(call("price")).isEqualTo(Value.of(1));
  }

  @Test
  void aReadNeverShowsALateChange() {
    subscribe(ThreadingModel.EVENT_LOOP);
    feed.get().run();
    assertThat(failureOf(objects.call("quote/1", "price"))).hasMessageContaining("a callback");
    assertThat(call("price")).isEqualTo(Value.of(1));
  }

  @Test
  void aReadingMethodThatChangesTheStateFailsWithoutEffect() {
    subscribe(ThreadingModel.EVENT_LOOP);
    assertThat(failureOf(objects.call("quote/1", "count"))).hasMessageContaining("remove it from reading");
    assertThat(failureOf(objects.call("quote/1", "count_and_throw"))).hasMessageContaining("at 2");
    assertThat(call("raise")).isEqualTo(Value.of(2));
  }
}
