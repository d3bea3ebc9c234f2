package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Buyer;
import io.holdfast.actor.BuyerActor;
import io.holdfast.actor.Shop;
import io.holdfast.actor.Shop.Cart;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.Stock;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.DeployedClasses;
import io.holdfast.server.settings.ExitCode;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What commands say about actors, and do with them. */
@Timeout(60)
@ReleaseTest
@Tag("lane:commands") @Tag("cli")
class ActorViewsTest {
  @TempDir
  private Path directory;
  @Closing
  private AnasHost host;
  private SharedObjects objects;
  private String deployment;

  @BeforeEach
  void start() throws Exception {
    host = new AnasHost(directory, new HostOptions().setStuck(new Thresholds(1_000, 2_500)),
        new Permission(List.of(new NamePattern("cart/4")), List.of(), List.of("reads", "retry_messages")));
    deployment = await(host.vertx().deployVerticle(Actors.of(CartActor.class, StockActor.class)));
    objects = host.connect("shop");
  }

  private List<String> topWith(String text) throws Exception {
    List<String> shown;
    do {
      shown = host.run("top", "--once").out();
    } while (!String.join("\n", shown).contains(text));
    return shown;
  }

  private void makeStock(int count) {
    await(Future.all(IntStream.range(0, count).mapToObj(key -> objects.actor(Stock.class, "" + key).reserve("", 1))
        .toList()));
  }

  @Test
  void topHasOneRowForEachType() throws Exception {
    makeStock(500);
    List<String> shown = topWith("ACTOR TYPE");
    assertThat(shown).hasSize(7).contains("Nothing is stuck.");
    assertThat(shown.get(4)).isEqualTo("ACTOR TYPE  ACTORS  LOADED  PAGED OUT  WAITING  LONGEST WAIT  FAILED");
    assertThat(shown.get(5)).matches("stock +500 +\\d+ +0 +0 +- +0");
    assertThat(shown.get(6)).matches("cart +0 +0 +0 +0 +- +0");
  }

  @Test
  void topShowsTheWarningsOfAWorkerOnceAndAsPlainText() throws Exception {
    String worker = "a worker with a long id";
    await(Host.of(host.vertx()).orElseThrow().create("pool", "workers", DictValue.of()));
    await(objects.call("workers", "attach", worker, "w"));
    await(objects.call("workers", "offer_actor", "note", worker,
        Map.of("doc", "", "methods", Map.of("add", Map.of("doc", "", "reads", false)))));
    while (objects.call("note/1", "describe").otherwiseEmpty().await() == null) {
      Thread.yield(); // until the host has heard of the type
    }
    Future<Value> call = objects.call("note/1", "add");
    Value task = ((DictValue) ((ListValue) await(objects.call("workers", "take", worker))).items().get(0)).get("id");
    await(objects.call("workers", "take", worker,
        List.of(Map.of("id", task, "result", 1, "warnings", List.of("It is\nlost.", "It is\nlost."))), 0, 0));
    await(call);
    assertThat(topWith("Warning")).filteredOn(line -> line.contains("lost.")).singleElement().asString()
        .startsWith("Warning for note: It is");
    makeStock(1);
    assertThat(topWith("ACTOR TYPE")).as("a cut list keeps the types with warnings")
        .filteredOn(line -> line.matches("(note|stock) .*")).first().asString().startsWith("note");
  }

  @Test
  void topCountsTasksAndShowsTheLatestErrorAsPlainText() throws Exception {
    Queue<Consumer<BuyerActor>> steps = new ConcurrentLinkedQueue<>(List.of(actor ->
        actor.bank(Buyer.Bank::ring).pauses(Duration.ofHours(1), Duration.ofHours(1))));
    Actors buyers = Actors.of(BuyerActor.class, () -> new BuyerActor(steps));
    await(host.vertx().deployVerticle(tasks(buyers, BrokenBank.class.getName() + ":3")));
    await(objects.actor(Buyer.class, "1").run());
    assertThat(topWith("  1         1")).anyMatch(line -> line.matches("bank +buyer +0 +0 +1 +1 +0")).last().asString()
        .contains("Attempt 1 of 10 of the task bank.ring of 'buyer/1' has failed").doesNotContain("\u001b");
  }

  static final class BrokenBank implements Buyer.Bank, AutoCloseable {
    @Override
    public Future<Buyer.Receipt> charge(String order) {
      return Future.failedFuture("no");
    }

    @Override
    public int count(String text) {
      return 0;
    }

    @Override
    public void ring() {
      throw new IllegalStateException("\u001b[2J");
    }

    @Override
    public void close() {
    }
  }

  private static Actors tasks(Actors before, String text) {
    return new DeployedClasses(List.of(), "--classpath", null, ActorViewsTest.class.getClassLoader())
        .tasks(before, text, "--tasks");
  }

  @Test
  void aClassOfTasksThatCannotBeUsedSaysWhy() {
    Map.of(Buyer.Bank.class.getName(), "no class that implements", BuyerActor.class.getName(), "no class that",
        "shop.Missing", "cannot load", BrokenBank.class.getName() + ":many", "CLASS:N",
        BrokenBank.class.getName() + ":0", "between 1 and 2000").forEach((text, why) ->
        assertThatThrownBy(() -> tasks(Actors.of(), text)).hasMessageContaining(why));
  }

