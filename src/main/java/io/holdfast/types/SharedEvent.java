package io.holdfast.types;

import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.vertx.core.Future;

/** A flag that callers wait for. */
@SharedType(value = "event", python = "Event", doc = "A flag that is set or clear, and that any number of callers wait "
    + "for. It stays set when the session that set it ends.")
public interface SharedEvent {

  @Operation(value = "Sets the flag and wakes all callers that wait for it, even if it is cleared right afterwards. "
      + "Does nothing if it is set already.", python = "set")
  Future<Void> set();

  @Operation(value = "Clears the flag, so that callers wait again. Does nothing if it is clear already.",
      python = "clear")
  Future<Void> clear();

  @Operation(value = "Returns true if the flag is set.", reads = true, python = {"is_set", "isSet"})
  Future<Boolean> isSet();

  @Operation(value = "Waits until the flag is set. Returns true then, false if the wait ends first.",
      reads = true, python = "wait", formerly = "wait")
  Future<Boolean> await(Wait wait);

  /** Waits until the flag is set, as long as it takes. */
  default Future<Boolean> await() {
    return await(Wait.forever());
  }
}
