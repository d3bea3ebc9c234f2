package io.holdfast.client;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.HostOperations.Created;
import io.holdfast.host.HostOperations.Listed;
import io.holdfast.host.HostOperations.TypeInfo;
import io.holdfast.host.HostOperations.TypeOption;
import io.holdfast.host.TestCall;
import io.holdfast.kit.HostPerTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.types.pool.HostedObject;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.types.pool.WorkerTask.CallMethod;
import io.holdfast.types.pool.WorkerTask.CancelTask;
import io.holdfast.types.pool.WorkerTask.ForgetObject;
import io.holdfast.types.pool.WorkerTask.MakeObject;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects that live in a worker and have a name in the host. */
@Tag("lane:clients") @Tag("host")
class HostedObjectsTest extends HostPerTest {
  private static final DictValue FIFTY = DictValue.of("args", List.of("bob", 50));

  @BeforeEach
  void start() throws Exception {
    await(host.create("pool", SharedPool.WORKERS, DictValue.of()));
  }

  private TestWorker attach(String... classes) throws Exception {
    return TestWorker.attach(vertx, "w", List.of(classes), "raise_salary", "getName");
  }

  private Future<Created> create(String name) {
    return objects.host().create("Employee", Optional.of(name), FIFTY);
  }

  /** A worker that has made bob. */
  private TestWorker withBob() throws Exception {
    TestWorker worker = attach("Employee");
    Future<Created> created = create("bob");
    worker.make("1", "raise_salary", "getName");
    await(created);
    return worker;
  }

  interface EmployeeView {
    Future<Double> raiseSalary(int percent);

    Future<String> getName();
  }

  // ---------------------------------------------------------------- an ordinary object

  @Test
  void createHasAWorkerMakeTheObjectAndCallsGoThere() throws Exception {
    TestWorker worker = attach("Employee");
    Future<Created> created = objects.host().create("Employee", Optional.of("bob"),
        DictValue.of("args", List.of("bob"), "named", Map.of("salary", 50)));
    MakeObject<Object> made = worker.make("1", "raise_salary");
    assertThat(made.args()).isEqualTo(List.of("bob"));
    assertThat(made.named()).isEqualTo(Map.of("salary", 50L));
    assertThat(await(created).created()).isTrue();

    Future<Value> raise = objects.call("bob", "raise_salary", Arguments.mixed(new String[] {"why"},
        new Value[] {Value.of(10), Value.of("merit")}), Duration.ofSeconds(10));
    CallMethod<Object> call = worker.takeCall();
    assertThat(call).isEqualTo(new CallMethod<Object>(call.id(), "1", "raise_salary", List.of(10L),
        Map.of("why", "merit"), call.timeout()));
    assertThat(call.timeout().orElseThrow()).isBetween(1L, 10_000L);
    worker.answer(call.id(), 55.0);
    assertThat(await(raise)).isEqualTo(Value.of(55.0));
  }

  @Test
  void itIsListedDescribedAndFoundAsAnyOther() throws Exception {
    withBob();
    assertThat(await(objects.host().list("", "Employee", "", 10)).objects()).extracting(Listed::name)
        .containsExactly("bob");
    DictValue described = await(objects.describe("bob"));
    assertThat(described.get("type")).isEqualTo(Value.of("Employee"));
    assertThat(described.get("durability")).isEqualTo(Value.of("memory"));
    assertThat(described.get("operations")).isEqualTo(Value.list(Value.of("getName"), Value.of("raise_salary")));
    assertThat(await(create("bob")).created()).isFalse();
    assertThat(failureOf(objects.host().create("Employee", Optional.of("bob"), DictValue.of("args", List.of("eve")))))
        .isInstanceOf(WrongType.class).hasMessageContaining("args");
    assertThat(failureOf(objects.host().create("Manager", Optional.of("bob"), DictValue.of())))
        .isInstanceOf(WrongType.class);
    assertThat(failureOf(objects.call("bob", "fire"))).isInstanceOf(NoSuchOperation.class)
        .hasMessageContaining("it has getName, raise_salary");
    assertThat(failureOf(objects.call("bob", "batch", List.of(Map.of("op", "getName"))))).isInstanceOf(
        BadArguments.class);
  }

