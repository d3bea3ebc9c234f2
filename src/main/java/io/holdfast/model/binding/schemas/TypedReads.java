package io.holdfast.model.binding.schemas;

import io.holdfast.model.JavaValues;
import io.holdfast.model.StateModel;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.model.fields.PlainFields;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Constants;
import io.holdfast.schema.Fields;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.schema.Union;
import io.holdfast.schema.Warnings;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads stored states and entries for a client, so that it sees what their class would see. Each method throws an
 * {@link IllegalArgumentException} if that cannot be known, or does not fit.
 *
 * @param running the schema of the class at the host; null if it is not known
 * @param known the schemas that the type has had
 */
@ApiStatus.Internal
public record TypedReads(ClassSchema running, List<ClassSchema> known) {
  public static final TypedReads WITHOUT_CLASS = new TypedReads(null, List.of());
  private static final ClassValue<Warnings> WARNINGS = new PerClass<>(type -> new Warnings());

  /** False for a {@code Map}, a {@code Value} and the like, which take what is stored. */
  public static boolean hasFields(Class<?> type) {
    Type own = JavaSchemas.of(type).core();
    return own instanceof Fields || own instanceof Constants || own instanceof Union union && !union.isUnchecked();
  }

  /** Returns the reads of values that have this version, as its latest known class would see them. */
  public TypedReads in(long version) {
    return running == null || running.version() == version ? this : new TypedReads(known.stream()
        .filter(each -> each.version() == version).reduce((earlier, later) -> later).orElse(null), known);
  }

  /** Whether a state of this version is the fields of a plain class, with their Java names and their wrappers. */
  public boolean isOfFields(long version) {
    return running == null && version == 1 && known.contains(ClassSchema.OF_FIELDS);
  }

  public <S> S state(long version, Value stored, Class<S> type) {
    Value plain = isOfFields(version) && stored instanceof DictValue fields && JavaSchemas.of(type).isRecord()
        ? PlainFields.of(fields, JavaSchemas.of(type)) : stored;
    return StateModel.toJava(read(version, plain, type, ClassSchema::state), type);
  }

  public <V> V entry(String name, long version, Value stored, Class<V> type) {
    Value read = read(running != null && running.readsAsStored(name) ? running.version() : version, stored, type,
        each -> each.entries().get(name));
    return EntryModel.inForm(() -> JavaValues.toJava(read, type));
  }

  private static boolean asksForOldForm(Value stored, Type own, Type ofClass) {
    return stored instanceof DictValue dict
        && own.fields().components().stream()
            .anyMatch(each -> each.isIn(dict.entries()) && ofClass.part(each.name()) == null);
  }

  private Value read(long version, Value stored, Class<?> type, Function<ClassSchema, Type> place) {
    if (!hasFields(type)) {
      return JavaSchemas.of(type).core() instanceof Union subtypes
          ? new ReadPolicy(ReadFor.COMPLETION, List::of).read(stored, subtypes) : stored;
    }
    Supplier<List<Type>> versions = ReadPolicy.among(known, place);
    Type own = JavaSchemas.of(type);
    Type ofClass = running == null ? null : place.apply(running);
    Value seen = stored;
    if (ofClass != null && version == running.version()) {
      seen = ofClass.fields().names().equals(own.fields().names()) ? stored
          : new ReadPolicy(ReadFor.SEARCH, versions).read(stored, ofClass);
    } else if (ofClass != null && version < running.version() && !asksForOldForm(stored, own, ofClass)) {
      throw new IllegalArgumentException("its class has version " + running.version()
          + ", and has not upgraded it yet");
    }
    return ReadPolicy.of(ReadFor.TYPED_READ, WARNINGS.get(type), known, place).read(seen, own);
  }
}
