package io.holdfast.bridge;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * A bad network between a client and a bridge: cuts connections, swallows or holds back what the host says, refuses new
 * ones, leads to another host.
 */
public final class CuttingProxy {
  private final Vertx vertx;
  private volatile int target;
  private final Set<NetSocket> sockets = ConcurrentHashMap.newKeySet();
  private final NetClient onward; // kept: Vert.x closes one, and its connections, when nobody refers to it any more
  private NetServer server;
  private volatile boolean refusing;
  private volatile boolean muting;
  private final Set<NetSocket> hosts = ConcurrentHashMap.newKeySet();
  private final Set<NetSocket> silenced = ConcurrentHashMap.newKeySet();
  private final Set<NetSocket> swallowed = ConcurrentHashMap.newKeySet();
  private final Queue<Runnable> held = new ConcurrentLinkedQueue<>();
  private volatile boolean holding;
  private final AtomicReference<String> toLose = new AtomicReference<>();
  private final AtomicInteger refused = new AtomicInteger();
  private final AtomicInteger passed = new AtomicInteger();

  public CuttingProxy(Vertx vertx, int target) {
    this.vertx = vertx;
    this.target = target;
    onward = vertx.createNetClient();
  }

  public Future<CuttingProxy> open() {
    server = vertx.createNetServer().connectHandler(this::connected);
    return server.listen(0, "127.0.0.1").map(this);
  }

  public int port() {
    return server.actualPort();
  }

  private void connected(NetSocket client) {
    if (refusing) {
      refused.incrementAndGet();
      client.close();
      return;
    }
    client.pause();
    onward.connect(target, "127.0.0.1").onSuccess(host -> {
      sockets.add(client);
      sockets.add(host);
      hosts.add(host);
      if (muting) {
        swallowed.add(host);
      }
      client.handler(bytes -> {
        String lose = toLose.get();
        if (lose != null && bytes.toString().contains(lose) && toLose.compareAndSet(lose, null)) {
          cut();
        } else if (!silenced.contains(client)) {
          host.write(bytes);
        }
      });
      AtomicInteger said = new AtomicInteger();
      host.handler(bytes -> {
        if (holding && said.incrementAndGet() > 1) {
          held.add(() -> client.write(bytes));
        } else if (!swallowed.contains(host) && sockets.contains(host)) { // a socket that is cut closes only later
          client.write(bytes).onSuccess(written -> passed.incrementAndGet());
        }
      });
      client.closeHandler(gone -> host.close());
      host.closeHandler(gone -> {
        hosts.remove(host);
        if (!silenced.contains(client)) {
          client.close();
        }
      });
      client.resume();
    }).onFailure(e -> client.close());
  }

  /** Breaks all connections there are, and not those that are made because of that. */
  public void cut() {
    List<NetSocket> now = List.copyOf(sockets);
    now.forEach(sockets::remove);
    now.forEach(NetSocket::close);
  }

  /**
   * The same, but no client returns before the host has noticed. Otherwise it could resume even a session without a
   * lease.
   *
   * @param connections how many the host has
   */
  public Future<Void> cutUntilNoticed(LongSupplier connections) {
    refusing = true;
    long others = connections.getAsLong() - hosts.size();
    cut();
    return Future.future(noticed -> vertx.setPeriodic(1, timer -> {
      if (connections.getAsLong() <= others) {
        vertx.cancelTimer(timer);
        refusing = false;
        noticed.complete();
      }
    }));
  }

  /**
   * Lets nothing through any more on the connections there are, and refuses new ones. Clients do not notice: their
   * connections stay open. The host sees its ends close, which is the worst case: it counts its leases from now.
   */
  void silence() {
    refusing = true;
    List<NetSocket> now = List.copyOf(sockets);
    silenced.addAll(now);
    swallowed.addAll(now);
    hosts.forEach(NetSocket::close);
  }

  /** Lets no answer of the host through on the connections there are, or lets them through again. */
  public void swallow(boolean on) {
    if (on) {
      swallowed.addAll(sockets);
    } else {
      swallowed.clear();
    }
  }

  /** Breaks the connections instead of passing on the next request that contains this text. */
  public void loseRequest(String text) {
    toLose.set(text);
  }

  /** Whether that request has come. */
  public boolean hasLostRequest() {
    return toLose.get() == null;
  }

  /** Whether to let no answer of the host through on connections to come. */
  void mute(boolean on) {
    muting = on;
  }

  /** Whether to hold back all but the first that the host says on connections to come; ended, it is let through. */
  void hold(boolean on) {
    holding = on;
    for (Runnable letThrough = held.poll(); letThrough != null; letThrough = held.poll()) {
      letThrough.run();
    }
  }

  /** How often something was held back that still is. */
  int held() {
    return held.size();
  }

  /** How often something that the host said has reached a client's machine. */
  int passed() {
    return passed.get();
  }

  /** Where new connections lead to. */
  public void target(int port) {
    target = port;
  }

  /** Whether to refuse new connections. */
  public void refuse(boolean on) {
    refusing = on;
  }

  /** How many connections were refused. */
  int refused() {
    return refused.get();
  }

  public Future<Void> close() {
    return server.close().eventually(onward::close);
  }
}
