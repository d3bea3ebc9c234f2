package io.holdfast.actor.preflight;

import io.holdfast.actor.preflight.FieldDiff.FieldChange;
import io.holdfast.schema.ScalarKind;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the numbers that may have a unit. Zero is the same in all units. {@code kit/amounts.py} has the same rule. */
final class Amounts {
  private static final Pattern DECIMAL = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,3})?");

  private Amounts() {
  }

  /** Returns a field that gets a new number while another number disappears. One that only moves does not count. */
  static Optional<String> changedBy(Collection<FieldChange> changes) {
    Set<Double> before = changes.stream().flatMap(each -> in(each.before(), null)).collect(Collectors.toSet());
    Set<Double> after = changes.stream().flatMap(each -> in(each.after(), null)).collect(Collectors.toSet());
    return after.containsAll(before) ? Optional.empty() : changes.stream()
        .filter(each -> !in(each.after(), null).allMatch(before::contains)).map(each -> each.place().path())
        .findFirst();
  }

  /**
   * Returns the numbers at any depth of the value, which may be null.
   *
   * @param place says which text is a decimal of Python; null to count all text that looks like one
   */
  static Stream<Double> in(Value value, FieldPlace place) {
    if (value instanceof DictValue dict) {
      return dict.entries().entrySet().stream()
          .flatMap(each -> in(each.getValue(), inside(place, dict, each.getKey())));
    } else if (ValueParts.hasParts(value)) {
      FieldPlace item = inside(place, value, Value.of(0));
      return ValueParts.itemsOf(value).stream().flatMap(each -> in(each, item));
    }
    Object scalar = value == null ? null : ValueParts.scalar(value);
    if (scalar instanceof ForeignValue foreign && PythonInstance.of(foreign) instanceof PythonInstance instance) {
      return in(instance.built(), inside(place, value, Value.of(0))); // such as a dataclass among the arguments
    }
    if (scalar instanceof String text && (place == null || place.type().kind() == ScalarKind.DECIMAL)
        && DECIMAL.matcher(text).matches()) {
      scalar = Double.valueOf(text);
    }
    return scalar instanceof Number number && number.doubleValue() != 0 ? Stream.of(number.doubleValue())
        : Stream.empty();
  }

  private static FieldPlace inside(FieldPlace place, Value container, Value key) {
    return place == null ? null : place.item(container, key);
  }
}
