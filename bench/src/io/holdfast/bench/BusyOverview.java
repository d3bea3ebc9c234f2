package io.holdfast.bench;

import com.sun.management.OperatingSystemMXBean;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.session.Session;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;

/**
 * How long the overview of a busy host takes, and for how long it holds up event loops: 100,000 objects, 1,000 clients
 * that hold a lock each, and 10 calls waiting for each lock.
 *
 * <pre>java … io.holdfast.bench.BusyOverview [objects [clients [overviews]]]</pre>
 */
public final class BusyOverview {
  private static final int WAITING_FOR_EACH = 10;
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final OperatingSystemMXBean PROCESS =
      (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

  private BusyOverview() {
  }

  public static void main(String[] arguments) throws Exception {
    int objects = arguments.length > 0 ? Integer.parseInt(arguments[0]) : 100_000;
    int clients = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 1_000;
    int overviews = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 300;
    Vertx vertx = Vertx.vertx();
    Host host = await(Host.start(vertx, new HostOptions()));
    for (int i = 0; i < objects; i++) {
      await(host.create("lock", "lock-" + i, DictValue.of()));
    }
    List<Session> sessions = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      sessions.add(host.sessions().open(0, Future::succeededFuture));
      await(call(host, sessions.get(i), "lock-" + i, "acquire"));
    }
    for (int i = 0; i < clients; i++) {
      for (int next = 1; next <= WAITING_FOR_EACH; next++) { // no cycles: all wait for later locks
        call(host, sessions.get(i), "lock-" + Math.min(clients - 1, i + next), "acquire");
      }
    }
    measure(vertx, host, overviews); // the first time warms up
    System.out.println(measure(vertx, host, overviews));
    Runtime.getRuntime().halt(0); // ending so many objects takes longer than all this
  }

  private static String measure(Vertx vertx, Host host, int overviews) throws Exception {
    AtomicLong longestNanos = new AtomicLong();
    AtomicBoolean isOver = new AtomicBoolean();
    ((VertxInternal) vertx).nettyEventLoopGroup().forEach(loop ->
        loop.execute(() -> beat((EventLoop) loop, Long.MAX_VALUE, longestNanos, isOver)));
    Histogram times = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
    int bytes = 0;
    long cpuNanos = PROCESS.getProcessCpuTime();
    for (int i = 0; i < overviews; i++) {
      long began = System.nanoTime();
      Value overview = await(call(host, null, "", "overview"));
      times.recordValue(System.nanoTime() - began);
      bytes = overview.toString().length();
    }
    cpuNanos = PROCESS.getProcessCpuTime() - cpuNanos;
    isOver.set(true);
    return String.format(Locale.ROOT, "overview: best %.1f, p50 %.1f, p99 %.1f ms; %.1f ms of processor time; %,d "
        + "characters; event loops are held up for %.2f ms at most", times.getMinValue() / 1e6,
        times.getValueAtPercentile(50) / 1e6, times.getValueAtPercentile(99) / 1e6, cpuNanos / 1e6 / overviews, bytes,
        longestNanos.get() / 1e6);
  }

  /** Runs every millisecond on the loop, and notices how much processor time others used there meanwhile. */
  private static void beat(EventLoop loop, long beforeNanos, AtomicLong longestNanos, AtomicBoolean isOver) {
    longestNanos.accumulateAndGet(THREADS.getCurrentThreadCpuTime() - beforeNanos, Math::max);
    if (!isOver.get()) {
      long now = THREADS.getCurrentThreadCpuTime();
      loop.schedule(() -> beat(loop, now, longestNanos, isOver), 1, TimeUnit.MILLISECONDS);
    }
  }

  private static Future<Value> call(Host host, Session session, String object, String operation) {
    PromisedCall call = new PromisedCall(CallTarget.of(object), operation, Arguments.none(),
        session == null ? Caller.anonymous() : new Caller(session.id(), "", Call.NOT_REPEATED, 0));
    host.router().call(call);
    return call.answer();
  }

  private static <T> T await(Future<T> future) throws Exception {
    return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }
}
