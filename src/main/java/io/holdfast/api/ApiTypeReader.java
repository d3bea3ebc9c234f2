package io.holdfast.api;

import io.holdfast.api.ApiType.Constants;
import io.holdfast.api.ApiType.Field;
import io.holdfast.api.ApiType.Fields;
import io.holdfast.api.ApiType.Items;
import io.holdfast.api.ApiType.Mapping;
import io.holdfast.api.ApiType.Named;
import io.holdfast.api.ApiType.Positions;
import io.holdfast.api.ApiType.RecordClass;
import io.holdfast.api.ApiType.Scalar;
import io.holdfast.api.ApiType.Tagged;
import io.holdfast.api.ApiType.Undeclared;
import io.holdfast.api.ApiType.Union;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes {@link ApiType}s of the nodes of a schema that {@code ClassSchema} has accepted. */
final class ApiTypeReader {
  private static final String DEFINITIONS = "#/$defs/";
  static final String TAG_OF_PYTHON = "__type__";
  private static final Set<ApiScalar> TAGGED_IN_PYTHON = Set.of(ApiScalar.DECIMAL, ApiScalar.ANY_TIME, ApiScalar.DATE,
      ApiScalar.TIME, ApiScalar.DURATION, ApiScalar.ID);

  private final Map<String, Named> definitions = new LinkedHashMap<>(); // by their references
  private final Map<List<Object>, Named> enums = new HashMap<>(); // by their names and constants
  private final boolean isStrictPython;

  ApiTypeReader(DictValue document) {
    isStrictPython = isSet(document, "strict") && document.get("tasks") != null; // Java's tasks have their own schemas
    Map<Value, Value> nodes = dict(document.get("$defs")).entries();
    // A schema tells classes of the same name apart by numbers, which change with any other type.
    nodes.keySet().forEach(name -> definitions.put(DEFINITIONS + text(name),
        new Named(text(name).replaceFirst("-\\d+$", ""))));
    nodes.forEach((name, node) -> {
      Named named = definitions.get(DEFINITIONS + text(name));
      boolean inModel = isSet(dict(node), "x-model");
      named.define(dict(node).get("properties") == null ? read(node, inModel)
          : fields(dict(node), named.name(), inModel));
    });
  }

  ApiType read(Value node) {
    return read(node, false);
  }

  /** The parameter {@code inModel} says that the value is the JSON of a pydantic model, or a part of that. */
  private ApiType read(Value given, boolean inModel) {
    DictValue node = dict(given);
    if (node.get("$ref") != null) {
      return definitions.get(text(node.get("$ref")));
    } else if (node.get("const") != null) {
      return new Constants(List.of(node.get("const")), Map.of());
    } else if (!list(node.get("anyOf")).isEmpty()) {
      return union(list(node.get("anyOf")).stream().map(member -> read(member, inModel)).toList());
    } else if (node.get("properties") != null) {
      return fields(node, "", inModel);
    } else if (!list(node.get("enum")).isEmpty()) {
      return constants(node);
    } else if (node.get("prefixItems") != null) {
      return new Positions(list(node.get("prefixItems")).stream().map(item -> read(item, inModel)).toList());
    }
    return switch (text(node.get("type"))) {
      case "null" -> ApiType.NULL;
      case "array" -> new Items(read(node.get("items"), inModel), isSet(node, "uniqueItems"),
          isSet(node, "uniqueItems") && !inModel);
      case "object" -> mapping(node, inModel);
      default -> scalar(node, inModel);
    };
  }

  /** Python has an enum in each place where it is used, with its name as the title. */
  private ApiType constants(DictValue node) {
    List<Value> values = list(node.get("enum"));
    List<Value> names = list(node.get("x-names"));
    Map<Value, Value> byName = new HashMap<>();
    for (int i = 0; i < Math.min(names.size(), values.size()); i++) {
      byName.put(names.get(i), values.get(i));
    }
    Constants constants = new Constants(values.stream().distinct().toList(), byName);
    String title = text(node.get("title"));
    return title.isEmpty() ? constants
        : enums.computeIfAbsent(List.of(title, constants.values()), first -> new Named(title).define(constants));
  }

