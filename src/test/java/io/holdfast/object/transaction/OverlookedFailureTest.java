package io.holdfast.object.transaction;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.SharedVerticle;
import io.holdfast.value.Value;
import io.vertx.core.CompositeFuture;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A method debits an empty wallet, and then credits another. The credit counts only if it has seen the debit fail. */
class OverlookedFailureTest {
  @TempDir
  static Path data;
  private static Bank bank;

  public static class Wallet {
    private long cents;

    public long add(long amount) {
      if (cents + amount < 0) {
        throw new IllegalStateException("short");
      }
      cents += amount;
      return cents;
    }
  }

  public interface WithFuture {
    Future<Long> add(long amount);
  }

  public interface WithStage {
    CompletableFuture<Long> add(long amount);
  }

  public interface WithNothing {
    void add(long amount);
  }

  record Views(String name) {
    Future<Long> add(long amount) {
      return bank.objects.existing(WithFuture.class, name).add(amount);
    }

    CompletableFuture<Long> stage(long amount) {
      return bank.objects.blocking().existing(WithStage.class, name).add(amount);
    }

    Future<Long> ofBlockingView(long amount) {
      return bank.objects.blocking().existing(WithFuture.class, name).add(amount);
    }

    Object withoutResult(long amount) {
      bank.objects.existing(WithNothing.class, name).add(amount);
      return null;
    }

    Future<?> inBatch(long amount) {
      return bank.objects.batch(bank.objects.existing(WithFuture.class, name), wallet -> wallet.add(amount));
    }

    Future<Value> untyped(long amount) {
      return bank.objects.call(name, "add", Value.of(amount));
    }
  }

  enum Debit {
    DROPPED(false, wallet -> wallet.add(-5)),
    MAPPED(false, wallet -> wallet.add(-5).map(left -> left + 1).mapEmpty()),
    ON_SUCCESS(false, wallet -> wallet.add(-5).onSuccess(left -> { })),
    COMPOSED(false, wallet -> wallet.add(-5).compose(wallet::add)),
    IN_A_STEP(false, wallet -> wallet.add(0).compose(left -> wallet.add(-5))),
    LIMITED(false, wallet -> wallet.add(-5).timeout(1, TimeUnit.MINUTES).eventually(Future::succeededFuture)),
    VOID(false, wallet -> wallet.withoutResult(-5)),
    UNTYPED(false, wallet -> wallet.untyped(-5)),
    IN_BATCH(false, wallet -> wallet.inBatch(-5)),
    STAGE(false, wallet -> wallet.stage(-5)),
    OF_BLOCKING_VIEW(false, wallet -> wallet.ofBlockingView(-5)),
    ALL(false, wallet -> Future.all(wallet.add(0), wallet.add(-5))),
    ALL_ON_SUCCESS(false, wallet -> Future.all(wallet.add(-5), wallet.add(0)).onSuccess(both -> { })),
    ALL_IN_ALL(false, wallet -> Future.all(Future.all(wallet.add(-5), wallet.add(0)), wallet.add(0))),
    JOIN(false, wallet -> Future.join(wallet.add(-5), wallet.add(0)).mapEmpty()),
    ANY(false, wallet -> Future.any(wallet.add(-5), wallet.add(-6))),
    STAGE_APPLIED(false, wallet -> wallet.stage(-5).thenApply(left -> left + 1).thenAccept(left -> { })),
    STAGE_IN_A_STEP(false, wallet -> wallet.stage(0).thenCompose(left -> wallet.stage(-5))),
    STAGE_COMBINED(false, wallet -> wallet.stage(0).thenCombine(wallet.stage(-5), Long::sum)),
    STAGES(false, wallet -> CompletableFuture.allOf(wallet.stage(0), wallet.stage(-5))),
    TO_STAGE(false, wallet -> wallet.add(-5).toCompletionStage().toCompletableFuture().thenApply(left -> left + 1)),
    TO_STAGE_IN_A_STEP(false, wallet -> wallet.add(0).toCompletionStage()
        .thenCompose(left -> wallet.add(-5).toCompletionStage())),
    ANY_OTHER(true, wallet -> Future.any(wallet.add(-5), wallet.add(0))),
    RECOVERED_PART(true, wallet -> Future.all(wallet.add(-5).otherwise(0L), wallet.add(0))),
    RECOVERED_ALL(true, wallet -> Future.all(wallet.add(-5), wallet.add(-6)).recover(why -> wallet.add(0).mapEmpty())),
    INSPECTED_JOIN(true, wallet -> {
      CompositeFuture both = Future.join(wallet.add(-5), wallet.add(0));
      return both.onComplete(ended -> both.causes());
    }),
    RECOVERED_STAGE_STEP(true, wallet -> wallet.stage(0).thenCompose(left -> wallet.stage(-5)).thenApply(left -> left)
        .handle((left, why) -> 0L)),
    STAGE_WHEN_COMPLETE(true, wallet -> wallet.stage(-5).whenComplete((left, why) -> { })),
    RECOVERED_TO_STAGE(true, wallet -> wallet.add(0).toCompletionStage()
        .thenCompose(left -> wallet.add(-5).toCompletionStage()).exceptionally(why -> 0L)),
    OTHERWISE(true, wallet -> wallet.add(-5).otherwise(0L)),
    ON_FAILURE(true, wallet -> wallet.add(-5).map(left -> left + 1).onFailure(why -> { })),
    RECOVERED_STEP(true, wallet -> wallet.add(0).compose(left -> wallet.add(-5)).recover(why -> wallet.add(0))),
    RECOVERED_UNTYPED(true, wallet -> wallet.untyped(-5).otherwiseEmpty()),
    RECOVERED_BATCH(true, wallet -> wallet.inBatch(-5).otherwiseEmpty()),
    RECOVERED_STAGE(true, wallet -> wallet.stage(-5).exceptionally(why -> 0L)),
    RECOVERED_OF_BLOCKING_VIEW(true, wallet -> wallet.ofBlockingView(-5).otherwise(0L));

