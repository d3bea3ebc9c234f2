package io.holdfast.schema;

import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.Type.Mapping;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the known versions of a class say about one place in a value. From them, old code learns the defaults and the
 * former names of newer fields.
 *
 * @param schemas of that place, the earliest first. The reader's own version may be among them
 */
@ApiStatus.Internal
public record OtherVersions(List<Type> schemas) {
  /** Goes into a part of the container, or into its keys if {@code key} is null. */
  public OtherVersions in(Value container, Value key) {
    return new OtherVersions(of(container).schemas.stream().map(each -> key == null ? keysOf(each) : each.part(key))
        .filter(Objects::nonNull).toList());
  }

  private static Type keysOf(Type type) {
    return type instanceof Mapping map ? map.keys() : null;
  }

  /** Chooses the members of unions. */
  public OtherVersions of(Value value) {
    return new OtherVersions(schemas.stream()
        .map(each -> each.core() instanceof Union union && union.isUnchecked() ? Type.ANYTHING : each.memberOf(value))
        .toList());
  }

  private Stream<Field> properties(Value name) {
    return schemas.stream().map(each -> each.fields().get(name)).filter(Objects::nonNull);
  }

  boolean have(Value name) {
    return properties(name).findAny().isPresent();
  }

  /** Two fields that one version has side by side are no rename of each other. */
  boolean haveBoth(Value one, Value other) {
    return schemas.stream().anyMatch(each -> each.fields().names().containsAll(List.of(one, other)));
  }

  /** Whether no version lacks the field, under its name or a former one. */
  boolean allHave(Field field) {
    return schemas.stream().map(each -> each.fields().names())
        .allMatch(each -> each.contains(field.name()) || field.formerly().stream().anyMatch(each::contains));
  }

  /** Whether a version has a record here that lacks the field. */
  boolean someLack(Field field) {
    return !new OtherVersions(schemas.stream().filter(Type::isRecord).toList()).allHave(field);
  }

  boolean allDemand(Value name) {
    return have(name) && properties(name).filter(Field::isDemanded).count() == schemas.size();
  }

  /** Whether a version that has the field would read this value in its absence. */
  boolean isDefault(Value name, Value value) {
    if (!have(name)) {
      return isEmpty(value);
    }
    return properties(name).map(Field::absent).allMatch(absent -> ValueParts.isSame(absent, value)
        || value == Value.none() && (absent == null || isEmpty(absent)));
  }

  private static boolean isEmpty(Value value) {
    return value == Value.none()
        || (value instanceof ListValue || value instanceof DictValue || value instanceof SetValue) && !value.truth();
  }

  Stream<Value> formerNames(Value name) {
    return properties(name).flatMap(each -> each.formerly().stream());
  }

  Stream<Value> formerConstants(Value constant) {
    return schemas.stream().map(Type::core).filter(Constants.class::isInstance)
        .flatMap(each -> ((Constants) each).byFormer.entrySet().stream())
        .filter(pair -> pair.getValue().equals(constant)).map(Map.Entry::getKey);
  }

  /** Returns the names of so many values by position, or null unless the versions agree on them. */
  public List<Value> namesOf(int count) {
    List<List<Value>> exact = beginnings(count, size -> size == count);
    List<List<Value>> found = exact.isEmpty() ? beginnings(count, size -> size > count) : exact;
    return found.size() == 1 ? found.get(0) : null;
  }

  private List<List<Value>> beginnings(int count, IntPredicate ofSize) {
    return schemas.stream().filter(each -> each.isRecord() && ofSize.test(each.fields().components().size()))
        .map(each -> each.fields().components().stream().limit(count).<Value>map(Field::name).toList())
        .distinct().toList();
  }
}
