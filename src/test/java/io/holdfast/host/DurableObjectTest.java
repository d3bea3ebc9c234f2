package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.UnstoredStateFormTest.Tally;
import io.holdfast.host.UnstoredStateFormTest.Versioned;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.object.ObjectType;
import io.holdfast.object.instance.Recipes;
import io.holdfast.object.instance.StandingInstance;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Durable objects and singletons on one host. {@code StandingScriptsTest} has them on voters. */
class DurableObjectTest {
  private static final SharedVerticle BOB = SharedVerticle.durable("bob", Employee.class, Employee::new)
      .without("calls");

  @TempDir
  private Path data;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private Host host;
  private SharedObjects objects;

  public static class Employee {
    private final UUID badge = UUID.randomUUID();
    private final List<Object> notes = new ArrayList<>();
    private transient int calls;
    private long salary = 1000;

    public long raise(int more) {
      calls++;
      return salary += more;
    }

    public void note(int length) {
      raise(1);
      notes.add(length < 0 ? new StringWriter() : "x".repeat(length));
    }

    public void fail() {
      raise(1);
      throw new IllegalStateException("half done");
    }

    public int calls() {
      return calls;
    }

    public String badge() {
      return badge.toString();
    }
  }

  /** Starts a host in place of the last one. Deployed recipes stay. */
  private void restart(HostOptions options) {
    if (host != null) {
      await(host.stop());
    }
    host = await(Host.start(vertx, options));
    objects = await(SharedObjects.connect(vertx));
  }

  private void restart() {
    restart(new HostOptions().setData(data));
  }

  private String deploy(SharedVerticle verticle) {
    return await(vertx.deployVerticle(verticle));
  }

  private Value call(String operation, Object... arguments) {
    return await(objects.call("bob", operation, arguments));
  }

  @Test
  void itMayComeBeforeItsHostAndKeepsWhatAFailedCallHasChanged() {
    deploy(BOB.reading("badge"));
    restart();
    Value badge = call("badge");
    restart();
    assertThat(call("badge")).isEqualTo(badge);
    call("raise", 10);
    assertThat(failureOf(objects.call("bob", "fail"))).isInstanceOf(Failed.class).hasMessage("half done");
    restart();
    assertThat(call("calls")).isEqualTo(Value.of(0));
    assertThat(call("raise", 10)).isEqualTo(Value.of(1021));
  }

  /** Spring may start the host before a connection that the factory needs. */
  @Test
  void aRecipeThatCameBeforeItsHostIsConfirmedOnlyWhenItsFactoryWorks() {
    AtomicInteger connections = new AtomicInteger();
    deploy(SharedVerticle.durable("bob", Employee.class, () -> {
      if (connections.get() == 0) {
        throw new IllegalStateException("no database");
      }
      return new Employee();
    }).without("calls"));
    restart();
    for (int i = 0; i < 200; i++) { // some meet the object while the attempt before drops it
      assertThat(failureOf(RecipeDeployment.confirm(vertx))).hasMessageContaining("no database");
    }
    connections.incrementAndGet();
    until("a later attempt succeeds", () -> await(objects.call("bob", "calls").otherwiseEmpty()) != null);
    await(RecipeDeployment.confirm(vertx));
  }

  @Test
  void undeployingKeepsTheDataAndDropRemovesIt() {
    restart();
    String id = deploy(BOB);
    call("raise", 1);
    await(vertx.undeploy(id));
    Future<Value> waiting = objects.call("bob", "raise", 1);
    deploy(BOB);
    assertThat(await(waiting)).isEqualTo(Value.of(1002));
    await(objects.drop("bob"));
    assertThat(call("raise", 1)).isEqualTo(Value.of(1001));
  }

