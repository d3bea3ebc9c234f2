package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.access.UserEntry;
import io.holdfast.access.UserKey;
import io.holdfast.access.Users;
import io.holdfast.access.UsersFile;
import io.holdfast.actor.Actors;
import io.holdfast.cli.LargeDurableObjectTest.Archive;
import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.SharedVerticle;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.http.Program;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.kit.Closing;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Operation;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** Dicts, lists and plain objects on the dashboard. */
@Tag("lane:commands") @Tag("http")
class DashboardObjectsTest {
  private static final String KEY = "the shared key of this test";
  private static final String ANAS_KEY = "the-key-that-only-ana-has";

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private int port;

  @StateVersion(1)
  public static class Till implements StateForm<Till.Takings> {
    public record Takings(BigDecimal total) {
    }

    private BigDecimal total = BigDecimal.ZERO;

    public void add(BigDecimal amount) {
      total = total.add(amount);
    }

    /** It looks like a getter, so the dashboard must not go by names. */
    public BigDecimal getAll() {
      BigDecimal all = total;
      total = BigDecimal.ZERO;
      return all;
    }

    public String describe() {
      return "emptied of " + getAll();
    }

    @Operation(value = "Returns true if it has no money.", reads = true)
    public boolean isEmpty() {
      return total.signum() == 0;
    }

    @Override
    public Takings state() {
      return new Takings(total);
    }

    @Override
    public void restore(Takings state) {
      total = state.total();
    }
  }

  public static class Yard {
    static final class Crate {
      private int kilos = 2;
    }

    private final List<Runnable> listeners = new ArrayList<>();
    private final Map<Integer, Object> byNumber = new TreeMap<>();
    private final Map<String, String> byText = new TreeMap<>();
    private Object heaviest;
    private final AtomicInteger visits = new AtomicInteger();

    public void visit(Runnable listener) {
      listeners.add(listener);
      heaviest = byNumber.computeIfAbsent(7, first -> new Crate());
      byText.put("@class", "not a class");
      visits.incrementAndGet();
    }

    void removeListener(Runnable listener) {
      listeners.remove(listener);
    }
  }

  interface Visits {
    Future<Void> visit(Runnable listener);
  }

  @BeforeEach
  void serve() {
    Host host = await(Host.start(vertx,
        new HostOptions().setJournal(new MemoryJournal())
            .addType(ObjectType.ofPlainClass("till", Till.class, Set.of()))));
    await(vertx.deployVerticle(Actors.of(LiteralsTest.KeeperActor.class)));
    for (String type : List.of("dict", "list", "set", "namespace", "value", "counter", "till")) {
      await(host.create(type, type, DictValue.of()));
    }
    await(host.create("array", "array", DictValue.of("typecode", "i")));
    await(host.deployPlain("numbers", new ArrayList<>(List.of(1L, 5L, 0L))));
    await(host.deployPlain("sorted", new TreeMap<>()));
    SharedObjects objects = await(SharedObjects.connect(vertx));
    for (int n = 0; n < 45; n++) {
      Value price = JavaValues.toValue(new BigDecimal(n + ".50"));
      await(objects.call("dict", "set", "k" + n, price));
      await(objects.call("namespace", "set", "k" + n, price));
      await(objects.call("sorted", "put", n, price));
      await(objects.call("list", "append", n));
      await(objects.call("array", "append", n));
      await(objects.call("set", "add", n));
      await(objects.list("list/" + n % 10).length());
    }
    for (int n = 0; n < 250; n++) {
      await(objects.call("keeper/" + n, "keep", n));
    }
    Users users = new Users(UsersFile.EMPTY.with(new UserEntry("ana", new UserKey(ANAS_KEY), Optional.empty(),
        List.of(permission("", "overview"), permission("dict", "length"), permission("till", "reads")), List.of(),
        List.of())));
    port = await(HttpEntrance.start(host,
        new HttpOptions(KEY.getBytes(StandardCharsets.UTF_8)).setUsers(users).setAddress("127.0.0.1", 0))).port();
  }

  private static Permission permission(String object, String operation) {
    return new Permission(List.of(new NamePattern(object)), List.of(), List.of(operation, "find"));
  }

  private String address() {
    return "http://127.0.0.1:" + port + "/";
  }

