package io.holdfast.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.kit.ObjectKit;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Until protocol 6, a queue had to have a limit for its dead letters, by default 1,000. */
class ChangedDefaultsTest {
  private static final String LIMIT = "max_dead_letters";

  static Stream<ObjectType> queues() {
    return BuiltInTypes.all().stream()
        .filter(type -> type.options().stream().anyMatch(option -> option.name().equals(LIMIT)));
  }

  @ParameterizedTest
  @MethodSource("queues")
  void aNewQueueKeepsAsManyAsAllHostsAllow(ObjectType type) {
    assertThat(ChangedDefaults.complete(type, DictValue.of(), 6).get(LIMIT)).isEqualTo(Value.of(0));
    assertThat(ChangedDefaults.complete(type, DictValue.of(), 5).get(LIMIT)).isEqualTo(Value.of(1_000_000));
    assertThat(ChangedDefaults.complete(type, DictValue.of(LIMIT, 7), 5).get(LIMIT)).isEqualTo(Value.of(7));
  }

  @ParameterizedTest
  @MethodSource("queues")
  void aLimitIsRemovedOnlyWhenAllHostsAreUpgraded(ObjectType type) {
    try (ObjectKit kit = ObjectKit.of(type, LIMIT, 1_000)) {
      kit.faults().protocol(5);
      assertThat(kit.callAnonymously("change_options", DictValue.of(LIMIT, 0)).failure())
          .isInstanceOf(Unavailable.class);
      kit.faults().protocol(6);
      kit.callAnonymously("change_options", DictValue.of(LIMIT, 0)).result();
    }
  }

  @ParameterizedTest
  @MethodSource("queues")
  void aProgramThatNamesTheFormerDefaultFindsTheQueueOfOneThatNamesNone(ObjectType type) {
    for (int protocol : new int[] {5, 6}) {
      ObjectOptions options = new ObjectOptions(type, ChangedDefaults.complete(type, DictValue.of(), protocol));
      options.requireHad("jobs", DictValue.of(LIMIT, 1_000));
      assertThatThrownBy(() -> options.requireHad("jobs", DictValue.of(LIMIT, 999))).isInstanceOf(WrongType.class);
    }
    ObjectOptions limited = new ObjectOptions(type, type.completeOptions(DictValue.of(LIMIT, 7)));
    assertThatThrownBy(() -> limited.requireHad("jobs", DictValue.of(LIMIT, 1_000))).isInstanceOf(WrongType.class);
  }
}
