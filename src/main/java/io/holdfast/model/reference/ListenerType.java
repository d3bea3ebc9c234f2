package io.holdfast.model.reference;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Names;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.plain.Signatures;
import io.holdfast.system.PerClass;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EventObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The events of a listener's interface. Immutable. */
@ApiStatus.Internal
public final class ListenerType {
  private static final ClassValue<Map<JavaType, ListenerType>> KNOWN = new PerClass<>(type ->
      new ConcurrentHashMap<>(2));

  private final Map<Method, ListenerMethod> byMethod = new HashMap<>();
  private final Map<String, ListenerMethod> byName = new TreeMap<>();
  private final boolean takesFunction;

  /**
   * One method of the interface.
   *
   * @param name in snake case, with the types of its parameters if it is overloaded
   */
  public record ListenerMethod(StringValue name, Method method, List<Conversion> parameters) {
    /**
     * Whether listeners may share these arguments, because all are texts, primitives or null.
     *
     * @param arguments null for none, as a proxy gets them
     */
    public static boolean cannotChange(Object[] arguments) {
      for (int i = 0; arguments != null && i < arguments.length; i++) {
        Object each = arguments[i];
        if (!(each == null || each instanceof String || each instanceof Integer || each instanceof Long
            || each instanceof Double || each instanceof Boolean || each instanceof Float || each instanceof Short
            || each instanceof Byte || each instanceof Character)) {
          return false;
        }
      }
      return true;
    }

    /** Throws an {@link IllegalArgumentException} if an argument has no value. */
    public ListValue write(Object[] arguments) {
      List<Value> values = new ArrayList<>(parameters.size());
      for (int i = 0; i < parameters.size(); i++) {
        values.add(parameters.get(i).toValue(arguments[i]));
      }
      return new ListValue(values);
    }

    /** Throws an {@link IllegalArgumentException} if the values do not fit. */
    public Object[] read(List<Value> values) {
      if (values.size() != parameters.size()) {
        throw new IllegalArgumentException("it has " + values.size() + " arguments, but " + method.getName()
            + " takes " + parameters.size());
      }
      Object[] arguments = new Object[values.size()];
      for (int i = 0; i < arguments.length; i++) {
        arguments[i] = parameters.get(i).toJava(values.get(i));
      }
      return arguments;
    }
  }

  private ListenerType(JavaType type) {
    // Whether a user's interface is remote is up to the object that sends the event.
    Conversions conversions = new Conversions(Conversions.TypeUse.ANY, RemoteTypes::canBeRemote);
    List<Method> all = RemoteTypes.events(type.getRawClass()).sorted(Comparator.comparing(Method::toString)).toList();
    for (Method method : all) {
      List<JavaType> types = typesOf(type, method);
      boolean isOverloaded = all.stream()
          .anyMatch(other -> other.getName().equals(method.getName()) && !typesOf(type, other).equals(types));
      String name = isOverloaded ? Signatures.of(method) : Names.snakeCase(method.getName());
      method.trySetAccessible();
      try {
        if (Stream.of(method.getExceptionTypes()).anyMatch(each -> each.getName().equals(PropertyChanges.VETO))) {
          throw new IllegalArgumentException("a listener cannot veto, because the object does not wait for it; check "
              + "the value in the object");
        }
        byMethod.put(method, new ListenerMethod(new StringValue(name), method, types.stream()
            .map(each -> conversionOf(each, conversions)).toList()));
        byName.put(name, byMethod.get(method));
      } catch (IllegalArgumentException e) {
        if (!method.isDefault()) {
          throw new IllegalArgumentException("the events of " + type.getRawClass().getName() + "." + method.getName()
              + " cannot be sent: " + e.getMessage(), e);
        }
      }
    }
    takesFunction = byName.size() == 1
        || byName.values().stream().filter(each -> !each.method.isDefault()).count() == 1;
  }

  private static Conversion conversionOf(JavaType argument, Conversions conversions) {
    if (argument.hasRawClass(AsyncResult.class)) {
      throw new IllegalArgumentException("a listener takes no AsyncResult; let the method return a Future");
    } else if (argument.getRawClass().getName().equals(PropertyChanges.EVENT)) {
      return PropertyChanges.events();
    }
    return argument.isTypeOrSubTypeOf(EventObject.class) ? new EventObjectConversion(argument, conversions)
        : conversions.of(argument);
  }

  private static List<JavaType> typesOf(JavaType owner, Method method) {
    return Stream.of(method.getGenericParameterTypes()).map(each -> MethodForm.resolve(owner, method, each)).toList();
  }

  /** Throws an {@link IllegalArgumentException} if the arguments of an event can never be values. */
  public static ListenerType of(JavaType type) {
    return KNOWN.get(type.getRawClass()).computeIfAbsent(type, ListenerType::new);
  }

  /** Returns null if the method is no event. */
  public ListenerMethod event(Method method) {
    return byMethod.get(method);
  }

  /** The method that gets an event of this name; null for none. */
  public ListenerMethod event(String name) {
    ListenerMethod named = byName.get(name);
    return named != null || !isFunction() ? named : byName.values().iterator().next();
  }

  /** Whether it has just one event, whose name then does not matter. */
  public boolean isFunction() {
    return byName.size() == 1;
  }

  /** Whether a function can stand for it. */
  public boolean takesFunction() {
    return takesFunction;
  }

  /** The names of its methods, in snake case. */
  public List<String> methods() {
    return byName.values().stream().map(each -> Names.snakeCase(each.method.getName())).distinct().toList();
  }
}
