package io.holdfast.actor.preflight;

import io.holdfast.actor.preflight.Review.Observed;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** Counts what happens to each field of one kind of values. Its size does not grow with their number. */
final class ChangeTable {
  /** Further fields share one row for each effect. Only a map that becomes a record has so many. */
  static final int MOST_ROWS = 200;

  /** The values that a table is about, as in {@link Review}. States sort first, then entries, then calls. */
  record Heading(String type, String place, String name, long from, long to) {
    static final Comparator<Heading> ORDER = Comparator.comparing(Heading::type).thenComparing(one -> one.from == 0)
        .thenComparing(Heading::name).thenComparing(Heading::place).thenComparing(Heading::from)
        .thenComparing(Heading::to);
  }

  /** One effect on one field. Its example does not depend on the order in which the values come. */
  final class ChangeRow {
    private final String field;
    private Observed example;
    private String where;
    private long count;
    private boolean sourcesVary;
    private boolean resultsVary;

    private ChangeRow(String field) {
      this.field = field;
    }

    private void add(Observed one, String at) {
      if (count++ > 0 && one.effect() == Effect.CHANGED) {
        sourcesVary |= !one.example().get(0).equals(example.example().get(0));
        resultsVary |= !one.example().get(1).equals(example.example().get(1))
            || one.example().get(1).endsWith("..."); // they may differ behind the cut
      }
      int order = count == 1 ? -1 : one.severity() != example.severity() ? one.severity().compareTo(example.severity())
          : Boolean.compare(one.resetAfter() == 0, example.resetAfter() == 0);
      if (order < 0 || order == 0 && at.compareTo(where) < 0) {
        example = one;
        where = at;
      }
    }

    private boolean isReset() {
      return !resultsVary && example.resetAfter() > 0 && example.resetAfter() <= (sourcesVary ? 2 : 1);
    }

    private Effect effect() {
      return isReset() ? Effect.RESET : example.effect();
    }

    Severity severity() {
      return isReset() ? Severity.WARNING : example.severity();
    }

    boolean isOfDowngrade() {
      return example.backTo() > 0;
    }

    String complaint() {
      return effect().complaint(field, isOfDowngrade());
    }

    /** The name by which a warning is accepted. It has the version, so it excuses nothing in the next one. */
    String subject() {
      return heading.type + "." + field.replace(".*", "") + "@" + heading.to;
    }

    Heading heading() {
      return heading;
    }

    private List<String> cells() {
      return List.of((isOfDowngrade() ? "back to " + example.backTo() + ": " : "") + field,
          String.format(Locale.ROOT, "%s in %,d", effect().verb, count),
          String.join(" -> ", example.example()) + "  (" + where + ")");
    }

    JsonObject json() {
      return new JsonObject().put("type", heading.type).put("place", heading.place).put("from", heading.from)
          .put("to", heading.to).put("back_to", isOfDowngrade() ? example.backTo() : null).put("field", field)
          .put("effect", effect().name().toLowerCase(Locale.ROOT)).put("count", count)
          .put("example", example.example()).put("where", where);
    }
  }

  private record RowKey(long backTo, String field, Effect effect) {
  }

  private final Heading heading;
  private final Map<RowKey, ChangeRow> rows = new TreeMap<>(Comparator.comparing(RowKey::backTo)
      .thenComparing(RowKey::field).thenComparing(key -> key.effect.verb));
  private long values;

  ChangeTable(Heading heading) {
    this.heading = heading;
  }

  void add(Review review) {
    values++;
    Set<RowKey> counted = new HashSet<>();
    for (Observed one : review.changes()) {
      RowKey own = new RowKey(one.backTo(), one.field(), one.effect());
      RowKey key = rows.size() < MOST_ROWS || rows.containsKey(own) ? own : new RowKey(own.backTo, "...", own.effect);
      ChangeRow row = rows.computeIfAbsent(key, first -> new ChangeRow(key.field));
      row.add(one, review.where());
      row.count -= counted.add(key) ? 0 : 1;
    }
  }

  Stream<ChangeRow> rows() {
    return rows.values().stream();
  }

  /** Empty if nothing changes, not even the version. */
  Stream<String> lines() {
    boolean converts = heading.from > 0 && heading.from != heading.to;
    List<List<String>> cells = rows().map(ChangeRow::cells).toList();
    IntUnaryOperator width = column -> cells.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    String form = "  %-" + width.applyAsInt(0) + "s  %-" + width.applyAsInt(1) + "s  %s";
    return cells.isEmpty() && !converts ? Stream.empty() : Stream.concat(Stream.of(heading.type + ": "
        + Findings.counted(values, heading.place) + (heading.name.isEmpty() ? "" : " of " + heading.name)
        + (heading.from > 0 ? ", version " + heading.from : "") + (converts ? " -> " + heading.to : "")
        + (cells.isEmpty() ? ", no field changes" : "")), cells.stream().map(row -> form.formatted(row.toArray())));
  }
}
