package io.holdfast.client.listener;

import io.holdfast.model.reference.ListenerType.ListenerMethod;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.Value;
import java.util.List;

/** An event that listeners get one after the other. Each gets its own arguments, unless those cannot change. */
final class ArrivedEvent {
  final String method;
  private final List<Value> values;
  private ListenerMethod sharedFor; // null unless there are shared arguments
  private Object[] shared;

  ArrivedEvent(String method, List<Value> values) {
    this.method = method;
    this.values = values;
  }

  /** Throws an {@link IllegalArgumentException} if the event does not fit the method. */
  Object[] argumentsFor(ListenerMethod receiver, ReferenceScope scope) {
    if (receiver == sharedFor) {
      return shared;
    }
    Object[] arguments = scope.apply(() -> receiver.read(values));
    if (ListenerMethod.cannotChange(arguments)) {
      sharedFor = receiver;
      shared = arguments;
    }
    return arguments;
  }
}
