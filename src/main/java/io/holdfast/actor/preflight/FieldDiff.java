package io.holdfast.actor.preflight;

import static io.holdfast.schema.ValueParts.itemsOf;

import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.ScalarKind;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the fields of one value that change: the first example for each field and effect. */
final class FieldDiff {
  /** Beyond so many changes, it keeps only one more for each effect. */
  private static final int MOST = 100;
  private static final Set<ScalarKind> NUMBERS = EnumSet.of(ScalarKind.WHOLE, ScalarKind.REAL, ScalarKind.DECIMAL);

  /** A value is null where the field is missing. */
  record FieldChange(FieldPlace place, Effect effect, Value before, Value after) {
    boolean isAt(FieldChange other) {
      return place.path().equals(other.place.path());
    }
  }

  private final Map<List<?>, FieldChange> found = new LinkedHashMap<>();
  private final boolean allowsRounding;

  private FieldDiff(boolean allowsRounding) {
    this.allowsRounding = allowsRounding;
  }

  /** The place describes the value afterwards. */
  static Collection<FieldChange> between(Value before, Value after, FieldPlace top) {
    return new FieldDiff(false).of(before, after, top);
  }

  /** The same, without what {@link Drift} forgives. */
  static Collection<FieldChange> ofRoundTrip(Value before, Value after, FieldPlace top) {
    return new FieldDiff(true).of(before, after, top);
  }

  /** Finds what stays stored as it is, but means something else to the new class than to the latest other one. */
  static Collection<FieldChange> ofMeaning(Value stored, FieldPlace top) {
    FieldDiff diff = new FieldDiff(false);
    diff.reinterpret(UnsetNotes.hidden(stored, true), top);
    return diff.found.values();
  }

  private Collection<FieldChange> of(Value before, Value after, FieldPlace top) {
    if (!before.equals(after)) {
      compare(UnsetNotes.hidden(before, true), UnsetNotes.hidden(after, true), top);
    }
    return found.values();
  }

  /** An example that loses something takes the place of one that is empty. */
  private void add(FieldPlace place, Effect effect, Value before, Value after) {
    List<?> key = List.of(place.path(), effect);
    found.merge(found.size() < MOST || found.containsKey(key) ? key : List.of(effect),
        new FieldChange(place, effect, before, after),
        (first, next) -> effect == Effect.DROPPED && !first.before.truth() ? next : first);
  }

  private void compare(Value before, Value after, FieldPlace place) {
    if (Objects.equals(before, after) || before == Value.none() && after == null || isNaN(before) && isNaN(after)) {
      return;
    } else if (before == null || after == null) {
      add(place, before == null ? Effect.ADDED : Effect.DROPPED, before, after);
    } else if (before instanceof DictValue old && after instanceof DictValue now && place.record(now) != null) {
      compareRecords(old.entries(), now, place);
    } else if (isEmpty(after) && !isEmpty(before)) {
      add(place, Effect.RESET, before, after);
    } else if (before instanceof DictValue old && after instanceof DictValue now) {
      Stream.concat(old.entries().keySet().stream(), now.entries().keySet().stream()).distinct()
          .filter(key -> !Objects.equals(old.entries().get(key), now.entries().get(key)))
          .forEach(key -> compare(old.entries().get(key), now.entries().get(key), place.item(now, key)));
    } else if (!allowsRounding || Drift.in(before, after, before).isPresent()) {
      compareOthers(before, after, place);
    }
  }

  private void compareOthers(Value before, Value after, FieldPlace place) {
    if (before instanceof ListValue old && after instanceof ListValue now && old.items().size() == now.items().size()) {
      FieldPlace item = place.item(now, Value.of(0));
      for (int i = 0; i < old.items().size(); i++) {
        compare(old.items().get(i), now.items().get(i), item);
      }
    } else if (itemsOf(before) != null && itemsOf(after) != null && itemsOf(after).size() < itemsOf(before).size()) {
      add(place.item(after, Value.of(0)), Effect.DROPPED, before, after);
    } else {
      add(place, Effect.CHANGED, before, after);
    }
  }

