package io.holdfast.actor.plain;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.object.reference.ProxyRights;
import io.holdfast.value.RefValue;
import java.util.function.Supplier;

/** Converts the references in a call or in the state of one key. They can only be proxies of shared objects. */
final class ProxyScope extends ReferenceScope {
  private final PerKeyClass type;
  private final String name;
  private final Supplier<Object> instance;
  private final Call call; // null for the state and for results

  ProxyScope(PerKeyClass type, String name, Supplier<Object> instance, Call call) {
    this.type = type;
    this.name = name;
    this.instance = instance;
    this.call = call;
  }

  /** The reference to an actor means its name. */
  RefValue own() {
    return new RefValue(name, type.name(), CallTarget.ANY);
  }

  @Override
  public Object resolve(RefValue reference, JavaType wanted) {
    Class<?> raw = wanted.getRawClass();
    if (ReferenceNames.isListener(reference) || RemoteTypes.isListener(raw) && !RemoteTypes.returnsFutures(raw)) {
      throw new IllegalArgumentException("but an object of perKey takes no listener. " + PerKeyRules.USE_TOPIC);
    } else if (call != null) {
      ProxyRights.requireRights(call, reference, ProxyRights.operationsOf(raw));
    }
    return call != null && reference.name().equals(name) && raw.isInstance(instance.get()) ? instance.get()
        : type.deployment.references().get().proxy(reference, wanted);
  }

  @Override
  public RefValue exportChild(Object local, JavaType declared) {
    if (!type.deployment.model().children().include(declared.getRawClass())) {
      return null;
    } else if (local != instance.get()) {
      throw new IllegalArgumentException("an object of perKey cannot return its own "
          + declared.getRawClass().getSimpleName() + " by reference, because that would end when the object is idle. "
          + "Let its methods take a key instead");
    }
    return own();
  }
}
