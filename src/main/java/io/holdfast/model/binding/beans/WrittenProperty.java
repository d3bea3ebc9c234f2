package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.lang.reflect.Field;
import java.util.List;

/**
 * A property that Jackson writes, with the field that holds it.
 *
 * @param javaName its name before annotations rename it
 * @param field null if the getter computes the property, or if no name tells which field it reads
 */
record WrittenProperty(String name, String javaName, Class<?> type, Field field) {
  static List<WrittenProperty> allOf(BeanDescription written) {
    return written.findProperties().stream().filter(BeanPropertyDefinition::couldSerialize)
        .map(each -> new WrittenProperty(each.getName(), each.getInternalName(), each.getAccessor().getRawType(),
            each.hasField() ? each.getField().getAnnotated() : fieldBehind(each, written))).toList();
  }

  /** Jackson calls the getters of {@code isPaid} and {@code eTag} "paid" and "etag", and so misses their fields. */
  private static Field fieldBehind(BeanPropertyDefinition property, BeanDescription written) {
    AnnotatedMember getter = property.getAccessor();
    for (AnnotatedField field : written.getClassInfo().fields()) {
      if (!field.isTransient() && field.getRawType() == getter.getRawType()
          && (field.getName().equals(getter.getName())
              || field.getName().equalsIgnoreCase(property.getInternalName()))) {
        return field.getAnnotated();
      }
    }
    return null;
  }

  boolean mayShow(Field other) {
    return field == null ? type.isAssignableFrom(other.getType()) : field.equals(other);
  }

  boolean isCalled(String parameter) {
    return parameter.equals(javaName) || field != null && parameter.equals(field.getName());
  }
}
