package io.holdfast.contract;

import io.holdfast.host.HostOperations;
import io.holdfast.model.OperationModel;
import io.holdfast.model.ParameterModel;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectOperations;
import io.holdfast.object.ObjectType;
import io.holdfast.types.BuiltInTypes;
import io.holdfast.value.ValueJson;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code docs/operations.md}, written from the declarations. Each operation and each dict is described once.
 * {@code clients/python/reference.py} takes its links from the headings and the shared operations of each type.
 */
final class OperationsPage {
  private static final String INTRODUCTION = """
      # Operations

      This page describes the options and operations of all built-in types. [Guarantees](guarantees.md) explains what
      holds for all of them, and [the contract](../clients/contract/README.md) has tested examples of each operation.

      | type | Python's typeid | what it is |
      |---|---|---|
      %s

      ## Notation

      `put(item, wait: wait = null)` takes two arguments, by position or by name. An argument without a type takes any
      value, and one with a default is optional. A result other than null follows an arrow, in the
      [value form](bridge-protocol.md#values). Names that end in `_ms` are in milliseconds.

      Names are the same in [every protocol](bridge-protocol.md#calls). Java proxies use camel case (`put_nowait` is
      `putNowait`), and [the Python reference](python-reference.md#proxies) gives the signatures of the Python client.

      | notation | meaning |
      |---|---|
      | `value` | any value |
      | `integer` | a whole number of 64 or 32 bits |
      | `wait` | how long the call may wait, in milliseconds: null for ever, 0 not at all |
      | `iterable` | a list, tuple, set, dict (its keys), text (its characters) or bytes (its numbers) |
      | a name such as `Grant` | a dict, defined or linked below the operation. A key with `?` may be missing or null |
      | *reads* | the operation never changes the object |
      | *waits* | it may wait, without blocking other calls of the same client |
      | *grows* | it may make the object larger, and fails with `Unavailable` while the host is short of memory |
      | *Python:* | unmodified Python programs call it through these methods of Python's own type |
      | *Python* | they call it by its own name |

      Besides the [errors](bridge-protocol.md#errors) in its description, any call can fail with `BadArguments`,
      `NoSuchObject`, `ObjectGone`, `Timeout`, `Cancelled`, `Unavailable` or `Unknown`. Python's names, such as
      `KeyError` or `ValueError`, are the `type` of a `Failed`.
      """;

  private static final Set<String> FOR_TOOLS = Set.of("backup", "backup_read", "backup_report", "backup_forget",
      "cluster_time", "begin_migration", "migrate_actor", "try_migration", "stored_calls", "undo_actor", "undo_actors",
      "hold_actor", "convert_states", "read_as", "matching_states", "require_reading");

  /** What one of these types shares with another type is described in its section. */
  private static final List<String> MAIN_TYPES = List.of("list", "lock", "queue", "semaphore");

  /** The heading under which each description of an operation appears. */
  private final Map<String, String> operationHeadings = new HashMap<>();
  private final Map<String, String> optionTables = new HashMap<>(); // the first type that has each table
  private final Map<Kind.Entries, String> dictHeadings = new HashMap<>();

  private OperationsPage() {
  }

  static String text() {
    return new OperationsPage().page();
  }

  private String page() {
    List<ObjectType> types = BuiltInTypes.all().stream().sorted(Comparator.comparing(ObjectType::name)).toList();
    TypeModel host = TypeModel.of(HostOperations.class);
    Map<String, String> sections = new HashMap<>();
    types.stream().sorted(Comparator.comparing(type -> !MAIN_TYPES.contains(type.name())))
        .forEach(type -> sections.put(type.name(), heading(type.name(), type.model()) + options(type.name(),
            type.options()) + operations(type.name(), type.model().operations())));
    String index = types.stream().map(type -> indexLine(type.name(), type.model())).collect(Collectors.joining())
        + indexLine("every object", ObjectOperations.MODEL) + indexLine("the host", host);
    return INTRODUCTION.formatted(index.strip())
        + types.stream().map(type -> sections.get(type.name())).collect(Collectors.joining())
        + heading("Every object", ObjectOperations.MODEL) + operations("object", ObjectOperations.MODEL.operations())
        + heading("The host", host)
        + paragraph("Send these calls to `holdfast.objects`, without the name of an object.")
        + operations("host", host.operations().stream().filter(each -> !FOR_TOOLS.contains(each.name())).toList())
        + paragraph("## Used by Holdfast's tools")
        + paragraph("The [commands](commands.md) and the client libraries call these operations of the host for you. "
            + "A program that calls them directly keeps working in later versions. "
            + "[types.json](../clients/types.json) has their arguments, results and descriptions.")
        + paragraph(FOR_TOOLS.stream().sorted().map(name -> code(host.operation(name).name()))
            .collect(Collectors.joining(", ", "Operations: ", ".")))
        + paragraph("<!-- written by OperationsPageTest from the declarations -->");
  }

