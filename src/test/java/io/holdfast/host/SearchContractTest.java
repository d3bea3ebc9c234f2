package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.ActorKit;
import io.holdfast.actor.Actors;
import io.holdfast.actor.KitSearch;
import io.holdfast.actor.Purchase;
import io.holdfast.actor.Purchase.Bought;
import io.holdfast.actor.Purchase.IndexedPurchase;
import io.holdfast.actor.Purchase.PlainPurchase;
import io.holdfast.client.ActorPage;
import io.holdfast.client.ActorSearch;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StateTotals;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.ValueJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code clients/contract/searches} on a host and in a kit, with and without indexes. */
class SearchContractTest {
  @TempDir
  private Path directory;

  /** Adds the keys of one page, and returns its cursor. */
  private interface PageOfKeys {
    Optional<String> read(int limit, String after, List<String> keys);
  }

  private static JsonObject contract() throws IOException {
    return new JsonObject(Files.readString(Path.of("clients/contract/searches/cases.json")));
  }

  private static void fill(Function<String, Purchase> actors) throws IOException {
    contract().getJsonObject("states").forEach(each -> await(actors.apply(each.getKey())
        .set(JavaValues.toJava(ValueJson.fromText(each.getValue().toString()), Bought.class))));
  }

  private static String[] texts(Object given, String field) {
    return ((JsonObject) given).getJsonArray(field, new JsonArray()).stream().map(String::valueOf)
        .toArray(String[]::new);
  }

  private static void check(JsonObject given, PageOfKeys pages, Function<String[], StateTotals> totals) {
    String name = given.getString("name");
    if (given.containsKey("error")) {
      assertThatThrownBy(given.containsKey("sum") ? () -> totals.apply(texts(given, "sum"))
          : () -> pages.read(1, null, new ArrayList<>()), name).hasMessageContaining(given.getString("says"))
          .matches(why -> why.getClass().getSimpleName().equals(given.getString("error")));
    } else if (given.containsKey("sum")) {
      StateTotals found = totals.apply(texts(given, "sum"));
      assertThat(found.count()).as(name).isEqualTo(given.getLong("count"));
      given.getJsonObject("sums").forEach(sum -> assertThat(ValueParts.scalar(found.sums().get(sum.getKey()))).as(name)
          .hasToString((String) sum.getValue()));
    } else {
      for (int limit : List.of(1, 2, 100)) {
        List<String> keys = new ArrayList<>();
        int calls = 0;
        for (Optional<String> after = Optional.of(""); after.isPresent() && calls < 100; calls++) {
          after = pages.read(limit, after.get(), keys);
        }
        assertThat(keys).as(name).containsExactly(texts(given, "keys"));
        assertThat(calls).as(name).isEqualTo(Math.max(1, (keys.size() + limit - 1) / limit));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {PlainPurchase.class, IndexedPurchase.class})
  void aKitKeepsTheContract(Class<? extends PlainPurchase> type) throws IOException {
    ActorKit<Purchase> kit = ActorKit.of(type, "a");
    fill(key -> kit.actor(Purchase.class, key));
    for (Object given : contract().getJsonArray("cases")) {
      KitSearch<Bought> all = kit.states(Bought.class);
      for (Object each : ((JsonObject) given).getJsonArray("where", new JsonArray())) {
        all = each instanceof JsonArray parts ? all.where(parts.getString(0), parts.getString(1), parts.getValue(2))
            : all.where((String) each);
      }
      KitSearch<Bought> search = all.orderBy(texts(given, "order_by"));
      check((JsonObject) given, (limit, after, keys) -> {
        KitSearch.KitPage<Bought> page = search.page(limit, after);
        page.states().forEach(each -> keys.add(each.key()));
        return page.next();
      }, search::totals);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {PlainPurchase.class, IndexedPurchase.class})
  void aHostKeepsTheContract(Class<? extends PlainPurchase> type) throws IOException {
    try (KeptHost kept = KeptHost.start(directory)) {
      await(kept.host().vertx().deployVerticle(Actors.of(type)));
      SharedObjects objects = await(SharedObjects.connect(kept.host().vertx()));
      fill(key -> objects.actor(Purchase.class, key));
      for (Object given : contract().getJsonArray("cases")) {
        check((JsonObject) given, objects.states(Purchase.class, Bought.class));
        check((JsonObject) given, objects.states("purchase/", DictValue.class));
      }
      ActorSearch<Bought> ofAnn = objects.states(Purchase.class, Bought.class).orderBy("-total").where("customer=ann");
      assertThat(await(ofAnn.toList())).extracting(each -> each.state().total().intValue()).containsExactly(100, 10, 0);
      assertThat(await(ofAnn.count())).isEqualTo(3);
      assertThatThrownBy(() -> await(ofAnn.page(0))).isInstanceOf(BadArguments.class);
      assertThatThrownBy(() -> await(ofAnn.page(1_001))).isInstanceOf(BadArguments.class);
    }
  }

  private static void check(JsonObject given, ActorSearch<?> unlimited) {
    ActorSearch<?> all = unlimited;
    for (Object each : given.getJsonArray("where", new JsonArray())) {
      all = each instanceof JsonArray parts ? all.where(parts.getString(0), parts.getString(1), parts.getValue(2))
          : all.where((String) each);
    }
    ActorSearch<?> search = all.orderBy(texts(given, "order_by"));
    check(given, (limit, after, keys) -> {
      ActorPage<?> page = await(search.page(limit, after));
      page.states().forEach(each -> keys.add(each.key()));
      return page.next();
    }, paths -> await(search.totals(paths)));
  }

  @Test
  void aCursorThatIsDamagedOrOfAnotherSearchIsRefused() throws IOException {
    ActorKit<Purchase> kit = ActorKit.of(PlainPurchase.class, "a");
    fill(key -> kit.actor(Purchase.class, key));
    KitSearch<Bought> all = kit.states(Bought.class).orderBy("total");
    KitSearch<Bought> search = all.where("customer=ann").where("items<5");
    String next = search.page(1).next().orElseThrow();
    for (int i = 1; i < next.length(); i++) {
      for (String damaged : List.of(next.substring(0, i), next + "!", next.repeat(2_000),
          next.substring(0, i - 1) + (next.charAt(i - 1) == 'A' ? 'B' : 'A') + next.substring(i))) {
        assertThatThrownBy(() -> search.page(1, damaged)).hasMessageContaining("is not the 'next' of a page");
      }
    }
    for (KitSearch<Bought> other : List.of(all, search.orderBy("-total"), all.where("customer=bob").where("items<5"))) {
      assertThatThrownBy(() -> other.page(1, next)).hasMessageContaining("belongs to another search");
    }
    assertThat(all.where("items<6").where("customer", "ann").page(5, next).states()).as("a bound may move").hasSize(2);
  }
}
