package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.worker.Workers;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Arguments;
import io.holdfast.model.Operation;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers in Java, in the host's own JVM and behind a bridge. */
class JavaWorkersTest extends BridgeHost {
  private final List<Workers> attached = new ArrayList<>();
  private final List<SharedObjects> connected = new ArrayList<>();
  private SharedObjects caller;

  @Override
  BridgeOptions options() {
    return super.options().setFrameBytes(1 << 20);
  }

  @BeforeEach
  void connect() {
    caller = local();
  }

  @AfterEach
  void closeAll() {
    List<Future<Void>> closed = new ArrayList<>(attached.stream().map(Workers::close).toList());
    attached.clear();
    connected.forEach(objects -> closed.add(objects.close()));
    connected.clear();
    await(Future.join(closed));
  }

  private SharedObjects local() {
    return kept(await(SharedObjects.connect(vertx())));
  }

  private SharedObjects remote(int port) {
    return kept(await(SharedObjects.connect(vertx(), BridgeAddress.of("127.0.0.1", port, RawClient.KEY))));
  }

  private SharedObjects kept(SharedObjects objects) {
    connected.add(objects);
    return objects;
  }

  private Workers workers(boolean remote) {
    return kept(Workers.attach(remote ? remote(bridge().port()) : local(), 4));
  }

  private Workers kept(Workers workers) {
    attached.add(workers);
    return workers;
  }

  private Future<Value> call(String function, Object... arguments) {
    return caller.call("workers", "call", function, List.of(arguments));
  }

  private String make(String typeid, Object... arguments) {
    return text(await(caller.call("workers", "make", typeid, List.of(arguments))), "id");
  }

  private static String text(Value dict, String key) {
    return ((StringValue) ((DictValue) dict).get(key)).value();
  }

  private Future<Value> invoke(String object, String method, Object... arguments) {
    return caller.call("workers", "invoke", object, method, List.of(arguments))
        .map(result -> ((DictValue) result).get("result"));
  }

  // ---------------------------------------------------------------- what is offered

  record Row(String name, List<Integer> points) {
  }

  static int total(List<Integer> points) {
    return points.stream().mapToInt(Integer::intValue).sum();
  }

  static class NoBudget extends Exception {
    private static final long serialVersionUID = 1;

    NoBudget(String message) {
      super(message);
    }
  }

  static final List<String> CLOSED = Collections.synchronizedList(new ArrayList<>());

  /** Somebody who works here. */
  public static class Employee implements AutoCloseable {
    private final String name;
    private double salary;
    private final Thread thread = Thread.currentThread();

    public Employee(String name, double salary) {
      if (salary < 0) {
        throw new IllegalArgumentException("nobody pays to work");
      }
      this.name = name;
      this.salary = salary;
    }

    @Operation("Raises the salary, and returns the new one.")
    public double raiseSalary(int percent) throws NoBudget {
      if (percent > 50) {
        throw new NoBudget(percent + " % is too much for " + name);
      }
      return salary += salary * percent / 100;
    }

    public boolean isOnItsThread() {
      return Thread.currentThread() == thread;
    }

    @Override
    public void close() {
      CLOSED.add(name);
    }

