package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Guestbook;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.Internal;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.SharedType;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The states of actors on the dashboard, in a real browser. */
@ReleaseTest
@Tag("lane:commands") @Tag("http")
class StatesPageIT {
  private static final String KEY = "the shared key of this test";
  private static final String MARKUP = "<img src=x>";

  @TempDir
  private static Path profile;
  @Closing
  private static Browser browser;
  @Closing
  private static Vertx vertx;
  private static Host host;
  private static SharedObjects objects;
  private static String address;

  @SharedType("bill")
  public interface Bill {
    Future<Integer> add(int count);

    Future<Void> note(String text);

    /** Leaves a reminder, a request and a task open. */
    Future<Void> collect();

    @Internal
    Future<Void> done();
  }

  public interface Bank {
    void charge();
  }

  /** JavaScript has no exact form for most of these. */
  public record Billed(int count, String note, long serial, double rate, BigDecimal total, Instant due,
      Map<String, Object> more) {
    Billed with(int newCount, String newNote) {
      return new Billed(newCount, newNote, serial, rate, total, due, more);
    }
  }

  public static class BillActor extends Actor<Billed> implements Bill {
    @Override
    protected Billed initial() {
      return new Billed(0, "", Long.MAX_VALUE, 1e21, new BigDecimal("12.50"),
          Instant.parse("2026-12-01T12:00:00.000001Z"), Map.of("$whole", 2.0));
    }

    @Override
    public Future<Integer> add(int count) {
      setState(state().with(state().count() + count, state().note()));
      return Future.succeededFuture(state().count());
    }

