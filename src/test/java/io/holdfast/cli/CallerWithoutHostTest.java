package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.holdfast.actor.Actors;
import io.holdfast.bridge.CuttingProxy;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.Platform;
import io.holdfast.host.SharedVerticle;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.network.CallerOffer;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LocalManagers;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.model.Wait;
import io.holdfast.types.SharedCounter;
import io.holdfast.types.SharedLock;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three voters with a secret and two partitions, and nodes of their Vert.x cluster without a host. The ports of the
 * voters are closed to {@link #caller}, so its frames take the event bus.
 */
@StartsCluster
@Tag("lane:guides") @Tag("host/network") @Tag("server")
class CallerWithoutHostTest {
  private static final String LINKS = CallerOffer.NODE_PREFIX;
  private static final AtomicInteger IDS = new AtomicInteger();
  private static final List<Vertx> VOTERS = new ArrayList<>();
  private static final Map<Vertx, JsonObject> CONFIGS = new HashMap<>();
  private static final Map<Vertx, Future<String>> DEPLOYMENTS = new HashMap<>();
  /** The nodes whose next message on a link passes this test lose it. */
  private static volatile Predicate<Vertx> loses = node -> false;

  @Closing
  private static final LocalManagers NODES = new LocalManagers();
  @TempDir
  private static Path directory;
  private static Vertx caller;
  private static SharedObjects objects;

  public interface Subscriber {
    Future<Void> heard(int entry);
  }

  /** Shows each call that has taken effect, in order. */
  public static final class Book {
    private final List<Integer> entries = new ArrayList<>();
    private final List<Subscriber> subscribers = new ArrayList<>();

    public int enter(int entry) {
      entries.add(entry);
      subscribers.forEach(each -> each.heard(entry));
      return entries.size();
    }

    public List<Integer> entries() {
      return entries;
    }

    public void subscribe(Subscriber subscriber) {
      subscribers.add(subscriber);
    }
  }

  public interface BookView {
    Future<Integer> enter(int entry);

    Future<List<Integer>> entries();

    Future<Void> subscribe(Subscriber subscriber);
  }

  /** The caller comes first, so it also waits for the first quorum. */
  @BeforeAll
  static void start() throws IOException {
    for (int i = 0; i < 3; i++) {
      VOTERS.add(join());
    }
    caller = join();
    int closed = Integer.parseInt(ClusterOfHosts.freeAddress().replaceFirst(".*:", ""));
    redirect(caller, port -> closed);
    Future<SharedObjects> connecting = SharedObjects.connect(caller);
    for (Vertx voter : VOTERS) {
      await(voter.deployVerticle(Actors.of(DebtActor.class)));
      for (String book : List.of("leader", "each", "all", "losses", "news", "port")) {
        await(voter.deployVerticle(SharedVerticle.durable(book, Book.class, Book::new)));
      }
      CONFIGS.put(voter, quiet(VerticleHost.config(directory, 3)));
      CONFIGS.get(voter).getJsonObject("cluster").put("partitions", 2);
    }
    startAll(VOTERS);
    objects = await(connecting, "the caller");
  }

  private static JsonObject quiet(JsonObject config) {
    return config.put("bridge", "off").put("python", "off").put("http", JsonObject.of("address", "off"));
  }

  private static Vertx join() {
    Vertx node = NODES.join("node-" + IDS.incrementAndGet());
    node.eventBus().addInboundInterceptor(delivery -> {
      if (!delivery.message().address().startsWith(LINKS) || !loses.test(node)) {
        delivery.next();
      }
    });
    return node;
  }

  /** Changes the port in each offer that the node gets. */
  private static void redirect(Vertx node, IntUnaryOperator port) {
    node.eventBus().addInboundInterceptor(delivery -> {
      if (delivery.message().address().equals(CallerOffer.OFFERS)
          && delivery.message().body() instanceof JsonObject offer) {
        offer.put("port", port.applyAsInt(offer.getInteger("port")));
      }
      delivery.next();
    });
  }

  private static void startAll(List<Vertx> voters) {
    voters.forEach(voter -> DEPLOYMENTS.put(voter, VerticleHost.deploy(voter, CONFIGS.get(voter))));
    await(Future.all(List.copyOf(DEPLOYMENTS.values())), "the voters");
  }

  private static void stopAll(List<Vertx> voters) {
    await(Future.all(voters.stream().map(voter -> voter.undeploy(DEPLOYMENTS.remove(voter).result())).toList()),
        "the stop");
  }

  private static String leader() {
    return await(objects.host().clusterStatus()).hosts().stream().filter(ClusterHost::owner).findAny().orElseThrow()
        .node();
  }

  private static Vertx leadingVoter() {
    String leader = leader();
    return VOTERS.stream().filter(voter -> Host.of(voter).orElseThrow().nodeId().equals(leader)).findAny()
        .orElseThrow();
  }

  @AfterEach
  void mendTheCluster() {
    loses = node -> false;
    startAll(VOTERS.stream().filter(voter -> !DEPLOYMENTS.containsKey(voter)).toList());
  }

  @Test
  void aCallerStartsAndStopsWithoutAWarningAndItsLockIsReleased() {
    SharedLock own = objects.lock("door");
    try (LogLines lines = LogLines.ofAll()) {
      Vertx other = join();
      SharedObjects its = await(SharedObjects.connect(other));
      assertThat(await(its.lock("door").acquire())).isTrue();
      assertThat(Host.of(other)).isEmpty();
      Future<Boolean> next = own.acquire(Wait.forever());
      assertThat(await(own.locked())).isTrue();
      assertThat(next.isComplete()).isFalse();

      await(other.close());
      assertThat(await(next, "the lock")).isTrue();
      assertThat(lines.atLeast(Level.WARN)).filteredOn(line -> line.getLoggerName().startsWith("io.holdfast.host"))
          .isEmpty();
    }
    await(own.release());
  }

  @Test
  void actorsWatchesAndTheAddressesOfObjectsWork() {
    await(objects.actor(Debt.class, "ann").write("tea"));
    assertThat(await(objects.actor(Debt.class, "ann").read())).isEqualTo(Debt.answerFor("tea"));
    assertThat(await(objects.host().actorStates("debt/", List.of(), "", 10)).states()).hasSize(1);

    await(objects.counter("hits").add(1));
    Promise<Object> seen = Promise.promise();
    objects.watch("hits", 0).handler(seen::tryComplete).exceptionHandler(seen::tryFail);
    assertThat(await(caller.eventBus().<JsonObject>request("holdfast.object.hits", JsonObject.of("op", "add")))
        .body().getLong("result")).isEqualTo(2);
    await(seen.future(), "a fact");

    JsonObject session = await(caller.eventBus().<JsonObject>request("holdfast.sessions", JsonObject.of("op", "open")))
        .body();
    await(caller.eventBus().request(session.getString("address"), session.copy().put("op", "close")));
  }

  @Test
  void theOperationsOfTheHostWork() {
    HostOperations host = objects.host();
    await(objects.counter("listed").add(1));
    assertThat(await(host.list("listed", "", "", 10)).objects()).hasSize(1);
    await(objects.drop("listed"));
    assertThat(await(objects.anonymous(SharedCounter.class, DictValue.of()).add(1))).isEqualTo(1);
    assertThat(await(host.setPaused("debt/", true))).hasSize(1);
    assertThat(await(host.setPaused("debt/", false))).isEmpty();
    await(Future.all(List.of(host.overview(), host.stats(), host.clients("", "", 10), host.actorClasses(List.of()),
        host.failedMessages("", "", 10), host.actorHistory(List.of("debt/ann"), 0, "", 10, false, false),
        host.backup())));
  }

  @Test
  void eachCallTakesEffectOnceAndInOrderWhileTheEventBusLosesMessages() {
    BookView book = objects.existing(BookView.class, "losses");
    await(book.entries());
    AtomicInteger messages = new AtomicInteger();
    AtomicInteger lost = new AtomicInteger();
    loses = node -> messages.incrementAndGet() % 41 == 0 && lost.incrementAndGet() <= 12;

    List<Future<Integer>> calls = new ArrayList<>();
    while (lost.get() <= 12) {
      calls.add(book.enter(calls.size()));
      if (calls.size() % 8 == 0) {
        await(calls.get(calls.size() - 4), "an answer");
      }
    }
    assertLedger(book, calls);
  }

  private static void assertLedger(BookView book, List<Future<Integer>> calls) {
    assertThat(await(Future.all(calls), "all answers").list())
        .isEqualTo(IntStream.rangeClosed(1, calls.size()).boxed().toList());
    assertThat(await(book.entries())).isEqualTo(IntStream.range(0, calls.size()).boxed().toList());
  }

  @Test
  void eachCallTakesEffectOnceThroughTheLossOfTheLeader() {
    loseVoters("leader", 1, () -> List.of(leadingVoter()));
  }

  @Test
  @ReleaseTest
  void eachCallTakesEffectOnceThroughTheLossOfEachVoter() {
    loseVoters("each", VOTERS.size(), VOTERS.stream().map(List::of).iterator()::next);
  }

  @Test
  @ReleaseTest
  void eachCallTakesEffectOnceThroughARestartOfAllVoters() {
    loseVoters("all", 1, () -> VOTERS);
  }

  /** The caller hears nothing while calls run and the voters stop. So for it, they have crashed before they answer. */
  private static void loseVoters(String name, int rounds, Supplier<List<Vertx>> victims) {
    BookView book = objects.existing(BookView.class, name);
    SharedLock held = objects.lock("held");
    await(held.acquire());
    await(book.entries());
    String session = objects.session();
    List<Future<Integer>> calls = new ArrayList<>();
    for (int round = 0; round < rounds; round++) {
      List<Vertx> lost = victims.get();
      BookView atVoter = await(SharedObjects.connect(lost.get(0))).existing(BookView.class, name);
      loses = node -> node == caller;
      IntStream.range(0, 20).forEach(call -> calls.add(book.enter(calls.size())));
      until("the calls to run", () -> await(atVoter.entries()).size() == calls.size());
      stopAll(lost);
      assertThat(calls.get(calls.size() - 1).isComplete()).isFalse();

      loses = node -> false;
      IntStream.range(0, 20).forEach(call -> calls.add(book.enter(calls.size())));
      startAll(lost);
      assertLedger(book, calls);
    }
    assertThat(objects.session()).isEqualTo(session);
    await(held.release(), "the lock that it has held all the time");
  }

  /** The voter at which that client is connected now; null between two. */
  private static Vertx voterOf(SharedObjects client) {
    return VOTERS.stream().filter(voter -> Host.of(voter).orElseThrow().sessions().attachedHere()
        .anyMatch(session -> session.id().equals(client.session()))).findAny().orElse(null);
  }

  private static boolean usesPort(SharedObjects client) {
    return Stream.ofNullable(voterOf(client)).map(voter -> Host.of(voter).orElseThrow().sessions()
        .find(client.session())).anyMatch(session -> !session.client().address().isEmpty());
  }

  @Test
  void aCallerUsesThePortOfTheLeaderAndFollowsItToTheNext() {
    Vertx other = join();
    SharedObjects its = await(SharedObjects.connect(other));
    BookView book = its.existing(BookView.class, "port");
    await(its.lock("followed").acquire());
    until("it uses the leader's port", () -> voterOf(its) == leadingVoter() && usesPort(its));
    assertThat(usesPort(objects)).isFalse();

    Vertx first = leadingVoter();
    List<Future<Integer>> calls = new ArrayList<>();
    Host.of(first).orElseThrow().handOver();
    until("it has followed", () -> {
      IntStream.range(0, 3).forEach(call -> calls.add(book.enter(calls.size())));
      return voterOf(its) != first && voterOf(its) == leadingVoter() && usesPort(its);
    });
    assertLedger(book, calls);
    assertThat(await(objects.lock("followed").locked())).isTrue();
    await(other.close());
    stopAll(List.of(first));
    startAll(List.of(first));
  }

  @Test
  void noMessageOnTheEventBusFailsWhenTheLeaderStopsInOrder() {
    Vertx other = join();
    SharedObjects its = await(SharedObjects.connect(other));
    await(its.counter("messages").get());
    AtomicInteger sent = new AtomicInteger();
    Runnable add = () -> {
      assertThat(await(other.eventBus().<JsonObject>request("holdfast.object.messages", JsonObject.of("op", "add")))
          .body().getInteger("result")).isEqualTo(sent.incrementAndGet());
      assertThat(await(its.counter("messages").add(1))).isEqualTo(sent.incrementAndGet());
    };
    add.run();

    Vertx leader = leadingVoter();
    Future<Void> stopped = leader.undeploy(DEPLOYMENTS.remove(leader).result());
    while (!stopped.isComplete()) {
      add.run();
    }
    add.run();
    await(other.close());
  }

  @Test
  void aCallerKeepsItsLockWhenOnlyItsWireToTheLeaderIsCut() {
    Vertx other = join();
    Vertx leader = leadingVoter();
    Promise<Integer> ofLeader = Promise.promise();
    leader.eventBus().<JsonObject>consumer(CallerOffer.OFFERS, offer -> {
      if (offer.body().getBoolean("leads")) {
        ofLeader.tryComplete(offer.body().getInteger("port"));
      }
    });
    int port = await(ofLeader.future(), "an offer");
    CuttingProxy wire = await(new CuttingProxy(other, port).open());
    redirect(other, offered -> offered == port ? wire.port() : offered);
    SharedObjects its = await(SharedObjects.connect(other));
    until("it uses the leader's port", () -> voterOf(its) == leader && usesPort(its));

    keepsItsLock(its, "cut", leader, () -> {
      loses = node -> node == other;
      wire.swallow(true);
    });
    await(other.close());
  }

  @Test
  void aCallerKeepsItsLockWhileTheEventLoopOfItsConnectionIsBlocked() {
    Vertx other = join();
    Vertx leader = leadingVoter();
    SharedObjects its = await(SharedObjects.connect(other));
    until("it uses the leader's port", () -> voterOf(its) == leader && usesPort(its));
    CompletableFuture<Void> freed = new CompletableFuture<>();
    try {
      keepsItsLock(its, "blocked", leader, () -> ((VertxInternal) leader).nettyEventLoopGroup()
          .forEach(loop -> loop.execute(freed::join)), () -> freed.complete(null));
    } finally {
      freed.complete(null);
    }
    await(other.close());
  }

  private static void keepsItsLock(SharedObjects client, String name, Vertx leader, Runnable fault, Runnable... mend) {
    SharedLock lock = client.lock(name);
    Future<?> ended = lock.whenEnded(await(lock.lease()));
    String session = client.session();
    fault.run();
    until("it has moved", () -> voterOf(client) != null && voterOf(client) != leader);
    Stream.of(mend).forEach(Runnable::run);

    assertThat(await(client.counter(name + "-after").add(1))).isOne();
    assertThat(client.session()).isEqualTo(session);
    assertThat(ended.isComplete()).isFalse();
    await(lock.release(), "the lock that it has held all the time");
  }

  @Test
  void aValueLargerThanTheWindowTakesTheEventBus() {
    SharedQueue<String> queue = objects.queue("large", String.class);
    String large = "0123456789".repeat(500_000);
    await(queue.putNowait(large));
    assertThat(await(queue.get(Wait.none()))).isEqualTo(large);
  }

  @Test
  void aMessageOnTheEventBusKeepsItsOwnSession() {
    await(objects.lock("by-message").locked());
    JsonObject session = await(caller.eventBus().<JsonObject>request("holdfast.sessions", JsonObject.of("op", "open")))
        .body();
    JsonObject acquire = JsonObject.of("op", "acquire", "session", session.getString("session"), "call", 1, "floor", 1);
    await(caller.eventBus().request("holdfast.object.by-message", acquire));
    await(caller.eventBus().request("holdfast.object.by-message", acquire), "the answer of a repeat");
    assertThat(await(objects.lock("by-message").locked())).isTrue();

    await(caller.eventBus().request(session.getString("address"), session.copy().put("op", "close")));
    assertThat(await(objects.lock("by-message").acquire(Wait.forever()))).isTrue();
    assertThat(failureOf(caller.eventBus().request("holdfast.object.missing", JsonObject.of("op", "get"))))
        .isInstanceOfSatisfying(ReplyException.class,
            failure -> assertThat(failure.failureType()).isEqualTo(ReplyFailure.NO_HANDLERS));
  }

  @Test
  void aSlowListenerHoldsUpNoCallAndGetsItsEventsInOrder() {
    BookView book = objects.existing(BookView.class, "news");
    Promise<Void> awake = Promise.promise();
    List<Integer> heard = new CopyOnWriteArrayList<>();
    await(book.subscribe(entry -> {
      heard.add(entry);
      return awake.future();
    }));
    assertLedger(book, IntStream.range(0, 100).mapToObj(book::enter).toList());
    assertThat(heard).hasSizeLessThan(2);

    awake.complete();
    until("all events", () -> heard.size() == 100);
    assertThat(heard).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aCallerLaterSharesAnObjectOfItsOwn() {
    Vertx other = join();
    await(SharedObjects.connect(other));
    await(other.deployVerticle(SharedVerticle.ofPlain("diary", new Book())));

    assertThat(await(objects.existing(BookView.class, "diary").enter(1))).isEqualTo(1);
    assertThat(await(await(SharedObjects.connect(VOTERS.get(0))).existing(BookView.class, "diary").enter(2)))
        .isEqualTo(2);
    await(other.close());
  }

  @Test
  void aCallerKeepsItsSessionWhenItsNodeLaterDeploysAHostWithTheSecret() throws IOException {
    Vertx other = join();
    SharedObjects early = await(SharedObjects.connect(other));
    SharedLock lock = early.lock("early");
    await(lock.acquire());
    Future<String> job = early.queue("jobs", String.class).get(Wait.forever());

    String host = await(VerticleHost.deploy(other, quiet(VerticleHost.config(directory, 0)).put("inMemory", true)));
    await(await(SharedObjects.connect(other)).queue("jobs", String.class).put("bake", Wait.forever()));
    assertThat(await(job, "the job")).isEqualTo("bake");
    await(early.counter("published").get());
    other.eventBus().publish("holdfast.object.published", JsonObject.of("op", "add"));
    assertThat(await(other.eventBus().<JsonObject>request("holdfast.object.published", JsonObject.of("op", "get")))
        .body().getLong("result")).isEqualTo(1);

    await(other.undeploy(host));
    await(lock.release());
    assertThat(await(early.counter("published").get())).isEqualTo(1);
    await(other.close());
    assertThat(early.isClosed()).isTrue();
  }

  @Message.Topic("node.vote")
  private record GiveVote() implements Message<Void> {
  }

  @Message.Topic("owner")
  private record ClaimLead() implements Message<Void> {
  }

  @Message.Topic("found.prepare")
  private record FoundCluster() implements Message<Void> {
  }

  @Message.Topic("backup.read")
  private record ReadLog() implements Message<Void> {
  }

  @Message.Topic("session.ended")
  private record EndAsLeader() implements Message<Void> {
  }

  @Message.Topic("node.hello")
  private record SayHello(DictValue peer) implements Message<DictValue> {
  }

  @Test
  void aNodeWithoutTheSecretCannotActAsAVoter() {
    Vertx other = join();
    Platform platform = Platform.of(other, new MemoryJournal());
    Platform.Network network = platform.network().orElseThrow();
    NodeLink link = new NodeLink(network.transport(), network.nodeId(), node -> true, platform.clock());
    await(platform.clock().ask(() -> link.open(call -> { }, (node, why) -> { })
        .onSuccess(open -> network.members().seekVoters(true))));
    String leader = leader();
    until("a link", () -> network.members().nodes().contains(leader));

    assertThat(Stream.of(new GiveVote(), new ClaimLead(), new FoundCluster(), new ReadLog(), new EndAsLeader()))
        .allSatisfy(message -> assertThat(failureOf(link.ask(leader, message))).isInstanceOf(Denied.class));
    await(link.ask(leader, new SayHello(DictValue.of("objects", true, "voter", "guest", "host", "127.0.0.1", "port", 0,
        "cluster", "", "has_voted", false, "expected", 3, "address", "guest:1", "version", "0.9.0", "protocol", 7,
        "written", 0, "owner", "", "problem", "", "takes_work", true, "stands_in", false, "checks_users", false,
        "failing", Value.from(List.of())))));
    assertThat(await(objects.host().clusterStatus()).hosts()).extracting(ClusterHost::id).doesNotContain("guest");
    await(link.close());
    await(other.close());
  }
}
