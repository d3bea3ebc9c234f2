package io.holdfast.object;

import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.util.Optional;

/** The operations as the host serves them. A parameter cannot be added to {@link ObjectOperations}, which is API. */
@SharedType(value = "object", doc = "The operations of every object, whatever its type.")
interface ServedOperations extends ObjectOperations {
  @Operation(value = "Returns the object's facts from the given number on, oldest first, and waits until there is "
      + "one. The result is {facts: [{number, fact, parts}], next, gap, incarnation}; pass 'next' as 'from' next time. "
      + "With from=0, or when the facts asked for are no longer kept, there are no facts but a gap: {number, state}. "
      + "Its state is the list of facts that gives the object's state after fact 'number'. It is null when the state "
      + "is too large or the class has none; then read it with the type's own operations. With by_key, a dict "
      + "returns only the facts that change entries, as set, removed or expired with the parts {keys, values}, and a "
      + "gap has no state.", reads = true)
  Future<DictValue> facts(@Default("0") long from, @Default("1024") int most, Wait wait,
      @Default("null") Optional<Boolean> byKey);

  @Override
  default Future<DictValue> facts(long from, int most, Wait wait) {
    return facts(from, most, wait, Optional.empty());
  }
}
