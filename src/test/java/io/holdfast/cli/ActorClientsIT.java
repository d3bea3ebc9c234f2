package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.RawClient;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.Watch;
import io.holdfast.client.WatchEvent;
import io.holdfast.http.Program;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every listener and client calls the actors of one served host. */
@ReleaseTest
@Tag("lane:commands") @Tag("actor")
class ActorClientsIT {
  @TempDir
  static Path directory;

  @Closing
  private static Vertx vertx;
  @Closing
  private static TestHost shop;

  @BeforeAll
  static void serve() throws Exception {
    allow("all", "cart/*", "*");
    allow("one", "cart/500", "add");
    allow("reader", "cart/*", "reads");
    succeeded(CommandRun.run(directory, Map.of(), "users", "allow", "reader", "counter/*", "reads"));
    allow("typed", "*", "*", "--type", "cart");
    Files.writeString(directory.resolve("conf.json"), """
        {"access": {"users": "conf/users.json"}, "limits": {"python": {"graceMs": 2000}}}""");
    shop = ServedShop.host(directory, "--http", "127.0.0.1:0", "--config", "conf.json",
        "--declare", "get_cart({0})=cart", "--declare", "get_shelf({row},{column})=cart").start();
    vertx = Vertx.vertx();
  }

  private static void allow(String user, String... permission) throws Exception {
    succeeded(CommandRun.run(directory, Map.of(), "users", "add", user, "--key-file", user + ".key"));
    succeeded(CommandRun.run(directory, Map.of(), List.of("users", "allow", user), permission));
  }

  private static void runs(CommandRun program) throws Exception {
    try (program) {
      succeeded(program.ended());
    }
  }

  @Test
  void pythonCallsThemWithThreadsAndWithAsyncio() throws Exception {
    runs(ServedShop.python(shop, "actors.py", "bridge", "calls"));
  }

  @Test
  void nodeCallsThem() throws Exception {
    runs(ServedShop.node(shop, "calls"));
  }

  @Test
  void nodeReadsSearchesMendsAndFollowsTheirStates() throws Exception {
    runs(ServedShop.node(shop, "states"));
  }

  @Test
  void theStandardLibraryCallsThemByTheirType() throws Exception {
    runs(ServedShop.python(shop, "stock_actors.py", "python", "calls"));
    assertThat(shop.call("cart/stock/o%27hara%2A", "items")).isEqualTo("{\"tea\":1}");
  }

  @Test
  void aDeclarationGivesThemAnotherTypeid() throws Exception {
    runs(ServedShop.python(shop, "stock_actors.py", "python", "declared"));
  }

  @Test
  void aDeclarationWithoutAKeyOrWithOptionsStopsTheStart() throws Exception {
    try (TestHost refused = ServedShop.host(directory, "--data", "other", "--declare", "Cart()=cart",
        "--declare", "main=cart", "--declare", "get({0})=cart,size=3").start()) {
      assertThat(refused.command().ended().out()).hasSize(3).allSatisfy(line -> assertThat(line)
          .contains("get_cart({0})=cart"));
    }
  }

  @Test
  void theShellCallsListsAndWatchesThem() throws Exception {
    try (CommandRun watch = CommandRun.start(directory, TestHost.WITH_KEY, "watch", "--at",
        shop.at("bridge"), "cart/shell")) {
      watch.awaitLine("0 (state)");
      assertThat(shop.run("ls", "cart/shell").out()).noneMatch(line -> line.startsWith("cart/"));
      assertThat(shop.call("cart/shell", "add", "tea", "2")).isEqualTo("2");
      assertThat(watch.awaitLine("1 ")).isEqualTo("1 state_set version=1 state={\"items\":{\"tea\":2}}");
      assertThat(shop.run("ls", "cart/shell", "--type", "cart").out()).last().asString().matches("cart/shell +cart .*");
      assertThat(succeeded(shop.run("who", "cart/shell")).out()).contains("Nobody holds it.");
      shop.call("cart/shell", "abandon");
      until("the watch shows the deletion", () -> watch.awaitLine("").endsWith(" deleted"));
      shop.call("cart/shell", "drop");
      assertThat(shop.call("cart/shell", "add", "milk", "1")).isEqualTo("1");
      until("the watch shows the next cart", () -> watch.awaitLine("").contains("{\"milk\":1}"));
    }
    assertThat(shop.run("call", "kart/1", "items").onlyError()).contains("cart, counter, stock");
    assertThat(shop.run("call", "cart/100%", "items").onlyError()).contains("'cart/100%25'");
  }

