package io.holdfast.actor.plain;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.ActorState;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.HostPerTest;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Reads, searches and edits of stored fields never guess. */
class KeyReadersTest extends HostPerTest {
  record Document(Map<String, Object> linkedData, String title) {
  }

  @Test
  void theStateOfAnActorIsNeverTakenForFields() {
    for (String key : List.of("@data", "@items", "@entries", "@value")) {
      DictValue state = DictValue.of("linked_data", DictValue.of(key, Map.of("a", "b"), "c", "d"), "title", "t");
      StoredState change = new StoredState("page/1", "1", 1, 1, Optional.of(state), Optional.empty(), Optional.empty());

      assertThat(ActorState.of(change, Document.class).state().linkedData())
          .isEqualTo(Map.of(key, Map.of("a", "b"), "c", "d"));
    }
  }

  public static class Meter {
    private final AtomicLong readingCount = new AtomicLong();
    private BigDecimal total = BigDecimal.ZERO;

    public void add(BigDecimal more) {
      readingCount.incrementAndGet();
      total = total.add(more);
    }
  }

  record Counted(long readingCount) {
  }

  @Test
  void aHostWithoutTheClassShowsTheFieldsButComparesThemOnlyIfAskedTo() {
    String id = await(vertx.deployVerticle(SharedVerticle.perKey("meter", Meter.class, key -> new Meter())));
    await(objects.call("meter/a", "add", new BigDecimal("9.5")));
    await(vertx.undeploy(id));

    assertThat(await(objects.state("meter/a", Counted.class)).state()).isEqualTo(new Counted(1));
    assertThat(failureOf(objects.states("meter/", Map.class).orderBy("total").toList()))
        .hasMessageContaining("deploy the class");
    assertThat(await(objects.states("meter/", Map.class).where("total?", "9.5").toList())).hasSize(1);
    assertThat(await(objects.states("meter/", Counted.class).toList())).hasSize(1);
  }

  public static class Rated extends Meter {
    private String stars = "three";
  }

  record Stars(String stars) {
  }

  @Test
  void aRecordGetsNoMadeUpValueForAFieldThatIsNotStoredYet() {
    String first = await(vertx.deployVerticle(SharedVerticle.perKey("meter", Meter.class, key -> new Meter())));
    await(objects.call("meter/a", "add", BigDecimal.ONE));
    await(vertx.undeploy(first));
    await(vertx.deployVerticle(SharedVerticle.perKey("meter", Rated.class, key -> new Rated())));

    assertThatThrownBy(await(objects.state("meter/a", Stars.class))::state).hasMessageContaining("holdfast migrate");
    await(objects.call("meter/a", "add", BigDecimal.ONE));
    assertThat(await(objects.state("meter/a", Stars.class)).state()).isEqualTo(new Stars("three"));
  }

  public static class Place {
    private String city = "Bern";
  }

  public static class Shop {
    private final Place place = new Place();
    private final Map<String, Object> notes = new HashMap<>();
    private long sales;

    public void note(BigDecimal price) {
      sales++;
      notes.put("price", price);
    }

    public long sell() {
      return ++sales;
    }
  }

  record City(String city) {
  }

  record Street(String city, Optional<String> street) {
  }

  record Same(City place, Map<String, Object> notes, long sales) {
  }

  record Wider(Street place, Map<String, Object> notes, long sales) {
  }

  @Test
  void aRecordMendsOnlyFieldsThatItWouldStoreAsTheyAre() {
    await(vertx.deployVerticle(SharedVerticle.perKey("shop", Shop.class, key -> new Shop())));
    await(objects.call("shop/plain", "sell"));
    await(objects.call("shop/noted", "note", BigDecimal.TEN));

    assertThat(failureOf(objects.mend("shop/noted", Same.class, was -> new Same(was.place, was.notes, 7))))
        .as("the decimal would become a text").hasMessageContaining("as a Map");
    assertThat(failureOf(objects.mend("shop/plain", Wider.class, was -> new Wider(was.place, was.notes, 7))))
        .hasMessageContaining("as a Map");
    await(objects.mend("shop/plain", Same.class, was -> new Same(was.place, was.notes, 7)));
    assertThat(await(objects.call("shop/plain", "sell"))).isEqualTo(Value.of(8));
  }

  public static class Tagged extends Shop {
    private final List<String> tags = List.of("new");
  }

  @Test
  void aSearchFindsTheFieldOfASubclassAndSortsNoTextOfAnUnknownType() {
    await(vertx.deployVerticle(SharedVerticle.perKey("shop", Shop.class, key -> new Tagged())));
    await(objects.call("shop/a", "note", new BigDecimal("9.5")));
    await(objects.call("shop/b", "note", BigDecimal.TEN));

    assertThat(await(objects.states("shop/", Map.class).where("tags?", "new").toList())).hasSize(2);
    assertThat(failureOf(objects.states("shop/", Map.class).orderBy("notes.price").toList()))
        .as("as text, 10 is less than 9.5").hasMessageContaining("write ?");
    assertThat(await(objects.states("shop/", Map.class).orderBy("notes.price?").toList())).hasSize(2);
  }
}
