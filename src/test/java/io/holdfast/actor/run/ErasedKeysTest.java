package io.holdfast.actor.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.call.ActorNames;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ErasedKeysTest {
  @Test
  void aTombstoneIsAnActorInThePartitionOfItsName() {
    for (int count : List.of(2, 7, PartitionLayout.MOST_PARTITIONS)) {
      PartitionLayout layout = new PartitionLayout(1, "c", count, 3, 0, Map.of("till", true), Set.of(), List.of(),
          List.of());
      IntStream.range(0, 300).boxed().flatMap(key -> Stream.of("till/ann" + key, "till/{ann" + key + "}cart"))
          .forEach(name -> {
            String tombstone = ErasedKeys.tombstoneOf(name);
            assertThat(layout.partitionOf(tombstone)).as(name).isEqualTo(layout.partitionOf(name));
            assertThat(ActorNames.key(tombstone)).doesNotContain("ann");
          });
    }
  }

  @Test
  void theStoredFormsStay() {
    assertThat(ErasedKeys.tombstoneOf("till/ann") + " " + CallFingerprint.idAtTombstone("till/ann", "id"))
        .isEqualTo("till/%00erased-0<B:KFJ 7wHgixvnS-ITqdufOuUK");
  }
}
