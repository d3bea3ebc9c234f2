package io.holdfast.client.plain;

import static io.holdfast.client.plain.Parcels.callLater;
import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.cli.NodeProgram;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.plain.Parcels.Courier;
import io.holdfast.client.plain.Parcels.CourierActor;
import io.holdfast.client.plain.Parcels.Depot;
import io.holdfast.client.plain.Parcels.DepotView;
import io.holdfast.client.plain.Parcels.KeyedParcel;
import io.holdfast.client.plain.Parcels.Parcel;
import io.holdfast.client.plain.Parcels.ParcelMethods;
import io.holdfast.client.plain.Parcels.ParcelView;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.SharedVerticle;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.http.Program;
import io.holdfast.kit.Closing;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.object.ObjectOperations;
import io.holdfast.types.SharedSchedule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A class has a method for each operation of every object. No caller gets the host's operation in its place. */
@StartsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommonNamesTest {
  private static final byte[] KEY = "the key of these tests".getBytes(StandardCharsets.UTF_8);
  private static final Path SCRIPTS = Path.of("src/test/resources/plain");

  @Closing
  private final LocalCluster cluster = new LocalCluster();
  private final Map<String, SharedObjects> clients = new TreeMap<>();
  private Host leader;
  private SharedObjects objects;
  private int bridge;
  private int made;

  enum Hosting { PER_KEY, DURABLE, SINGLETON, OF_PLAIN }

  @BeforeAll
  void start() {
    leader = cluster.host(new HostOptions());
    Host other = cluster.host(new HostOptions());
    await(leader.vertx().deployVerticle(SharedVerticle.perKey("parcel", Parcel.class, key -> new Parcel())));
    await(leader.vertx().deployVerticle(SharedVerticle.perKey("depot", Depot.class, key -> new Depot())));
    await(leader.vertx().deployVerticle(Actors.of(CourierActor.class)));
    bridge = await(Bridge.start(leader, new BridgeOptions(WithHost.KEY).setAddress("127.0.0.1", 0))).port();
    objects = await(SharedObjects.connect(leader.vertx()));
    clients.put("the host's JVM", objects);
    clients.put("another node", await(SharedObjects.connect(other.vertx())));
    clients.put("the bridge",
        await(SharedObjects.connect(other.vertx(), BridgeAddress.of("127.0.0.1", bridge, WithHost.KEY))));
  }

  static List<String> methods() {
    return ObjectOperations.MODEL.operations().stream().map(each -> each.method().getName()).toList();
  }

  /** Returns the name of a new object, which has a state that a drop would lose. */
  private String make(Hosting hosting) {
    String name = (hosting == Hosting.PER_KEY ? "parcel/" : "parcel-") + ++made;
    if (hosting != Hosting.PER_KEY) {
      await(leader.vertx().deployVerticle(switch (hosting) {
        case DURABLE -> SharedVerticle.durable(name, Parcel.class, Parcel::new);
        case SINGLETON -> SharedVerticle.singleton(name, Parcel.class, Parcel::new);
        default -> SharedVerticle.ofPlain(name, new Parcel());
      }));
    }
    await(objects.call(name, "note", "made"));
    return name;
  }

  private static String keyOf(String name) {
    return name.substring("parcel/".length());
  }

  private Object ran(String name) {
    return JavaValues.toJava(await(objects.call(name, "ran")));
  }

  private DynamicTest reachesEachMethod(String route, Hosting hosting, BiFunction<String, String, Object> call) {
    return DynamicTest.dynamicTest(hosting + " through " + route, () -> {
      String name = make(hosting);
      List<String> expected = new ArrayList<>(List.of("made"));
      for (String method : methods()) {
        assertThat(call.apply(name, method)).as(hosting + " through " + route).isEqualTo(method);
        expected.add(method);
      }
      assertThat(ran(name)).isEqualTo(expected);
    });
  }

  @TestFactory
  List<DynamicTest> aTypedProxyMeansTheMethodOfTheClass() {
    List<DynamicTest> tests = new ArrayList<>();
    clients.forEach((place, client) -> {
      tests.add(reachesEachMethod("actor(), from " + place, Hosting.PER_KEY,
          (name, method) -> await(callLater(client.actor(KeyedParcel.class, keyOf(name)), method))));
      for (Hosting hosting : Hosting.values()) {
        tests.add(reachesEachMethod("a view, from " + place, hosting,
            (name, method) -> await(callLater(client.existing(ParcelView.class, name), method))));
        tests.add(reachesEachMethod("a marked view, from " + place, hosting,
            (name, method) -> await(callLater(client.existing(KeyedParcel.class, name), method))));
        tests.add(reachesEachMethod("a blocking proxy, from " + place, hosting, (name, method) ->
            Parcels.invoke(ParcelMethods.class, client.blocking().existing(ParcelMethods.class, name), method)));
      }
    });
    for (Hosting hosting : Hosting.values()) {
      tests.add(reachesEachMethod("a stored proxy", hosting, (name, method) -> {
        DepotView depot = objects.existing(DepotView.class, "depot/1");
        await(depot.store(objects.existing(ParcelView.class, name)));
        failureOf(depot.fail());
        return await(depot.relay(method));
      }));
    }
    return tests;
  }

  @ParameterizedTest
  @MethodSource("methods")
  void messagesRequestsAndSchedulesReachTheMethod(String method) {
    String name = make(Hosting.PER_KEY);
    Courier courier = objects.actor(Courier.class, method);
    await(courier.tell(keyOf(name), method));
    await(courier.order(keyOf(name), method));
    await(objects.until(courier, CourierActor.State.class, state -> state.answer().equals(method)));
    await(objects.schedule("plans").after(method, Duration.ZERO,
        ObjectCall.of(KeyedParcel.class, keyOf(name), parcel -> callLater(parcel, method))));
    until("all three have run", () -> ran(name).equals(List.of("made", method, method, method)));
  }

  @TestFactory
  Stream<DynamicTest> aBatchOfAStoredObjectMeansTheMethodOfTheClass() {
    return Stream.of(Hosting.PER_KEY, Hosting.DURABLE).map(hosting -> reachesEachMethod("a batch", hosting,
        (name, method) -> await(objects.batch(objects.existing(KeyedParcel.class, name),
            each -> callLater(each, method))).getFirst()));
  }

  @ParameterizedTest
  @EnumSource(names = {"SINGLETON", "OF_PLAIN"})
  void aBatchOfAnotherIsRefusedWithoutEffect(Hosting hosting) {
    String name = make(hosting);
    for (String method : methods()) {
      assertThat(failureOf(objects.batch(objects.existing(KeyedParcel.class, name), each -> callLater(each, method))))
          .isInstanceOf(BadArguments.class);
    }
    assertThat(ran(name)).isEqualTo(List.of("made"));
  }

  @Test
  void aTypedProxyDoesNotDropAnObjectThatLacksTheMethod() {
    await(leader.vertx().deployVerticle(SharedVerticle.ofPlain("list", new ArrayList<>(List.of(1)))));
    Stream.of(ParcelView.class, KeyedParcel.class).forEach(view ->
        assertThat(failureOf(objects.existing(view, "list").drop())).isInstanceOf(NoSuchOperation.class)
            .hasMessageContaining("ObjectOperations"));
    await(objects.existing(ObjectOperations.class, "list").drop());
    assertThat(leader.has("list")).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void aCallByNameMustSayWhetherItMeansTheMethodOrTheEndOfTheObject(Hosting hosting) {
    String name = make(hosting);
    SharedSchedule plans = objects.schedule("plans");
    clients.values().forEach(client -> {
      assertThat(failureOf(client.call(name, "drop"))).hasMessageContainingAll("'drop_'", "'$drop'");
      assertThat(failureOf(client.call(name, "expire_after", 1))).isInstanceOf(BadArguments.class);
    });
    assertThat(failureOf(plans.after("end", Duration.ZERO, ObjectCall.of(name, "drop"))))
        .hasMessageContainingAll("'drop_'", "'$drop'");
    assertThat(ran(name)).isEqualTo(List.of("made"));
  }

  @Test
  void theHostsOperationsStayWithinReach() {
    List<String> names = Stream.generate(() -> make(Hosting.OF_PLAIN)).limit(5).toList();
    await(clients.get("the bridge").drop(names.get(0)));
    await(clients.get("another node").expireAfter(names.get(1), Duration.ofMillis(1)));
    await(objects.existing(ObjectOperations.class, names.get(2)).drop());
    await(objects.call(names.get(3), "$drop"));
    await(objects.schedule("plans").after("end", Duration.ZERO, ObjectCall.of(names.get(4), "$drop")));
    until("all are gone", () -> names.stream().noneMatch(leader::has));

    String key = make(Hosting.PER_KEY);
    await(objects.drop(key));
    assertThat(ran(key)).isEqualTo(List.of());
    await(leader.vertx().undeploy(await(leader.vertx().deployVerticle(SharedVerticle.ofPlain("brief", new Parcel())))));
    until("it has ended with its verticle", () -> !leader.has("brief"));
  }

  @Test
  void anActorCannotSendTheDropOfTheHost() {
    String name = make(Hosting.PER_KEY);
    Stream.of("drop", "$drop").forEach(operation ->
        assertThatThrownBy(() -> await(objects.actor(Courier.class, "1").tellByName(name, operation)))
            .hasMessageContaining("cannot send"));
  }

  @Test
  void httpDeletesOnlyWhenItIsAskedTo() {
    int port = await(HttpEntrance.start(leader, new HttpOptions(KEY).setAddress("127.0.0.1", 0))).port();
    try (Program program = new Program(leader.vertx(), port).signedIn()) {
      for (Hosting hosting : List.of(Hosting.PER_KEY, Hosting.DURABLE)) {
        String name = make(hosting);
        String path = (hosting == Hosting.PER_KEY ? "/api/actors/" : "/api/objects/") + name;
        assertThat(program.post(path + "/drop", "").toString()).contains("'drop_'", "'$drop'");
        assertThat(program.call(path + "/drop_", "")).isEqualTo("drop");
        assertThat(ran(name)).isEqualTo(List.of("made", "drop"));
        program.call(path + "/$drop", "");
        assertThat(ran(name)).isEqualTo(List.of());
      }
    }
  }

  /** As after a restart, when the host serves before the class is deployed. */
  @Test
  void aDropThatMayMeanTheMethodLeavesAKeyWhoseClassIsMissing() {
    SharedVerticle crates = SharedVerticle.perKey("crate", Parcel.class, key -> new Parcel());
    String deployment = await(leader.vertx().deployVerticle(crates));
    Stream.of("crate/kept", "crate/dropped").forEach(name -> await(objects.call(name, "note", "made")));
    await(leader.vertx().undeploy(deployment));

    Arguments ofProxy = Arguments.none().forOverload(Arguments.BEST_FIT);
    failureOf(objects.call("crate/kept", "drop", ofProxy, Duration.ofMillis(100)));
    await(objects.drop("crate/dropped"));
    await(leader.vertx().deployVerticle(crates));
    assertThat(List.of(ran("crate/kept"), ran("crate/dropped"))).containsExactly(List.of("made"), List.of());
  }

  @Test
  void pythonNeverGetsTheHostsOperation() throws IOException {
    PythonScript.assumeNewest();
    assertThat(PythonScript.run(PythonScript.newest().get(), Map.of("PYTHONPATH", "clients/python"),
        SCRIPTS.resolve("common_names.py"), bridge, make(Hosting.DURABLE))).endsWith("all answers fit");
  }

  @Test
  void nodeNeverGetsTheHostsOperation() throws Exception {
    assertThat(NodeProgram.run(SCRIPTS.resolve("common_names.mjs").toString(), "127.0.0.1:" + bridge,
        make(Hosting.DURABLE))).containsExactly("all answers fit");
  }
}
