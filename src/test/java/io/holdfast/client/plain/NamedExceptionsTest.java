package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.exceptions.NamedExceptions;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Arguments;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.object.ObjectType;
import io.holdfast.object.SharedObject;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/** Exceptions that the program names to its client keep their class, however it calls. */
class NamedExceptionsTest extends WithHost {
  private static final AtomicBoolean STRANGER_HAS_RUN = new AtomicBoolean();

  private String shop;

  abstract static class ShopException extends RuntimeException {
    ShopException(String message) {
      super(message);
    }
  }

  static final class NotFound extends ShopException {
    public final long id;

    NotFound(long id) {
      super("no order " + id);
      this.id = id;
    }
  }

  static final class Burdened extends ShopException {
    public final Object load = Thread.currentThread();

    Burdened() {
      super("heavy");
    }
  }

  static final class Gone extends ResponseStatusException {
    public final int days = Integer.parseInt("3");

    Gone() {
      super(HttpStatus.GONE);
    }
  }

  public static final class Closed extends Exception {
  }

  static final class Stranger extends RuntimeException {
    static {
      STRANGER_HAS_RUN.set(true);
    }
  }

  public interface Orders {
    int find(String what);

    CompletableFuture<Integer> findLater(String what);

    int open() throws Closed;
  }

  public interface CarelessOrders {
    int open();
  }

  public interface OrdersView {
    Future<Integer> find(String what);

    Future<Integer> open();

    Future<OrdersView> branch();
  }

  public interface Branch extends java.rmi.Remote {
    int find(String what);
  }

  public static class Shop implements Orders, Branch {
    static int fail(String what) {
      throw switch (what) {
        case "order" -> new NotFound(7);
        case "burden" -> new Burdened();
        case "conflict" -> new ResponseStatusException(HttpStatus.CONFLICT, "taken");
        case "gone" -> new Gone();
        case "cancelled" -> new CancellationException("never mind");
        case "stranger" -> new Failed(NamedExceptionsTest.class.getName() + "$Stranger", "boo");
        default -> new UnsupportedOperationException(what) { };
      };
    }

    @Override
    public int find(String what) {
      return fail(what);
    }

    @Override
    public CompletableFuture<Integer> findLater(String what) {
      return CompletableFuture.completedFuture(what).thenApply(Shop::fail);
    }

    @Override
    public int open() throws Closed {
      throw new Closed();
    }

    public Branch branch() {
      return new Shop();
    }
  }

  @SharedType("outlet")
  public interface Outlet {
    @Operation(reads = true)
    Future<Integer> look(String what);

    @Operation
    Future<Integer> find(String what);
  }

  public static class OutletActor extends Actor<OutletActor.State> implements Outlet {
    public record State(int sold) {
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Integer> look(String what) {
      return find(what);
    }

    @Override
    public Future<Integer> find(String what) {
      return Future.succeededFuture(Shop.fail(what));
    }
  }

  @SharedType("till")
  public interface Till {
    @Operation
    Future<Integer> find(String what);
  }

  static final class TillObject extends SharedObject<TillObject.Fact> implements Till {
    sealed interface Fact permits Sold {
    }

    record Sold() implements Fact {
    }

    @Override
    public Future<Integer> find(String what) {
      return Future.succeededFuture(Shop.fail(what));
    }

    @Override
    protected void apply(Fact fact) {
    }

    @Override
    protected Stream<Fact> snapshot() {
      return Stream.empty();
    }
  }

  @BeforeAll
  void deploy() {
    host().register(ObjectType.of(TillObject.class));
    shop = share(new Shop());
    await(vertx().deployVerticle(Actors.of(OutletActor.class)));
    Workers workers = Workers.attach(objects);
    await(workers.offer("find", (String what) -> Shop.fail(what)));
    await(workers.offer("Shop", Shop.class, "find"));
    await(objects.host().create("Shop", Optional.of("in-worker"), DictValue.of()));
  }

