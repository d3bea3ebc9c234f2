package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.model.call.TraceContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of W3C Trace Context. */
class TraceContextTest {
  private static final String TRACE = "0123456789abcdef0123456789abcdef";
  private static final String IDS = "-" + TRACE + "-00000000000000aa-";

  @ParameterizedTest
  @ValueSource(strings = {"00-00000000000000000000000000000000-00000000000000aa-01",
    "00-" + TRACE + "-0000000000000000-01", "ff" + IDS + "01", "00" + IDS + "01-more", "00" + IDS + "0A",
    "01" + IDS + "01more", "01" + IDS + "1", "01" + IDS + "01-more,00" + IDS + "01", ""})
  void anInvalidParentIsDroppedWithItsState(String parent) {
    assertThat(TraceContext.of(parent, "shop=1")).isNull();
  }

  @Test
  void aLaterVersionGoesOnAsVersionZeroWithWhatThatKnows() {
    assertThat(TraceContext.of("cc" + IDS + "09-what-comes-later", "shop=1"))
        .isEqualTo(new TraceContext("00" + IDS + "01", "shop=1"));
    assertThat(TraceContext.of("01" + IDS + "f0", null)).isEqualTo(new TraceContext("00" + IDS + "00", ""));
  }

  @Test
  void whiteSpaceIsAllowedWhereHttpAllowsIt() {
    assertThat(TraceContext.of(" 00" + IDS + "03\t", "shop=1,\tbank=2"))
        .isEqualTo(new TraceContext("00" + IDS + "03", "shop=1,\tbank=2"));
  }
}
