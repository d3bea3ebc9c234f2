package io.holdfast.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.util.VersionUtil;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JacksonVersionsTest {
  @ParameterizedTest
  @CsvSource({"2.15.2, 2.15.2, jackson-core 2.15.2", "2.21.0, 2.17.3, jackson-databind 2.17.3",
      "2.18.0, 2.18.0, another cause"})
  void anOldVersionIsNamedButWhatWorksIsNotRefused(String core, String databind, String message) {
    JacksonVersions versions = new JacksonVersions(VersionUtil.parseVersion(core, "", ""),
        VersionUtil.parseVersion(databind, "", ""));
    assertThat(versions.explaining(() -> "made")).isEqualTo("made");
    assertThatThrownBy(() -> versions.explaining(() -> {
      throw new NoSuchMethodError("another cause");
    })).hasMessageContaining(message);
  }
}
