package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.bridge.SocketLending;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Wait;
import io.netty.channel.EventLoop;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** A caller that is alone reads its own answers. Some of these tests hold the client's event loop while it does. */
class CallersOwnReadsTest extends BridgeHost {
  private static final AtomicInteger NAMES = new AtomicInteger();

  private Vertx ofClient;
  private CuttingProxy network;
  private BridgePath path;
  private SharedObjects objects;
  private EventLoop clientsLoop;
  private Context callersContext;
  private Semaphore loopGoesOn;

  public interface Echo {
    /** Returns how many calls it has had, and then so many further characters. */
    String next(int length);
  }

  public interface EchoView {
    Future<String> next(int length);
  }

  public static final class CountingEcho implements Echo {
    private int calls;

    @Override
    public String next(int length) {
      return ++calls + "é".repeat(length);
    }
  }

  private enum Kind { THREAD, EVENT_LOOP }

  @BeforeEach
  void connect() {
    ofClient = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));
    loopGoesOn = new Semaphore(0);
    network = await(new CuttingProxy(vertx(), bridge().port()).open());
    path = await(BridgePath.connect(ofClient, BridgeAddress.of("127.0.0.1", network.port(), RawClient.KEY)));
    objects = SharedObjects.over(ofClient, path);
    clientsLoop = ((ContextInternal) field(path, "context")).nettyEventLoop();
    ContextInternal other;
    do {
      other = ((VertxInternal) ofClient).createEventLoopContext();
    } while (other.nettyEventLoop() == clientsLoop);
    callersContext = other;
  }

  @AfterEach
  void close() {
    loopGoesOn.release();
    await(objects.close());
    await(ofClient.close());
    await(network.close());
  }

  private static Object field(Object of, String name) {
    try {
      return ReflectionSupport.tryToReadFieldValue(of.getClass().getDeclaredField(name), of).get();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Each call runs on a thread of that kind. An event loop must get the answer on its own context. */
  private Function<Integer, Future<String>> caller(Kind kind) {
    String name = "echo-" + NAMES.incrementAndGet();
    await(vertx().deployVerticle(SharedVerticle.ofPlain(name, new CountingEcho())));
    if (kind == Kind.THREAD) {
      Echo echo = objects.blocking().existing(Echo.class, name);
      return length -> Future.succeededFuture(echo.next(length));
    }
    EchoView view = objects.existing(EchoView.class, name);
    return length -> Future.future(answer -> callersContext.runOnContext(there -> view.next(length).map(result -> {
      assertThat(Vertx.currentContext()).isSameAs(callersContext);
      return result;
    }).onComplete(answer)));
  }

  /** A tick may have ended the loan, so this tries until the loop is held with one. Returns the calls so far. */
  private int holdLoopWithLoan(Function<Integer, Future<String>> caller) {
    AtomicInteger calls = new AtomicInteger();
    until("a loan includes reading", () -> {
      IntStream.range(0, 8).forEach(each -> calls.set(Integer.parseInt(await(caller.apply(0)))));
      Promise<Void> held = Promise.promise();
      clientsLoop.execute(() -> {
        held.complete();
        loopGoesOn.acquireUninterruptibly();
      });
      await(held.future());
      Object loan = field(field(path, "calls"), "loan");
      boolean isLent = loan != null && field(loan, "reading") != null;
      if (!isLent) {
        loopGoesOn.release();
      }
      return isLent;
    });
    return calls.get();
  }

  /** On a busy machine, the client's ticks use up the credit faster than calls earn it. */
  private void grantCredit() throws Exception {
    Field credit = SocketLending.class.getDeclaredField("credit");
    credit.setAccessible(true);
    clientsLoop.submit(() -> {
      credit.setLong(field(field(path, "link"), "lending"), Integer.MAX_VALUE);
      return null;
    }).get();
  }

  private Future<String> beside(Function<Integer, Future<String>> caller, int length) {
    Future<String> answer = Future.fromCompletionStage(
        CompletableFuture.supplyAsync(() -> await(caller.apply(length)), task -> new Thread(task).start()));
    until("the call has the loan", () ->
        ((AtomicReference<?>) field(field(field(path, "calls"), "loan"), "used")).get() != null);
    return answer;
  }

  @ParameterizedTest
  @EnumSource
  void callsAreAnsweredWithoutTheClientsLoop(Kind kind) {
    Function<Integer, Future<String>> caller = caller(kind);
    int before = holdLoopWithLoan(caller);
    for (int call = before + 1; call <= before + 20; call++) {
      assertThat(await(caller.apply(2))).isEqualTo(call + "éé");
    }
  }

  @ParameterizedTest
  @EnumSource
  void theLoopReadsTheRestOfALongAnswer(Kind kind) {
    Function<Integer, Future<String>> caller = caller(kind);
    int before = holdLoopWithLoan(caller);
    Future<String> answer = beside(caller, 100_000);
    loopGoesOn.release();
    assertThat(await(answer)).isEqualTo(before + 1 + "é".repeat(100_000));
  }

  @ParameterizedTest
  @EnumSource
  void aCallWhoseAnswerIsLostRunsOnce(Kind kind) {
    Function<Integer, Future<String>> caller = caller(kind);
    int before = holdLoopWithLoan(caller);
    network.swallow(true);
    Future<String> answer = beside(caller, 0);
    network.cut();
    network.swallow(false);
    loopGoesOn.release();
    assertThat(await(answer)).isEqualTo(Integer.toString(before + 1));
    assertThat(await(caller.apply(0))).isEqualTo(Integer.toString(before + 2));
  }

  @ParameterizedTest
  @EnumSource
  void aCallerReadsBesideAWaitingCallWhichStillGetsItsAnswer(Kind kind) {
    String name = "jobs-" + NAMES.incrementAndGet();
    Future<String> job = objects.queue(name, String.class).get(Wait.forever());
    Function<Integer, Future<String>> caller = caller(kind);
    until("a loan includes reading", () -> {
      grantCredit();
      return IntStream.range(0, 8).anyMatch(call -> {
        await(caller.apply(0));
        Object loan = field(field(path, "calls"), "loan");
        return loan != null && field(loan, "reading") != null;
      });
    });
    await(await(SharedObjects.connect(vertx())).queue(name, String.class).putNowait("bake"));
    assertThat(await(job)).isEqualTo("bake");
  }

  @Test
  void anInterruptedThreadGetsItsAnswerAndStaysInterrupted() {
    Function<Integer, Future<String>> caller = caller(Kind.THREAD);
    int before = holdLoopWithLoan(caller);
    loopGoesOn.release();
    Thread.currentThread().interrupt();
    Future<String> answer = caller.apply(0);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(answer.result()).isEqualTo(Integer.toString(before + 1));
  }

  @Test
  void aThreadThatOnlyTakesAFutureLeavesTheReadingToTheLoop() {
    await(objects.counter("beside").get());
    holdLoopWithLoan(caller(Kind.THREAD));
    Future<Long> added = objects.counter("beside").add(1);
    loopGoesOn.release();
    assertThat(await(added)).isOne();
  }

  @Test
  void callersThatTakeTurnsGetTheirOwnAnswersWhileConnectionsBreak() {
    List<Future<Void>> callers = new ArrayList<>();
    for (Kind kind : List.of(Kind.THREAD, Kind.THREAD, Kind.EVENT_LOOP)) {
      Function<Integer, Future<String>> caller = caller(kind);
      Random random = new Random(Seeds.of(callers.size()));
      callers.add(Future.fromCompletionStage(CompletableFuture.runAsync(() -> takeTurns(caller, random),
          task -> new Thread(task).start())));
    }
    await(Future.all(callers), "all calls");
  }

  /** Most runs of calls have the client to themselves, so that they get to read. The others interfere. */
  private void takeTurns(Function<Integer, Future<String>> caller, Random random) {
    AtomicInteger calls = new AtomicInteger();
    Runnable some = () -> {
      for (int left = random.nextInt(20); left > 0; left--) {
        int length = random.nextInt(15) == 0 ? random.nextInt(10_000) : 1;
        assertThat(await(caller.apply(length))).isEqualTo(calls.incrementAndGet() + "é".repeat(length));
      }
    };
    for (int run = 1; run <= 150; run++) {
      synchronized (random.nextInt(5) == 0 ? new Object() : this) {
        some.run();
      }
      if (run % 50 == 0) {
        network.cut();
      }
    }
  }
}
