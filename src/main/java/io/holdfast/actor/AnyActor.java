package io.holdfast.actor;

import io.holdfast.model.SharedType;

/** An actor whose class is not known. It has only the operations of every object. */
@SharedType(value = "$actor", doc = "An actor, as the journal has it.")
interface AnyActor {
}
