package io.holdfast.api;

import io.holdfast.overview.ActorDescription;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ClassSchema.CallSchema;
import io.holdfast.schema.Fields;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.schema.Type.Named;
import io.holdfast.schema.forms.Encoder;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The types of one class of actors, as its callers see them.
 *
 * @param schema null if nothing is known about the class
 */
@ApiStatus.Internal
public record ClassApi(ClassSchema schema) {
  public static final ClassApi UNKNOWN = new ClassApi(null);

  /** Takes null if there is no schema. */
  public static ClassApi of(ClassSchema schema) {
    return schema == null || schema.isOutline() ? UNKNOWN : new ClassApi(schema);
  }

  public static ClassApi of(ActorDescription description) {
    return description.schema() == Value.none() ? UNKNOWN : of(ClassSchema.parse(description.schema()));
  }

  /** Finds an operation also by a former name. One that the schema lacks takes and returns anything. */
  public CallSchema operation(String name) {
    return describes(name) ? schema.operations().get(name) : Stream.ofNullable(schema)
        .flatMap(its -> its.operations().values().stream()).filter(each -> each.formerly().contains(name)).findFirst()
        .orElse(CallSchema.UNTYPED);
  }

  /** Whether the schema describes this operation. */
  public boolean describes(String operation) {
    return schema != null && schema.operations().containsKey(operation);
  }

  public Type state() {
    return schema == null ? Type.ANYTHING : schema.state() instanceof Fields own ? new Named("State", own)
        : schema.state();
  }

  /** The types of the values of the entries, by their names. */
  public Map<String, Type> entries() {
    return schema == null ? Map.of() : schema.entries();
  }

  /**
   * Returns a stored state or entry as plain JSON, with the names and defaults that its class would give it. A value of
   * another version has another type, so it stays as it is stored.
   *
   * @param name the name of the entries; null for the state
   */
  public Object stored(String name, long version, Value value) {
    boolean isDescribed = schema != null && (name == null || entries().containsKey(name))
        && (version == schema.version() || name != null && schema.readsAsStored(name));
    Type type = !isDescribed ? Type.ANYTHING : name == null ? schema.state() : entries().get(name);
    return Encoder.plain(new ReadPolicy(ReadFor.SEARCH, List::of).read(value, type), type, Encoder.Shown.STORED);
  }
}
