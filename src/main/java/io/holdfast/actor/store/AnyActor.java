package io.holdfast.actor.store;

import io.holdfast.host.objects.Extension;
import io.holdfast.model.SharedType;
import org.jetbrains.annotations.ApiStatus;

/** An actor whose class is not known. It has only the operations of every object. */
@SharedType(value = Extension.STORED_TYPE, doc = "An actor, as the journal has it.")
@ApiStatus.Internal
public interface AnyActor {
}
