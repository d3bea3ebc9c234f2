package io.holdfast.actor;

import io.holdfast.system.LibraryVersions;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.concurrent.Callable;

/**
 * The {@code vertx} of actors in an {@link ActorKit}. Blocking code runs at once, so that a call has run when it
 * returns. All else goes to a real instance, which starts only if an actor uses it.
 */
final class KitVertx implements InvocationHandler {
  /** Vert.x's clients cast what they are given to the internal interface. */
  final Vertx proxy = (Vertx) Proxy.newProxyInstance(Vertx.class.getClassLoader(),
      new Class<?>[] {VertxInternal.class}, this);
  volatile Vertx ofTest; // null unless the test has given one

  /** Kits are never closed, so they share one whose threads keep no JVM alive. */
  private static final class OfAllKits {
    static final Vertx VERTX;

    static {
      LibraryVersions.onClassPath().requireAll();
      VERTX = Vertx.vertx(new VertxOptions().setUseDaemonThread(true));
    }
  }

  @Override
  public Object invoke(Object self, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("executeBlocking")) {
      try {
        return Future.succeededFuture(((Callable<?>) arguments[0]).call());
      } catch (Throwable failure) {
        return Future.failedFuture(failure);
      }
    } else if (method.getDeclaringClass() == Object.class) {
      return method.getName().equals("equals") ? self == arguments[0] : method.invoke(this);
    }
    try {
      return method.invoke(ofTest != null ? ofTest : OfAllKits.VERTX, arguments);
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    }
  }
}
