package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.LogLines;
import io.holdfast.model.Arguments;
import io.holdfast.model.plain.CallersTypes;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shares instances of generic classes, whose type arguments Java has erased. */
class GenericClassesTest extends WithHost {
  record Seat(int row) {
  }

  public static class Slot<T> {
    private T content;

    public void fill(T given) {
      content = given;
    }
  }

  public interface Ranks<N, R> {
    void rank(N name, R rank);

    boolean isTaken(Object rank);

    boolean areTaken(Set<?> ranks);
  }

  public static class Ladder<N, R> implements Ranks<N, R> {
    private final Map<R, N> names = new HashMap<>();

    @Override
    public void rank(N name, R rank) {
      names.put(rank, name);
    }

    @Override
    public boolean isTaken(Object rank) {
      return names.containsKey(rank);
    }

    @Override
    public boolean areTaken(Set<?> ranks) {
      return names.keySet().containsAll(ranks);
    }
  }

  interface SlotView<T> {
    Future<Void> fill(T given);
  }

  @ParameterizedTest
  @EnumSource(names = {"BARE", "INTERFACES"})
  void theTypesOfTheFirstProxyApplyToEveryCaller(Proxying way) {
    Cache<Integer, String> local = CacheBuilder.newBuilder().build();
    local.put(1, "one");
    String name = share(way.around(local));
    call(name, "get_if_present", "five");
    Cache<Integer, String> cache = objects.blocking().existing(Cache.class, name, Integer.class, String.class);
    assertThat(cache.getIfPresent(1)).isEqualTo("one");
    cache.put(1, "uno");
    call(name, "put", 2, "due");
    assertThat(local.asMap()).isEqualTo(Map.of(1, "uno", 2, "due"));
    cache.invalidateAll(List.of(1));
    assertThat(local.asMap()).containsOnlyKeys(2);
  }

  @Test
  @SuppressWarnings("unchecked") // the class of a view is raw
  void aViewGivesNestedTypesToAClassWithoutOverloads() {
    Slot<Set<Short>> slot = new Slot<>();
    SlotView<Set<Short>> view = objects.existing(SlotView.class, share(slot),
        new TypeReference<Set<Short>>() { }.getType());
    await(view.fill(Set.of((short) 1)));
    assertThat(slot.content).containsExactly((short) 1);
  }

  @Test
  void whatAnUntypedCallerHasStoredIsStillFound() {
    String name = share(new TreeMap<>());
    call(name, "put", 1, "one");
    Map<Integer, String> map = objects.blocking().existing(Map.class, name, Integer.class, String.class);
    try (LogLines log = new LogLines(CallersTypes.class)) {
      assertThat(map.put(1, "uno")).isEqualTo("one");
      assertThat(map.get(1)).isEqualTo("uno");
      assertThat(log.messages()).singleElement().asString().contains("an earlier caller", "typeArguments");
    }
  }

  @Test
  void anArgumentWhoseClassWouldBeAGuessIsRefusedUntilTheTypesAreNamed() {
    Cache<Integer, String> local = CacheBuilder.newBuilder().build();
    local.put(1, "one");
    String cache = share(local);
    call(share(new ArrayList<>()), "add", 1);
    assertThat(call(cache, "get_if_present", "one")).isNull();
    for (Object key : List.of(1, 0.5, Map.of("row", 1), List.of(1))) {
      assertThatThrownBy(() -> call(cache, "get_if_present", key)).isInstanceOf(BadArguments.class)
          .hasMessageContaining("typeArguments");
      assertThatThrownBy(() -> call(cache, "put", key, "uno")).isInstanceOf(BadArguments.class);
    }
    Cache<Integer, String> typed = objects.blocking().existing(Cache.class, cache, Integer.class, String.class);
    assertThat(List.of(typed.getIfPresent(1), call(cache, "get_if_present", 1))).containsOnly("one");
  }

  @Test
  @SuppressWarnings("unchecked") // the class of a view is raw
  void aProxyNamesItsTypesAlsoIfTheyAreThoseThatErasureGives() {
    Cache<Long, String> local = CacheBuilder.newBuilder().build();
    local.put(1L, "one");
    Cache<Long, String> typed = objects.blocking().existing(Cache.class, share(local), Long.class, String.class);
    assertThat(typed.getIfPresent(1L)).isEqualTo("one");
  }

