package io.holdfast.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One case of {@code change-report/cases.txt}, in one language. */
record ChangeCase(String name, List<String> lines, boolean isJava) {
  static final Path FILES = Path.of("src/test/resources/change-report").toAbsolutePath();
  private static final List<String> DEFAULTS = List.of("0 version: 1", "0 fields: String site ### site: str = ''",
      "0 site: \"north\"", "0 up: new State(battery, boxes, site) ### state", "0 readings: 0", "0 reminders: 0",
      "0 operation: refund", "0 other: charge", "0 parameters: long cents ### cents: int",
      "0 argument: 500L ### 500", "0 collection: readings");
  private static final Pattern PART = Pattern.compile("(\\d) (\\w+): ?(.*)");

  static List<ChangeCase> all(boolean isJava) throws IOException {
    return Stream.of(Files.readString(FILES.resolve("cases.txt")).split("\n== ")).skip(1)
        .map(text -> text.lines().toList()).map(lines -> new ChangeCase(lines.get(0), lines, isJava)).toList();
  }

  /** The expected report, in which T stands for the type. */
  List<String> report() {
    return lines.stream().filter(line -> line.startsWith("| "))
        .map(line -> own(line.substring(2)).replaceAll("\\bT\\b", name)).toList();
  }

  /** A line of the template that begins with ?PART is left out unless the release has that part. */
  String source(String template, int release) {
    Map<String, String> parts = new HashMap<>(Map.of("name", name));
    Stream.concat(DEFAULTS.stream(), lines.stream()).map(PART::matcher).filter(Matcher::matches)
        .filter(part -> Integer.parseInt(part.group(1)) <= release)
        .forEach(part -> parts.put(part.group(2), own(part.group(3))));
    parts.put("first", release == 0 ? "" : null);
    parts.put("later", parts.get("version").equals("1") ? null : "");
    String chosen = Pattern.compile("(?m)^\\?(\\w+)(.*)").matcher(template)
        .replaceAll(line -> parts.get(line.group(1)) == null ? "" : "$2");
    return Pattern.compile("\\$(\\w+)\\$").matcher(chosen)
        .replaceAll(part -> Matcher.quoteReplacement(parts.getOrDefault(part.group(1), "")));
  }

  private String own(String both) {
    String[] each = both.split(" ### ");
    return each[isJava ? 0 : each.length - 1];
  }
}
