package io.holdfast.api;

import io.holdfast.api.ApiType.Field;
import io.holdfast.api.ApiType.Fields;
import io.holdfast.api.ApiType.Mapping;
import io.holdfast.api.ApiType.Scalar;
import io.holdfast.api.PickledRecords.Opened;
import io.holdfast.value.BigIntValue;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DateTimeValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonContents;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Writes what the declared type shows of one value. */
final class ApiWriter {
  /** What the value is. That decides which fields of its records are left out. */
  enum Written {
    /** A default, an example or a key, which callers send back. It keeps every field. */
    INPUT,
    /** A state or an entry. It keeps the fields of other versions of its class. */
    STORED,
    RESULT,
    /** A result that stays a {@link Value}. */
    TAGGED_RESULT
  }

  /** The nearest model of pydantic around a part. */
  private enum Within { NO_MODEL, JSON_OF_MODEL, PICKLED_MODEL }

  private final Written purpose;
  private final boolean keepsTags;
  private int changes; // counts the parts that are left out or replaced

  ApiWriter(Written purpose) {
    this.purpose = purpose;
    keepsTags = purpose == Written.TAGGED_RESULT;
  }

  Object write(Value value, ApiType declared) {
    return write(value, declared, Within.NO_MODEL);
  }

  private Object write(Value value, ApiType declared, Within within) {
    int before = changes;
    Object written = value instanceof ForeignValue foreign ? writeInstance(foreign, declared, within)
        : writeData(value, declared, within);
    return !keepsTags ? written : changes == before && within != Within.PICKLED_MODEL ? value : Value.from(written);
  }

  private Object writeInstance(ForeignValue foreign, ApiType declared, Within within) {
    boolean inModel = within == Within.PICKLED_MODEL;
    Opened opened = foreign.parts() instanceof ListValue ? PickledRecords.open(foreign, declared, inModel) : null;
    if (opened != null) {
      changes++;
      return write(opened.data(), opened.type(), opened.isModel() ? Within.PICKLED_MODEL : within);
    }
    Value contents = PythonContents.of(foreign);
    boolean isOtherRecord = contents instanceof TupleValue
        && declared.alternatives().stream().anyMatch(Fields.class::isInstance);
    if (contents == foreign || isOtherRecord) {
      contents = PickledRecords.other(foreign, declared, inModel);
      changes += contents == foreign ? 0 : 1;
    }
    return writeData(contents, declared, within);
  }

  private Object writeData(Value value, ApiType declared, Within within) {
    ApiType type = ApiJson.memberFor(value, declared);
    Collection<Value> items = ApiJson.itemsOf(value);
    if (value instanceof DictValue dict) {
      // The dict of a TypedDict is as unchecked as an instance.
      DictValue known = within == Within.PICKLED_MODEL && type instanceof Fields fields && !fields.isOpen()
          ? PickledRecords.declared(dict, fields, DictValue.of()) : dict;
      return known == null ? writeScalar(PickledRecords.withheld("dict"), within)
          : writeObject(known.entries().entrySet(), known, membersFor(value, declared), within);
    } else if (!keepsTags && type instanceof Mapping map && map.takesPairs() && items != null && arePairs(items)) {
      return writeObject(items.stream().map(pair -> ((ListValue) pair).items())
          .map(pair -> Map.entry(pair.get(0), pair.get(1))).toList(), null, List.of(map), within);
    } else if (value instanceof TupleValue key && type instanceof Fields fields) {
      return write(ApiJson.recordOf(key, fields), fields, within);
    } else if (items != null) {
      List<ApiType> members = membersFor(value, declared);
      List<Object> written = new ArrayList<>(items.size());
      items.forEach(item -> written.add(write(item, any(members, each -> ApiJson.item(each, written.size())), within)));
      return written;
    } else if (value instanceof IntValue count && type instanceof Scalar scalar && scalar.isCounted()) {
      return writeScalar(Value.of(Duration.of(count.value(), ChronoUnit.MICROS).toString()), within);
    }
    return writeScalar(value, within);
  }

