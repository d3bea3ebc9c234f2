package io.holdfast.client.blocking;

import io.holdfast.model.OperationModel;
import io.holdfast.value.Value;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;

/**
 * Runs one call of {@code compute} or its relatives in the caller. ConcurrentMap's default methods repeat a
 * compare-and-set until it succeeds, which it never would if the function changed its copy of the value, or if no copy
 * were equal to its original.
 */
final class CompareAndSetLoop implements InvocationHandler {
  private static final int MOST_FUTILE_TRIES = 100;

  private final InterfaceView view;
  private final Object map;
  private final OperationModel get;
  private Object given; // the value that the function has got
  private Value read; // the same, as it arrived
  private int futileTries;

  private CompareAndSetLoop(InterfaceView view, Object map) {
    this.view = view;
    this.map = map;
    get = view.model().operation("get");
  }

  static Object run(InterfaceView view, Object map, Method method, Object[] arguments) throws Throwable {
    Class<?> type = view.model().declaration();
    return InvocationHandler.invokeDefault(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        new CompareAndSetLoop(view, map)), method, arguments);
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
    String name = method.getName();
    if ((name.equals("replace") || name.equals("remove")) && given != null && arguments[1] == given) {
      arguments[1] = get.resultObject(read);
    }
    Object result = view.invoke(map, method, arguments);
    if (name.equals("get") || name.equals("putIfAbsent")) {
      Value now = get.resultValue(result);
      futileTries = now.toString().equals(String.valueOf(read)) ? futileTries + 1 : 0; // as text, NaN is itself
      given = result;
      read = now;
    } else if (Boolean.TRUE.equals(result)) {
      futileTries = 0;
    }
    if (futileTries == MOST_FUTILE_TRIES) {
      throw new IllegalStateException("the entry of '" + view.name() + "' was not changed, because its value is not "
          + "equal to a copy of itself; give the class of the values an equals method, or use put");
    }
    return result;
  }
}
