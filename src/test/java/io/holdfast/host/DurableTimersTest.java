package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.FaultyJournal;
import io.holdfast.kit.HostPerTest;
import io.holdfast.kit.LogLines;
import io.holdfast.overview.Losses;
import io.holdfast.testing.DurableKit;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the timers, tasks and threads of a durable object do is exact, or refused. */
class DurableTimersTest extends HostPerTest {
  private static final long HOUR_MS = 3_600_000;
  private static final List<String> WAYS = List.of("timer", "periodic", "future", "consumer", "task");

  @TempDir
  private Path data;
  @Closing
  private final LogLines losses = new LogLines(Losses.class).quiet();
  private FaultyJournal journal;
  private volatile Auction auction;
  private volatile Bank bank;

  public static class Auction {
    private final transient Context context = Vertx.currentContext();
    private final List<Consumer<String>> listeners = new ArrayList<>();
    private boolean isOpen;
    private int bids;
    private String ballast = "";

    public void open(String way, long ms) {
      isOpen = true;
      closeAfter(way, ms);
    }

    public Future<Void> openLater(String way, long ms) {
      return context.owner().timer(1).onSuccess(due -> open(way, ms));
    }

    void closeAfter(String way, long ms) {
      Vertx vertx = context.owner();
      switch (way) {
        case "timer" -> vertx.setTimer(Math.max(1, ms), due -> isOpen = false);
        case "periodic" -> vertx.setPeriodic(Math.max(100, ms), due -> isOpen = false);
        case "future" -> vertx.timer(Math.max(1, ms)).onSuccess(due -> isOpen = false);
        case "consumer" -> vertx.eventBus().consumer("close", message -> isOpen = false);
        case "task" -> ObjectExecutor.current().schedule(() -> isOpen = false, ms, TimeUnit.MILLISECONDS);
        default -> { }
      }
    }

    public Future<Boolean> withTimeouts() {
      Promise<Boolean> done = Promise.promise();
      long timeout = context.owner().setTimer(HOUR_MS, due -> done.fail("too late"));
      context.owner().setTimer(10, due -> done.complete(context.owner().cancelTimer(timeout)));
      return done.future();
    }

    public boolean bid() {
      bids += isOpen ? 1 : 0;
      return isOpen;
    }

    public boolean running() {
      return isOpen;
    }

    public int peek(boolean counts) {
      return counts ? ++bids : bids;
    }

    public void fill(int bytes) {
      ballast += "x".repeat(bytes);
    }

    public void listen(Consumer<String> listener) {
      listeners.add(listener);
    }

    void removeListener(Consumer<String> listener) {
      listeners.remove(listener);
    }

    void tick() {
      context.owner().setTimer(1, again -> tick());
    }
  }

  public interface AuctionView {
    Future<Void> listen(Consumer<String> listener);
  }

  public static class Mailer {
    private final Context context = Vertx.currentContext();
    private final AtomicInteger sent = new AtomicInteger();

    public int count() {
      return sent.get();
    }

    /** Returns what cancels the timer. */
    Runnable plan(String way) {
      Vertx vertx = context.owner();
      if (way.equals("task")) {
        var task = ObjectExecutor.current().scheduleAtFixedRate(sent::incrementAndGet, 1, 1, TimeUnit.MILLISECONDS);
        return () -> task.cancel(false);
      }
      long id = way.equals("timer") ? vertx.setTimer(1, due -> sent.incrementAndGet())
          : vertx.setPeriodic(1, due -> sent.incrementAndGet());
      return () -> vertx.cancelTimer(id);
    }

    <T> T onContext(Supplier<T> code) {
      return await(Future.<T>future(done -> context.runOnContext(there -> done.complete(code.get()))));
    }
  }

  private Mailer mailer(ThreadingModel model) {
    CompletableFuture<Mailer> made = new CompletableFuture<>();
    deploy(SharedVerticle.singleton("mailer", Mailer.class, () -> {
      made.complete(new Mailer());
      return made.join();
    }), model);
    return made.join();
  }