    @Override
    public String toString() {
      return name + " earns " + salary;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clientsCallFunctions(boolean remote) {
    Workers workers = workers(remote);
    await(workers.offer("square", (Integer n) -> n * n));
    await(workers.offer("total", JavaWorkersTest::total));
    await(workers.offer("best", (Row row) -> Collections.max(row.points())));
    await(workers.offer("now", () -> Future.succeededFuture("now")));
    await(workers.offer("join", (String a, String b, Integer times) -> (a + b).repeat(times)));
    await(workers.offer("count", new Workers.Function1<List<Row>, Integer>() {
      private static final long serialVersionUID = 1;

      @Override
      public Integer run(List<Row> rows) {
        return rows.get(0).points().size();
      }
    }));
    Value row = Value.list(DictValue.of("name", "ann", "points", List.of(3, 9, 4)));
    assertThat(await(call("square", 7))).isEqualTo(Value.of(49));
    assertThat(await(call("total", List.of(1, 2)))).isEqualTo(Value.of(3));
    assertThat(await(call("best", ((ListValue) row).items().get(0)))).isEqualTo(Value.of(9));
    assertThat(await(call("now"))).isEqualTo(Value.of("now"));
    assertThat(await(call("join", "a", "b", 2))).isEqualTo(Value.of("abab"));
    assertThat(await(call("count", row))).isEqualTo(Value.of(3));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clientsMakeAndCallObjects(boolean remote) {
    await(workers(remote).offer("Employee", Employee.class));
    String bob = make("Employee", "bob", 50000);
    assertThat(await(invoke(bob, "raise_salary", 10))).isEqualTo(Value.of(55000.0));
    assertThat(await(invoke(bob, "is_on_its_thread"))).isEqualTo(Value.of(true));
    assertThat(await(invoke(bob, "__str__"))).isEqualTo(Value.of("bob earns 55000.0"));
    assertThatThrownBy(() -> await(invoke(bob, "raise_salary", 60))).isInstanceOfSatisfying(Failed.class, failed -> {
      assertThat(failed).hasMessage("60 % is too much for bob");
      assertThat(failed.type()).isEqualTo(NoBudget.class.getName());
      assertThat(failed.remoteStack()).contains("raiseSalary");
    });
    assertThatThrownBy(() -> await(invoke(bob, "fly"))).hasMessageContaining("it has").hasMessageContaining("raise");
    assertThatThrownBy(() -> make("Employee", "eve", -1)).hasMessageContaining("nobody pays");
    await(caller.call("workers", "forget", bob));
    until("the object being closed", () -> CLOSED.remove("bob"));
    assertThatThrownBy(() -> await(invoke(bob, "raise_salary", 1))).hasMessageContaining("no object");
  }

  @Test
  void oneObjectRunsItsCallsInOrder() {
    await(workers(true).offer("Log", Log.class));
    String log = make("Log");
    List<Future<Value>> calls = IntStream.range(0, 200).mapToObj(i -> invoke(log, "add", i)).toList();
    for (int i = 0; i < calls.size(); i++) {
      assertThat(await(calls.get(i))).isEqualTo(Value.of(i));
    }
  }

  /** Checks that its methods are called in order. */
  public static class Log {
    private int next;

    public int add(int number) {
      return number == next ? next++ : -1;
    }
  }

  // ---------------------------------------------------------------- errors

  @Test
  void whatCannotBeOfferedIsRefusedWithTheReason() {
    Workers workers = workers(false);
    assertThatThrownBy(() -> await(workers.offer("run", (Thread thread) -> 1))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("'run' cannot be offered").hasMessageContaining("Thread");
    assertThatThrownBy(() -> await(workers.offer("Task", FutureTask.class))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("no public constructor that takes only values");
    assertThatThrownBy(() -> Workers.attach(caller, 257)).hasMessage("'parallel' is 1 to 256, not 257");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCallThatGoesWrongFailsAloneAndSaysWhy(boolean remote) {
    Workers workers = workers(remote);
    await(workers.offer("crash", () -> {
      throw new StackOverflowError("too deep");
    }));
    await(workers.offer("lazy", () -> Future.failedFuture(new NoBudget("nothing left"))));
    await(workers.offer("thread", () -> (Object) Thread.currentThread()));
    await(workers.offer("text", (Integer length) -> "x".repeat(length)));
    assertThatThrownBy(() -> await(call("crash"))).isInstanceOf(Failed.class).hasMessage("too deep");
    assertThatThrownBy(() -> await(call("lazy"))).isInstanceOf(Failed.class).hasMessage("nothing left");
    assertThatThrownBy(() -> await(call("thread"))).isInstanceOf(Failed.class)
        .hasMessageContaining("its result cannot be sent");
    assertThatThrownBy(() -> await(call("text", "ten"))).isInstanceOfSatisfying(Failed.class, failed ->
        assertThat(failed.type()).isEqualTo("TypeError"))
        .hasMessageContaining("takes a whole number of 32 bits, not str 'ten'");
    assertThat(await(call("text", 3))).isEqualTo(Value.of("xxx"));
    if (remote) {
      assertThatThrownBy(() -> await(call("text", 2 << 20))).isInstanceOf(Failed.class)
          .hasMessageContaining("its result cannot be sent").hasMessageContaining("limit");
      assertThat(await(call("text", 1))).isEqualTo(Value.of("x"));
    }
  }

  @Test
  void aFunctionIsInterruptedWhenNobodyWaitsForIt() throws Exception {
    Workers workers = kept(Workers.attach(local(), 1)); // so no thread is free to hear of it
    CountDownLatch interrupted = new CountDownLatch(1);
    await(workers.offer("wait", () -> {
      try {
        return new CountDownLatch(1).await(1, TimeUnit.HOURS);
      } catch (InterruptedException e) {
        interrupted.countDown();
        throw e;
      }
    }));
    assertThatThrownBy(() -> await(caller.call("workers", "call", Arguments.positional(Value.of("wait")),
        Duration.ofMillis(200)))).isInstanceOf(Unknown.class);
    assertThat(interrupted.await(60, TimeUnit.SECONDS)).isTrue();
  }

  // ---------------------------------------------------------------- how it ends

  @Test
  void functionsRunAtMostSoOftenAtTheSameTime() {
    Workers workers = kept(Workers.attach(local(), 2));
    Promise<Void> go = Promise.promise();
    List<Thread> running = Collections.synchronizedList(new ArrayList<>());
    await(workers.offer("wait", () -> {
      running.add(Thread.currentThread());
      return go.future().map("done");
    }));
    List<Future<Value>> calls = IntStream.range(0, 5).mapToObj(i -> call("wait")).toList();
    until("two calls running", () -> running.size() == 2);
    assertThat(await(caller.describe("workers")).get("waiting_calls")).isEqualTo(Value.of(3));
    go.complete();
    calls.forEach(call -> assertThat(await(call)).isEqualTo(Value.of("done")));
    assertThat(running).hasSize(5);
    assertThat(running.stream().distinct()).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void closingFinishesWhatRunsAndLeavesThePool(boolean remote) {
    Workers workers = workers(remote);
    Promise<String> result = Promise.promise();
    CountDownLatch began = new CountDownLatch(1);
    await(workers.offer("wait", () -> {
      began.countDown();
      return result.future();
    }));
    Future<Value> call = call("wait");
    until("the call running", () -> began.getCount() == 0);
    Future<Void> closed = workers.close();
    assertThat(closed.isComplete()).isFalse();
    result.complete("last");
    assertThat(await(call)).isEqualTo(Value.of("last"));
    await(closed);
    assertThat(((ListValue) ((DictValue) await(caller.call("workers", "offered"))).get("workers")).items()).isEmpty();
    assertThatThrownBy(() -> await(workers.offer("more", () -> 1))).isInstanceOf(Unavailable.class)
        .hasMessageContaining("closed");
  }

  @Test
  void aWorkerAttachesAgainWhenItsConnectionWasBroken() {
    CuttingProxy network = await(new CuttingProxy(vertx(), bridge().port()).open());
    try {
      Workers workers = kept(Workers.attach(remote(network.port()), 2));
      await(workers.offer("Employee", Employee.class));
      await(workers.offer("square", (Integer n) -> n * n));
      String bob = make("Employee", "bob", 1);
      network.cut();
      until("the object being gone with its worker", () -> CLOSED.remove("bob"));
      assertThatThrownBy(() -> await(invoke(bob, "raise_salary", 1))).isInstanceOf(ObjectGone.class);
      assertThat(await(call("square", 5))).isEqualTo(Value.of(25)); // waits for the worker to come back
      assertThat(await(invoke(make("Employee", "eve", 100), "raise_salary", 1))).isEqualTo(Value.of(101.0));
      await(workers.close());
    } finally {
      await(network.close());
    }
  }

  @LongTest
  @Test
  void everyResultArrivesAlthoughAWorkerIsLostAgainAndAgain() {
    CuttingProxy network = await(new CuttingProxy(vertx(), bridge().port()).open());
    try {
      Workers shaky = kept(Workers.attach(remote(network.port()), 2));
      Workers steady = workers(true);
      await(shaky.offer("square", (Integer n) -> n * n));
      await(steady.offer("square", (Integer n) -> n * n));
      for (int round = 0; round < 10; round++) {
        List<Future<Value>> squares = IntStream.range(0, 200).mapToObj(i ->
            caller.call("workers", "call", "square", List.of(i), DictValue.of(), 100)).toList();
        network.cut();
        for (int i = 0; i < squares.size(); i++) {
          assertThat(await(squares.get(i))).isEqualTo(Value.of(i * i));
        }
      }
      await(shaky.close());
    } finally {
      await(network.close());
    }
  }
}
