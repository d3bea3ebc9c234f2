package io.holdfast.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class SurrogatesTest {
  @Test
  void textHasALoneSurrogateExactlyIfUtf8CannotEncodeIt() {
    for (String filler : List.of("é", "\ud7ff", "\ue000")) {
      for (String part : List.of("", "\ud800", "\udfff", "\ud83d\ude00", "\ude00\ud83d", "\ud83d\ud83d\ude00")) {
        for (int before : new int[] {0, 1, 1_022, 1_023, 1_024, 2_047, 2_048, 2_500}) {
          for (int after : new int[] {0, 1, 1_024}) {
            String text = filler.repeat(before) + part + filler.repeat(after);
            assertThat(Surrogates.hasLone(text)).as("at %d of %d", before, text.length())
                .isEqualTo(!StandardCharsets.UTF_8.newEncoder().canEncode(text));
          }
        }
      }
    }
  }
}
