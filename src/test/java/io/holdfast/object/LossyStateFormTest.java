package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.ObjectKit;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.value.Value;
import java.util.Comparator;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The state of a strict plain class must come back the same, and its {@code restore()} may see to that. */
class LossyStateFormTest {
  /** Takes the set that it is given, which has no comparator. */
  @StateVersion(1)
  public static class Ranking implements StateForm<Ranking.State> {
    record State(SortedSet<String> names) {
    }

    SortedSet<String> names = new TreeSet<>(Comparator.reverseOrder());

    public String add(String name) {
      names.add(name);
      return names.first();
    }

    @Override
    public State state() {
      return new State(names);
    }

    @Override
    public void restore(State state) {
      names = state.names();
    }
  }

  /** Fills its own set. */
  @StateVersion(1)
  public static class CarefulRanking extends Ranking {
    @Override
    public void restore(State state) {
      names.clear();
      names.addAll(state.names());
    }
  }

  @Test
  void aComparatorThatRestoreLosesFailsTheCall() {
    ObjectKit kit = ObjectKit.of(ObjectType.ofPlainClass("ranking", Ranking.class, Set.of()));
    assertThat(kit.callAnonymously("add", "a").failure()).hasMessageContaining("without its comparator");
    assertThat(kit.facts()).hasSize(1);
  }

  @Test
  void aComparatorThatRestoreKeepsIsNoLoss() {
    ObjectKit kit = ObjectKit.of(ObjectType.ofPlainClass("ranking", CarefulRanking.class, Set.of()));
    kit.callAnonymously("add", "a");
    assertThat(kit.callAnonymously("add", "c").result()).isEqualTo(Value.of("c"));
    assertThat(kit.restarted().callAnonymously("add", "b").result()).isEqualTo(Value.of("c"));
  }
}
