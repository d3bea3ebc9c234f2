package io.holdfast.cli;

import static io.holdfast.cli.VersionSources.join;

import io.holdfast.cli.VersionChange.Member;
import io.holdfast.cli.VersionChange.Shape;
import io.holdfast.cli.VersionSources.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** One row of the table of {@link ReleasedPastIT}: a change of some fields, and the kind of class that has them. */
record PastClass(VersionChange change, Holder holder, boolean isJava, boolean isStrict) {
  /** The first two have the fields as {@link VersionChangesIT} does. The others have them in the items of a list. */
  enum Holder {
    PLAIN(""),
    /** The second class has version 2, and an upgrade. */
    RAISED(""),
    BEAN("lines.0."), RECORD_IN_BEAN("lines.0.inner."),
    MODEL("lines.0."), DATACLASS_IN_MODEL("lines.0.inner."), NAMED_TUPLE("lines.0.");

    private final String path;

    Holder(String path) {
      this.path = path;
    }
  }

  private static final Member NAME = Member.of("name", "text", "\"Ann\"");
  private static final Member LOGINS = Member.of("logins", "number", "3");
  private static final Shape USER = Shape.of(NAME, LOGINS);
  /** Stands for a {@code default_factory}, which each holder declares in its own way. */
  private static final String FACTORY = "standard()";

  /** Version 0.4 had neither strict classes nor {@code Formerly}. */
  static List<PastClass> all(boolean isJava, boolean isOf04) {
    return Stream.concat(VersionChange.all().stream(), isJava ? onlyInJava() : onlyInPython())
        .filter(change -> !(isOf04 && isMarked(change))).flatMap(PastClass::withReverse)
        .flatMap(change -> holders(change, isJava).stream()
            .flatMap(holder -> (isOf04 ? Stream.of(false) : Stream.of(false, true))
                .map(isStrict -> new PastClass(change, holder, isJava, isStrict))))
        .toList();
  }

  private static Stream<VersionChange> onlyInJava() {
    Member mail = new Member("mail", "text", "\"ann@example.org\"", "\"none\"", null);
    return Stream.of(
        added("add_nullable", mail),
        added("add_flag", new Member("express", "boolean", "true", "false", null)),
        added("add_optional",
            new Member("express", "Optional<Boolean>", "Optional.of(true)", "Optional.of(false)", null)),
        added("add_list", new Member("members", "List<String>", "List.of(\"Bo\")", "List.of()", null)),
        change("replace", USER, Shape.of(NAME, mail)));
  }

  private static Stream<VersionChange> onlyInPython() {
    Member error = new Member("error", "Optional[str]", "None", "None", "None");
    // Searches look for what a field expects: here, for a month.
    Shape timed = Shape.of(NAME, new Member("at", "datetime", "datetime(2026, 6, 15)", "\"2026-06\"",
        "datetime(2026, 1, 1)"));
    return Stream.of(
        added("add_optional", error),
        added("add_flag", new Member("express", "bool", "True", "False", "False")),
        added("add_factory", new Member("plan", "text", "\"gold\"", FACTORY, FACTORY)),
        change("replace", USER, Shape.of(NAME, error.writing("\"late\""))),
        change("same_optional", Shape.of(NAME, error), Shape.of(NAME, error)),
        change("same_time", timed, timed));
  }

  private static VersionChange added(String name, Member field) {
    return change(name, USER, Shape.of(NAME, LOGINS, field));
  }

  /** It has no signs, because the releases say what is expected. */
  private static VersionChange change(String name, Shape first, Shape second) {
    return new VersionChange(name, first, second, "", "");
  }

  private static boolean isMarked(VersionChange change) {
    return change.name().endsWith("_marked");
  }

  private static Stream<VersionChange> withReverse(VersionChange change) {
    boolean isSymmetric = change.forwards().equals(change.backwards()) && !isMarked(change);
    return isSymmetric ? Stream.of(change)
        : Stream.of(change, change("undo_" + change.name(), change.second(), change.first()));
  }

  private static List<Holder> holders(VersionChange change, boolean isJava) {
    Shape shape = change.second();
    List<Holder> holders = new ArrayList<>(List.of(Holder.PLAIN));
    if (shape.line().isEmpty() && shape.operation().equals(change.first().operation())) {
      holders.add(isJava ? Holder.BEAN : Holder.MODEL);
      if (shape.colors().isEmpty() && shape.payments().isEmpty()) {
        holders.addAll(isJava ? List.of(Holder.RECORD_IN_BEAN)
            : List.of(Holder.DATACLASS_IN_MODEL, Holder.NAMED_TUPLE));
        if (!shape.equals(change.first())) {
          holders.add(Holder.RAISED);
        }
      }
    }
    return holders;
  }

