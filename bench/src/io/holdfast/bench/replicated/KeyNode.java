package io.holdfast.bench.replicated;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.SharedType;
import io.holdfast.server.HostVerticle;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VerticleBase;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.stream.IntStream;

/**
 * A node of a clustered Vert.x that uses only the API: a voter if it gets a directory, and otherwise the caller, which
 * has no host and answers the lines of a {@link Rival}. It ends with its input.
 *
 * <pre>java … io.holdfast.bench.replicated.KeyNode OWN_ADDRESS ADDRESSES_OF_VOTERS [DIRECTORY]</pre>
 */
public final class KeyNode {
  private KeyNode() {
  }

  public static final class Stock {
    private long count;

    public long add(long more) {
      count += more;
      return count;
    }

    public long count() {
      return count;
    }
  }

  @SharedType("stock")
  public interface StockView {
    Future<Long> add(long more);

    Future<Long> count();
  }

  public static void main(String[] arguments) throws Exception {
    Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> { // else the event loops would run on
      failure.printStackTrace();
      System.exit(1);
    });
    Config config = new FileSystemXmlConfig("cluster.xml");
    config.getNetworkConfig().setPort(Integer.parseInt(arguments[0].split(":")[1])).setPortAutoIncrement(false)
        .getJoin().getTcpIpConfig().setMembers(List.of(arguments[1].split(",")));
    Vertx vertx = Vertx.builder().withClusterManager(new HazelcastClusterManager(config)).buildClustered().await();
    System.out.println("JOINED");
    Callers callers = new Callers();
    if (arguments.length > 2) {
      vertx.deployVerticle(HostVerticle.voter(Path.of(arguments[2]), 3)).await();
      vertx.deployVerticle(SharedVerticle.perKey("stock", Stock.class, _ -> new Stock())).await();
    } else {
      vertx.deployVerticle(callers).await();
    }
    System.out.println("READY");
    for (Scanner in = new Scanner(System.in); in.hasNext();) {
      System.out.println(callers.round(Rival.Work.valueOf(in.next()), in.nextInt(), in.nextLong()).await());
    }
    System.exit(0);
  }

  /** Each caller has a key of its own, and checks each answer. */
  private static final class Callers extends VerticleBase {
    private final long[] counts = new long[Rival.MOST_CALLERS];
    private List<StockView> stocks;
    private long calls;

    @Override
    public Future<?> start() {
      return SharedObjects.connect(vertx).onSuccess(objects -> stocks = IntStream.range(0, counts.length)
          .mapToObj(key -> objects.actor(StockView.class, Integer.toString(key))).toList());
    }

    Future<Long> round(Rival.Work work, int callers, long millis) {
      return Future.future(result -> context.runOnContext(_ -> {
        calls = 0;
        long endNanos = System.nanoTime() + millis * 1_000_000;
        Future.all(IntStream.range(0, callers)
            .mapToObj(key -> Future.<Void>future(done -> repeat(work, key, endNanos, done))).toList())
            .map(_ -> calls).onComplete(result);
      }));
    }

    private void repeat(Rival.Work work, int key, long endNanos, Promise<Void> done) {
      if (System.nanoTime() - endNanos >= 0) {
        done.complete();
        return;
      }
      calls++;
      boolean reads = work == Rival.Work.READ;
      long expected = reads ? counts[key] : ++counts[key];
      (reads ? stocks.get(key).count() : stocks.get(key).add(1)).onComplete(count -> {
        if (count == expected) {
          repeat(work, key, endNanos, done);
        } else {
          done.fail("a wrong answer: expected " + expected + ", but got " + count);
        }
      }, done::fail);
    }
  }
}
