package io.holdfast.model;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.SchemaReader.ReadFor;
import io.holdfast.value.Value;
import java.lang.reflect.Parameter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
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
  private volatile Schema parameters;
  private volatile Schema result;

  CallVersions(OperationModel operation, boolean isDeclared) {
    this.operation = operation;
    isDeclaredByUser = isDeclared && !BUILT_IN.matcher(operation.method().getDeclaringClass().getName()).matches();
    names = Arrays.stream(operation.method().getParameters()).filter(Parameter::isNamePresent)
        .map(each -> Names.snakeCase(each.getName())).toList();
  }

  /** The names of its first parameters; empty if the class was compiled without them. */
  public List<String> names(int count) {
    return names.size() <= count ? names : names.subList(0, count);
  }

  /**
   * Returns the arguments for {@link OperationModel#run}, which still checks their number and their types.
   *
   * @param hasWaited whether the call was stored, and so may have {@link ParameterNames}
   * @param known the schemas that the class has had
   * @throws BadArguments to decline
   */
  public Arguments arguments(Arguments stored, boolean hasWaited, Strictness strictness, List<ClassSchema> known) {
    if (parameters == null) {
      parameters = new JavaSchemas().parametersOf(operation);
    }
    List<Value> written = hasWaited && names.size() == parameters.positional.size() ? ParameterNames.of(stored) : null;
    Arguments given = hasWaited ? ParameterNames.strip(stored) : stored;
    if (needsNoReading(given, written)) {
      return given;
    }
    ReadFor purpose = !hasWaited ? ReadFor.CALL : given == stored ? ReadFor.UNNAMED_CALL : ReadFor.WAITING_CALL;
    SchemaReader reader = new SchemaReader(purpose, strictness, SchemaReader.among(known, this::parametersIn),
        operation.name());
    if (written != null && !strictness.isStrict() && isOfAnotherInterface(written, reader, known)) {
      strictness.warn("The arguments of a message to " + operation.name() + " were matched by position, because no "
          + "version of the class has had their names. Give the parameters the same names in the sender's interface");
      written = null;
    }
    try {
      return reader.read(given, written, parameters);
    } catch (IllegalArgumentException unfit) {
      throw new BadArguments(operation.name() + " cannot read its arguments: " + unfit.getMessage());
    }
  }

  /** A sender may have its own copy of an actor's interface, whose names meant nothing in version 0.4. */
  private boolean isOfAnotherInterface(List<Value> written, SchemaReader reader, List<ClassSchema> known) {
    return written.size() <= names.size()
        && !IntStream.range(0, written.size()).allMatch(i -> written.get(i).equals(parameters.positional.get(i).name()))
        && known.stream().anyMatch(each -> each.operations().containsKey(operation.name()))
        && !reader.versions().haveOrder(written);
  }

  private boolean needsNoReading(Arguments given, List<Value> written) {
    List<Schema.Property> own = parameters.positional;
    boolean fits = given.size() == own.size() && given.positionalCount() == own.size();
    for (int i = 0; fits && i < own.size(); i++) {
      fits = given.value(i) != null && own.get(i).schema().isLeaf()
          && (written == null || written.get(i).equals(own.get(i).name()));
    }
    return fits;
  }

  private Schema parametersIn(ClassSchema version) {
    return Stream.concat(Stream.of(operation.name()), operation.formerly().stream()).map(version::call)
        .filter(Objects::nonNull).map(ClassSchema.CallSchema::parameters).findFirst().orElse(null);
  }

  /** The values of a dict or a queue are read as in every release, unless their classes have marks for versions. */
  Value result(Value value, Strictness strictness) {
    if (result == null) {
      JavaSchemas schemas = new JavaSchemas();
      Schema own = schemas.schemaOf(operation.resolve(OperationModel.resultType(operation.method())));
      result = isDeclaredByUser || schemas.hasMarks() ? own : Schema.ANY;
    }
    return !isDeclaredByUser || result.isLeaf() ? SchemaReader.complete(value, result)
        : new SchemaReader(ReadFor.RESULT, strictness, List::of).read(value, result);
  }
}
