package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.SharedVerticle;
import io.reactivex.rxjava3.core.Single;
import io.smallrye.mutiny.Uni;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

/** A lazy result that nobody waits for any more does not run on. */
class AbortedResultsTest extends WithHost {
  public static class Silent {
    private final Promise<Void> subscribed = Promise.promise();
    private final Promise<Void> cancelled = Promise.promise();

    public Mono<Object> mono() {
      return Mono.never().doOnCancel(cancelled::complete);
    }

    public Future<Mono<Object>> nested() {
      return Future.succeededFuture(mono());
    }

    public Uni<Object> uni() {
      return Uni.createFrom().nothing().onCancellation().invoke(cancelled::complete);
    }

    public Single<Object> single() {
      return Single.never().doOnSubscribe(now -> subscribed.complete()).doOnDispose(cancelled::complete);
    }
  }

  @ParameterizedTest
  @CsvSource({"mono, EVENT_LOOP", "nested, EVENT_LOOP", "uni, WORKER", "single, EVENT_LOOP"})
  void theEndOfItsCallCancelsIt(String method, ThreadingModel model) {
    Silent silent = new Silent();
    await(vertx().deployVerticle(SharedVerticle.ofPlain(method, silent), new DeploymentOptions()
        .setThreadingModel(model)));
    Future<?> call = objects.call(method, method);

    if (method.equals("single")) {
      await(silent.subscribed.future());
      call(method, "drop");
    } else {
      until("an abort", () -> await(objects.host().abortOperation(method)).isPresent());
    }

    assertThat(failureOf(call)).isInstanceOf(Unknown.class);
    await(silent.cancelled.future());
  }
}