  @Test
  void typesListsWhatWorkersOffer() throws Exception {
    attach("Employee", "counter");
    List<TypeInfo> types = await(objects.host().types());
    assertThat(types).filteredOn(type -> type.name().equals("counter")).singleElement()
        .satisfies(own -> assertThat(own.operations()).contains("add"));
    TypeInfo employee = types.stream().filter(type -> type.name().equals("Employee")).findAny().orElseThrow();
    assertThat(employee.doc()).isEqualTo("A class of tests.");
    assertThat(employee.operations()).containsExactly("getName", "raise_salary");
    assertThat(employee.options()).extracting(TypeOption::name).containsExactly("args", "named");
    assertThat(await(objects.host().create("counter", Optional.of("hits"), DictValue.of())).created()).isTrue();
    assertThat(await(objects.call("hits", "add"))).isEqualTo(Value.of(1));
  }

  @Test
  void javaViewsAndTheEventBusReachIt() throws Exception {
    TestWorker worker = withBob();
    EmployeeView bob = objects.existing(EmployeeView.class, "bob");
    Future<Double> raise = bob.raiseSalary(10);
    worker.answer(worker.takeCall().id(), 55.0);
    assertThat(await(raise)).isEqualTo(55.0);

    Future<String> name = bob.getName(); // is called get_name elsewhere
    CallMethod<Object> call = worker.takeCall();
    assertThat(call.method()).isEqualTo("getName");
    worker.answer(call.id(), "Bob");
    assertThat(await(name)).isEqualTo("Bob");

    Future<JsonObject> reply = vertx.eventBus().<JsonObject>request("holdfast.object.bob",
        new JsonObject().put("op", "raise_salary").put("args", new JsonArray().add(10))).map(answer -> answer.body());
    worker.answer(worker.takeCall().id(), 60.5);
    assertThat(await(reply).getValue("result")).isEqualTo(60.5);
  }

  @Test
  void oneMethodRunsAtATime() throws Exception {
    TestWorker worker = withBob();
    Future<Value> first = objects.call("bob", "raise_salary", 1);
    Future<Value> second = objects.call("bob", "raise_salary", 2);
    CallMethod<Object> call = worker.takeCall();
    assertThat(worker.isIdle()).isTrue();
    worker.answer(call.id(), "first");
    assertThat(await(first)).isEqualTo(Value.of("first"));
    call = worker.takeCall();
    assertThat(call.args()).isEqualTo(List.of(2L));
    worker.answer(call.id(), "second");
    assertThat(await(second)).isEqualTo(Value.of("second"));
  }

  @Test
  void anObjectThatAMethodReturnsGetsAReference() throws Exception {
    TestWorker worker = withBob();
    Future<Value> team = objects.call("bob", "raise_salary");
    worker.answerWithObject(worker.takeCall().id(), new HostedObject("2", "Team", List.of("size")));
    RefValue reference = (RefValue) await(team);
    assertThat(reference.type()).isEqualTo("Team");
    Future<Value> size = objects.call(reference.name(), "size");
    CallMethod<Object> call = worker.takeCall();
    assertThat(call.object()).isEqualTo("2");
    worker.answer(call.id(), 7);
    assertThat(await(size)).isEqualTo(Value.of(7));
  }

  public interface TeamView {
    Future<Integer> size();
  }

  public interface LeaderView {
    Future<TeamView> raiseSalary();
  }

