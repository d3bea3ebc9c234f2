package io.holdfast.api;

import io.holdfast.api.ApiType.Fields;
import io.holdfast.api.ApiType.Named;
import io.holdfast.api.ApiType.RecordClass;
import io.holdfast.model.ClassSchema;
import io.holdfast.model.SchemaReader;
import io.holdfast.model.SchemaReader.ReadFor;
import io.holdfast.model.Strictness;
import io.holdfast.overview.ActorDescription;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** The types of one class of actors: those of its operations, its state and its entries. Immutable. */
@ApiStatus.Internal
public final class ClassApi {
  /** Of a class about which nothing is known. */
  public static final ClassApi UNKNOWN = new ClassApi(null);
  private static final Signature UNTYPED = new Signature(new Fields(List.of(), true, RecordClass.NONE),
      ApiType.ANYTHING);
  private static final SchemaReader COMPLETION = new SchemaReader(ReadFor.SEARCH, Strictness.ALWAYS, List::of);

  /** What an operation takes and returns. */
  public record Signature(Fields parameters, ApiType result) {
  }

  private final ClassSchema schema;
  private final Map<String, Signature> operations = new LinkedHashMap<>();
  private final Map<String, ApiType> entries = new LinkedHashMap<>();
  private final ApiType state;

  private ClassApi(ClassSchema schema) {
    this.schema = schema;
    DictValue document = schema == null ? DictValue.of() : schema.toValue();
    ApiTypeReader reader = new ApiTypeReader(document);
    ApiTypeReader.dict(document.get("operations")).entries().forEach((name, described) -> {
      DictValue its = ApiTypeReader.dict(described);
      operations.put(ApiTypeReader.text(name), new Signature(reader.read(its.get("parameters")) instanceof Fields own
          ? own : UNTYPED.parameters, reader.read(its.get("result"))));
    });
    ApiTypeReader.dict(document.get("entries")).entries()
        .forEach((name, described) -> entries.put(ApiTypeReader.text(name), reader.read(described)));
    ApiType read = reader.read(document.get("state"));
    state = read instanceof Fields ? new Named("State").define(read) : read;
  }

  /** Takes null if there is no schema. */
  public static ClassApi of(ClassSchema schema) {
    return schema == null || schema.isOutline() ? UNKNOWN : new ClassApi(schema);
  }

  public static ClassApi of(ActorDescription description) {
    return description.schema() == Value.none() ? UNKNOWN : of(ClassSchema.parse(description.schema()));
  }

  /** The schema that it was made of; null if there is none. */
  public ClassSchema schema() {
    return schema;
  }

  /** Finds an operation also by a former name. One that the schema lacks takes and returns anything. */
  public Signature operation(String name) {
    if (schema == null || describes(name)) {
      return operations.getOrDefault(name, UNTYPED);
    }
    return schema.operations().entrySet().stream().filter(each -> each.getValue().formerly().contains(name))
        .map(each -> operations.get(each.getKey())).findFirst().orElse(UNTYPED);
  }

  /** Whether the schema describes this operation. */
  public boolean describes(String operation) {
    return operations.containsKey(operation);
  }

  public ApiType state() {
    return state;
  }

  /** The types of the values of the entries, by their names. */
  public Map<String, ApiType> entries() {
    return Collections.unmodifiableMap(entries);
  }

  /**
   * Returns a stored state or entry as plain JSON, with the names and defaults that its class would give it. A value of
   * another version has another type, so it stays as it is stored.
   *
   * @param name the name of the entries; null for the state
   */
  public Object stored(String name, long version, Value value) {
    boolean isDescribed = schema != null && (name == null || entries.containsKey(name))
        && (version == schema.version() || name != null && schema.readsAsStored(name));
    if (!isDescribed) {
      return ApiJson.write(value, ApiType.ANYTHING);
    }
    ApiWriter writer = new ApiWriter(ApiWriter.Written.STORED);
    return name == null ? writer.write(COMPLETION.read(value, schema.state()), state)
        : writer.write(COMPLETION.read(value, schema.entries().get(name)), entries.get(name));
  }
}
