package io.holdfast.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import io.holdfast.api.ApiType.Constants;
import io.holdfast.api.ApiType.Field;
import io.holdfast.api.ApiType.Fields;
import io.holdfast.api.ApiType.Items;
import io.holdfast.api.ApiType.Mapping;
import io.holdfast.api.ApiType.Named;
import io.holdfast.api.ApiType.Positions;
import io.holdfast.api.ApiType.Scalar;
import io.holdfast.api.ApiWriter.Written;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.ShownResults;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts between values and JSON without tags, which generated clients can use. The declared type says what the tags
 * would have said; {@code docs/openapi.md} has the forms as a table. What does not fit its type is passed on, so the
 * class alone refuses arguments.
 */
@ApiStatus.Internal
public final class ApiJson {
  private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
  private static final double MOST_EXACT = 0x1p53;

  private ApiJson() {
  }

  // ---------------------------------------------------------------- writing

  /** Returns the JSON as maps, lists, text, numbers, booleans and null. Records keep their hidden fields. */
  public static Object write(Value given, ApiType declared) {
    return new ApiWriter(Written.INPUT).write(given, declared);
  }

  /** As {@link #write}, with only what the declared type shows of a result. */
  public static Object result(Value result, ApiType declared) {
    return new ApiWriter(Written.RESULT).write(ShownResults.shown(result), declared);
  }

  /** The same with tags. A result that hides nothing stays as it is, so that its caller can send it back. */
  public static Value taggedResult(Value result, ApiType declared) {
    Value whole = ShownResults.whole(result);
    ApiWriter writer = new ApiWriter(Written.TAGGED_RESULT);
    Object written = writer.write(whole, declared);
    return (Value) (written == whole || whole == result ? written : writer.write(ShownResults.shown(result), declared));
  }

  /** In a set and as a key, Java has a record as the tuple of its components, and a tag before that tuple. */
  static Value recordOf(TupleValue key, Fields fields) {
    Map<Value, Value> named = new LinkedHashMap<>();
    List<Value> components = key.items();
    if (fields.tag() != null && components.size() == 2 && components.get(1) instanceof TupleValue inner) {
      named.put(Value.of(fields.tag().name()), components.get(0));
      components = inner.items();
    }
    List<Field> positional = fields.positional();
    if (components.size() > positional.size()) {
      return Value.list(key.items());
    }
    for (int i = 0; i < components.size(); i++) {
      named.put(Value.of(positional.get(i).name()), components.get(i));
    }
    return new DictValue(named);
  }

  // ---------------------------------------------------------------- reading

  /**
   * Returns a parser for which a name that begins with {@code $} is no tag.
   *
   * @param depth the number of arrays and objects around the values; their names stay as they are
   */
  public static JsonParser withoutTags(JsonParser in, int depth) {
    return new JsonParserDelegate(in) {
      @Override
      public String currentName() throws IOException {
        String name = super.currentName();
        return name != null && name.startsWith("$") && getParsingContext().getNestingDepth() > depth ? "$" + name
            : name;
      }
    };
  }

  /** Returns the arguments that JSON means which was parsed {@link #withoutTags}. */
  public static Arguments read(Arguments given, Fields parameters) {
    int count = given.positionalCount();
    List<Field> positional = count == 0 ? List.of() : parameters.positional();
    String[] names = new String[given.size() - count];
    Value[] values = new Value[given.size()];
    for (int i = 0; i < values.length; i++) {
      Field parameter = i >= count ? parameters.find(given.name(i)) : i < positional.size() ? positional.get(i) : null;
      values[i] = parameter == null ? given.value(i) : read(given.value(i), parameter.type());
      if (i >= count) {
        names[i - count] = given.name(i);
      }
    }
    return Arguments.mixed(names, values);
  }

  private static Value read(Value given, ApiType declared) {
    ApiType type = memberFor(given, declared);
    if (type instanceof Scalar scalar) {
      return readScalar(given, scalar.kind());
    } else if (given instanceof DictValue dict && type instanceof Mapping map) {
      return readMap(dict, map);
    } else if (given instanceof DictValue dict && type instanceof Fields) {
      Map<Value, Value> read = new LinkedHashMap<>();
      dict.entries().forEach((name, item) -> read.put(name, read(item, part(type, name))));
      return new DictValue(read);
    } else if (given instanceof ListValue list && (type instanceof Items || type instanceof Positions)) {
      List<Value> read = new ArrayList<>(list.items().size());
      list.items().forEach(item -> read.add(read(item, item(type, read.size()))));
      return new ListValue(read);
    }
    return given;
  }

  private static Value readScalar(Value given, ApiScalar kind) {
    if (kind == ApiScalar.BYTES && given instanceof StringValue text) {
      try {
        return new BytesValue(Base64.getDecoder().decode(text.value()));
      } catch (IllegalArgumentException noBase64) {
        return given;
      }
    } else if (kind.jsonType.equals("number") && given instanceof StringValue text) {
      return NOT_FINITE.contains(text.value()) ? Value.of(Double.parseDouble(text.value())) : given;
    } else if (kind.jsonType.equals("number") && given instanceof IntValue whole) { // Many languages write 5.0 as 5.
      return Value.of((double) whole.value());
    } else if (kind.jsonType.equals("integer") && given instanceof FloatValue real) { // JSON Schema allows 5.0.
      return real.value() % 1 == 0 && Math.abs(real.value()) < MOST_EXACT ? Value.of((long) real.value()) : given;
    }
    return given;
  }

