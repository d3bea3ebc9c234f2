package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop.Cart;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.HangingCartActor;
import io.holdfast.actor.Shop.Stock;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.overview.Finding;
import io.holdfast.overview.FindingSamples;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Actors on the dashboard, in a real browser. Each test has its own host, because a failure stays there for long. */
@ReleaseTest
@Tag("lane:commands") @Tag("actor") @Tag("http")
class ActorsPageIT {
  private static final String KEY = "the shared key of this test";

  @TempDir
  private static Path profile;
  @Closing
  private static Browser browser;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private Host host;
  private SharedObjects objects;
  private String deployment;

  @BeforeAll
  static void startBrowser() {
    Browser.assumeInstalled();
    browser = Browser.start(profile);
  }

  @BeforeEach
  void signIn() {
    host = await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())
        .setStuck(new Thresholds(1_000, 2_000))));
    deployment = await(vertx.deployVerticle(Actors.of(CartActor.class, StockActor.class)));
    objects = await(SharedObjects.connect(vertx));
    HttpEntrance http = await(HttpEntrance.start(host,
        new HttpOptions(KEY.getBytes(StandardCharsets.UTF_8)).setAddress("127.0.0.1", 0)));
    browser.resize(1400, 900);
    browser.open("http://127.0.0.1:" + http.port() + "/");
    browser.find("input[name=key]").sendKeys(KEY, Keys.ENTER);
    browser.awaitHeading("Nothing is stuck");
  }

  @Test
  void manyActorsAreOneRowAndAreFoundByTheirKeys() {
    await(Future.all(IntStream.range(0, 2_000).mapToObj(key -> objects.actor(Stock.class, "" + key).reserve("", 1))
        .toList()));
    browser.await(".actors tbody", "2,000");
    assertThat(browser.texts(".actors tbody tr .name")).containsExactly("stock", "cart");
    browser.find(".actors a").click();
    browser.await(".found header", "50, and more");
    assertThat(browser.texts("a[href^='#object/']")).hasSize(50);
    browser.find("a[href='#object/stock%2F0']").click();
    browser.await(".panel .messages", "None waits");
    assertThat(browser.has(".panel .alarm")).isFalse();
  }

  @Test
  void aMessageThatWaitsIsShownWithItsTargetUntilItArrives() {
    await(host.create("queue", "audit", DictValue.of("maxsize", 1)));
    await(objects.actor(Cart.class, "42").tell("audit", "put", Value.of(1), 3));
    browser.await(".actors .remark", "Longest wait");
    browser.await(".reasons", "A message of 'cart/42' waits for audit.put");
    assertThat(browser.texts(".which b")).containsExactly("Actors");
    assertThat(browser.text(".reasons")).contains("actors wait");
    assertThat(browser.text(".headline p")).containsPattern("[23] messages wait\\.");
    await(objects.drop("cart/42"));
    await(objects.drop("audit"));
    browser.awaitHeading("Nothing is stuck");
    assertThat(browser.has(".actors .remark")).isFalse();
  }

  @Test
  void aPauseHasABanner() {
    await(objects.host().setPaused("cart/", true));
    try {
      browser.await(".pause", "holdfast resume cart/");
    } finally {
      await(objects.host().setPaused("cart/", false));
    }
  }

  @Test
  void aFailureIsTextAndFitsOnAPhone() throws IOException {
    await(objects.actor(Cart.class, "x".repeat(200)).tell("stock/tea", "<img src=x>\u202e", Value.of(1), 1));
    browser.awaitHeading("Messages or reminders have failed");
    assertThat(browser.text(".headline p")).isEqualTo("Everything else moves.");
    assertThat(browser.text(".since")).matches("\\d+ s ago\\s+actors failed");
    for (String part : List.of(".reasons", ".actors .remark")) {
      assertThat(browser.text(part)).contains("has called stock/tea.<img src=x>?");
    }
    browser.find("a[href^='#failed/']").click();
    browser.await(".failed", "stock/tea.<img src=x>?");
    assertThat(browser.has("img[src=x]")).isFalse();
    for (int width : List.of(1400, 390)) {
      browser.resize(width, 900);
      browser.assertAccessible(width + " pixels");
      assertThat(browser.run("return [...document.querySelectorAll('html, section, dialog')]"
          + ".every(part => part.scrollWidth <= part.clientWidth)")).as("fits into %s", width).isEqualTo(true);
    }
  }

  private void confirm(String button) {
    browser.button(button).click();
    browser.await(".question .yes", button);
    browser.find(".question .yes").click();
  }

  @Test
  void failedMessagesAreDiscardedOneByOneOrAllRetried() {
    Stock tea = objects.actor(Stock.class, "tea");
    await(tea.reserve("", StockActor.ALL));
    IntStream.rangeClosed(1, 3).forEach(key -> await(objects.actor(Cart.class, "" + key).add("tea", key)));
    browser.await(".actors", "List, retry or discard");
    browser.find("a[href^='#failed/']").click();
    browser.await(".failed li:nth-child(3)", "sold out");
    await(tea.reserve("", -StockActor.ALL));
    confirm("Discard");
    browser.await(".failed li:last-child", "cart/2");
    confirm("Retry all");
    browser.await(".failed", "None");
    assertThat(await(tea.reserved())).isEqualTo(3);
  }

  @Test
  void anActorThatHangsIsShownAndAborted() {
    await(vertx.deployVerticle(Actors.of(HangingCartActor.class)));
    objects.actor(Cart.class, "42").abandon();
    browser.awaitHeading("cart/42 hangs");
    browser.find(".reasons a[href^='#object/']").click();
    browser.await(".panel .people", "abandon");
    browser.type(Keys.ESCAPE);
    confirm("Abort");
    browser.awaitHeading("Nothing is stuck");
  }

  @Test
  void whatAnotherObjectDropsIsTextAndIsNotTakenForDeadLetters() throws IOException {
    await(host.create("topic", "news", DictValue.of("history", 1)));
    await(objects.call("news", "drop_unread", true));
    await(objects.topic("news").subscribe("<img src=x>"));
    await(objects.call("news", "publish_many", List.of(1, 2, 3)));
    browser.awaitHeading("news has dropped something");
    assertThat(browser.texts(".losses tbody td")).contains("dropped unread messages", "2");
    assertThat(browser.text(".losses .remark")).contains("'<img src=x>' is too far behind");
    browser.assertAccessible("a loss");
  }

  @Test
  void theDashboardLabelsEveryKindOfFindingAsTopDoes() {
    List<Stuck> all = FindingSamples.all().toList();
    String json = Json.encode(all.stream().map(one -> Map.of("reason", one.reason().name().toLowerCase(Locale.ROOT),
        "kind", one.kind())).toList());
    assertThat(browser.run("return import('./reasons.js').then(({ findingOf }) => " + json
        + ".map(one => findingOf(one).label))")).isEqualTo(all.stream().map(one -> Finding.of(one).label()).toList());
  }

  @Test
  void aMissingClassIsNotTakenForAHostThatRefusesWrites() {
    await(objects.actor(Stock.class, "tea").reserve("", 1));
    await(vertx.undeploy(deployment));
    browser.awaitHeading("The host lacks the right class for some objects");
    assertThat(browser.text(".reasons")).contains("Classes", "of the type stock are unavailable", "no class")
        .doesNotContain("0 s");
  }
}
