package io.holdfast.model.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.value.BoolValue;
import io.holdfast.value.BytesValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the maker of a call may do with the objects that its arguments refer to. Only the node at which the call enters
 * knows the user, and only the called object knows which references become proxies. So this travels with the call.
 *
 * @param operations by the name of the object, as permissions spell them; null if the caller is trusted
 * @param advice what to do about a refusal
 */
@ApiStatus.Internal
public record PassedRights(Map<String, Set<String>> operations, String advice) {
  public static final PassedRights ALL = new PassedRights(null, "");
  public static final PassedRights NONE = of(Map.of());
  /** The operation that stands for all. */
  public static final String EVERY = "*";
  /** The operation that stands for those of the object's own class. */
  public static final String OWN = "own-operations";

  public static PassedRights of(Map<String, Set<String>> operations) {
    return new PassedRights(operations, "A user needs a permission for that, which is not limited to a type or an "
        + "argument: see 'holdfast users allow'. A schedule can pass no objects");
  }

  /** Reads what {@link #toValue} has written. */
  public static PassedRights read(Value written) {
    return !(written instanceof DictValue all) ? written.truth() ? ALL : NONE
        : of(all.entries().entrySet().stream().collect(Collectors.toMap(each -> ((StringValue) each.getKey()).value(),
            each -> Set.of(JavaValues.toJava(each.getValue(), String[].class)))));
  }

  public Value toValue() {
    return this == ALL ? Value.of(true) : JavaValues.toValue(operations);
  }

  /** False if the arguments surely have no reference. Looks only at the top, so that it costs a call nothing. */
  public static boolean matterFor(Arguments arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      Value value = arguments.value(i);
      if (!(value instanceof StringValue || value instanceof IntValue || value instanceof NoneValue
          || value instanceof BoolValue || value instanceof FloatValue || value instanceof BytesValue)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Throws {@link Denied} unless the caller could call the operation itself.
   *
   * @param isOwn false for an operation that every object has
   */
  public void require(String object, String operation, boolean isOwn) {
    Set<String> allowed = operations == null ? Set.of(EVERY)
        : operations.getOrDefault(ReferenceNames.rootOf(object), Set.of());
    if (!allowed.contains(EVERY) && !allowed.contains(operation) && !(isOwn && allowed.contains(OWN))) {
      throw new Denied("the call did not run: its caller may not pass '" + HoldfastException.shortened(object)
          + "', on which the receiver could call '" + operation + "'. " + advice);
    }
  }
}
