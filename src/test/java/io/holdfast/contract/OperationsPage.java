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
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code docs/operations.md}, written from the declarations. Each operation and each dict is described once, and most
 * descriptions are abridged. {@code clients/types.json} has them in full.
 */
final class OperationsPage {
  private static final String INTRODUCTION = """
      # Operations

      These are the options and operations of the built-in types, and [Guarantees](guarantees.md) explains what holds
      for all of them. Most descriptions leave out errors and edge cases. [types.json](../clients/types.json) has them
      in full, with the arguments' types, and [the contract](../clients/contract/README.md) has tested examples.
      %s
      ## Notation

      `put(item, wait=null)` takes two [values](bridge-protocol.md#values), by position or by name; one with a default
      is optional. A result other than null follows an arrow. Names that end in `_ms` are in milliseconds.
      Java proxies use camel case, and Python has [its own signatures](python-reference.md#proxies).

      - `wait` is how long the call may wait, in milliseconds: null for ever, 0 not at all.
      - A `bool` result that is not explained says whether the call did its work. It is false if the wait ends first.
      - A name such as `Grant` is a dict, defined here or in types.json. A key with `?` may be missing or null.
      - *reads*: the operation never changes the object.
      - *paged*: it returns at most 10,000 items, and fewer if they are large.
      - "As in Python" lists the operations that behave like Python's method of that name, or like the method in
        parentheses. `repr` is cut after 1,048,576 characters.

      Any call can fail with the [errors](bridge-protocol.md#errors) `BadArguments`, `NoSuchObject`, `ObjectGone`,
      `Timeout`, `Cancelled`, `Unavailable` or `Unknown`. Python's names, such as `KeyError`, are the `type` of a
      `Failed`. Adding to a container beyond its limit fails with `TooLarge`.
      Leases, owned locks and owned permits need a session.
      """;

  private static final Set<String> FOR_TOOLS = Set.of("backup", "backup_read", "backup_report", "backup_forget",
      "cluster_time", "begin_migration", "migrate_actor", "try_migration", "stored_calls", "undo_actor", "undo_actors",
      "hold_actor", "convert_states", "read_as", "matching_states", "require_reading");

  /** What one of these types shares with another type is described in its section. */
  private static final List<String> MAIN_TYPES = List.of("list", "lock", "queue", "semaphore");

  /** An operation of these types needs no description if it is a method of Python's type. */
  private static final Set<String> OF_PYTHON =
      Set.of("array", "barrier", "dict", "event", "list", "namespace", "set", "value");

  /** The types and operations that get only a summary: mostly, commands, workers and client libraries call them. */
  private static final Set<String> SUMMARIZED = Set.of("host", "pool", "object.put_back", "object.who",
      "queue.release_untried", "queue.set_aside", "queue.set_aside_one", "queue.trace_of", "schedule.job");

  /** Their details matter to most callers, or other pages rely on them. */
  private static final Set<String> IN_FULL = Set.of("list.sort", "lock.await", "queue.get", "queue.lease",
      "queue.put_job", "topic.next", "topic.publish", "schedule.cron", "object.expire_after", "object.facts",
      "pool.attach", "pool.call", "pool.take", "pool.task_reports", "host.actor_entries", "host.batch", "host.create");

  /** These differ from what Python's methods suggest. */
  private static final Set<String> NOT_AS_IN_PYTHON = Set.of("barrier.await", "dict.update", "list.compare",
      "list.sort", "set.combine", "set.pop");

  /** Other pages link to these, so each has a heading, below the list of its type's other operations. */
  private static final Set<String> LINKED = Set.of("dict.range_before", "host.abort_operation", "host.actor_classes",
      "host.batch", "host.clients", "host.cluster_move", "host.cluster_status", "host.discard_messages",
      "host.end_session", "host.erase", "host.list", "host.mend_state", "host.search_states", "host.stats",
      "host.total_states", "limiter.try_acquire", "lock.lost", "object.batch", "object.change_options",
      "object.expire_after", "object.facts", "object.who", "pool.actor_sends", "pool.take", "queue.pause",
      "queue.put_job", "queue.set_aside", "schedule.cron", "topic.drop_unread");

  private static final Pattern PAGED = Pattern.compile(
      " Returns at most 10,000, and fewer if they are large(, so that the answer fits a frame)?\\.");

