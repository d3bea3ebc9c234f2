package io.holdfast.durability;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.CuttingProxy;
import io.vertx.core.Vertx;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A host that lives on while its clients cannot reach it. To them it looks like one that is killed and keeps
 * everything, so what is found wrong is the clients' fault, or the judges'.
 */
final class CutOffHost implements Victim {
  private static final long DEADLINE_S = 60;

  private final Vertx vertx;
  private final KilledHost host;
  private CuttingProxy proxy; // null until the first start
  private volatile CompletableFuture<Integer> up = new CompletableFuture<>();

  /** @param host not started yet */
  CutOffHost(Vertx vertx, KilledHost host) {
    this.vertx = vertx;
    this.host = host;
  }

  @Override
  public void start() throws Exception {
    if (proxy == null) {
      host.start();
      proxy = await(new CuttingProxy(vertx, host.awaitUp().getPort()).open());
    }
    proxy.refuse(false);
    up.complete(proxy.port());
  }

  @Override
  public boolean startAndKill(long ms) throws Exception {
    proxy.refuse(false);
    new CompletableFuture<Void>().completeOnTimeout(null, ms, TimeUnit.MILLISECONDS).get(DEADLINE_S, TimeUnit.SECONDS);
    kill();
    return true;
  }

  @Override
  public void kill() {
    if (up.isDone()) {
      up = new CompletableFuture<>();
    }
    proxy.refuse(true);
    proxy.cut();
  }

  @Override
  public InetSocketAddress awaitUp() {
    return new InetSocketAddress("127.0.0.1", await(up, "the host", Duration.ofSeconds(DEADLINE_S)));
  }

  @Override
  public void close() {
    host.close();
    if (proxy != null) {
      proxy.close();
    }
  }
}
