package io.holdfast.cli;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.FileSystemXmlConfig;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.cluster.ClusterOfHosts;
import io.holdfast.host.HostOperations.ClusterHost;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.server.HostVerticle;
import io.holdfast.value.DictValue;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A user's own objects on the dashboard, on three nodes of which one is killed. */
@ReleaseTest
@StartsCluster(electionTimeoutMs = 2_000)
@Tag("lane:commands") @Tag("http")
class DashboardClusterTest {
  private static final String KEY = "the shared key of this test";
  private static final Map<String, String> ENVIRONMENT = Map.of("HOLDFAST_AUTHKEY", KEY);
  private static final String MARKUP = "<img src=x>";

  @Closing
  private final Vertx vertx = Vertx.vertx();
  @Closing
  private final List<CommandRun> nodes = new ArrayList<>();
  private final List<String> addresses = new ArrayList<>();
  private final List<String> bridges = new ArrayList<>();
  private final List<String> pages = new ArrayList<>();
  @TempDir
  private Path directory;

  public static class OrderBook {
    public record Order(String item, BigDecimal price) {
    }

    private final Map<Integer, Order> open = new TreeMap<>();
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private final AtomicLong quotes = new AtomicLong();

    public void place(String item, BigDecimal price) {
      open.put(open.size() + 1, new Order(item, price));
      listeners.forEach(listener -> listener.accept(item));
    }

    public long quote() {
      return quotes.incrementAndGet();
    }

    public void listen(Consumer<String> listener) {
      listeners.add(listener);
    }

    void removeListener(Consumer<String> listener) {
      listeners.remove(listener);
    }
  }

  public static class Cart {
    private final Map<String, Integer> items = new TreeMap<>();

    public void add(String item) {
      items.merge(item, 1, Integer::sum);
    }
  }

  public static class Mailer {
    public boolean send() {
      return true;
    }
  }

  interface Orders {
    Future<Void> listen(Consumer<String> listener);
  }

  /** A node of the user's application. Its arguments are its settings, and without a journal Hazelcast's file. */
  public static final class ShopNode {
    public static void main(String[] arguments) throws IOException {
      Vertx own = arguments.length == 1 ? Vertx.vertx() : Vertx.builder()
          .withClusterManager(new HazelcastClusterManager(new FileSystemXmlConfig(arguments[1]))).buildClustered()
          .await();
      own.deployVerticle(new HostVerticle(), new DeploymentOptions().setConfig(new JsonObject(arguments[0]))).await();
      own.deployVerticle(SharedVerticle.perKey("cart", Cart.class, key -> new Cart())).await();
      own.deployVerticle(SharedVerticle.durable("orders", OrderBook.class, OrderBook::new)
          .listenerRemoval(OrderBook.class, "removeListener")).await();
      own.deployVerticle(SharedVerticle.singleton("mailer", Mailer.class, Mailer::new)).await();
      System.out.println("DEPLOYED");
    }
  }

  @BeforeEach
  void chooseAddresses() throws IOException {
    Browser.assumeInstalled();
    for (int node = 0; node < 3; node++) {
      addresses.add(ClusterOfHosts.freeAddress());
      bridges.add(ClusterOfHosts.freeAddress());
      pages.add(ClusterOfHosts.freeAddress());
    }
  }

