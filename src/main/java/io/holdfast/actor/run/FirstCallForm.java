package io.holdfast.actor.run;

import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Scalar;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Items;
import io.holdfast.schema.Type.Named;
import io.holdfast.schema.Union;
import io.holdfast.schema.ValueParts;
import io.holdfast.schema.Walk;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The text of which version 0.5 makes its fingerprints. Journals have those, so that text must never change. */
final class FirstCallForm {
  private static final int MOST_DIGITS = 1_000;
  private static final double GREATEST_EXACT = 1L << 53;

  private FirstCallForm() {
  }

  /** Returns the arguments as that version got them over HTTP, where it did not decode inside some keys and unions. */
  static DictValue undecoded(DictValue arguments, Fields parameters) {
    return (DictValue) new Walk() {
      @Override
      protected Value single(Value value, Type type, Place at) {
        boolean wasRounded = at.key() != null
            && (isGuessed() || Stream.iterate(at, Objects::nonNull, Place::outer).anyMatch(each -> each.key() == null));
        return wasRounded && type instanceof Scalar its && its.kind() == ScalarKind.DECIMAL
            && !(its.isForeign() && value instanceof StringValue) && its.read(value) instanceof BigDecimal exact
            ? Value.of(exact.doubleValue()) : value;
      }

      @Override
      protected Value key(Value key, Type keys, Place at) {
        return isGuessed() && !ValueParts.hasParts(key) ? Value.of(String.valueOf(Encoder.plain(key, keys)))
            : super.key(key, keys, at);
      }

      @Override
      protected Value recordAsKey(TupleValue key, Fields fields, Place at) {
        return Optional.ofNullable(fields.recordOf(key, null))
            .map(record -> fields.keyOf((DictValue) map(record, fields, at))).orElse(key);
      }

      @Override
      protected Value record(DictValue record, Fields fields, Place at) {
        return fields.wrapped() instanceof Scalar its && record.get("value") instanceof StringValue text
            && its.read(text) instanceof BigDecimal exact ? Value.of(exact.doubleValue()) : map(record, fields, at);
      }
    }.of(arguments, parameters);
  }

  /** It sees through null and through one name, and into no union. */
  private static Type visible(Type type) {
    if (type instanceof Union union) {
      List<Type> members = union.members().stream().filter(each -> each != Type.NULL).toList();
      return members.size() == 1 ? visible(members.get(0)) : Type.ANYTHING;
    }
    Type target = type instanceof Named named ? named.target() : type;
    return target instanceof Named || target instanceof Union ? Type.ANYTHING : target;
  }

  /** Each form shows where it ends, so no two values have the same. */
  private static StringBuilder write(Value value, Type declared, StringBuilder out) {
    Type schema = visible(declared);
    boolean isSet = schema instanceof Items items && items.isUnique();
    Object meaning = meaningOf(value, schema);
    if (meaning != null) {
      return text(meaning.toString(), out.append('='));
    } else if (value instanceof StringValue string) {
      return text(string.value(), out);
    } else if (value instanceof IntValue number) {
      return out.append(number.value()).append(';');
    } else if (value instanceof FloatValue number && number.value() == Math.rint(number.value())
        && Math.abs(number.value()) <= GREATEST_EXACT) {
      return out.append((long) number.value()).append(';');
    } else if (value instanceof DictValue dict) {
      return entries(dict.entries(), schema, out);
    } else if (value instanceof ListValue list) {
      return items(list.items(), schema, isSet, out);
    } else if (value instanceof TupleValue tuple) {
      return items(tuple.items(), schema, isSet, out);
    } else if (value instanceof SetValue set) {
      return items(set.members(), schema, true, out);
    } else if (value instanceof ForeignValue foreign) {
      return foreign(foreign, schema, out);
    }
    return out.append(ValueJson.toText(value)).append(';');
  }

  /** Returns the decimal, time, duration or UUID that the value stands for, or null. */
  private static Object meaningOf(Value value, Type schema) {
    Object read = schema instanceof Scalar scalar && scalar.kind().isSpelled() ? scalar.read(value) : null;
    return read instanceof BigDecimal number && number.precision() <= MOST_DIGITS ? ScalarKind.key(number) : read;
  }

  /** UTF-8 has no form for half of a surrogate pair, so surrogates are written as numbers. */
  static StringBuilder text(String text, StringBuilder out) {
    out.append('"');
    int from = 0;
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == '"' || next == '\\' || Character.isSurrogate(next)) {
        out.append(text, from, i).append('\\').append((int) next).append(';');
        from = i + 1;
      }
    }
    return out.append(text.substring(from)).append('"');
  }

  /** A deployment may add a parameter or a component with a default, so a default counts as left out. */
  static StringBuilder entries(Map<Value, Value> entries, Type schema, StringBuilder out) {
    List<String> all = new ArrayList<>(entries.size());
    entries.forEach((key, value) -> {
      Field property = schema.fields().find(key);
      Type own = property != null ? property.type() : orAny(schema.part(key));
      int start = out.length();
      Value name = property == null ? key : property.name();
      String written = cut(write(value, own, write(name, Type.ANYTHING, out)), start);
      if (property == null || property.absent() == null
          || !written.equals(cut(write(property.absent(), own, write(name, Type.ANYTHING, out)), start))) {
        all.add(written);
      }
    });
    all.sort(null);
    all.forEach(out.append('{')::append);
    return out.append('}');
  }

  private static StringBuilder items(Collection<Value> items, Type schema, boolean isSet, StringBuilder out) {
    List<String> all = new ArrayList<>(items.size());
    Type own = schema instanceof Items its ? its.item() : Type.ANYTHING;
    int start = out.length();
    items.forEach(item -> all.add(cut(write(item, own, out), start)));
    if (isSet) {
      all.sort(null);
    }
    all.forEach(out.append('[')::append);
    return out.append(']');
  }

  private static StringBuilder foreign(ForeignValue value, Type schema, StringBuilder out) {
    PythonInstance instance = PythonInstance.of(value);
    if (instance == null) {
      return write(value.parts(), Type.ANYTHING, text(value.type(), out.append('<')));
    } else if (schema.isRecord() && instance.arguments().isEmpty() && instance.built() instanceof DictValue state) {
      return entries(state.entries(), schema, out);
    }
    return write(Value.list(Value.list(instance.arguments()), Value.list(instance.steps())), Type.ANYTHING,
        text(instance.name(), out.append('<')));
  }

  /** Removes the end of the text, and returns it. So parts that have to be sorted need no builders of their own. */
  private static String cut(StringBuilder out, int start) {
    String part = out.substring(start);
    out.setLength(start);
    return part;
  }

  private static Type orAny(Type schema) {
    return schema == null ? Type.ANYTHING : schema;
  }
}