  private interface Way extends BiFunction<SharedObjects, String, Throwable> {
  }

  private static Named<Way> way(String name, Way way) {
    return Named.of(name, way);
  }

  Stream<Named<Way>> ways() {
    return Stream.of(
        way("a view", (client, what) -> failureOf(view(client).find(what))),
        way("await", (client, what) -> catchThrowable(() -> view(client).find(what).await())),
        way("a pinned view with a deadline", (client, what) ->
            failureOf(client.within(client.pinned(view(client)), Duration.ofMinutes(1)).find(what))),
        way("a child", (client, what) -> failureOf(await(view(client).branch()).find(what))),
        way("an object in a worker", (client, what) ->
            failureOf(client.existing(OrdersView.class, "in-worker").find(what))),
        way("a call by name", (client, what) -> failureOf(client.call(shop, "find", what))),
        way("an actor", (client, what) -> failureOf(client.actor(Outlet.class, "a").find(what))),
        way("an idempotent call", (client, what) -> failureOf(client.idempotentCall(UUID.randomUUID().toString(),
            "outlet/a", "find", Arguments.positional(Value.of(what)), null))),
        way("until", (client, what) ->
            failureOf(client.until(client.actor(Outlet.class, "a"), each -> each.look(what), any -> true))),
        way("a function", (client, what) -> failureOf(client.pool().apply("find", Integer.class, what))),
        way("a map", (client, what) -> failureOf(client.pool().map("find", Integer.class, List.of(what)))),
        way("a batch", (client, what) ->
            failureOf(client.batch(till(client), calls -> calls.find(what)))),
        way("together", (client, what) -> failureOf(client.together(calls -> calls.of(till(client)).find(what)))),
        way("a blocking proxy", (client, what) -> catchThrowable(() -> blocking(client).find(what))),
        way("a CompletableFuture", (client, what) ->
            catchThrowable(() -> blocking(client).findLater(what).get()).getCause()));
  }

  private OrdersView view(SharedObjects client) {
    return client.existing(OrdersView.class, shop);
  }

  private static Till till(SharedObjects client) {
    return client.object(Till.class, "till", DictValue.of());
  }

  private Orders blocking(SharedObjects client) {
    return client.blocking().existing(Orders.class, shop);
  }

  private List<SharedObjects> newClients() {
    return List.of(connect(port), await(SharedObjects.connect(vertx())));
  }

  @ParameterizedTest
  @MethodSource("ways")
  void aNamedClassAndItsSubclassesArriveWithTheirFields(Way way) {
    for (Class<? extends Exception> named : List.of(NotFound.class, ShopException.class, RuntimeException.class)) {
      for (SharedObjects client : newClients()) {
        assertThat(way.apply(client, "order")).as("before it is named").isInstanceOf(Failed.class);
        client.throwing(named);
        for (int repeat = 0; repeat < 2; repeat++) { // only the first time loads classes
          assertThat(way.apply(client, "order")).hasMessageEndingWith("no order 7").hasCauseInstanceOf(Failed.class)
              .isInstanceOfSatisfying(NotFound.class, copy -> assertThat(copy.id).isEqualTo(7));
        }
        await(client.close());
      }
    }
  }

  @ParameterizedTest
  @MethodSource("ways")
  void anAnswerCannotMakeTheClientInitializeAnotherClass(Way way) {
    assertThat(way.apply(connect(port).throwing(ShopException.class), "stranger")).isInstanceOf(Failed.class);
    assertThat(STRANGER_HAS_RUN).isFalse();
  }