    @Override
    public Future<Void> note(String text) {
      setState(state().with(state().count(), text));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> collect() {
      remind(MARKUP, Duration.ofHours(2), Bill::done);
      request(ObjectCall.of("full", "put", key()), Object.class).then(Bill::done);
      task(Bank.class, Bank::charge).attempts(100);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> done() {
      return note("done");
    }
  }

  @BeforeAll
  static void signIn() {
    Browser.assumeInstalled();
    browser = Browser.start(profile);
    vertx = Vertx.vertx();
    host = await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())));
    await(vertx.deployVerticle(Actors.of(BillActor.class).withTasks(Bank.class, () -> {
      throw new IllegalStateException("the bank is down " + MARKUP);
    })));
    await(vertx.deployVerticle(Actors.of(Guestbook.GuestbookActor.class)));
    objects = await(SharedObjects.connect(vertx));
    address = "http://127.0.0.1:" + await(HttpEntrance.start(host,
        new HttpOptions(KEY.getBytes(StandardCharsets.UTF_8)).setAddress("127.0.0.1", 0))).port() + "/";
    browser.resize(1400, 900);
    browser.open(address);
    browser.find("input[name=key]").sendKeys(KEY, Keys.ENTER);
    browser.awaitHeading("Nothing is stuck");
  }

  private static Bill opened(String key) {
    Bill bill = objects.actor(Bill.class, key);
    await(bill.add(1));
    browser.open(address + "#object/bill%2F" + key);
    browser.await(".state dl", "count1");
    return bill;
  }

  private static void edit(String old, String next) {
    WebElement draft = browser.find(".draft");
    browser.run("arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event('input'))", draft,
        draft.getDomProperty("value").replace(old, next));
  }

  private static void press(String button, String shows, String text) {
    browser.button(button).click();
    browser.await(shows, text);
  }

  private static void assertFitsEverywhere(String what) throws IOException {
    assertThat(browser.has("img[src=x]")).isFalse();
    for (int width : List.of(390, 1400)) {
      browser.resize(width, 900);
      browser.prefer(width == 390 ? "dark" : "light");
      browser.assertAccessible(what);
      assertThat(browser.run("return [...document.querySelectorAll('html, section, dialog')]"
          + ".every(part => part.scrollWidth <= part.clientWidth)")).as("%s fits into %s", what, width).isEqualTo(true);
    }
  }

  @Test
  void aStateIsLiveAndIsTextBesideWhatItsActorWaitsFor() throws IOException {
    await(host.create("queue", "full", DictValue.of("maxsize", 1)));
    await(objects.call("full", "put", 0));
    Bill bill = opened("live");
    await(bill.note(MARKUP + "\u202e" + "x".repeat(90)));
    await(bill.collect());
    assertThat(browser.await(".state dl", MARKUP + "\\u202e")).contains("9223372036854775807", "total12.50");
    browser.await(".panel .reminders", MARKUP + "in 1 h 59 min");
    browser.await(".panel .requests", "full.put");
    browser.await(".panel .tasks", "the bank is down " + MARKUP);
    assertThat(browser.text(".messages")).contains("2 in its outbox");
    assertFitsEverywhere("state");
    browser.type(Keys.ESCAPE);
    assertThat(browser.await(".actors .tasks", "the bank is down " + MARKUP)).contains("bank", "failed attempt");
    assertFitsEverywhere("tasks");
    await(objects.drop("bill/live"));
    await(objects.drop("full"));
  }

  @Test
  void anEditShowsItsDifferenceAndLeavesAllElseAsItWas() throws IOException {
    Bill bill = opened("edited");
    Billed before = await(objects.state(bill, Billed.class)).state();
    press("Edit", ".draft", "");
    press("Review changes", ".state .alarm", "changed nothing");
    edit("\"count\": 1", "\"count\": many");
    press("Review changes", ".state .alarm", "not JSON");
    edit("many", "\"" + MARKUP + "\"");
    press("Review changes", ".question", "1 change");
    assertThat(browser.texts(".question del, .question ins")).containsExactly("1", '"' + MARKUP + '"');
    press("Save", ".question .alarm", "'count' takes a whole number");
    assertFitsEverywhere("difference");
    browser.type(Keys.ESCAPE);
    edit('"' + MARKUP + '"', "7");
    press("Review changes", ".question ins", "7");
    press("Save", ".state dl", "count7");
    assertThat(await(objects.state(bill, Billed.class)).state()).isEqualTo(before.with(7, ""));
  }

  @Test
  void anEditOfAStateThatHasChangedIsRefusedAndCanBeMoved() throws IOException {
    Bill bill = opened("stale");
    press("Edit", ".draft", "");
    edit("\"count\": 1", "\"count\": 5");
    press("Review changes", ".question ins", "5");
    await(bill.note("meanwhile"));
    press("Save", ".question .alarm", "changed meanwhile");
    browser.type(Keys.ESCAPE);
    browser.await(".changed", "has changed");
    assertFitsEverywhere("stale");
    browser.button("Move my changes to the new state").click();
    press("Review changes", ".question", "1 change");
    press("Save", ".state dl", "count5");
    assertThat(await(objects.state(bill, Billed.class)).state().note()).isEqualTo("meanwhile");

    press("Edit", ".draft", "");
    edit("meanwhile", "mine");
    await(bill.note("theirs"));
    browser.await(".changed", "has changed");
    press("Move my changes to the new state", "[role=alert]", "note has changed, too");
  }

  @Test
  void anOperationIsCalledAfterAQuestion() throws IOException {
    browser.open(address + "#object/bill%2Fnew");
    browser.await(".state", "no stored state");
    assertThat(browser.texts(".calling option")).contains("add").doesNotContain("done");
    browser.find(".calling select").sendKeys("add");
    browser.await(".parameters", "counta whole number");
    browser.find(".parameters input").sendKeys("41", Keys.ENTER);
    browser.await(".question", "Call add of bill/new?");
    press("Call", ".calling output", "Result: 41");
    browser.await(".state dl", "count41");
    browser.await(".messages", "None waits");
    assertFitsEverywhere("call");

    browser.find(".calling [type=checkbox]").click();
    browser.find(".calling > input").sendKeys("[1", Keys.ENTER);
    browser.await(".calling .alarm", "as JSON");
    browser.find(".calling > input").sendKeys("]", Keys.ENTER);
    browser.await(".question", "Call add of bill/new?");
    press("Call", ".calling output", "Result: 42");
  }

  @Test
  void listsShowWholeNamesAndAnyKeyOpens() throws IOException {
    String key = "whole/../100% of a conversation with the support of a mobile phone?&+";
    await(objects.actor(Bill.class, key).add(7));
    browser.open(address + "#find/bill%2Fwhole");
    browser.await(".found", "mobile");
    press("Search", ".search table", "mobile");
    assertFitsEverywhere("the lists");
    assertThat(browser.run("return [...document.querySelectorAll('td.main')]"
        + ".every(cell => cell.scrollWidth <= cell.clientWidth)")).as("no name is cut").isEqualTo(true);
    browser.find(".found a").click();
    browser.await(".state dl", "count7");
  }

  @Test
  void actorsAreFoundByConditionsPageByPage() throws IOException {
    await(Future.all(IntStream.range(100, 200).mapToObj(count -> objects.actor(Bill.class, "f" + count).add(count))
        .toList()));
    await(objects.actor(Bill.class, "f199").note(MARKUP + " and more"));
    browser.open(address + "#find/bill%2F");
    browser.await(".search", "");
    search("count>=140 and total=12.5", "50 matches, and perhaps more");
    press("Next matches", ".search header", "10 matches");
    assertFitsEverywhere("search");
    assertThat(browser.texts(".search th button")).contains("count↕", "due↕").noneMatch(name -> name.contains("more"));
    sortByCount("ascending", "bill/f140");
    sortByCount("descending", "bill/f199");
    assertThat(browser.text(".search header")).contains("50 matches, and more", "states read without an index");
    press("Next matches", ".search tbody tr:first-child", "bill/f149");
    assertFitsEverywhere("sorted");
    search("cont=1", "has no component 'cont'");
    search("note=\"" + MARKUP + " and more\"", "1 match");
    browser.find(".search td a").click();
    browser.await(".state dl", "count199");
  }

  @Test
  void aSearchSurvivesAPanelAndAReload() {
    await(Future.all(IntStream.range(1, 5).mapToObj(count -> objects.actor(Bill.class, "url" + count).add(count))
        .toList()));
    browser.open(address + "#find/bill%2Furl");
    browser.await(".search", "");
    String conditions = "count in [1, 3] and note!=\"a&b+#?%\"";
    search(conditions, "2 matches");
    sortByCount("ascending", "bill/url1");
    sortByCount("descending", "bill/url3");
    browser.find(".search td a").click();
    browser.await(".state dl", "count3");
    browser.type(Keys.ESCAPE);
    browser.await("body:not(:has(.state))", "");
    browser.reload();
    browser.await(".search th[aria-sort=descending]", "count");
    assertThat(browser.texts(".search td.main")).containsExactly("bill/url3", "bill/url1");
    assertThat(browser.run("return document.querySelector('.search input').value")).isEqualTo(conditions);
    browser.run("location.hash = '#find/bill%2Furl?where=count%3D2'");
    browser.await(".search tbody", "bill/url2");
  }

  private static void sortByCount(String direction, String first) {
    browser.find(".search th button").click();
    browser.await(".search th[aria-sort=" + direction + "] :focus", "count");
    browser.await(".search tbody tr:first-child", first);
  }

  private static void search(String conditions, String shown) {
    browser.find(".search input").sendKeys(Keys.chord(Keys.CONTROL, "a"), conditions, Keys.ENTER);
    browser.await(".search", shown);
  }

  @Test
  void entriesAreShownAPageAtATimeAsTextAndWithExactKeys() throws IOException {
    Guestbook book = objects.actor(Guestbook.class, "1");
    long first = Long.MAX_VALUE - 49;
    await(book.write(first, 50, MARKUP));
    await(book.sign(MARKUP + "\u202e&" + "x".repeat(90)));
    browser.open(address + "#object/guestbook%2F1");
    browser.await(".entries", "guests: 1 entry");
    press("lines: 50 entries", ".entries dl", MARKUP);
    awaitKeys(first, first + 19);
    browser.button("Next").click();
    awaitKeys(first + 20, first + 39);
    goTo("" + (first + 45));
    awaitKeys(first + 45, first + 49);
    assertThat(browser.find(".entries [disabled]").getText()).isEqualTo("Next");
    browser.button("Previous").click();
    awaitKeys(first + 25, first + 44);
    assertFitsEverywhere("entries");
    browser.button("Highest key first").click();
    awaitKeys(first + 49, first + 30);
    goTo("" + (first + 3));
    awaitKeys(first + 3, first);
    browser.button("Previous").click();
    awaitKeys(first + 23, first + 4);
    await(book.write(first + 5, 1, "changed"));
    browser.await(".entries dl", "changed");
    goTo("one");
    browser.await(".entries .alarm", "whole numbers");
    press("guests: 1 entry", ".entries dt", MARKUP + "\\u202e&");
    assertFitsEverywhere("keys");
    goTo("z");
    browser.await(".entries", "No entry comes after");
    press("Previous", ".entries dt", MARKUP);
  }

  private static void goTo(String key) {
    browser.find(".entries input").sendKeys(Keys.chord(Keys.CONTROL, "a"), key, Keys.ENTER);
  }

  private static void awaitKeys(long top, long bottom) {
    browser.await(".entries dt:first-of-type", "" + top);
    browser.await(".entries dt:last-of-type", "" + bottom);
  }

  @Test
  void aWorkerIsOneRowThatSaysWhatItOffers() throws IOException {
    String id = "the secret id of this worker";
    List<SharedObjects> threads = IntStream.range(0, 5).mapToObj(each -> await(SharedObjects.connect(vertx))).toList();
    await(host.create("pool", "cooks", DictValue.of()));
    await(threads.get(0).call("cooks", "attach", id, MARKUP, List.of("a", "b", "c", "d", "e", "f", "g", "h")));
    await(threads.get(1).call("cooks", "attach", id + ", too", MARKUP, List.of("a")));
    threads.forEach(thread -> thread.call("cooks", "take", id, List.of(), 1, null));
    browser.open(address);
    browser.await(".worker", MARKUP + " with 5 connections offers function a, ");
    assertThat(browser.text(".worker")).endsWith("function f, 2 more");
    assertThat(browser.texts("a[href^='#client/']")).as("it, the browser and this test").hasSize(3);
    assertFitsEverywhere("workers");
    await(threads.get(4).close());
    browser.await(".worker", "4 connections");
    await(objects.drop("cooks"));
    threads.subList(0, 4).forEach(thread -> await(thread.close()));
  }

  @Test
  void anEmptyQueueIsNotTakenForNone() {
    await(host.create("queue", "empty", DictValue.of()));
    browser.open(address);
    browser.await(".queues", "No queue has items");
  }
}
