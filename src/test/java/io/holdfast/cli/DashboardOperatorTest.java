package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Shop.Cart;
import io.holdfast.actor.Shop.CartActor;
import io.holdfast.actor.Shop.HangingCartActor;
import io.holdfast.actor.Shop.Stock;
import io.holdfast.actor.Shop.StockActor;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.Operation;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.types.DeadLetter;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** What an operator does on the dashboard, in a real browser, while the objects change. */
@ReleaseTest
@Tag("lane:commands") @Tag("http")
class DashboardOperatorTest {
  private static final String KEY = "the shared key of this test";
  private static final String ANAS_KEY = "the-key-that-only-ana-has";
  private static final String MARKUP = "<img src=x>";

  @TempDir
  private static Path profile;
  @Closing
  private static Browser browser;
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final Users users = new Users(UsersFile.EMPTY);
  private Host host;
  private SharedObjects objects;
  private HttpEntrance entrance;
  private HttpServer server;
  private int port;

  public static class Account {
    public enum Plan { FREE, PAID_YEARLY }

    private Plan plan = Plan.FREE;
    private String note = "";

    public void choose(Plan chosen) {
      plan = chosen;
    }

    public void chooseLast(List<Plan> chosen) {
      plan = chosen.getLast();
    }

    public void note(String text) {
      note = text;
    }

    @Operation(value = "Returns true if it pays.", reads = true)
    public boolean pays() {
      return plan != Plan.FREE && !note.isEmpty();
    }
  }

  @BeforeAll
  static void startBrowser() {
    Browser.assumeInstalled();
    browser = Browser.start(profile);
  }

  @BeforeEach
  void serve() {
    host = await(Host.start(vertx, new HostOptions().setJournal(new MemoryJournal())
        .setStuck(new Thresholds(1_000, 2_000))));
    await(vertx.deployVerticle(SharedVerticle.perKey("account", Account.class, key -> new Account())));
    await(vertx.deployVerticle(SharedVerticle.durable("main", Account.class, Account::new)));
    objects = await(SharedObjects.connect(vertx));
    entrance = mounted(KEY);
    listen();
    signIn("", KEY);
  }

  private HttpEntrance mounted(String key) {
    return HttpEntrance.mounted(host, new HttpOptions(key.getBytes(StandardCharsets.UTF_8)).setUsers(users));
  }

  private void listen() {
    server = await(vertx.createHttpServer().requestHandler(entrance.router()).listen(port, "127.0.0.1"));
    port = server.actualPort();
  }

  private void signIn(String user, String key) {
    browser.resize(1400, 900);
    browser.open("http://127.0.0.1:" + port + "/");
    browser.find("input[name=user]").sendKeys(user);
    browser.find("input[name=key]").sendKeys(key, Keys.ENTER);
    browser.await(".top", "Sign out");
  }

  private void signInAsReader() {
    permit("reads");
    browser.button("Sign out").click();
    browser.await("form", "Sign in");
    signIn("ana", ANAS_KEY);
  }

