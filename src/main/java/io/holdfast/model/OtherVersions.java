package io.holdfast.model;

import io.holdfast.model.Schema.Property;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * What the known versions of a class say about one place in a value. From them, old code learns the defaults and the
 * former names of newer fields.
 *
 * @param schemas of that place, the earliest first. The reader's own version may be among them
 */
record OtherVersions(List<Schema> schemas) {
  /** Goes into a part of the container, or into its keys if {@code key} is null. */
  OtherVersions in(Value container, Value key) {
    return new OtherVersions(of(container).schemas.stream().map(each -> key == null ? each.keys : each.part(key))
        .filter(Objects::nonNull).toList());
  }

  /** Chooses the members of unions. */
  OtherVersions of(Value value) {
    return new OtherVersions(schemas.stream().map(each -> each.memberFor(value)).toList());
  }

  private Stream<Property> properties(Value name) {
    return schemas.stream().map(each -> each.properties().get(name)).filter(Objects::nonNull);
  }

  boolean have(Value name) {
    return properties(name).findAny().isPresent();
  }

  /** Two fields that one version has side by side are no rename of each other. */
  boolean haveBoth(Value one, Value other) {
    return schemas.stream().anyMatch(each -> each.properties().keySet().containsAll(List.of(one, other)));
  }

  /** Whether no version lacks the field, under its name or a former one. */
  boolean allHave(Property field) {
    return schemas.stream().map(Schema::properties)
        .allMatch(each -> each.containsKey(field.name()) || field.formerly().stream().anyMatch(each::containsKey));
  }

  boolean allDemand(Value name) {
    return have(name) && properties(name).filter(Property::isDemanded).count() == schemas.size();
  }

  boolean haveOrder(List<Value> names) {
    return beginnings(names.size(), size -> size >= names.size()).contains(names);
  }

  /** Whether the field came later than the earliest version. Otherwise the reader may have removed it on purpose. */
  boolean haveAdded(Value name) {
    return have(name) && !schemas.get(0).properties().containsKey(name);
  }

  /** Whether a version that has the field would read this value in its absence. */
  boolean isDefault(Value name, Value value) {
    if (!have(name)) {
      return isEmpty(value);
    }
    return properties(name).map(Property::absent).allMatch(absent -> RecordForm.isSame(absent, value)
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
    return schemas.stream().flatMap(each -> each.formerConstants.entrySet().stream())
        .filter(pair -> pair.getValue().equals(constant)).map(Map.Entry::getKey);
  }

  /** Returns the names of so many values by position, or null unless the versions agree on them. */
  List<Value> namesOf(int count) {
    List<List<Value>> exact = beginnings(count, size -> size == count);
    List<List<Value>> found = exact.isEmpty() ? beginnings(count, size -> size > count) : exact;
    return found.size() == 1 ? found.get(0) : null;
  }

  private List<List<Value>> beginnings(int count, IntPredicate ofSize) {
    return schemas.stream().filter(each -> each.isRecord() && ofSize.test(each.positional.size()))
        .map(each -> each.positional.stream().limit(count).map(Property::name).toList()).distinct().toList();
  }
}
