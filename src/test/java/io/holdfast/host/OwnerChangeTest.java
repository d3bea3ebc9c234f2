package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.TestWorker;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.session.Session;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.overview.Overview;
import io.holdfast.types.pool.WorkerTask;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three voters, whose objects move from one to another, and a node without a vote. */
@ReleaseTest
@StartsCluster
@Tag("lane:faults") @Tag("host/cluster")
class OwnerChangeTest {
  private static final LocalCluster CLUSTER = new LocalCluster();
  private static final List<Host> VOTERS = new ArrayList<>();
  private static Host bystander;

  @BeforeAll
  static void start() {
    VOTERS.add(CLUSTER.host(new HostOptions()));
    VOTERS.add(CLUSTER.voter(new HostOptions()));
    VOTERS.add(CLUSTER.voter(new HostOptions()));
    bystander = CLUSTER.host(new HostOptions());
    until("three hosts vote", () -> VOTERS.stream().allMatch(host -> host.clusterSize().get("voters").equals(3L)
        && host.clusterSize().get("members").equals(4)));
    await(bystander.create("counter", "stored", DictValue.of()), "create");
  }

  @AfterAll
  static void stop() {
    stored(); // the last hand-over is over
    CLUSTER.close();
  }

  private static List<Host> hosts() {
    List<Host> hosts = new ArrayList<>(VOTERS);
    hosts.add(bystander);
    return hosts;
  }

  private static Host owner() {
    AtomicReference<Host> owner = new AtomicReference<>();
    until("a host owns the objects", () -> { // the former one may have forgotten them before the next has begun
      VOTERS.stream().filter(host -> host.has("stored")).findFirst().ifPresent(owner::set);
      return owner.get() != null;
    });
    return owner.get();
  }

  /** Raft may fail to hand the log over when the machine is busy. Then the same host may go on. */
  private static void handOver() {
    Host before = owner();
    for (int i = 0; i < 5 && before.has("stored"); i++) {
      stored(); // a host has the objects a moment before it runs their calls and can hand them over
      await(before.handOver().otherwiseEmpty(), "the hand-over");
      until("a host owns the objects", () -> VOTERS.stream().anyMatch(host -> host.has("stored")));
    }
    assertThat(before.has("stored")).isFalse();
  }

  /** As every entrance does it: no client has a session with a lease before that is durable. */
  private static Future<Session> openSession(Host host) {
    Session session = host.sessions().open(60_000, Future::succeededFuture);
    return session.kept().map(session);
  }

  private static TestCall numbered(Session session, long number, String object, String operation, Object... arguments) {
    return new TestCall(object, operation, new Caller(session.id(), "", number, number), Call.NO_DEADLINE, arguments);
  }

  private static TestCall made(Host host, TestCall call) {
    host.router().call(call);
    return call;
  }

  /** Only the owner writes, but the others pass calls on. */
  @Test
  void everyHostTakesCalls() {
    until("a host owns the objects", () -> VOTERS.stream().anyMatch(host -> host.has("stored")));
    assertThat(hosts()).allSatisfy(host -> assertThat(host.notReady()).isEmpty());
    Overview overview = await(bystander.overview(), "the overview");
    assertThat(overview.stuck()).isEmpty();
    assertThat(overview.nodes()).hasSize(4).allMatch(Overview.Node::ready);
  }

  @Test
  void anObjectHasOneAddressOnEveryNodeWhoeverLeads() {
    VOTERS.forEach(host -> await(host.vertx().deployVerticle(Actors.of(Shop.StockActor.class)), "the actors"));
    for (int round = 0; round < 2; round++) {
      for (Host host : hosts()) {
        long value = storedAtPresentOwner(host);
        assertThat(request(host, "stored", "get")).isEqualTo(value);
        assertThat(request(host, "stock/" + round + host.nodeId(), "reserve", "", 2)).isEqualTo(2);
      }
      handOver();
    }
    storedAtPresentOwner(bystander);
    assertThat(request(bystander, "stock/0" + bystander.nodeId(), "reserved")).isEqualTo(2);
  }

  /**
   * A numbered call follows a hand-over, so its host knows the present owner afterwards. Before that, a plain request
   * may go to the former one and fail with Unknown.
   */
  private static long storedAtPresentOwner(Host from) {
    Session session = await(openSession(from), "a session");
    return ((IntValue) await(made(from, numbered(session, 1, "stored", "get")).answer(), "the counter")).value();
  }

  private static long request(Host from, String object, String operation, Object... arguments) {
    return await(from.vertx().eventBus().<JsonObject>request("holdfast.object." + object, new JsonObject()
        .put("op", operation).put("args", JsonArray.of(arguments))), "a request").body().getLong("result");
  }

