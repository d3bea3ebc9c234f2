package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.value.RefValue;
import io.vertx.core.Future;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import org.jetbrains.annotations.ApiStatus;

/** The handler of a proxy that stands for a shared object or a listener. */
@ApiStatus.Internal
public interface ReferenceHandler extends InvocationHandler {
  /** Returns null if the object is no such proxy. */
  static ReferenceHandler behind(Object object) {
    return object instanceof Proxy && Proxy.isProxyClass(object.getClass())
        && Proxy.getInvocationHandler(object) instanceof ReferenceHandler handler ? handler : null;
  }

  /** As {@link InvocationHandler#invokeDefault}, also for an interface that is not public. */
  static Object runDefault(Object proxy, Method method, Object[] arguments) throws Throwable {
    Class<?> owner = method.getDeclaringClass();
    return Modifier.isPublic(owner.getModifiers()) ? InvocationHandler.invokeDefault(proxy, method, arguments)
        : MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).unreflectSpecial(method, owner).bindTo(proxy)
            .invokeWithArguments(arguments == null ? new Object[0] : arguments);
  }

  /** Makes a proxy of the interface with this handler. */
  default Object proxyOf(Class<?> type) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, this);
  }

  /**
   * The reference as far as it is known without asking the host. That of a proxy for a name has no incarnation.
   *
   * @throws IllegalArgumentException if the object has no name, and has not been made yet
   */
  RefValue knownReference();

  /** The reference to the object that the proxy means now. Completes on any thread. */
  default Future<RefValue> presentReference() {
    return Future.succeededFuture(knownReference());
  }

  /** The interface as which a durable state restores the proxy; null if the result would not be the same. */
  JavaType storedType();
}
