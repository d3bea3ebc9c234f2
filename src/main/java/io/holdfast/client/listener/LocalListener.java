package io.holdfast.client.listener;

import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.internal.ContextInternal;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A lambda or object that the program has passed to a shared object. */
final class LocalListener {
  private static final Logger log = LoggerFactory.getLogger("io.holdfast.client.LocalListener");
  /** The interfaces as which a class has been passed. */
  private static final ClassValue<Set<Class<?>>> CHECKED = new PerClass<>(listener -> ConcurrentHashMap.newKeySet(1));

  final Key key;
  final long id;
  private final ListenerType type;
  private final ReferenceScope scope;
  // guarded by the ListenerFeeds
  private final List<ContextInternal> owners = new ArrayList<>(1); // that have passed it; null for an ordinary thread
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

  LocalListener(Key key, long id, ListenerType type, ReferenceScope scope) {
    this.key = key;
    this.id = id;
    this.type = type;
    this.scope = scope;
  }

  /** Throws an {@link IllegalArgumentException} if the object would run an interface's default in place of its code. */
  static void requireOnlyEvents(Object listener, Class<?> declared, ListenerType type) {
    Set<Class<?>> checked = CHECKED.get(listener.getClass());
    if (checked.contains(declared) || listener instanceof Proxy) {
      return;
    }
    // The defaults of the JDK's functions, such as andThen, only combine events.
    RemoteTypes.methods(declared).filter(each -> type.event(each) == null && overrides(listener.getClass(), each)
        && each.getDeclaringClass().getPackage() != Consumer.class.getPackage()).findFirst().ifPresent(each -> {
          throw new IllegalArgumentException("the listener " + listener.getClass().getName() + " overrides "
              + each.getName() + ", but the shared object would run the interface's default, because a listener only "
              + "gets events. Move that logic into a method that returns void, or remove the override");
        });
    checked.add(declared);
  }

  /** Kotlin gives a class a bridge to each default that it inherits. */
  private static boolean overrides(Class<?> listener, Method method) {
    List<Method> all = List.of(listener.getMethods());
    return !all.contains(method) && all.stream().anyMatch(each -> !each.isBridge()
        && each.getName().equals(method.getName()) && each.getParameterCount() == method.getParameterCount());
  }

  void passedBy(ContextInternal owner) {
    owners.removeIf(LocalListener::isUndeployed);
    if (!owners.contains(owner) && !owners.contains(null)) {
      owners.add(owner);
    }
  }

  private static boolean isUndeployed(ContextInternal owner) {
    return owner != null && owner.closeFuture().isClosed();
  }

  /** Whether all verticles that have passed it are undeployed. */
  boolean isAbandoned() {
    while (!owners.isEmpty() && isUndeployed(owners.get(0))) {
      owners.remove(0);
    }
    return owners.isEmpty();
  }

  /** Where it runs unless it is abandoned; null for a thread of the client, where it may block. */
  ContextInternal context() {
    return owners.get(0);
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
  Future<?> hear(String object, ArrivedEvent arrived) {
    ListenerType.ListenerMethod event = type.event(arrived.method);
    if (event == null) {
      return null;
    }
    Object[] arguments = arrived.argumentsFor(event, scope);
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
