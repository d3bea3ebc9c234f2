package io.holdfast.actor.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FullKeysTest {
  @Test
  void itNamesALimitedNumberOfKeysAndForgetsThoseThatAreNotUsed() {
    FullKeys full = new FullKeys();
    IntStream.rangeClosed(0, FullKeys.MOST).forEach(key -> full.add("room/" + key, 900_000, 0));
    full.add("room/3", 950_000, 1);

    assertThat(full.findings(1)).hasSize(FullKeys.MOST);
    assertThat(full.findings(FullKeys.SHOWN_MS)).singleElement().asString().contains("room/3", "950,000");
  }
}