  @SuppressWarnings("rawtypes") // as in code from before generics
  public static class RawLadder extends Ladder {
  }

  @Test
  @SuppressWarnings("unchecked") // the class is raw
  void aRawSubclassNeedsTypesAsItsGenericSuperclassDoes() {
    RawLadder ladder = new RawLadder();
    ladder.rank("ann", 1);
    assertThatThrownBy(() -> call(share(ladder), "is_taken", 1)).isInstanceOf(BadArguments.class)
        .hasMessageContaining("typeArguments");
    String typed = share(ladder, options -> options.typeArguments(Ranks.class, String.class, Integer.class));
    assertThat(call(typed, "is_taken", 1)).isEqualTo(true);
  }

  @Test
  void aDeploymentMayDeclareThatAClassTakesAnything() {
    Slot<Object> slot = new Slot<>();
    await(vertx().deployVerticle(SharedVerticle.ofPlain("any", slot).typeArguments(Slot.class, Object.class)));
    call("any", "fill", 1);
    assertThat(slot.content).isEqualTo(1L);
  }

  @Test
  void anUntypedParameterFindsWhatWasStoredAsAnyTypeArgument() {
    Ranks<String, Integer> ranks = objects.blocking().existing(Ranks.class, share(new Ladder<>()), String.class,
        Integer.class);
    ranks.rank("ann", 1);
    assertThat(List.of(ranks.isTaken(1), ranks.areTaken(Set.of(1)))).containsOnly(true);
  }

  @Test
  void askingForTheSizeChoosesNoTypes() {
    List<Long> local = new ArrayList<>();
    String name = share(local);
    List<Short> ofReader = objects.blocking().existing(List.class, name, Short.class);
    assertThat(ofReader.size()).isZero();
    call(name, "add", 1);
    assertThat(local).containsExactly(1L);
  }

  @ParameterizedTest
  @EnumSource(names = {"BARE", "INTERFACES"})
  void aDeploymentNamesAnyTypes(Proxying way) {
    Cache<Seat, Short> cache = CacheBuilder.newBuilder().build();
    String name = "prices-" + way;
    await(vertx().deployVerticle(SharedVerticle.ofPlain(name, way.around(cache))
        .typeArguments(Cache.class, Seat.class, Short.class)));
    call(name, "put", Map.of("row", 1), 5);
    assertThat(cache.asMap()).isEqualTo(Map.of(new Seat(1), (short) 5));
    assertThat(call(name, "get_if_present", Map.of("row", 1))).isEqualTo(5L);
    assertThatThrownBy(() -> call(name, "put", "first", 5)).isInstanceOf(BadArguments.class);
  }

  @Test
  void aSingletonTakesTypeArgumentsToo() {
    Table<Integer, Short, Byte> table = HashBasedTable.create();
    table.put(1, (short) 2, (byte) 3);
    await(vertx().deployVerticle(SharedVerticle.singleton("table", Table.class, () -> table)
        .typeArguments(Table.class, Integer.class, Short.class, Byte.class).reading("get")));
    assertThat(List.of(call("table", "get", 1, 2), call("table", "contains_column", 2),
        call("table", "contains_value", 3))).containsExactly(3L, true, true);
  }

  @Test
  void typeArgumentsMustFitTheClass() {
    SharedVerticle names = SharedVerticle.ofPlain("names", new ArrayList<String>() { });
    assertThatThrownBy(() -> names.typeArguments(List.class)).hasMessageContaining("type parameters [E]");
    for (Class<?> generic : List.of(List.class, Set.class)) {
      assertThatThrownBy(() -> await(vertx().deployVerticle(names.typeArguments(generic, Integer.class))))
          .hasMessageContaining("is not a " + generic.getName() + "<java.lang.Integer>");
    }
  }

  @Test
  void aCallerCannotNameAnyOtherClass() {
    for (String type : List.of(Seat.class.getName(), "java.util.List<", "", ";;",
        "java.util.Map<java.lang.String,java.lang.Integer>" + ";".repeat(1_000))) {
      Slot<Object> slot = new Slot<>();
      assertThatThrownBy(() -> await(objects.call(share(slot), "fill", Arguments.positional(DictValue.of("row", 1))
          .withTypeArguments("View;T=" + type)))).hasMessageContaining("typeArguments");
      assertThat(slot.content).isNull();
    }
  }
}
