package io.holdfast.model;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.holdfast.value.DictValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A record with Jackson's annotations. It is written as they say. Versions up to 0.3 ignored them, so it is also read
 * from the plain form, the dict of all its components, which journals hold and released clients send.
 */
final class AnnotatedRecord implements Conversion {
  /** Set during a second attempt to read. Nested records then get only one, or the time would double at each level. */
  private static final ThreadLocal<Boolean> RETRYING = ThreadLocal.withInitial(() -> false);

  private final RecordShape plain;
  private final Conversion annotated;
  private final String name;
  private final Set<Value> plainNames;
  private final Set<Value> onlyPlain;
  private final Set<Value> onlyAnnotated = new HashSet<>();
  private final Map<Value, Type> entries = new HashMap<>();
  private final boolean isFreeForm;

  /** @throws IllegalArgumentException if the annotations contradict each other, or the two forms look alike */
  AnnotatedRecord(JavaType type, RecordShape plain) {
    this.plain = plain;
    name = type.getRawClass().getName();
    ObjectMapper mapper = RecordMapper.of(type);
    annotated = BeanConversion.ofRecord(type, mapper);
    plainNames = plain.names().stream().map(Value::of).collect(Collectors.toSet());
    onlyPlain = new HashSet<>(plainNames);
    BeanDescription written = mapper.getSerializationConfig().introspect(type);
    boolean isOneValue = written.findJsonValueAccessor() != null
        || written.getClassInfo().hasAnnotation(JsonSerialize.class);
    boolean unwraps = false;
    boolean swaps = false;
    for (BeanPropertyDefinition property : written.findProperties()) {
      AnnotatedMember member = property.getAccessor();
      Value key = Value.of(property.getName());
      if (member != null && !isOneValue) {
        unwraps |= member.hasAnnotation(JsonUnwrapped.class);
        swaps |= plainNames.contains(key) && !property.getName().equals(Names.snakeCase(property.getInternalName()));
        entries.put(key, BeanProperties.isOurs(member) && !RecordMapper.isLeftToJackson(member)
            ? member.getType() : Object.class);
      }
    }
    if (!isOneValue) {
      findNamesThatAreRead(type, mapper);
    }
    if (swaps && onlyPlain.isEmpty()) {
      throw new IllegalArgumentException("the annotations of the record " + name + " swap the names of its "
          + "components, so stored values would be misread; rename the components instead");
    }
    isFreeForm = isOneValue || unwraps || written.findAnyGetter() != null
        || written.getClassInfo().hasAnnotation(JsonTypeInfo.class);
  }

  private void findNamesThatAreRead(JavaType type, ObjectMapper mapper) {
    BeanDescription read = mapper.getDeserializationConfig().introspect(type);
    Set<String> stored = ClassFields.writtenBy(mapper, type);
    for (BeanPropertyDefinition property : read.findProperties()) {
      if (property.hasConstructorParameter() && stored.contains(property.getInternalName())
          && !read.getIgnoredPropertyNames().contains(property.getName())) {
        onlyPlain.remove(Value.of(property.getName()));
      }
      onlyAnnotated.add(Value.of(property.getName()));
      property.findAliases().forEach(alias -> onlyAnnotated.add(Value.of(alias.getSimpleName())));
    }
    onlyAnnotated.removeAll(plainNames);
    onlyAnnotated.forEach(key -> entries.putIfAbsent(key, Object.class));
  }

  /** The types of its entries by their names, {@code Object} for those with a form of their own; null if any goes. */
  Map<Value, Type> entries() {
    return isFreeForm ? null : entries;
  }

  @Override
  public String expects() {
    return isFreeForm ? "what the annotations of " + plain.name() + " describe"
        : "a dict with " + entries.keySet().stream().map(key -> JavaValues.toJava(key).toString()).sorted()
            .collect(Collectors.joining(", "));
  }

  @Override
  public Value toValue(Object object) {
    return annotated.toValue(object);
  }

  /** The tuple of all components, as dicts have stored it. It must not show what the annotations hide. */
  @Override
  public Value toKey(Object object) {
    Value key = plain.toKey(object);
    Object copy = orNull(annotated, annotated.toValue(object));
    if (copy == null ? !JacksonMarks.isOneValue(object.getClass()) : !key.equals(plain.toKey(copy))) {
      throw new UnsuitableValue("the annotations of " + name + " leave a part of it out; use a key without that part");
    }
    return key;
  }

  @Override
  public Object toJava(Value value) {
    if (value instanceof TupleValue tuple && tuple.items().size() == plainNames.size()) {
      return plain.toJava(value);
    } else if (!(value instanceof DictValue dict) || has(dict, onlyAnnotated) || !has(dict, plainNames)) {
      return annotated.toJava(value);
    }
    return RETRYING.get() ? plain.toJava(value) : inEitherForm((DictValue) value);
  }

  /** Reads a dict that has names of the plain form, and none that only the annotations give. */
  private Object inEitherForm(DictValue dict) {
    Object read = null;
    IllegalArgumentException unfit = null;
    try {
      read = annotated.toJava(dict);
      if (!has(dict, onlyPlain) && isWrittenAs(read, dict)) {
        return read;
      }
    } catch (IllegalArgumentException e) {
      unfit = e;
    }
    Object asPlain = retryAsPlain(dict);
    if (asPlain == null && unfit != null) {
      throw unfit;
    }
    // If the annotations would write just this, it is in their form, and their reader has changed it on purpose.
    return asPlain == null || unfit == null && !has(dict, onlyPlain) && isWrittenAs(asPlain, dict) ? read : asPlain;
  }

  private Object retryAsPlain(Value value) {
    RETRYING.set(true);
    try {
      return orNull(plain, value);
    } finally {
      RETRYING.remove();
    }
  }

  private boolean isWrittenAs(Object record, DictValue given) {
    return annotated.toValue(record) instanceof DictValue written && given.entries().entrySet().stream()
        .filter(entry -> plainNames.contains(entry.getKey()))
        .allMatch(entry -> entry.getValue().equals(written.entries().getOrDefault(entry.getKey(), Value.none())));
  }

  private static boolean has(DictValue dict, Set<Value> names) {
    return !Collections.disjoint(dict.entries().keySet(), names);
  }

  private static Object orNull(Conversion form, Value value) {
    try {
      return form.toJava(value);
    } catch (IllegalArgumentException otherForm) {
      return null;
    }
  }
}