  private static String indexLine(String title, TypeModel model) {
    String summary = model.doc().split("[.;]( |$)", 2)[0];
    return "| " + link(title, title) + " | " + code(model.python()) + " | " + cell(summary) + " |\n";
  }

  private static String heading(String title, TypeModel model) {
    return paragraph("## " + title) + paragraph(model.doc());
  }

  private String options(String type, List<ParameterModel> options) {
    if (options.isEmpty()) {
      return paragraph("No options.");
    }
    StringBuilder table = new StringBuilder("\n| option | takes | default | ")
        .append(link("changeable", "object.change_options")).append(" |\n|---|---|---|---|\n");
    for (ParameterModel option : options) {
      String takes = option.expects().replaceAll("a whole number of (\\d+) bits", "a $1-bit integer");
      table.append("| ").append(code(option.name())).append(" | ").append(cell(takes)).append(" | ")
          .append(option.absent() == null ? "required" : code(cell(ValueJson.toText(option.absent()))))
          .append(option.isChangeable() ? " | yes |\n" : " | no |\n");
    }
    String first = optionTables.putIfAbsent(table.toString(), type);
    return first == null ? table.toString() : paragraph("Options: as for " + link(first, first) + ".");
  }

  /** Describes the operations that no other section describes, and links to the others. */
  private String operations(String type, Iterable<OperationModel> operations) {
    List<String> links = new ArrayList<>();
    StringBuilder described = new StringBuilder();
    for (OperationModel operation : operations) {
      String heading = type + "." + operation.name();
      String description = paragraph(code(signature(operation)) + marks(operation)) + paragraph(operation.doc());
      if (operationHeadings.putIfAbsent(description, heading) == null) {
        described.append(paragraph("### " + heading)).append(description).append(dicts(operation, heading));
      } else {
        links.add(link(operation.name(), operationHeadings.get(description)));
      }
    }
    return (links.isEmpty() ? "" : paragraph("Shared with other types: " + String.join(", ", links) + ".")) + described;
  }

  /** Defines the dicts that this operation is the first to use, and links to the others. */
  private String dicts(OperationModel operation, String heading) {
    List<String> items = new ArrayList<>();
    Set<String> links = new LinkedHashSet<>();
    List<Kind.Entries> pending = Stream.concat(operation.parameters().stream().map(each -> Kind.of(each.type())),
        Stream.of(Kind.ofResult(operation))).flatMap(Kind::dicts).collect(Collectors.toCollection(ArrayList::new));
    while (!pending.isEmpty()) {
      Kind.Entries dict = pending.remove(0);
      String definedAt = dictHeadings.putIfAbsent(dict, heading);
      if (definedAt == null) {
        items.add("- " + code(dict.name()) + ": " + code(dict.definition()));
        dict.entries().values().stream().flatMap(Kind::dicts).forEach(pending::add);
      } else if (!definedAt.equals(heading)) {
        links.add(link(code(dict.name()), definedAt));
      }
    }
    return (items.isEmpty() ? "" : paragraph(String.join("\n", items)))
        + (links.isEmpty() ? "" : paragraph("See " + String.join(", ", links) + "."));
  }

  private static String marks(OperationModel operation) {
    List<String> marks = new ArrayList<>();
    if (operation.reads()) {
      marks.add("*reads*");
    }
    if (operation.waitParameter() >= 0) {
      marks.add("*waits*");
    }
    if (operation.grows()) {
      marks.add("*grows*");
    }
    if (operation.python().equals(List.of(operation.name()))) {
      marks.add("*Python*");
    } else if (!operation.python().isEmpty()) {
      marks.add(operation.python().stream().map(OperationsPage::code)
          .collect(Collectors.joining(" ", "*Python:* ", "")));
    }
    return marks.isEmpty() ? "" : " (" + String.join(", ", marks) + ")";
  }

  private static String signature(OperationModel operation) {
    String result = Kind.ofResult(operation).text();
    return operation.parameters().stream()
        .map(OperationsPage::argument)
        .collect(Collectors.joining(", ", operation.name() + "(", ")"))
        + (result.equals("null") ? "" : " → " + result);
  }

  private static String argument(ParameterModel parameter) {
    String text = Kind.of(parameter.type()).textOf(parameter.name());
    return parameter.absent() == null ? text
        : (text + " = " + ValueJson.toText(parameter.absent())).replace(" or null = null", " = null");
  }

  /** Breaks long lines, but never before a character that could start a list or a quotation. */
  private static String paragraph(String text) {
    return "\n" + text.replaceAll("(?=.{161})(.{1,160}) (?=[\\p{L}\\[(])", "$1\n") + "\n";
  }

  private static String link(String text, String heading) {
    return "[" + text + "](#" + heading.toLowerCase(Locale.ROOT).replace(".", "").replace(' ', '-') + ")";
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }

  private static String cell(String text) {
    return text.replace("|", "\\|");
  }
}