  @ParameterizedTest
  @CsvSource({"timer,EVENT_LOOP", "periodic,EVENT_LOOP", "task,EVENT_LOOP", "periodic,WORKER", "task,WORKER"})
  void aSingletonThatWasReplacedRunsNoTick(String way, ThreadingModel model) {
    Mailer mailer = mailer(model);
    journal.failReadsWith(new IllegalStateException("another host leads"));

    mailer.onContext(() -> mailer.plan(way));

    until("the first tick", () -> journal.hasRefusedRead() || mailer.count() > 0);
    assertThat(mailer.onContext(mailer::count)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"timer,false", "periodic,false", "task,false", "timer,true", "periodic,true", "task,true"})
  void aTickWaitsForTheLeaseAndCanBeCancelledMeanwhile(String way, boolean cancels) {
    Mailer mailer = mailer(ThreadingModel.EVENT_LOOP);
    Runnable cancel = mailer.onContext(() -> {
      journal.hold();
      return mailer.plan(way);
    });
    until("the first tick", () -> mailer.onContext(() -> journal.heldCount() > 0 || mailer.count() > 0));
    assertThat(mailer.count()).isZero();

    CompletableFuture<Integer> later = new CompletableFuture<>();
    mailer.onContext(() -> {
      if (cancels) {
        cancel.run();
      }
      journal.keepAll();
      return vertx.setTimer(1, behind -> mailer.context.runOnContext(there -> later.complete(mailer.count())));
    });

    assertThat(await(Future.fromCompletionStage(later)) == 0).isEqualTo(cancels);
  }

  @Override
  protected HostOptions hostOptions() {
    journal = new FaultyJournal(DiskJournal.open(new JournalOptions(data),
        DiskJournal.Surroundings.of(data, Runnable::run, progress -> { })));
    return new HostOptions().setJournal(journal);
  }

  private SharedVerticle auction(String name) {
    return SharedVerticle.durable(name, Auction.class, () -> auction = new Auction())
        .listenerRemoval(Auction.class, "removeListener").reading("running", "peek");
  }

