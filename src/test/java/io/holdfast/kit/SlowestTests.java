package io.holdfast.kit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints the ten test classes that took longest, from the reports of Surefire and Failsafe. Its arguments are the
 * directory of the build, and the instant at which that began: older reports are those of other runs.
 *
 * <p>It runs as a source file, so it may use no other class of the project.
 */
public final class SlowestTests {
  private static final int SHOWN = 10;
  private static final Pattern SUMMARY = Pattern.compile("Time elapsed: ([\\d.]+) s.* -- in \\S*\\.(\\S+)");

  private SlowestTests() {
  }

  public static void main(String[] arguments) throws IOException {
    Instant start = Instant.parse(arguments[1]);
    Map<String, Double> seconds = new HashMap<>();
    try (Stream<Path> reports = Files.find(Path.of(arguments[0]), 2, (file, attributes) ->
        file.toString().endsWith(".txt") && file.getParent().getFileName().toString().contains("-reports")
            && attributes.lastModifiedTime().toInstant().isAfter(start))) {
      for (Path report : reports.toList()) {
        Matcher summary = SUMMARY.matcher(Files.readString(report, StandardCharsets.ISO_8859_1));
        if (summary.find()) {
          seconds.merge(summary.group(2), Double.valueOf(summary.group(1)), Double::sum);
        }
      }
    }
    if (!seconds.isEmpty()) {
      System.out.printf(Locale.ROOT, "The slowest of %d test classes, which took %.0f s in all, some side by side:%n",
          seconds.size(), seconds.values().stream().mapToDouble(each -> each).sum());
      seconds.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).limit(SHOWN)
          .forEach(each -> System.out.printf(Locale.ROOT, "%6.1f s  %s%n", each.getValue(), each.getKey()));
    }
  }
}