  @Test
  void aViewReturnsAProxyOfThatObject() throws Exception {
    TestWorker worker = withBob();
    Future<Integer> size = objects.existing(LeaderView.class, "bob").raiseSalary().compose(TeamView::size);
    worker.answerWithObject(worker.takeCall().id(), new HostedObject("2", "Team", List.of("size")));
    CallMethod<Object> call = worker.takeCall();
    assertThat(call.object()).isEqualTo("2");
    worker.answer(call.id(), 7);
    assertThat(await(size)).isEqualTo(7);
  }

  // ---------------------------------------------------------------- making

  @Test
  void ofManyCreatorsOneHasTheObjectMade() throws Exception {
    TestWorker worker = attach("Employee");
    List<Future<Created>> all = IntStream.range(0, 20).mapToObj(i -> create("bob")).toList();
    worker.make("1", "raise_salary");
    for (Future<Created> each : all) {
      assertThat(await(each).incarnation()).isEqualTo(await(all.get(0)).incarnation());
    }
    assertThat(all).filteredOn(each -> each.result().created()).hasSize(1);
    assertThat(worker.isIdle()).isTrue();
  }

  @Test
  void aConstructorThatFailsLeavesTheNameFree() throws Exception {
    TestWorker worker = attach("Employee");
    Future<Created> refused = create("bob");
    worker.fail(worker.next() instanceof MakeObject<Object> task ? task.id() : 0, "ValueError", "no such person");
    assertThat(failureOf(refused)).isInstanceOf(Failed.class).hasMessageContaining("no such person");
    assertThat(failureOf(objects.host().find("bob"))).isInstanceOf(NoSuchObject.class);
    Future<Created> created = create("bob");
    worker.make("1");
    assertThat(await(created).created()).isTrue();
  }

  @Test
  void creatingEndsWithItsDeadlineAlsoForThoseWhoWaitForAnother() throws Exception {
    TestWorker worker = attach("Employee");
    Future<Value> first = objects.call("", "create", Arguments.positional(Value.of("Employee"), Value.of("bob")),
        Duration.ofMillis(400));
    MakeObject<Object> task = (MakeObject<Object>) worker.next();
    Future<Value> second = objects.call("", "create", Arguments.positional(Value.of("Employee"), Value.of("bob")),
        Duration.ofMillis(100));
    assertThat(failureOf(second)).isInstanceOf(Timeout.class).hasMessageContaining("another caller");
    assertThat(failureOf(first)).isInstanceOf(Unknown.class);
    assertThat(worker.next()).isEqualTo(new CancelTask<>(task.id()));
  }

  @Test
  void aTypeThatNobodyOffersIsRefusedWithAHint() throws Exception {
    attach("Employee");
    assertThat(failureOf(objects.host().create("Manager", Optional.of("eve"), DictValue.of())))
        .isInstanceOf(BadArguments.class).hasMessageContaining("no type is called 'Manager'")
        .hasMessageContaining("attach a worker");
    await(objects.drop(SharedPool.WORKERS));
    assertThat(failureOf(create("eve"))).isInstanceOf(BadArguments.class).hasMessageContaining("attach a worker");
  }

  @Test
  void whatCannotBeIsRefusedInWords() throws Exception {
    TestWorker worker = attach("Employee");
    assertThat(failureOf(objects.host().create("Employee", Optional.of("bob"), DictValue.of("durability", "journal"))))
        .isInstanceOf(BadArguments.class).hasMessageContaining("durability=journal is not available")
        .hasMessageContaining("live in a worker");
    assertThat(failureOf(objects.host().create("Employee", Optional.of("bob"), DictValue.of("salary", 5))))
        .isInstanceOf(BadArguments.class).hasMessageContaining("it takes [args], [named]");
    Future<Created> created = create("bob");
    worker.make("1", "raise_salary", "a*b");
    assertThat(failureOf(created)).isInstanceOf(BadArguments.class).hasMessageContaining("a*b");
    assertThat(worker.next()).isEqualTo(new ForgetObject<>("1"));
    created = create("bob");
    worker.make("2", IntStream.range(0, 1_001).mapToObj(i -> "m" + i).toArray(String[]::new));
    assertThat(failureOf(created)).isInstanceOf(TooLarge.class).hasMessageContaining("1000");
  }

