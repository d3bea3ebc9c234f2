package io.holdfast.bench;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Calls of the Java client on objects of the same host against a JsonObject request and reply over the local event bus
 * on the same loops: 64 in flight from one context, objects and consumers spread over all loops, rounds in turn.
 */
public final class LocalCalls {
  private static final int IN_FLIGHT = 64;
  private static final int TARGETS = 8;

  /** A plain class without overloads. */
  public static final class Sum {
    private long value;

    public long add(long amount) {
      return value += amount;
    }
  }

  interface SumView {
    Future<Long> add(long amount);
  }

  private LocalCalls() {
  }

  public static void main(String[] args) throws Exception {
    int rounds = args.length > 0 ? Integer.parseInt(args[0]) : 7;
    int calls = args.length > 1 ? Integer.parseInt(args[1]) : 300_000;
    Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(Runtime.getRuntime().availableProcessors()));
    Host host = join(Host.start(vertx, new HostOptions()));
    SharedObjects objects = join(SharedObjects.connect(vertx));
    List<SharedCounter> counters = new ArrayList<>();
    List<SumView> sums = new ArrayList<>();
    for (int i = 0; i < TARGETS; i++) {
      sums.add(objects.existing(SumView.class, join(host.deployPlain("sum-" + i, new Sum())).name()));
      SharedCounter counter = objects.counter("bench-" + i);
      join(counter.get());
      counters.add(counter);
      String address = "echo-" + i;
      join(vertx.deployVerticle(() -> new io.vertx.core.VerticleBase() {
        private long value;

        @Override
        public Future<?> start() {
          vertx.eventBus().<JsonObject>localConsumer(address, message -> {
            value += message.body().getJsonObject("args").getLong("amount");
            message.reply(new JsonObject().put("result", value));
          });
          return Future.succeededFuture();
        }
      }, new io.vertx.core.DeploymentOptions()));
    }
    compare(vertx, "client", rounds, calls, target -> counters.get(target).add(1));
    compare(vertx, "plain class", rounds, calls, target -> sums.get(target).add(1));
    join(vertx.close());
  }

  private static void compare(Vertx vertx, String what, int rounds, int calls, IntFunction<Future<?>> call) {
    Context context = vertx.getOrCreateContext();
    double[] ratios = new double[rounds];
    double[] rates = new double[rounds];
    for (int round = -rounds; round < rounds; round++) {
      int[] turn = {0};
      double ours = rate(context, calls, () -> call.apply(turn[0]++ % TARGETS));
      double bus = rate(context, calls, () -> vertx.eventBus().<JsonObject>request("echo-" + turn[0]++ % TARGETS,
          new JsonObject().put("op", "add").put("args", new JsonObject().put("amount", 1))));
      if (round >= 0) {
        rates[round] = ours;
        ratios[round] = ours / bus;
        System.out.printf("round %d: client %.0f/s, event bus %.0f/s, ratio %.2f%n", round, ours, bus, ratios[round]);
      }
    }
    Arrays.sort(ratios);
    Arrays.sort(rates);
    System.out.printf("median: %s %.0f/s, ratio %.2f%n", what, rates[rounds / 2], ratios[rounds / 2]);
  }

  private static double rate(Context context, int calls, Supplier<Future<?>> call) {
    Promise<Void> done = Promise.promise();
    long start = System.nanoTime();
    context.runOnContext(go -> {
      Driver driver = new Driver(calls, call, done);
      for (int i = 0; i < IN_FLIGHT; i++) {
        driver.next();
      }
    });
    join(done.future());
    return calls / ((System.nanoTime() - start) / 1e9);
  }

  private static final class Driver {
    private final Supplier<Future<?>> call;
    private final Promise<Void> done;
    private int toSend;
    private int toAnswer;
    private int due;

    Driver(int calls, Supplier<Future<?>> call, Promise<Void> done) {
      this.call = call;
      this.done = done;
      toSend = calls;
      toAnswer = calls;
    }

    /** An answer may be there at once, many times in a row. So this loops, and does not call itself. */
    void next() {
      if (due++ == 0) {
        do {
          send();
        } while (--due > 0);
      }
    }

    private void send() {
      if (toSend-- > 0) {
        call.get().onComplete(answer -> {
          if (answer.failed()) {
            done.tryFail(answer.cause());
          } else if (--toAnswer == 0) {
            done.complete();
          } else {
            next();
          }
        });
      }
    }
  }

  private static <T> T join(Future<T> future) {
    return future.toCompletionStage().toCompletableFuture().join();
  }
}
