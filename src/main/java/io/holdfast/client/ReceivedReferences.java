package io.holdfast.client;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.client.call.Reference;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.RefValue;
import java.lang.reflect.Type;

/** Makes a client's proxies for the references in results and events. Thread-safe. */
final class ReceivedReferences extends ReferenceScope {
  private final SharedObjects objects;
  private final boolean blocks;
  private final Object source;

  /**
   * @param blocks whether the proxy of an interface that has only {@code void} methods waits for their answers
   * @param source the proxy to which a listener was passed; null for results
   */
  ReceivedReferences(SharedObjects objects, boolean blocks, Object source) {
    this.objects = objects;
    this.blocks = blocks;
    this.source = source;
  }

  ReceivedReferences forEventsOf(Object proxy) {
    return new ReceivedReferences(objects, blocks, proxy);
  }

  @Override
  public Object eventSource() {
    return source;
  }

  @Override
  public Object resolve(RefValue reference, JavaType type) {
    Class<?> raw = type.getRawClass();
    boolean isView = RemoteTypes.isView(raw) && !RemoteTypes.isOfRmi(raw)
        && (!blocks || RemoteTypes.returnsFutures(raw));
    Type[] valueTypes = type.getBindings().getTypeParameters().toArray(new Type[0]);
    return isView ? objects.handler(objects.model(raw, valueTypes), Reference.received(reference, type)).newProxy()
        : objects.blocking().received(reference, type, valueTypes);
  }
}
