package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop.Cart;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.SecondStockActor;
import io.holdfast.actor.Shop.Stock;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.WatchEvent;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.host.session.Session;
import io.holdfast.kit.Directories;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.Overview;
import io.holdfast.types.SharedCounter;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Actors on a host with a journal, among its other objects. */
@LongTest
@Tag("lane:objects") @Tag("actor")
class HostedActorsTest {
  private static final Actors SHOP = Actors.of(CartActor.class, StockActor.class);

  @TempDir
  private Path data;
  private KeptHost kept;
  private Host host;
  private SharedObjects objects;
  private String deployment;

  @BeforeEach
  void start() {
    startWithoutClasses();
    deployment = await(host.vertx().deployVerticle(SHOP));
  }

  private void startWithoutClasses() {
    kept = KeptHost.start(data);
    host = kept.host();
    objects = await(SharedObjects.connect(host.vertx()));
  }

  @AfterEach
  void stop() {
    kept.close();
  }

  private Cart cart(String key) {
    return objects.actor(Cart.class, key);
  }

  private void awaitDelivery() {
    until("an empty outbox", () -> host.actors().stream().allMatch(type -> type.waiting() == 0));
  }

  private List<String> names() {
    return await(objects.host().list("", "", "", 100)).objects().stream().map(HostOperations.Listed::name).toList();
  }

  @Test
  void actorsOutliveTheirHostAndTheirClasses() {
    await(cart("42").add("tea", 2));
    awaitDelivery();
    stop();
    startWithoutClasses();
    assertThat(names()).containsExactly("cart/42", "stock/tea");
    assertThatThrownBy(() -> await(cart("42").items())).isInstanceOf(Unavailable.class)
        .hasMessageContaining("no actors of the type 'cart'").hasMessageContaining("serve --actors");
    assertThat(await(host.overview()).stuck()).extracting(Overview.Stuck::text)
        .anyMatch(text -> text.contains("actors of the type cart are unavailable"));
    stop();
    start();
    assertThat(await(cart("42").items())).isEqualTo(Map.of("tea", 2));
    assertThat(await(objects.actor(Stock.class, "tea").reserved())).isEqualTo(2);
    assertThat(((DictValue) await(objects.describe("cart/42")).get("reminders")).entries())
        .containsOnlyKeys(Value.of("abandon"));
  }

  @Test
  void anActorThatWasOnlyReadIsNowhere() throws IOException {
    assertThat(await(cart("nobody").items())).isEmpty();
    assertThat(await(objects.actor(Stock.class, "nothing").reserved())).isZero();
    assertThat(await(objects.host().find("cart/nobody")).type()).isEqualTo("cart");
    assertThatThrownBy(() -> await(cart("nobody").addAndFail("tea"))).isInstanceOf(Failed.class);
    assertThat(names()).isEmpty();
    assertThat(host.size()).isZero();
    await(cart("somebody").add("tea", 1));
    StringBuilder journal = new StringBuilder();
    for (Path file : Directories.walk(data).filter(one -> one.getFileName().toString().startsWith("log_")).toList()) {
      journal.append(Files.readString(file, StandardCharsets.ISO_8859_1));
    }
    assertThat(journal.indexOf("cart/somebody")).isPositive();
    assertThat(journal.indexOf("nobody")).isNegative();
  }

  @Test
  void theEventBusAndSchedulesMakeActorsByTheirNames() {
    JsonObject add = new JsonObject().put("op", "add").put("args", new JsonArray().add("tea").add(2));
    assertThat(await(host.vertx().eventBus().<JsonObject>request("holdfast.object.cart/42", add)).body()
        .getInteger("result")).isEqualTo(2);
    await(objects.schedule("later").after("once", 0, ObjectCall.of("cart/43", "add", "tea", 3)));
    until("the second cart", () -> host.size() == 4);
    assertThat(await(cart("43").items())).isEqualTo(Map.of("tea", 3));
    assertThat(await(objects.object(Cart.class, "cart/42", DictValue.of()).items())).isEqualTo(Map.of("tea", 2));
  }

