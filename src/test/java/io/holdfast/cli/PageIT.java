package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.ObjectCall;
import io.holdfast.types.SharedLimiter;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** The page in a real browser, on a desk and on a phone, with a real host and Python programs that get stuck. */
@ReleaseTest
@ParameterizedClass(name = "{0} pixels")
@ValueSource(ints = {1400, 390})
@Tag("lane:commands") @Tag("http")
class PageIT {
  private static final String CALM = "Nothing is stuck";
  private static final int MOST_BYTES = 200_000;
  private static final int MOST_TABS = 60;

  @TempDir
  static Path directory;
  @Closing
  private static Browser browser;
  private static Path python;
  @Closing
  private static CommandRun host;
  private static JsonObject ready;
  @Parameter
  int width;
  private final List<CommandRun> clients = new ArrayList<>();
  private final List<String> queues = new ArrayList<>(List.of("invoices"));
  private final Vertx vertx = Vertx.vertx();
  private SharedObjects objects;

  @BeforeAll
  static void start() throws Exception {
    python = PythonScript.assumeNewest().program();
    Browser.assumeInstalled();
    for (String[] command : List.of(new String[] {"add", "ana", "--key-file", "ana.key"},
        new String[] {"allow", "ana", "", "reads"}, new String[] {"allow", "ana", "*", "reads"})) {
      assertThat(CommandRun.run(directory, Map.of(), List.of("users"), command).code()).isZero();
    }
    Files.writeString(directory.resolve("conf.json"), new JsonObject()
        .put("access", new JsonObject().put("users", "conf/users.json"))
        .put("quotas", List.of(Map.of("names", "shop/*", "items", 1, "bytes", 2_000_000_000)))
        .put("stuck", new JsonObject().put("deadlockMs", 1000).put("silentMs", 2000)).encode());
    host = CommandRun.fork(directory, Map.of(), "serve", "--in-memory", "--bridge", "127.0.0.1:0", "--http",
        "127.0.0.1:0", "--config", "conf.json", "--declare", "stock=lock", "--declare", "prices=lock", "--declare",
        "ledger=lock", "--declare", "invoices=queue");
    browser = Browser.start(directory.resolve("profile"));
    ready = host.awaitReady();
  }

  @BeforeEach
  void lookAtThePage() throws Exception {
    objects = await(SharedObjects.connect(vertx, ready.getString("bridge"),
        Files.readString(directory.resolve("data/authkey")).strip()));
    browser.resize(width, 900);
    browser.open(page());
    if (browser.has("form")) {
      signIn("", "data/authkey");
    }
    browser.awaitHeading(CALM);
    browser.console(); // forgets the answer that we had to sign in
  }

  @AfterEach
  void calmDown() throws Exception {
    clients.forEach(CommandRun::close);
    for (String queue : queues) {
      await(objects.call(queue, "clear"));
    }
    await(vertx.close());
  }

  private static String page() {
    return "http://" + ready.getString("http") + "/";
  }

  private static void signIn(String user, String keyFile) throws Exception {
    browser.find("input[name=user]").sendKeys(user);
    browser.find("input[name=key]").sendKeys(Files.readString(directory.resolve(keyFile)).strip(), Keys.ENTER);
    browser.await("[role=status] h1", "");
  }

  private CommandRun client(String name) throws Exception {
    CommandRun client = CommandRun.program(directory, Map.of("PYTHONUTF8", "1"),
        List.of(python.toString(), Path.of("src/test/python/named_client.py").toAbsolutePath().toString(),
            ready.getString("python"), "data/authkey", name));
    clients.add(client);
    return client;
  }

  private static void call(CommandRun client, String line) throws Exception {
    client.type(line);
    client.awaitLine(line + " done");
  }

  /** @return web-1, which waits for prices until web-2 loses it */
  private CommandRun deadlock() throws Exception {
    CommandRun one = client("web-1");
    CommandRun two = client("web-2");
    call(one, "stock acquire");
    call(two, "prices acquire");
    one.type("prices acquire");
    two.type("stock acquire");
    assertThat(browser.awaitHeading("deadlock")).contains("web-1").contains("web-2");
    assertThat(browser.text(".reasons")).contains("web-1 holds stock and waits for prices");
    return one;
  }

  @Test
  void twoClicksEndADeadlock() throws Exception {
    CommandRun one = deadlock();
    browser.button("End web-2").click();
    assertThat(browser.text(".question")).contains("End the session of web-2?", "It loses prices, and web-1 is next.",
        "Its call that waits for stock fails.");
    browser.button("End web-2").click();
    one.awaitLine("prices acquire done", 5);
    browser.awaitHeading(CALM);
  }

