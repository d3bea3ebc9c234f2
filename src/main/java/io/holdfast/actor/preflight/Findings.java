package io.holdfast.actor.preflight;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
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
  private static final String IF_MEANT = ". If it is meant: --accept ";
  private static final Pattern NUMBER = Pattern.compile("\\b\\d+\\b");
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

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
  private final Map<ChangeTable.Heading, ChangeTable> tables = new TreeMap<>(ChangeTable.Heading.ORDER);
  private final Set<String> accepted;

  /** Takes the subjects of the warnings that are meant. */
  public Findings(Collection<String> accepted) {
    this.accepted = Set.copyOf(accepted);
  }

  /** Names a type in the report, even if it has no values. */
  public void expect(String type) {
    fitting.putIfAbsent(type, new TreeMap<>(Comparator.comparing((String place) -> !place.equals("state"))
        .thenComparing(place -> !place.equals("entry")).thenComparing(Comparator.naturalOrder())));
  }

  /** Counts one stored value of an expected type. */
  public void add(String type, Review review) {
    review.caution().ifPresent(one -> add(type, review.place(), one, review.where()));
    if (review.objections().isEmpty()) {
      addFitting(type, review.place());
    }
    review.objections().forEach(one -> add(type, review.place(), one.severity(), one.reason(), review.where()));
    if (review.to() > 0) {
      tables.computeIfAbsent(new ChangeTable.Heading(type, review.place(), review.name(), review.from(), review.to()),
          ChangeTable::new).add(review);
    }
  }

  void addFitting(String type, String place) {
    fitting.get(type).merge(place, 1L, Long::sum);
  }

  private static String subject(String type, String name, long version) {
    return type + "." + name + "@" + version;
  }

  /** Adds a warning that concerns no single value, unless it was accepted. */
  void warn(String type, String place, String name, long version, String sentence) {
    String subject = subject(type, name, version);
    if (!accepted.contains(subject)) {
      add(type, place, Severity.WARNING, sentence + IF_MEANT + subject);
    }
  }

  void add(String type, String place, Review.Caution caution, String example) {
    String subject = subject(type, caution.name(), caution.version());
    if (!accepted.contains(subject)) {
      add(type, place, Severity.CAUTION, caution.reason() + IF_MEANT + subject, example);
    }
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

  /** The findings, and then the complaints about the tables, which only all values together decide. */
  private List<Map.Entry<Group, Finding>> all() {
    List<Map.Entry<Group, Finding>> all = new ArrayList<>();
    findings.forEach((group, own) -> own.values().forEach(one -> all.add(Map.entry(group, one))));
    Set<String> told = new HashSet<>();
    tables.values().stream().flatMap(ChangeTable::rows).filter(row -> row.severity() != Severity.NOTE)
        .sorted(Comparator.comparing(ChangeTable.ChangeRow::severity)).forEach(row -> {
          boolean isWarning = row.severity() == Severity.WARNING;
          boolean follows = !told.add(row.subject()) && isWarning && row.isOfDowngrade(); // from what is told already
          if (!follows && !(isWarning && accepted.contains(row.subject()))
              && told.add(row.subject() + row.complaint())) {
            all.add(Map.entry(new Group(row.heading().type(), row.heading().place(), row.severity()),
                new Finding(row.complaint() + (isWarning ? IF_MEANT + row.subject() : ""))));
          }
        });
    return all;
  }

  /** Returns the number of findings that speak against the deployment. */
  public int problems() {
    return (int) all().stream().filter(one -> one.getKey().severity.fails()).count();
  }

  /** Returns the number of findings that may be meant, and were not accepted. */
  public int warnings() {
    return (int) all().stream().filter(one -> one.getKey().severity == Severity.WARNING).count();
  }

  /** Returns the number of cautions that were not accepted. */
  public int cautions() {
    return (int) all().stream().filter(one -> one.getKey().severity == Severity.CAUTION).count();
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
      tables.entrySet().stream().filter(each -> each.getKey().type().equals(type))
          .flatMap(each -> each.getValue().lines()).forEach(lines::add);
      addLines(type::equals, lines);
    });
    addLines(type -> !fitting.containsKey(type), lines);
    lines.add((problems() == 0 ? "Found no problems" : "Found " + counted(problems(), "problem"))
        + (warnings() == 0 ? "" : " and " + counted(warnings(), "warning"))
        + (isComplete() ? "." : ", but not everything was checked.")
        + (cautions() == 0 ? "" : " Check " + counted(cautions(), "caution") + "."));
    return lines.stream().map(line -> UNPRINTABLE.matcher(line).replaceAll(" ")).toList();
  }

  private void addLines(Predicate<String> types, List<String> lines) {
    all().stream().filter(each -> types.test(each.getKey().type)).forEach(each -> {
      Group group = each.getKey();
      Finding one = each.getValue();
      String head = one.count > 0 ? counted(one.count, group.place) + " " + group.severity.verb + " ("
          + String.join(", ", one.examples) + (one.count > EXAMPLES ? ", ..." : "") + "): " : "";
      String label = one.count == 0 || group.severity == Severity.CAUTION ? group.severity.label : "";
      lines.add((group.type.isEmpty() ? "" : group.type + ": ") + label + head + one.reason);
    });
  }

  static String counted(long count, String noun) {
    return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? noun : noun.replaceFirst("y$", "ie") + "s");
  }

  /** Returns the report for programs. */
  public JsonObject json() {
    return new JsonObject().put("problems", problems()).put("warnings", warnings()).put("cautions", cautions())
        .put("complete", isComplete()).put("fit", fitting)
        .put("findings", all().stream().map(each -> json(each.getKey(), each.getValue())).toList())
        .put("changes", tables.values().stream().flatMap(ChangeTable::rows).map(ChangeTable.ChangeRow::json).toList());
  }

  private static JsonObject json(Group group, Finding one) {
    return new JsonObject().put("type", group.type).put("place", group.place)
        .put("severity", group.severity.name().toLowerCase(Locale.ROOT)).put("count", one.count)
        .put("examples", List.copyOf(one.examples)).put("reason", one.reason);
  }
}
