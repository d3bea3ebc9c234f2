package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.holdfast.access.NamePattern;
import io.holdfast.access.Permission;
import io.holdfast.actor.Actor;
import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.actor.Index;
import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.ActorState;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.LongTest;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Searches of actors, and the commands of {@code docs/searches.md}. {@code KeyGuidesTest} runs the page's Java. */
@Timeout(120)
@LongTest
class SearchesPageTest {
  private static final String PAGE = "docs/searches.md";

  @Closing
  private static AnasHost host;
  private static SharedObjects objects;

  @SharedType("order")
  @StateVersion(1)
  @Index({"customer", "placed"})
  @Index("status")
  public interface Order {
    record State(String customer, String status, BigDecimal total, Instant placed) {}

    Future<Void> place(String customer, BigDecimal total);
  }

  @StateVersion(1)
  public static class OrderActor extends Actor<Order.State> implements Order {
    @Override
    protected State initial() {
      return new State("", "open", BigDecimal.ZERO, null);
    }

    @Override
    public Future<Void> place(String customer, BigDecimal total) {
      setState(new State(customer, total.signum() > 0 ? "open" : "free", total, now()));
      return Future.succeededFuture();
    }
  }

  @BeforeAll
  static void placeOrders(@TempDir Path directory) throws Exception {
    host = new AnasHost(directory, new Permission(List.of(new NamePattern("order/1")), List.of(), List.of("reads")));
    host.vertx().deployVerticle(Actors.of(OrderActor.class)).await();
    objects = host.connect("shop");
    for (int key = 1; key <= 4; key++) {
      objects.actor(Order.class, "" + key).place(key == 2 ? "bob" : "ann", new BigDecimal("19.90")).await();
    }
  }

  @Test
  void aClientAndAKitReadSortAndAddUp() {
    Order order = objects.actor(Order.class, "2");
    Future<Order.State> present = objects.state(order, Order.State.class).map(ActorState::state);
    Future<Order.State> placed = objects.until(objects.within(order, Duration.ofSeconds(30)), Order.State.class,
        state -> state.placed() != null);
    ActorSearch<Order.State> anns = objects.states(Order.class, Order.State.class)
        .where("customer", "ann").orderBy("-placed");
    Future<ActorPage<Order.State>> first = anns.page(2);
    Future<ActorPage<Order.State>> second = first.compose(page -> anns.page(2, page.next().orElseThrow()));
    Future<Long> count = anns.count();
    Future<BigDecimal> unpaid = objects.states(Order.class, Order.State.class).where("status", "open")
        .totals("total").map(totals -> totals.sum("total"));
    ActorKit<Order> kit = ActorKit.of(OrderActor.class, "42");
    kit.actor().place("ann", new BigDecimal("5.00"));
    assertEquals(1, kit.states(Order.State.class).where("customer", "ann").count());

    assertThat(List.of(present.await(), placed.await())).map(Order.State::customer).containsOnly("bob");
    assertThat(objects.state(objects.actor(Order.class, "none"), Order.State.class).await().state()).isNull();
    assertThat(first.await().states()).map(ActorState::key).containsExactly("4", "3");
    assertThat(second.await().states()).map(ActorState::key).containsExactly("1");
    assertThat(count.await()).isEqualTo(3);
    assertThat(unpaid.await()).isEqualTo("79.60");
  }

  private static List<String> keys(Ended ended) {
    assertThat(ended.code()).as("%s", ended).isZero();
    return ended.out().stream().map(line -> new JsonObject(line).getString("key")).toList();
  }

  @Test
  void theCommandsOfTheGuideSortAndAddUpByTheIndexes() throws Exception {
    List<String> commands = Files.readAllLines(Path.of(PAGE)).stream().filter(line -> line.startsWith("holdfast "))
        .map(line -> line.substring("holdfast ".length())).toList();
    while (host.run(commands.get(0)).err().toString().contains("without an index")
        || host.run(commands.get(1)).out().toString().contains("[]")) {
      assertThat(keys(host.run(commands.get(0)))).as("while the indexes are built").containsExactly("4", "3", "1");
    }
    Ended sorted = host.run(commands.get(0));
    assertThat(keys(sorted)).containsExactly("4", "3", "1");
    assertThat(sorted.err()).singleElement().asString().endsWith("states read: 3, by the index (customer, placed)");
    assertThat(host.run(commands.get(1)).out())
        .containsExactly("{\"count\":4,\"sums\":{\"total\":\"79.60\"},\"read\":4,\"index\":[\"status\"]}");
  }

  @Test
  void aCursorContinuesWhereTheLimitHasEndedASearch() throws Exception {
    List<String> all = IntStream.range(1_000, 2_003).mapToObj(key -> "free" + key).toList();
    Future.all(all.stream().map(key -> objects.actor(Order.class, key).place(key, BigDecimal.ZERO)).toList()).await();
    String search = "state order/ --where status=free --order-by total,customer ";
    Ended first = host.run(search + "--limit 1001");
    assertThat(keys(first)).isEqualTo(all.subList(0, 1_001));
    String after = first.err().get(0).replaceFirst(".* add ", "");
    JsonObject page = new JsonObject(host.run(search + after + " --limit 1 --json").out().get(0));
    assertThat(page.fieldNames()).containsExactly("states", "next", "read", "index");
    assertThat(keys(host.run(search + "--after=" + page.getString("next")))).containsExactly("free2002");
    assertThat(host.run("state order/ " + after).err().toString()).contains("another search");
  }

  @Test
  void theShellRefusesWhatMakesNoSense() throws Exception {
    for (Map.Entry<String, String> wrong : Map.of("1 --count", "give TYPE/", "1 --order-by total", "give TYPE/",
        " --count --limit 1", "leave out", " --sum total --order-by total", "leave out", " --sum customer",
        "cannot add up", " --order-by=-plcaed", "no component", " --after=x", "'next'", " --count --delete",
        "only one actor").entrySet()) {
      Ended ended = host.run("state order/" + wrong.getKey());
      assertThat(ended).matches(each -> each.code() != 0 && each.out().isEmpty());
      assertThat(ended.err().toString()).contains(wrong.getValue());
    }
  }
}
