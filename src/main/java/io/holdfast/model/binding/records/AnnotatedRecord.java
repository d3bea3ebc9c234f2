package io.holdfast.model.binding.records;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.PlainForm;
import io.holdfast.model.RecordShape;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.ContainerUse;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.OneWarning;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.ThreadScope;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A record with Jackson's annotations. It is written in the current {@link RecordForm}, and read from any form that the
 * value shows. Versions up to 0.3 ignored the annotations, and wrote the plain form: the dict of all components.
 */
@ApiStatus.Internal
public final class AnnotatedRecord implements Conversion {
  /** Set during a second attempt to read. Nested records then get only one, or the time would double at each level. */
  private static final ThreadLocal<Boolean> RETRYING = ThreadLocal.withInitial(() -> false);
  private static final ThreadLocal<long[]> USES = ThreadLocal.withInitial(() -> new long[1]);

  private final RecordShape plain;
  private final Conversion annotated;
  private final String name;
  private final boolean isMarkedPlain;
  private final Set<Value> plainNames;
  private final Set<Value> onlyPlain;
  private final Set<Value> onlyAnnotated = new HashSet<>();
  private final Set<Value> entries = new HashSet<>();
  private final List<Integer> hidden = new ArrayList<>(); // the components that the annotations leave out
  private boolean isFreeForm;
  private String refusal; // why the annotations cannot be followed; null if they can
  private volatile boolean mayWarnOfForms;

  public AnnotatedRecord(JavaType type, RecordShape plain) {
    this.plain = plain;
    name = type.getRawClass().getName();
    isMarkedPlain = MarkedRecord.isMarked(type.getRawClass());
    ObjectMapper mapper = RecordMapper.of(type);
    annotated = BeanConversion.ofRecord(type, mapper);
    plainNames = plain.names().stream().map(Value::of).collect(Collectors.toSet());
    onlyPlain = new HashSet<>(plainNames);
    try {
      readAnnotations(type, mapper);
    } catch (IllegalArgumentException | IllegalStateException contradictory) {
      refusal = contradictory.getMessage() + ". To store it without its annotations, mark it @PlainForm";
      entries.clear();
      if (!isMarkedPlain) {
        warn("The annotations of " + name + " are ignored, and a state that has it is refused: " + refusal);
      }
    }
  }

  private void readAnnotations(JavaType type, ObjectMapper mapper) {
    BeanDescription written = mapper.getSerializationConfig().introspect(type);
    boolean isOneValue = written.findJsonValueAccessor() != null
        || written.getClassInfo().hasAnnotation(JsonSerialize.class);
    boolean swaps = false;
    for (BeanPropertyDefinition property : written.findProperties()) {
      AnnotatedMember member = property.getAccessor();
      Value key = Value.of(property.getName());
      if (member != null && !isOneValue) {
        mayWarnOfForms |= member.hasAnnotation(JsonDeserialize.class)
            && !type.getRawClass().isAnnotationPresent(PlainForm.class);
        swaps |= plainNames.contains(key) && !property.getName().equals(Names.snakeCase(property.getInternalName()));
        entries.add(key);
      }
    }
    if (!isOneValue) {
      findNamesThatAreRead(type, mapper);
    }
    if (swaps && onlyPlain.isEmpty()) {
      throw new IllegalArgumentException("the annotations of the record " + name + " swap the names of its "
          + "components, so stored values would be misread; rename the components instead");
    }
    isFreeForm = isFreeForm(written);
  }

  /** Whether the annotations may write other entries than the properties. */
  public static boolean isFreeForm(BeanDescription written) {
    return written.findJsonValueAccessor() != null || written.findAnyGetter() != null
        || Stream.of(JsonSerialize.class, JsonTypeInfo.class).anyMatch(written.getClassInfo()::hasAnnotation)
        || written.findProperties().stream().map(BeanPropertyDefinition::getAccessor)
            .anyMatch(member -> member != null && member.hasAnnotation(JsonUnwrapped.class));
  }

