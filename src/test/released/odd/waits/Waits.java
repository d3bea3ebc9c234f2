package odd;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Calls plain classes whose methods wait, on a host of whichever version is on the class path. */
public final class Waits {
  private static final int REPLY_MS = 60;

  /** Stands for a device that answers on a thread of its own. */
  private static void later(int ms, Runnable reply) {
    CompletableFuture.delayedExecutor(ms, TimeUnit.MILLISECONDS, Runnable::run).execute(reply);
  }

  // ---------------------------------------------------------------- they wait for their own thread, and need the turn

  public abstract static class Printer {
    private final BlockingQueue<String> replies = new LinkedBlockingQueue<>();

    void print(int ms) throws InterruptedException {
      later(ms, () -> replies.add("printed"));
      replies.take();
    }
  }

  public static class InField extends Printer {
    private long last;

    public long issue() throws InterruptedException {
      long next = last + 1;
      print(REPLY_MS);
      return last = next;
    }
  }

  public static class InSuperclass extends InField { }

  public static class InStaticField extends Printer {
    private static long last;

    public long issue() throws InterruptedException {
      long next = last + 1;
      print(REPLY_MS);
      return last = next;
    }
  }

  public static class InFinalList extends Printer {
    private final List<Long> issued = new ArrayList<>();

    public long issue() throws InterruptedException {
      long next = issued.size() + 1;
      print(REPLY_MS);
      issued.add(next);
      return next;
    }
  }

  public static class InFinalArray extends Printer {
    private final long[] last = {0};

    public long issue() throws InterruptedException {
      long next = last[0] + 1;
      print(REPLY_MS);
      return last[0] = next;
    }
  }

  public static class InFinalPart extends Printer {
    private static final class Tally {
      long last;
    }

    private final Tally tally = new Tally();

    public long issue() throws InterruptedException {
      long next = tally.last + 1;
      print(REPLY_MS);
      return tally.last = next;
    }
  }

  public static class AtSemaphore {
    private final Semaphore printed = new Semaphore(0);
    private long last;

    public long issue() throws InterruptedException {
      long next = last + 1;
      later(REPLY_MS, printed::release);
      printed.acquire();
      return last = next;
    }
  }

  public static class AtLatch {
    private CountDownLatch printed;
    private long last;

    public long issue() throws InterruptedException {
      long next = last + 1;
      printed = new CountDownLatch(1);
      later(REPLY_MS, printed::countDown);
      printed.await();
      return last = next;
    }
  }

  public static class AtMonitor {
    private long last;

    public synchronized long issue() throws InterruptedException {
      long next = last + 1;
      wait(REPLY_MS);
      return last = next;
    }
  }

  public static class AtCondition {
    private final Lock lock = new ReentrantLock();
    private final Condition printed = lock.newCondition();
    private long last;

    public long issue() throws InterruptedException {
      lock.lock();
      try {
        long next = last + 1;
        printed.await(REPLY_MS, TimeUnit.MILLISECONDS);
        return last = next;
      } finally {
        lock.unlock();
      }
    }
  }

  public static class PastItsDeadline extends Printer {
    private long balance;

    public void move() throws InterruptedException {
      balance--;
      print(400);
      balance++;
    }

    public long balance() {
      return balance;
    }
  }

  // ---------------------------------------------------------------- they wait for another caller, and must let it in

  public static class QueueInbox {
    private final BlockingQueue<String> items = new LinkedBlockingQueue<>();

    public String take() throws InterruptedException {
      return items.take();
    }

    public void put(String item) {
      items.add(item);
    }
  }

  public static class BusyInbox extends QueueInbox {
    private record Limits(int items, Duration age) { }

    private static final Logger LOG = Logger.getLogger("inbox");
    private final Limits limits = new Limits(10, Duration.ofDays(1));
    private final List<String> topics = List.of("orders");
    private final Map<String, Long> seen = new ConcurrentHashMap<>();
    private final AtomicLong taken = new AtomicLong();
    private final Object lock = new Object();
    private volatile boolean isClosed;
    private volatile String latest;
  }

  public static class MonitorInbox {
    private final Deque<String> items = new ArrayDeque<>();

    public synchronized String take() throws InterruptedException {
      while (items.isEmpty()) {
        wait();
      }
      return items.remove();
    }

    public synchronized void put(String item) {
      items.add(item);
      notifyAll();
    }
  }

