package io.holdfast.actor.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.code.KnownSchemas;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.actor.store.BacklogIndex.Receiver;
import io.holdfast.journal.format.Pauses;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PausedTasksTest {
  @ParameterizedTest
  @CsvSource({"bank.charge, bank, debit, true", "bank.debit, bank, charge, true", "bank.charge, bank, refund, false",
      "order.charge, order.debit, run, true", "order.debit, order.charge, run, true",
      "order.charge, order.refund, run, false", "cart/, bank, debit, false"})
  void aRenamedTaskIsPausedUnderBothNames(String paused, String destination, String operation, boolean isCovered) {
    KnownSchemas schemas = new KnownSchemas();
    List.of("bank", "order").forEach(owner -> schemas.note(owner, ClassSchema.parse(
        DictValue.of("tasks", DictValue.of("debit", DictValue.of("x-formerly", List.of("charge")))))));
    assertThat(PausedTasks.include(new LineKey("order", Receiver.TASK, destination, operation),
        Pauses.NONE.with(paused, true, 1), schemas)).isEqualTo(isCovered);
  }
}
