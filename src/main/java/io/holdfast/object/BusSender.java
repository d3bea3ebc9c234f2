package io.holdfast.object;

import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.util.Map;

/** How long the sender of a request waits for the reply. A message does not say, but the sender's event bus knows. */
final class BusSender {
  private static final long LONGEST_WAY_BACK_MS = 1_000;
  private static final BusInternals INTERNALS = internals(); // null if Vert.x does not show them

  private record BusInternals(Method isLocal, Field bus, Field handlers, Field handler, Field timeout) {
  }

  private BusSender() {
  }

  /** How long a call may take, so that its reply still arrives. A sender on another node has Vert.x's default. */
  static long patienceMs(Message<?> request) {
    long timeoutMs = sendTimeoutMs(request);
    return timeoutMs - Math.min(LONGEST_WAY_BACK_MS, timeoutMs / 10);
  }

  /** Whether {@link #patienceMs} is that of this very request. */
  static boolean isKnown(Message<?> request) {
    try {
      return INTERNALS != null && INTERNALS.isLocal.getDeclaringClass().isInstance(request)
          && (Boolean) INTERNALS.isLocal.invoke(request);
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException("the method was made accessible: " + INTERNALS.isLocal, impossible);
    }
  }

  /** 0 if the sender no longer waits. */
  private static long sendTimeoutMs(Message<?> request) {
    if (!isKnown(request)) {
      return DeliveryOptions.DEFAULT_TIMEOUT;
    }
    try {
      Map<?, ?> handlers = (Map<?, ?>) INTERNALS.handlers.get(INTERNALS.bus.get(request));
      if (handlers.get(request.replyAddress()) instanceof Iterable<?> holders) {
        for (Object holder : holders) {
          Object handler = INTERNALS.handler.get(holder);
          if (INTERNALS.timeout.getDeclaringClass().isInstance(handler)) {
            return INTERNALS.timeout.getLong(handler);
          }
        }
      }
      return 0;
    } catch (IllegalAccessException impossible) {
      throw new IllegalStateException("the fields were made accessible: " + INTERNALS, impossible);
    }
  }

  private static BusInternals internals() {
    try {
      Class<?> message = type("MessageImpl");
      return new BusInternals(open(message.getDeclaredMethod("isLocal")), open(message.getDeclaredField("bus")),
          open(type("EventBusImpl").getDeclaredField("handlerMap")),
          open(type("HandlerHolder").getDeclaredField("handler")),
          open(type("ReplyHandler").getDeclaredField("timeout")));
    } catch (ReflectiveOperationException | InaccessibleObjectException hidden) {
      return null;
    }
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("io.vertx.core.eventbus.impl." + name, false, Message.class.getClassLoader());
  }

  private static <T extends AccessibleObject> T open(T member) {
    member.setAccessible(true);
    return member;
  }
}
