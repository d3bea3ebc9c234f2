package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.plain.ResultShape;
import io.holdfast.value.Value;
import java.io.Serializable;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * The parameters and the result of one function, such as a lambda. Immutable.
 *
 * <p>A lambda keeps the classes of its parameters, and not what is in a {@code List<Job>}: such items arrive as {@link
 * JavaValues#toJava} makes them. Method references and ordinary classes keep everything.
 */
@ApiStatus.Internal
public final class FunctionModel {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();

  private final Parameters parameters;
  private final Conversion result;
  private final ResultShape shape;

  private FunctionModel(String name, List<ParameterModel> parameters, JavaType result) {
    this.parameters = new Parameters(name, parameters);
    shape = ResultShape.of(Void.class, result);
    this.result = new Conversions(Conversions.TypeUse.PLAIN_RESULT)
        .of(!shape.hasLazy() ? MethodForm.awaited(result) : shape.hasMany() ? shape.item() : shape.awaited());
  }

  public ResultShape shape() {
    return shape;
  }

  /**
   * Reads a function.
   *
   * @param name for error messages
   * @param declaration the generic interface that the function implements. Its type parameters are those of the
   *     function, then its result. It must extend {@link Serializable}, because only such lambdas know their types
   * @throws IllegalArgumentException when a parameter or the result can never be a value; the message says which
   */
  public static FunctionModel of(String name, Class<? extends Serializable> declaration, Serializable function) {
    try {
      SerializedLambda lambda = lambda(function);
      if (lambda != null) {
        return ofLambda(name, lambda, function.getClass().getClassLoader());
      }
      JavaType[] types = TYPES.constructType(function.getClass()).findTypeParameters(declaration);
      return new FunctionModel(name, byPosition(List.of(types).subList(0, types.length - 1)), types[types.length - 1]);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("the function '" + name + "' cannot be offered: " + e.getMessage(), e);
    }
  }

  /** What the compiler wrote about a lambda or method reference; null for an object of an ordinary class. */
  private static SerializedLambda lambda(Serializable function) {
    try {
      Method describe = function.getClass().getDeclaredMethod("writeReplace");
      describe.setAccessible(true);
      return describe.invoke(function) instanceof SerializedLambda lambda ? lambda : null;
    } catch (NoSuchMethodException ordinary) {
      return null;
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IllegalArgumentException("its types cannot be read (" + e + "); write it as a class", e);
    }
  }

  private static FunctionModel ofLambda(String name, SerializedLambda lambda, ClassLoader loader) {
    MethodType types = MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), loader);
    Method referred = referred(lambda, types, loader);
    if (referred == null) {
      return new FunctionModel(name, byPosition(types.parameterList()), TYPES.constructType(types.returnType()));
    }
    Conversions conversions = new Conversions(Conversions.TypeUse.ANY);
    List<ParameterModel> parameters = new ArrayList<>();
    for (Parameter parameter : referred.getParameters()) {
      parameters.add(new ParameterModel(parameter, conversions, TypeBindings.emptyBindings()));
    }
    return new FunctionModel(name, parameters, TYPES.constructType(referred.getGenericReturnType()));
  }

  /** The method of a method reference with the same parameters; null for a lambda, whose method says nothing more. */
  private static Method referred(SerializedLambda lambda, MethodType types, ClassLoader loader) {
    try {
      Method method = Class.forName(lambda.getImplClass().replace('/', '.'), false, loader).getDeclaredMethod(
          lambda.getImplMethodName(),
          MethodType.fromMethodDescriptorString(lambda.getImplMethodSignature(), loader).parameterArray());
      boolean same = MethodType.methodType(void.class, method.getParameterTypes()).wrap().parameterList()
          .equals(types.wrap().parameterList());
      return method.isSynthetic() || !same || method.getTypeParameters().length > 0 ? null : method;
    } catch (ReflectiveOperationException inherited) { // or a constructor
      return null;
    }
  }

  private static List<ParameterModel> byPosition(List<? extends Type> types) {
    Conversions conversions = new Conversions(Conversions.TypeUse.ANY);
    List<ParameterModel> parameters = new ArrayList<>();
    for (Type type : types) {
      parameters.add(new ParameterModel(parameters.size() + 1, TYPES.constructType(type), conversions));
    }
    return parameters;
  }

  /**
   * Converts arguments to what the function takes.
   *
   * @throws BadArguments when an argument is missing, unknown or of the wrong kind
   */
  public Object[] bind(Arguments arguments) {
    return parameters.bind(parameters.input(arguments));
  }

  /** Converts a result to a value. @throws IllegalArgumentException when it has none */
  public Value resultValue(Object object) {
    return object instanceof Value value ? value : ResultLimit.convert(object, result::toValue);
  }
}