  @Test
  void errorsOfHoldfastAndOfOtherClientsStayAsTheyAre() {
    SharedObjects client = connect(port).throwing(Exception.class);
    assertThat(failureOf(client.existing(OrdersView.class, "nobody").find("order")))
        .isInstanceOf(HoldfastException.NoSuchObject.class);
    assertThat(failureOf(client.list("empty", String.class).pop())).isInstanceOf(Failed.class);
    assertThat(failureOf(view(objects).find("order"))).isInstanceOf(Failed.class);
    assertThatThrownBy(() -> client.throwing(HoldfastException.Timeout.class)).hasMessageContaining("always keeps");
  }

  @Test
  void aCheckedExceptionNeedsADeclarationOnlyOnABlockingMethod() {
    SharedObjects client = connect(port).throwing(Closed.class);
    assertThat(failureOf(view(client).open())).isInstanceOf(Closed.class).hasMessage(null);
    assertThatThrownBy(blocking(client)::open).isInstanceOf(Closed.class);
    try (LogLines log = new LogLines(NamedExceptions.class)) {
      CarelessOrders careless = client.blocking().existing(CarelessOrders.class, shop);
      assertThatThrownBy(careless::open).isInstanceOf(Failed.class);
      assertThat(log.messages()).singleElement().asString().contains("Closed", "Declare it");
    }
  }

  @Test
  void aCopyThatLacksAFieldKeepsItsClassAndWarnsOnce() {
    SharedObjects client = connect(port).throwing(ShopException.class);
    try (LogLines log = new LogLines(NamedExceptions.class)) {
      assertThat(failureOf(view(client).find("burden"))).isInstanceOf(Burdened.class).hasMessage("heavy");
      assertThatThrownBy(() -> blocking(client).find("burden")).isInstanceOf(Burdened.class);
      assertThat(log.messages()).singleElement().asString().contains("Burdened", "lacks load");
    }
  }

  @Test
  void springsExceptionKeepsItsStatusAndReason() {
    SharedObjects client = connect(port).throwing(ResponseStatusException.class);
    try (LogLines log = new LogLines(NamedExceptions.class)) {
      assertThat(failureOf(view(client).find("conflict"))).hasMessage("409 CONFLICT \"taken\"").isInstanceOfSatisfying(
          ResponseStatusException.class, copy -> assertThat(copy.getBody().getStatus()).isEqualTo(409));
      assertThat(failureOf(view(client).find("gone"))).isInstanceOfSatisfying(Gone.class,
          copy -> assertThat(List.of(copy.getStatusCode().value(), copy.days)).containsExactly(410, 3));
      assertThat(log.messages()).isEmpty();
    }
  }

  @Test
  void aCallThatHasRunDoesNotLookCancelled() {
    CompletableFuture<Integer> found = view(connect(port).throwing(RuntimeException.class)).find("cancelled")
        .toCompletionStage().toCompletableFuture();
    assertThat(catchThrowable(found::get)).hasCauseExactlyInstanceOf(IllegalStateException.class);
    assertThat(found.isCancelled()).isFalse();
  }

  @Test
  void theFailureArrivesOnTheCallersContext() {
    SharedObjects client = connect(port).throwing(ShopException.class);
    Context caller = vertx().getOrCreateContext();
    Promise<Context> heard = Promise.promise();
    caller.runOnContext(now -> view(client).find("order").onFailure(why -> heard.complete(Vertx.currentContext())));
    assertThat(await(heard.future())).isSameAs(caller);
  }

  @Test
  void aWaitThatTheProgramGivesUpStillTakesNothing() {
    SharedObjects client = connect(port).throwing(RuntimeException.class);
    SharedQueue<String> jobs = client.queue("jobs", String.class);
    await(jobs.put("first"));
    await(jobs.get());
    assertThat(failureOf(client.existing(Jobs.class, "jobs").get(Wait.forever()).timeout(50, TimeUnit.MILLISECONDS)))
        .isInstanceOf(TimeoutException.class);
    await(jobs.put("second"));
    assertThat(await(jobs.get(Wait.ofMillis(10_000)))).isEqualTo("second");
  }

  public interface Jobs {
    Future<String> get(Wait wait);
  }
}
