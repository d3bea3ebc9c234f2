package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.binding.Conversion;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts between a reference and a proxy of an interface.
 *
 * @param takesListener whether a local object becomes a listener rather than a child
 * @param copy converts a local object that does not travel by reference; null to refuse it
 */
@ApiStatus.Internal
public record ProxyConversion(JavaType type, boolean takesListener, Function<Object, Value> copy)
    implements Conversion {
  @Override
  public String expects() {
    return takesListener ? "a listener (a function or object from a client, or a queue)"
        : "a proxy of a shared object";
  }

  @Override
  public Object toJava(Value value) {
    if (value == Value.none()) {
      return null;
    } else if (value instanceof RefValue reference && !(ReferenceNames.isListener(reference)
        ? !takesListener && !RemoteTypes.isListener(type.getRawClass()) : reference.name().isEmpty())) {
      return ReferenceScope.current().resolve(reference, type);
    }
    throw new IllegalArgumentException(Conversion.not(value).getMessage() + (takesListener
        || !(value instanceof DictValue) ? "" : ", which is a copy. A host sends a reference only for a remote "
            + "interface (docs/references.md); declare one"));
  }

  @Override
  public Value toValue(Object object) {
    if (object == null) {
      return Value.none();
    }
    ReferenceScope scope = ReferenceScope.current();
    ReferenceHandler proxy = ReferenceHandler.behind(object);
    RefValue reference = proxy == null ? null : scope.referenceOf(proxy);
    if (reference == null) {
      reference = takesListener ? scope.exportListener(object, type) : scope.exportChild(object, type);
    }
    if (reference == null && copy == null) {
      throw new IllegalArgumentException(type.getRawClass().getName() + " travels by reference, but this "
          + object.getClass().getName() + " is a local object. Only a listener can stay local: an argument whose "
          + "methods all return void or Future<Void>. Otherwise pass a proxy. On a node of the cluster, share it with "
          + "SharedVerticle; in a client of the bridge, offer its class with Workers "
          + "(docs/references.md#callbacks-that-return-a-value)");
    }
    return reference != null ? reference : copy.apply(object);
  }
}
