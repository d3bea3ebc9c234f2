package io.holdfast.python;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.bridge.RawClient;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.Platform;
import io.holdfast.host.TestCall;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.CommandRun;
import io.holdfast.model.Arguments;
import io.holdfast.model.Caller;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.pickle.PickleLimits;
import io.holdfast.pickle.PickleWriter;
import io.holdfast.pickle.ProxyForm;
import io.holdfast.pickle.ProxyTable;
import io.holdfast.python.StockClient.Answer;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.netty.channel.EventLoop;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The entrance over a socket: what clients of Python never do, and what they cannot see. */
class PythonEntranceTest {
  private static final long GRACE_MS = 200;

  private Vertx vertx;
  private Host host;
  private PythonEntrance entrance;
  private volatile long usedHeap;

  @BeforeEach
  void start() throws Exception {
    vertx = Vertx.vertx();
    Platform real = Platform.of(vertx, new MemoryJournal());
    host = await(Host.start(vertx, new HostOptions().setStuck(new Thresholds(1, 60_000)), starting -> { },
        new Platform(real.clock(), real.random(), () -> usedHeap, real.network())));
    open(options().setGraceMs(GRACE_MS));
  }

  private static PythonOptions options() {
    return new PythonOptions(StockClient.KEY).setAddress("127.0.0.1", 0).setTemplates(List.of(
        Template.parse("get_queue({0})", "queue", DictValue.of()), Template.parse("Lock", "lock", DictValue.of()),
        Template.parse("AioQueue()", "queue", DictValue.of("maxsize", 2)),
        Template.parse("Hits()", "counter", DictValue.of())));
  }

  private void open(PythonOptions options) throws Exception {
    entrance = await(PythonEntrance.start(host, options));
  }

  private void reopen(PythonOptions options) throws Exception {
    await(entrance.stop());
    open(options);
  }

  @AfterEach
  void stop() throws Exception {
    await(entrance.stop());
    await(vertx.close());
  }

  private int port() {
    return entrance.port();
  }

  /** It shows the first message of up to 256 bytes that it gets in place of a challenge. */
  @Test
  void aStockClientAtThePortOfTheBridgeIsToldWhereToGo() throws Exception {
    Bridge bridge = await(Bridge.start(host, new BridgeOptions(StockClient.KEY).setAddress("127.0.0.1", 0)));
    try (StockClient lost = StockClient.stranger(bridge.port())) {
      byte[] shown = lost.receive();
      assertThat(shown).hasSizeLessThan(256);
      assertThat(new String(shown, ISO_8859_1)).endsWith("connect to port " + port() + "\"}");
    } finally {
      await(bridge.stop());
    }
  }

  @Test
  void theDefaultLimitOfMessagesFollowsTheHeap() {
    long heap = Runtime.getRuntime().maxMemory();
    assertThat(options().messageBytes).isEqualTo((int) Math.max(64 << 20, Math.min(240 << 20, heap / 8)));
    assertThat(options().setMessageBytes(1000).setMessageBytes(0).messageBytes).isEqualTo(options().messageBytes);
  }

  @Test
  void aDeadlockOfTwoProcessesIsNamedAndEndsWithOneOfThem() throws Exception {
    try (StockClient one = StockClient.lasting(port(), "web-1");
        StockClient two = StockClient.lasting(port(), "web-2")) {
      String stock = StockClient.create(port(), "RLock");
      String prices = StockClient.create(port(), "RLock");
      assertThat(one.ask(stock, "acquire").kind()).isEqualTo("#RETURN");
      assertThat(two.ask(prices, "acquire").kind()).isEqualTo("#RETURN");
      one.send(StockClient.request(prices, "acquire"));
      two.send(StockClient.request(stock, "acquire"));
      String[] text = {""};
      until("the deadlock is noticed", () -> {
        TestCall.call(host, "", "overview").onSuccess(overview -> text[0] = overview.toString());
        return text[0].contains("'reason': 'deadlock'");
      });
      assertThat(text[0]).contains("Deadlock. web-", "; web-");
      DictValue clients = (DictValue) await(TestCall.call(host, "", "clients", "web-2"));
      DictValue second = (DictValue) ((ListValue) clients.get("clients")).items().get(0);
      await(TestCall.call(host, "", "end_session", ((StringValue) second.get("client")).value()));
      assertThat(one.answer()).isEqualTo(new Answer("#RETURN", Value.of(true)));
      assertThat(two.answer().text()).contains("Cancelled");
      assertThat(two.isCut()).isTrue();
    }
  }