  @Test
  void aRawClientOfTheBridgeCallsAndWatchesThem() throws Exception {
    try (RawClient client = RawClient.known(shop.port("bridge"));
        RawClient watcher = RawClient.known(shop.port("bridge"))) {
      watcher.send(new JsonObject().put("type", "register").put("address", "holdfast.watch.cart/raw%2A"));
      assertThat(watcher.read().getJsonObject("body").getLong("next")).isEqualTo(1);
      assertThat(client.call("cart/raw%2A", call("add", "tea", 2))).isEqualTo(2);
      assertThat(watcher.read().getJsonObject("body").getJsonArray("facts").getJsonObject(0).getString("fact"))
          .isEqualTo("state_set");
      assertThat(client.call("", call("find", "cart/raw%2A"))).isEqualTo(new JsonObject().put("name", "cart/raw%2A")
          .put("type", "cart").put("incarnation", 0).put("created", false));
      assertThat(client.ask("holdfast.object.cart/raw%2a", call("items")).getString("message"))
          .contains("'cart/raw%2A'");
    }
  }

  private static JsonObject call(String operation, Object... arguments) {
    return new JsonObject().put("op", operation).put("args", JsonArray.of(arguments));
  }

  @Test
  void httpCallsAndDescribesThem() throws Exception {
    try (Program program = new Program(vertx, shop.port("http")).signedIn()) {
      String cart = "/api/objects/cart%2Feu%2F..%2Fa+b%20%C3%A9%252A"; // the key is eu/../a+b é*
      assertThat(program.call(cart + "/add", "[\"tea\", 2]")).isEqualTo(2);
      assertThat(program.call(cart + "/add", "{\"sku\": \"tea\", \"count\": 1}")).isEqualTo(3);
      assertThat(shop.call("cart/eu/../a+b é%2A", "items")).isEqualTo("{\"tea\":3}");
      assertThat(program.get(cart).json().encode()).contains("\"type\":\"cart\"", "\"name\":\"add_and_fail\"");
      assertThat(program.get("/api/objects/counter%2F1").json().encode()).contains("\"name\":\"bump\"");
      assertThat(program.get("/api/objects?type=cart&prefix=cart/eu").json().getJsonArray("objects")).hasSize(1);
      assertThat(program.post("/api/objects/kart%2F1/items", "").status()).isEqualTo(404);
      JsonObject api = program.get("/api/openapi.json").json();
      assertThat(api.getJsonObject("paths").getJsonObject("/api/objects/{name}/add").encode()).contains("cart.add");
      assertThat(api.getJsonObject("components").getJsonObject("schemas").getJsonObject("cart.add")
          .getJsonArray("required")).containsExactly("sku", "count");
    }
  }

  // ---------------------------------------------------------------- permissions

  @Test
  void usersDoWhatTheirPermissionsSayOfTheNames() throws Exception {
    assertThat(allowed("all")).containsExactly("cart/500 add", "cart/501 add", "cart/500 items", "cart/500 facts");
    assertThat(allowed("one")).containsExactly("cart/500 add");
    assertThat(allowed("reader")).containsExactly("cart/500 items", "cart/500 facts");
    assertThat(allowed("typed")).containsExactly("cart/500 add", "cart/501 add", "cart/500 items", "cart/500 facts");
    assertThat(shop.run("call", "--user", "one", "--authkey-file", "one.key", "", "require_reading", "cart/500", "add")
        .onlyError()).contains("Denied");
    succeeded(shop.run("call", "--user", "reader", "--authkey-file", "reader.key", "", "require_reading", "cart/500",
        "items"));
    assertThat(shop.run("ls", "--user", "one", "--authkey-file", "one.key").out()).hasSize(2).last().asString()
        .startsWith("cart/500 ");
    until("the messages have arrived, which no user could send",
        () -> shop.call("stock/salt", "reserved").equals("10"));
  }

