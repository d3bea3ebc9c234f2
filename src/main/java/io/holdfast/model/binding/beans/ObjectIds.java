package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.OneWarning;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import io.holdfast.value.Value;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Date;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

/**
 * Converts beans that refer to each other by {@code @JsonIdentityInfo}. Usually each nested bean is converted by
 * itself and in full, which is the form that other clients and stored values have. A cycle has no such form, so there
 * one run of Jackson converts all the beans, and writes an id wherever it meets one again.
 */
final class ObjectIds {
  private static final ThreadLocal<ObjectIds> CURRENT = new ThreadLocal<>();
  private static final ThreadLocal<Boolean> IS_READING = ThreadLocal.withInitial(() -> false);
  private static final ClassValue<Boolean> OCCUR = new PerClass<>(type -> {
    try {
      return occurIn(BeanConversion.MAPPER.constructType(type), new HashSet<>());
    } catch (RuntimeException | LinkageError noValue) { // the conversion says why
      return false;
    }
  });

  /** Few programs need this mapper. */
  private static final class ForCycles {
    static final ObjectMapper MAPPER = BeanReading.addTo(BeanProperties.mapper(ObjectIds::leadsToIds));
  }

  private final Map<Object, Boolean> isOpen = new IdentityHashMap<>();
  private boolean hasCycle;
  private Class<?> repeated;

  private ObjectIds() {
  }

  /** Returns true if the class, or one that its properties declare, has ids. */
  static boolean occurIn(Class<?> type) {
    return OCCUR.get(type);
  }

  private static boolean occurIn(JavaType type, Set<Class<?>> seen) {
    JavaType bean = BeanProperties.innermost(type);
    if (!mayBeBean(bean) || !seen.add(bean.getRawClass())) {
      return false;
    }
    BeanDescription written = BeanConversion.MAPPER.getSerializationConfig().introspect(bean);
    return written.getObjectIdInfo() != null || written.findProperties().stream()
        .map(BeanPropertyDefinition::getAccessor).filter(Objects::nonNull)
        .anyMatch(each -> each.hasAnnotation(JsonIdentityInfo.class) || occurIn(each.getType(), seen));
  }

  private static boolean mayBeBean(JavaType type) {
    return !RemoteTypes.isOfJdk(type.getRawClass()) && !ObjectContents.isScalar(type.getRawClass())
        && !type.isRecordType() && !type.isTypeOrSubTypeOf(Value.class);
  }

  private static boolean leadsToIds(JavaType property) {
    return occurIn(BeanProperties.innermost(property).getRawClass());
  }

  /** Writes a bean in which ids occur. The function gets the mapper to use. */
  static Value write(Object bean, Function<ObjectMapper, Value> writing) {
    if (CURRENT.get() != null) {
      return CURRENT.get().inFull(bean, writing);
    }
    ObjectIds ids = new ObjectIds();
    CURRENT.set(ids);
    try {
      Value value = ids.inFull(bean, writing);
      if (ids.repeated != null) {
        OneWarning.log(ObjectIds.class,
            "One " + ids.repeated.getName() + " is in several places of a value, and arrives as "
            + "several objects, because @JsonIdentityInfo applies only to values with a cycle. Compare them by id.");
      }
      return value;
    } catch (IllegalArgumentException e) {
      if (!ids.hasCycle) {
        throw e;
      }
      return writing.apply(ForCycles.MAPPER);
    } finally {
      CURRENT.remove();
    }
  }

  private Value inFull(Object bean, Function<ObjectMapper, Value> writing) {
    Boolean wasOpen = isOpen.put(bean, true);
    if (Boolean.TRUE.equals(wasOpen)) {
      hasCycle = true;
      throw new IllegalArgumentException("a " + bean.getClass().getName() + " contains itself, and @JsonIdentityInfo "
          + "does not reach through a record, an Optional or an Object; declare the class or a collection of it");
    } else if (wasOpen != null) {
      repeated = bean.getClass();
    }
    try {
      return writing.apply(BeanConversion.MAPPER);
    } finally {
      isOpen.put(bean, false);
    }
  }

  /** Jackson reads an id with its own deserializer, which does not know the values of these classes. */
  static JsonDeserializer<?> readingIds(Class<?> type, JsonDeserializer<?> usual) {
    return type != UUID.class && type != BigDecimal.class && type != Date.class ? usual
        : new DelegatingDeserializer(usual) {
          private static final long serialVersionUID = 1;

          @Override
          protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> other) {
            return readingIds(type, other);
          }

          @Override
          public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
            return in.getEmbeddedObject() instanceof Value id ? JavaValues.toJava(id, type)
                : super.deserialize(in, context);
          }
        };
  }

  /** Reads either form. Beans that were written one by one may have the same id, which one run of Jackson refuses. */
  static Object read(Function<ObjectMapper, Object> reading) {
    if (IS_READING.get()) { // a second attempt at each level would take exponential time
      return reading.apply(BeanConversion.MAPPER);
    }
    IS_READING.set(true);
    try {
      return reading.apply(BeanConversion.MAPPER);
    } catch (IllegalArgumentException mayHaveIds) {
      return reading.apply(ForCycles.MAPPER);
    } finally {
      IS_READING.remove();
    }
  }
}
