package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.value.Value;
import org.junit.jupiter.api.Test;

class FirstAnswerTest {
  @Test
  void anErasureLeavesNothingOfAnErrorAndKeepsAnAnswerWithoutAResult() {
    FirstAnswer erased = new FirstAnswer("f", null, new Empty("no mail for ann")).erased();
    assertThat(erased.storable().toString()).contains("has failed").doesNotContain("ann");
    assertThat(new FirstAnswer("f", Value.none(), null).erased().result()).isEqualTo(Value.none());
  }

  @Test
  void anErrorWithoutAMessageIsReadAgain() {
    Value stored = EntryBytes.valueOf(EntryBytes.stored(1, new FirstAnswer("f", null, new Empty(null)).storable()));
    assertThat(FirstAnswer.read(stored).failure()).isInstanceOf(Empty.class).hasMessage(null);
  }
}