  @Test
  void aCallWhoseStateCannotBeStoredHasNoEffect() {
    restart();
    deploy(BOB);
    call("raise", 1);
    List<Future<Value>> calls = List.of(objects.call("bob", "note", -1), objects.call("bob", "note", 1 << 20),
        objects.call("bob", "calls"), objects.call("bob", "raise", 1));
    assertThat(failureOf(calls.get(0))).isInstanceOf(Failed.class)
        .hasMessageContaining("its changes were taken back").hasMessageContaining("its field notes[] holds a");
    assertThat(failureOf(calls.get(1))).isInstanceOf(TooLarge.class).hasMessageContaining("SharedVerticle.perKey")
        .hasMessageContaining("limits.durableBytes");
    assertThat(List.of(await(calls.get(2)), await(calls.get(3)))).containsExactly(Value.of(0), Value.of(1002));
  }

  @Test
  void theDeploymentChoosesMethodsAndFields() {
    restart();
    try (LogLines log = new LogLines(StandingInstance.class).withInfo().quiet()) {
      deploy(SharedVerticle.durable("bob", Employee.class, Employee::new, "raise", "calls")
          .without("calls", "salary"));
      call("raise", 1);
      restart();
      assertThat(call("raise", 1)).isEqualTo(Value.of(1001));
      assertThat(log.messages()).satisfiesExactly(line -> assertThat(line)
          .isEqualTo("'bob' does not store these fields, which come from its factory: calls, salary"));
    }
    assertThat(failureOf(objects.call("bob", "badge"))).isInstanceOf(NoSuchOperation.class);
    assertThat(await(objects.describe("bob")).entries()).containsAllEntriesOf(DictValue.of("deployed_as", "durable",
        "node", host.nodeId(), "not_stored", List.of("calls", "salary"), "options", DictValue.of()).entries());
  }

  @Test
  void theDeploymentMayListTheOnlyFields() {
    restart();
    assertThat(failureOf(vertx.deployVerticle(BOB.only("salry")))).hasMessageContaining("correct the name in only()");
    until("the name is free", () -> !host.has("bob"));
    deploy(BOB.only("salary"));
    Value badge = call("badge");
    call("note", -1);
    restart();
    assertThat(call("badge")).isNotEqualTo(badge);
    assertThat(call("raise", 1)).isEqualTo(Value.of(1002));
  }

  public static class Desk {
    private final List<Object> tickets = new ArrayList<>();

    static class Ticket {
      private static int nextId;
      private final int id = nextId++;
    }

    public void open() {
      tickets.add(new Ticket());
    }
  }

