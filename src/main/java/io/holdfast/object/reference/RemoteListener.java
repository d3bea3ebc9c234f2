package io.holdfast.object.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.model.reference.RmiErrors;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** A listener of a client, or a queue or object that listens, as the user's class has it. Thread-safe. */
final class RemoteListener {
  /** What a state stores for a listener that has ended. */
  static final RefValue ENDED = new RefValue("", ReferenceNames.LISTENER, 0);

  final Mailbox mailbox; // null if it is inactive
  final IntValue id;
  final RefValue stored;
  /** Whether its client has given it up, though the session continues. */
  volatile boolean isAbandoned;
  /**
   * Whether a state no longer names it. That changes only in the turn of a sweep, so the state never changes by itself,
   * and an instance that takes over before then knows it for one listener in all its places.
   */
  volatile boolean isForgotten;
  /** Whether its instance has ended, while its mailbox serves the next one. */
  volatile boolean isReplaced;
  private final List<Stub> stubs = new ArrayList<>(1); // this and the rest: guarded by this
  /** How often the instance and each child have got it, and not as one to remove. */
  private Map<Object, Integer> holders = Map.of();
  private boolean isRestored; // so the instance has it, unless it was removed since

  RemoteListener(Mailbox mailbox, long id, RefValue stored) {
    this.mailbox = mailbox;
    this.id = IntValue.of(id);
    this.stored = stored;
  }

  /**
   * Returns a listener that only fills its place in a state, and gets no events.
   *
   * @param known has one for each stored form, so that a listener is the same in all its places
   */
  static RemoteListener inactive(RefValue stored, Map<RefValue, RemoteListener> known) {
    RemoteListener made = new RemoteListener(null, 0, stored);
    made.isAbandoned = true;
    made.restored();
    return stored.equals(ENDED) ? made : known.computeIfAbsent(stored, first -> made);
  }

  /** Returns null for any other object. */
  static RemoteListener behind(Object proxy) {
    return ReferenceHandler.behind(proxy) instanceof Stub stub ? stub.listener() : null;
  }

  static boolean hasEnded(Object proxy) {
    RemoteListener listener = behind(proxy);
    return listener != null && listener.hasEnded();
  }

  boolean hasEnded() {
    return isAbandoned || isReplaced || mailbox.hasEnded;
  }

  synchronized void passedTo(Object holder, boolean isRemoval) {
    holders = holders.isEmpty() ? new IdentityHashMap<>(2) : holders;
    if (isRemoval) {
      isRestored &= holders.containsKey(holder);
      holders.computeIfPresent(holder, (same, count) -> count == 1 ? null : count - 1);
    } else {
      holders.merge(holder, 1, Integer::sum);
    }
  }

  synchronized void restored() {
    isRestored = true;
  }

  /** The objects that may still have it. A further call returns none. */
  synchronized List<Object> takeHolders(Object instance) {
    List<Object> all = isRestored ? List.of(instance) : List.copyOf(holders.keySet()); // a state has no children
    holders = Map.of();
    isRestored = false;
    return all;
  }

  synchronized List<Object> proxies() {
    return stubs.stream().map(each -> each.proxy).toList();
  }

  /** Always the same object for an interface, because some classes remove a listener by its identity. */
  synchronized Object as(JavaType type) {
    for (Stub each : stubs) {
      if (each.type.equals(type)) {
        return each.proxy;
      }
    }
    Stub made = new Stub(type);
    stubs.add(made);
    return made.proxy;
  }

  private final class Stub implements ReferenceHandler {
    private final JavaType type;
    private final ListenerType events;
    private final Object proxy;

    Stub(JavaType type) {
      this.type = type;
      events = ListenerType.of(type);
      proxy = proxyOf(type.getRawClass());
    }

    RemoteListener listener() {
      return RemoteListener.this;
    }

    @Override
    public RefValue knownReference() {
      if (mailbox instanceof PolledMailbox && mailbox.listeners.isOfKey
          && ReferenceScope.current() == ReferenceScope.NONE) {
        throw new IllegalArgumentException("a client's listener can only be kept in a field of its key, and not in "
            + "an entry, a reminder, a message or a task");
      }
      return isForgotten ? ENDED : stored;
    }

    @Override
    public JavaType storedType() {
      return type;
    }

    @Override
    public Object invoke(Object same, Method method, Object[] arguments) throws Throwable {
      ListenerType.ListenerMethod event = events.event(method);
      if (method.isDefault()
          && (event == null || !events.isFunction() && stored.type().equals(ReferenceNames.FUNCTION))) {
        return ReferenceHandler.runDefault(proxy, method, arguments);
      } else if (event == null) {
        return switch (method.getName()) {
          case "equals" -> behind(arguments[0]) == listener();
          case "hashCode" -> stored.name().hashCode();
          default -> "listener " + stored.name();
        };
      } else if (isForgotten && mailbox != null && RmiErrors.areDeclaredBy(method)
          && !mailbox.listeners.owner.listenerRemoval().isDeclared()) { // as in RMI, so the class can forget it
        throw RmiErrors.of(new Unavailable("this listener has ended with its client; remove it"), method);
      } else if (mailbox != null) {
        mailbox.listeners.emit(listener(), event, arguments);
      }
      return method.getReturnType() == void.class ? null : Future.succeededFuture();
    }
  }
}
