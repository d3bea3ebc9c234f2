package io.holdfast.host.slow;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A call that is told that it did not run has not, even if it was sent twice. */
class QueuedCallsTest extends HostPerTest {
  private final Desk desk = new Desk();
  private String session;

  public record Letter(int number, List<String> pages) {
  }

  public static class Desk {
    private final Promise<Void> opened = Promise.promise();
    private int served;

    public Future<Void> pause() {
      return opened.future();
    }

    public int serve(String load) {
      return ++served;
    }

    public int file(Letter letter) {
      return ++served;
    }
  }

  @BeforeEach
  void deploy() {
    await(host.deployPlain("desk", desk));
    session = host.sessions().open(60_000, Future::succeededFuture).id();
  }

  private PromisedCall serve(long number, long deadlineMs, String load) {
    PromisedCall call = new PromisedCall(new CallData(CallTarget.of("desk"), "serve",
        Arguments.positional(Value.of(load)), new Caller(session, "", number, 1), deadlineMs, null, null));
    host.router().call(call);
    return call;
  }

  @Test
  void cancellingARepeatCancelsItsQueuedOriginal() {
    objects.call("desk", "pause");
    serve(1, Call.NO_DEADLINE, "");
    PromisedCall repeat = serve(1, Call.NO_DEADLINE, "");

    repeat.cancel();

    assertThat(failureOf(repeat.answer())).isInstanceOf(Cancelled.class);
    desk.opened.complete();
    assertThat(await(objects.call("desk", "serve", ""))).isEqualTo(Value.of(1));
  }

  /** A node that has left gives up its calls in any order, while their object goes on. */
  @Test
  void aCallWhoseNodeHasLeftKeepsItsPlaceForItsRepeat() {
    objects.call("desk", "pause");
    PromisedCall first = serve(1, Call.NO_DEADLINE, "");
    PromisedCall second = serve(2, Call.NO_DEADLINE, "");
    first.callerLeft();
    failureOf(objects.call("desk", "serve", Arguments.none(), Duration.ZERO));

    desk.opened.complete();

    assertThat(await(second.answer())).isEqualTo(Value.of(2));
    assertThat(await(serve(1, Call.NO_DEADLINE, "").answer())).isEqualTo(Value.of(1));
  }

  @Test
  void callsCountAtTheirCallerWhileNoEventLoopTakesThem() {
    String load = "x".repeat(1 << 20);
    Semaphore gate = new Semaphore(0);
    ((VertxInternal) vertx).nettyEventLoopGroup().forEach(loop -> loop.execute(gate::acquireUninterruptibly));
    List<Future<Value>> calls = Stream.generate(() -> objects.call("desk", "serve", new String(load)))
        .limit(Runtime.getRuntime().maxMemory() / 3 / load.length()).toList();
    Throwable last = calls.get(calls.size() - 1).cause();
    gate.release(Integer.MAX_VALUE);

    assertThat(last).isInstanceOf(Unavailable.class).hasMessageContaining("its caller");
    await(Future.join(calls).otherwiseEmpty());
    await(Future.all(Stream.generate(() -> objects.call("desk", "serve", load)).limit(calls.size() / 2).toList()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve", "file"})
  void aTextThatManyCallsShareCountsOnceAtTheirCallerAndAtTheirHost(String operation) {
    String load = "x".repeat(1 << 20);
    objects.call("desk", "pause");
    Semaphore gate = new Semaphore(0);
    ((VertxInternal) vertx).nettyEventLoopGroup().forEach(loop -> loop.execute(gate::acquireUninterruptibly));
    List<Future<Value>> calls = IntStream.range(0, (int) (Runtime.getRuntime().maxMemory() / 3 / load.length()))
        .mapToObj(i -> objects.call("desk", operation, operation.equals("serve") ? load : new Letter(i, List.of(load))))
        .toList();
    gate.release(Integer.MAX_VALUE);
    failureOf(objects.call("desk", "serve", Arguments.none(), Duration.ZERO)); // so the calls before it are queued
    desk.opened.complete();

    await(Future.all(calls));
    assertThat(desk.served).isEqualTo(calls.size());
  }

  @Test
  void aRepeatThatTimesOutDoesNotDenyThatItsOriginalHasRun() {
    await(serve(1, Call.NO_DEADLINE, "").answer());
    objects.call("desk", "pause");

    assertThat(failureOf(serve(1, host.clock().nowMs(), "").answer())).isInstanceOf(Unknown.class);
  }

  @Test
  void queuedCallsHaveALimitInBytesThatSparesOtherObjects() {
    String load = "x".repeat(1 << 20);
    long fitting = Runtime.getRuntime().maxMemory() / 4 / load.length();
    Desk other = new Desk();
    await(host.deployPlain("other", other));
    Stream.of("desk", "other").forEach(name -> objects.call(name, "pause"));

    List<Future<Value>> calls = LongStream.rangeClosed(1, fitting + 1)
        .mapToObj(number -> serve(number, Call.NO_DEADLINE, new String(load)).answer()).toList();

    assertThat(failureOf(calls.get((int) fitting))).isInstanceOf(Unavailable.class).hasMessageContaining("its host");
    Future<Value> small = objects.call("other", "serve", load);
    failureOf(objects.call("other", "serve", Arguments.none(), Duration.ZERO)); // so the call before it is queued
    Stream.of(desk, other).forEach(each -> each.opened.complete());
    await(small);
    await(Future.join(calls).otherwiseEmpty());
    assertThat(calls.stream().filter(Future::succeeded).count()).isEqualTo(desk.served).isGreaterThan(fitting / 2);
  }
}
