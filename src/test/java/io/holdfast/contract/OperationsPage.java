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
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code docs/operations.md}, written from the declarations. */
final class OperationsPage {
  private static final String INTRODUCTION = """
      # Operations

      This is the reference of all types: their options and operations. Names are the same on every wire; Java
      proxies write them in camel case (`put_nowait` is `putNowait`), and unmodified Python programs use Python's own
      names. See also:

      - [bridge-protocol.md](bridge-protocol.md#calls): how to make a call
      - [guarantees.md](guarantees.md): what holds for all operations, and how locks, leases and fencing tokens work
      - [clients/contract](../clients/contract/README.md): examples of each operation, as data that tests run

      How to read an operation: `put(item: value, wait: wait = null) → null` takes two arguments, by position or by
      name. Arguments with a default are optional. After the arrow is the result, in the [value
      form](bridge-protocol.md#values). Names that end in `_ms` are in milliseconds.

      | argument or result | meaning |
      |---|---|
      | `value` | any value |
      | `integer` | a whole number of 64 or 32 bits |
      | `wait` | how long the call may wait, in milliseconds: null for ever, 0 not at all |
      | `iterable` | a list, tuple, set, dict (its keys), text (its characters) or bytes (its numbers) |
      | `{"id": integer, …}` | a dict with these entries |

      The second column marks operations that behave in a special way:

      | mark | meaning |
      |---|---|
      | reads | never changes the object |
      | waits | may wait; other calls of the same client go on |
      | grows | may make the object larger; fails with `Unavailable` while the host is short of memory |

      The column *Python* has the methods of Python's own type that this operation serves.

      Errors have the names of [bridge-protocol.md](bridge-protocol.md#errors). Python's names, such as `KeyError` or
      `ValueError`, are the `type` of a `Failed`. Any call can also fail with `BadArguments`, `NoSuchObject`,
      `ObjectGone`, `Timeout`, `Cancelled`, `Unavailable` or `Unknown`.

      """;

  private static final Set<String> FOR_TOOLS = Set.of("backup", "backup_read", "backup_report", "backup_forget",
      "cluster_time", "begin_migration", "migrate_actor", "try_migration", "stored_calls", "undo_actor", "hold_actor",
      "convert_states", "read_as", "matching_states", "require_reading");

  private OperationsPage() {
  }

  static String text() {
    List<ObjectType> types = BuiltInTypes.all().stream().sorted(Comparator.comparing(ObjectType::name)).toList();
    TypeModel host = TypeModel.of(HostOperations.class);
    StringBuilder page = new StringBuilder(INTRODUCTION);
    page.append("| type | in Python | what it is | operations |\n|---|---|---|---|\n");
    for (ObjectType type : types) {
      indexLine(page, type.name(), type.name(), type.model());
    }
    indexLine(page, "every object", "every-object", ObjectOperations.MODEL);
    indexLine(page, "the host", "the-host", host);
    for (ObjectType type : types) {
      section(page, type.name(), type.model());
      options(page, type.options());
      operations(page, type.model().operations());
    }
    section(page, "Every object", ObjectOperations.MODEL);
    operations(page, ObjectOperations.MODEL.operations());
    section(page, "The host", host);
    page.append("Send these calls to `holdfast.objects`, without the name of an object.\n\n");
    operations(page, host.operations().stream().filter(each -> !FOR_TOOLS.contains(each.name())).toList());
    page.append("\n### Used by Holdfast's tools\n\nThe [commands](commands.md) and the client libraries call these "
        + "operations for you. A program that calls them directly keeps working in later versions.\n\n");
    operations(page, FOR_TOOLS.stream().sorted().map(host::operation).toList());
    return page.append("\n<!-- written by OperationsPageTest from the declarations -->\n").toString();
  }

  private static void indexLine(StringBuilder page, String title, String anchor, TypeModel model) {
    page.append("| [").append(title).append("](#").append(anchor).append(") | ").append(code(model.python()))
        .append(" | ").append(cell(firstSentence(model.doc()))).append(" | ").append(model.operations().size())
        .append(" |\n");
  }

  private static String firstSentence(String doc) {
    int end = doc.indexOf(". ");
    return end < 0 ? doc : doc.substring(0, end + 1);
  }

  private static void section(StringBuilder page, String title, TypeModel model) {
    page.append("\n## ").append(title).append("\n").append(model.doc()).append("\n\n");
    if (!model.python().isEmpty()) {
      page.append("Python's typeid: ").append(code(model.python())).append("\n\n");
    }
  }

  private static void options(StringBuilder page, List<ParameterModel> options) {
    if (options.isEmpty()) {
      page.append("No options.\n\n");
      return;
    }
    page.append("| option | takes | default | `change_options` |\n|---|---|---|---|\n");
    for (ParameterModel option : options) {
      page.append("| ").append(code(option.name())).append(" | ").append(cell(option.expects())).append(" | ")
          .append(option.absent() == null ? "required" : code(ValueJson.toText(option.absent())))
          .append(option.isChangeable() ? " | changes it |\n" : " | |\n");
    }
    page.append("\n");
  }

  private static void operations(StringBuilder page, Iterable<OperationModel> operations) {
    page.append("| operation | | Python | what it does |\n|---|---|---|---|\n");
    for (OperationModel operation : operations) {
      page.append("| ").append(code(signature(operation))).append(" | ").append(flags(operation)).append(" | ")
          .append(operation.python().stream().map(OperationsPage::code).collect(Collectors.joining(" ")))
          .append(" | ").append(cell(operation.doc())).append(" |\n");
    }
  }

  private static String flags(OperationModel operation) {
    List<String> flags = new ArrayList<>();
    if (operation.reads()) {
      flags.add("reads");
    }
    if (operation.waitParameter() >= 0) {
      flags.add("waits");
    }
    if (operation.grows()) {
      flags.add("grows");
    }
    return String.join(", ", flags);
  }

  private static String signature(OperationModel operation) {
    return operation.parameters().stream()
        .map(parameter -> parameter.name() + ": " + Kind.of(parameter.type()).text()
            + (parameter.absent() == null ? "" : " = " + ValueJson.toText(parameter.absent())))
        .collect(Collectors.joining(", ", operation.name() + "(", ") → "))
        + Kind.ofResult(operation).text();
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "`" + cell(text) + "`";
  }

  private static String cell(String text) {
    return text.replace("|", "\\|");
  }
}