  @Test
  void clientsOfOneNameHaveDifferentButtons() throws Exception {
    CommandRun one = client("web");
    CommandRun two = client("web");
    call(one, "stock acquire");
    call(two, "prices acquire");
    one.type("prices acquire");
    two.type("stock acquire");
    browser.awaitHeading("deadlock");
    List<String> buttons = browser.texts(".reasons button");
    assertThat(buttons).hasSize(2).doesNotHaveDuplicates();
    Ended top = CommandRun.run(directory, Map.of(), "top", "--once", "--at", ready.getString("bridge"));
    for (String button : buttons) {
      String name = button.substring("End".length()).strip();
      assertThat(browser.text(".reasons")).contains(name + " holds");
      assertThat(top.out()).anyMatch(row -> row.contains(" lock ") && row.stripTrailing().endsWith(name));
    }
  }

  @Test
  void theKeyboardEndsADeadlock() throws Exception {
    CommandRun one = deadlock();
    for (int tabs = 0; !browser.focused().equals("End web-2"); tabs++) {
      assertThat(tabs).isLessThan(MOST_TABS);
      browser.type(Keys.TAB);
    }
    browser.type(Keys.ENTER);
    browser.await(".question", "End the session of web-2?");
    assertThat(browser.focused()).isEqualTo("Cancel");
    browser.type(Keys.TAB, Keys.ENTER);
    one.awaitLine("prices acquire done", 5);
    browser.awaitHeading(CALM);
  }

  @Test
  void aSilentHolderIsNamedWithThoseWhoWait() throws Exception {
    CommandRun holder = client("nightly-report");
    List<CommandRun> waiting = List.of(client("web-1"), client("web-2"), client("web-3"));
    call(holder, "ledger acquire");
    call(holder, "repeat invoices qsize");
    holder.signal("STOP");
    for (int i = 1; i <= 3; i++) {
      waiting.get(i - 1).type("ledger acquire");
      browser.await(".hold .waiter:nth-child(" + i + ")", "web-" + i);
    }
    browser.awaitHeading("nightly-report holds ledger and is silent");
    assertThat(browser.text(".reasons")).containsPattern("nightly-report is python at 127\\.0\\.0\\.1:\\d+");
    browser.find(".hold").click();
    browser.await(".panel ol.people", "web-3");
    assertThat(browser.texts(".panel ol.people a")).containsExactly("web-1", "web-2", "web-3");
    browser.type(Keys.ESCAPE);
    holder.signal("CONT");
    browser.awaitHeading(CALM);
  }

  @Test
  void aQueueThatNobodyTakesFromIsNamedAndDrawn() throws Exception {
    CommandRun worker = client("billing-2");
    worker.type("repeat invoices get");
    call(client("shop"), "repeat invoices put 1");
    worker.awaitLine("repeat invoices get done");
    worker.kill();
    browser.awaitHeading("Nobody takes items from invoices");
    assertThat(browser.text(".reasons")).contains("billing-2");
    browser.await(".queue.stuck .trend:has(.line)", "");
    until("a line that ends above its lowest point", PageIT::theLineRises);
  }

  /** It may begin with the items of an earlier test. Heights count from the top. */
  private static boolean theLineRises() {
    String line = (String) browser.run("return document.querySelector('.queue.stuck .line').getAttribute('d')");
    List<Double> heights = Stream.of(line.split("L")).map(point -> Double.valueOf(point.split(" ")[1])).toList();
    return heights.get(heights.size() - 1) < Collections.max(heights);
  }

  @Test
  void aQueueWithDeadLettersOnlyShowsHowManyThereAre() throws Exception {
    try {
      await(objects.queue("letters").size());
      for (int i = 0; i < 2; i++) {
        await(objects.call("letters", "put", "poison"));
        await(objects.call("letters", "set_aside"));
      }
      browser.await("a.queue[href='#object/letters'] .note", "2 dead letters");
      assertThat(browser.text("a.queue[href='#object/letters'] .depth")).isEqualTo("0");
    } finally {
      await(objects.call("letters", "drop")); // clearing a queue keeps its dead letters, which are shown as stuck
    }
  }

  @Test
  void aQueueIsPausedAndResumed() throws Exception {
    await(objects.queue("paints").size());
    try {
      browser.run("location.hash = '#object/paints'");
      for (boolean paused : List.of(true, false)) {
        confirm(".panel .foot .act", paused ? "Pause" : "Resume");
        browser.await(".notice", paused ? "paints is paused" : "paints goes on");
        assertThat(await(objects.describe("paints")).get("paused")).isEqualTo(Value.of(paused));
        if (paused) {
          browser.await("a.queue[href='#object/paints'] .note", "paused");
        }
      }
    } finally {
      await(objects.drop("paints"));
    }
  }

