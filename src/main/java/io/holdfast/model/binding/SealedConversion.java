package io.holdfast.model.binding;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.Names;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.model.binding.beans.BeanReading;
import io.holdfast.model.binding.beans.KotlinClasses;
import io.holdfast.model.binding.records.AnnotatedRecord;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A sealed interface whose classes are records: the record's dict with one more entry, {@code type}, the record's name
 * in snake case. The classes and objects of Kotlin's sealed types have the same form.
 */
@ApiStatus.Internal
public final class SealedConversion implements Conversion {
  public static final StringValue TYPE = new StringValue("type");

  private final Map<StringValue, Conversion> byName = new LinkedHashMap<>();
  private final Map<Class<?>, StringValue> names = new LinkedHashMap<>();

  SealedConversion(JavaType type, Conversions parts) {
    add(type, type.getRawClass(), parts);
  }

  /** Whether it permits records only. An interface with {@code @JsonTypeInfo} is left to Jackson. */
  public static boolean isOne(Class<?> type) {
    return type.isSealed() && !type.isAnnotationPresent(JsonTypeInfo.class)
        && Arrays.stream(type.getPermittedSubclasses()).allMatch(each -> each.isRecord() || isOne(each));
  }

  /** Returns true for a sealed class or interface of Kotlin, unless annotations decide its form. */
  public static boolean isOfKotlin(JavaType type) {
    return type.getRawClass().isSealed() && KotlinClasses.isOne(type.getRawClass())
        && !BeanReading.choosesItsClass(type) && !type.getRawClass().isAnnotationPresent(JsonDeserialize.class);
  }

  public static StringValue tagOf(Class<?> record) {
    return new StringValue(Names.snakeCase(record.getSimpleName()));
  }

  public static Stream<Class<?>> recordsOf(Class<?> sealed) {
    return sealed.isRecord() ? Stream.of(sealed)
        : Arrays.stream(sealed.getPermittedSubclasses()).flatMap(SealedConversion::recordsOf);
  }

  private void add(JavaType type, Class<?> sealed, Conversions parts) {
    for (Class<?> permitted : sealed.getPermittedSubclasses()) {
      if (permitted.isSealed() && !permitted.isEnum()) {
        add(type, permitted, parts);
        continue;
      }
      StringValue name = tagOf(permitted);
      JavaType member = TypeFactory.defaultInstance().constructSpecializedType(type, permitted);
      Conversion record = permitted.isRecord() ? parts.record(member) : bean(type, member, parts);
      if (permitted.isRecord() && Arrays.stream(permitted.getRecordComponents()).map(RecordComponent::getName)
          .map(Names::snakeCase).anyMatch(TYPE.value()::equals)
          || byName.put(name, record) != null && !names.containsKey(permitted)) {
        throw new IllegalArgumentException("the records of " + type.getRawClass().getName() + " are told apart by an "
            + "entry 'type' with their names: rename " + permitted.getSimpleName() + ", or its component 'type'");
      }
      names.put(permitted, name);
    }
  }

  private static Conversion bean(JavaType sealed, JavaType member, Conversions parts) {
    BeanDescription written = BeanConversion.MAPPER.getSerializationConfig().introspect(member);
    String flaw = null;
    if (member.isEnumType() || member.isContainerType() || AnnotatedRecord.isFreeForm(written)
        || written.getClassInfo().hasAnnotation(JsonFormat.class)) {
      flaw = "is not written as a dict of its properties; wrap it in a data class";
    } else if (!member.isFinal()) {
      flaw = "may have subclasses; make it final or sealed";
    } else if (written.findProperties().stream().anyMatch(each -> each.getName().equals(TYPE.value()))) {
      flaw = "has a property of that name; rename the property";
    }
    if (flaw != null) {
      throw new IllegalArgumentException("the classes of " + sealed.getRawClass().getName() + " are told apart by an "
          + "entry 'type', but " + member.getRawClass().getSimpleName() + " " + flaw + ", or add @JsonTypeInfo");
    }
    return parts.of(member);
  }

  @Override
  public String expects() {
    return "a dict whose type is one of "
        + byName.keySet().stream().map(StringValue::value).collect(Collectors.joining(", "));
  }

  @Override
  public Object toJava(Value value) {
    boolean key = value instanceof TupleValue tuple && tuple.items().size() == 2;
    Value name = key ? ((TupleValue) value).items().get(0) : value instanceof DictValue dict ? dict.entries().get(TYPE)
        : null;
    Conversion record = name instanceof StringValue ? byName.get(name) : null;
    if (record == null) {
      throw Conversion.not(value);
    }
    if (!key && record instanceof AnnotatedRecord annotated && annotated.isPlainBeside(TYPE, (DictValue) value)) {
      return RecordForm.PLAIN.apply(() -> record.toJava(value));
    }
    return record.toJava(key ? ((TupleValue) value).items().get(1) : value);
  }

  /** The record's name, and its key. */
  @Override
  public Value toKey(Object object) {
    StringValue name = names.get(object.getClass());
    return Value.tuple(name, byName.get(name).toKey(object));
  }

  @Override
  public Value toValue(Object object) {
    if (object == null) {
      return Value.none();
    }
    StringValue name = names.get(object.getClass());
    Map<Value, Value> entries = new LinkedHashMap<>();
    entries.put(TYPE, name);
    if (!(byName.get(name).toValue(object) instanceof DictValue record) || record.entries().containsKey(TYPE)) {
      if (object instanceof Record && RecordForm.current() != RecordForm.ANNOTATED_ONLY) {
        return RecordForm.PLAIN.apply(() -> toValue(object));
      }
      throw new IllegalArgumentException("the annotations of " + object.getClass().getName() + " leave no room for "
          + "the entry 'type' of its sealed interface; remove them, or mark the interface @JsonTypeInfo");
    }
    ResultLimit.current().add(ResultLimit.TABLE + (long) ResultLimit.ENTRY * record.entries().size());
    entries.putAll(record.entries());
    return new DictValue(entries);
  }
}