  /** The parameter {@code record} is null if the entries are those of a list of pairs. */
  private Object writeObject(Collection<Map.Entry<Value, Value>> entries, DictValue record, List<ApiType> members,
      Within within) {
    Within inner = within == Within.NO_MODEL && members.get(0) instanceof Fields fields && fields.owner().inModel()
        ? Within.JSON_OF_MODEL : within;
    ApiType keys = members.get(0) instanceof Mapping map ? map.keys() : ApiType.ANYTHING;
    Map<Object, Object> written = new LinkedHashMap<>();
    for (Map.Entry<Value, Value> entry : entries) {
      Value name = entry.getKey();
      List<ApiType> showing = members.size() == 1 && shows(members.get(0), name, record, within) ? members
          : members.stream().filter(each -> shows(each, name, record, within)).toList();
      if (showing.isEmpty()) {
        changes++;
      } else {
        written.put(writeKey(name, keys, inner),
            write(entry.getValue(), any(showing, each -> ApiJson.part(each, name)), inner));
      }
    }
    return written;
  }

  private Object writeKey(Value key, ApiType type, Within within) {
    if (key instanceof StringValue text) {
      return text.value();
    }
    ApiWriter plain = new ApiWriter(Written.INPUT);
    Object written = plain.write(key, type, within);
    changes += plain.changes;
    return keepsTags && plain.changes == 0 && within != Within.PICKLED_MODEL ? key
        : written instanceof String text ? text : Json.encode(written);
  }

  private boolean shows(ApiType type, Value key, DictValue record, Within within) {
    if (purpose == Written.INPUT || !(type instanceof Fields fields)) {
      return true;
    }
    String name = ApiTypeReader.text(key);
    Field field = fields.findSpelled(name);
    if (field != null) {
      return !field.isHidden();
    }
    // If a field is missing, the key may be its name in another version, or an alias that only pydantic knows.
    return switch (fields.owner().undeclared()) {
      case SHOWN -> true;
      case HIDDEN -> false;
      case HIDDEN_IN_RESULTS -> purpose == Written.STORED || fields.owner().aliases().contains(name)
          || fields.all().stream().anyMatch(each -> !each.isHidden()
              && (each.isRequired() || within == Within.JSON_OF_MODEL && !each.mayBeOmitted())
              && each.spellings().stream().allMatch(spelling -> record.get(spelling) == null));
    };
  }

  /** A value may fit several members of a union. It then shows what any of them shows. */
  private static List<ApiType> membersFor(Value value, ApiType declared) {
    List<ApiType> all = declared.alternatives();
    List<ApiType> fitting = all.size() == 1 ? all : all.stream().filter(each -> ApiJson.fits(value, each)).toList();
    return fitting.isEmpty() ? List.of(ApiType.ANYTHING) : fitting;
  }

  private static ApiType any(List<ApiType> members, UnaryOperator<ApiType> part) {
    return members.size() == 1 ? part.apply(members.get(0)) : ApiTypeReader.union(members.stream().map(part).toList());
  }

  private static boolean arePairs(Collection<Value> items) {
    return items.stream().allMatch(item -> item instanceof ListValue pair && pair.items().size() == 2);
  }

  private Object writeScalar(Value given, Within within) {
    Value value = within != Within.PICKLED_MODEL ? given // else as pydantic writes it by default
        : given instanceof BytesValue bytes ? Value.of(new String(bytes.value(), StandardCharsets.UTF_8))
        : given instanceof DateTimeValue time ? Value.of(time.text().replace("+00:00", "Z")) : given;
    return keepsTags ? value : plain(value);
  }

  private static Object plain(Value value) {
    if (value instanceof StringValue text) {
      return text.value();
    } else if (value instanceof IntValue number) {
      return number.value();
    } else if (value instanceof BigIntValue number) {
      return number.value();
    } else if (value instanceof FloatValue number) {
      return Double.isFinite(number.value()) ? (Object) number.value() : Double.toString(number.value());
    } else if (value instanceof BoolValue flag) {
      return flag.value();
    } else if (value instanceof BytesValue bytes) {
      return Base64.getEncoder().encodeToString(bytes.value());
    } else if (value instanceof DateTimeValue time) {
      return time.text();
    }
    // References and instances of Python's classes have no other form than their tags.
    return value == Value.none() ? null : Json.decodeValue(ValueJson.toText(value));
  }
}