  @ReleaseTest
  @Test
  void aHostKnowsAThousandClassesOfWorkers() throws Exception {
    String[] classes = IntStream.range(0, 1_001).mapToObj(i -> "C" + i).toArray(String[]::new);
    TestWorker worker = TestWorker.attach(vertx, "w", List.of(classes));
    for (int i = 0; i < classes.length; i++) {
      Future<Created> created = objects.host().create(classes[i], Optional.empty(), DictValue.of());
      worker.make("o" + i);
      if (i < 1_000) {
        await(created);
      } else {
        assertThat(failureOf(created)).isInstanceOf(TooLarge.class).hasMessageContaining("1000 classes");
      }
    }
  }

  // ---------------------------------------------------------------- the end

  @Test
  void aDroppedObjectIsForgottenByItsWorker() throws Exception {
    TestWorker worker = withBob();
    Future<Value> running = objects.call("bob", "raise_salary");
    long task = worker.takeCall().id();
    await(objects.drop("bob"));
    assertThat(failureOf(running)).isInstanceOf(Unknown.class);
    assertThat(List.of(worker.next(), worker.next())).containsExactlyInAnyOrder(new CancelTask<>(task),
        new ForgetObject<>("1"));
    assertThat(failureOf(objects.call("bob", "raise_salary"))).isInstanceOf(NoSuchObject.class);
    assertThat(worker.isIdle()).isTrue();
  }

  @Test
  void theObjectsOfALostWorkerAreGoneAndTheirNamesAreFree() throws Exception {
    TestWorker worker = withBob();
    EmployeeView bob = objects.existing(EmployeeView.class, "bob");
    Future<Double> running = bob.raiseSalary(1);
    Future<Double> waiting = bob.raiseSalary(2);
    worker.takeCall();
    worker.die();
    assertThat(failureOf(running)).isInstanceOf(Unknown.class);
    assertThat(failureOf(waiting)).isInstanceOfAny(ObjectGone.class, NoSuchObject.class); // while its name gets free
    assertThat(failureOf(bob.raiseSalary(3))).isInstanceOfAny(ObjectGone.class, NoSuchObject.class);
    TestWorker next = TestWorker.attach(vertx, "next", List.of("Employee"));
    Future<Created> again = create("bob");
    next.make("1", "raise_salary");
    assertThat(await(again).created()).isTrue();
    Future<Double> atTheNext = bob.raiseSalary(3);
    next.takeCall();
    assertThat(atTheNext.isComplete()).isFalse();
  }

  @Test
  void anObjectThatNobodyCallsEndsWithItsWorkerToo() throws Exception {
    TestWorker worker = withBob();
    Future<DictValue> watched = objects.call("bob", "facts", 1, 1, 10_000).map(DictValue.class::cast);
    worker.die();
    assertThat(failureOf(watched)).isInstanceOf(ObjectGone.class).hasMessageContaining("lost with its worker");
    assertThat(failureOf(objects.host().find("bob"))).isInstanceOf(NoSuchObject.class);
  }

  @Test
  void aCallThatNoWorkerHasTakenByItsDeadlineDidNotRun() throws Exception {
    TestWorker worker = withBob();
    assertThat(failureOf(objects.call("bob", "raise_salary", Arguments.none(), Duration.ofMillis(50))))
        .isInstanceOf(Timeout.class);
    assertThat(worker.isIdle()).isTrue();
    Future<?> taking = worker.beginToTake();
    Throwable ofTaken;
    do { // on a busy machine, this deadline can also pass before the call reaches the worker
      ofTaken = failureOf(objects.call("bob", "raise_salary", Arguments.none(), Duration.ofMillis(300)));
    } while (ofTaken instanceof Timeout && !taking.isComplete());
    assertThat(ofTaken).isInstanceOf(Unknown.class);
    await(taking);
    CallMethod<Object> call = worker.takeCall();
    assertThat(worker.next()).isEqualTo(new CancelTask<>(call.id()));
  }