  @Test
  void aJobOfAScheduleIsPausedAndResumed() throws Exception {
    String job = "<b>remind</b>";
    await(objects.schedule("later").after(job, 7_230_000, ObjectCall.of("invoices", "put", "ann")));
    try {
      browser.run("location.hash = '#object/later'");
      for (boolean paused : List.of(true, false)) {
        confirm(".jobs .act", paused ? "Pause" : "Resume");
        browser.await(".jobs small", paused ? "paused" : "runs in");
        assertThat(await(objects.schedule("later").job(job)).paused()).isEqualTo(paused);
      }
      assertThat(browser.text(".jobs")).contains(job);
      browser.assertAccessible("the jobs of a schedule");
    } finally {
      await(objects.drop("later"));
    }
  }

  private void confirm(String button, String verb) {
    browser.await(button, verb);
    browser.find(button).click();
    browser.await(".question .yes", verb);
    browser.find(".question .yes").click();
  }

  @Test
  void aScheduleShowsItsNextJobAndALimiterWhoWaits() throws Exception {
    await(objects.schedule("plans").after("remind ann", 7_230_000, ObjectCall.of("invoices", "put", "ann")));
    SharedLimiter mails = objects.limiter("mails", 1, 7_230_000);
    await(mails.acquire());
    mails.acquire();
    try {
      browser.await(".hold[href='#object/plans']", "remind ann");
      browser.await(".hold[href='#object/mails']", "all callers");
      browser.await(".hold[href='#object/mails'] .waiter", "");
    } finally {
      await(objects.drop("plans"));
      await(objects.drop("mails"));
    }
  }

  @Test
  void aQuotaThatIsUsedUpStandsOut() throws Exception {
    await(objects.list("shop/orders", String.class).append("one"));
    try {
      browser.await(".quotas .alarm", "1");
      assertThat(browser.text(".quotas tbody")).contains("names shop/*", "of 2G");
    } finally {
      await(objects.drop("shop/orders"));
    }
  }

  @Test
  void aLostConnectionIsReportedAndMadeAgain() throws Exception {
    host.signal("STOP");
    try {
      browser.await(".trouble", "The connection to the host is lost");
      assertThat(browser.has(".nodes li.stuck")).as("the dot of the host").isTrue();
      assertThat(browser.has(".nodes li.calm")).isFalse();
    } finally {
      host.signal("CONT");
    }
    browser.await("main:not(.old) h1", CALM);
  }

  @Test
  void whoMayOnlyLookSeesWhy() throws Exception {
    browser.button("Sign out").click();
    browser.await("form", "Sign in");
    assertThat(browser.texts("h1, h2, button")).containsExactly("Holdfast", "Sign in");
    signIn("ana", "ana.key");
    deadlock();
    assertThat(browser.button("End web-2").isEnabled()).isFalse();
    assertThat(browser.text(".missing")).contains("end_session");
    browser.find(".which a").click();
    assertThat(browser.await(".panel .foot", "need a permission")).contains("end_session").contains("drop");
    browser.type(Keys.ESCAPE);
    browser.button("Sign out").click();
    browser.await("form", "Sign in");
  }

  @Test
  void hostileNamesAreText() throws Exception {
    String script = "<img src=x onerror=alert(1)>";
    String arabic = "\u0645\u0633\u062a\u0648\u062f\u0639 \u0627\u0644\u0637\u0644\u0628\u0627\u062a";
    List<String> names = List.of(script, "x".repeat(255), arabic);
    for (String name : names) {
      client(name).type("invoices qsize");
    }
    for (String name : names) {
      await(objects.lock(name).acquire());
      await(objects.queue(name.substring(1), Integer.class).put(1));
      queues.add(name.substring(1));
    }
    for (CommandRun client : clients) {
      client.awaitLine("invoices qsize done");
    }
    browser.await(".hold:nth-of-type(3)", "");
    assertThat(browser.texts(".hold .what > .name")).contains(script, arabic);
    assertThat(browser.run("return document.documentElement.scrollWidth - document.documentElement.clientWidth"))
        .as("pixels that do not fit into %s", width).isEqualTo(0L);
    assertThat(browser.has("img[src=x]")).isFalse();
    assertThat(browser.console()).isEmpty();
  }

  @Test
  void thePageIsSmallOfflineAndAccessible() throws Exception {
    assertThat((List<?>) browser.run("return performance.getEntriesByType('resource').map(entry => entry.name)"))
        .hasSizeGreaterThan(10).allMatch(name -> name.toString().startsWith(page()));
    assertThat((Long) browser.run("""
        return performance.getEntries().reduce((sum, entry) => sum + (entry.decodedBodySize ?? 0), 0)"""))
        .isBetween(20_000L, (long) MOST_BYTES);
    deadlock();
    for (String colors : List.of("light", "dark")) {
      browser.prefer(colors);
      browser.assertAccessible(colors + ", " + width + " pixels");
    }
    browser.find(".which a").click();
    browser.await(".panel .foot", "Drop");
    browser.assertAccessible("an object");
    browser.type(Keys.ESCAPE);
    browser.button("End web-2").click();
    browser.assertAccessible("a question");
    browser.type(Keys.ESCAPE);
  }
}
