package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.model.binding.schemas.InputSchemas;
import io.holdfast.model.marks.Changeable;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** One parameter of an operation, or one option of a type. Immutable. */
@ApiStatus.Internal
public final class ParameterModel {
  private static final ReadPolicy OF_CALLER = new ReadPolicy(ReadFor.CALL, List::of);

  private final String name;
  private final String inJava;
  private final String alias;
  private final Type type;
  private final Conversion conversion;
  private final Value absent;
  private final boolean waits;
  private final boolean changeable;
  private final JavaType resolved;
  private volatile io.holdfast.schema.Type input; // made on first use, because most parameters take no records

  /** @throws IllegalArgumentException when its type can never be a value */
  ParameterModel(Parameter parameter, Conversions conversions, TypeBindings variables) {
    this(parameter, MethodForm.conversionOf(parameter, conversions, variables), variables, null);
  }

  /** The alias is the name that the parameter has in a framework's proxy, which callers may use; null for none. */
  ParameterModel(Parameter parameter, Conversion conversion, TypeBindings variables, String alias) {
    this.alias = alias;
    name = Names.snakeCase(parameter.getName());
    // The host looks some arguments of its own operations up by their names.
    inJava = OperationModel.isOfHoldfast(parameter.getDeclaringExecutable().getDeclaringClass()) ? name
        : parameter.getName();
    type = parameter.getParameterizedType();
    resolved = TypeFactory.defaultInstance().resolveMemberType(type, variables);
    this.conversion = conversion;
    waits = parameter.getType() == Wait.class;
    changeable = parameter.isAnnotationPresent(Changeable.class);
    Default given = parameter.getAnnotation(Default.class);
    absent = given != null ? ValueJson.fromText(given.value()) : waits ? Value.none() : null;
  }

  /** A parameter of code that has kept no names: callers give it by position. */
  ParameterModel(int number, JavaType type, Conversions conversions) {
    name = "argument " + number;
    inJava = name;
    alias = null;
    this.type = type;
    resolved = type;
    try {
      conversion = conversions.of(type);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
    waits = false;
    changeable = false;
    absent = null;
  }

  /** The name on the wire, in snake case. */
  public String name() {
    return name;
  }

  boolean isNamed(String given) {
    return name.equals(given) || given.equals(alias) || inJava.equals(given);
  }

  /**
   * Gives the records in a caller's argument the names and defaults of their classes.
   *
   * @throws IllegalArgumentException if a part of it would be dropped, or one would be made up
   */
  Value input(Value given) {
    if (given == null || !ValueParts.hasParts(given)) {
      return given;
    } else if (input == null) {
      input = new InputSchemas(true).schemaOf(resolved);
    }
    return OF_CALLER.read(given, input);
  }

  /** Whether it takes calls, as a batch or a schedule does. */
  boolean takesCalls() {
    Class<?> item = (resolved.isCollectionLikeType() ? resolved.getContentType() : resolved).getRawClass();
    return item.isRecord() && Stream.of(item.getRecordComponents()).anyMatch(each -> each.getName().equals("args"));
  }

  /** Its Java type, as declared. */
  public Type type() {
    return type;
  }

  /** What it takes, in words: {@code a whole number of 32 bits}. */
  public String expects() {
    return conversion.expects();
  }

  /** The default; null if every call must give a value. */
  public Value absent() {
    return absent;
  }

  /** Returns true if it is of type {@link Wait}. */
  public boolean waits() {
    return waits;
  }

  /** Returns true if it is an option that is marked {@link Changeable}. */
  public boolean isChangeable() {
    return changeable;
  }

  public Conversion conversion() {
    return conversion;
  }
}
