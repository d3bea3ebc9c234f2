package io.holdfast.client.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.atomic.AtomicMarkableReference;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicStampedReference;
import org.junit.jupiter.api.Test;

/** Shares classes that compare by identity. */
class ExpectedValuesTest extends WithHost {
  @Test
  void anAtomicReferenceComparesByValue() {
    String name = share(new AtomicReference<>("idle"));
    assertThat(call(name, "compare_and_set", "idle", "busy")).isEqualTo(true);
    assertThat(call(name, "compare_and_set", "idle", "lost")).isEqualTo(false);
    assertThat(call(name, "compare_and_exchange", "idle", "lost")).isEqualTo("busy");
    assertThat(call(name, "compare_and_exchange", "busy", null)).isEqualTo("busy");
    assertThat(call(name, "compare_and_set", null, "idle")).isEqualTo(true);
    assertThat(call(share(new AtomicReference<>(new int[] {1})), "compare_and_set", List.of(1), null)).isEqualTo(true);
  }

  @Test
  void stampsAndMarksStillCount() {
    String stamped = share(new AtomicStampedReference<>("a", 1));
    assertThat(call(stamped, "compare_and_set", "a", "b", 9, 2)).isEqualTo(false);
    assertThat(call(stamped, "attempt_stamp", "a", 9)).isEqualTo(true);
    assertThat(call(stamped, "compare_and_set", "a", "b", 9, 2)).isEqualTo(true);
    assertThat(call(share(new AtomicMarkableReference<>("a", false)), "attempt_mark", "a", true)).isEqualTo(true);
  }

  @Test
  void anEqualObjectThatIsSetMeanwhileIsReplacedToo() {
    AtomicReference<Object> state = new AtomicReference<>();
    String name = share(state);
    for (String operation : List.of("compare_and_set", "compare_and_exchange")) {
      state.set(new Object() {
        @Override
        public boolean equals(Object other) {
          state.set("idle");
          return true;
        }

        @Override
        public int hashCode() {
          return 0;
        }
      });
      call(name, operation, "idle", "busy");
      assertThat(state).hasValue("busy");
    }
  }

  @Test
  void aMapOfIdentitiesIsRefused() {
    assertThatThrownBy(() -> share(new IdentityHashMap<>())).hasMessageContaining("by identity");
  }
}
