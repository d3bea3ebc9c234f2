package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Value;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a stored record has and its class does not, at any depth. Reading ignores such a component, so the next
 * change of the state would lose it silently. An empty one is no loss.
 */
final class UnknownComponents {
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  /** Tells the records of a sealed interface apart. */
  private static final String KIND = "type";
  private static final ClassValue<Map<Value, Type>> COMPONENTS = new ClassValue<>() {
    @Override
    protected Map<Value, Type> computeValue(Class<?> record) {
      Map<Value, Type> known = Arrays.stream(record.getRecordComponents()).collect(Collectors.toMap(
          component -> Value.of(Names.snakeCase(component.getName())), RecordComponent::getGenericType));
      if (JacksonMarks.areOn(record)) {
        Map<Value, Type> entries = ((AnnotatedRecord) new Conversions(Conversions.TypeUse.ANY)
            .record(TYPES.constructType(record))).entries();
        if (entries == null) {
          return null;
        }
        known.putAll(entries);
      }
      return known;
    }
  };

  private UnknownComponents() {
  }

  /** The components of a record as they are stored; null if its annotations may write any. */
  static Map<Value, Type> of(Class<?> record) {
    return COMPONENTS.get(record);
  }

  /** The name of one such component; empty if there is none. */
  static Optional<Value> first(Value stored, Class<?> record) {
    return in(stored, TYPES.constructType(record)).findFirst();
  }

  private static Stream<Value> in(Value stored, JavaType type) {
    Class<?> raw = type.getRawClass();
    if (raw == Optional.class) {
      return in(stored, type.containedTypeOrUnknown(0));
    } else if (stored instanceof ListValue list && type.isContainerType()) {
      return list.items().stream().flatMap(item -> in(item, type.getContentType()));
    } else if (!(stored instanceof DictValue dict)) {
      return Stream.empty();
    } else if (type.isMapLikeType()) {
      return dict.entries().values().stream().flatMap(item -> in(item, type.getContentType()));
    } else if (raw.isRecord() && !Value.class.isAssignableFrom(raw)) {
      return inRecord(dict, type);
    } else if (!Value.class.isAssignableFrom(raw) && SealedConversion.isOne(raw)) {
      return recordsOf(raw).filter(kind -> Value.of(Names.snakeCase(kind.getSimpleName())).equals(dict.get(KIND)))
          .flatMap(kind -> inRecord(dict, TYPES.constructSpecializedType(type, kind)))
          .filter(name -> !name.equals(Value.of(KIND)));
    }
    return Stream.empty();
  }

  private static Stream<Value> inRecord(DictValue stored, JavaType record) {
    Map<Value, Type> components = COMPONENTS.get(record.getRawClass());
    if (components == null) { // its annotations may write any entries
      return Stream.empty();
    }
    return stored.entries().entrySet().stream().filter(part -> part.getValue() != NoneValue.NONE).flatMap(part -> {
      Type declared = components.get(part.getKey());
      return declared == null ? Stream.of(part.getKey())
          : in(part.getValue(), TYPES.resolveMemberType(declared, record.getBindings()));
    });
  }

  private static Stream<Class<?>> recordsOf(Class<?> sealed) {
    return sealed.isRecord() ? Stream.of(sealed)
        : Arrays.stream(sealed.getPermittedSubclasses()).flatMap(UnknownComponents::recordsOf);
  }
}