  /** The sentences that the notation, the marks or the signature make unnecessary. */
  private static final Pattern IMPLIED = Pattern.compile(String.join("|", PAGED.pattern(),
      " Returns true if (it did|it was|one was set|there was one)\\.",
      " Returns false if (it|the queue) (is|was) (not )?paused( already)?\\.", " Waits while there is none\\.",
      " Returns true (then|once acquired), (or )?false if the wait ends first\\.",
      " Returns true, or false if the wait ends first\\.",
      " Returns how many( there were)?\\.", " Returns the number\\."));

  /** A later sentence is kept if it gives a result, a limit or a warning, or refers to another operation. */
  private static final Pattern ESSENTIAL = Pattern.compile("\\d,000|\\d days|^(Returns|Otherwise|Count the lease|Never"
      + "|Either all|Each call is|Nothing in a batch|A path lists|The operator is|Fails with Full if the wait)");

  private final Map<String, String> describingTypes = new HashMap<>(); // the first type with each description
  private final Map<String, Integer> operationCounts = new HashMap<>();
  private final Set<Kind.Entries> definedDicts = new HashSet<>();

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
        .forEach(type -> sections.put(type.name(), heading(type.name(), type.model()) + options(type.options())
            + operations(type.name(), type.model().operations())));
    String index = Stream.concat(types.stream().map(ObjectType::name), Stream.of("every object", "the host"))
        .map(title -> link(title, title)).collect(Collectors.joining(", ", "Contents: ", "."));
    return INTRODUCTION.formatted(paragraph(index))
        + types.stream().map(type -> sections.get(type.name())).collect(Collectors.joining())
        + paragraph("## Every object") + operations("object", ObjectOperations.MODEL.operations())
        + paragraph("## The host")
        + paragraph("Send these calls to `holdfast.objects`, without the name of an object. Most serve the "
            + "[commands](commands.md) and the dashboard, and have only a summary here. Pass a page's `next` as "
            + "`after` until it is null, even if the page is empty. "
            + "`limit` is at most 1,000, or 10,000 for history.")
        + operations("host", host.operations().stream().filter(each -> !FOR_TOOLS.contains(each.name())).toList())
        + paragraph("## Used by Holdfast's tools")
        + paragraph("Commands and client libraries call these operations of the host for you. A program that calls "
            + "them directly keeps working in later versions. [types.json](../clients/types.json) describes them.")
        + paragraph(FOR_TOOLS.stream().sorted().map(name -> code(host.operation(name).name()))
            .collect(Collectors.joining(", ", "Operations: ", ".")))
        + paragraph("<!-- written by OperationsPageTest from the declarations -->");
  }

  private static String heading(String title, TypeModel model) {
    return paragraph("## " + title) + paragraph(model.doc().replaceAll("; (one )?more fails? with TooLarge", ""));
  }

  private static String options(List<ParameterModel> options) {
    String fixed = arguments(options.stream().filter(option -> !option.isChangeable()));
    String changeable = arguments(options.stream().filter(ParameterModel::isChangeable));
    return options.isEmpty() ? "" : paragraph(((fixed.isEmpty() ? "" : "Fixed options: " + code(fixed) + ". ")
        + (changeable.isEmpty() ? "" : link("Changeable", "object.change_options") + " options: " + code(changeable)
            + ".")).strip());
  }

  /** Describes the operations that no other section describes, and names the others. */
  private String operations(String type, Collection<OperationModel> operations) {
    operationCounts.put(type, operations.size());
    Map<String, List<String>> shared = new TreeMap<>();
    List<String> pythons = new ArrayList<>();
    StringBuilder items = new StringBuilder();
    StringBuilder sections = new StringBuilder();
    for (OperationModel operation : operations) {
      String name = type + "." + operation.name();
      String head = code(signature(operation)) + marks(operation, List.of());
      String first = describingTypes.putIfAbsent(head + operation.doc(), type);
      if (first != null) {
        shared.computeIfAbsent(first, _ -> new ArrayList<>()).add(code(operation.name()));
      } else if (LINKED.contains(name)) {
        sections.append(paragraph("### " + name)).append(paragraph(head + ": " + entry(type, operation)));
      } else if (OF_PYTHON.contains(type) && !operation.python().isEmpty() && !NOT_AS_IN_PYTHON.contains(name)) {
        pythons.add(code(signature(operation)) + marks(operation, operation.python().contains(operation.name())
            ? List.of() : List.of(code(operation.python().getFirst()))));
      } else {
        items.append(wrapped("- " + head + ": " + entry(type, operation), "  ")).append('\n');
      }
    }
    return shared.entrySet().stream().map(each -> sharing(each.getKey(), each.getValue())).collect(Collectors.joining())
        + (pythons.isEmpty() ? "" : paragraph("As in Python: " + String.join("; ", pythons) + "."))
        + (items.isEmpty() ? "" : "\n" + items) + sections;
  }

  private String sharing(String type, List<String> names) {
    return paragraph(names.size() == operationCounts.get(type) ? "It has all operations of " + link(type, type) + "."
        : "As for " + link(type, type) + ": " + String.join(", ", names) + ".");
  }

  /** Of the summarized operations, only those of workers define their dicts, which the bridge protocol relies on. */
  private String entry(String type, OperationModel operation) {
    String name = type + "." + operation.name();
    String doc = IMPLIED.matcher(operation.doc()).replaceAll("");
    if (IN_FULL.contains(name)) {
      return doc + dicts(operation);
    }
    if (!SUMMARIZED.contains(type) && !SUMMARIZED.contains(name)) {
      return essentials(doc, operation) + dicts(operation);
    }
    boolean isForWorkers = type.equals("pool") && operation.parameters().stream()
        .anyMatch(parameter -> parameter.name().equals("worker"));
    return summary(operation) + (isForWorkers ? dicts(operation) : "");
  }

  /** The first sentence, without the details that follow a colon or semicolon. */
  private static String summary(OperationModel operation) {
    return operation.doc().split("\\.( |$)|(?<!^For hosts)[:;] ", 2)[0] + ".";
  }

  /** The first sentence, the essential ones, and those that explain an optional parameter. */
  private static String essentials(String doc, OperationModel operation) {
    List<String> sentences = List.of(doc.split("(?<=\\.) "));
    return Stream.concat(sentences.stream().limit(1), sentences.stream().skip(1)
        .filter(sentence -> ESSENTIAL.matcher(sentence).find() || operation.parameters().stream()
            .anyMatch(parameter -> sentence.matches("(With|Without|If .* with) " + parameter.name() + "\\b.*"))))
        .collect(Collectors.joining(" "));
  }

  /** Defines the dicts that this operation is the first to use. */
  private String dicts(OperationModel operation) {
    List<String> items = new ArrayList<>();
    List<Kind.Entries> pending = Stream.concat(operation.parameters().stream().map(each -> Kind.of(each.type())),
        Stream.of(Kind.ofResult(operation))).flatMap(Kind::dicts).collect(Collectors.toCollection(ArrayList::new));
    while (!pending.isEmpty()) {
      Kind.Entries dict = pending.removeFirst();
      if (definedDicts.add(dict)) {
        items.add("\n- " + code(dict.name()) + ": " + code(dict.definition()));
        dict.entries().values().stream().flatMap(Kind::dicts).forEach(pending::add);
      }
    }
    return String.join("", items);
  }

  private static String marks(OperationModel operation, List<String> more) {
    List<String> marks = new ArrayList<>();
    if (operation.reads()) {
      marks.add("*reads*");
    }
    if (PAGED.matcher(operation.doc()).find()) {
      marks.add("*paged*");
    }
    marks.addAll(more);
    return marks.isEmpty() ? "" : " (" + String.join(", ", marks) + ")";
  }

  private static String signature(OperationModel operation) {
    String result = Kind.ofResult(operation).text();
    return operation.name() + "(" + arguments(operation.parameters().stream()) + ")"
        + (result.equals("null") ? "" : " → " + result);
  }

  private static String arguments(Stream<ParameterModel> parameters) {
    return parameters.map(OperationsPage::argument).collect(Collectors.joining(", "));
  }

  /** Shows the type only if it is a dict or a choice of texts. */
  private static String argument(ParameterModel parameter) {
    Kind kind = Kind.of(parameter.type());
    boolean isTyped = kind instanceof Kind.OneText || kind.dicts().findAny().isPresent();
    return (isTyped ? kind.textOf(parameter.name()) : parameter.name())
        + (parameter.absent() == null ? "" : (isTyped ? " = " : "=") + ValueJson.toText(parameter.absent()));
  }

  /** Breaks long lines, but never before a character that could start a list or a quotation. */
  private static String wrapped(String text, String indent) {
    return text.replaceAll("(?=.{159})(.{1,158}) (?=[\\p{L}\\[(`])", "$1\n").replace("\n", "\n" + indent);
  }

  private static String paragraph(String text) {
    return "\n" + wrapped(text, "") + "\n";
  }

  private static String link(String text, String heading) {
    return "[" + text + "](#" + heading.toLowerCase(Locale.ROOT).replace(".", "").replace(' ', '-') + ")";
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }
}