  // ---------------------------------------------------------------- before authentication

  @Test
  void aWrongKeyIsRefused() throws Exception {
    try (StockClient client = StockClient.stranger(port())) {
      assertThatThrownBy(() -> client.authenticate("wrong".getBytes())).isInstanceOf(IOException.class)
          .hasMessage("#FAILURE#");
      assertThat(client.isCut()).isTrue();
    }
  }

  @Test
  void aStrangerIsCutForALongMessage() throws Exception {
    try (StockClient client = StockClient.stranger(port())) {
      client.receive();
      client.raw(new byte[] {0, 0, 1, 1});
      assertThat(client.isCut()).isTrue();
    }
  }

  @Test
  void aStrangerHasALimitedTime() throws Exception {
    reopen(options().setHandshakeMs(100));
    try (StockClient client = StockClient.stranger(port())) {
      assertThat(client.isCut()).isTrue();
    }
  }

  @Test
  void strangersAreLimitedInNumber() throws Exception {
    reopen(options().setConnections(10).setStrangers(1));
    try (StockClient first = StockClient.stranger(port())) {
      first.receive();
      try (StockClient second = StockClient.stranger(port())) {
        assertThat(second.isCut()).isTrue();
      }
    }
    until("the place is free again", () -> entrance.connections() == 0);
    try (StockClient next = StockClient.open(port())) {
      assertThat(next.ask(null, "dummy").kind()).isEqualTo("#RETURN");
    }
  }

  // ---------------------------------------------------------------- requests

  @Test
  void aConnectionForTheServerItselfIsForOneRequest() throws Exception {
    try (StockClient client = StockClient.open(port())) {
      assertThat(client.ask(null, "dummy")).isEqualTo(new Answer("#RETURN", Value.none()));
      assertThat(client.isCut()).isTrue();
    }
    assertThat(StockClient.function(port(), "nope").text()).endsWith("AssertionError: 'nope' unrecognized\n");
    assertThat(StockClient.function(port(), "shutdown").text()).contains("cannot shut down this host");
    assertThat(StockClient.function(port(), "create", Value.of("nope")).text()).contains("--declare 'nope=TYPE'");
    assertThat(StockClient.function(port(), "incref", Value.of("nope")).text())
        .contains("KeyError: \"no object is called 'nope'");
  }

  @Test
  void whatIsNoRequestIsToldAndTheConnectionStays() throws Exception {
    String list = StockClient.create(port(), "list");
    try (StockClient client = StockClient.lasting(port())) {
      client.send(new byte[] {1, 2, 3});
      assertThat(client.answer().kind()).isEqualTo("#TRACEBACK");
      client.send(PickleWriter.pickle(Value.of(7), ProxyTable.NONE, PickleLimits.DEFAULT));
      assertThat(client.answer().text()).contains("UnpicklingError");
      assertThat(client.ask(list, "__class__").text()).isEqualTo("KeyError: '__class__'\n");
      assertThat(client.ask("nope", "__len__").text()).startsWith("KeyError: \"no object is called 'nope'");
      assertThat(client.ask(list, "__len__")).isEqualTo(new Answer("#RETURN", Value.of(0)));
    }
  }

  @Test
  void aMessageBeyondTheLimitIsSkippedAndNamed() throws Exception {
    reopen(options().setMessageBytes(1_000));
    String list = StockClient.create(port(), "list");
    try (StockClient client = StockClient.lasting(port())) {
      client.send(new byte[1_001]);
      assertThat(client.answer().text()).contains("1001").contains("limits.python.messageBytes");
      assertThat(client.ask(list, "__len__").payload()).isEqualTo(Value.of(0));
    }
  }

