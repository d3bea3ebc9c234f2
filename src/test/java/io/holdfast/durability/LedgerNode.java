package io.holdfast.durability;

import com.hazelcast.config.Config;
import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Wait;
import io.holdfast.server.HostVerticle;
import io.holdfast.types.SharedLock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** A program on a clustered Vert.x that gives Holdfast no settings: a voter with a ledger, or a caller. */
public final class LedgerNode {
  private static final int CLERKS = 4;
  private static final int CALLS_PER_STEP = 10;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private final ConcurrentLinkedQueue<String> mistakes = new ConcurrentLinkedQueue<>();
  private final AtomicInteger failures = new AtomicInteger();
  private final Semaphore events = new Semaphore(0);
  private final LedgerView ledger;
  private final SharedLock lock;

  /** The number of a clerk's latest entry, and how many it has made. */
  public record Page(long latest, long entries) {
  }

  public static class Ledger {
    private final Map<String, Page> pages = new HashMap<>();
    private final List<Consumer<Long>> listeners = new ArrayList<>();

    /** Returns the page as it was before. */
    public Page enter(String clerk, long number) {
      Page before = pages.getOrDefault(clerk, new Page(0, 0));
      pages.put(clerk, new Page(number, before.entries + 1));
      listeners.forEach(listener -> listener.accept(number));
      return before;
    }

    public void listen(Consumer<Long> listener) {
      listeners.add(listener);
    }

    void removeListener(Consumer<Long> listener) {
      listeners.remove(listener);
    }
  }

  public interface LedgerView {
    Future<Page> enter(String clerk, long number);

    Future<Void> listen(Consumer<Long> listener);
  }

  /** Makes one entry after another. Each answer shows whether an earlier call was lost, or ran when it must not. */
  private final class Clerk extends Thread {
    private final Semaphore answers = new Semaphore(0);
    private final Set<Long> unknown = new HashSet<>();
    private long acknowledged;
    private long latest;

    Clerk(int number) {
      super("clerk-" + number + "-" + ProcessHandle.current().pid());
      setDaemon(true);
    }

    @Override
    public void run() {
      for (long number = 1; ; number++) {
        try {
          check(number, ledger.enter(getName(), number).await());
          answers.release();
        } catch (HoldfastException failure) {
          System.err.println(getName() + ": " + failure);
          failures.incrementAndGet();
          if (failure instanceof Unknown) {
            unknown.add(number);
          }
        }
        LockSupport.parkNanos(PAUSE_NANOS);
      }
    }

    private void check(long number, Page before) {
      if (before.latest != latest && !unknown.contains(before.latest) || before.entries < acknowledged
          || before.entries > acknowledged + unknown.size()) {
        mistakes.add(getName() + " found " + before + " at " + number + ", after " + acknowledged + " answers up to "
            + latest + ", with " + unknown + " unknown");
      }
      acknowledged++;
      latest = number;
    }
  }

  private LedgerNode(SharedObjects objects) {
    ledger = objects.existing(LedgerView.class, "ledger");
    lock = objects.lock("desk");
  }

  /** Takes the role, the file of Hazelcast, this node's address, and those of all nodes. */
  public static void main(String[] arguments) throws Exception {
    Config config = new FileSystemXmlConfig(arguments[1]);
    config.getNetworkConfig().getInterfaces().setInterfaces(List.of(arguments[2]));
    config.getNetworkConfig().getJoin().getTcpIpConfig().setMembers(List.of(arguments[3].split(",")));
    Vertx vertx = Vertx.builder().withClusterManager(new HazelcastClusterManager(config)).buildClustered().await();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> vertx.close().await()));
    if (arguments[0].equals("voter")) {
      vertx.deployVerticle(HostVerticle.voter(Path.of("data"), 3)).await();
      vertx.deployVerticle(SharedVerticle.durable("ledger", Ledger.class, Ledger::new)
          .listenerRemoval(Ledger.class, "removeListener")).await();
      System.out.println("shared");
    } else {
      new LedgerNode(SharedObjects.connect(vertx).await()).call();
    }
  }

  /** Answers each line of the input when all clerks have got further answers, and the listener an event. */
  private void call() throws InterruptedException {
    lock.acquire(Wait.forever()).await();
    ledger.listen(number -> events.release()).await();
    List<Clerk> clerks = IntStream.range(0, CLERKS).mapToObj(Clerk::new).toList();
    clerks.forEach(Thread::start);
    for (Scanner input = new Scanner(System.in); input.hasNextLine();) {
      String step = input.nextLine();
      for (Clerk clerk : clerks) {
        clerk.answers.drainPermits();
        clerk.answers.acquire(CALLS_PER_STEP);
      }
      events.drainPermits();
      events.acquire();
      System.out.println(JsonObject.of("step", step, "mistakes", List.copyOf(mistakes), "failures",
          failures.getAndSet(0), "locked", lock.locked().await()).encode());
    }
  }
}