  @Test
  void itReadsAllPagesWithOperationsThatOnlyRead() throws Exception {
    try (Program program = new Program(vertx, port)) {
      String cookie = program.prove(KEY, new JsonObject()).headers().get("set-cookie").split(";")[0];
      NodeProgram.run("src/test/node/dashboard_objects.mjs", address(), cookie);
    }
  }

  @Test
  void itShowsTheFieldsOfAClassAsItsAuthorKnowsThem() throws Exception {
    await(vertx.deployVerticle(SharedVerticle.durable("yard", Yard.class, Yard::new)
        .listenerRemoval(Yard.class, "removeListener")));
    await(await(SharedObjects.connect(vertx)).existing(Visits.class, "yard").visit(() -> { }));
    try (Program program = new Program(vertx, port)) {
      String cookie = program.prove(KEY, new JsonObject()).headers().get("set-cookie").split(";")[0];
      NodeProgram.run("src/test/node/dashboard_fields.mjs", address(), cookie);
    }
  }

  @Test
  void everyCountAgreesWithItsNoun() throws Exception {
    NodeProgram.run("src/test/node/dashboard_words.mjs");
  }

  @Test
  void aDraftThatMovesToANewerStateOverwritesNoOtherChange() throws Exception {
    NodeProgram.run("src/test/node/dashboard_drafts.mjs");
  }

  @ReleaseTest
  @Test
  void aPersonTurnsPagesAndMakesCalls(@TempDir Path profile) throws IOException {
    Browser.assumeInstalled();
    try (Browser browser = Browser.start(profile)) {
      signIn(browser, "", KEY);
      browser.assertAccessible("the list of objects");
      browser.find(".objects a[href='#object/dict']").click();
      browser.await(".contents", "19.50");
      browser.button("Next").click();
      browser.await(".contents", "39.50");
      call(browser, "set", "k21", "<img src=x>");
      browser.await(".contents", "<img src=x>");
      browser.assertAccessible("a dict");

      browser.open(address() + "#object/till");
      call(browser, "add", "19.90");
      browser.await(".contents", "19.90");

      browser.open(address() + "#object/numbers");
      browser.await(".left-out", "for_each");
      call(browser, "remove(Object)", "1");
      browser.await(".calling output", "Result: true");
      browser.assertAccessible("an ArrayList");
    }
  }

  @ReleaseTest
  @Test
  void aUserSeesOnlyWhatTheyMayRead(@TempDir Path profile) {
    Browser.assumeInstalled();
    try (Browser browser = Browser.start(profile)) {
      signIn(browser, "ana", ANAS_KEY);
      assertThat(browser.texts(".objects a")).containsExactly("dict", "till");
      browser.open(address() + "#object/dict");
      browser.await(".contents", "you need the permission range");
      browser.open(address() + "#object/till");
      browser.await(".contents", "total");
      browser.await(".panel", "durability");
      assertThat(browser.texts(".calling option:enabled")).contains("is_empty").doesNotContain("add", "get_all");
    }
  }

  @ReleaseTest
  @Test
  void aDurableObjectShowsItsSizeAndIsNamedWhenNearlyFull(@TempDir Path profile) {
    Browser.assumeInstalled();
    await(vertx.deployVerticle(SharedVerticle.durable("archive", Archive.class, Archive::new)));
    await(await(SharedObjects.connect(vertx)).call("archive", "add", 900_000));
    try (Browser browser = Browser.start(profile)) {
      signIn(browser, "", KEY);
      browser.await("main", "nearly full");
      browser.await("main", "perKey");
      browser.open(address() + "#object/archive");
      browser.await(".contents", "pages");
      assertThat(browser.await(".panel", "state bytes")).contains("900023", "1048576");
    }
  }

  private void signIn(Browser browser, String user, String key) {
    browser.resize(1400, 900);
    browser.open(address());
    browser.find("input[name=user]").sendKeys(user);
    browser.find("input[name=key]").sendKeys(key, Keys.ENTER);
    browser.await(".objects", "dict");
  }

  private static void call(Browser browser, String choice, String... words) {
    browser.choose(".calling select", choice);
    for (int i = 0; i < words.length; i++) {
      browser.await("#parameter-" + i, "");
      browser.find("#parameter-" + i).sendKeys(words[i]);
    }
    browser.button("Call").click();
    browser.await(".question", "It may change the object.");
    browser.button("Call").click();
    browser.await(".notice", "has run");
  }
}