  private void findNamesThatAreRead(JavaType type, ObjectMapper mapper) {
    BeanDescription read = mapper.getDeserializationConfig().introspect(type);
    Set<String> stored = ClassFields.writtenBy(mapper, type);
    RecordComponent[] components = type.getRawClass().getRecordComponents();
    IntStream.range(0, components.length).filter(i -> !stored.contains(components[i].getName())).forEach(hidden::add);
    for (BeanPropertyDefinition property : read.findProperties()) {
      if (property.hasConstructorParameter() && stored.contains(property.getInternalName())
          && !read.getIgnoredPropertyNames().contains(property.getName())) {
        onlyPlain.remove(Value.of(property.getName()));
      }
      onlyAnnotated.add(Value.of(property.getName()));
      property.findAliases().forEach(alias -> onlyAnnotated.add(Value.of(alias.getSimpleName())));
    }
    onlyAnnotated.removeAll(plainNames);
    entries.addAll(onlyAnnotated);
  }

  /** Returns why the annotations cannot be followed, or null. Such a record is always stored plain. */
  public String refusal() {
    return refusal;
  }

  /** Throws an {@link IllegalArgumentException} if the annotations apply, and cannot be followed. */
  public void requireUsable() {
    if (refusal != null && !isMarkedPlain) {
      throw new IllegalArgumentException(refusal);
    }
  }

  /** Counts the annotated records that this thread has converted. No type shows those in an {@code Object}. */
  static long usesByThread() {
    return USES.get()[0];
  }

  private RecordForm form() {
    USES.get()[0]++;
    RecordForm form = RecordForm.current();
    if (refusal != null && form == RecordForm.ANNOTATED_ONLY) {
      throw new IllegalArgumentException(refusal);
    }
    return refusal == null ? form : RecordForm.PLAIN;
  }

  @Override
  public String expects() {
    if (refusal != null || RecordForm.current() == RecordForm.PLAIN) {
      return plain.expects();
    }
    return isFreeForm ? "what the annotations of " + plain.name() + " describe"
        : "a dict with " + entries.stream().map(key -> JavaValues.toJava(key).toString()).sorted()
            .collect(Collectors.joining(", "));
  }

  @Override
  public Value toValue(Object object) {
    RecordForm form = form();
    if (form == RecordForm.PLAIN || object == null) {
      return plain.toValue(object);
    } else if (ContainerUse.isConverting()) {
      return ContainerUse.write(this, object);
    } else if (form != RecordForm.WITH_HIDDEN) {
      return annotated.toValue(object);
    }
    Value value = form.attempt(() -> annotated.toValue(object));
    if (value == null) { // only this record becomes plain: the converters of others would misread their plain form
      return RecordForm.PLAIN.apply(() -> plain.toValue(object));
    } else if (!hidden.isEmpty() && value instanceof DictValue dict) {
      Map<Value, Value> all = new LinkedHashMap<>(dict.entries());
      hidden.forEach(index -> all.computeIfAbsent(Value.of(plain.names().get(index)),
          key -> form.attempt(() -> plain.value(object, index)))); // skips a component that cannot be converted
      value = new DictValue(all);
    }
    Value whole = RecordForm.PLAIN.attempt(() -> plain.toValue(object));
    return whole != null && !form.restores(this, value, whole) && form.restores(this, whole, whole) ? whole : value;
  }

  static void warn(String text) {
    OneWarning.log(AnnotatedRecord.class, text);
  }

  /** The tuple of all components, as dicts have stored it. It must not show what the annotations hide. */
  @Override
  public Value toKey(Object object) {
    Value key = plain.toKey(object);
    if (form() != RecordForm.PLAIN && !ContainerUse.keepsHiddenParts() && showsHiddenPart(object, key)) {
      throw new UnsuitableValue("the annotations of " + name + " leave a part of it out; use a key without that part");
    }
    return key;
  }

  private boolean showsHiddenPart(Object record, Value key) {
    Object copy = orNull(annotated, annotated.toValue(record));
    return copy == null ? !JacksonMarks.isOneValue(record.getClass())
        : !key.equals(RecordForm.PLAIN.attempt(() -> plain.toKey(copy)));
  }