  /** The name of its type of actors, of its Java class or Python module, and of its answers. */
  String id() {
    return (isStrict ? "strict_" : "lax_") + change.name() + "_" + holder.name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns the source of the first or the second version.
   *
   * @param isCurrent whether it is for the present build, and so has taken the upgrade steps of the changelog
   */
  String source(int version, boolean isCurrent) {
    Shape shape = version == 1 ? change.first() : change.second();
    Map<String, String> inner = parts(shape);
    Map<String, String> parts = parts(holder.path.isEmpty() ? shape : shape.nested());
    List<Member> leaves = shape.line().isEmpty() ? shape.fields() : shape.line();
    Member searched = leaves.get(leaves.size() - 1);
    parts.putAll(Map.of("id", id(), "firstTake", VersionSources.name(change.first().operation()),
        "path", (shape.line().isEmpty() ? holder.path : "lines.0.") + VersionSources.name(searched.name()),
        "written", sources(shape).expression(searched.writes()),
        "expected", sources(shape).expression(searched.expects()),
        "version", holder == Holder.RAISED ? "" + version : "1"));
    if (!holder.path.isEmpty()) {
      parts.put("declarations", inner.get("declarations") + line(shape, inner));
    }
    boolean upgrades = holder == Holder.RAISED && version == 2;
    parts.put("continues", !isCurrent ? "" : isJava ? "@Internal(false)" : "@holdfast.internal(False)");
    return isJava ? java(parts, upgrades, isStrict || isCurrent) : python(parts, upgrades);
  }

  private String java(Map<String, String> parts, boolean upgrades, boolean hasReferences) {
    parts.put("strict", isStrict ? "@Strict" : "");
    parts.put("upgrade", !upgrades ? ""
        : "protected Item upgrade(long from, Map<String, Object> old) { return new Item(" + parts.get("expects")
        + "); }");
    String arguments = parts.get("arguments").substring(", ".length());
    String call = hasReferences ? "%s::%s, %s" : "(%s target) -> target.%s(%s)"; // version 0.4 needs a lambda
    parts.putAll(Map.of("callOfTake", call.formatted("Calls", parts.get("take"), arguments),
        "callOfTask", call.formatted(id() + "_tasks", parts.get("take"), arguments),
        "callOfGot", call.formatted("Calls", "got", "new Item(" + arguments + ")"),
        "callOfGate", call.formatted("Calls", "gotAny", "\"open\"")));
    return VersionSources.fill(PastProgram.TABLE.resolve("row.java.template"), parts);
  }

  private String python(Map<String, String> parts, boolean upgrades) {
    parts.putAll(Map.of("strict", isStrict ? ", strict=True" : "", "state", withFactory(parts.get("state"), false),
        "item", pythonClass("Item", parts.get("attributes"), holder == Holder.MODEL),
        "upgrade", !upgrades ? ""
            : "upgrade = classmethod(lambda cls, version, old: vars(Item(" + parts.get("expects") + ")))"));
    if (holder == Holder.MODEL) { // pydantic tells the members of a union apart only by their fields
      parts.put("declarations", parts.get("declarations")
          .replaceAll("class (\\w+):\n    cents: int\n", "$0    kind: Literal['$1'] = '$1'\n"));
    }
    List.of("writes", "expects").forEach(name -> parts.put(name, parts.get(name).replace("Line(", "make(Line, ")));
    return VersionSources.fill(PastProgram.TABLE.resolve("row.py.template"), parts);
  }

  /** Declares the class Line, which holds the fields. */
  private String line(Shape shape, Map<String, String> parts) {
    String bean = "public static class Line { %s public Line() {} Line(" + parts.get("plainFields") + ") { %s } "
        + "public String toString() { return \"Line\" + Arrays.asList(%s); } }";
    return switch (holder) {
      case BEAN -> bean.formatted(join(shape.fields(), " ", each -> "public "
              + parts(Shape.of(each.byDefault(null))).get("fields")
              + (each.fallback() == null ? ";" : " = " + each.fallback() + ";")),
          join(shape.fields(), " ", each -> "this.%1$s = %1$s;".formatted(VersionSources.name(each.name()))),
          parts.get("names"));
      case RECORD_IN_BEAN -> "public record Inner(" + parts.get("fields") + ") {} "
          + bean.formatted("public Inner inner;", "inner = new Inner(" + parts.get("names") + ");", "inner");
      case MODEL -> pythonClass("Line", parts.get("attributes"), true);
      case DATACLASS_IN_MODEL -> pythonClass("Inner", parts.get("attributes"), false)
          + pythonClass("Line", "inner: Inner", true);
      case NAMED_TUPLE -> "class Line(NamedTuple):\n    " + parts.get("attributes");
      case PLAIN, RAISED -> throw new IllegalStateException(holder + " has no class of its own for the fields");
    };
  }

  private static String pythonClass(String name, String attributes, boolean isModel) {
    return (isModel ? "class %s(pydantic.BaseModel):" : "@dataclasses.dataclass\nclass %s:").formatted(name)
        + "\n    " + withFactory(attributes, isModel) + "\n";
  }

  private static String withFactory(String attributes, boolean isModel) {
    return attributes.replace(FACTORY,
        (isModel ? "pydantic.Field" : "dataclasses.field") + "(default_factory=standard)");
  }

  private Map<String, String> parts(Shape shape) {
    return isJava ? sources(shape).java() : sources(shape).python();
  }

  private VersionSources sources(Shape shape) {
    return new VersionSources(new Subject(change(change.name(), shape, shape), isJava), 1);
  }
}