  @Test
  void wrongNamesSayWhatIsRight() {
    assertThatThrownBy(() -> kept.call("basket/1", "items")).isInstanceOf(NoSuchObject.class)
        .hasMessageContaining("no actors of the type 'basket', but cart, stock");
    assertThatThrownBy(() -> await(objects.host().find("basket/1"))).hasMessageContaining("but cart, stock");
    assertThatThrownBy(() -> kept.call("cart/100%", "items")).isInstanceOf(BadArguments.class)
        .hasMessageContaining("'cart/100%25'");
    assertThatThrownBy(() -> kept.call("cart/%41", "items")).hasMessageContaining("'cart/A'");
    assertThatThrownBy(() -> cart("x".repeat(251))).isInstanceOf(BadArguments.class).hasMessageContaining("255");
    assertThatThrownBy(() -> kept.make("cart", "mine")).hasMessageContaining("cart/KEY");
    assertThatThrownBy(() -> kept.call("cart/1", "expire_after", 5)).hasMessageContaining("reminder");
    await(host.vertx().deployVerticle(Actors.of(CartActor.class)));
    await(host.vertx().undeploy(deployment));
    assertThatThrownBy(() -> await(cart("1").add("tea", 1))).isInstanceOf(NoSuchObject.class)
        .hasMessageContaining("no actors of the type 'stock', but cart");
  }

  /** Adds in a reminder. */
  static final class LateCartActor extends CartActor {
    @Override
    public Future<Void> abandon() {
      remind("add", Duration.ZERO, Cart::add, "tea", 1);
      return Future.succeededFuture();
    }
  }

  @Test
  void aReminderWaitsForTheClassThatItSendsTo() {
    await(host.vertx().undeploy(deployment));
    await(host.vertx().deployVerticle(Actors.of(LateCartActor.class)));
    await(cart("42").abandon());
    until("an attempt", () -> host.actors().get(0).delay().isPresent() || host.actors().get(0).failed() > 0);
    assertThat(host.actors().get(0).failed()).isZero();
    await(host.vertx().deployVerticle(Actors.of(StockActor.class)));
    until("the stock", () -> host.size() == 2);
  }

  @Test
  void anObjectThatHasTheNameAlreadyWins() {
    await(host.vertx().undeploy(deployment));
    kept.make("counter", "cart/visits");
    await(host.vertx().deployVerticle(SHOP));
    assertThat(await(objects.counter("cart/visits").add(1))).isEqualTo(1);
    assertThatThrownBy(() -> kept.make("counter", "cart/other")).isInstanceOf(WrongType.class)
        .hasMessageContaining("actors of the type cart");
  }

  @Test
  void aRepeatedCallRunsOnceAlsoAfterARestartAndAfterTheActorIsDeleted() {
    Session session = kept.session(60_000);
    assertThat(kept.call(session, 1, "cart/42", "add", "tea", 1)).isEqualTo(Value.of(1));
    await(cart("42").abandon());
    awaitDelivery();
    stop();
    start();
    assertThat(kept.call(kept.resume(session), 1, "cart/42", "add", "tea", 1)).isEqualTo(Value.of(1));
    assertThat(await(cart("42").items())).isEmpty();
  }

  @Test
  void messagesWaitForAFullQueueInOrderAndThroughARestart() {
    kept.make("queue", "audit", "maxsize", 2);
    for (int i = 0; i < 20; i++) {
      await(cart("42").tell("audit", "put", Value.of(i), 1));
    }
    await(cart("42").add("tea", 1));
    until("the other target", () -> host.size() == 3);
    for (int i = 0; i < 20; i++) {
      assertThat(kept.call("audit", "get")).isEqualTo(Value.of(i));
      if (i == 7) {
        stop();
        startWithoutClasses(); // messages need none
      }
    }
    awaitDelivery();
    assertThat(kept.call("audit", "size")).isEqualTo(Value.of(0));
  }

  @Test
  void failedMessagesAreShown() {
    kept.make("lock", "door");
    await(cart("42").tell("door", "put", Value.of(1), 1));
    awaitDelivery();
    await(cart("42").tell("door", "acquire", Value.none(), 1));
    awaitDelivery();
    Overview overview = await(host.overview());
    assertThat(overview.actors().get(0)).extracting(ActorUse::type, ActorUse::failed).containsExactly("cart", 2L);
    assertThat(overview.stuck()).singleElement().extracting(Overview.Stuck::text).asString()
        .contains("door.acquire", "cannot hold anything");
  }