  private static Value readMap(DictValue given, Mapping map) {
    boolean asPairs = map.takesPairs() && !given.entries().isEmpty();
    boolean keysAreJson = map.keys().alternatives().stream().noneMatch(each -> each == ApiType.ANYTHING
        || each.isText());
    Map<Value, Value> entries = new LinkedHashMap<>();
    List<Value> pairs = new ArrayList<>();
    given.entries().forEach((name, item) -> {
      Value key = read(keysAreJson ? parsed((StringValue) name) : name, map.keys());
      Value value = read(item, map.values());
      if (asPairs) {
        pairs.add(Value.list(key, value));
        return;
      }
      Value hashable = asKey(key, map.keys());
      if (entries.put(hashable == null ? name : hashable, value) != null) {
        throw new BadArguments("the key '" + HoldfastException.shortened(((StringValue) name).value())
            + "' means the same as an earlier one; keep one of them");
      }
    });
    return asPairs ? new ListValue(pairs) : new DictValue(entries);
  }

  /** A key that is not text is written as its JSON. Returns the key itself if it is no JSON. */
  private static Value parsed(StringValue key) {
    try (JsonParser in = withoutTags(ValueJson.FACTORY.createParser(key.value()), 0)) {
      in.nextToken();
      Value read = ValueJson.readArgument(in);
      return in.nextToken() == null ? read : key;
    } catch (IOException | MalformedValue noJson) {
      return key;
    }
  }

  /** Returns the form that the value has as the key of a map, or null if it has none. */
  private static Value asKey(Value value, ApiType declared) {
    ApiType type = memberFor(value, declared);
    List<Value> parts = new ArrayList<>();
    if (value instanceof ListValue list) {
      list.items().forEach(item -> parts.add(asKey(item, item(type, parts.size()))));
    } else if (!(value instanceof DictValue record)) {
      return value;
    } else if (type instanceof Fields fields) {
      fields.positional().forEach(field ->
          parts.add(asKey(record.entries().getOrDefault(Value.of(field.name()), field.absent()), field.type())));
    } else {
      return null;
    }
    if (parts.contains(null)) {
      return null;
    } else if (type instanceof Fields fields && fields.tag() != null && value instanceof DictValue record) {
      return record.get(fields.tag().name()) instanceof StringValue tag ? Value.tuple(tag, new TupleValue(parts))
          : null;
    }
    return type instanceof Items items && items.isSet() ? new SetValue(new LinkedHashSet<>(parts), true)
        : new TupleValue(parts);
  }

  // ---------------------------------------------------------------- types

  static ApiType part(ApiType type, Value key) {
    Field field = type instanceof Fields fields && key instanceof StringValue name ? fields.findSpelled(name.value())
        : null;
    return field != null ? field.type() : type instanceof Mapping map ? map.values() : ApiType.ANYTHING;
  }

  static ApiType item(ApiType type, int index) {
    return type instanceof Positions tuple && index < tuple.items().size() ? tuple.items().get(index)
        : type instanceof Items items ? items.item() : ApiType.ANYTHING;
  }

  /** Returns null if the value is no list, tuple or set. */
  static Collection<Value> itemsOf(Value value) {
    return value instanceof ListValue list ? list.items() : value instanceof TupleValue tuple ? tuple.items()
        : value instanceof SetValue set ? set.members() : null;
  }

  /** Of the members of a union that fit, this prefers one that takes the value as it is. */
  static ApiType memberFor(Value value, ApiType declared) {
    List<ApiType> members = declared.alternatives();
    return members.size() == 1 ? members.get(0) : members.stream().filter(member -> fits(value, member))
        .min(Comparator.comparing(member -> converts(value, member))).orElse(ApiType.ANYTHING);
  }

  private static boolean converts(Value value, ApiType member) {
    return member instanceof Scalar scalar && (scalar.isCounted() || readScalar(value, scalar.kind()) != value);
  }

  static boolean fits(Value value, ApiType member) {
    if (member instanceof Constants constants) {
      return constants.values().contains(value);
    } else if (member instanceof Scalar scalar) {
      return value instanceof StringValue ? scalar.kind().isText() || converts(value, scalar)
          : value instanceof IntValue && scalar.isCounted()
              || (value instanceof IntValue || value instanceof FloatValue) && !scalar.kind().isText()
                  && scalar.kind() != ApiScalar.FLAG;
    } else if (member instanceof Fields fields) {
      Value record = value instanceof TupleValue key && fields.tag() != null ? recordOf(key, fields) : value;
      return record instanceof DictValue dict && fields.all().stream().allMatch(field -> has(dict, field));
    } else if (member instanceof Mapping) {
      return value instanceof DictValue;
    }
    Collection<Value> items = itemsOf(value);
    return items != null && (!(member instanceof Positions tuple) || tuple.items().size() == items.size());
  }

  /** Records of a union are told apart by their required fields, and by their constants. */
  private static boolean has(DictValue record, Field field) {
    Value value = record.get(field.name());
    ApiType type = field.type() instanceof Named named ? named.target() : field.type();
    return value == null ? !field.isRequired() || field.isHidden()
        : !(type instanceof Constants) || fits(value, type);
  }
}
