package io.holdfast.client;

import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationTargetException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lambda or object that the program has passed to a shared object. */
final class LocalListener {
  private static final Logger log = LoggerFactory.getLogger(LocalListener.class);

  final Key key;
  final long id;
  /** Null if it runs on a thread of the client, where it may block. */
  final ContextInternal context;
  private final ListenerType type;
  private final ReferenceScope scope;
  // guarded by the ListenerFeeds
  Value stream; // at which the object was last known to have it; null before the first poll is answered
  int passing; // calls that have it as an argument, and no answer yet
  long settledInPoll; // the latest poll that had been sent when such a call was answered

  /** One object as one interface. */
  record Key(Object listener, Class<?> type) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Key its && its.listener == listener && its.type == type;
    }

    @Override
    public int hashCode() {
      return System.identityHashCode(listener);
    }
  }

  LocalListener(Key key, long id, ListenerType type, ContextInternal context, ReferenceScope scope) {
    this.key = key;
    this.id = id;
    this.type = type;
    this.context = context;
    this.scope = scope;
  }

  RefValue reference() {
    return new RefValue(Long.toString(id), type.isFunction() ? ReferenceNames.FUNCTION : ReferenceNames.LISTENER, 0);
  }

  /**
   * Calls it, and logs a failure.
   *
   * @return null unless it has returned a Future
   * @throws IllegalArgumentException if the event does not fit its interface
   */
  Future<?> hear(String object, String name, List<Value> values) {
    ListenerType.ListenerMethod event = type.event(name);
    if (event == null) {
      return null;
    }
    Object[] arguments = scope.apply(() -> event.read(values));
    try {
      return event.method().invoke(key.listener, arguments) instanceof Future<?> later
          ? later.onFailure(failure -> failed(object, failure)) : null;
    } catch (ReflectiveOperationException e) {
      failed(object, e instanceof InvocationTargetException ? e.getCause() : e);
      return null;
    }
  }

  private static void failed(String object, Throwable failure) {
    log.error("a listener of '{}' has failed, and still gets the next events", object, failure);
  }
}
