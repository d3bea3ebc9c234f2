package io.holdfast.journal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.value.DictValue;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StoredObjectTest {
  @Test
  void aSnapshotKeepsEveryAcknowledgementOfASessionWhateverItsWatermark() {
    StoredObject object = new StoredObject(new Made("jobs", 1, "own", DictValue.of()));
    for (Progress progress : List.of(new Progress("s", 9, new long[] {2, 4, 6}),
        new Progress("s", 9, new long[] {2, 6}), new Progress("s", 3, null))) {
      object.add(new Turn(1, 1, List.of(), List.of(progress), List.of(), null));
    }
    Progress kept = object.capture().sessions().getFirst();
    assertThat(LongStream.range(1, 11).filter(call -> !kept.covers(call))).containsExactly(6L, 9L, 10L);
  }
}
