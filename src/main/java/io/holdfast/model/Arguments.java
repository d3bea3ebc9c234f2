package io.holdfast.model;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus;

/**
 * The arguments of a call: some by position, then some by name. The object binds them to parameters, because only it
 * knows its type. Immutable; the arrays given to it must not be changed any more.
 */
public final class Arguments {
  /** For {@link #forOverload}: whichever method of the class fits the arguments best. */
  public static final String BEST_FIT = "*";
  private static final String[] NO_NAMES = {};
  private static final Arguments NONE = new Arguments(NO_NAMES);

  private final String[] names;
  private final Value[] values;
  private final String overload;
  private final String typeArguments;

  private Arguments(String[] names, Value... values) {
    this(null, null, names, values);
  }

  private Arguments(String overload, String typeArguments, String[] names, Value[] values) {
    this.typeArguments = typeArguments;
    this.overload = overload;
    this.names = names;
    this.values = values;
  }

  /** No arguments. */
  public static Arguments none() {
    return NONE;
  }

  /** Arguments in the order of the operation's parameters. Java's null leaves a parameter at its default. */
  public static Arguments positional(Value... values) {
    return values.length == 0 ? NONE : new Arguments(NO_NAMES, values);
  }

  /** As above. */
  public static Arguments positional(List<Value> values) {
    // toArray checks the type of each element, which is slow for an interface
    return values.size() == 1 ? positional(values.get(0)) : positional(values.toArray(new Value[0]));
  }

  /** Arguments by the names of the operation's parameters. */
  public static Arguments named(Map<String, Value> byName) {
    return new Arguments(byName.keySet().toArray(new String[0]), byName.values().toArray(new Value[0]));
  }

  /** Arguments of both kinds: the last {@code names.length} values have names, those before them have positions. */
  public static Arguments mixed(String[] names, Value[] values) {
    return new Arguments(names, values);
  }

  /**
   * Arguments by name, out of a dict.
   *
   * @throws IllegalArgumentException when a key is not text
   */
  public static Arguments named(DictValue byName) {
    String[] names = new String[byName.entries().size()];
    Value[] values = new Value[names.length];
    int i = 0;
    for (Map.Entry<Value, Value> entry : byName.entries().entrySet()) {
      if (!(entry.getKey() instanceof StringValue name)) {
        throw new IllegalArgumentException("argument names are text, not " + entry.getKey());
      }
      names[i] = name.value();
      values[i++] = entry.getValue();
    }
    return new Arguments(names, values);
  }

  /**
   * Arguments in one value: a list by position, or a dict by name; None when there are none.
   *
   * @throws BadArguments when it is neither
   */
  public static Arguments of(Value args) {
    if (args == NoneValue.NONE) {
      return none();
    } else if (args instanceof ListValue list) {
      return positional(list.items());
    } else if (args instanceof TupleValue tuple) {
      return positional(tuple.items());
    } else if (args instanceof DictValue named) {
      try {
        return named(named);
      } catch (IllegalArgumentException e) {
        throw new BadArguments(e.getMessage());
      }
    }
    throw new BadArguments("'args' must be a list by position or a dict by name, not " + args.typeName());
  }

  /**
   * The same arguments for one overload of a plain class's method.
   *
   * @param types of its parameters as {@code describe} shows them, such as {@code int,Object}; or {@link #BEST_FIT}
   */
  public Arguments forOverload(String types) {
    return Objects.equals(types, overload) ? this : new Arguments(types, typeArguments, names, values);
  }

  /** What was given to {@link #forOverload}, or null. */
  public String overload() {
    return overload;
  }

  /**
   * The same arguments from a proxy with these type arguments, which may be null.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public Arguments withTypeArguments(String text) {
    return Objects.equals(text, typeArguments) ? this : new Arguments(overload, text, names, values);
  }

  /**
   * What was given to {@link #withTypeArguments}, or null.
   *
   * @hidden
   */
  @ApiStatus.Internal
  public String typeArguments() {
    return typeArguments;
  }

  /** How many there are of both kinds. */
  public int size() {
    return values.length;
  }

  /** How many have a position; they come first. */
  public int positionalCount() {
    return values.length - names.length;
  }

  /** The value at that index. */
  public Value value(int index) {
    return values[index];
  }

  /** The name of the value at that index; null when it has a position. */
  public String name(int index) {
    int positional = positionalCount();
    return index < positional ? null : names[index - positional];
  }
}
