package io.holdfast.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LogLines;
import io.holdfast.schema.Fields;
import io.holdfast.value.Value;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DroppedFieldsTest {
  private final DroppedFields dropped = new DroppedFields();

  @Test
  void keysThatLookLikeDataStayOutOfTheLog() {
    try (LogLines log = new LogLines(DroppedFields.class).quiet()) {
      Stream.of("ann@example.org", "a\nb", "sk_4f9a77c1", "a".repeat(1_000), 4711)
          .forEach(key -> dropped.add("shop", "get\n", Fields.UNKNOWN, Value.from(key)));
      assertThat(log.messages()).singleElement().asString().contains("'(a key)'").doesNotContain("\n");
    }
  }

  @Test
  void aTypeWithEverNewFieldsNeitherFloodsTheLogNorSilencesOthers() {
    try (LogLines log = new LogLines(DroppedFields.class).quiet()) {
      IntStream.range(0, 500).forEach(i -> dropped.add("shop", "get", Fields.UNKNOWN, Value.of("line" + i)));
      dropped.add("till", "get", Fields.UNKNOWN, Value.of("line1"));
      assertThat(log.messages()).hasSize(DroppedFields.MOST_PER_TYPE + 1);
    }
  }
}
