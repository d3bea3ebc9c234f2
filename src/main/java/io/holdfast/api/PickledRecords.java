package io.holdfast.api;

import io.holdfast.api.ApiType.Constants;
import io.holdfast.api.ApiType.Field;
import io.holdfast.api.ApiType.Fields;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Makes data of the instances of Python's classes that no worker has written for HTTP: those of an earlier worker, and
 * those that were kept for a Python caller. A pickle has every attribute, so what is in doubt is left out.
 */
final class PickledRecords {
  private static final Value SECRET = Value.of("**********");
  private static final Value WITHHELD = Value.of("withheld, because it may hold more than the declared type shows; "
      + "upgrade the worker, declare the type, or call from Python");

  /** One level of an instance as data, and the member of the declared type that it has. */
  record Opened(Value data, ApiType type, boolean isModel) {
  }

  private PickledRecords() {
  }

  /** Returns null unless it is clear which record or enum of the declared type the instance is. */
  static Opened open(ForeignValue foreign, ApiType declared, boolean inModel) {
    PythonInstance instance = PythonInstance.of(foreign);
    if (instance == null) {
      return null;
    }
    Value root = isModel(instance) ? attributes(instance).get("root") : null;
    if (root != null && instance.built() instanceof DictValue state && state.get("__pydantic_extra__") == null) {
      return openRoot(foreign, root, declared, inModel);
    }
    List<Opened> all = new ArrayList<>();
    List<Opened> fitting = new ArrayList<>();
    for (ApiType member : declared.alternatives()) {
      Value tag = tagOf(member);
      for (ApiType inner : tag == null ? List.of(member) : ((Fields) member).find("value").type().alternatives()) {
        Value data = inner instanceof Fields fields ? record(instance, fields)
            : inner instanceof Constants constants ? constant(instance, constants) : null;
        if (data == null) {
          continue;
        }
        Opened opened = tag == null ? new Opened(data, member, isModel(instance)) : tagged(foreign, member);
        if (inner instanceof Fields fields && fields.owner().name().equals(foreign.typeName())) {
          return opened;
        }
        all.add(opened);
        if (ApiJson.fits(data, inner)) {
          fitting.add(opened);
        }
      }
    }
    return fitting.size() == 1 ? fitting.get(0) : all.size() == 1 && declared.alternatives().size() == 1 ? all.get(0)
        : null;
  }

  /** Opens a {@code RootModel}. Only the schema of a model around it says whether a serializer masks its scalar. */
  private static Opened openRoot(ForeignValue foreign, Value root, ApiType declared, boolean inModel) {
    List<ApiType> tagged = declared.alternatives().stream().filter(member -> tagOf(member) != null).toList();
    if (tagged.isEmpty()) {
      return inModel || declared.hasParts() ? new Opened(root, declared, true) : null;
    }
    return tagged.stream().filter(member -> tagOf(member).equals(Value.of(foreign.typeName()))).findFirst()
        .map(member -> tagged(foreign, member)).orElse(null);
  }

  /** Returns null unless this member of a union is the name of a class beside its value. */
  private static Value tagOf(ApiType member) {
    Field tag = member instanceof Fields fields && fields.find("value") != null
        ? fields.find(ApiTypeReader.TAG_OF_PYTHON) : null;
    return tag != null && tag.type() instanceof Constants one ? one.values().get(0) : null;
  }

  private static Opened tagged(ForeignValue foreign, ApiType member) {
    return new Opened(DictValue.of(ApiTypeReader.TAG_OF_PYTHON, tagOf(member), "value", foreign), member, false);
  }

  private static boolean isModel(PythonInstance instance) {
    return instance.built() instanceof DictValue state && state.get("__pydantic_fields_set__") != null;
  }

  /** A class with slots has a pair of dicts as its state. */
  private static DictValue attributes(PythonInstance instance) {
    Value state = instance.built();
    if (state instanceof TupleValue pair) {
      Map<Value, Value> all = new LinkedHashMap<>();
      pair.items().forEach(each -> all.putAll(ApiTypeReader.dict(each).entries()));
      return new DictValue(all);
    }
    return ApiTypeReader.dict(isModel(instance) ? ((DictValue) state).get("__dict__") : state);
  }

  private static Value record(PythonInstance instance, Fields fields) {
    if (!instance.isNew() || instance.built() == null && !instance.steps().isEmpty()) {
      return null;
    }
    // A named tuple has no names in its pickle, and neither has a frozen dataclass with slots.
    List<Value> items = instance.built() instanceof ListValue slots ? slots.items() : instance.arguments();
    if (items.isEmpty()) {
      return declared(attributes(instance), fields,
          ApiTypeReader.dict(ApiTypeReader.dict(instance.built()).get("__pydantic_extra__")));
    } else if (items.size() != fields.all().size()) {
      return null;
    }
    Map<Value, Value> named = new LinkedHashMap<>();
    fields.all().forEach(field -> named.put(Value.of(field.attribute()), items.get(named.size())));
    return declared(new DictValue(named), fields, DictValue.of());
  }

  /** Returns the attributes that can be shown without their class, or null if the schema does not say which. */
  static DictValue declared(DictValue attributes, Fields fields, DictValue extras) {
    Set<String> serialized = fields.owner().serialized();
    if (serialized == null) {
      return null;
    }
    Map<Value, Value> shown = new LinkedHashMap<>();
    for (Field field : fields.all()) {
      Value part = field.spellings().stream().map(attributes::get).filter(Objects::nonNull).findFirst().orElse(null);
      if (part != null && !field.isHidden() && !serialized.contains(field.name())) {
        shown.put(Value.of(field.name()), part);
      }
    }
    if (fields.isOpen()) {
      extras.entries().forEach(shown::putIfAbsent);
    }
    return new DictValue(shown);
  }

  /** Some versions of Python pickle the member of an enum by its name. */
  private static Value constant(PythonInstance instance, Constants constants) {
    List<Value> arguments = instance.arguments();
    return instance.name().equals("getattr") && arguments.size() == 2 ? constants.byName().get(arguments.get(1))
        : arguments.size() == 1 && constants.values().contains(arguments.get(0)) ? arguments.get(0) : null;
  }

  /** Returns what may be shown of an instance that is neither a declared record nor a collection. */
  static Value other(ForeignValue foreign, ApiType declared, boolean inModel) {
    PythonInstance instance = PythonInstance.of(foreign);
    if (instance != null && instance.name().startsWith("pydantic.types.Secret")) {
      return attributes(instance).entries().values().stream().anyMatch(Value::truth) ? SECRET : Value.of("");
    } else if (instance != null && instance.name().startsWith("pydantic.networks.")
        && attributes(instance).get("_url") instanceof ForeignValue url && ForeignValue.plain(url) != url) {
      return ForeignValue.plain(url);
    }
    boolean mayBeRecord = declared.hasParts() && (instance == null || instance.isNew()
        || declared.alternatives().stream().allMatch(Fields.class::isInstance));
    return inModel || mayBeRecord || hasModel(foreign) ? withheld(foreign.type()) : foreign;
  }

  /** A value that contains itself is the bytes of a pickle. */
  private static boolean hasModel(ForeignValue foreign) {
    return (foreign.parts() instanceof ListValue parts && parts.items().size() > 1
        && parts.items().get(1) instanceof BytesValue pickle ? new String(pickle.value(), StandardCharsets.ISO_8859_1)
        : ValueJson.toText(foreign)).contains("pydantic");
  }

  static Value withheld(String type) {
    return new ForeignValue("python", type, WITHHELD);
  }
}
