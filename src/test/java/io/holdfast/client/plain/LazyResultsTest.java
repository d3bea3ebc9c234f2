package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.LogLines;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.value.DictValue;
import io.reactivex.rxjava3.core.Completable;
import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Observable;
import io.reactivex.rxjava3.core.Single;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kotlin.sequences.Sequence;
import kotlin.sequences.SequenceScope;
import kotlin.sequences.SequencesKt;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Shares methods whose results do nothing until somebody subscribes. */
class LazyResultsTest extends WithHost {
  public interface Till {
    int pay();

    default Mono<Integer> mono() {
      return Mono.fromCallable(this::pay).subscribeOn(Schedulers.single());
    }

    default Uni<Integer> uni() {
      return Uni.createFrom().item(this::pay);
    }

    default Single<Integer> single() {
      return Single.fromCallable(this::pay);
    }

    default Maybe<Integer> maybe() {
      return Maybe.fromAction(this::pay);
    }

    default Completable completable() {
      return Completable.fromAction(this::pay);
    }

    default Object undeclared() {
      return mono();
    }

    default Future<Mono<Integer>> inFuture() {
      return Future.succeededFuture(mono());
    }

    default CompletionStage<Uni<Integer>> inStage() {
      return CompletableFuture.supplyAsync(this::uni, CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS));
    }

    default Mono<Single<Integer>> inMono() {
      return Mono.just(single());
    }

    default Future<Object> undeclaredInFuture() {
      return inFuture().map(mono -> mono);
    }

    default Object undeclaredFuture() {
      return inFuture();
    }

    default Object undeclaredStage() {
      return inStage();
    }

    default Future<Flux<Integer>> fluxInFuture() {
      return Future.succeededFuture(flux());
    }

    default CompletionStage<Mono<Boolean>> subscribesOnLoop() {
      return inStage().thenApply(any -> Mono.fromCallable(Context::isOnEventLoopThread));
    }

    default Flux<Integer> flux() {
      return Flux.range(1, 3);
    }

    default Multi<Integer> multi() {
      return Multi.createFrom().range(1, 4);
    }

    default Flowable<Integer> flowable() {
      return Flowable.range(1, 3);
    }

    default Observable<Integer> observable() {
      return Observable.range(1, 3);
    }

    default Publisher<Integer> publisher() {
      return Mono.just(1);
    }

    default Flux<Integer> closed() {
      return flux().concatWith(Mono.error(new IllegalStateException("closed")));
    }

    default Flux<String> endlessFlux() {
      return Flux.just("x".repeat(1 << 20)).repeat().doOnCancel(this::pay);
    }

