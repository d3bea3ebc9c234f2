package io.holdfast.model;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.binding.UnfitPart;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.BytesValue;
import io.holdfast.value.Value;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The parameters of an operation or of a type's options, and how arguments bind to them. */
final class Parameters {
  private final String owner;
  private final List<ParameterModel> models;
  private final boolean isVariadic;

  /** @param owner what takes them, for error messages: {@code queue.put} */
  Parameters(String owner, List<ParameterModel> models) {
    this(owner, models, false);
  }

  /** @param isVariadic whether callers may give the items of the last parameter one by one */
  Parameters(String owner, List<ParameterModel> models, boolean isVariadic) {
    this.isVariadic = isVariadic;
    this.owner = owner;
    this.models = List.copyOf(models);
  }

  /**
   * Requires that the compiler kept the names of parameters, because clients use them.
   *
   * @throws IllegalArgumentException if it did not
   */
  static void requireNames(Executable declared) {
    if (!Arrays.stream(declared.getParameters()).allMatch(Parameter::isNamePresent)) {
      throw new IllegalArgumentException(declared.getDeclaringClass().getName() + " was compiled without the names of "
          + "its parameters, which clients use; compile with -parameters");
    }
  }

  /** The same parameters with other conversions. */
  Parameters with(List<ParameterModel> others) {
    return new Parameters(owner, others);
  }

  List<ParameterModel> models() {
    return models;
  }

  /** Whether there is a parameter for each argument. */
  private boolean have(Arguments arguments) {
    for (int i = arguments.positionalCount(); i < arguments.size(); i++) {
      String name = arguments.name(i);
      if (models.stream().noneMatch(model -> model.isNamed(name))) {
        return false;
      }
    }
    return arguments.positionalCount() <= models.size();
  }

  /** Whether there is also an argument for each parameter that needs one. */
  boolean areCoveredBy(Arguments arguments) {
    for (int i = arguments.positionalCount(); i < models.size(); i++) {
      ParameterModel model = models.get(i);
      if (model.absent() == null && IntStream.range(arguments.positionalCount(), arguments.size())
          .noneMatch(given -> model.isNamed(arguments.name(given)))) {
        return false;
      }
    }
    return have(arguments);
  }

  boolean accept(Arguments arguments) {
    try {
      bind(arguments);
      return true;
    } catch (BadArguments unfit) {
      return false;
    }
  }

  /** Whether the last arguments are the items of a variadic parameter, rather than its array. */
  boolean gather(Arguments arguments) {
    int last = models.size() - 1;
    if (!isVariadic || arguments.size() != arguments.positionalCount() || arguments.size() < last) {
      return false;
    } else if (arguments.size() != models.size()) {
      return arguments.size() > last || models.get(last).absent() == null;
    }
    Value only = arguments.value(last);
    return only != null && only != Value.none() && ValueParts.itemsOf(only) == null
        && !(only instanceof BytesValue && models.get(last).type() == byte[].class);
  }

  private Arguments gathered(Arguments arguments) {
    int last = models.size() - 1;
    return Arguments.positional(IntStream.rangeClosed(0, last).mapToObj(i -> i < last ? arguments.value(i)
        : Value.list(IntStream.range(last, arguments.size()).mapToObj(arguments::value).toList())).toList());
  }

  /** The values in the order of the parameters, defaults filled in. */
  Value[] values(Arguments arguments) {
    int positional = arguments.positionalCount();
    if (positional > models.size()) {
      throw new BadArguments(owner + " takes " + taken() + "; " + positional + " arguments were given");
    }
    Value[] values = new Value[models.size()];
    for (int i = 0; i < positional; i++) {
      values[i] = arguments.value(i);
    }
    for (int i = positional; i < arguments.size(); i++) {
      int index = indexOf(arguments.name(i));
      if (values[index] != null) {
        throw new BadArguments(owner + " was given '" + arguments.name(i) + "' twice");
      }
      values[index] = arguments.value(i);
    }
    for (int i = 0; i < values.length; i++) {
      if (values[i] == null) {
        values[i] = models.get(i).absent();
        if (values[i] == null) {
          throw new BadArguments(owner + " needs '" + models.get(i).name() + "': " + models.get(i).expects());
        }
      }
    }
    return values;
  }

  /** See {@link OperationModel#input}. */
  Arguments input(Arguments arguments) {
    boolean hasParts = false;
    for (int i = 0; !hasParts && i < arguments.size(); i++) {
      hasParts = arguments.value(i) != null && ValueParts.hasParts(arguments.value(i));
    }
    if (!hasParts) {
      return arguments;
    }
    Value[] values = values(gather(arguments) ? gathered(arguments) : arguments);
    boolean differs = false;
    for (int i = 0; i < values.length; i++) {
      Value given = values[i];
      try {
        values[i] = given == models.get(i).absent() ? given : models.get(i).input(given);
      } catch (IllegalArgumentException e) {
        throw new BadArguments(owner + " cannot read '" + models.get(i).name() + "': " + e.getMessage());
      }
      differs |= values[i] != given;
    }
    return !differs ? arguments
        : Arguments.positional(values).forOverload(arguments.overload()).withTypeArguments(arguments.typeArguments());
  }

  Object[] bind(Arguments arguments) {
    return bind(values(gather(arguments) ? gathered(arguments) : arguments));
  }

  Object[] bind(Value[] values) {
    return bind(values, null);
  }

  /** @param skipped becomes null, whatever its parameter takes */
  Object[] bind(Value[] values, Value skipped) {
    Object[] bound = new Object[values.length];
    for (int i = 0; i < values.length; i++) {
      ParameterModel model = models.get(i);
      try {
        bound[i] = values[i] == skipped ? null : model.conversion().toJava(values[i]);
      } catch (IllegalArgumentException e) {
        String path = UnfitPart.pathOf(e);
        throw new BadArguments(owner + ": '" + model.name() + "' takes " + model.expects() + ", " + e.getMessage()
            + (path.isEmpty() ? "" : " (at " + model.name() + path + ")"));
      }
    }
    return bound;
  }

  int indexOf(String name) {
    for (int i = 0; i < models.size(); i++) {
      if (models.get(i).isNamed(name)) {
        return i;
      }
    }
    throw new BadArguments(owner + " has no parameter '" + HoldfastException.shortened(name) + "'; it takes "
        + taken());
  }

  String taken() {
    return models.isEmpty() ? "no arguments" : models.stream()
        .map(p -> p.absent() == null ? p.name() : "[" + p.name() + "]").collect(Collectors.joining(", "));
  }
}
