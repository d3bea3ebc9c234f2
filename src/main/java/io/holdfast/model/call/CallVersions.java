package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Arguments;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.model.binding.schemas.InputSchemas;
import io.holdfast.model.binding.schemas.JavaSchemas;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.schema.Warnings;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the arguments and the result of one operation as another version of its class may have written them. Its
 * schemas are made on first use, because most operations of built-in types never need them. Thread-safe.
 */
@ApiStatus.Internal
public final class CallVersions {
  private static final Pattern BUILT_IN =
      Pattern.compile("io\\.holdfast\\.(types\\..*|host\\.HostOperations|object\\.ObjectOperations)");

  private final OperationModel operation;
  private final boolean isDeclaredByUser;
  private final List<String> names;
  private volatile Fields parameters;
  private volatile Fields input;
  private volatile Type result;

  public CallVersions(OperationModel operation, boolean isDeclared) {
    this.operation = operation;
    isDeclaredByUser = isDeclared && !BUILT_IN.matcher(operation.method().getDeclaringClass().getName()).matches();
    names = Arrays.stream(operation.method().getParameters()).filter(Parameter::isNamePresent)
        .map(each -> Names.snakeCase(each.getName())).toList();
  }

  /** The names of its first parameters; empty if the class was compiled without them. */
  public List<String> names(int count) {
    return names.size() <= count ? names : names.subList(0, count);
  }

  public Fields parameters() {
    if (parameters == null) {
      parameters = new CallSchemas().parametersOf(operation);
    }
    return parameters;
  }

  private Fields input() {
    if (input == null) {
      input = CallSchemas.parametersOf(operation, new InputSchemas(false));
    }
    return input;
  }

  /**
   * Returns the arguments for {@link OperationModel#run}, which still checks their number and their types.
   *
   * @param hasWaited whether the call was stored, and so may have {@link ParameterNames}
   * @param known the schemas that the class has had
   * @throws BadArguments to decline
   */
  public Arguments arguments(Arguments stored, boolean hasWaited, Warnings warnings, List<ClassSchema> known) {
    parameters();
    List<Value> written = hasWaited && names.size() == parameters.all().size() ? ParameterNames.of(stored) : null;
    Arguments given = hasWaited ? ParameterNames.strip(stored) : stored;
    if (needsNoReading(given, written)) {
      return given;
    }
    ReadFor purpose = !hasWaited ? ReadFor.CALL : given == stored ? ReadFor.UNNAMED_CALL : ReadFor.WAITING_CALL;
    ReadPolicy reader = ReadPolicy.of(purpose, warnings, known, this::parametersIn);
    try {
      return read(given, written, reader, hasWaited ? parameters : input());
    } catch (IllegalArgumentException unfit) {
      throw new BadArguments(operation.name() + " cannot read its arguments: " + unfit.getMessage());
    }
  }

  /** Arguments that cannot be named are left to {@code Parameters}, which refuses them. */
  private Arguments read(Arguments given, List<Value> written, ReadPolicy reader, Fields wanted) {
    int count = given.positionalCount();
    List<Field> own = parameters.components();
    List<Value> its = written == null && count > own.size() ? reader.others().namesOf(count) : written;
    if (its == null && count > own.size()) {
      return given;
    }
    Map<Value, Value> named = new LinkedHashMap<>();
    for (int i = 0; i < given.size(); i++) {
      Value name = i >= count ? Value.of(given.name(i)) : its == null ? own.get(i).name() : its.get(i);
      if (given.value(i) != null && named.put(name, given.value(i)) != null) {
        return given;
      }
    }
    return Arguments.named(reader.arguments(operation.name(), new DictValue(named), written, wanted));
  }

  private boolean needsNoReading(Arguments given, List<Value> written) {
    List<Field> own = parameters.all();
    boolean fits = given.size() == own.size() && given.positionalCount() == own.size();
    for (int i = 0; fits && i < own.size(); i++) {
      fits = given.value(i) != null && own.get(i).type().isLeaf()
          && (written == null || written.get(i).equals(own.get(i).name()));
    }
    return fits;
  }

  private Type parametersIn(ClassSchema version) {
    return Stream.concat(Stream.of(operation.name()), operation.formerly().stream()).map(version::call)
        .filter(Objects::nonNull).map(ClassSchema.CallSchema::parameters).findFirst().orElse(null);
  }

  /** The values of a dict or a queue are read as in every release, unless their classes have marks for versions. */
  public Value result(Value value) {
    if (result == null) {
      JavaSchemas schemas = new JavaSchemas();
      Type own = schemas.schemaOf(operation.resolve(OperationModel.resultType(operation.method())));
      result = isDeclaredByUser || schemas.hasMarks() ? own : Type.ANYTHING;
    }
    return result.isLeaf() ? value
        : new ReadPolicy(isDeclaredByUser ? ReadFor.RESULT : ReadFor.COMPLETION, List::of).read(value, result);
  }
}