  public static class InheritedInbox extends LinkedBlockingQueue<String> {
    private static final long serialVersionUID = 1;
  }

  public static class CountingInbox extends QueueInbox {
    private long puts;

    @Override
    public void put(String item) {
      puts++;
      super.put(item);
    }
  }

  public static class OverloadedInbox extends CountingInbox {
    public void put(String first, String second) {
      put(first);
      put(second);
    }
  }

  // ---------------------------------------------------------------- the callers

  private final Vertx vertx;
  private final SharedObjects objects;
  private final long patienceMs;

  private Waits(Vertx vertx, long patienceMs) throws TimeoutException {
    this.vertx = vertx;
    this.patienceMs = patienceMs;
    Host.start(vertx, new HostOptions()).await(1, TimeUnit.MINUTES);
    objects = SharedObjects.connect(vertx).await(1, TimeUnit.MINUTES);
  }

  private String share(Object instance, String... exposed) throws TimeoutException {
    String name = instance.getClass().getSimpleName();
    vertx.deployVerticle(SharedVerticle.ofPlain(name, instance, exposed)).await(1, TimeUnit.MINUTES);
    return name;
  }

  private Object answerOf(Future<Value> call) throws TimeoutException {
    return JavaValues.toJava(call.await(patienceMs, TimeUnit.MILLISECONDS));
  }

  private Object fiveCallers(Object instance) throws TimeoutException {
    String name = share(instance);
    List<Object> answers = new ArrayList<>();
    for (Future<Value> call : Stream.generate(() -> objects.call(name, "issue")).limit(5).toList()) {
      answers.add(answerOf(call));
    }
    return answers;
  }

  private Object deadline(Object instance) throws TimeoutException {
    String name = share(instance);
    answerOf(objects.call(name, "balance"));
    answerOf(objects.call(name, "move", Arguments.none(), Duration.ofMillis(200)).otherwise(Value.none()));
    return answerOf(objects.call(name, "balance"));
  }

  private Object takeAndPut(Object instance, String... exposed) throws TimeoutException {
    String name = share(instance, exposed);
    Future<Value> taken = objects.call(name, "take");
    objects.call(name, "put", "tea");
    return answerOf(taken);
  }

  private static Map<String, Callable<Object>> scenes(Supplier<Waits> host) {
    Map<String, Callable<Object>> scenes = new TreeMap<>();
    Stream.of(new InField(), new InSuperclass(), new InStaticField(), new InFinalList(), new InFinalArray(),
        new InFinalPart(), new AtSemaphore(), new AtLatch(), new AtMonitor(), new AtCondition())
        .forEach(each -> scenes.put(each.getClass().getSimpleName(), () -> host.get().fiveCallers(each)));
    scenes.put("PastItsDeadline", () -> host.get().deadline(new PastItsDeadline()));
    Stream.of(new QueueInbox(), new BusyInbox(), new MonitorInbox(), new OverloadedInbox())
        .forEach(each -> scenes.put(each.getClass().getSimpleName(), () -> host.get().takeAndPut(each)));
    scenes.put("InheritedInbox", () -> host.get().takeAndPut(new InheritedInbox(), "take", "put"));
    scenes.put("CountingInbox with *", () -> host.get().takeAndPut(new CountingInbox(), "*"));
    return scenes;
  }

  /** Returns a line for each scene. After a scene that hangs, the next gets a new host, because its loop may stand. */
  public static List<String> run(long patienceMs) throws Exception {
    Waits[] host = {new Waits(Vertx.vertx(), patienceMs)};
    List<String> lines = new ArrayList<>();
    for (Map.Entry<String, Callable<Object>> scene : scenes(() -> host[0]).entrySet()) {
      try {
        lines.add(scene.getKey() + " | " + scene.getValue().call());
      } catch (IllegalArgumentException refused) {
        lines.add(scene.getKey() + " | refused");
      } catch (TimeoutException hangs) {
        lines.add(scene.getKey() + " | hangs");
        host[0].vertx.close();
        host[0] = new Waits(Vertx.vertx(), patienceMs);
      }
    }
    host[0].vertx.close().await(1, TimeUnit.MINUTES);
    return lines;
  }

  public static void main(String[] arguments) throws Exception {
    Files.write(Path.of(arguments[0]), run(5_000));
    Runtime.getRuntime().halt(0);
  }
}