  private void compareRecords(Map<Value, Value> old, DictValue now, FieldPlace place) {
    Set<Value> added = new LinkedHashSet<>(now.entries().keySet());
    added.removeAll(old.keySet());
    old.forEach((stored, before) -> {
      if (!before.equals(now.entries().get(stored))) {
        Value name = now.entries().containsKey(stored) ? stored : Stream.concat(
            Stream.ofNullable(place.record(now).findEver(stored)).<Value>map(Field::name),
            place.otherFields(now, stored).stream().flatMap(later -> later.formerly().stream()))
            .filter(added::contains).findFirst().orElse(stored);
        FieldPlace field = place.field(now, name, stored);
        if (added.remove(name)) {
          add(field, Effect.RENAMED, named(stored, before), named(name, now.entries().get(name)));
        }
        compare(before, now.entries().get(name), field);
      }
    });
    added.forEach(name -> compare(null, now.entries().get(name), place.field(now, name, name)));
  }

  private void reinterpret(Value stored, FieldPlace place) {
    if (place.type().isLeaf()) {
      return;
    } else if (stored instanceof DictValue record && place.record(record) != null) {
      place.record(record).components().forEach(field -> reinterpret(record, field, place));
    } else if (stored instanceof DictValue || itemsOf(stored) != null) {
      FieldPlace item = place.item(stored, Value.of(0));
      (stored instanceof DictValue map ? map.entries().values() : itemsOf(stored))
          .forEach(each -> reinterpret(each, item));
    } else if (place.type().core() instanceof Constants own && own.has(stored) && !place.others().isEmpty()
        && last(place.others()).core() instanceof Constants other && !other.has(stored)) {
      Optional.ofNullable(other.successorOf(stored)).filter(own::has)
          .ifPresent(meant -> add(place, Effect.NAME_REUSED, meant, stored));
    }
  }

  private void reinterpret(DictValue record, Field field, FieldPlace place) {
    if (field.type().isLeaf() && record.entries().containsKey(field.name())) {
      return;
    }
    List<Value> names = Stream.of(List.of(field.name()), field.otherNames(), field.formerly())
        .<Value>flatMap(List::stream).toList();
    Value name = names.stream().filter(record.entries()::containsKey).findFirst().orElse(null);
    if (name == null) {
      Fields latest = place.others().isEmpty() ? Fields.UNKNOWN : last(place.others()).memberOf(record).fields();
      names.stream().map(latest::findEver).filter(other -> other != null && !other.mayBeOmitted()).findFirst()
          .ifPresent(other -> reinterpretMissing(record, field, other, place));
      return;
    }
    Value value = record.entries().get(name);
    if (field.formerly().contains(name) && value.truth() && NUMBERS.contains(field.type().kind())) {
      add(place.field(record, field.name(), name), Effect.SAME_NUMBER, named(name, value), named(field.name(), value));
    } else {
      reinterpret(value, place.field(record, field.name(), name));
    }
  }

  private void reinterpretMissing(DictValue record, Field field, Field other, FieldPlace place) {
    Value name = Stream.concat(Stream.of(other.name()), other.formerly().stream())
        .filter(record.entries()::containsKey).findFirst().orElse(null);
    Value former = other.absent();
    if (name != null && place.record(record).get(name) != null) {
      Value value = record.entries().get(name);
      add(place.field(record, name, name), Effect.NAME_REUSED, named(field.name(), value), named(name, value));
    } else if (name == null && former != null && field.absent() != null && !former.equals(field.absent())) {
      add(place.field(record, field.name(), field.name()), Effect.NEW_DEFAULT, former, field.absent());
    }
  }

  private static <T> T last(List<T> all) {
    return all.get(all.size() - 1);
  }

  private static Value named(Value name, Value value) {
    return new DictValue(Map.of(name, value));
  }

  private static boolean isNaN(Value value) {
    return value instanceof FloatValue number && Double.isNaN(number.value());
  }

  private static boolean isEmpty(Value value) {
    return value == Value.none()
        || (value instanceof StringValue || value instanceof DictValue || itemsOf(value) != null) && !value.truth();
  }
}
