package io.holdfast.schema;

import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * The empty collections that stand for missing components. They are recognised by their identity: released versions
 * passed null, which a record's constructor may replace by a default of its own.
 */
@ApiStatus.Internal
public final class ImpliedDefaults {
  public static final Value LIST = new ListValue(List.of());
  public static final Value SET = new SetValue(Set.of(), false);
  public static final Value MAP = new DictValue(Map.of());

  private ImpliedDefaults() {
  }

  public static boolean isOne(Value part) {
    return part == LIST || part == SET || part == MAP;
  }
}
