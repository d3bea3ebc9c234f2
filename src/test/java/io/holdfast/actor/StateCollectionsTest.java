package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.store.ActorFact.SortedStateSet;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.FactObject;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.model.SharedType;
import io.holdfast.model.marks.Bookkeeping;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The maps and sets of a state behave the same after their actor was unloaded. */
class StateCollectionsTest {
  @SharedType("board")
  interface Board {
    Future<String> add(String name);
  }

  static class Bean {
    public Map<String, Integer> scores;
  }

  record Names(Set<String> names, Map<String, Set<String>> groups, Object any) {
  }

  record WithBean(Bean bean) {
  }

  static final class NamesActor extends Actor<Names> implements Board {
    private final Supplier<Names> first;
    private final BiFunction<NamesActor, String, Object> step;

    NamesActor(Supplier<Names> first, BiFunction<NamesActor, String, Object> step) {
      this.first = first;
      this.step = step;
    }

    @Override
    protected Names initial() {
      return first.get();
    }

    @Override
    public Future<String> add(String name) {
      return Future.succeededFuture(step.apply(this, name).toString());
    }
  }

  static final class BeanActor extends Actor<WithBean> implements Board {
    @Override
    protected WithBean initial() {
      Bean bean = new Bean();
      bean.scores = new TreeMap<>();
      return new WithBean(bean);
    }

    @Override
    public Future<String> add(String name) {
      state().bean().scores.put(name, 1);
      return Future.succeededFuture(state().bean().scores.keySet().toString());
    }
  }

  private static ActorKit<Board> kit(Supplier<Names> first, BiFunction<NamesActor, String, Object> step) {
    return ActorKit.of(Actors.of(NamesActor.class, () -> new NamesActor(first, step)), Board.class, "1");
  }

  /** Adds one name in a loaded actor, one after unloading, and one after a restart. */
  private static Future<String> addAll(ActorKit<Board> kit) {
    kit.actor().add("c");
    kit.actor().add("a");
    kit.advance(Duration.ofMinutes(1)).actor().add("d");
    return kit.restart().actor().add("b");
  }

  @Test
  @SuppressWarnings("unchecked")
  void whatWasSortedGoesOnSortingAndNothingElseBeginsTo() {
    Supplier<Names> first = () -> new Names(new TreeSet<>(), new LinkedHashMap<>(), new TreeMap<>());
    assertThat(addAll(kit(first, (actor, name) -> {
      Names state = actor.state();
      state.names().add(name);
      state.groups().computeIfAbsent("tree", key -> new TreeSet<>()).add(name);
      state.groups().computeIfAbsent("linked", key -> new LinkedHashSet<>()).add(name);
      ((Map<String, Object>) state.any()).put(name, true);
      return List.of(state.names(), state.groups(), ((Map<?, ?>) state.any()).keySet());
    })).result()).isEqualTo("[[a, b, c, d], {tree=[a, b, c, d], linked=[c, a, d, b]}, [a, b, c, d]]");
    assertThat(addAll(ActorKit.of(BeanActor.class, "1")).result()).isEqualTo("[a, b, c, d]");
  }

  @Test
  void aSetWithAComparatorMayBeBuiltAnewForEachChange() {
    ActorKit<Board> kit = kit(() -> new Names(Set.of(), Map.of(), null), (actor, name) -> {
      Set<String> names = new TreeSet<>(Comparator.reverseOrder());
      names.addAll(actor.state().names());
      names.add(name);
      actor.setState(new Names(names, Map.of(), null));
      return names;
    });
    assertThat(addAll(kit).result()).isEqualTo("[d, c, b, a]");
    assertThat(kit.state(Names.class).orElseThrow().names()).containsExactly("d", "c", "b", "a");
  }

  @Test
  void butItTakesNoNewMemberInPlace() {
    Supplier<Names> first = () -> new Names(new TreeSet<>(Comparator.reverseOrder()),
        new TreeMap<>(Comparator.reverseOrder()), null);
    assertThat(kit(first, (actor, name) -> actor.state().names().add(name)).actor().add("a").cause())
        .hasMessageContaining("had a comparator");
    assertThat(addAll(kit(first, (actor, name) -> actor.state().groups().computeIfAbsent(name, key -> Set.of())))
        .cause()).hasMessageContaining("had a comparator");
  }

  @Test
  void actorsDoNotShareAFirstStateThatIsAConstant() {
    Names constant = new Names(new LinkedHashSet<>(), Map.of(), new ArrayList<>());
    ActorKit<Board> kit = kit(() -> constant, (actor, name) -> actor.state().names().add(name) + " "
        + actor.state().names());
    kit.actor().add("ann");
    assertThat(kit.actor(Board.class, "2").add("bob").result()).isEqualTo("true [bob]");
  }

  /** Journals have these bytes, so they stay as they are. */
  @Test
  void theFactHasItsFormAndWatchersGetTheUsualOne() {
    SortedStateSet fact = new SortedStateSet(1, DictValue.of("a", DictValue.of()), List.of(1), List.of());
    FactCodec codec = FactObject.STORED.facts();
    assertThat(codec.encode(fact)).asString()
        .isEqualTo("[\"sorted_state_set\",{\"version\":1,\"state\":{\"a\":{}},\"natural\":[1],\"compared\":[]}]");
    assertThat(codec.isReadable(fact, 3)).isFalse();
    assertThat(Bookkeeping.forWatchers(fact)).isEqualTo(new StateSet(1, fact.state()));
  }
}