  @Test
  void failedAndWaitingMessagesOutliveTheirHostAndAreMended() {
    kept.make("queue", "full", "maxsize", 1);
    await(cart("42").tell("full", "put", Value.of(1), 3));
    await(cart("42").tell("later", "put", Value.of(2), 1));
    await(objects.actor(Stock.class, "tea").reserve("", StockActor.ALL));
    await(cart("42").add("tea", 1));
    until("a failure", () -> host.actors().get(0).kept() == 1);
    await(cart("42").items()); // so it is durable
    stop();
    start();
    until("a wait", () -> host.actors().get(0).delay().orElseThrow().agoMs() > 1_100);
    List<FailedMessage> all = await(objects.host().failedMessages("cart/", "", 10)).messages();
    assertThat(all).extracting(one -> one.call().object()).containsExactly("full", "full", "later", "stock/tea");
    assertThat(all.get(3).stack()).contains("StockActor.reserve");

    assertThat(await(objects.host().discardMessages("cart/42", all.get(0).id(), false))).isEqualTo(1);
    assertThat(await(objects.host().discardMessages("cart/42", all.get(1).id(), false))).isEqualTo(1);
    kept.make("queue", "later");
    await(objects.actor(Stock.class, "tea").reserve("", -StockActor.ALL));
    await(objects.host().retryMessages("cart/42", ""));
    awaitDelivery();
    assertThat(kept.call("full", "drain")).isEqualTo(Value.list(Value.of(1)));
    assertThat(kept.call("full", "size")).isEqualTo(Value.of(0));
    assertThat(kept.call("later", "drain")).isEqualTo(Value.list(Value.of(2)));
    assertThat(await(objects.actor(Stock.class, "tea").reserved())).isEqualTo(1);
  }

  @Test
  void otherObjectsAreAskedOnlyForWhatReads() {
    kept.make("queue", "jobs").call("jobs", "put", "job");
    assertThat(await(cart("42").question("jobs", "size"))).isEqualTo(Value.of(1));
    assertThatThrownBy(() -> await(cart("42").question("jobs", "get"))).hasMessageContaining("Use send");
    assertThatThrownBy(() -> await(cart("42").question("cart/42", "items"))).isInstanceOf(Denied.class);
    assertThat(await(cart("42").available("tea"))).isEqualTo(StockActor.ALL);
    assertThat(kept.call("jobs", "size")).isEqualTo(Value.of(1));
  }

  @Test
  void actorsTakePartInBatches() {
    for (String other : List.of("a", "z")) { // the first by name runs the batch
      SharedCounter counter = objects.counter(other);
      assertThatThrownBy(() -> await(objects.together(calls -> {
        calls.of(cart(other)).add("tea", 1);
        calls.must(calls.of(counter).add(1), "==", 2);
      }))).hasMessageContaining("the batch changed nothing");
      assertThat(await(objects.together(calls -> {
        calls.of(counter).add(1);
        calls.of(cart(other)).add("tea", 1);
      }))).containsExactly(1L, 1);
    }
    assertThat(await(objects.batch(cart("a"), cart -> {
      cart.add("tea", 1);
      cart.add("tea", 1);
    }))).containsExactly(2, 3);
  }

  @Test
  void watchersSeeTheStateChange() throws InterruptedException {
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    objects.watch("stock/tea", 0).handler(events::add);
    assertThat(events.poll(60, TimeUnit.SECONDS)).isInstanceOf(WatchEvent.Gap.class);
    await(cart("42").add("tea", 2));
    assertThat(events.poll(60, TimeUnit.SECONDS)).isEqualTo(new WatchEvent.Changed(1, "state_set",
        DictValue.of("version", 1, "state", DictValue.of("reserved", 2))));
  }

