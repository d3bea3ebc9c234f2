package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonManagedReference;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;

/** Reads one property of a bean for Jackson, with the conversion that its type has everywhere else. */
final class PropertyReader extends JsonDeserializer<Object> implements ContextualDeserializer {
  private final JavaType type;
  private final Conversion conversion;
  /** Only for a {@code @JsonManagedReference}, and only until Jackson has completed the reader of the bean. */
  private DeserializationContext completing;

  PropertyReader(JavaType type, Conversion conversion) {
    this.type = type;
    this.conversion = conversion;
  }

  @Override
  public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty property) {
    completing = property != null && property.getAnnotation(JsonManagedReference.class) != null ? context : null;
    return this;
  }

  /** In a tree, asking for the reader of the children any earlier would never end. */
  @Override
  public SettableBeanProperty findBackReference(String name) {
    try {
      return completing == null ? null
          : completing.findNonContextualValueDeserializer(BeanProperties.innermost(type)).findBackReference(name);
    } catch (JsonMappingException e) {
      throw new IllegalArgumentException(e.getOriginalMessage(), e);
    } finally {
      completing = null;
    }
  }

  @Override
  public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
    Value value = JavaValues.toValue(context.readValue(in, Object.class));
    try {
      return conversion.toJava(value);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("takes " + conversion.expects() + ", " + e.getMessage(), e);
    }
  }

  /** Fills a collection that has only a getter. */
  @Override
  @SuppressWarnings("unchecked") // both have the type of the property
  public Object deserialize(JsonParser in, DeserializationContext context, Object present) throws IOException {
    Object read = deserialize(in, context);
    if (read != null && isStorage(present, in.currentValue())
        && !conversion.toValue(read).equals(conversion.toValue(present))) {
      if (present instanceof Collection<?> items) {
        items.clear();
        ((Collection<Object>) items).addAll((Collection<?>) read);
      } else if (present instanceof Map<?, ?> map) {
        map.clear();
        ((Map<Object, Object>) map).putAll((Map<?, ?>) read);
      }
    }
    return read;
  }

  /** A getter may also give a copy, another property, or a view. The JDK's views are nested classes. */
  private static boolean isStorage(Object collection, Object bean) {
    Class<?> type = collection.getClass();
    return bean != null && RemoteTypes.isOfJdk(type) && type.getEnclosingClass() == null
        && ClassFields.of(bean.getClass()).stream()
            .anyMatch(field -> !field.isWritten() && !field.isMarked() && field.of(bean) == collection);
  }

  @Override
  public Object deserializeWithType(JsonParser in, DeserializationContext context, TypeDeserializer types)
      throws IOException {
    return deserialize(in, context);
  }

  /** For a property that is null or missing. */
  @Override
  public Object getNullValue(DeserializationContext context) {
    return type.isPrimitive() ? ClassUtil.defaultValue(type.getRawClass()) : conversion.toJava(NoneValue.NONE);
  }
}
