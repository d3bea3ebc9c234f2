package io.holdfast.object;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Names;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.References;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object without a name, and the child of an object, end with their host. A durable state that contained one would
 * seem to keep it, so it takes none. Only new values are checked, because stored states must still open.
 */
@ApiStatus.Internal
public final class UnnamedReferences {
  private UnnamedReferences() {
  }

  /** @throws BadArguments if the value refers to such an object, at any depth */
  public static void refuseIn(Value value) {
    if (!(value instanceof StringValue || value instanceof IntValue)) {
      References.in(value, UnnamedReferences::refuse);
    }
  }

  private static void refuse(RefValue reference) {
    if (Names.isAnonymous(reference.name()) || ReferenceNames.childIn(reference.name()) != null) {
      throw new BadArguments("a durable object cannot hold a reference to an object without a name, because that "
          + "object would be lost at a restart. Store a plain value, give that object a name, or create this one with "
          + "the option durability=memory");
    }
  }
}
