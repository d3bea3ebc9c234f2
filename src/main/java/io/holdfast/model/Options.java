package io.holdfast.model;

import com.fasterxml.jackson.databind.type.TypeBindings;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.plain.Signatures;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus;

/** The options of a type, which are the parameters of its class's constructor. Immutable. */
@ApiStatus.Internal
public final class Options {
  private final Constructor<?> constructor; // null for objects that the program makes itself
  private final Parameters parameters;
  private final Overloads<Options> overloads; // null unless a plain class has several constructors

  private Options(Constructor<?> constructor, Parameters parameters, Overloads<Options> overloads) {
    this.constructor = constructor;
    this.parameters = parameters;
    this.overloads = overloads;
  }

  private Options(String typeName, Constructor<?> constructor, List<ParameterModel> models) {
    this(constructor, new Parameters("creating a " + typeName, models), null);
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
    return of(typeName, constructors[0]);
  }

  private static Options of(String typeName, Constructor<?> constructor) {
    if (!constructor.trySetAccessible()) {
      throw new IllegalArgumentException("the module of " + constructor.getName() + " does not export its constructor; "
          + "make the instance yourself, and share it with SharedVerticle.ofPlain");
    }
    Conversions conversions = new Conversions(Conversions.TypeUse.DECLARED_PARAMETER);
    return new Options(typeName, constructor, Arrays.stream(constructor.getParameters())
        .map(parameter -> new ParameterModel(parameter, conversions, TypeBindings.emptyBindings())).toList());
  }

  /** As {@link #of}. If the class has several constructors, the arguments choose among the public ones. */
  public static Options ofPlainClass(String typeName, Class<?> type) {
    if (type.getDeclaredConstructors().length == 1) {
      return of(typeName, type);
    }
    List<Overloads.Candidate<Options>> usable = new ArrayList<>();
    SortedSet<String> leftOut = new TreeSet<>();
    for (Constructor<?> each : type.getConstructors()) {
      String signature = Signatures.of(type.getSimpleName(), Arrays.stream(each.getParameters()).map(parameter ->
          parameter.getType().getSimpleName() + " " + Names.snakeCase(parameter.getName()))
          .collect(Collectors.joining(", ")));
      try {
        Options its = of(typeName, each);
        usable.add(new Overloads.Candidate<>(its, signature, its.parameters, List.of(each.getParameterTypes()),
            Set.of(), false));
      } catch (IllegalArgumentException unfit) {
        leftOut.add(signature + " cannot be used: " + unfit.getMessage());
      }
    }
    Overloads<Options> all = new Overloads<>("creating a " + typeName, usable, String.join(". ", leftOut));
    Options shortest = all.all().stream().min(Comparator.comparing(each -> each.models().size()))
        .orElseThrow(() -> new IllegalArgumentException(type.getName() + " has no public constructor that takes only "
            + "values; add one, or make the instance yourself and share it with SharedVerticle.ofPlain"));
    return new Options(shortest.constructor, shortest.parameters, all);
  }

  /** The options of each constructor. */
  public List<Options> alternatives() {
    return overloads == null ? List.of(this) : overloads.all();
  }

  /** Requires that the compiler kept their names. @throws IllegalArgumentException if it did not */
  public Options named() {
    alternatives().forEach(each -> Parameters.requireNames(each.constructor));
    return this;
  }

  /** The options, in the order of the constructor's parameters. Of several constructors, this is the shortest. */
  public List<ParameterModel> models() {
    return parameters.models();
  }

  /**
   * Checks options and adds the defaults of those that are missing.
   *
   * @throws io.holdfast.error.HoldfastException.BadArguments when an option is missing, unknown or of the wrong kind
   */
  public DictValue complete(DictValue given) {
    if (overloads != null) {
      return overloads.choose(Arguments.named(given)).complete(given);
    }
    Value[] values = parameters.values(Arguments.named(given));
    parameters.bind(parameters.input(Arguments.named(given))); // wrong kinds are told here, before anything is made
    Map<Value, Value> all = new LinkedHashMap<>();
    for (int i = 0; i < values.length; i++) {
      all.put(new StringValue(parameters.models().get(i).name()), values[i]);
    }
    return new DictValue(all);
  }

  /** Makes a new instance, with the options that {@link #complete} returned. Throws what the constructor throws. */
  public Object create(DictValue complete) throws Throwable {
    Arguments stored = Arguments.named(complete);
    if (overloads != null) {
      return overloads.choose(stored).create(complete);
    }
    try {
      stored = parameters.input(stored);
    } catch (BadArguments ofEarlierVersion) {
      // What an earlier version has stored must still open.
    }
    return make(stored);
  }

  /**
   * Makes a new instance with the constructor's own arguments. Throws what the constructor throws.
   *
   * @throws io.holdfast.error.HoldfastException.BadArguments as {@link #complete}; then nothing was made
   */
  public Object create(Arguments arguments) throws Throwable {
    return overloads != null ? overloads.choose(arguments).create(arguments) : make(parameters.input(arguments));
  }

  private Object make(Arguments arguments) throws Throwable {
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
