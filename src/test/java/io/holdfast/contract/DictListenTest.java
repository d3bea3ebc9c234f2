package io.holdfast.contract;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.Names;
import io.holdfast.types.DictChange;
import io.holdfast.types.DictChange.Kind;
import io.holdfast.types.DictListening;
import io.holdfast.types.SharedDict;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** {@link SharedDict#listen}, and the facts by key that it reads in every language. */
class DictListenTest extends ContractHost {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Order TEA = new Order(List.of("tea"));
  private static final Order RUM = new Order(List.of("rum"));
  private static final DictChange<Integer, Order> GAP = new DictChange<>(Kind.GAP, null, null);

  public record Order(List<String> items) {
  }

  private int made;
  private String name;
  private SharedObjects objects;
  private SharedDict<Integer, Order> orders;
  private BlockingQueue<Object> heard;
  private DictListening listening;

  @BeforeEach
  void listenToTwoOrders() {
    listenThrough(Entrance.BRIDGE);
  }

  private void listenThrough(Entrance entrance) {
    name = "orders-" + ++made;
    objects = connect(entrance);
    orders = objects.dict(name, Integer.class, Order.class);
    orders.set(1, TEA);
    await(orders.put(2, TEA, HOUR));
    heard = new LinkedBlockingQueue<>();
    listening = await(orders.listen(heard::add));
  }

  private static DictChange<Integer, Order> set(int key, Order value) {
    return new DictChange<>(Kind.SET, key, value);
  }

  private static DictChange<Integer, Order> removed(int key) {
    return new DictChange<>(Kind.REMOVED, key, null);
  }

  /** The last change shows that nothing else has come, and that the listener continues. */
  private void hears(Future<?> call, Object... changes) throws InterruptedException {
    await(call);
    for (Object change : changes) {
      assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo(change);
    }
    await(orders.set(-1, RUM));
    assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo(set(-1, RUM));
  }

  private DictValue facts(Object... arguments) {
    return (DictValue) await(objects.call(name, "facts", arguments));
  }

  @Test
  void aListenerEndsWithItsVerticle() {
    String verticle = await(vertx().deployVerticle(context -> orders.listen(heard::add).map(its -> listening = its)));
    await(vertx().undeploy(verticle));
    assertThat(listening.ended().succeeded()).isTrue();
  }

  static Stream<String> kindsOfFacts() throws ClassNotFoundException {
    return Stream.of(Class.forName("io.holdfast.types.collection.DictFact").getPermittedSubclasses())
        .map(fact -> Names.snakeCase(fact.getSimpleName()));
  }

  @ParameterizedTest
  @MethodSource("kindsOfFacts")
  void everyFactIsReportedByKeyAndWatchersStillGetItAsItIs(String fact) throws InterruptedException {
    Value from = facts().get("next");
    switch (fact) {
      case "stored" -> hears(orders.set(3, RUM), set(3, RUM));
      case "stored_for" -> hears(orders.put(3, RUM, HOUR), set(3, RUM));
      case "changed" -> hears(orders.replace(1, RUM), set(1, RUM));
      case "changed_within" -> hears(objects.batch(orders, both -> Stream.of("a", "b").forEach(item ->
              both.at(List.of(Value.of(1), Value.of("items")), "append", Value.list(Value.of(item))))),
          set(1, new Order(List.of("tea", "a"))), set(1, new Order(List.of("tea", "a", "b"))));
      case "merged" -> hears(orders.setAll(new TreeMap<>(Map.of(1, RUM, 3, TEA))), set(1, RUM), set(3, TEA));
      case "merged_for" -> hears(orders.putMany(Map.of(3, RUM), HOUR), set(3, RUM));
      case "removed" -> hears(orders.delete(1), removed(1));
      case "removed_all" -> hears(orders.removeMany(List.of(2, 7, 1)), removed(2), removed(1));
      case "last_removed" -> hears(orders.popitem(), removed(2));
      case "cleared" -> hears(orders.clear(), removed(1), removed(2));
      case "expired" -> hears(orders.expire(1, 1), new DictChange<>(Kind.EXPIRED, 1, null));
      case "life_set" -> hears(orders.expire(1, HOUR));
      case "life_lifted" -> hears(orders.persist(2));
      default -> throw new AssertionError("add the fact " + fact + " here, and to DictState.changesBy");
    }
    assertThat(((ListValue) facts(from).get("facts")).items()).map(each -> ((DictValue) each).get("fact"))
        .contains(Value.of(fact));
  }

  @ParameterizedTest
  @EnumSource
  void changesComeInOrderUntilTheClientIsClosed(Entrance entrance) throws InterruptedException {
    listenThrough(entrance);
    hears(Future.all(IntStream.range(0, 200).mapToObj(key -> orders.set(key, RUM)).toList()),
        IntStream.range(0, 200).mapToObj(key -> set(key, RUM)).toArray());
    await(objects.close());
    await(listening.ended());
  }

  @Test
  void keysAreReportedAsTheDictHasThem() throws InterruptedException {
    hears(objects.call(name, "delete", true), removed(1));
  }

  @Test
  void failedBatchesAndTheExpiryOfTheDictAreNotChanges() throws InterruptedException {
    failureOf(objects.batch(orders, both -> {
      both.clear();
      both.delete(7);
    }));
    hears(objects.call(name, "expire_after", HOUR.toMillis()));
  }

  @Test
  void changesBeyondTheHistoryAreReportedAsGap() throws InterruptedException {
    Order large = new Order(List.of("x".repeat(600_000)));
    hears(objects.batch(orders, all -> IntStream.range(0, 3).forEach(key -> all.set(key, large))), GAP);
  }

  @Test
  void clearingManyEntriesIsReportedAsGap() throws InterruptedException {
    await(listening.close());
    await(orders.setAll(IntStream.range(3, 10_002).boxed().collect(Collectors.toMap(key -> key, key -> TEA))));
    await(orders.listen(heard::add));
    hears(orders.clear(), GAP);
  }

  /** As after a failover, if a watcher returns before the listener does. */
  @Test
  void factsFromBeforeTheFirstListenerAreReportedAsGap() {
    name = "only-watched";
    await(objects.dict(name).length());
    Value from = facts().get("next");
    await(objects.call(name, "set", 1, 2));
    assertThat(facts(from, 10, 0, true).get("gap")).isEqualTo(DictValue.of("number", 1, "state", Value.none()));
  }

  @Test
  void closingStopsEvenWithinOneFact() {
    await(listening.close());
    listening = await(orders.listen(change -> {
      heard.add(change);
      listening.close();
    }));
    await(orders.clear());
    await(listening.ended());
    await(listening.close());
    assertThat(heard).containsExactly(removed(1));
  }

  @Test
  void valuesOfAnotherClassEndItWithTheReason() {
    await(objects.call(name, "set", 1, 2));
    assertThat(failureOf(listening.ended())).hasMessageContaining("does not fit the proxy's classes");
  }

  @Test
  void itEndsWithItsDict() {
    await(listening.close());
    listening = await(objects.pinned(orders).listen(heard::add));
    await(objects.drop(name));
    assertThat(failureOf(listening.ended())).isInstanceOf(ObjectGone.class);
  }

  @Test
  void itNeedsAnExistingDict() {
    SharedDict<?, ?> missing = objects.existing(SharedDict.class, "missing");
    assertThat(failureOf(missing.listen(heard::add))).isInstanceOf(NoSuchObject.class);
    await(objects.counter("hits").get());
    assertThat(failureOf(objects.call("hits", "facts", 0, 1, 0, true))).isInstanceOf(BadArguments.class)
        .hasMessageContaining("needs a dict");
  }
}
