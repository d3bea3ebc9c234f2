package io.holdfast.model.fields;

import static java.util.regex.Pattern.CASE_INSENSITIVE;
import static java.util.regex.Pattern.COMMENTS;
import static java.util.regex.Pattern.DOTALL;
import static java.util.regex.Pattern.LITERAL;
import static java.util.regex.Pattern.MULTILINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.value.Value;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A restored pattern matches what it matched before, whichever version has stored it. */
class StoredPatternsTest {
  private static final List<String> INPUTS = List.of("error", "ERROR", "warn", "WARN", "a\nb", "a b", "ab", "aB", "AB",
      "error|(?i)warn", "ID-a", "id-A");

  static Stream<Arguments> patterns() {
    Stream<Arguments> spaced = Stream.of("a( ?i)b", "a(# why\n?i)b").map(text -> Arguments.of(text, COMMENTS));
    return Stream.concat(spaced, Stream.of("error|warn", "error|(?i)warn", "(?i)error|warn", "error|(?-i)warn",
        "error|(?i:warn)", "a.(?s)b", "^b|(?m)c", "a (?x) b", "(error)|warn", "ID-(?i)[a-z]+")
        .flatMap(text -> Stream.of(0, CASE_INSENSITIVE, DOTALL | MULTILINE, COMMENTS, LITERAL)
            .map(flags -> Arguments.of(text, flags))));
  }

  private static List<String> found(Pattern pattern) {
    return INPUTS.stream().filter(input -> pattern.matcher(input).find()).toList();
  }

  private static Pattern restored(Pattern pattern) {
    return StoredPatterns.read(StoredPatterns.write(pattern));
  }

  @Test
  void aFlagThatTheTextRepeatsIsNotDropped() {
    Pattern read = StoredPatterns.read(Value.list(Value.of("error|(?i)warn"), Value.of(CASE_INSENSITIVE)));
    assertThat(found(read)).contains("ERROR", "WARN");
    assertThat(found(restored(read))).as("after it was written back").contains("ERROR", "WARN");
  }

  /** Version 0.8 stored {@code flags()}, and compiled the text with those. */
  @ParameterizedTest
  @MethodSource("patterns")
  void aPatternOfVersion08MatchesWhatItMatchedThereAfterARestart(String text, int flags) {
    int stored = Pattern.compile(text, flags).flags();
    List<String> expected = found(Pattern.compile(text, stored));
    Pattern read = StoredPatterns.read(Value.list(Value.of(text), Value.of(stored)));
    assertThat(found(read)).isEqualTo(expected);
    assertThat(found(restored(read))).as("after it was written back").isEqualTo(expected);
  }

  @ParameterizedTest
  @MethodSource("patterns")
  void aNewPatternComesBackExactly(String text, int flags) {
    Pattern original = Pattern.compile(text, flags);
    assertThat(found(restored(original))).isEqualTo(found(original));
    assertThat(found(restored(restored(original)))).isEqualTo(found(original));
  }

  /** Version 0.8 could not open these, because the flags at the end of the text make its beginning invalid. */
  @Test
  void aPatternOfVersion08OpensThoughItsTextSwitchesComments() {
    for (Pattern original : List.of(Pattern.compile("(a|#)(?x) b"), Pattern.compile("a # (\n(?-x) b", COMMENTS))) {
      Pattern read = StoredPatterns.read(Value.list(Value.of(original.pattern()), Value.of(original.flags())));
      assertThat(found(read)).isNotEmpty().isEqualTo(found(original));
    }
  }

  /** A host of 0.9 would drop the flag from a form without the third part. */
  @Test
  void theFormsAreThoseOfVersion09() {
    String text = "error|(?i)warn";
    assertThat(StoredPatterns.write(Pattern.compile(text))).isEqualTo(Value.list(Value.of(text), Value.of(0)));
    assertThat(StoredPatterns.write(Pattern.compile(text, CASE_INSENSITIVE)))
        .isEqualTo(Value.list(Value.of(text), Value.of(CASE_INSENSITIVE), Value.of(true)));
    assertThat(StoredPatterns.write(Pattern.compile("(a)", DOTALL)))
        .isEqualTo(Value.list(Value.of("(a)"), Value.of(DOTALL)));
  }
}