    final boolean isReceived;
    final Function<Views, Object> start;

    Debit(boolean isReceived, Function<Views, Object> start) {
      this.isReceived = isReceived;
      this.start = start;
    }
  }

  public static class Order {
    /** Calls of one object keep their order, so the debit ends while this method still runs. */
    public Future<Long> pay(Debit debit) {
      Views payer = new Views("wallet/from-" + debit);
      debit.start.apply(payer);
      return payer.add(0).compose(Order::later).compose(payer::add).compose(Order::later).compose(payer::add)
          .compose(none -> new Views("wallet/to-" + debit).add(5));
    }

    /** Quick answers could otherwise decide the method before it returns, and before any callback has run. */
    private static Future<Long> later(long cents) {
      return Future.future(next -> Vertx.currentContext().runOnContext(now -> next.complete(cents)));
    }

    public Future<String> together() {
      return Future.all(new Views("wallet/empty").add(-5), new Views("wallet/with-all").add(5)).map("paid")
          .otherwise("caught");
    }

    public CompletableFuture<String> stagesTogether() {
      CompletableFuture<String> debit = new Views("wallet/empty").stage(-5).handle((left, why) -> "caught");
      return CompletableFuture.allOf(debit, new Views("wallet/with-all-of").stage(5)).thenCompose(both -> debit);
    }

    public CompletableFuture<Long> inStages(boolean fails) {
      Views first = new Views("wallet/first");
      return first.stage(1).thenCompose(cents -> new Views("wallet/second").stage(1))
          .thenCompose(cents -> first.stage(fails ? -100 : 1));
    }
  }

  @BeforeAll
  static void open() {
    bank = new Bank(data, ThreadingModel.EVENT_LOOP);
    await(bank.vertx.deployVerticle(SharedVerticle.perKey("wallet", Wallet.class, key -> new Wallet())));
    await(bank.vertx.deployVerticle(SharedVerticle.perKey("order", Order.class, key -> new Order())));
  }

  @AfterAll
  static void close() {
    bank.close();
  }

  private static long cents(String wallet) {
    return await(new Views("wallet/" + wallet).add(0));
  }

  @ParameterizedTest
  @EnumSource
  void theMethodFailsUnlessItsCodeReceivesTheFailure(Debit debit) {
    Future<Value> paid = bank.objects.call("order/1", "pay", debit);
    if (debit.isReceived) {
      await(paid);
    } else {
      assertThat(failureOf(paid)).hasMessageContaining("short");
    }
    assertThat(cents("to-" + debit)).isEqualTo(debit.isReceived ? 5 : 0);
  }

  @Test
  void aMethodCanCatchTheFailureOfCombinedCallsInItsResult() {
    assertThat(await(bank.objects.call("order/3", "together"))).isEqualTo(Value.of("caught"));
    assertThat(await(bank.objects.call("order/3", "stages_together"))).isEqualTo(Value.of("caught"));
    assertThat(List.of(cents("with-all"), cents("with-all-of"))).containsOnly(5L);
  }

  @Test
  void theErrorSaysHowToCatchAFailureThatWasCombined() {
    assertThat(failureOf(bank.objects.call("order/4", "pay", Debit.ALL)))
        .hasMessageContainingAll("short", "Future.all", "recover");
  }

  @Test
  void theStepsOfACompletableFutureStayInTheTransaction() {
    assertThat(failureOf(bank.objects.call("order/2", "in_stages", Value.of(true)))).hasMessageContaining("short");
    assertThat(List.of(cents("first"), cents("second"))).containsOnly(0L);
    await(bank.objects.call("order/2", "in_stages", Value.of(false)));
    assertThat(List.of(cents("first"), cents("second"))).containsExactly(2L, 1L);
  }
}
