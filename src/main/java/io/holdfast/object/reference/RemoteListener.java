package io.holdfast.object.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.model.reference.ListenerType;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.model.reference.RmiErrors;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/** A listener of a client, or a queue or object that listens, as the user's class has it. Thread-safe. */
final class RemoteListener {
  /** What a state stores for a listener that has ended. */
  static final RefValue ENDED = new RefValue("", ReferenceNames.LISTENER, 0);

  final Mailbox mailbox;
  final IntValue id;
  private final RefValue stored;
  private final List<Stub> stubs = new ArrayList<>(1); // guarded by this

  RemoteListener(Mailbox mailbox, long id, RefValue stored) {
    this.mailbox = mailbox;
    this.id = IntValue.of(id);
    this.stored = stored;
  }

  /** Returns null for any other object. */
  static RemoteListener behind(Object proxy) {
    return ReferenceHandler.behind(proxy) instanceof Stub stub ? stub.listener() : null;
  }

  static boolean hasEnded(Object proxy) {
    RemoteListener listener = behind(proxy);
    return listener != null && listener.mailbox.hasEnded;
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
      return mailbox.hasEnded ? ENDED : stored;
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
      } else if (mailbox.isSwept && RmiErrors.areDeclaredBy(method)) { // such a class forgets it by itself
        throw RmiErrors.of(new ObjectGone("this listener has ended with its client; remove it"), method);
      }
      mailbox.listeners.emit(listener(), event, arguments);
      return method.getReturnType() == void.class ? null : Future.succeededFuture();
    }
  }
}