  @Test
  void whatNobodyWaitsForAnyMoreDoesNotHoldUpOthers() throws Exception {
    TestWorker worker = withBob();
    SharedObjects other = await(SharedObjects.connect(vertx));
    Promise<Void> signal = Promise.promise();
    Future<Double> cancelled = objects.cancelledBy(objects.existing(EmployeeView.class, "bob"), signal.future())
        .raiseSalary(1);
    CallMethod<Object> first = worker.takeCall();
    Future<Value> left = other.call("bob", "raise_salary", 2);
    signal.complete();
    assertThat(failureOf(cancelled)).isInstanceOf(Unknown.class);
    assertThat(worker.next()).isEqualTo(new CancelTask<>(first.id()));
    CallMethod<Object> second = worker.takeCall();
    assertThat(second.args()).isEqualTo(List.of(2L));
    await(other.close());
    assertThat(failureOf(left)).isInstanceOf(HoldfastException.class);
    assertThat(worker.next()).isEqualTo(new CancelTask<>(second.id()));
    Future<Value> third = objects.call("bob", "raise_salary", 3);
    worker.answer(worker.takeCall().id(), "third");
    assertThat(await(third)).isEqualTo(Value.of("third"));
  }

  @Test
  void callsOfThreadsOverlapAndStillRunOnlyOnce() throws Exception {
    TestWorker worker = attach("Employee");
    Future<Created> created = objects.host().create("Employee", Optional.empty(), DictValue.of());
    worker.make("1@caller:", "raise_salary");
    String name = await(created).name();
    String session = host.sessions().open(10_000, Future::succeededFuture).id();
    IntFunction<TestCall> ofThread = number ->
        new TestCall(name, "raise_salary", new Caller(session, "thread:" + number, number, 1), Call.NO_DEADLINE, 10);
    ofThread.apply(1).sendTo(host);
    CallMethod<Object> first = worker.takeCall();
    Future<Value> repeat = ofThread.apply(1).sendTo(host);
    TestCall other = ofThread.apply(2);
    Future<Value> givenUp = other.sendTo(host);
    CallMethod<Object> second = worker.takeCall();
    assertThat(second.object()).startsWith("1@caller:").isNotEqualTo(first.object());
    other.cancel();
    assertThat(failureOf(givenUp)).isInstanceOf(Unknown.class);
    assertThat(worker.next()).isEqualTo(new CancelTask<>(second.id()));
    worker.answer(first.id(), 55);
    assertThat(await(repeat)).isEqualTo(Value.of(55));
    assertThat(await(ofThread.apply(1).sendTo(host))).isEqualTo(Value.of(55));
    assertThat(failureOf(ofThread.apply(2).sendTo(host))).isInstanceOf(Unknown.class);
    assertThat(worker.isIdle()).isTrue();
  }

  @Test
  void aRepeatedCallGetsTheFirstAnswer() throws Exception {
    TestWorker worker = withBob();
    String session = host.sessions().open(10_000, Future::succeededFuture).id();
    List<Future<Value>> answers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      TestCall call = new TestCall("bob", "raise_salary", new Caller(session, "", 1, 1), Call.NO_DEADLINE, 10);
      answers.add(call.sendTo(host));
      if (i == 1) { // the first two wait
        worker.answer(worker.takeCall().id(), 55);
      }
    }
    for (Future<Value> answer : answers) {
      assertThat(await(answer)).isEqualTo(Value.of(55));
    }
    assertThat(worker.isIdle()).isTrue();
  }
}
