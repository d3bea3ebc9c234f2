package io.holdfast.actor.state;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Carries an edit over from an earlier version. A downgrade may lose detail, so the upgrade of the edited state does
 * not replace the stored one. Only the parts do in which it differs from the upgrade of the unedited state.
 */
final class EditMerge {

  private EditMerge() {
  }

  /**
   * Returns the stored part with the edit. Null stands for a part that is not there.
   *
   * @param before the upgrade of what the editor has seen
   * @param again the same once more. Where the two differ, the upgrade uses the time or random numbers
   * @param after the upgrade of what the editor wants
   */
  static Value of(Value stored, Value before, Value again, Value after) {
    if (Objects.equals(before, after)) {
      return stored;
    } else if (stored instanceof DictValue own && before instanceof DictValue was && again instanceof DictValue too
        && after instanceof DictValue now) {
      Map<Value, Value> parts = new LinkedHashMap<>(own.entries());
      Stream.concat(was.entries().keySet().stream(), now.entries().keySet().stream()).distinct().forEach(key -> parts
          .compute(key, (same, part) -> of(part, was.entries().get(key), too.entries().get(key),
              now.entries().get(key))));
      return new DictValue(parts);
    } else if (Objects.equals(before, stored) || !(after instanceof ListValue || after instanceof TupleValue
        || after instanceof SetValue)) {
      return Objects.equals(before, again) ? after : stored;
    }
    throw new BadArguments("the state was not changed: its later version has more in a list or set than the edit "
        + "knows of, and would lose that; mend it with the class of its own version");
  }
}