  @Test
  void topSaysOnceWhyAMessageWaits() throws Exception {
    await(objects.host().create("queue", Optional.of("audit"), DictValue.of("maxsize", 1)));
    await(objects.actor(Cart.class, "42").tell("audit", "put", Value.of(1), 3));
    List<String> shown = topWith("ACTORS WAIT");
    assertThat(shown).filteredOn(line -> line.contains("cart/42")).singleElement().asString()
        .matches("ACTORS WAIT for \\d+ s: A message of 'cart/42' waits for audit.put.*");
    assertThat(shown).anyMatch(line -> line.matches("cart +1 +[01] +0 +[23] +\\d+ s +0"));
  }

  @Test
  void topShowsAFailureAsPlainText() throws Exception {
    await(objects.actor(Cart.class, "42").tell("stock/tea", "no\u202ething", Value.of(1), 1));
    List<String> shown = topWith("ACTORS FAILED");
    assertThat(shown.get(2)).matches("ACTORS FAILED \\d+ s ago: .*'cart/42' has called stock/tea.no\\?thing, which .*");
    assertThat(shown).anyMatch(line -> line.matches("cart +[01] +[01] +0 +[01] +(-|\\d+ s) +1"));
    assertThat(String.join("", shown) + host.run("failed").out()).doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
  }

  @Test
  void failedListsRetriesAndDiscardsWhatTheUserMay() throws Exception {
    for (String key : List.of("4", "42")) {
      await(objects.actor(Cart.class, key).add("tea", StockActor.ALL + 1));
    }
    topWith("2 messages or reminders");
    List<String> shown = host.run("failed", "cart/").out();
    assertThat(shown.get(0)).matches("cart/4  id \\d+  failed \\d+ s ago  stock/tea.reserve \\[\"4\",1000001]");
    assertThat(shown).filteredOn(line -> line.contains("StockActor.reserve(")).as("the same stack").hasSize(1);
    assertThat(host.runAsAna("failed", "--json").out()).singleElement().asString().contains("\"actor\":\"cart/4\"");
    assertThat(host.runAsAna("failed", "cart/4", "--discard").err()).anyMatch(line -> line.contains("may not call"));
    assertThat(host.runAsAna("abort", "cart/4").err()).anyMatch(line -> line.contains("may not call"));

    assertThat(host.run("failed", "cart/42", "--id", "0", "--discard").code()).isEqualTo(ExitCode.FAILED);
    assertThat(host.run("failed", "--discard").code()).isEqualTo(ExitCode.USAGE);
    await(objects.actor(Stock.class, "tea").reserve("", -1));
    assertThat(host.run("failed", "cart/4", "--retry").out()).containsExactly("Retried 1 message.");
    assertThat(host.run("failed", "cart/", "--discard").out()).containsExactly("Discarded 1 message.");
    assertThat(host.run("failed").out()).containsExactly("No message has failed or waits.");
    assertThat(await(objects.actor(Stock.class, "tea").reserved())).isEqualTo(StockActor.ALL);
  }

  @Test
  void anActorThatHangsIsNamedAnswersWhoAndDescribeAndGoesOnAfterAnAbort() throws Exception {
    await(host.vertx().deployVerticle(Actors.of(Shop.HangingCartActor.class)));
    Cart cart = objects.actor(Cart.class, "42");
    await(cart.add("tea", 1));
    for (String key : List.of("42", "43")) {
      await(objects.actor(Cart.class, key).tell("stock/tea", "nothing", Value.of(1), 1));
    }
    topWith("2 messages or reminders");
    Future<Void> hung = cart.abandon();
    Future<Integer> next = cart.add("tea", 1);
    assertThat(String.join("\n", topWith("ACTOR HANGS")))
        .contains("cart/42: Its operation abandon has not finished. Waiting: shop in abandon, shop in add.");
    assertThat(String.join("\n", host.run("who", "cart/42").out())).containsPattern("abandon +operation")
        .containsPattern("2 +shop +\\w+ +add");
    assertThat(await(objects.describe("cart/42")).get("running")).isEqualTo(Value.of("abandon"));
    var discard = host.run("failed", "cart/", "--discard");
    assertThat(discard.out()).containsExactly("Discarded 1 message.");
    assertThat(discard.err()).anyMatch(line -> line.contains("cart/42 was left out"));
    assertThat(discard.code()).isEqualTo(ExitCode.FAILED);
    assertThat(host.run("abort", "cart/42").out()).containsExactly("Aborted abandon of cart/42. It had no effect.");
    assertThatThrownBy(() -> await(hung)).isInstanceOf(Cancelled.class);
    assertThat(await(next)).isEqualTo(2);
    assertThat(host.run("abort", "cart/42").code()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void topDoesNotTakeAMissingClassForAHostThatRefusesWrites() throws Exception {
    makeStock(2);
    await(host.vertx().undeploy(deployment));
    assertThat(topWith("stock").get(2)).startsWith("NO CLASS: The 2 actors of the type stock are unavailable");
  }

  /** As at a host with a blocked event loop. The second connection is closed at once, which ends the command. */
  @Test
  void whoConnectsAgainIfItsFirstConnectionGetsNoAnswer() throws Exception {
    AtomicInteger connections = new AtomicInteger();
    int port = await(host.vertx().createNetServer().connectHandler(socket -> {
      if (connections.incrementAndGet() > 1) {
        socket.close();
      }
    }).listen(0, "127.0.0.1")).actualPort();
    CommandRun.run(directory, Map.of(AuthKey.VARIABLE, "a key for nobody"), "who", "cart/1", "--at",
        "127.0.0.1:" + port);
    assertThat(connections).hasValue(2);
  }

  @Test
  void statsCountsActorsByType() throws Exception {
    makeStock(3);
    assertThat(host.run("stats").out().get(0)).endsWith("objects stock 3");
  }
}
