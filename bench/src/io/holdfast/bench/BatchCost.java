package io.holdfast.bench;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.types.SharedCounter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Arrays;
import java.util.function.Supplier;

/**
 * What a batch over two objects costs, compared with a call of one: BatchCost ROUNDS CALLS. One caller waits for each
 * answer, in the host's JVM and over the bridge.
 */
public final class BatchCost {
  private BatchCost() {
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get();
  }

  private static double micros(int calls, Supplier<Future<?>> call) throws Exception {
    long began = System.nanoTime();
    for (int i = 0; i < calls; i++) {
      await(call.get());
    }
    return (System.nanoTime() - began) / 1e3 / calls;
  }

  private static void compare(String where, SharedObjects objects, int rounds, int calls) throws Exception {
    SharedCounter one = objects.counter("one");
    SharedCounter other = objects.counter("other");
    double[] ratios = new double[rounds];
    for (int round = -1; round < rounds; round++) { // the first warms up
      double single = micros(calls, one::add);
      double batch = micros(calls, () -> objects.together(both -> {
        both.of(one).add(-1);
        both.of(other).add(1);
      }));
      if (round >= 0) {
        ratios[round] = batch / single;
        System.out.printf("%s: a call %.1f µs, a batch over two objects %.1f µs, ratio %.2f%n", where, single, batch,
            batch / single);
      }
    }
    Arrays.sort(ratios);
    System.out.printf("%s: median ratio %.2f%n", where, ratios[rounds / 2]);
  }

  public static void main(String[] args) throws Exception {
    int rounds = Integer.parseInt(args[0]);
    int calls = Integer.parseInt(args[1]);
    Vertx vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions()));
    compare("local", await(SharedObjects.connect(vertx)), rounds, calls);
    String key = "the key of a benchmark";
    Bridge bridge = await(Bridge.start(host, new BridgeOptions(key.getBytes()).setAddress("127.0.0.1", 0)));
    Vertx client = Vertx.vertx();
    compare("bridge", await(SharedObjects.connect(client, "127.0.0.1:" + bridge.port(), key)), rounds, calls);
    await(client.close());
    await(vertx.close());
  }
}
