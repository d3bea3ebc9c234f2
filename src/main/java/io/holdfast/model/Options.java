package io.holdfast.model;

import com.fasterxml.jackson.databind.type.TypeBindings;
import io.holdfast.model.binding.Conversions;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** The options of a type, which are the parameters of its class's only constructor. Immutable. */
@ApiStatus.Internal
public final class Options {
  private final Constructor<?> constructor; // null for objects that the program makes itself
  private final Parameters parameters;

  private Options(String typeName, Constructor<?> constructor, List<ParameterModel> models) {
    this.constructor = constructor;
    parameters = new Parameters("creating a " + typeName, models);
  }

  /** No options: for objects that the program makes itself. */
  public static Options none(String typeName) {
    return new Options(typeName, null, List.of());
  }

  /**
   * Reads the options of a class.
   *
   * @throws IllegalArgumentException when the class does not have exactly one constructor, or one of its parameters can
   *     never be a value
   */
  public static Options of(String typeName, Class<?> type) {
    Constructor<?>[] constructors = type.getDeclaredConstructors();
    if (constructors.length != 1) {
      throw new IllegalArgumentException(type.getName() + " has " + constructors.length
          + " constructors; give a shared class exactly one: its parameters are the options of the type");
    }
    constructors[0].setAccessible(true);
    Conversions conversions = new Conversions(Conversions.TypeUse.DECLARED_PARAMETER);
    return new Options(typeName, constructors[0], Arrays.stream(constructors[0].getParameters())
        .map(parameter -> new ParameterModel(parameter, conversions, TypeBindings.emptyBindings())).toList());
  }

  /** Requires that the compiler kept their names. @throws IllegalArgumentException if it did not */
  public Options named() {
    Parameters.requireNames(constructor);
    return this;
  }

  /** The options, in the order of the constructor's parameters. */
  public List<ParameterModel> models() {
    return parameters.models();
  }

  /**
   * Checks options and adds the defaults of those that are missing.
   *
   * @throws io.holdfast.error.HoldfastException.BadArguments when an option is missing, unknown or of the wrong kind
   */
  public DictValue complete(DictValue given) {
    Value[] values = parameters.values(Arguments.named(given));
    parameters.bind(values); // wrong kinds are told here, before anything is made
    Map<Value, Value> all = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i++) {
      all.put(new StringValue(parameters.models().get(i).name()), values[i]);
    }
    return new DictValue(all);
  }

  /** Makes a new instance, with the options that {@link #complete} returned. Throws what the constructor throws. */
  public Object create(DictValue complete) throws Throwable {
    return create(Arguments.named(complete));
  }

  /**
   * Makes a new instance with the constructor's own arguments. Throws what the constructor throws.
   *
   * @throws io.holdfast.error.HoldfastException.BadArguments as {@link #complete}; then nothing was made
   */
  public Object create(Arguments arguments) throws Throwable {
    if (constructor == null) {
      throw new IllegalStateException("objects of this type cannot be created by name; "
          + "the program that has them deploys them");
    }
    try {
      return constructor.newInstance(parameters.bind(arguments));
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