  @Override
  public Object toJava(Value value) {
    RecordForm form = form();
    if (refusal == null && ContainerUse.isConverting()) {
      return ContainerUse.read(this, value, mayBePlain(value));
    } else if (refusal != null || value instanceof TupleValue tuple && tuple.items().size() == plainNames.size()) {
      return plain.toJava(value);
    } else if (form == RecordForm.PLAIN) {
      return preferablyPlain(value);
    } else if (!mayBePlain(value)) {
      Object read = annotated.toJava(value);
      return form == RecordForm.WITH_HIDDEN && value instanceof DictValue dict ? withHidden(read, dict) : read;
    }
    return RETRYING.get() ? plain.toJava(value) : inEitherForm((DictValue) value);
  }

  boolean mayBePlain(Value value) {
    return value instanceof DictValue dict && !has(dict, onlyAnnotated)
        && (has(dict, plainNames) || plainNames.isEmpty());
  }

  /** Returns true if the dict is plain, although the annotations would take this further entry for one of theirs. */
  public boolean isPlainBeside(Value key, DictValue dict) {
    return onlyAnnotated.contains(key) && dict.entries().keySet().containsAll(plainNames);
  }

  private Object withHidden(Object record, DictValue stored) {
    Map<Integer, Value> parts = new HashMap<>();
    for (int index : hidden) {
      Value key = Value.of(plain.names().get(index));
      if (stored.entries().containsKey(key) && onlyPlain.contains(key)) {
        parts.put(index, stored.entries().get(key));
      }
    }
    return parts.isEmpty() ? record : plain.with(record, parts);
  }

  /** Reads the plain form, unless the value shows that it is in the annotated form. */
  private Object preferablyPlain(Value value) {
    boolean looksAnnotated = value instanceof DictValue dict && !dict.entries().keySet().containsAll(plainNames)
        && (has(dict, onlyAnnotated) || isFreeForm && !has(dict, onlyPlain)
            && !plainNames.containsAll(dict.entries().keySet()));
    if (!looksAnnotated && RETRYING.get()) {
      return plain.toJava(value);
    }
    Object read = looksAnnotated ? null : retryAsPlain(value);
    read = read != null ? read : RecordForm.ANNOTATED.attempt(() -> annotated.toJava(value));
    return read != null ? read : asRetry(() -> plain.toJava(value));
  }

  /** Reads a dict that has names of the plain form, and none that only the annotations give. */
  private Object inEitherForm(DictValue dict) {
    Object read = null;
    RuntimeException unfit = null;
    try {
      read = annotated.toJava(dict);
      if (!has(dict, onlyPlain) && isWrittenAs(read, dict)) {
        warnIfAmbiguous(read, dict);
        return read;
      }
    } catch (RuntimeException e) { // a user's deserializer may throw anything at the plain form
      unfit = e;
    }
    Object asPlain = retryAsPlain(dict);
    if (asPlain == null && unfit != null) {
      throw unfit;
    }
    // If the annotations would write just this, it is in their form, and their reader has changed it on purpose.
    return asPlain == null || unfit == null && !has(dict, onlyPlain) && isWrittenAs(asPlain, dict) ? read : asPlain;
  }

  private void warnIfAmbiguous(Object read, DictValue dict) {
    if (mayWarnOfForms && RecordForm.current() != RecordForm.ANNOTATED_ONLY
        && !ValueParts.isSame(dict, RecordForm.PLAIN.attempt(() -> plain.toValue(read)))
        && RecordForm.PLAIN.restores(plain, dict, dict)) {
      mayWarnOfForms = false;
      warn("A value of " + name + " does not show whether its converters have written it, so it is read with them. If "
          + "such values were stored without them, mark the record @PlainForm. Otherwise mark it @PlainForm(false).");
    }
  }

  private Object retryAsPlain(Value value) {
    return asRetry(() -> orNull(plain, value));
  }

  private static Object asRetry(Supplier<Object> reading) {
    return ThreadScope.with(RETRYING, true, reading);
  }

  private boolean isWrittenAs(Object record, DictValue given) {
    Value value = RecordForm.ANNOTATED.attempt(() -> annotated.toValue(record));
    return value instanceof DictValue written && given.entries().entrySet().stream()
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
