package io.holdfast.client.blocking;

import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.UnknownFields;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;
import java.util.function.UnaryOperator;

/**
 * Runs one call of {@code compute} or its relatives in the caller. ConcurrentMap's default methods repeat a
 * compare-and-set until it succeeds, which it never would if the function changed its copy of the value, or if no copy
 * were equal to its original.
 */
final class CompareAndSetLoop implements InvocationHandler {
  private static final int MOST_FUTILE_TRIES = 100;
  private static final TypeModel OF_VALUES =
      TypeModel.ofBlockingProxy(ConcurrentMap.class, ReferenceScope.NONE, any -> false, Value.class, Value.class);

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
    Object result = name.equals("replace") || name.equals("remove") ? compareAndSet(method, arguments)
        : view.invoke(map, method, arguments);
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

  /** The map's own class may have fields that the caller's lacks. They must be expected, and they must stay. */
  private Object compareAndSet(Method method, Object[] arguments) throws Throwable {
    Value seen = get.resultValue(arguments[1]);
    if (!(seen instanceof DictValue || seen instanceof ListValue)) {
      return view.invoke(map, method, arguments);
    }
    InterfaceView raw = new InterfaceView(OF_VALUES, view.name(), view.operations(), view.isRemote(),
        view.exceptions());
    Value key = get.arguments(new Object[] {arguments[0]}).value(0);
    Value stored = (Value) raw.invoke(map, Map.class.getMethod("get", Object.class), new Object[] {key});
    UnaryOperator<Value> throughClass = value -> get.resultValue(get.resultObject(value));
    if (stored.equals(seen) || !throughClass.apply(stored).equals(seen)) {
      return view.invoke(map, method, arguments);
    } else if (arguments.length == 2) {
      return raw.invoke(map, ConcurrentMap.class.getMethod("remove", Object.class, Object.class),
          new Object[] {key, stored});
    }
    Value changed = get.resultValue(arguments[2]);
    Class<?> type = get.resolve(get.method().getGenericReturnType()).getRawClass();
    return raw.invoke(map, ConcurrentMap.class.getMethod("replace", Object.class, Object.class, Object.class),
        new Object[] {key, stored, UnknownFields.keep(type, stored, seen, changed, throughClass)});
  }
}
