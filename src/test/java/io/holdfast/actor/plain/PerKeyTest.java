package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.holdfast.client.ActorState;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.HostInside;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.model.Formerly;
import io.holdfast.model.StateForm;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PerKeyTest extends HostPerTest {
  public static class Account {
    private final String owner;
    private final List<Long> payments = new ArrayList<>();
    private long balance;
    private transient long largest;

    Account(String owner) {
      this.owner = owner;
    }

    public long pay(long amount) {
      balance += amount;
      payments.add(amount);
      largest = Math.max(largest, amount);
      if (amount == 13) {
        throw new IllegalArgumentException("unlucky");
      }
      return balance;
    }

    public Future<Long> payLater(long amount) {
      return Vertx.currentContext().owner().timer(1).map(fired -> pay(amount));
    }

    public Future<Long> payTo(AccountView other, long amount) {
      balance -= amount;
      return other.pay(amount);
    }

    public Account reset() {
      balance = 0;
      return this;
    }

    public void grow(int payments) {
      for (int i = 0; i < payments; i++) {
        this.payments.add(Long.MAX_VALUE);
      }
    }

    public long balance() {
      return balance;
    }

    public long largest() {
      return largest;
    }

    public String owner() {
      return owner;
    }

    public boolean isOnWorker() {
      return Context.isOnWorkerThread();
    }

    void rebuild() {
      largest = payments.stream().mapToLong(Long::longValue).max().orElse(0);
    }
  }

  public interface AccountView {
    Future<Long> pay(long amount);

    Future<Long> payLater(long amount);

    Future<Long> payTo(AccountView other, long amount);

    Future<AccountView> reset();

    Future<Long> balance();
  }

  record Shown(String owner, long balance) {
  }

  private static SharedVerticle accounts() {
    return SharedVerticle.perKey("account", Account.class, Account::new).reading("balance", "largest")
        .afterRestore(Account.class, Account::rebuild).rebuilding("largest");
  }

  private String deploy(SharedVerticle verticle, ThreadingModel model) {
    return await(vertx.deployVerticle(verticle, new DeploymentOptions().setThreadingModel(model)));
  }

  private String deploy(SharedVerticle verticle) {
    return deploy(verticle, ThreadingModel.EVENT_LOOP);
  }

  private AccountView account(String key) {
    return objects.existing(AccountView.class, "account/" + key);
  }

  private Value call(String name, String operation, Object... arguments) {
    return await(objects.call(name, operation, arguments));
  }

  private void unloadAll() {
    await(HostInside.extension(host).unloadAll());
  }

  private List<String> keys(String type) {
    return await(objects.states(type + "/", Map.class).toList()).stream().map(ActorState::key).sorted().toList();
  }

  private Map<?, ?> stored(String type) {
    return await(objects.states(type + "/", Map.class).toList()).get(0).state();
  }

  private List<String> warnings() {
    return HostInside.extension(host).use().stream().flatMap(use -> use.warnings().stream()).toList();
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void eachKeyKeepsItsFieldsWhenItLeavesTheHeap(ThreadingModel model) {
    deploy(accounts(), model);
    assertEquals(10, await(account("ann").pay(10)));
    assertEquals(12, await(account("ann").payLater(2)));
    assertEquals(5, await(account("bob").pay(5)));
    unloadAll();

    assertEquals(13, await(account("ann").pay(1)));
    assertEquals(Value.of(10), call("account/ann", "largest"));
    assertEquals(Value.of("bob"), call("account/bob", "owner"));
    assertEquals(Value.of(model == ThreadingModel.WORKER), call("account/bob", "is_on_worker"));
    assertEquals(List.of(), warnings());
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aMethodThatFailsChangesNothing(ThreadingModel model) {
    deploy(accounts(), model);
    await(account("ann").pay(10));
    failureOf(account("ann").pay(13));
    failureOf(account("ann").payLater(13));
    failureOf(account("bob").pay(13));
    assertInstanceOf(TooLarge.class, failureOf(objects.call("account/ann", "grow", 100_000)));

    assertEquals(10, await(account("ann").balance()));
    assertEquals(Value.of(10), call("account/ann", "largest"));
    assertEquals(Map.of("owner", "ann", "payments", List.of(10L), "balance", 10L), stored("account"));
    assertEquals(List.of("ann"), keys("account"));
  }

  @Test
  void aKeyExistsFromItsFirstChangeUntilItIsDropped() {
    deploy(accounts());
    assertEquals(0, await(account("ann").balance()));
    assertEquals(Value.of("ann"), call("account/ann", "owner"));
    assertEquals(List.of(), keys("account"));
    await(account("ann").pay(1));
    assertEquals(List.of("ann"), keys("account"));

    await(objects.drop("account/ann"));
    assertEquals(List.of(), keys("account"));
    assertEquals(2, await(account("ann").pay(2)));
  }

  public static class Ticket {
    private final UUID id = UUID.randomUUID();

    public String id() {
      return id.toString();
    }
  }

  @Test
  void aRandomFieldIsKeptOnceACallHasShownIt() {
    deploy(SharedVerticle.perKey("ticket", Ticket.class, key -> new Ticket()));
    Value first = call("ticket/1", "id");
    unloadAll();
    assertEquals(first, call("ticket/1", "id"));
    assertNotEquals(first, call("ticket/2", "id"));
  }

  @Test
  void aRepeatWithAnIdempotencyKeyGetsTheFirstAnswer() {
    deploy(accounts());
    assertEquals(10, await(objects.idempotent(account("ann"), "first").pay(10)));
    unloadAll();
    assertEquals(10, await(objects.idempotent(account("ann"), "first").pay(10)));
    assertEquals(10, await(account("ann").balance()));
  }

  @Test
  void searchesAndEditsUseTheFields() {
    deploy(accounts());
    List.of(5, 20, 30).forEach(amount -> await(account("k" + amount).pay(amount)));
    assertEquals(List.of(new Shown("k30", 30), new Shown("k20", 20)), await(objects.states("account/", Shown.class)
        .where("balance", ">", 10).orderBy("-balance").toList()).stream().map(ActorState::state).toList());

    long number = await(objects.state(account("k5"), Map.class)).number();
    Function<String, Future<Void>> mend = change -> objects.host()
        .mendState("account/k5", number, List.of(Value.of(change)), Optional.empty(), Optional.empty(), false);
    assertInstanceOf(BadArguments.class, failureOf(mend.apply("balance=[1]")));
    await(mend.apply("balance=7"));
    assertEquals(8, await(account("k5").pay(1)));
  }

  @Test
  void keysTakeProxiesAndReturnThemselves() {
    deploy(accounts());
    assertEquals(4, await(account("ann").payTo(account("bob"), 4)));
    assertEquals(-4, await(account("ann").balance()));
    assertEquals(1, await(await(account("ann").reset()).pay(1)));
  }

  // ---------------------------------------------------------------- other versions of the class

  public static class Renamed {
    @Formerly("balance")
    private long cents;
    private final String code = UUID.randomUUID().toString();

    public long add(long more) {
      return cents += more;
    }

    public String code() {
      return code;
    }
  }

  public static class Unfit {
    private List<String> balance;

    public int size() {
      return balance.size();
    }
  }

  @Test
  void aClassMayChangeAsThatOfADurableObject() {
    String first = deploy(accounts());
    await(account("ann").pay(10));
    await(vertx.undeploy(first));

    String unfit = deploy(SharedVerticle.perKey("account", Unfit.class, key -> new Unfit()));
    Throwable refused = failureOf(objects.call("account/ann", "size"));
    assertInstanceOf(Unavailable.class, refused);
    assertTrue(refused.getMessage().contains("balance"), refused.getMessage());
    await(vertx.undeploy(unfit));

    String second = deploy(SharedVerticle.perKey("account", Renamed.class, key -> new Renamed()).reading("code")
        .retired("owner", "payments"));
    Value code = call("account/ann", "code");
    unloadAll();
    assertEquals(code, call("account/ann", "code"));
    assertEquals(Value.of(11), call("account/ann", "add", 1));
    await(vertx.undeploy(second));

    deploy(accounts().retired("code"));
    assertEquals(12, await(account("ann").pay(1)));
  }

  public static class Formed implements StateForm<Formed.Sum> {
    public record Sum(long total) {
    }

    private long total;

    public long add(long more) {
      return total += more;
    }

    @Override
    public Sum state() {
      return new Sum(total);
    }

    @Override
    public void restore(Sum state) {
      total = state.total;
    }

    @Override
    public Sum upgrade(long version, Map<String, Object> parts) {
      return new Sum((Long) parts.get("balance"));
    }
  }

  @Test
  void aStateFormTakesOverFromFieldsButFieldsDoNotMistakeAForm() {
    String first = deploy(accounts());
    await(account("ann").pay(10));
    await(vertx.undeploy(first));
    String second = deploy(SharedVerticle.perKey("account", Formed.class, key -> new Formed()));
    assertEquals(Value.of(11), call("account/ann", "add", 1));
    unloadAll();
    assertEquals(Value.of(12), call("account/ann", "add", 1));
    await(vertx.undeploy(second));

    deploy(accounts());
    assertInstanceOf(Unavailable.class, failureOf(account("ann").pay(1)));
  }

  // ---------------------------------------------------------------- threads

  public static class Job implements AutoCloseable {
    private final transient Callable<?> work;
    private final transient AtomicInteger open;
    private int runs;

    Job(Callable<?> work, AtomicInteger open) {
      this.work = work;
      this.open = open;
      open.incrementAndGet();
    }

    public int run() throws Exception {
      runs++;
      work.call();
      return runs;
    }

    public int runs() {
      return runs;
    }

    @Override
    public void close() {
      open.decrementAndGet();
    }
  }

  private static SharedVerticle jobs(Callable<?> work, AtomicInteger open) {
    return SharedVerticle.perKey("job", Job.class, key -> new Job(work, open), "run", "runs").without("work", "open");
  }

  @Test
  void keysThatBlockDoNotWaitForEachOther() {
    int keys = 12;
    CountDownLatch all = new CountDownLatch(keys);
    deploy(jobs(() -> {
      all.countDown();
      all.await();
      return null;
    }, new AtomicInteger()), ThreadingModel.WORKER);
    List<Future<Value>> calls = new ArrayList<>();
    for (int i = 0; i < keys; i++) {
      calls.add(objects.call("job/" + i, "run"));
    }
    calls.forEach(each -> assertEquals(Value.of(1), await(each)));
  }

  @Test
  void aTimeLimitInterruptsTheMethodAndTakesItsChangesBack() {
    CountDownLatch never = new CountDownLatch(1);
    AtomicInteger open = new AtomicInteger();
    deploy(jobs(() -> never.await(1, TimeUnit.HOURS), open).timeLimit(Duration.ofMillis(500)), ThreadingModel.WORKER);
    assertInstanceOf(Timeout.class, failureOf(objects.call("job/1", "run")));
    until("the instance is closed", () -> open.get() == 0);
    assertEquals(List.of(), keys("job"));
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void instancesAreClosedWhenTheyLeaveAndWhenTheirClassDoes(ThreadingModel model) {
    AtomicInteger open = new AtomicInteger();
    String id = deploy(jobs(() -> null, open), model);
    call("job/1", "run");
    call("job/2", "runs");
    assertEquals(2, open.get());
    unloadAll();
    until("both are closed", () -> open.get() == 0);

    call("job/1", "run");
    await(vertx.undeploy(id));
    assertEquals(0, open.get());
    assertInstanceOf(Unavailable.class, failureOf(objects.call("job/1", "run")));
  }

  @Test
  void aRunningCallFinishesBeforeItsClassIsUndeployed() {
    Promise<Void> begun = Promise.promise();
    CountDownLatch go = new CountDownLatch(1);
    String id = deploy(jobs(() -> begun.tryComplete() && go.await(1, TimeUnit.HOURS), new AtomicInteger()),
        ThreadingModel.WORKER);
    Future<Value> running = objects.call("job/1", "run");
    await(begun.future());
    Future<Void> undeployed = vertx.undeploy(id);
    until("further calls wait", () -> objects.call("job/2", "runs").timeout(200, TimeUnit.MILLISECONDS)
        .map(false).otherwise(true).await());
    assertFalse(undeployed.isComplete());
    go.countDown();

    assertEquals(Value.of(1), await(running));
    await(undeployed);
  }

  @Test
  void aFactoryThatFailsLeavesTheIdempotencyKeyFree() {
    AtomicInteger attempts = new AtomicInteger();
    deploy(SharedVerticle.perKey("account", Account.class, key -> key.equals("ann")
        && attempts.incrementAndGet() == 1 ? null : new Account(key)).without("largest"));
    assertInstanceOf(Failed.class, failureOf(objects.idempotent(account("ann"), "first").pay(10)));
    assertEquals(10, await(objects.idempotent(account("ann"), "first").pay(10)));
  }

  // ---------------------------------------------------------------- what does not outlast a call

  public static class News {
    private int issues;

    public void subscribe(Consumer<String> listener) {
      listener.accept("issue " + issues);
    }

    public int publish() {
      return ++issues;
    }
  }

  public static class Ticking {
    private int ticks;

    public void start() {
      Vertx.currentContext().owner().setPeriodic(1_000, id -> ticks++);
    }
  }

  public static class Scheduled {
    private ScheduledExecutorService executor;
    private int ticks;

    public void start() {
      executor.schedule(() -> ticks++, 1, TimeUnit.SECONDS);
    }
  }

  private String refusalOf(SharedVerticle verticle) {
    return failureOf(vertx.deployVerticle(verticle)).getMessage();
  }

  @Test
  void theDeploymentRefusesTimersAndListenersWithoutARemoval() {
    assertTrue(refusalOf(SharedVerticle.perKey("news", News.class, key -> new News())).contains("listenerRemoval"));
    assertTrue(refusalOf(SharedVerticle.perKey("a", Ticking.class, key -> new Ticking())).contains("a reminder"));
    assertTrue(refusalOf(SharedVerticle.perKey("b", Scheduled.class, key -> new Scheduled())).contains("a reminder"));
    assertTrue(refusalOf(SharedVerticle.perKey("My/News", News.class, key -> new News(), "publish")).contains("name"));

    deploy(SharedVerticle.perKey("news", News.class, key -> new News(), "publish"));
    assertEquals(Value.of(1), call("news/today", "publish"));
  }

  public static class Offer {
    private final Vertx vertx;
    private int changes;

    Offer(Vertx vertx) {
      this.vertx = vertx;
    }

    public Future<Integer> afterPause() {
      return Future.future(done -> vertx.setTimer(1, id -> done.complete(++changes)));
    }

    public void expire() {
      changes++;
      vertx.setTimer(3_600_000, id -> changes++);
    }

    public void listen() {
      changes++;
      vertx.eventBus().consumer("offers", message -> changes++);
    }

    public int changes() {
      return changes;
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void aCallMayWaitForATimerButLeavesNoHandlerBehind(ThreadingModel model) {
    deploy(SharedVerticle.perKey("offer", Offer.class, key -> new Offer(vertx)), model);
    assertEquals(Value.of(1), call("offer/1", "after_pause"));
    assertTrue(failureOf(objects.call("offer/1", "expire")).getMessage().contains("a reminder"));
    assertTrue(failureOf(objects.call("offer/1", "listen")).getMessage().contains("consumer"));

    assertEquals(Value.of(2), call("offer/1", "after_pause"));
  }

  @Test
  void aTypeMayHaveTheNameOfABuiltInOne() {
    deploy(SharedVerticle.perKey("counter", Account.class, Account::new).without("largest"));
    assertEquals(Value.of(3), call("counter/a", "pay", 3));
    assertEquals(Value.of("counter"), ((DictValue) call("counter/a", "describe")).get("type"));
  }
}
