package io.holdfast.model.binding.schemas;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Default;
import io.holdfast.model.Formerly;
import io.holdfast.model.Names;
import io.holdfast.model.OperationModel;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.StoredFields.StoredField;
import io.holdfast.model.plain.PlainMethod;
import io.holdfast.model.plain.ResultShape;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.TypeParser;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** Adds the operations of a class to the schema of its values. */
@ApiStatus.Internal
public final class CallSchemas extends JavaSchemas {

  public Fields parametersOf(OperationModel operation) {
    return parametersOf(operation, this);
  }

  /** The same, as those schemas describe them. */
  public static Fields parametersOf(OperationModel operation, JavaSchemas schemas) {
    return TypeParser.parse(schemas.document(parameters(operation, schemas))).fields();
  }

  /** Describes a class of actors, with the classes of its entries, and the names of those without an upgrade. */
  public ClassSchema ofActor(TypeModel type, StateModel state, Map<String, Class<?>> entries, List<String> asStored) {
    Map<Value, Value> described = new LinkedHashMap<>();
    DictValue head = DictValue.of("version", state.version(), "strict", true,
        "state", describeState(state.record()), "operations", calls(type));
    new TreeMap<>(entries).forEach((name, its) -> described.put(Value.of(name), describe(TYPES.constructType(its))));
    Map<String, Long> claims = ReadersClasses.claimsOf(type.name(),
        Stream.concat(Stream.of(type.declaration(), state.record()), entries.values().stream()));
    boolean isImplied = claims.values().stream().allMatch(each -> each == 1 && state.version() == 1);
    head = with(head, "x-claims", isImplied ? null : claims);
    return ClassSchema.parse(document(with(with(head, "entries", new DictValue(described)), "entries_as_stored",
        asStored)));
  }

  /** Describes the class as which a client reads states. */
  public Value ofState(Class<?> state) {
    return document(DictValue.of("state", describe(TYPES.constructType(state))));
  }

  /** Adds the classes of entries to the document of a state. */
  public DictValue withEntries(DictValue state, Map<String, Class<?>> entries) {
    Map<Value, Value> described = new LinkedHashMap<>();
    new TreeMap<>(entries).forEach((name, its) -> described.put(Value.of(name), describe(TYPES.constructType(its))));
    Map<Value, Value> definitions = new LinkedHashMap<>();
    Stream.of(state, document(state)).forEach(each -> definitions.putAll(((DictValue) each.get("$defs")).entries()));
    return with(with(state, "entries", new DictValue(described)), "$defs", new DictValue(definitions));
  }

  /** Describes a plain class's methods, unless they are overloaded or take references. It declares no state. */
  public Value ofPlainMethods(TypeModel type) {
    Map<Value, Value> all = new LinkedHashMap<>();
    Stream.concat(type.operations().stream(), type.internal().stream())
        .filter(each -> each.plain() != null && !each.plain().takesReferences())
        .filter(each -> canDescribe(trial -> trial.parameters(each)))
        .forEach(each -> all.put(Value.of(each.name()), with(DictValue.of("parameters", parameters(each),
            "result", resultOf(each.plain())), "x-formerly", each.formerly())));
    return document(with(ClassSchema.OF_FIELDS.toValue(), "operations", new DictValue(all)));
  }

  /** A result travels as it is. So a record in a set stays a tuple, which its schema would not say. */
  private DictValue resultOf(PlainMethod method) {
    ResultShape shape = method.shape();
    JavaType result = shape.item() == null ? shape.awaited() : TYPES.constructCollectionType(List.class, shape.item());
    boolean isData = !shape.mayBeItself() && !method.returnsReference() && canDescribe(trial -> {
      DictValue described = trial.describe(result);
      return trial.hasTuples ? null : described;
    });
    return isData ? describe(result) : DictValue.of();
  }

  /** A plain class may use any types. A failure would leave this document incomplete, so another one tries first. */
  private static boolean canDescribe(Function<CallSchemas, DictValue> part) {
    CallSchemas trial = new CallSchemas();
    try {
      DictValue described = part.apply(trial);
      return described != null && TypeParser.parse(trial.document(described)) != null;
    } catch (RuntimeException | LinkageError | StackOverflowError hasNoSchema) {
      return false;
    }
  }

  public ClassSchema ofTasks(TypeModel type) {
    return ClassSchema.parse(document(DictValue.of("tasks", calls(type))));
  }

  private DictValue calls(TypeModel type) {
    Map<Value, Value> all = new LinkedHashMap<>();
    for (OperationModel each : Stream.concat(type.operations().stream(), type.internal().stream()).toList()) {
      all.put(Value.of(each.name()), with(DictValue.of("parameters", parameters(each),
          "result", describe(each.resolve(OperationModel.resultType(each.method())))), "x-formerly", each.formerly()));
      if (each.method().isAnnotationPresent(Formerly.class)) {
        each.formerly().stream().filter(name -> type.find(name) != each)
            .forEach(name -> taken(type.declaration().getName(), Value.of(name)));
      }
    }
    return new DictValue(all);
  }

  private DictValue parameters(OperationModel operation) {
    return parameters(operation, this);
  }

  private static DictValue parameters(OperationModel operation, JavaSchemas schemas) {
    return schemas.object(fieldsOf(operation), Map.of(),
        operation.method().getDeclaringClass().getName() + "." + operation.method().getName());
  }

  private static StoredFields fieldsOf(OperationModel operation) {
    return new StoredFields(Arrays.stream(operation.method().getParameters()).map(each -> new StoredField(
        Value.of(Names.snakeCase(each.getName())), operation.resolve(each.getParameterizedType()),
        each.getAnnotation(Default.class), each.getAnnotation(Formerly.class), false, true, List.of(), Map.of(),
        false)).toList(), List.of(), false, false, false);
  }
}
