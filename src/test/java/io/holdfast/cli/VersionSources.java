package io.holdfast.cli;

import io.holdfast.cli.VersionChange.Member;
import io.holdfast.cli.VersionChange.Shape;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the classes of one version of all {@link VersionChange}s, from the templates in the resources. */
final class VersionSources {
  private static final Map<String, String> JAVA_TYPES = Map.of("text", "String", "number", "long",
      "lines", "List<Line>");
  private static final Map<String, String> PYTHON_TYPES = Map.of("text", "str", "number", "int", "lines", "List[Line]");
  /** Of a new actor. They differ from all that is written, so a lost value shows. */
  private static final Map<String, String> BLANKS = Map.of("text", "\"\"", "number", "0", "lines", "List.of()",
      "Color", "Color.GREEN", "Payment", "new Cash(0)");

  /** The classes of one row, in one language. */
  record Subject(VersionChange change, boolean isJava) {
    static List<Subject> all(boolean isJava) {
      return VersionChange.all().stream().map(change -> new Subject(change, isJava)).toList();
    }

    String type() {
      return (isJava ? "java_" : "python_") + change.name();
    }

    String javaClass() {
      return "J" + type().substring(1);
    }
  }

  private final Subject subject;
  private final Shape shape;

  VersionSources(Subject subject, int version) {
    this.subject = subject;
    shape = version == 1 ? subject.change.first() : subject.change.second();
  }

  /** Returns the file of the class {@code vN.Shop}. */
  static Path writeJava(Path directory, int version) throws IOException {
    List<Subject> all = Subject.all(true);
    return Files.writeString(Files.createDirectories(directory.resolve("v" + version)).resolve("Shop.java"),
        fill("all.java", Map.of("version", "" + version,
            "additions", join(all, "\n", each -> "all = " + each.javaClass() + ".addTo(all);"),
            "rows", join(all, "\n", each -> fill("row.java", new VersionSources(each, version).java())))));
  }

  /** Returns the directory with the package {@code shop}. */
  static Path writePython(Path directory, int version, List<Subject> all) throws IOException {
    Path shop = Files.createDirectories(Files.createTempDirectory(directory, "python").resolve("shop"));
    for (Subject each : all) {
      Files.writeString(shop.resolve(each.type() + ".py"), fill("row.py", new VersionSources(each, version).python()));
    }
    Files.writeString(shop.resolve("__init__.py"),
        fill("all.py", Map.of("version", "" + version, "ids", join(all, ", ", Subject::type))));
    return shop.getParent();
  }

  private Map<String, String> common() {
    return new HashMap<>(Map.of("id", subject.type(), "take", name(shape.operation()),
        "names", join(shape.fields(), ", ", each -> name(each.name())),
        "writes", join(shape.fields(), ", ", each -> expression(each.writes())),
        "arguments", join(shape.fields(), "",
            each -> ", " + each.writes() + (each.type().equals("number") ? "L" : "")), // javac does not widen these
        "expects", join(shape.fields(), ", ", each -> expression(each.expects()))));
  }

  /** Returns what a template in Java may name. */
  Map<String, String> java() {
    String mark = "@Formerly(\"%s\") ";
    Function<Member, String> plain = each -> JAVA_TYPES.getOrDefault(each.type(), each.type()) + " "
        + name(each.name());
    Function<Member, String> field = each -> former(each.name(), mark)
        + (each.fallback() == null ? "" : "@Default(\"" + each.fallback().replace("\"", "\\\"") + "\") ")
        + plain.apply(each);
    String declarations = declare("public record Line(%s) {}", shape.line(), ", ", field)
        + declare("public enum Color { %s }", shape.colors(), ", ", each -> former(each, mark) + name(each))
        + declare("public sealed interface Payment {} %s", shape.payments(), " ",
            each -> former(each, mark) + "public record " + name(each) + "(long cents) implements Payment {}");
    Map<String, String> parts = common();
    parts.putAll(Map.of("Id", subject.javaClass(),
        "declarations", declarations, "mark", former(shape.operation(), mark),
        "fields", join(shape.fields(), ", ", field), "plainFields", join(shape.fields(), ", ", plain),
        "blanks", join(shape.fields(), ", ", VersionSources::blank)));
    return parts;
  }

  /** Returns what a template in Python may name. */
  Map<String, String> python() {
    String mark = "@holdfast.Formerly(\"%s\")";
    String line = "\n    ";
    Function<Member, String> plain = each -> name(each.name()) + ": " + former(each.name(), "Annotated[")
        + PYTHON_TYPES.getOrDefault(each.type(), each.type()) + former(each.name(), ", holdfast.Formerly(\"%s\")]");
    Function<Member, String> field = each -> plain.apply(each)
        + (each.fallback() == null ? "" : " = " + each.fallback());
    String declarations = declare("@dataclasses.dataclass\nclass Line:\n    %s\n", shape.line(), line, field)
        + join(shape.colors(), "", each -> former(each, "@holdfast.Formerly(" + name(each) + "=\"%s\")\n"))
        + declare("class Color(enum.Enum):\n    %s\n", shape.colors(), line,
            each -> name(each) + " = \"" + name(each) + "\"")
        + join(shape.payments(), "", each -> former(each, mark) + "\n@dataclasses.dataclass\nclass " + name(each)
            + ":\n    cents: int\n")
        + declare("Payment = Union[%s]\n", shape.payments(), ", ", VersionSources::name);
    Map<String, String> parts = common();
    parts.putAll(Map.of("declarations", declarations,
        "mark", former(shape.operation(), mark),
        "taskMark", former(shape.operation(), mark.formatted(subject.type() + "_%s")),
        "fields", join(shape.fields(), ", ", field), "attributes", join(shape.fields(), line, field),
        "state", join(shape.fields(), line, each -> plain.apply(each) + " = " + expression(blank(each)))));
    return parts;
  }

  private static String blank(Member field) {
    return field.fallback() != null ? field.fallback() : BLANKS.getOrDefault(field.type(), field.writes());
  }

  String expression(String java) {
    return subject.isJava ? java : java.replace("new ", "").replaceAll("List\\.of\\((.*)\\)", "[$1]");
  }

  static String name(String marked) {
    return marked.split("<")[0];
  }

  private static String former(String marked, String format) {
    return marked.contains("<") ? format.formatted(marked.split("<")[1]) : "";
  }

  private static <T> String declare(String format, List<T> parts, String separator, Function<T, String> text) {
    return parts.isEmpty() ? "" : format.formatted(join(parts, separator, text));
  }

  static <T> String join(List<T> parts, String separator, Function<T, String> text) {
    return parts.stream().map(text).collect(Collectors.joining(separator));
  }

  private static String fill(String template, Map<String, String> parts) {
    return fill(Path.of("src/test/resources/versions", template + ".template"), parts);
  }

  static String fill(Path template, Map<String, String> parts) {
    try {
      return Pattern.compile("\\$(\\w+)\\$").matcher(Files.readString(template))
          .replaceAll(found -> Matcher.quoteReplacement(parts.get(found.group(1))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