  /** In a call, Python leaves out the tag of a member that every client knows, such as a decimal. */
  static ApiType union(List<ApiType> members) {
    Set<ApiType> all = new LinkedHashSet<>(members);
    for (ApiType member : members) {
      if (member instanceof Fields tagged && tagged.find(TAG_OF_PYTHON) != null && tagged.positional().size() == 1
          && tagged.positional().get(0).type() instanceof Scalar bare) {
        all.add(bare);
      }
    }
    return all.contains(ApiType.ANYTHING) ? ApiType.ANYTHING : all.size() == 1 ? members.get(0)
        : new Union(List.copyOf(all));
  }

  private Fields fields(DictValue node, String owner, boolean inModel) {
    Set<Value> required = Set.copyOf(list(node.get("required")));
    List<Field> all = new ArrayList<>();
    dict(node.get("properties")).entries().forEach((name, described) -> {
      DictValue its = dict(described);
      boolean isHidden = isSet(its, "writeOnly");
      List<String> spellings = Stream.concat(Stream.of(its.get("x-attribute"), name),
          list(its.get("x-formerly")).stream()).filter(Objects::nonNull).map(ApiTypeReader::text).toList();
      Value absent = required.contains(name) ? null : its.get("default"); // that default is only for stored values
      all.add(new Field(text(name), read(its, inModel), absent, required.contains(name),
          isHidden || isSet(its, "x-omitted"), its.get("const") != null, isSet(its, "x-keyword-only"), isHidden,
          spellings));
    });
    boolean isOpen = node.get("additionalProperties") instanceof DictValue;
    Undeclared undeclared = isSet(node, "x-bean") ? Undeclared.HIDDEN
        : isStrictPython && !(isOpen && inModel) ? Undeclared.HIDDEN_IN_RESULTS : Undeclared.SHOWN;
    Value serialized = node.get("x-serialized");
    return new Fields(List.copyOf(all), isOpen, new RecordClass(owner, inModel, undeclared,
        texts(node.get("x-other-names")), inModel && serialized == null ? null : texts(serialized)));
  }

  private static Set<String> texts(Value node) {
    return list(node).stream().map(ApiTypeReader::text).collect(Collectors.toUnmodifiableSet());
  }

  private Mapping mapping(DictValue node, boolean inModel) {
    ApiType keys = node.get("propertyNames") == null ? ApiType.TEXT : read(node.get("propertyNames"), inModel);
    return new Mapping(inModel && !keys.isText() ? ApiType.TEXT : keys, read(node.get("additionalProperties"), inModel),
        isSet(node, "x-pairs"));
  }

  private static ApiType scalar(DictValue node, boolean inModel) {
    String type = text(node.get("type"));
    boolean isForeign = isSet(node, "x-foreign");
    if (node.get("x-pattern") != null) {
      return new Scalar(ApiScalar.TEXT, Tagged.NEVER, "a time in the form " + text(node.get("x-pattern")));
    }
    ApiScalar kind = ApiScalar.of(type, text(node.get("format")), isForeign || isSet(node, "x-aware"));
    return kind == null ? ApiType.ANYTHING : new Scalar(kind, isForeign ? Tagged.ALWAYS
        : !inModel && !type.isEmpty() && TAGGED_IN_PYTHON.contains(kind) ? Tagged.IN_CALLS : Tagged.NEVER, kind.words);
  }

  static DictValue dict(Value node) {
    return node instanceof DictValue dict ? dict : DictValue.of();
  }

  static String text(Value node) {
    return node instanceof StringValue text ? text.value() : "";
  }

  private static List<Value> list(Value node) {
    return node instanceof ListValue list ? list.items() : node instanceof TupleValue tuple ? tuple.items() : List.of();
  }

  private static boolean isSet(DictValue node, String keyword) {
    return Value.of(true).equals(node.get(keyword));
  }
}
