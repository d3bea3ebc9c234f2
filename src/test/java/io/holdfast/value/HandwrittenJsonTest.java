package io.holdfast.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HandwrittenJsonTest {
  @ParameterizedTest
  @ValueSource(strings = {"{\"a\": [1, 2]}", "// why\n{\"a\": [1, 2,],} # so",
      "{/* two */ \"a\":\r\n\t[1, 2]\r\n}\r\n\r\n"})
  void whatPeopleWriteIsRead(String text) {
    for (byte[] content : new byte[][] {text.getBytes(StandardCharsets.UTF_8),
        ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8), ("\uFEFF" + text).getBytes(StandardCharsets.UTF_16LE),
        text.getBytes(StandardCharsets.UTF_16)}) {
      assertThat(HandwrittenJson.read(content).toString()).isEqualTo("{\"a\":[1,2]}");
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '\0', value = {
      "{\"a\": NaN}|line 1, column |word",
      "{\"a\": secret}|line 1, column |double quotes",
      "{a: 1}|line 1, column 2: |double quote",
      "{'a': 1}|line 1, column 2: |single",
      "{\"a\" 1}|line 1, column 6: |colon",
      "{\"a\": 1 \"b\": 2}|line 1, column |check the commas",
      "{\"a\": 1,, \"b\": 2}|line 1, column |unexpected ,",
      "{\"a\": 1|line 1, column |closing }",
      "{\"a\": \"1|line 1, column |missing",
      "{\"a\": 1}}|line 1, column |check the brackets",
      "{\"a\": 1, \"a\": 2}|line 1, column |'a' is given twice",
      "{\"a\": \"C:\\data\"}|line 1, column |written twice",
  })
  void anErrorSaysWhereAndWhatToDo(String text, String where, String what) {
    assertThatThrownBy(() -> HandwrittenJson.read(text)).isInstanceOf(BadJson.class).hasMessageStartingWith(where)
        .hasMessageContaining(what).message().doesNotContain("secret", "code ", "Feature", "enable");
  }

  @Test
  void otherEncodingsAreNamed() {
    byte[] latin = "{\n\"a\": \"Jörg\"}".getBytes(StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> HandwrittenJson.read(latin)).isInstanceOf(BadJson.class)
        .hasMessageStartingWith("line 2: ").hasMessageContaining("save the text as UTF-8");
    assertThatThrownBy(() -> HandwrittenJson.read(" \n")).isInstanceOf(BadJson.class).hasMessageContaining("empty");
  }
}
