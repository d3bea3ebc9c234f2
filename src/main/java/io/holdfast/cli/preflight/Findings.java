package io.holdfast.cli.preflight;

import io.holdfast.server.settings.Terminal;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/** Counts what a preflight has tried and found. Its size does not grow with the number of values. */
@ApiStatus.Internal
public final class Findings {
  /** For each type and place. An error of a user's class may have another text for each value. */
  static final int MOST_REASONS = 20;
  private static final int EXAMPLES = 3;
  private static final int LONGEST_REASON = 1_000;
  private static final Pattern NUMBER = Pattern.compile("\\b\\d+\\b");

  /** What a finding means for the deployment. */
  enum Severity {
    /** The new code would decline the value. */
    STUCK("would be declined"),
    /** The new code would take the value with a warning, because its class is not strict. */
    LOSS("would be read with a loss"),
    /** Programs that still run the old code would fail. */
    BREAK("would break"),
    NOTE("would be ignored"),
    UNCHECKED("could not be checked");

    private final String verb;

    Severity(String verb) {
      this.verb = verb;
    }

    boolean fails() {
      return this != NOTE && this != UNCHECKED;
    }
  }

  private record Group(String type, String place, Severity severity) {
  }

  private static final class Finding {
    private final String reason;
    private final Set<String> examples = new LinkedHashSet<>();
    private long count; // 0 if it concerns no stored value

    Finding(String reason) {
      this.reason = reason;
    }
  }

  private final Map<String, Map<String, Long>> fitting = new TreeMap<>();
  private final Map<Group, Map<String, Finding>> findings = new LinkedHashMap<>();

  Findings(Collection<String> types) {
    types.forEach(type -> fitting.put(type, new LinkedHashMap<>()));
  }

  void fits(String type, String place) {
    fitting.get(type).merge(place, 1L, Long::sum);
  }

  /** Adds a finding about one stored value. Reasons that differ only in numbers count as one. */
  void add(String type, String place, Severity severity, String reason, String example) {
    Map<String, Finding> group = group(type, place, severity);
    String shown = reason.length() <= LONGEST_REASON ? reason : reason.substring(0, LONGEST_REASON) + "…";
    String key = NUMBER.matcher(shown).replaceAll("0");
    Finding finding = group.size() < MOST_REASONS || group.containsKey(key)
        ? group.computeIfAbsent(key, first -> new Finding(shown))
        : group.computeIfAbsent("", first -> new Finding("for further reasons, such as: " + shown));
    finding.count++;
    if (finding.examples.size() < EXAMPLES) {
      finding.examples.add(example);
    }
  }

  /** Adds a finding that concerns no single value. The type is empty if it concerns all. */
  void add(String type, String place, Severity severity, String sentence) {
    group(type, place, severity).putIfAbsent(sentence, new Finding(sentence));
  }

  private Map<String, Finding> group(String type, String place, Severity severity) {
    return findings.computeIfAbsent(new Group(type, place, severity), first -> new LinkedHashMap<>());
  }

  /** Returns the number of findings that speak against the deployment. */
  public int problems() {
    return findings.entrySet().stream().filter(group -> group.getKey().severity.fails())
        .mapToInt(group -> group.getValue().size()).sum();
  }

  private boolean isComplete() {
    return findings.keySet().stream().noneMatch(group -> group.severity == Severity.UNCHECKED);
  }

  /** Returns the report for people. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    fitting.forEach((type, counts) -> {
      List<String> parts = counts.entrySet().stream().map(each -> counted(each.getValue(), each.getKey())).toList();
      if (!parts.isEmpty()) {
        int last = parts.size() - 1;
        lines.add(type + ": " + (last == 0 ? "" : String.join(", ", parts.subList(0, last)) + " and ")
            + parts.get(last) + (last == 0 && counts.containsValue(1L) ? " fits" : " fit"));
      } else if (findings.keySet().stream().noneMatch(group -> group.type.equals(type))) {
        lines.add(type + ": no stored values were found");
      }
      addLines(type::equals, lines);
    });
    addLines(type -> !fitting.containsKey(type), lines);
    lines.add((problems() == 0 ? "Found no problems" : "Found " + counted(problems(), "problem"))
        + (isComplete() ? "." : ", but not everything was checked."));
    return lines;
  }

  private void addLines(Predicate<String> types, List<String> lines) {
    findings.forEach((group, all) -> all.values().stream().filter(one -> types.test(group.type)).forEach(one -> {
      String head = one.count > 0 ? counted(one.count, group.place) + " " + group.severity.verb + " ("
          + String.join(", ", one.examples) + (one.count > EXAMPLES ? ", ..." : "") + "): "
          : group.severity.fails() ? "" : group.severity == Severity.NOTE ? "note: " : "not checked: ";
      lines.add(Terminal.oneLine((group.type.isEmpty() ? "" : group.type + ": ") + head + one.reason));
    }));
  }

  private static String counted(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? noun : noun.replaceFirst("y$", "ie") + "s");
  }

  /** Returns the report for programs. */
  public JsonObject json() {
    JsonArray all = new JsonArray();
    findings.forEach((group, own) -> own.values().forEach(one -> all.add(new JsonObject().put("type", group.type)
        .put("place", group.place).put("severity", group.severity.name().toLowerCase(Locale.ROOT))
        .put("count", one.count).put("examples", List.copyOf(one.examples)).put("reason", one.reason))));
    return new JsonObject().put("problems", problems()).put("complete", isComplete()).put("fit", fitting)
        .put("findings", all);
  }
}