    default Observable<String> endlessObservable() {
      return Observable.just("x".repeat(1 << 20)).repeat().doOnDispose(this::pay);
    }
  }

  public static class CountingTill implements Till {
    private final AtomicInteger paid = new AtomicInteger();

    @Override
    public int pay() {
      return paid.incrementAndGet();
    }
  }

  @Test
  void theHostSubscribesOnceAndAnswersWithTheValues() {
    String name = share(new CountingTill());
    assertThat(Stream.of("mono", "uni", "single", "maybe", "completable", "undeclared").map(each -> call(name, each)))
        .containsExactly(1L, 2L, 3L, null, null, 6L);
    assertThat(Stream.of("flux", "multi", "flowable", "observable").map(each -> call(name, each)))
        .containsOnly(List.of(1L, 2L, 3L));
    assertThat(call(name, "publisher")).isEqualTo(List.of(1L));
    assertThatThrownBy(() -> call(name, "closed")).isInstanceOf(Failed.class).hasMessage("closed");
  }

  @Test
  void aProxyCallsOnceForEachSubscription() {
    Till till = objects.blocking().existing(Till.class, share(new CountingTill()));
    Mono<Integer> later = till.mono();
    assertThat(List.of(till.pay(), later.block(), later.block(), till.uni().await().indefinitely(),
        till.single().blockingGet())).containsExactly(1, 2, 3, 4, 5);
    assertThat(till.maybe().blockingGet()).isNull();
    till.completable().blockingAwait();
    assertThat(till.pay()).isEqualTo(8);
    assertThat(List.of(till.flux().limitRate(1).toIterable(), till.multi().subscribe().asIterable(),
        till.flowable().blockingIterable(1), till.observable().blockingIterable()))
        .allSatisfy(items -> assertThat(items).containsExactly(1, 2, 3));
    assertThat(Flux.from(till.publisher()).blockLast()).isEqualTo(1);
    assertThatThrownBy(till.closed()::blockLast).isInstanceOf(IllegalStateException.class).hasMessage("closed");
  }

  @Test
  void aLazyResultInsideAFutureIsSubscribedToOnce() {
    String name = share(new CountingTill());
    assertThat(Stream.of("in_future", "in_stage", "in_mono", "undeclared_in_future", "undeclared_future",
        "undeclared_stage", "flux_in_future", "subscribes_on_loop").map(each -> call(name, each)))
        .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, List.of(1L, 2L, 3L), true);
    Till till = objects.blocking().existing(Till.class, name);
    assertThat(List.of(await(till.inFuture()).block(), till.inMono().block().blockingGet())).containsExactly(7, 8);
    assertThat(await(till.fluxInFuture()).toIterable()).containsExactly(1, 2, 3);
  }

  public static class Unusual {
    public Future<Mono<Thread>> thread() {
      return Future.succeededFuture(Mono.empty());
    }

    public Future<Ticker> ticker() {
      return Future.succeededFuture(new Ticker());
    }
  }

  public static class Ticker implements Publisher<Integer> {
    public int price = 3;

    @Override
    public void subscribe(Subscriber<? super Integer> subscriber) {
    }
  }

  @Test
  void aNamedMethodMustWorkAndABeanThatPublishesStaysData() {
    assertThatThrownBy(() -> share(new Unusual(), "thread")).hasMessageContaining("java.lang.Thread");
    assertThat(call(share(new Unusual(), "ticker"), "ticker")).isEqualTo(Map.of("price", 3L));
  }

  public static class Exchange {
    public Ticker open() {
      return new Ticker();
    }

    public Ticker open(String symbol) {
      return new Ticker();
    }

    public Ticker closed() {
      return new Ticker() {
        @Override
        public void subscribe(Subscriber<? super Integer> subscriber) {
          Flux.just(1).subscribe(subscriber);
        }
      };
    }
  }

  public interface ExchangeView {
    Future<Ticker> open(String symbol);
  }

  @Test
  void aCallerThatDeclaresABeanGetsItAlthoughItPublishesForEver() {
    assertThat(await(objects.existing(ExchangeView.class, share(new Exchange())).open("tea")).price).isEqualTo(3);
  }

  @Test
  void anyOtherCallerGetsItsItemsAndTheLogSaysHowToSendTheGetters() {
    try (LogLines log = new LogLines("io.holdfast.model.binding.PublishingBeans")) {
      assertThat(call(share(new Exchange()), "closed")).isEqualTo(List.of(1L));
      call(share(new CountingTill()), "flux");
      assertThat(log.messages()).singleElement().asString().contains("Ticker", "return a record");
    }
  }

  @Test
  void anEndlessResultIsCancelledAtTheLimit() {
    String name = share(new CountingTill());
    for (String operation : List.of("endless_flux", "endless_observable")) {
      assertThatThrownBy(() -> call(name, operation)).hasMessageContaining("more than 16777216 bytes");
    }
    assertThat(call(name, "pay")).isEqualTo(3L);
  }

  @Test
  void aWorkerSubscribesToTheResultsOfClassesAndFunctions() {
    await(host().create("pool", "workers", DictValue.of()));
    Workers workers = Workers.attach(objects);
    await(workers.offer("till", CountingTill.class));
    await(objects.host().create("till", Optional.of("till"), DictValue.of()));
    assertThat(call("till", "mono")).isEqualTo(1L);
    await(workers.offer("count", (Integer last) -> Flux.range(1, last)));
    assertThat(call("workers", "call", "count", List.of(2))).isEqualTo(List.of(1L, 2L));
    await(workers.offer("later", (Integer last) -> Future.succeededFuture(Flux.range(1, last))));
    assertThat(call("workers", "call", "later", List.of(2))).isEqualTo(List.of(1L, 2L));
  }

  public static class Kitchen {
    public ListenableFuture<Integer> ofGuava() {
      return SettableFuture.create();
    }

    public List<Single<Integer>> singles() {
      return List.of(Single.just(1));
    }

    public Sequence<Integer> sequence() {
      return SequencesKt.sequenceOf(1, 2);
    }
  }

  @Test
  void workThatNobodyAwaitsIsNamedAsSuch() {
    String name = share(new Kitchen());
    assertThatThrownBy(() -> call(name, "singles")).hasMessageContaining("nobody subscribes")
        .hasMessageNotContaining("getters");
    assertThatThrownBy(() -> call(name, "sequence")).hasMessageContaining("toList()")
        .hasMessageNotContaining("getters");
    assertThatThrownBy(() -> call(name, "of_guava")).hasMessageContainingAll("SettableFuture", "CompletionStage");
  }

  @Test
  void aSuspendFunctionIsLeftOutWithItsReason() {
    assertThat(new PlainClass(SequenceScope.class, null, Set.of()).list().explain("yield"))
        .contains("suspend function", "future { }").doesNotContain("getters");
  }
}
