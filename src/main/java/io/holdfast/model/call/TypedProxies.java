package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.system.PerClass;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Makes proxies of a type's interface that hand each operation to a function. */
@ApiStatus.Internal
public final class TypedProxies {
  private static final ClassValue<TypeModel> MODELS = new PerClass<>(TypeModel::of);

  private TypedProxies() {
  }

  /** @throws IllegalArgumentException as {@link TypeModel#of} */
  public static TypeModel model(Class<?> declaration) {
    return MODELS.get(declaration);
  }

  /** The answer of a call that is only recorded. Whatever is chained to it would never run, so each use throws. */
  public static Future<?> unusable(String why) {
    return (Future<?>) Proxy.newProxyInstance(Future.class.getClassLoader(), new Class<?>[] {Future.class},
        (proxy, method, arguments) -> {
          throw new BadArguments(why);
        });
  }

  /** @param calls gets each operation with its arguments; its answer is converted to what the method returns */
  public static Object of(TypeModel model, BiFunction<OperationModel, Arguments, Future<Value>> calls) {
    return withObjects(model, (operation, arguments) ->
        calls.apply(operation, values(model, operation, arguments)).map(operation::resultObject));
  }

  /** The same without conversions. */
  public static Object withObjects(TypeModel model, BiFunction<OperationModel, Object[], Object> calls) {
    return withObjects(model, () -> "a proxy of a " + model.name(), calls);
  }

  /** @param text what the proxy's {@code toString} returns */
  public static Object withObjects(TypeModel model, Supplier<String> text,
      BiFunction<OperationModel, Object[], Object> calls) {
    Class<?> type = model.declaration();
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
      OperationModel operation = model.operation(method);
      if (operation != null) {
        return calls.apply(operation, arguments);
      } else if (method.isDefault()) {
        return InvocationHandler.invokeDefault(proxy, method, arguments);
      }
      return switch (method.getName()) {
        case "equals" -> proxy == arguments[0];
        case "hashCode" -> System.identityHashCode(proxy);
        case "toString" -> text.get();
        default -> throw new BadArguments(model.name() + "."
            + model.methods().explain(Names.snakeCase(method.getName())));
      };
    });
  }

  /** @throws BadArguments if one has no value */
  public static Arguments values(TypeModel model, OperationModel operation, Object[] arguments) {
    try {
      return operation.arguments(arguments);
    } catch (IllegalArgumentException e) {
      throw new BadArguments(model.name() + "." + operation.name() + ": " + e.getMessage());
    }
  }
}