  @Test
  void aDroppedActorLosesItsMessagesToo() {
    kept.make("queue", "audit", "maxsize", 1);
    await(cart("42").tell("audit", "put", Value.of(1), 5));
    await(objects.drop("cart/42"));
    assertThat(host.actors().get(0)).extracting(ActorUse::actors, ActorUse::waiting).containsExactly(0L, 0L);
    stop();
    start();
    assertThat(names()).containsExactly("audit");
  }

  @Test
  void quotasAndLimitsCoverActorsByTheirNames() {
    await(cart("1").add("tea", 1));
    host.setLimits(new HostOptions().setQuotas(List.of(Quota.ofNames("cart/*").setObjects(2))));
    await(cart("2").add("tea", 1));
    assertThatThrownBy(() -> await(cart("3").add("tea", 1))).isInstanceOf(TooLarge.class)
        .hasMessageContaining("the quota of names cart/* is used up, with 2 of 2 objects");
    assertThat(await(cart("3").items())).isEmpty();
    await(cart("2").add("x".repeat(240), 1));
    awaitDelivery();
    host.setLimits(new HostOptions().setQuotas(List.of(Quota.ofNames("cart/*").setBytes(400))));
    assertThatThrownBy(() -> await(cart("1").add("rice", 1))).hasMessageContaining("of 400 bytes");
    await(objects.drop("cart/2"));
    await(cart("3").add("tea", 1));
    awaitDelivery();
    host.setLimits(new HostOptions().setMaxObjects(host.size()));
    assertThatThrownBy(() -> await(cart("4").add("tea", 1))).hasMessageContaining("limits.objects");
    assertThatThrownBy(() -> kept.make("queue", "one more")).hasMessageContaining("limits.objects");
    assertThat(kept.make("pool", "workers").host().has("workers")).as("what serve makes at its start").isTrue();
  }

  @Test
  void aFencingTokenKeepsItsActorAndCountsForItsQuota() {
    host.setLimits(new HostOptions().setQuotas(List.of(Quota.ofNames("cart/*").setObjects(1))));
    await(objects.guarded(cart("1"), "door", 7).items());
    until("the actor counts", () -> host.size() == 1);
    assertThatThrownBy(() -> await(objects.guarded(cart("2"), "door", 7).items())).isInstanceOf(TooLarge.class);
    stop();
    start();
    assertThat(names()).containsExactly("cart/1");
    assertThatThrownBy(() -> await(objects.guarded(cart("1"), "door", 6).add("tea", 1))).isInstanceOf(StaleToken.class);
  }

  @Test
  void aLaterDeploymentReplacesTheClassAndTheEarlierOneSaysThatItIsTooOld() {
    Stock tea = objects.actor(Stock.class, "tea");
    await(tea.reserve("", 1));
    String second = await(host.vertx().deployVerticle(Actors.of(SecondStockActor.class)));
    assertThat(await(tea.reserve("", 1))).isEqualTo(2);
    assertThat(await(objects.describe("stock/tea")).get("state_version")).isEqualTo(Value.of(2));
    await(host.vertx().undeploy(second));
    assertThat(await(host.overview()).stuck()).singleElement().extracting(Overview.Stuck::text).asString()
        .contains("such as 'stock/tea', are unavailable", "older than the state");
    assertThatThrownBy(() -> await(tea.reserved())).isInstanceOf(Unavailable.class);
  }

  @ReleaseTest
  @Test
  void callsOfOneThreadKeepTheirOrderWhileManyActorsAreLoadedAndUnloaded() {
    int actors = 40_000; // more than two event loops keep loaded
    for (int round = 1; round <= 2; round++) {
      for (int from = 0; from < actors; from += 2_000) {
        List<Future<Integer>> answers = IntStream.range(from, from + 2_000).boxed().flatMap(key -> {
          Stock stock = objects.actor(Stock.class, "" + key);
          return Stream.of(stock.reserve("", 1), stock.reserved());
        }).toList();
        assertThat(await(Future.all(answers)).<Integer>list()).containsOnly(round);
      }
    }
    stop();
    start();
    assertThat(host.size()).isEqualTo(actors);
    assertThat(await(objects.actor(Stock.class, "7").reserved())).isEqualTo(2);
    assertThat(await(objects.host().list("stock/3999", "stock", "", 100)).objects()).hasSize(11);
  }
}