  @Test
  void anItemThatFitsNoReplyStaysInItsQueue() throws Exception {
    String queue = StockClient.create(port(), "Queue");
    byte[] shared = new byte[1 << 20]; // in memory once, in a reply as often as it is held
    List<Value> parts = Stream.generate(() -> (Value) new BytesValue(shared)).limit(257).toList();
    TestCall.call(host, queue, "put", new ListValue(parts)).toCompletionStage().toCompletableFuture()
        .get(60, TimeUnit.SECONDS);
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask(queue, "get").toString()).contains("had no effect").contains("268435456 bytes");
      assertThat(client.ask(queue, "qsize").payload()).isEqualTo(Value.of(1));
    }
  }

  @Test
  void aClientThatWasInterruptedInACallGetsTheAnswerOfItsNextOne() throws Exception {
    String queue = StockClient.create(port(), "Queue");
    try (StockClient interrupted = StockClient.lasting(port()); StockClient other = StockClient.lasting(port())) {
      interrupted.send(StockClient.request(queue, "get"));
      until("the get waits", () -> waiting(queue) == 1);
      assertThat(interrupted.ask(queue, "qsize").payload()).isEqualTo(Value.of(0));
      other.ask(queue, "put", Value.of("item"));
      assertThat(interrupted.ask(queue, "qsize").payload()).as("the first get took nothing").isEqualTo(Value.of(1));
      assertThat(interrupted.ask(queue, "get").payload()).isEqualTo(Value.of("item"));
    }
  }

  @Test
  void anItemThatComesWhileACallIsCancelledStaysInTheQueue() throws Exception {
    EventLoop loop = ((VertxInternal) vertx).nettyEventLoopGroup().next();
    PythonCalls objects = new PythonCalls(host);
    String queue = await(objects.createOn(loop, "queue", DictValue.of())).name();
    PythonCall get = new PythonCall(Caller.anonymous(), queue, "get", Arguments.none());
    objects.send(get);
    until("the get waits", () -> waiting(queue) == 1);
    Promise<Value> put = Promise.promise();
    loop.execute(() -> { // where the queue is: so the item comes before the queue hears that the call is cancelled
      get.abandon();
      objects.call(Caller.anonymous(), queue, "put", Arguments.positional(Value.of("item"))).onComplete(put);
    });
    await(put.future());
    assertThat(await(get.answer().otherwise(cancelled -> Value.of(cancelled.getMessage()))).toString())
        .contains("cancelled");
    assertThat(await(objects.call(Caller.anonymous(), queue, "size", Arguments.none()))).isEqualTo(Value.of(1));
  }

  @Test
  void ofRequestsThatComeTogetherOnlyTheLastIsAnsweredWhenTheOthersWait() throws Exception {
    String queue = StockClient.create(port(), "Queue");
    try (StockClient interrupted = StockClient.lasting(port())) {
      byte[] get = StockClient.framed(StockClient.request(queue, "get"));
      byte[] size = StockClient.framed(StockClient.request(queue, "qsize"));
      interrupted.raw(ByteBuffer.allocate(2 * get.length + size.length).put(get).put(get).put(size).array());
      assertThat(interrupted.answer().payload()).isEqualTo(Value.of(0));
      assertThat(interrupted.ask(queue, "empty").payload()).isEqualTo(Value.of(true));
    }
  }

  @Test
  void aClientThatWasInterruptedInALongAnswerIsCut() throws Exception {
    String dict = StockClient.create(port(), "dict");
    try (StockClient client = StockClient.lasting(port())) {
      client.ask(dict, "__setitem__", Value.of("key"), new BytesValue(new byte[30_000_000]));
      client.send(StockClient.request(dict, "get", Value.of("key")));
      client.send(StockClient.request(dict, "__len__"));
      until("it is cut", () -> entrance.connections() == 0);
    }
  }

  @Test
  void aLongReplyArrivesWhole() throws Exception {
    String dict = StockClient.create(port(), "dict");
    byte[] bytes = new byte[3_000_000];
    new Random(1).nextBytes(bytes);
    Value stored = Value.list(new BytesValue(bytes), Value.of("text"), Value.of("é".repeat(400_000)),
        new BytesValue(java.util.Arrays.copyOf(bytes, 100_000)), Value.of(7));
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask(dict, "__setitem__", Value.of("key"), stored).kind()).isEqualTo("#RETURN");
      assertThat(client.ask(dict, "get", Value.of("key")).payload()).isEqualTo(stored);
      assertThat(client.ask(dict, "values").payload()).isEqualTo(Value.list(stored));
      assertThat(client.ask(dict, "__len__").payload()).isEqualTo(Value.of(1));
    }
  }

  @Test
  void whoTakesNothingOfALongReplyIsCutAndOthersAreServedMeanwhile() throws Exception {
    reopen(options().setStallMs(500));
    String dict = StockClient.create(port(), "dict");
    try (StockClient idle = StockClient.lasting(port()); StockClient other = StockClient.lasting(port())) {
      idle.ask(dict, "__setitem__", Value.of("key"), new BytesValue(new byte[30_000_000]));
      idle.send(StockClient.request(dict, "get", Value.of("key")));
      assertThat(other.ask(dict, "__len__").payload()).isEqualTo(Value.of(1));
      until("it is cut", () -> entrance.connections() == 1);
      assertThat(idle.isCut()).isTrue();
      assertThat(other.ask(dict, "__len__").payload()).isEqualTo(Value.of(1));
    }
  }

  @Test
  void aDeadClientsGetTakesNothing() throws Exception {
    String queue = StockClient.create(port(), "Queue");
    StockClient dead = StockClient.lasting(port());
    dead.send(StockClient.request(queue, "get"));
    until("the get waits", () -> waiting(queue) == 1);
    dead.close();
    until("the get is cancelled", () -> waiting(queue) == 0);
    try (StockClient living = StockClient.lasting(port())) {
      living.ask(queue, "put", Value.of("item"));
      assertThat(living.ask(queue, "qsize").payload()).isEqualTo(Value.of(1));
    }
  }

  private int waiting(String name) {
    try {
      DictValue described = (DictValue) await(new PythonCalls(host).call(Caller.anonymous(), name,
          "describe", Arguments.none()));
      return (int) ((io.holdfast.value.IntValue) described.get("waiting")).value();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aPoolRefusesTasksAndSaysWhatIsMissing() throws Exception {
    String pool = StockClient.create(port(), "Pool", Value.of(2));
    assertThat(StockClient.function(port(), "create", Value.of("Pool"), Value.of(0)).text())
        .contains("ValueError: Number of processes must be at least 1");
    assertThat(StockClient.function(port(), "create", Value.of("Barrier"), Value.of(2), Value.of("act")).text())
        .contains("runs no Python");
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask(pool, "map", Value.of("f"), Value.list())).isEqualTo(
          new Answer("#RETURN", Value.list()));
      assertThat(client.ask(pool, "map", Value.of("f"), Value.list(Value.of(1))).text()).contains("runs no Python");
      assertThat(client.ask(pool, "join").kind()).isEqualTo("#ERROR");
      client.ask(pool, "close");
      assertThat(client.ask(pool, "join")).isEqualTo(new Answer("#RETURN", Value.none()));
    }
  }

  // ---------------------------------------------------------------- names and references

  @Test
  void anObjectOfTheHostIsReachedByItsName() throws Exception {
    await(host.create("queue", "jobs", DictValue.of()));
    assertThat(StockClient.create(port(), "jobs")).isEqualTo("jobs").isEqualTo(StockClient.create(port(), "jobs"));
    assertThat(StockClient.create(port(), "get_queue", Value.of("a"))).isEqualTo("get_queue/a");
    for (int i = 0; i < 2; i++) {
      assertThat(StockClient.function(port(), "decref", Value.of("jobs")).kind()).isEqualTo("#RETURN");
    }
    assertThat(StockClient.function(port(), "number_of_objects").payload()).isEqualTo(Value.of(1));
    assertThat(host.has("jobs")).isTrue();
  }

  @Test
  void aDeclarationOverridesTheBuiltInTypeid() throws Exception {
    assertThat(StockClient.create(port(), "Lock")).startsWith("Lock*");
    try (StockClient first = StockClient.lasting(port()); StockClient second = StockClient.lasting(port())) {
      assertThat(first.ask("Lock", "acquire", Value.of(false)).payload()).isEqualTo(Value.of(true));
      assertThat(second.ask("Lock", "acquire", Value.of(false)).payload()).isEqualTo(Value.of(false));
    }
    assertThat(StockClient.function(port(), "create", Value.of("Lock"), Value.of(1)).text())
        .contains("the host declares Lock").contains("'Lock({0})=TYPE'");
  }

  /** Python closes its connection with its last proxy, as a killed process does. */
  @ParameterizedTest
  @ValueSource(strings = {"lock", "rlock", "condition", "semaphore", "bounded_semaphore"})
  void aLockOutlivesTheProxyThatHasAcquiredItButNotAKilledHolder(String type) throws Exception {
    assumeTrue(CommandRun.works("python3", "-V"), "needs python3");
    await(host.create(type, "gate_" + type, DictValue.of()));
    String program = """
        import os, sys
        from multiprocessing.managers import AcquirerProxy, BaseManager
        BaseManager.register(sys.argv[3], proxytype=AcquirerProxy)
        m = BaseManager(("127.0.0.1", int(sys.argv[1])), sys.argv[2].encode())
        m.connect()
        gate = getattr(m, sys.argv[3])
        print(gate().acquire())
        print(gate().acquire(True, 0.2))
        gate().release()
        kept = gate()
        print(kept.acquire(False), flush=True)
        os._exit(0)
        """;
    assertThat(CommandRun.program(Path.of("."), Map.of(), List.of("python3", "-c", program, "" + port(),
        new String(StockClient.KEY, ISO_8859_1), "gate_" + type)).ended().text().lines())
        .containsExactly("True", "False", "True");
    try (StockClient next = StockClient.lasting(port())) {
      assertThat(next.ask("gate_" + type, "acquire").payload()).isEqualTo(Value.of(true));
    }
    until("no session stays", () -> host.sessions().attachedHere().findAny().isEmpty());
  }

  @Test
  void aProxyThatAnotherProcessStillHasKeepsNoLockAndNeitherDoesOneWithoutOwners() throws Exception {
    await(host.create("lock", "shared", DictValue.of()));
    await(host.create("lock", "unowned", DictValue.of("owned", false)));
    for (String name : List.of("shared", "unowned")) {
      String ident = StockClient.create(port(), name);
      if (name.equals("shared")) {
        StockClient.function(port(), "incref", Value.of(ident));
      }
      try (StockClient holder = StockClient.lasting(port())) {
        assertThat(holder.ask(ident, "acquire").payload()).isEqualTo(Value.of(true));
        StockClient.function(port(), "decref", Value.of(ident));
      }
    }
    until("no session stays", () -> host.sessions().attachedHere().findAny().isEmpty());
  }

  @Test
  void theSessionOfADeletedProxyEndsWhenItsLockHasAnotherHolder() throws Exception {
    for (int round = 0; round < 2; round++) {
      await(host.create("lock", "replaced", DictValue.of()));
      String ident = StockClient.create(port(), "replaced");
      try (StockClient holder = StockClient.lasting(port())) {
        assertThat(holder.ask(ident, "acquire").payload()).isEqualTo(Value.of(true));
        if (round == 0) {
          StockClient.function(port(), "decref", Value.of(ident));
          await(TestCall.call(host, "replaced", "drop"));
        }
      }
    }
    until("no session stays", () -> host.sessions().attachedHere().findAny().isEmpty());
  }

  /** With equal idents the end of one proxy would close the connection that holds the lock of the other. */
  @Test
  void eachProxyOfALockThatClientsShareHasAnIdentOfItsOwn() throws Exception {
    await(host.create("rlock", "door", DictValue.of()));
    String one = StockClient.create(port(), "door");
    String other = StockClient.create(port(), "door");
    assertThat(one).isNotEqualTo(other);
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask(one, "acquire").payload()).isEqualTo(Value.of(true));
      assertThat(client.ask(other, "locked").payload()).isEqualTo(Value.of(true));
      assertThat(client.ask("door", "release").kind()).isEqualTo("#RETURN");
    }
  }

  @Test
  void emptyParenthesesDeclareANewObjectForEachCall() throws Exception {
    String first = StockClient.create(port(), "AioQueue");
    String second = StockClient.create(port(), "AioQueue");
    assertThat(first).isNotEqualTo(second);
    String hits = StockClient.create(port(), "Hits", Value.of(7));
    try (StockClient client = StockClient.lasting(port())) {
      client.ask(first, "put", Value.of(1));
      client.ask(first, "put", Value.of(2));
      assertThat(client.ask(first, "full").payload()).as("the declared options apply").isEqualTo(Value.of(true));
      assertThat(client.ask(second, "qsize").payload()).isEqualTo(Value.of(0));
      assertThat(client.ask(hits, "get").payload()).as("arguments are options").isEqualTo(Value.of(7));
    }
    StockClient.function(port(), "decref", Value.of(first));
    until("it ends with its last reference", () -> !host.has(first));
  }

  @Test
  void anUnknownTypeidIsExplainedWithBothFormsOfADeclaration() throws Exception {
    assertThat(StockClient.function(port(), "create", Value.of("nope")).text())
        .contains("--declare 'nope=TYPE' for one object").contains("--declare 'nope()=TYPE' for a new object");
    assertThat(StockClient.function(port(), "create", Value.of("nope"), Value.of("a")).text())
        .contains("--declare 'nope({0})=TYPE' for one object per argument").contains("'nope()=TYPE'");
  }

  /** A deployed instance, with a method whose name no Python program can write behind a dot. */
  public static final class Employee {
    private double salary = 1000;

    public double raise(int percent) {
      return salary += salary * percent / 100;
    }

    public double salary() {
      return salary;
    }

    public void dismiss() {
      throw new IllegalStateException();
    }
  }

  @Test
  void anObjectThatJavaDeployedHasItsOperationsAsMethods() throws Exception {
    await(host.deployPlain("bob", new Employee()));
    Answer made = StockClient.function(port(), "create", Value.of("bob"));
    assertThat(made.payload()).isEqualTo(Value.tuple(Value.of("bob"), Value.tuple(Value.of("dismiss"),
        Value.of("raise_"), Value.of("salary"))));
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask("bob", "raise_", Value.of(10)).payload()).isEqualTo(Value.of(1100.0));
      assertThat(client.ask("bob", "raise", Value.of(10)).payload()).isEqualTo(Value.of(1210.0));
      assertThat(client.ask("bob", "salary").payload()).isEqualTo(Value.of(1210.0));
      assertThat(client.ask("bob", "dismiss").text()).as("without a message")
          .startsWith("java.lang.IllegalStateException\n");
    }
  }

  @Test
  void aClassIsATypecodeAndShownAsPythonShowsIt() throws Exception {
    try (StockClient client = StockClient.open(port())) { // (None, 'create', ('Value', ctypes.c_bool, False), {})
      client.send("\200\3(NX\6\0\0\0create(X\5\0\0\0Valuecctypes\nc_bool\n\211t}t.".getBytes(ISO_8859_1));
      Answer made = client.answer();
      assertThat(made.kind()).as("%s", made).isEqualTo("#RETURN");
      String value = ((io.holdfast.value.StringValue) ((TupleValue) made.payload()).items().get(0)).value();
      try (StockClient lasting = StockClient.lasting(port())) {
        assertThat(lasting.ask(value, "__str__").text()).isEqualTo("Value(<class 'ctypes.c_bool'>, False)");
      }
    }
  }

  @Test
  void aNamedObjectIsFoundByProxiesThatTheEntranceHasNeverSeen() throws Exception {
    await(host.create("queue", "jobs", DictValue.of()));
    await(host.create("list", "items", DictValue.of()));
    String anonymous = StockClient.create(port(), "list");
    StockClient.create(port(), "jobs");
    reopen(options()); // it knows as little as after a restart of the host
    assertThat(StockClient.function(port(), "incref", Value.of("jobs")).kind()).isEqualTo("#RETURN");
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask("jobs", "put", Value.of(1)).kind()).isEqualTo("#RETURN");
      assertThat(client.ask("jobs", "qsize").payload()).isEqualTo(Value.of(1));
      String copy = StockClient.create(port(), "list");
      client.send(PickleWriter.pickle(Value.tuple(Value.of(copy), Value.of("extend"),
          Value.tuple(new RefValue("items", "list", 0)), DictValue.of()), AS_LIST_PROXY, PickleLimits.DEFAULT));
      assertThat(client.answer().kind()).as("a proxy as an argument").isEqualTo("#RETURN");
      assertThat(client.ask("~lost." + anonymous, "__len__").text()).startsWith("KeyError: ")
          .contains("no longer exists").contains("when the host restarts").contains("--declare");
    }
  }

  @Test
  void aNameThatAnotherObjectHasNowShowsTheMethodsOfThat() throws Exception {
    await(host.create("dict", "reused", DictValue.of()));
    assertThat(exposed("reused")).contains("setdefault");
    try (StockClient client = StockClient.lasting(port())) {
      await(TestCall.call(host, "reused", "drop"));
      await(host.create("queue", "reused", DictValue.of()));
      assertThat(exposed("reused")).contains("put").doesNotContain("setdefault");
      assertThat(client.ask("reused", "put", Value.of(1)).kind()).isEqualTo("#RETURN");
    }
  }

  private List<String> exposed(String typeid) throws Exception {
    TupleValue made = (TupleValue) StockClient.function(port(), "create", Value.of(typeid)).payload();
    return ((TupleValue) made.items().get(1)).items().stream().map(name -> ((StringValue) name).value()).toList();
  }

  @Test
  void onlyTheCreatorOfADictIsAnsweredWithAProxyOfAnIterator() throws Exception {
    String dict = StockClient.create(port(), "dict");
    StockClient.function(port(), "incref", Value.of(dict));
    StockClient.function(port(), "decref", Value.of(dict));
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask(dict, "__iter__").kind()).isEqualTo("#PROXY");
      StockClient.function(port(), "incref", Value.of(dict)); // another process, whose proxy has no manager
      assertThat(client.ask(dict, "__iter__").kind()).isEqualTo("#RETURN");
      await(host.create("dict", "named", DictValue.of()));
      assertThat(client.ask("named", "__iter__").kind()).as("of a BaseManager").isEqualTo("#RETURN");
    }
  }

  /** It was started with the proxy, and takes no reference of its own for it. */
  @Test
  void aSpawnedProcessIsAnsweredWithTheKeysOfADict() throws Exception {
    String dict = StockClient.create(port(), "dict");
    StockClient.function(port(), "incref", Value.of(dict));
    StockClient.function(port(), "decref", Value.of(dict));
    try (StockClient child = StockClient.lasting(port(), "SpawnProcess-1")) {
      assertThat(child.ask(dict, "__iter__").kind()).isEqualTo("#RETURN");
    }
  }

  @Test
  void anObjectStaysForTheTimeOfGraceAfterItsLastReference() throws Exception {
    String list = StockClient.create(port(), "list");
    StockClient.function(port(), "incref", Value.of(list));
    StockClient.function(port(), "decref", Value.of(list));
    StockClient.function(port(), "decref", Value.of(list));
    assertThat(StockClient.function(port(), "number_of_objects").payload()).isEqualTo(Value.of(0));
    assertThat(StockClient.function(port(), "incref", Value.of(list)).kind()).as("the proxy was on its way")
        .isEqualTo("#RETURN");
    pass(3 * GRACE_MS);
    assertThat(host.has(list)).isTrue();
    StockClient.function(port(), "decref", Value.of(list));
    until("the list is dropped", () -> !host.has(list));
    assertThat(StockClient.function(port(), "incref", Value.of(list)).text()).contains("KeyError")
        .contains("no longer exists");
  }

  @Test
  void anObjectThatClientsReferToIsNotRemovedByTime() throws Exception {
    await(entrance.stop());
    await(host.stop());
    host = await(Host.start(vertx, new HostOptions().setAnonymousIdleMs(100)));
    open(options().setGraceMs(50));
    String neverCalled = StockClient.create(port(), "dict");
    String left = StockClient.create(port(), "list");
    String pool = StockClient.create(port(), "Pool");
    try (StockClient client = StockClient.lasting(port())) {
      client.ask(left, "append", Value.of(7));
    }
    Value made = await(new PythonCalls(host).host("create", Value.of("list")));
    String forgotten = Creation.reference(made).name();
    until("an idle object of nobody is dropped", () -> !host.has(forgotten));
    pass(500);
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask(neverCalled, "__len__").payload()).isEqualTo(Value.of(0));
      assertThat(client.ask(left, "pop").payload()).isEqualTo(Value.of(7));
      assertThat(client.ask(pool, "close").kind()).isEqualTo("#RETURN");
    }
  }

  @Test
  void theTasksOfOneRequestAreLimitedInNumberAndSize() throws Exception {
    await(host.create("pool", "workers", DictValue.of()));
    Value large = new BytesValue(PickleWriter.pickle(Value.tuple(Value.of("x".repeat(16_384)), Value.tuple(),
        DictValue.of()), ProxyTable.NONE, PickleLimits.DEFAULT));
    try (StockClient client = StockClient.lasting(port())) {
      assertThat(client.ask("workers", "run_all", Value.list(Collections.nCopies(129, Value.none())))).asString()
          .contains("at most 128 tasks");
      assertThat(client.ask("workers", "run_all", Value.list(List.of(large)))).asString().contains("at most 16384");
    }
  }

  @Test
  void aFullHeapRefusesALargeFrameBeforeItIsReadAsOnTheBridge() throws Exception {
    Bridge bridge = await(Bridge.start(host, new BridgeOptions(RawClient.KEY).setAddress("127.0.0.1", 0)));
    String large = "x".repeat(2_000_000);
    try (StockClient stock = StockClient.lasting(port()); RawClient raw = RawClient.known(bridge.port())) {
      usedHeap = Runtime.getRuntime().maxMemory();
      assertThat(List.of(stock.ask("jobs", "put", Value.of(large)).toString(),
          raw.ask("holdfast.object.jobs", JsonObject.of("op", "put", "args", List.of(large))).encode()))
          .allMatch(answer -> answer.contains("bytes was refused: the host's memory is nearly full"));
    }
  }

  @Test
  void anObjectInAValueLivesAsLongAsTheValueAndIsCountedAgainFromThere() throws Exception {
    String outer = StockClient.create(port(), "list");
    String inner = StockClient.create(port(), "list", Value.list(Value.of(7)));
    try (StockClient client = StockClient.lasting(port())) {
      client.send(PickleWriter.pickle(Value.tuple(Value.of(outer), Value.of("append"),
          Value.tuple(new RefValue(inner, "list", 0)), DictValue.of()), AS_LIST_PROXY, PickleLimits.DEFAULT));
      assertThat(client.answer().kind()).isEqualTo("#RETURN");
      StockClient.function(port(), "decref", Value.of(inner));
      assertThat(StockClient.function(port(), "number_of_objects").payload()).isEqualTo(Value.of(1));
      pass(3 * GRACE_MS);
      assertThat(host.has(inner)).as("it is still in the list").isTrue();
      assertThat(StockClient.function(port(), "incref", Value.of(inner)).kind()).isEqualTo("#RETURN");
      assertThat(client.ask(inner, "__getitem__", Value.of(0)).payload()).isEqualTo(Value.of(7));
      StockClient.function(port(), "decref", Value.of(inner));
      client.ask(outer, "clear");
      until("the inner list is dropped", () -> !host.has(inner));
      assertThat(host.has(outer)).isTrue();
    }
  }

  /** Lets that much time go by. */
  private void pass(long millis) throws Exception {
    Promise<Void> passed = Promise.promise();
    vertx.setTimer(millis, fired -> passed.complete());
    await(passed.future());
  }

  private static final ProxyTable AS_LIST_PROXY = new ProxyTable() {
    @Override
    public RefValue reference(String typeid, String id, Value address) {
      return null;
    }

    @Override
    public ProxyForm proxy(RefValue reference) {
      return new ProxyForm(ProxyForm.MANAGERS, ProxyForm.MANAGERS, "ListProxy", "list",
          Value.tuple(Value.of("localhost"), Value.of(1)), reference.name(), DictValue.of());
    }
  };

  @Test
  void theExposedMethodsAreTold() throws Exception {
    Answer answer = StockClient.function(port(), "create", Value.of("Event"));
    assertThat(((TupleValue) answer.payload()).items().get(1))
        .isEqualTo(Value.tuple(Value.of("is_set"), Value.of("set"), Value.of("clear"), Value.of("wait")));
  }
}