  /** Makes some calls on the bridge and over HTTP. @return those that were not denied */
  private static List<String> allowed(String user) throws Exception {
    List<String> allowed = new ArrayList<>();
    try (Program program = new Program(vertx, shop.port("http"))) {
      program.prove(Files.readString(directory.resolve(user + ".key")).strip(), new JsonObject().put("user", user));
      for (String call : List.of("cart/500 add \"salt\" 1", "cart/501 add \"salt\" 1", "cart/500 items",
          "cart/500 facts 0", "stock/salt reserve \"500\" 1", "stock/salt reserved", "counter/500 get")) {
        List<String> words = List.of(call.split(" "));
        Ended shell = shop.run("call", ("--user " + user + " --authkey-file " + user + ".key " + call).split(" "));
        Program.Answer http = program.post("/api/objects/" + words.get(0).replace("/", "%2F") + "/" + words.get(1),
            words.subList(2, words.size()).toString());
        if (shell.code() == 0) {
          assertThat(http.status()).as("%s", http).isEqualTo(200);
          allowed.add(words.get(0) + " " + words.get(1));
        } else {
          assertThat(shell.onlyError()).contains("Denied");
          assertThat(http.error()).isEqualTo("Denied");
        }
      }
    }
    return allowed;
  }

  // ---------------------------------------------------------------- a deleted actor is removed

  /** A watch that waits keeps its actor. These pause, so they meet another actor, whose facts begin at 1 again. */
  @Test
  void proxiesAndWatchesGoOnAtTheNextActorOfTheName(@TempDir Path own) throws Exception {
    try (TestHost empty = ServedShop.host(own).start()) { // the carts of other tests would stay loaded for minutes
      removeWatchedCart(empty);
    }
  }

  private static void removeWatchedCart(TestHost shop) throws Exception {
    shop.call("cart/removed", "add", "tea", "1");
    SharedObjects java = await(SharedObjects.connect(vertx, BridgeAddress.of(shop.at("bridge"), TestHost.KEY)));
    BlockingQueue<WatchEvent> events = new LinkedBlockingQueue<>();
    Watch watch = java.watch("cart/removed", 0).pause().handler(events::add).fetch(1);
    assertThat(events.poll(60, TimeUnit.SECONDS).toString()).contains("tea");
    long first = watch.incarnation();
    try (CommandRun python = ServedShop.python(shop, "actors.py", "bridge", "removal");
        CommandRun node = ServedShop.node(shop, "removal");
        CommandRun stock = ServedShop.python(shop, "stock_actors.py", "python", "later")) {
      python.awaitLine("WATCHING");
      node.awaitLine("WATCHING");
      assertThat(stock.awaitLine("HAS")).isEqualTo("HAS {'tea': 1}");
      shop.call("cart/removed", "abandon");
      python.awaitLine("DELETED");
      node.awaitLine("DELETED");
      until("no cart is loaded", () -> new JsonObject(shop.call("", "overview")).getJsonArray("actors")
          .stream().map(JsonObject.class::cast)
          .noneMatch(use -> use.getString("type").equals("cart") && use.getLong("loaded") > 0));
      shop.call("cart/removed", "add", "milk", "1");
      watch.resume();
      assertThat(events.poll(60, TimeUnit.SECONDS)).isInstanceOf(WatchEvent.Gap.class).asString().contains("milk");
      assertThat(watch.incarnation()).isGreaterThan(first);
      for (CommandRun program : List.of(python, node, stock)) {
        program.type("go on");
        succeeded(program.ended());
      }
      assertThat(stock.awaitLine("HAS")).isEqualTo("HAS {'milk': 1}");
    } finally {
      await(java.close());
    }
  }
}