  @Test
  void aStaticFieldOfAClassInTheStateIsRefusedAtItsFirstUseUnlessItIsDeclared() {
    restart();
    SharedVerticle desk = SharedVerticle.durable("bob", Desk.class, Desk::new);
    String id = deploy(desk);
    assertThat(failureOf(objects.call("bob", "open"))).hasMessageContaining("without(\"Ticket.nextId\")");
    await(vertx.undeploy(id));
    deploy(desk.without("Ticket.nextId"));
    call("open");
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void hooksRunInOrderAfterEachRestoreAndTheirChangesAreStored(ThreadingModel model) {
    restart();
    List<String> seen = new CopyOnWriteArrayList<>();
    String id = await(vertx.deployVerticle(BOB.reading("calls").afterRestore(Employee.class, bob -> bob.raise(5))
        .afterRestore(Employee.class, bob -> seen.add(bob.salary + " " + Vertx.currentContext().threadingModel())),
        new DeploymentOptions().setThreadingModel(model)));
    assertThat(call("calls")).isEqualTo(Value.of(1));
    restart();
    assertThat(call("calls")).isEqualTo(Value.of(1));
    assertThat(seen).containsExactly("1005 " + model, "1010 " + model);
    await(vertx.undeploy(id));
    deploy(BOB);
    assertThat(call("raise", 0)).isEqualTo(Value.of(1010));
  }

  @Test
  void aHookThatThrowsIsLikeAFactoryThatThrows() {
    restart();
    SharedVerticle failing = BOB.afterRestore(Employee.class, Employee::fail);
    assertThat(failureOf(vertx.deployVerticle(failing))).hasMessageContaining("its afterRestore hook has thrown");
    assertThat(failureOf(vertx.deployVerticle(BOB.afterRestore(Tally.class, Tally::add))))
        .hasMessageContaining("give afterRestore that class");
    until("the name is free", () -> !host.has("bob"));
    await(vertx.undeploy(deploy(BOB)));
    assertThat(failureOf(vertx.deployVerticle(failing))).hasMessageContaining("half done");
    deploy(BOB);
    assertThat(call("raise", 0)).isEqualTo(Value.of(1000));
  }

  @Test
  void aSingletonHasHooksToo() {
    restart();
    deploy(SharedVerticle.singleton("bob", Employee.class, Employee::new).afterRestore(Employee.class,
        bob -> bob.raise(5)));
    assertThat(call("raise", 0)).isEqualTo(Value.of(1005));
  }

  @Test
  void aMethodThatOnlyReadsWritesNothing() {
    restart();
    deploy(BOB.reading("calls"));
    long before = writes();
    call("calls");
    assertThat(writes()).isEqualTo(before);
    call("raise", 1);
    assertThat(writes()).isEqualTo(before + 1);
  }

  private long writes() {
    return ((IntValue) await(objects.describe("bob")).get("facts")).value();
  }

  @Test
  void mistakesFailTheDeploymentAndLeaveTheNameFree() {
    restart();
    assertThat(failureOf(vertx.deployVerticle(BOB.reading("salry")))).hasMessageContaining("shares no method 'salry'");
    assertThat(failureOf(vertx.deployVerticle(BOB.without("salry")))).hasMessageContaining("has no field 'salry'");
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.durable("bob", Employee.class, () -> null))))
        .hasMessageContaining("its factory has returned null");
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.durable("bob", StringWriter.class, StringWriter::new))))
        .hasMessageContaining("whose fields are closed");
    assertThatThrownBy(() -> SharedVerticle.ofPlain("bob", "").reading("length")).hasMessageContaining("@Operation");
    until("the name is free", () -> !host.has("bob"));
    deploy(BOB);
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.singleton("bob", Tally.class, Tally::new))))
        .isInstanceOf(WrongType.class);
    assertThat(failureOf(vertx.deployVerticle(SharedVerticle.singleton("bob", Employee.class, Employee::new))))
        .isInstanceOf(WrongType.class).hasMessageContaining("with SharedVerticle.durable");
    restart(new HostOptions().setCallsOnly(true));
    assertThat(failureOf(vertx.deployVerticle(BOB))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("can never run on this node");
  }

  @Test
  void aNodeHasALimitedNumberOfThem() {
    await(Future.all(IntStream.range(0, Recipes.MOST).mapToObj(number -> vertx.deployVerticle(
        SharedVerticle.singleton("one" + number, Object.class, Object::new))).toList()));
    assertThat(failureOf(vertx.deployVerticle(BOB))).isInstanceOf(TooLarge.class).hasMessageContaining("an actor");
  }

  @Test
  void itRunsWithoutAJournalIfMemoryWasChosen() {
    deploy(BOB);
    restart(new HostOptions().setJournal(new MemoryJournal()));
    assertThat(call("raise", 1)).isEqualTo(Value.of(1001));
  }

  @Test
  void aFurtherDeploymentSharesTheInstanceAndSucceedsIt() {
    restart();
    String first = deploy(BOB);
    await(vertx.deployVerticle(() -> BOB.reading(), new DeploymentOptions().setInstances(2)));
    call("raise", 1);
    assertThat(call("calls")).isEqualTo(Value.of(1));
    await(vertx.undeploy(first));
    assertThat(List.of(call("calls"), call("raise", 1))).containsExactly(Value.of(0), Value.of(1002));
  }

  /** Its methods declare an exception, which moves those of {@code ofPlain} to other threads. */
  public static class Waiter {
    private final Vertx vertx;
    private final transient AtomicInteger inside = new AtomicInteger();
    private final transient String madeOn = where();
    private int served;

    Waiter(Vertx vertx) {
      this.vertx = vertx;
    }

    private static String where() {
      return (Context.isOnEventLoopThread() ? "EVENT_LOOP " : "WORKER ") + Vertx.currentContext().config();
    }

    public List<String> threads() throws InterruptedException {
      return List.of(madeOn, where());
    }

    public Future<Integer> serve() {
      int overlap = inside.incrementAndGet();
      return vertx.timer(2, TimeUnit.MILLISECONDS).map(later -> {
        served++;
        inside.decrementAndGet();
        return overlap * served;
      });
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"EVENT_LOOP", "WORKER"})
  void theThreadingModelDecidesAndCallsNeverOverlap(ThreadingModel model) {
    restart();
    try (LogLines log = new LogLines(SharedVerticle.class).quiet()) {
      await(vertx.deployVerticle(SharedVerticle.durable("bob", Waiter.class, () -> new Waiter(vertx))
          .without("inside", "madeOn"),
          new DeploymentOptions().setThreadingModel(model).setConfig(JsonObject.of("a", 1))));
      assertThat(log.messages()).hasSize(model == ThreadingModel.WORKER ? 0 : 1);
    }
    assertThat(call("threads")).isEqualTo(Value.from(List.of(model + " {\"a\":1}", model + " {\"a\":1}")));
    List<Future<Value>> calls = IntStream.range(0, 10).mapToObj(one -> objects.call("bob", "serve")).toList();
    assertThat(calls.stream().map(one -> await(one))).isEqualTo(IntStream.rangeClosed(1, 10).mapToObj(Value::of)
        .toList());
    restart();
    assertThat(call("serve")).isEqualTo(Value.of(11));
  }

  @Test
  void vertxDoesNotCloseBeforeTheInstanceHas() {
    restart();
    AtomicInteger closed = new AtomicInteger();
    await(vertx.deployVerticle(SharedVerticle.singleton("bob", AutoCloseable.class, () -> closed::incrementAndGet),
        new DeploymentOptions().setThreadingModel(ThreadingModel.WORKER)));
    await(vertx.close());
    assertThat(closed).hasValue(1);
  }

  @Test
  void aSingletonKeepsOnlyItsStateForm() {
    deploy(SharedVerticle.singleton("bob", Employee.class, Employee::new));
    deploy(SharedVerticle.singleton("tally", Tally.class, Tally::new));
    for (int start = 1; start <= 2; start++) {
      restart();
      assertThat(call("raise", 1)).isEqualTo(Value.of(1001));
      assertThat(await(objects.call("tally", "add"))).isEqualTo(Value.of(start));
    }
  }

  @Test
  void itContinuesTheObjectOfARegisteredClass() {
    restart(new HostOptions().setData(data).addType(ObjectType.ofPlainClass("versioned", Versioned.class, Set.of())));
    await(host.create("versioned", "bob", DictValue.of()));
    call("add");
    restart();
    String id = deploy(SharedVerticle.durable("bob", Versioned.class, Versioned::new));
    assertThat(call("add")).isEqualTo(Value.of(2));
    await(vertx.undeploy(id));
    deploy(BOB);
    assertThat(failureOf(objects.call("bob", "raise", 1))).isInstanceOf(Unavailable.class)
        .hasMessageContaining("a StateForm has written it");
    assertThat(await(host.overview()).toString()).contains("such as 'bob', are unavailable");
  }

  @Test
  void anExportHasItsLastStateAndImportsWithoutItsClass(@TempDir Path other) throws Exception {
    deploy(BOB);
    restart();
    IntStream.range(0, 3).forEach(step -> call("raise", 1));
    await(host.stop());
    String export = JournalExportTest.export(data, false);
    assertThat(export).containsOnlyOnce("\"salary\"");
    JournalExportTest.importInto(other, export);
    restart(new HostOptions().setData(other));
    assertThat(call("raise", 1)).isEqualTo(Value.of(1004));
  }
}
