package io.holdfast.kit;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the tests in what unittest or Node's runner has printed. Maven's summary shows only a failure's first line. */
public final class SuiteOutput {
  private static final int MOST_NAMED = 10;
  private static final Pattern FAILED = Pattern.compile(
      "(?m)^(?:(?:FAIL|ERROR): (\\w+ \\(\\S+\\))| *(?:FAILED(?! \\()|not ok \\d+ -|✖(?! failing tests)) (.+))");
  private static final Pattern SEEN = Pattern.compile("(?m)^(?:(test\\w* \\(\\S+\\))| *(?:# Subtest:|✔) (.+))");

  private SuiteOutput() {
  }

  /** The beginning of a message; empty if no test has failed. */
  public static String failures(String output) {
    String names = FAILED.matcher(output).results().map(found -> found.group(found.group(1) == null ? 2 : 1))
        .distinct().limit(MOST_NAMED).collect(Collectors.joining(", "));
    return names.isEmpty() ? "" : "failed: " + names + "; ";
  }

  /** The test that runs. Node names a test only when it has ended. */
  public static Optional<String> running(String output) {
    return SEEN.matcher(output).results().reduce((earlier, later) -> later)
        .map(found -> found.group(1) != null ? found.group(1) : "the test after '" + found.group(2) + "'");
  }
}