  @Test
  void aMoveEndsWhenTheNextOwnerServes() {
    List<HostOperations> voters = VOTERS.stream()
        .map(host -> await(SharedObjects.connect(host.vertx()), "a client").host()).toList();
    int moves = 0;
    for (int attempts = 0; moves < 3; attempts++) {
      assertThat(attempts).as("attempts; Raft may refuse one on a busy machine").isLessThan(10);
      stored();
      String next = await(voters.get(0).clusterMove(Optional.empty()).otherwiseEmpty(), "the move");
      if (next != null) {
        moves++;
        assertThat(voters).anyMatch(voter -> await(voter.clusterStatus(), "the status").hosts().stream()
            .anyMatch(host -> host.id().equals(next) && host.owner()));
      }
    }
  }

  private static long stored() {
    return storedAtPresentOwner(bystander);
  }

  /** Makes one numbered call after another. Fails when one of them does. */
  private static Future<Void> client(Host host, AtomicInteger added, AtomicBoolean enough) {
    Promise<Void> end = Promise.promise();
    openSession(host).onSuccess(session -> add(host, session, 1, added, enough, end)).onFailure(end::fail);
    return end.future();
  }

  private static void add(Host host, Session session, long number, AtomicInteger added, AtomicBoolean enough,
      Promise<Void> end) {
    made(host, numbered(session, number, "stored", "add", 1)).answer().onSuccess(done -> {
      added.incrementAndGet();
      if (enough.get()) {
        end.complete();
      } else {
        add(host, session, number + 1, added, enough, end);
      }
    }).onFailure(end::fail);
  }

  @Test
  void objectsOfWorkersGoOnAtEachOwnerAndNoMethodRunsTwice() throws Exception {
    await(bystander.create("pool", "workers", DictValue.of()), "create");
    TestWorker worker = TestWorker.attach(bystander.vertx(), "steady", List.of("Till"), "ring");
    Future<?> made = bystander.create("Till", "till", DictValue.of());
    worker.make("1", "ring");
    await(made, "the object");
    Session session = await(openSession(bystander), "a session");
    for (long round = 1; round <= 3; round++) { // so a former owner gets them back
      TestCall running = made(bystander, numbered(session, 2 * round, "till", "ring", "under way"));
      long task = worker.takeCall().id();
      handOver();
      assertThatThrownBy(() -> await(running.answer(), "the call that ran")).isInstanceOf(Unknown.class);
      worker.answer(task, "too late");

      TestCall next = made(bystander, numbered(session, 2 * round + 1, "till", "ring", "next"));
      WorkerTask.CallMethod<Object> taken = worker.takeCall();
      assertThat(taken.args()).containsExactly("next");
      worker.answer(taken.id(), round);
      assertThat(await(next.answer(), "the next call")).isEqualTo(Value.of(round));
    }
    worker.die();
    until("the object is lost with its worker", () -> VOTERS.stream().noneMatch(host -> host.has("till")));
    handOver();
    assertThat(await(bystander.create("counter", "till", DictValue.of()), "the name is free").created()).isTrue();
  }

  /** Never answers. */
  public static final class Silent {
    private final AtomicInteger calls = new AtomicInteger();

    public Future<Void> run() {
      calls.incrementAndGet();
      return Promise.<Void>promise().future();
    }
  }

  @Test
  void whatAnOwnerHadInItsMemoryIsLostWithIt() {
    Host leaving = owner();
    Silent silent = new Silent();
    long incarnation = await(leaving.deployPlain("silent", silent), "deploy").incarnation();
    Session session = await(openSession(bystander), "a session");
    TestCall numbered = made(bystander, numbered(session, 1, "silent", "run"));
    until("the call runs", () -> silent.calls.get() == 1);
    AtomicBoolean enough = new AtomicBoolean();
    AtomicInteger added = new AtomicInteger();
    long before = stored();
    List<Future<Void>> clients = new ArrayList<>();
    for (int i = 0; i < 300; i++) { // so that some calls reach the host just when it has handed over
      clients.add(client(bystander, added, enough));
    }
    until("calls run", () -> added.get() > 1_000);
    VOTERS.remove(leaving);
    await(leaving.stop(), "the stop");
    until("the others know it, though its Vert.x lives",
        () -> hosts().stream().allMatch(host -> host.clusterSize().get("members").equals(3)));
    int now = added.get();
    until("calls run at the next owner", () -> added.get() > now + 1_000);
    enough.set(true);
    await(Future.all(clients), "the clients, of whose calls none has failed");
    assertThat(stored()).isEqualTo(before + added.get());
    assertThat(await(made(bystander, numbered(session, 2, "stored", "get")).answer(), "a stored object")).isNotNull();
    assertThatThrownBy(() -> await(numbered.answer(), "the call that was running")).isInstanceOf(Unknown.class);
    assertThatThrownBy(() -> await(TestCall.call(bystander, new CallTarget("silent", incarnation), "run"), "a call"))
        .isInstanceOf(ObjectGone.class);
    assertThat(await(bystander.create("counter", "silent", DictValue.of()), "the name is free").created()).isTrue();
  }
}
