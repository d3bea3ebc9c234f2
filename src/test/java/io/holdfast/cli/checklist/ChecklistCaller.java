package io.holdfast.cli.checklist;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A client with default settings that adds to an actor of its own. It ends at the first failed or wrong answer. */
final class ChecklistCaller {
  private static final long PAUSE_MS = 100;
  private static final long PATIENCE_S = 90;

  final String actor;

  private final Vertx vertx;
  private final SharedObjects objects;
  private final Promise<Long> ended = Promise.promise();
  private volatile Promise<Void> nextAnswer = Promise.promise();
  private volatile boolean isStopping;
  private volatile long longestMs;

  ChecklistCaller(Vertx vertx, BridgeAddress address, String actor) throws TimeoutException {
    this.vertx = vertx;
    this.actor = actor;
    objects = SharedObjects.connect(vertx, address).await(PATIENCE_S, TimeUnit.SECONDS);
    ended.future().onFailure(why -> nextAnswer.tryFail(why));
    add(1);
  }

  private void add(long expected) {
    long beganNs = System.nanoTime();
    Promise<Void> awaited = nextAnswer;
    objects.call(actor, "add", 1).compose(sum -> sum.equals(Value.of(expected)) ? Future.succeededFuture()
        : Future.failedFuture(actor + " has answered " + sum + " to call " + expected)).onSuccess(right -> {
          longestMs = Math.max(longestMs, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNs));
          awaited.tryComplete();
          if (isStopping) {
            ended.complete(expected);
          } else {
            vertx.setTimer(PAUSE_MS, later -> add(expected + 1));
          }
        }).onFailure(ended::fail);
  }

  /** Waits for the answer of a call that begins after this moment. */
  void awaitAnswer() throws TimeoutException {
    nextAnswer = Promise.promise();
    assertThat(ended.future().cause()).as("the failure of a call of %s", actor).isNull();
    nextAnswer.future().await(PATIENCE_S, TimeUnit.SECONDS);
  }

  /** Returns the number of its calls. */
  long stop() throws TimeoutException {
    isStopping = true;
    long calls = ended.future().eventually(objects::close).await(PATIENCE_S, TimeUnit.SECONDS);
    System.out.println(actor + ": " + calls + " calls, the longest took " + longestMs + " ms");
    return calls;
  }
}
