package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Value;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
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
  static Optional<Value> first(Value stored, JavaType type) {
    List<Value> unknown = new ArrayList<>(0);
    in(stored, type, unknown::add);
    return unknown.isEmpty() ? Optional.empty() : Optional.of(unknown.get(0));
  }

  private static void in(Value stored, JavaType type, Consumer<Value> unknown) {
    Class<?> raw = type.getRawClass();
    if (raw == Optional.class) {
      in(stored, type.containedTypeOrUnknown(0), unknown);
    } else if (stored instanceof ListValue list && type.isContainerType()) {
      list.items().forEach(item -> in(item, type.getContentType(), unknown));
    } else if (!(stored instanceof DictValue dict) || Value.class.isAssignableFrom(raw)) {
      return;
    } else if (type.isMapLikeType()) {
      dict.entries().values().forEach(item -> in(item, type.getContentType(), unknown));
    } else if (raw.isRecord()) {
      inRecord(dict, type, unknown);
    } else if (SealedConversion.isOne(raw)) {
      recordsOf(raw).filter(kind -> Value.of(Names.snakeCase(kind.getSimpleName())).equals(dict.get(KIND)))
          .forEach(kind -> inRecord(dict, TYPES.constructSpecializedType(type, kind), name -> {
            if (!name.equals(Value.of(KIND))) {
              unknown.accept(name);
            }
          }));
    }
  }

  private static void inRecord(DictValue stored, JavaType record, Consumer<Value> unknown) {
    Map<Value, Type> components = COMPONENTS.get(record.getRawClass());
    if (components == null) { // its annotations may write any entries
      return;
    }
    for (Map.Entry<Value, Value> part : stored.entries().entrySet()) {
      Type declared = components.get(part.getKey());
      Value value = part.getValue();
      if (declared == null && value != NoneValue.NONE) {
        unknown.accept(part.getKey());
      } else if (value instanceof DictValue || value instanceof ListValue) { // to resolve a type is slow
        in(value, TYPES.resolveMemberType(declared, record.getBindings()), unknown);
      }
    }
  }

  private static Stream<Class<?>> recordsOf(Class<?> sealed) {
    return sealed.isRecord() ? Stream.of(sealed)
        : Arrays.stream(sealed.getPermittedSubclasses()).flatMap(UnknownComponents::recordsOf);
  }
}
