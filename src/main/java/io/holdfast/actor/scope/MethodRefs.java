package io.holdfast.actor.scope;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.system.PerClass;
import java.io.Serializable;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the operation that a reference such as {@code Stock::reserve} means, without running it. The compiler describes
 * a serializable function in a {@link SerializedLambda}, which is the same for all instances of its class.
 */
@ApiStatus.Internal
public final class MethodRefs {
  private static final ClassValue<AtomicReference<Found>> FOUND = new PerClass<>(function -> new AtomicReference<>());
  private static final ClassValue<TypeModel> OF_TASKS = new PerClass<>(TypeModel::ofTasks);

  private record Found(TypeModel type, OperationModel operation) {
  }

  private MethodRefs() {
  }

  /** @throws IllegalArgumentException as {@link TypeModel#ofTasks} */
  public static TypeModel modelOfTasks(Class<?> declaration) {
    return OF_TASKS.get(declaration);
  }

  /** @throws BadArguments unless the function refers to an operation of the type, which can take these arguments */
  public static TypedCall call(TypeModel type, Serializable function, Object... arguments) {
    OperationModel operation = require(type, function);
    return new TypedCall(type, operation, asDeclared(type, operation, 0, arguments));
  }

  static OperationModel require(TypeModel type, Object function) {
    AtomicReference<Found> cache = FOUND.get(function.getClass());
    Found found = cache.get();
    if (found == null || found.type != type) {
      SerializedLambda described = describe(function);
      found = new Found(type, Stream.concat(type.operations().stream(), type.internal().stream())
          .filter(each -> described != null && each.method() != null && refersTo(described, type, each.method()))
          .findAny().orElseThrow(() -> refusalOf(type, described)));
      if (found.operation.plain() != null && found.operation.plain().takesReferences()) {
        throw new BadArguments(type.name() + "." + found.operation.name() + " takes a listener or a proxy, which a "
            + "call that runs later cannot keep; let it take a name or a key");
      }
      cache.set(found);
    }
    return found.operation;
  }

  private static BadArguments refusalOf(TypeModel type, SerializedLambda described) {
    String name = type.declaration().getSimpleName();
    String form = "Give a method reference, and its arguments beside it: " + name + "::method, a, b";
    if (described == null) {
      return new BadArguments("a call of " + name + " was given as an object whose code Holdfast cannot see. " + form
          + ". To pass a reference through a method of your own, declare its parameter as MethodRef.Call0 or the like");
    } else if (described.getImplMethodName().startsWith("lambda$")) {
      return new BadArguments("a call of " + name + " was given as a lambda in "
          + described.getCapturingClass().replace('/', '.') + ". Holdfast stores the call, and cannot store code. "
          + form + ". Give variable arguments as one array. For then and orElse, move a branch into the "
          + "continuation's operation, which gets the outcome");
    }
    String given = described.getImplClass().replace('/', '.') + "::" + described.getImplMethodName();
    if (type.declaration().isInterface() || described.getCapturedArgCount() > 0) {
      return new BadArguments(given + " is no operation of the " + (type.declaration().isInterface() ? "interface "
          : "class ") + type.declaration().getName() + ". " + form);
    }
    String operation = Names.snakeCase(described.getImplMethodName());
    String leftOut = type.methods().explain(operation);
    return new BadArguments(given + " cannot run later: " + (type.find(operation) != null
        ? "it is overloaded, and a stored call finds its method by the name alone; give it a name of its own"
        : !leftOut.isEmpty() ? leftOut
        : type.children() == null ? "a task must be a public method of " + name + " that is not static"
        : "it is not shared, and " + name + " has no such reference itself; mark the method @Internal"));
  }

  /** Null for anything but a serializable lambda or method reference. */
  private static SerializedLambda describe(Object function) {
    if (!(function instanceof Serializable && function.getClass().isSynthetic())) {
      return null;
    }
    try {
      Method writeReplace = function.getClass().getDeclaredMethod("writeReplace");
      return writeReplace.trySetAccessible() && writeReplace.invoke(function) instanceof SerializedLambda described
          ? described : null;
    } catch (ReflectiveOperationException ofAnotherCompiler) {
      return null;
    }
  }

  private static boolean refersTo(SerializedLambda described, TypeModel type, Method method) {
    return described.getImplMethodKind() != MethodHandleInfo.REF_invokeStatic
        && described.getCapturedArgCount() == 0 && described.getImplMethodName().equals(method.getName())
        && described.getImplMethodSignature().equals(
            MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString())
        && PlainClass.supertypes(type.declaration())
            .anyMatch(each -> each.getName().equals(described.getImplClass().replace('/', '.')));
  }

  /**
   * Returns all arguments as a call of the method would pass them: Java unboxes and widens numbers.
   *
   * @param first the position of the first given argument; those before it are null
   */
  static Object[] asDeclared(TypeModel type, OperationModel operation, int first, Object[] given) {
    Object[] all = new Object[first + given.length];
    for (int i = first; i < all.length; i++) {
      all[i] = given[i - first];
      if (operation.parameters().get(i).type() instanceof Class<?> declared && declared.isPrimitive()) {
        if (all[i] == null) {
          throw new BadArguments(type.name() + "." + operation.name() + ": '" + operation.parameters().get(i).name()
              + "' is of type " + declared + ", and cannot be null; give a value, or declare an Optional");
        }
        all[i] = widened(all[i], declared);
      }
    }
    return all;
  }

  private static Object widened(Object boxed, Class<?> primitive) {
    if (primitive == int.class && boxed instanceof Integer || primitive == long.class && boxed instanceof Long) {
      return boxed; // the usual ones need no reflection
    }
    Object holder = Array.newInstance(primitive, 1);
    Array.set(holder, 0, boxed);
    return Array.get(holder, 0);
  }
}
