package io.holdfast.actor.store;

import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The operation that an outcome calls.
 *
 * @param args its other arguments: a list by position, or a dict by name
 * @param slot the position or the name that the outcome gets among them; None if the operation does not take it
 */
@ApiStatus.Internal
public record Continuation(String op, Value args, Value slot) {
  boolean takesOutcome() {
    return slot != NoneValue.NONE;
  }

  /** Without the {@link ParameterNames}. */
  public Continuation withoutNames() {
    return new Continuation(op, ParameterNames.strip(args), slot);
  }

  public boolean isWellFormed() {
    return args instanceof DictValue ? !takesOutcome() || slot instanceof StringValue
        : args instanceof ListValue list && (!takesOutcome()
            || slot instanceof IntValue position && position.value() >= 0 && position.value() <= list.items().size());
  }

  public ObjectCall call(String actor, Value outcome) {
    if (!takesOutcome()) {
      return new ObjectCall(actor, op, args);
    } else if (args instanceof DictValue named) {
      Map<Value, Value> all = new LinkedHashMap<>(named.entries());
      all.put(slot, outcome);
      return new ObjectCall(actor, op, new DictValue(all));
    }
    List<Value> all = new ArrayList<>(((ListValue) args).items());
    all.add((int) ((IntValue) slot).value(), outcome);
    return new ObjectCall(actor, op, new ListValue(all));
  }
}
