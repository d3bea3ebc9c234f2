package io.holdfast.object.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Call;
import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.RefValue;
import java.util.stream.Stream;

/** Converts the references in one call, in the events or in the state of an instance. */
final class InstanceScope extends ReferenceScope {
  private final InstanceReferences of;
  private final Call call; // null for events and for the state
  private final boolean isOfState;

  InstanceScope(InstanceReferences of, Call call, boolean isOfState) {
    this.of = of;
    this.call = call;
    this.isOfState = isOfState;
  }

  @Override
  public Object resolve(RefValue reference, JavaType type) {
    Class<?> raw = type.getRawClass();
    if (call == null && !isOfState) { // a copy of an event is being checked
      return super.resolve(reference, type);
    } else if (ReferenceNames.isListener(reference)) {
      return listener(reference, type);
    }
    if (call != null) {
      ProxyRights.requireRights(call, reference,
          getsItems(reference, type) ? Stream.of("put") : ProxyRights.operationsOf(raw));
    }
    Object own = of.instanceOf(reference);
    return raw.isInstance(own) ? own
        : listens(reference, type) ? listener(reference, type) : of.owner.services().proxy(reference, type);
  }

  /** Whether the reference becomes a listener, and not a proxy. */
  static boolean listens(RefValue reference, JavaType type) {
    return ReferenceNames.isListener(reference) || getsItems(reference, type)
        || RemoteTypes.isListener(type.getRawClass()) && !RemoteTypes.returnsFutures(type.getRawClass());
  }

  private static boolean getsItems(RefValue reference, JavaType type) {
    Class<?> raw = type.getRawClass();
    return RemoteTypes.isListener(raw) && PushedMailbox.isQueue(reference)
        && !(RemoteTypes.returnsFutures(raw) && ListenerType.of(type).methods().contains("put"));
  }

  private Object listener(RefValue reference, JavaType type) {
    if (isOfState) {
      return of.listeners.restored(reference).as(type);
    } else if (reference.type().equals(ReferenceNames.FUNCTION) && !ListenerType.of(type).takesFunction()) {
      throw new IllegalArgumentException("but one function cannot stand for the methods "
          + String.join(", ", ListenerType.of(type).methods()) + "; pass an object that has them");
    }
    RemoteListener listener = of.listeners.passedBy(call, of.targetOf(call), reference);
    of.children.passed(ReferenceNames.childCalledBy(call.operation()), listener);
    return listener.as(type);
  }

  @Override
  public RefValue referenceOf(ReferenceHandler proxy) {
    RefValue reference = proxy.knownReference();
    return isOfState || !ReferenceNames.isListener(reference) ? reference : null;
  }

  @Override
  public RefValue exportChild(Object local, JavaType type) {
    return isOfState ? null : of.export(local, type, call == null ? null : call.caller().session());
  }
}
