package io.holdfast.actor.plain;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.object.reference.KeyListeners;
import io.holdfast.object.reference.ProxyRights;
import io.holdfast.value.RefValue;
import java.util.function.Supplier;

/** Converts the references in a call or in the state of one key. They are proxies or listeners. */
final class ProxyScope extends ReferenceScope {
  private final PerKeyClass type;
  private final String name;
  private final Supplier<Object> instance;
  private final Call call; // null for the state
  private final ReferenceScope listeners; // null unless the class takes any

  ProxyScope(PerKeyClass type, String name, Supplier<Object> instance, Call call, ReferenceScope listeners) {
    this.type = type;
    this.name = name;
    this.instance = instance;
    this.call = call;
    this.listeners = listeners;
  }

  /** The reference to an actor means its name. */
  RefValue own() {
    return new RefValue(name, type.name(), CallTarget.ANY);
  }

  @Override
  public Object resolve(RefValue reference, JavaType wanted) {
    Class<?> raw = wanted.getRawClass();
    if (listeners != null && KeyListeners.isListener(reference, wanted)) {
      return listeners.resolve(reference, wanted);
    } else if (ReferenceNames.isListener(reference)
        || RemoteTypes.isListener(raw) && !RemoteTypes.returnsFutures(raw)) {
      throw new IllegalArgumentException("but this object takes no listener. " + PerKeyRules.nameRemoval(type.recipe));
    } else if (call != null) {
      ProxyRights.requireRights(call, reference, ProxyRights.operationsOf(raw));
    }
    return call != null && reference.name().equals(name) && raw.isInstance(instance.get()) ? instance.get()
        : type.deployment.references().get().proxy(reference, wanted);
  }

  /** A client's listener never leaves in a result. */
  @Override
  public RefValue referenceOf(ReferenceHandler proxy) {
    RefValue reference = proxy.knownReference();
    return call != null && ReferenceNames.isListener(reference) ? null : reference;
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