  private String deploy(SharedVerticle verticle, ThreadingModel model) {
    return await(vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(model)));
  }

  private void inTimer(Consumer<Auction> change) {
    Auction own = auction;
    await(Future.<Void>future(done -> own.context.runOnContext(there -> {
      change.accept(own);
      done.complete();
    })));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aCallThatLeavesATimerIsRefusedWithoutAHook(ThreadingModel model) {
    deploy(auction("lamp"), model);
    for (String way : WAYS) {
      for (String method : List.of("open", "open_later")) {
        assertThat(failureOf(objects.call("lamp", method, way, HOUR_MS))).as(way)
            .hasMessageContainingAll("taken back", "afterRestore");
        assertThat(await(objects.call("lamp", "running"))).isEqualTo(Value.of(false));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void timeoutsAndTheTimersOfTheFactoryNeedNoHook(ThreadingModel model) {
    deploy(SharedVerticle.durable("lamp", Auction.class, () -> {
      Auction made = new Auction();
      WAYS.forEach(way -> made.closeAfter(way, HOUR_MS));
      made.tick();
      return made;
    })
        .listenerRemoval(Auction.class, "removeListener"), model);
    assertThat(await(objects.call("lamp", "with_timeouts"))).isEqualTo(Value.of(true));
    await(objects.call("lamp", "open_later", "none", 0));
  }

  private static DurableKit kit() {
    return DurableKit.of(own -> SharedVerticle.durable("lamp", Auction.class, Auction::new)
        .listenerRemoval(Auction.class, "removeListener").reading("peek"));
  }

  @Test
  void theKitRefusesTheSameCalls() {
    for (String way : WAYS) {
      assertThatThrownBy(kit().call("open", way, HOUR_MS)::verify).as(way)
          .hasMessageContainingAll("a host refuses it", "afterRestore");
    }
    assertThatThrownBy(kit().call("peek", true)::verify)
        .hasMessageContainingAll("a host refuses it", "reading()");
  }

  public static class Reminders {
    private boolean isDue;

    public void remind() {
      new Timer(true).schedule(new TimerTask() {
        @Override
        public void run() {
          isDue = true;
        }
      }, HOUR_MS);
    }
  }

  @Test
  void aClassWithATimerOfTheJdkIsRefusedAtItsDeployment() {
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.durable("reminders", Reminders.class, Reminders::new))))
        .hasMessageContainingAll("Timer.schedule", "afterRestore", "ObjectExecutor");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void overdueTimersRunBeforeWaitingCalls(ThreadingModel model) {
    for (String way : List.of("timer", "periodic", "future", "task")) {
      String id = deploy(auction(way), model);
      await(objects.call(way, "open", "none", 0));
      await(vertx.undeploy(id));

      Future<Value> bid = objects.call(way, "bid");
      deploy(auction(way).afterRestore(Auction.class, restored -> restored.closeAfter(way, -5)), model);
      assertThat(await(bid)).as(way).isEqualTo(Value.of(false));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void noAnswerOrEventShowsWhatIsNotStored(ThreadingModel model) {
    deploy(auction("lamp"), model);
    List<String> heard = new CopyOnWriteArrayList<>();
    await(objects.existing(AuctionView.class, "lamp").listen(heard::add));
    journal.refuse("the disk is full");
    inTimer(own -> {
      own.isOpen = true;
      own.listeners.forEach(listener -> listener.accept("open"));
    });

    assertThat(failureOf(objects.call("lamp", "running"))).hasMessageContaining("the disk is full");
    until("the operator is told", () -> !losses.messages().isEmpty());
    assertThat(heard).isEmpty();
    journal.refuse(null);
    until("the event comes", () -> heard.equals(List.of("open")));
    assertThat(await(objects.call("lamp", "running"))).isEqualTo(Value.of(true));
  }

  /** Only some reads of a large object are checked, until one has changed it. */
  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aReadThatRarelyWritesIsFoundAndNeverStored(ThreadingModel model) {
    deploy(auction("lamp"), model);
    await(objects.call("lamp", "fill", 100_000));
    for (int i = 0; i < 20; i++) {
      await(objects.call("lamp", "peek", false));
    }
    Auction first = auction;
    await(objects.call("lamp", "peek", true).otherwiseEmpty());
    until("the change is taken back", () -> auction != first);

    assertThat(failureOf(objects.call("lamp", "peek", true))).hasMessageContaining("reading()");
    assertThat(await(objects.call("lamp", "peek", false))).isEqualTo(Value.of(0));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aTimerThatOverfillsTheObjectFiresOnceAndItsCallersHearOfIt(ThreadingModel model) {
    AtomicInteger instances = new AtomicInteger();
    deploy(auction("lamp").afterRestore(Auction.class, restored -> instances.incrementAndGet()), model);
    await(objects.call("lamp", "open", "none", 0));
    inTimer(own -> own.fill(2 << 20));

    for (String method : List.of("running", "bid", "bid")) {
      assertThat(failureOf(objects.call("lamp", method))).isInstanceOf(TooLarge.class)
          .hasMessageContainingAll("a timer", "limits.durableBytes");
    }
    inTimer(own -> own.ballast = "");
    assertThat(await(objects.call("lamp", "peek", false))).isEqualTo(Value.of(0));
    assertThat(instances).hasValue(1);
  }

  public interface SizeView {
    Future<Integer> size();
  }

  public static class Summary {
    private int length = -1;

    public int getLength() {
      return length = 3;
    }
  }

  public static class Desk {
    private final Summary summary = new Summary();
    private SharedObjects objects;
    private SizeView other;

    public Summary summary() {
      return summary;
    }

    public void link() {
      other = objects.existing(SizeView.class, "other");
    }

    public int one() {
      return 1;
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void whatHoldfastItselfChangesIsNotBlamedOnAThreadOrARead(ThreadingModel model) {
    Desk desk = new Desk();
    desk.objects = objects;
    deploy(SharedVerticle.durable("desk", Desk.class, () -> desk).reading("one"), model);
    await(objects.call("desk", "summary")); // converting the result fills a field
    await(objects.call("desk", "one"));
    await(objects.call("desk", "link"));
    await(objects.call("desk", "one"));
    await(objects.queue("other", String.class).put("item"));
    await(desk.other.size());
    await(objects.call("desk", "one"));
    assertThat(losses.messages()).isEmpty();
  }

  // ---------------------------------------------------------------- executors and threads

  public static class Bank {
    private final ScheduledExecutorService tasks = ObjectExecutor.current();
    private final Object guard = new Object();
    private final ReentrantLock lock = new ReentrantLock();
    private final transient CompletableFuture<Void> isHalfDone = new CompletableFuture<>();
    private volatile int ann = 100;
    private volatile int bob;

    /** The call ends when another thread is in the middle of a transfer, which it finishes once that is noticed. */
    public void transferOnThread(String way) {
      Thread caller = Thread.currentThread();
      Runnable transfer = () -> {
        ann -= 10;
        isHalfDone.complete(null);
        until("the reader waits for the lock", () -> caller.getState() == Thread.State.BLOCKED
            || lock.hasQueuedThreads());
        bob += 10;
      };
      new Thread(() -> {
        if (way.equals("lock")) {
          lock.lock();
          transfer.run();
          lock.unlock();
        } else {
          synchronized (way.equals("this") ? this : guard) {
            transfer.run();
          }
        }
      }).start();
      isHalfDone.join();
    }

    public void waitForTask() throws Exception {
      tasks.submit(() -> bob++).get();
    }

    public int total() {
      return ann + bob;
    }

    public int bob() {
      return bob;
    }

    void startTransfers() {
      Runnable transfer = () -> {
        ann--;
        bob++;
      };
      tasks.scheduleAtFixedRate(transfer, 0, 1, TimeUnit.MILLISECONDS);
      tasks.scheduleWithFixedDelay(transfer, 0, 1, TimeUnit.MILLISECONDS);
    }
  }

  private SharedVerticle bank(String name) {
    return SharedVerticle.durable(name, Bank.class, () -> bank = new Bank()).reading("total", "bob");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aTransferUnderALockIsNeverStoredHalfDone(ThreadingModel model) {
    for (String way : List.of("this", "guard", "lock")) {
      String id = deploy(bank(way), model);
      await(objects.call(way, "transfer_on_thread", way));
      await(vertx.undeploy(id));
      deploy(bank(way), model);
      assertThat(await(objects.call(way, "total"))).as(way).isEqualTo(Value.of(100));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void theTasksOfItsExecutorAreStoredAndEndWithTheInstance(ThreadingModel model) {
    String id = deploy(bank("bank").afterRestore(Bank.class, Bank::startTransfers), model);
    Bank first = bank;
    until("the tasks repeat", () -> first.bob > 10);
    await(vertx.undeploy(id));
    until("the executor has ended", first.tasks::isTerminated);

    deploy(bank("bank").afterRestore(Bank.class, restored -> { }), model);
    assertThat(await(objects.call("bank", "bob"))).isEqualTo(Value.of(first.bob));
    assertThat(await(objects.call("bank", "total"))).isEqualTo(Value.of(100));
    assertThat(failureOf(objects.call("bank", "wait_for_task"))).hasMessageContaining("cannot wait");
    assertThat(losses.messages()).isEmpty();
  }

  @Test
  void onlyDurableObjectsAndSingletonsHaveAnExecutor() {
    assertThatThrownBy(ObjectExecutor::current).hasMessageContaining("outside a durable object");
    await(vertx.deployVerticle(SharedVerticle.singleton("one", Bank.class, Bank::new)));
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.perKey("bank", Bank.class, key -> new Bank()))
        .compose(deployed -> objects.call("bank/1", "total")))).hasMessageContaining("perKey");
  }
}
