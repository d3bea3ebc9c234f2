package io.holdfast.schema.forms;

import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Pickles;
import io.holdfast.schema.Scalar;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Union;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.Walk;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Gives the same text for all values that mean the same to a class, whichever language or listener they come from. It
 * does not depend on defaults that are written out, the order in dicts and sets, tuples or lists, 2 or 2.0, a decimal
 * or its text, an instance or its data. Each part shows where it ends. Fingerprints are made of it, so it is stored.
 */
@ApiStatus.Internal
public final class Canonical extends Walk {
  /** Dropping the trailing zeros of a longer decimal would take too long. */
  private static final int MOST_DIGITS = 1_000;

  private final boolean isLoose;
  private Map<Field, Value> defaults; // null until a field has one
  private boolean inModel;

  private Canonical(boolean isLoose) {
    this.isLoose = isLoose;
  }

  public static String exact(Value value, Type type) {
    return value instanceof StringValue text && type == Type.ANYTHING ? ofText(text.value())
        : ValueParts.text(new Canonical(false).of(value, type));
  }

  private static String ofText(String text) {
    return ofText(text, "");
  }

  private static String ofText(String text, String following) {
    return "'" + text.length() + ":" + text + following;
  }

  /** As conditions compare: a missing field is null, and a time is a moment, in UTC unless it says otherwise. */
  public static String loose(Value value, Type type) {
    return ValueParts.text(new Canonical(true).of(value, type));
  }

  @Override
  protected Value visit(Value given, Type declared, Place at) {
    if (!inModel && declared instanceof Scalar its && (given instanceof StringValue || given instanceof IntValue)) {
      return its.kind() == ScalarKind.TEXT && given instanceof StringValue text ? Value.of(ofText(text.value()))
          : single(given, its, at);
    }
    Value root = given instanceof ForeignValue ? Pickles.rootOf(given) : null;
    Value value = root != null ? root : given instanceof TupleValue one && one.items().size() == 1
        && declared.isTupleOfRecord(one) ? one.items().get(0) : given;
    Type type = declared.memberOf(value);
    if (type instanceof Union candidates) { // Both languages take the first member that fits.
      type = candidates.members().isEmpty() ? Type.ANYTHING : candidates.members().get(0);
    }
    Type wrapped = type.fields().wrapped();
    if (wrapped != null && value instanceof DictValue wrapper && wrapper.entries().containsKey(Fields.WRAPPED)) {
      value = wrapper.entries().get(Fields.WRAPPED);
      type = wrapped.memberOf(value);
    }
    boolean outer = inModel;
    inModel |= root != null || type.fields().owner().inModel();
    Value data = type == Type.ANYTHING && !inModel ? value : Pickles.dataOf(value, type);
    Value text = super.visit(data, type, at);
    inModel = outer;
    return declared.core() instanceof Union union ? Value.of(nameIn(union, type) + ValueParts.text(text)) : text;
  }

  /** Two records or enums of a union may have the same data. */
  private static String nameIn(Union union, Type member) {
    Fields wrapper = member instanceof Constants ? union.wrapperOf(member) : null;
    return wrapper != null ? "@" + wrapper.tagValue()
        : member instanceof Fields fields && fields.tag() == null ? "@" + fields.owner().name() : "";
  }

  @Override
  protected Value single(Value given, Type declared, Place at) {
    Value value = inModel && declared.kind() == null ? Pickles.asJsonOfModel(given) : given;
    if (inModel && declared.kind() == ScalarKind.DURATION && ValueParts.scalar(value) instanceof Number seconds) {
      value = Value.of("PT" + seconds + "S");
    }
    Object read = declared instanceof Type.Single its ? its.read(value) : null;
    Type type = read != null ? declared : ScalarKind.typeOf(value);
    if (read == null && type instanceof Type.Single its) {
      read = its.read(value);
    }
    if (read == null && value instanceof ForeignValue foreign) {
      PythonInstance instance = PythonInstance.of(foreign); // which leaves out the seal of its maker
      return Value.of("<" + exact(instance == null ? Value.list(Value.of(foreign.type()), foreign.parts())
          : Value.from(List.of(instance.name(), instance.arguments(), instance.steps())), Type.ANYTHING));
    }
    boolean isAsRead = read instanceof BigDecimal number ? number.precision() > MOST_DIGITS
        : !isLoose && read instanceof Temporal && !(type.kind() == ScalarKind.MOMENT && read instanceof ZonedDateTime);
    Object key = read == null ? value : isAsRead ? read : ((Type.Single) type).key(read);
    String text = key instanceof Value other ? ValueJson.toText(other) : key.toString();
    return Value.of((key instanceof String ? "'" : "=") + text.length() + ":" + text);
  }

  /** A model has text as its keys, and its schema does not say of which type. */
  @Override
  protected Value key(Value key, Type keys, Place at) {
    return visit(inModel && keys == Scalar.TEXT && !(key instanceof StringValue)
        ? UntaggedJson.writeKey(Pickles.asJsonOfModel(Pickles.dataOf(key, keys))) : key, keys, at);
  }

  /** A deployment may add a parameter or a component with a default, so a default counts as left out. */
  @Override
  protected Value record(DictValue record, Fields fields, Place at) {
    List<String> all = new ArrayList<>(record.entries().size());
    record.entries().forEach((name, part) -> {
      Field field = fields.findGiven(name);
      Value text = visit(part, typeOfPart(fields, name), at);
      if (field == null || !text.equals(ofAbsent(field))) {
        Value key = field == null ? name : field.name();
        all.add(key instanceof StringValue its ? ofText(its.value(), ValueParts.text(text))
            : exact(key, Type.ANYTHING) + ValueParts.text(text));
      }
    });
    all.sort(null);
    StringJoiner joined = new StringJoiner("", "{", "}");
    all.forEach(joined::add);
    return Value.of(joined.toString());
  }

  /** Returns null if the field has no default. That of a recursive type may contain the field again. */
  private Value ofAbsent(Field field) {
    Value absent = field.omitted() != null ? field.omitted() : field.absent() == null && isLoose ? Value.none()
        : field.absent();
    if (absent == null) {
      return null;
    }
    defaults = defaults == null ? new IdentityHashMap<>(2) : defaults;
    if (!defaults.containsKey(field)) {
      defaults.put(field, null);
      defaults.put(field, of(absent, field.type()));
    }
    return defaults.get(field);
  }

  @Override
  protected Value recordAsKey(TupleValue key, Fields fields, Place at) {
    DictValue record = fields.recordOf(key, null);
    return record == null ? items(key, Type.ANYTHING, at) : record(record, fields, at);
  }

  @Override
  protected Value withEntries(Value map, List<Map.Entry<Value, Value>> entries, boolean differs, Place ofKeys) {
    return joined(entries.stream().map(each -> ValueParts.text(each.getKey()) + ValueParts.text(each.getValue()))
        .sorted(), "{}");
  }

  @Override
  protected Value withItems(Value container, List<Value> items, boolean differs, Type type, Place at) {
    Stream<String> all = items.stream().map(ValueParts::text);
    return joined(container instanceof SetValue || type instanceof Items its && its.isUnique() ? all.sorted().distinct()
        : all, "[]");
  }

  private static Value joined(Stream<String> parts, String brackets) {
    return Value.of(brackets.charAt(0) + parts.collect(Collectors.joining()) + brackets.charAt(1));
  }
}