  private void permit(String... operations) {
    users.replace(UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(ANAS_KEY), Optional.empty(),
        List.of(new Permission(List.of(new NamePattern(""), new NamePattern("*")), List.of(), List.of(operations))),
        List.of(), List.of())));
  }

  private static void show(String address) {
    browser.run("location.hash = arguments[0]", address);
  }

  private static void search(String text) {
    browser.find(".top input").sendKeys(Keys.chord(Keys.CONTROL, "a"), text);
  }

  private static void press(String button, String question) {
    browser.await(button, "");
    browser.find(button).click();
    browser.await(".question", question);
  }

  private static void confirm() {
    browser.find(".question .yes").click();
    browser.awaitNo(".question");
  }

  private void note(String key, String text) {
    await(objects.call(ActorNames.of("account", key), "note", text));
  }

  private SharedQueue<String> queueWithDead(List<String> items) {
    SharedQueue<String> queue = objects.queue("mails", String.class);
    for (String item : items) {
      await(queue.put(item));
      await(queue.lease().compose(job -> queue.fail(job.id(), "no address " + MARKUP, false, 0)));
    }
    return queue;
  }

  private static List<String> mails(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(n -> "mail " + n).toList();
  }

  private static String ofLetter(int row, int button) {
    return ".dead-letters li:nth-child(" + row + ") span > .act:nth-child(" + button + ")";
  }

  @Test
  void eachDeadLetterIsShownAndRetriedOrDiscardedAlone() throws IOException {
    SharedQueue<String> queue = queueWithDead(mails(3));
    show("#object/mails");
    assertThat(browser.await(".dead-letters", "mail 3")).contains("mail 1", "no address " + MARKUP);
    assertThat(browser.has("img[src=x]")).isFalse();
    browser.assertAccessible("dead letters");
    browser.picture("dead-letters");

    press(ofLetter(2, 1), "mail 2");
    await(queue.takeDeadLetter());
    browser.await(".dead-letters li", "mail 2");
    confirm();
    assertThat(await(queue.peekMany(9))).containsExactly("mail 2");
    browser.await(".dead-letters li", "mail 3");
    press(ofLetter(1, 2), "mail 3");
    confirm();
    browser.awaitNo(".dead-letters");
    assertThat(await(queue.size())).isEqualTo(1);
  }

  @Test
  void aDeadLetterOfALaterQueueOfTheSameNameIsNotHit() {
    queueWithDead(List.of("old"));
    show("#object/mails");
    press(ofLetter(1, 2), "old");
    await(objects.drop("mails"));
    SharedQueue<String> later = queueWithDead(List.of("new"));
    browser.await(".dead-letters", "new");
    browser.find(".question .yes").click();
    browser.await(".question .alarm", "earlier object");
    assertThat(await(later.deadLetters(1, 9))).map(DeadLetter::item).containsExactly("new");
  }

  @Test
  void deadLettersHavePagesThatFitIntoAnAnswer() {
    SharedQueue<String> queue = queueWithDead(mails(25));
    show("#object/mails");
    browser.await(".dead-letters li:last-child", "mail 20");
    browser.button("Next").click();
    browser.await(".dead-letters li:first-child", "mail 21");
    assertThat(browser.button("Next").isEnabled()).isFalse();
    await(queue.clearDeadLetters());
    browser.awaitNo(".dead-letters");
    queueWithDead(mails(6).stream().map(mail -> mail + "x".repeat(800_000)).toList());
    browser.await(".dead-letters li:first-child", "mail 1x");
    browser.button("Next").click();
    browser.await(".dead-letters li:first-child", "mail 2x");
  }

  @Test
  void aQueueHasOneSize() {
    queueWithDead(mails(3));
    browser.await(".objects", "0 items");
    browser.await(".queue .note", "3 dead letters");
    assertThat(browser.text(".queue .depth")).isEqualTo("0");
    show("#object/mails");
    browser.await(".hosting", "size0 items");
    assertThat(browser.texts(".panel dt")).containsOnlyOnce("size");
  }

  @Test
  void everyViewRecoversWhenTheHostIsBackAndOnlyA401SignsOut() {
    note("before", "new");
    browser.await(".actors tbody td.number", "1");
    whileAway(() -> note("back 1", "new"));
    browser.await(".actors tbody td.number", "2");
    search("account/b");
    browser.await(".found", "back 1");
    show("#object/later");
    browser.await(".panel [role]", ""); // as just after a start, when the application has not deployed it yet
    whileAway(() -> {
      note("back 2", "new");
      await(objects.dict("later", String.class, Object.class).set("made", "meanwhile"));
    });
    browser.await(".found", "back 2");
    browser.await(".contents", "meanwhile");
    await(server.close());
    entrance = mounted("another key, which makes all cookies void");
    listen();
    browser.await(".sign-in", "no longer signed in");
  }

  private void whileAway(Runnable change) {
    await(server.close());
    browser.await(".trouble", "lost");
    change.run();
    listen();
    browser.awaitNo(".trouble");
    assertThat(browser.has(".sign-in")).isFalse();
  }

  @Test
  void keysAreFoundAndShownAsTheyWereWritten() {
    List<String> keys = List.of("o'hara", "100% cotton", "50%25 \"*\\", "a\u3000b");
    keys.forEach(key -> note(key, "of " + key.charAt(0)));
    await(objects.dict("sale/50%25", String.class, Object.class).set("a", 1));
    for (String key : keys) {
      for (String text : List.of("account/" + key, key)) {
        search(text);
        until("only " + key, () -> List.of("account/" + key).equals(
            browser.run("return [...document.querySelectorAll('.found a')].map(link => link.textContent)")));
      }
      show("#object/account/" + key.replace("%25", "%2525"));
      browser.await(".state dl", "of " + key.charAt(0));
      browser.await(".panel h2", "account/" + key);
      browser.type(Keys.ESCAPE);
      browser.awaitNo(".panel");
    }
    search("sale");
    browser.await(".found a", "sale/50%25");
    search("account/o'");
    browser.await(".search", "");
    browser.button("Search").click();
    browser.await(".search td.main", "account/o'hara");
    browser.find(".search td a").click();
    browser.await(".state dl", "of o");
  }

  @Test
  void theDashboardEscapesKeysAsTheHostDoes() {
    List<Integer> escaped = IntStream.range(0, 0xF0000).filter(c -> Character.getType(c) != Character.SURROGATE
        && ActorNames.of("a", Character.toString(c)).contains("%")).boxed().toList();
    assertThat(browser.run("""
        return import('./keys.js').then(({ escaped }) => [...Array(0xF0000).keys()]
            .map(c => escaped(String.fromCodePoint(c))).filter(text => text.includes('%')))"""))
        .isEqualTo(escaped.stream().map(c -> ActorNames.of("a", Character.toString(c)).substring(2)).toList());
  }

  private void failMessageOf(String cart) {
    await(vertx.deployVerticle(Actors.of(CartActor.class, StockActor.class)));
    await(objects.actor(Stock.class, "100% tea").reserve("", StockActor.ALL));
    await(objects.actor(Cart.class, cart).add("100% tea", 1));
  }

  @Test
  void aSentenceHasKeysAsTheyWereWrittenAndSaysFailedOnce() {
    failMessageOf("o'hara");
    assertThat(browser.await(".reasons", "sold out")).doesNotContain("Failed:")
        .contains("'cart/o'hara' has called stock/100% tea.reserve");
    show("#failed/cart%2F");
    assertThat(browser.await(".failed small.alarm", "sold out")).doesNotContain("Failed:");
    assertThat(browser.text("body")).doesNotContain("%27", "%25");
  }

  @Test
  void thePageOfAnObjectFollowsItsDrop() {
    await(objects.call("main", "note", "old note"));
    show("#object/main");
    browser.await(".contents", "old note");
    await(objects.call("main", "note", "old note, too"));
    browser.await(".panel .events", "too");
    press(".foot .act:last-child", "Drop main?");
    confirm();
    browser.await(".contents", "note\"\"");
    assertThat(browser.text(".panel")).doesNotContain("old note");
    assertThat(browser.has(".panel .alarm")).isFalse();

    await(objects.dict("prices", String.class, Object.class).set("tea", "old price"));
    show("#object/prices");
    browser.await(".contents", "old price");
    press(".foot .act:last-child", "Drop prices?");
    confirm();
    assertThat(browser.await(".panel", "No object has this name")).doesNotContain("old price", "Drop");
    await(objects.list("prices", String.class).append("new price"));
    browser.await(".contents", "new price");
  }

  @Test
  void theResultsOfASearchFollowTheKeys() {
    note("ann", "new");
    show("#find/account%2F?where=");
    browser.await(".search tbody", "ann");
    browser.await(".found", "ann");
    note("bob", "new");
    browser.await(".found", "bob");
    browser.await(".search tbody", "bob");
    browser.find(".found a").click();
    browser.await(".foot", "Drop");
    press(".foot .act:last-child", "Drop account/ann?");
    confirm();
    browser.await(".state", "no stored state");
    browser.await(".found tbody tr", "bob");
    browser.await(".search tbody tr", "bob");
    assertThat(browser.has(".panel .alarm")).isFalse();
  }

  @Test
  void thousandsOfKeysHavePagesAndAreFoundWithoutTheirType() {
    await(Future.all(IntStream.range(1_000, 3_000).mapToObj(key -> objects.call("account/" + key, "note", "new"))
        .toList()));
    for (int type = 10; type < 24; type++) { // more than an overview has
      await(vertx.deployVerticle(SharedVerticle.perKey("type" + type, Account.class, key -> new Account())));
      await(objects.call("type" + type + "/2999", "note", "new"));
    }
    search("account/");
    browser.await(".found tbody tr:last-child", "account/1049");
    browser.button("Next").click();
    browser.await(".found tbody tr:first-child", "account/1050");
    browser.button("Previous").click();
    browser.await(".found tbody tr:first-child", "account/1000");
    search("29");
    browser.await(".found tbody tr:last-child", "account/2949");
    browser.button("Next").click();
    browser.await(".found tbody tr:last-child", "account/2999");
    browser.button("Next").click();
    browser.await(".found tbody tr:nth-child(14)", "type23/2999");
    assertThat(browser.button("Next").isEnabled()).isFalse();
  }

  private static void assertForbidden(String button, String permission) {
    browser.await("button:disabled[title='You need the permission " + permission + ".']", button);
    assertThat(browser.button(button).isEnabled()).as(button).isFalse();
    assertThat(browser.texts(".missing")).anyMatch(reason -> reason.contains(permission));
  }

  @Test
  void aReaderIsToldWhatIsForbiddenBeforeAnyQuestion() {
    failMessageOf("1");
    note("ann", "new");
    queueWithDead(mails(1));
    signInAsReader();
    show("#failed/cart%2F");
    assertForbidden("Retry", "retry_messages");
    assertForbidden("Discard", "discard_messages");
    assertThat(browser.texts(".panel .act:enabled")).containsExactly("✕");
    show("#object/mails");
    assertForbidden("Retry", "requeue_dead_letter");
    assertForbidden("Discard", "take_dead_letter");
    assertThat(browser.texts(".panel .act:enabled")).containsExactly("✕");
    show("#object/account%2Fann");
    assertForbidden("Edit", "mend_state");
    assertForbidden("Drop", "drop");
    assertThat(browser.texts(".calling option:disabled")).contains("note (needs the permission note)");

    permit("reads", "mend_state");
    browser.await(".state .acts .act:enabled", "Edit");
    await(vertx.deployVerticle(Actors.of(HangingCartActor.class)));
    objects.actor(Cart.class, "42").abandon();
    show("#");
    assertForbidden("Abort", "abort_operation");
  }

  @Test
  void theDashboardsOwnReadsAreNotCallsOfTheObject() {
    await(objects.dict("prices", String.class, Object.class).set("tea", "green"));
    queueWithDead(mails(1));
    List<String> names = List.of("main", "prices", "mails");
    List<Optional<Long>> before = callsOf(names);
    for (String name : names) {
      show("#object/" + name);
      browser.await(".panel", name.equals("main") ? "pays()" : name.equals("prices") ? "green" : "mail 1");
      assertThat(callsOf(names)).isEqualTo(before);
    }
  }

  private List<Optional<Long>> callsOf(List<String> names) {
    return await(host.summaries(names)).stream().map(summary -> summary.calls()).toList();
  }

  @Test
  void aLongFieldCanBeReadToItsEnd() {
    String text = "x".repeat(1_030_000) + " the end";
    await(objects.call("main", "note", text));
    note("ann", text.substring(1_025_000));
    for (String name : List.of("main", "account%2Fann")) {
      show("#object/" + name);
      browser.await(".panel h2", name.substring(0, 4));
      assertThat(browser.await(".panel dd:has(.more)", "Show all")).doesNotContain("the end");
      browser.find(".panel .more").click();
      browser.await(".panel dd:has(.more)", "the end");
    }
  }

  @Test
  void aSizeHasOneUnit() {
    await(objects.call("main", "note", "x".repeat(1_030_000)));
    assertThat(browser.await(".objects", "iB")).contains("1 MiB");
  }

  @Test
  void theFormTakesAnEnumAsTheFieldsSpellIt() {
    show("#object/main");
    call("choose", "PAID_YEARLY");
    browser.await(".contents dl", "PAID_YEARLY");
    call("choose_last", "[\"FREE\"]");
    browser.await(".contents dl", "FREE");
    show("#object/account%2Fann");
    browser.await(".state", "no stored state");
    call("choose", "[\"PAID_YEARLY\"]");
    browser.await(".state dl", "PAID_YEARLY");
  }

  private static void call(String operation, String word) {
    browser.choose(".calling select", operation);
    WebElement field = browser.find(".calling input:not([type=checkbox])");
    field.click();
    field.sendKeys(Keys.chord(Keys.CONTROL, "a"), word, Keys.ENTER);
    browser.await(".question", "Call " + operation + " of");
    confirm();
  }

  @Test
  void keysAreNotCalledActors() {
    note("ann", "new");
    browser.await(".actors h2", "Actors and keys");
    show("#find/account%2F?where=");
    assertThat(browser.await(".search", "1 match")).doesNotContainIgnoringCase("actor");
  }
}
