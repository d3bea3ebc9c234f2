package io.holdfast.actor.preflight;

import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Type;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * A place inside a value, with what the versions of the class declare there.
 *
 * @param path the names of the fields, with a star for any key or position
 * @param origin the same with the names that are stored
 * @param field null unless it is a declared field
 * @param others the types that the other versions have here, the latest last
 */
record FieldPlace(String path, String origin, Field field, Type type, List<Type> others) {
  private static final int LONGEST_PATH = 100;

  static FieldPlace top(String name, Type type, List<Type> others) {
    return new FieldPlace(name, name, null, type == null ? Type.ANYTHING : type, others);
  }

  /** Null unless the value is a record. The top of a state is one even without a schema. */
  Fields record(Value value) {
    return type.memberOf(value) instanceof Fields fields ? fields : path.isEmpty() ? Fields.UNKNOWN : null;
  }

  /** What the other versions declare under this name in the record. */
  List<Field> otherFields(Value record, Value name) {
    return others.stream().map(each -> each.memberOf(record).fields().findEver(name)).filter(Objects::nonNull).toList();
  }

  FieldPlace field(Value record, Value name, Value storedName) {
    Field own = record(record).find(name);
    return new FieldPlace(join(path, text(name)), join(origin, text(storedName)), own,
        own == null ? Type.ANYTHING : own.type(), otherFields(record, storedName).stream().map(Field::type).toList());
  }

  FieldPlace item(Value container, Value key) {
    UnaryOperator<Type> inside = each -> Objects.requireNonNullElse(each.memberOf(container).part(key), Type.ANYTHING);
    return new FieldPlace(join(path, "*"), join(origin, "*"), null, inside.apply(type),
        others.stream().map(inside).toList());
  }

  boolean isDefault(Value value) {
    return field != null && value.equals(field.absent());
  }

  /** Whether one of the two stored places contains the other. */
  boolean overlaps(FieldPlace other) {
    return (origin + ".").startsWith(other.origin + ".") || (other.origin + ".").startsWith(origin + ".");
  }

  /** A name may be a user's data, if a map becomes a record. */
  private static String text(Value name) {
    return name instanceof StringValue text && text.value().chars()
        .allMatch(each -> Character.isLetterOrDigit(each) || each == '_' || each == '-') ? text.value()
        : Review.shown(name);
  }

  private static String join(String path, String step) {
    String whole = path.isEmpty() ? step : path + "." + step;
    return whole.length() <= LONGEST_PATH ? whole : whole.substring(0, LONGEST_PATH);
  }
}