  /** Returns the number of the leader. */
  private int startVoters() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret"), "the secret of this cluster");
    for (int node = 0; node < 3; node++) {
      start(node, JsonObject.of("data", "data" + node, "cluster", JsonObject.of("address", addresses.get(node),
          "join", addresses, "expect", 3, "secretFile", secret.toString())));
    }
    nodes.forEach(node -> node.awaitLine("DEPLOYED"));
    SharedObjects first = connect(0, "setup");
    await(first.call("orders", "quote"));
    int leader = addresses.indexOf(await(first.host().clusterStatus()).hosts().stream().filter(ClusterHost::owner)
        .findAny().orElseThrow().address());
    await(first.close());
    return leader;
  }

  @Test
  void anOpenPageContinuesWhenTheLeaderIsLost() throws IOException {
    int leader = startVoters();
    int other = (leader + 1) % 3;
    use(other);
    SharedObjects shop = connect(other, "operator");
    await(shop.queue("mails").size());
    for (String mail : List.of("first mail", "second mail")) {
      await(shop.call("mails", "put", mail));
      await(shop.call("mails", "set_aside"));
    }

    try (Browser browser = signedIn(other)) {
      browser.run("location.hash = '#find/o'");
      browser.await(".found", "orders");
      browser.run("location.hash = '#object/mails'");
      browser.await(".dead-letters", "second mail");

      nodes.get(leader).kill();
      browser.await(".hosting", "from " + addresses.get(leader));
      await(shop.call("cart/o%27hara", "add", "tea"));
      browser.await(".found", "cart/o'hara");
      browser.button("Retry").click();
      browser.await(".question", "second mail");
      browser.find(".question .yes").click();
      browser.await(".dead-letters h3", "1");
      assertThat(await(shop.queue("mails", String.class).peek())).isEqualTo("second mail");
      assertThat(browser.has(".sign-in, .trouble")).isFalse();
    }
  }

  @Test
  void onVotersAnObjectMovesWithItsListeners() throws IOException {
    int leader = startVoters();
    int other = (leader + 1) % 3;
    use(other);

    try (Browser browser = signedIn(other)) {
      assertThat(row(browser, "orders")).contains("order_book", "durable", addresses.get(leader), " bytes")
          .doesNotContain("no journal");
      assertThat(row(browser, "mailer")).contains("singleton");
      assertThat(row(browser, "cart/*")).contains("per key", addresses.get(leader), "40 keys");
      assertThat(row(browser, "sessions")).contains("in memory", addresses.get(leader), "1 item");
      browser.assertAccessible("the list of objects");
      browser.picture("voters-list");
      lookAtOrders(browser, other, "The journal stores each change");

      browser.open(page(other) + "#object/cart%2F1");
      browser.await(".hosting", "per key");
      until("the user's fields", () -> browser.has(".stored-form"));
      assertThat(browser.text(".state dl")).contains("tea").doesNotContain("@");
      browser.picture("voters-key");

      nodes.get(leader).kill();
      browser.open(page(other));
      assertOneFinding(browser, other, leader, "Lost with its memory: sessions.");
      assertThat(browser.text(".reasons")).contains("holdfast cluster remove " + addresses.get(leader));
      browser.picture("voters-lost");
      browser.open(page(other) + "#object/orders");
      browser.await(".hosting", "from " + addresses.get(leader) + ", which no longer answered");
      browser.await(".hosting", "a listener of the client billing");
      browser.picture("voters-moved");
    }
  }

  @Test
  void inMemoryALostNodeIsOneFinding() throws IOException {
    for (int node = 0; node < 3; node++) {
      Path file = Files.writeString(directory.resolve(node + ".xml"), Files.readString(Path.of("cluster.xml"))
          .replaceAll("<port .*</port>", "<port auto-increment=\"false\">" + addresses.get(node).split(":")[1]
              + "</port>")
          .replaceAll("<member>.*</member>", "<member>" + String.join("</member><member>", addresses) + "</member>"));
      start(node, JsonObject.of("inMemory", true), file.toString()).awaitLine("DEPLOYED");
    }
    use(1);

    try (Browser browser = signedIn(1)) {
      assertThat(row(browser, "orders")).contains("durable, no journal", addresses.get(0));
      browser.picture("memory-list");
      lookAtOrders(browser, 1, "Only in memory");

      nodes.get(0).kill();
      browser.open(page(1));
      assertOneFinding(browser, 1, 0, "Lost with its memory: cart/*, mailer, orders.");
      browser.picture("memory-lost");
      browser.open(page(1) + "#object/orders");
      browser.await(".hosting", "was lost with its node");
      browser.resize(390, 800);
      browser.open(page(1));
      row(browser, "orders");
      browser.picture("memory-phone");
    }
  }

  private CommandRun start(int node, JsonObject settings, String... more) throws IOException {
    List<String> command = new ArrayList<>(HostJvm.java("-Xmx256m"));
    command.addAll(List.of(ShopNode.class.getName(), settings.put("bridge", bridges.get(node)).put("python", "off")
        .put("http", JsonObject.of("address", pages.get(node))).encode()));
    command.addAll(List.of(more));
    nodes.add(CommandRun.program(directory, ENVIRONMENT, command));
    return nodes.get(node);
  }

  private SharedObjects connect(int node, String name) {
    return await(SharedObjects.connect(vertx, BridgeAddress.of(bridges.get(node), KEY).withName(name)));
  }

  private void use(int node) {
    SharedObjects shop = connect(node, "shop");
    for (String name : List.of("billing", "shipping")) {
      await(connect(node, name).existing(Orders.class, "orders").listen(item -> { }));
    }
    await(shop.call("orders", "place", "green tea", "4.50"));
    await(shop.call("orders", "place", MARKUP, "12.00"));
    for (int n = 0; n < 40; n++) {
      await(shop.call("cart/" + n, "add", "tea"));
    }
    await(shop.host().create("dict", Optional.of("sessions"), DictValue.of("durability", "memory")));
    await(shop.call("sessions", "set", "ana", 1));
    vertx.setPeriodic(100, again -> shop.call("orders", "quote").compose(done -> shop.call("cart/1", "add", "tea")));
    vertx.setPeriodic(400, again -> shop.call("mailer", "send"));
  }

  private String page(int node) {
    return "http://" + pages.get(node) + "/";
  }

  private Browser signedIn(int node) throws IOException {
    Browser browser = Browser.start(Files.createDirectory(directory.resolve("profile")));
    browser.resize(1240, 720);
    browser.open(page(node));
    browser.find("input[name=key]").sendKeys(KEY, Keys.ENTER);
    until("a rate of calls", () -> row(browser, "orders").matches("(?s).*\\s[1-9][\\d.]*"));
    return browser;
  }

  private static String row(Browser browser, String name) {
    browser.await(".objects", "singleton");
    return (String) browser.run("""
        return [...document.querySelectorAll('.objects tbody tr')]
            .find(row => row.querySelector('a').textContent === arguments[0])?.innerText ?? ''""", name);
  }

  private void lookAtOrders(Browser browser, int node, String durability) throws IOException {
    browser.open(page(node) + "#object/orders");
    browser.await(".hosting", "a second");
    assertThat(browser.await(".hosting", "a listener of the client billing"))
        .contains("a listener of the client shipping", durability, "last moved");
    browser.await(".contents", "a listener of the client billing");
    assertThat(browser.text(".panel")).containsSubsequence("node", "durability", "listeners", "Contents", MARKUP)
        .doesNotContain("@", "$function");
    assertThat(browser.has(".panel img")).isFalse();
    browser.assertAccessible("a durable object");
    browser.picture(durability.startsWith("Only") ? "memory-object" : "voters-object");
    browser.find(".stored-form input").click();
    browser.await(".contents", "@proxy");
  }

  private void assertOneFinding(Browser browser, int at, int lost, String words) {
    browser.awaitHeading("The node " + addresses.get(lost) + " has left the cluster");
    browser.await(".reasons", words);
    assertThat(browser.texts(".reasons li")).singleElement().asString().doesNotContain("workers");
    assertThat(browser.has(".losses")).isFalse();
    assertThat(CommandRun.run(directory, ENVIRONMENT, "top", "--once", "--at", bridges.get(at)).out())
        .filteredOn(line -> line.contains(addresses.get(lost)) || line.contains("orders")).singleElement().asString()
        .startsWith("NODE LEFT").endsWith(browser.text(".reasons .why p"));
  }
}
