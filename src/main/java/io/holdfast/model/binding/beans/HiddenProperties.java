package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.PropertyMetadata;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.IgnorePropertiesUtil;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.RecordShape;
import io.holdfast.model.binding.ContainerUse;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.LazyEntities;
import io.holdfast.model.binding.OneWarning;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.ReusingConversion;
import io.holdfast.model.binding.SealedConversion;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.lang.reflect.RecordComponent;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Leaves out what an annotation on a bean's property hides inside that property, as in
 * {@code @JsonIgnoreProperties("pin") Owner owner}. A hidden getter is never called, because it often leads back to
 * the bean. States keep everything, and a hidden property that is stored is still read. Thread-safe.
 */
@ApiStatus.Internal
public final class HiddenProperties {
  private static final ThreadLocal<boolean[]> IS_STORING = ThreadLocal.withInitial(() -> new boolean[1]);
  /** The objects that this thread is writing with their hidden properties. */
  private static final ThreadLocal<Set<Object>> OPEN =
      ThreadLocal.withInitial(() -> Collections.newSetFromMap(new IdentityHashMap<>()));

  private final Set<String> ignored;
  private final Set<String> included; // null for all
  private final JavaType shownAs; // the supertype whose properties are written; null for the object's own class
  private final Class<?> filter; // its objects equal the values that a map leaves out; null for none
  private final BeanProperty property;
  private final Map<Class<?>, Function<Object, Value>> writers = new ConcurrentHashMap<>();
  private volatile boolean hasWarned;

  private HiddenProperties(AnnotatedMember member, JavaType type) {
    ignored = JsonIgnoreProperties.Value.from(member.getAnnotation(JsonIgnoreProperties.class))
        .findIgnoredForSerialization();
    included = JsonIncludeProperties.Value.from(member.getAnnotation(JsonIncludeProperties.class)).getIncluded();
    shownAs = shownAs(member, type);
    JsonInclude.Value include = JsonInclude.Value.from(member.getAnnotation(JsonInclude.class));
    filter = include.getContentInclusion() == JsonInclude.Include.CUSTOM ? include.getContentFilter() : null;
    property = new BeanProperty.Std(PropertyName.NO_NAME, type, null, member, PropertyMetadata.STD_OPTIONAL);
  }

  /** Returns null if the property hides nothing. */
  static HiddenProperties of(AnnotatedMember member, JavaType type) {
    HiddenProperties its = new HiddenProperties(member, type);
    return its.ignored.isEmpty() && its.included == null && its.shownAs == null && its.filter == null ? null : its;
  }

  private static JavaType shownAs(AnnotatedMember member, JavaType type) {
    SerializationConfig config = BeanConversion.MAPPER.getSerializationConfig();
    try {
      JavaType refined = config.getAnnotationIntrospector().refineSerializationType(config, member, type);
      JavaType shown = BeanProperties.innermost(refined);
      return refined == type || RemoteTypes.isOfJdk(shown.getRawClass()) ? null : shown;
    } catch (JsonMappingException unrelated) { // Jackson reports it when it writes the bean
      return null;
    }
  }

  // ---------------------------------------------------------------- states

  /** Returns the conversion as one that keeps hidden properties. */
  public static Conversion storing(Conversion conversion) {
    return new ReusingConversion(conversion) {
      @Override
      public Value toValue(Object object) {
        return whileStoring(() -> conversion.toValue(object));
      }

      @Override
      public Value toValueAfter(Value earlier, Object object) {
        return whileStoring(() -> conversion.toValueAfter(earlier, object));
      }
    };
  }

  public static Value whileStoring(Supplier<Value> writing) {
    boolean[] flag = IS_STORING.get();
    boolean outer = flag[0];
    flag[0] = true;
    try {
      return writing.get();
    } finally {
      flag[0] = outer;
    }
  }

  static boolean isStoring() {
    return IS_STORING.get()[0];
  }

  // ---------------------------------------------------------------- one property

  /** Returns the conversion of the property. */
  Conversion in(JavaType type, Conversions parts) {
    Conversion whole = parts.of(type);
    Conversion shown = shown(type, parts);
    return Conversion.of(whole.expects(), value -> {
      Object read = shown.toJava(value);
      if (ContainerUse.isConverting() && !ContainerUse.keepsHiddenParts() && hasHiddenPart(value, read, whole, shown)) {
        ContainerUse.foundHiddenPart();
      }
      return read;
    }, object -> isStoring() || ContainerUse.keepsHiddenParts() || RecordForm.current().hasHiddenProperties()
        ? preferablyWhole(object, whole, shown) : shown.toValue(object));
  }

  private static boolean hasHiddenPart(Value stored, Object read, Conversion whole, Conversion shown) {
    Value visible = RecordForm.ANNOTATED.attempt(() -> shown.toValue(read));
    return !stored.equals(visible)
        && hasMore(stored, visible, RecordForm.ANNOTATED.attempt(() -> preferablyWhole(read, whole, shown)));
  }

  /** An entry that even the whole form lacks is not hidden, but of another version of the class. */
  private static boolean hasMore(Value stored, Value visible, Value whole) {
    if (stored instanceof DictValue dict && visible instanceof DictValue few && whole instanceof DictValue all) {
      return dict.entries().entrySet().stream().anyMatch(each ->
          hasMore(each.getValue(), few.entries().get(each.getKey()), all.entries().get(each.getKey())));
    } else if (stored instanceof ListValue list && visible instanceof ListValue few && whole instanceof ListValue all) {
      return IntStream.range(0, Math.min(list.items().size(), few.items().size()))
          .anyMatch(i -> hasMore(list.items().get(i), few.items().get(i), all.items().get(i)));
    }
    return stored != Value.none() && (visible == null ? whole != null : stored.equals(whole) && !whole.equals(visible));
  }

  /** What is hidden may have no value. The check of the state then reports the loss. */
  private static Value preferablyWhole(Object object, Conversion whole, Conversion shown) {
    Set<Object> open = OPEN.get();
    if (!open.add(object)) {
      throw new IllegalArgumentException("it contains itself");
    }
    try {
      return whole.toValue(object);
    } catch (IllegalArgumentException noValue) {
      if (open.size() > 1) { // a second attempt at each level would take exponential time
        throw noValue;
      }
    } finally {
      open.remove(object);
    }
    return shown.toValue(object);
  }

  private Conversion shown(JavaType type, Conversions parts) {
    Conversion whole = parts.of(type);
    Conversion container = type.hasRawClass(byte[].class) ? null
        : parts.container(type, item -> item.hasRawClass(type.getRawClass()) && !item.hasGenericTypes() ? whole
            : shown(item, parts));
    Conversion reader = container != null ? container : whole;
    boolean isTagged = SealedConversion.isOne(type.getRawClass()) || SealedConversion.isOfKotlin(type);
    boolean needsDeclaredType = isTagged || type.isRecordType() && type.hasGenericTypes()
        || ObjectContents.isScalar(type.getRawClass());
    boolean isWatched = shownAs == null && parts.isBean(type);
    return Conversion.of(whole.expects(),
        value -> value == Value.none() ? whole.toJava(value) : reader.toJava(completed(value, type)), object -> {
          if (container != null) {
            return container.toValue(object instanceof Map<?, ?> map ? shownEntries(map) : object);
          } else if (needsDeclaredType || ReferenceHandler.behind(object) != null) {
            return without(whole.toValue(object), isTagged);
          }
          Object entity = LazyEntities.unwrap(object);
          Function<Object, Value> writer = writers.computeIfAbsent(entity.getClass(), this::writerOf);
          return isWatched && !LazyEntities.isProxy(entity.getClass())
              ? CopyWatch.written(entity, type.getRawClass(), writer) : writer.apply(entity);
        });
  }

  private Function<Object, Value> writerOf(Class<?> raw) {
    JavaType type = BeanConversion.MAPPER.constructType(raw);
    Conversions parts = new Conversions(Conversions.TypeUse.PLAIN_RESULT);
    if (type.isContainerType() && raw != byte[].class) {
      return shown(type, parts)::toValue;
    } else if (raw.isRecord() && !type.isTypeOrSubTypeOf(Value.class)
        && parts.record(type) instanceof RecordShape record) {
      int[] kept = IntStream.range(0, record.names().size()).filter(i -> !hides(record.names().get(i))).toArray();
      return object -> {
        warnIf(kept.length < record.names().size());
        ResultLimit limit = ResultLimit.current();
        Map<Value, Value> entries = new LinkedHashMap<>(limit.tableFor(kept.length));
        List<String> names = record.names();
        IntStream.of(kept).forEach(i -> entries.put(Value.of(names.get(i)),
            limit.count(record.value(object, i), ResultLimit.ENTRY)));
        return new DictValue(entries);
      };
    } else if (!type.isEnumImplType() && parts.orNull(() -> parts.of(type)) != null && parts.isBean(type)) {
      JavaType written = shownAs == null || LazyEntities.isProxy(raw) || BeanReading.choosesItsClass(type) ? type
          : shownAs;
      boolean hidesSome = hidesSomeOf(type, written);
      Function<Object, Value> writer = object -> {
        warnIf(hidesSome);
        return BeanConversion.writeAt(property, written, object);
      };
      return ObjectIds.occurIn(raw) ? object -> ObjectIds.write(object, any -> writer.apply(object)) : writer;
    }
    return object -> without(JavaValues.toValue(object), false);
  }

  /** An annotation often names properties that only some objects have, such as those of Hibernate's proxies. */
  private boolean hidesSomeOf(JavaType type, JavaType written) {
    List<String> all = namesOf(type);
    return all.stream().anyMatch(name -> IgnorePropertiesUtil.shouldIgnore(name, ignored, included))
        || !namesOf(written).containsAll(all);
  }

  private static List<String> namesOf(JavaType bean) {
    return WrittenProperty.allOf(BeanConversion.MAPPER.getSerializationConfig().introspect(bean)).stream()
        .map(WrittenProperty::name).toList();
  }

  /** The receiver of a result keeps nothing that the sender could miss, and a state has a check of its own. */
  private void warnIf(boolean hasLeftOut) {
    if (hasLeftOut && !hasWarned && !RecordForm.isTrial() && !isStoring() && !ResultLimit.isConverting()) {
      hasWarned = true;
      AnnotatedMember member = property.getMember();
      OneWarning.log(HiddenProperties.class, "An annotation on " + member.getDeclaringClass().getName() + "."
          + member.getName() + " hides a part of its value, so that part is neither sent nor stored. If you need it, "
          + "remove the annotation.");
    }
  }

  private Map<?, ?> shownEntries(Map<?, ?> map) {
    Object unwanted = filter == null ? new Object() : ClassUtil.createInstance(filter, true);
    ResultLimit limit = ResultLimit.current();
    Map<Object, Object> shown = new LinkedHashMap<>(limit.tableFor(map.size()));
    map.forEach((key, item) -> {
      limit.add(2 * ResultLimit.ENTRY); // a view makes its keys and items, too
      if (!IgnorePropertiesUtil.shouldIgnore(key, ignored, included) && !unwanted.equals(item)) {
        shown.put(key, item);
      }
    });
    warnIf(shown.size() < map.size());
    return shown;
  }

  private Value without(Value value, boolean isTagged) {
    if (!(value instanceof DictValue dict)) {
      return value;
    }
    Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
    warnIf(entries.keySet().removeIf(name -> hides(name) && !(isTagged && name.equals(SealedConversion.TYPE))));
    entries.computeIfPresent(DataObjectConversion.WHOLE, (name, json) -> without(json, false));
    return new DictValue(entries);
  }

  private boolean hides(Value name) {
    return name instanceof StringValue text && hides(text.value());
  }

  private boolean hides(String name) {
    Predicate<String> isMeant = listed -> listed.equals(name) || Names.snakeCase(listed).equals(name);
    return ignored.stream().anyMatch(isMeant) || included != null && included.stream().noneMatch(isMeant);
  }

  /** A record would refuse a dict that lacks one of its primitive components. */
  private Value completed(Value value, JavaType type) {
    if (!(value instanceof DictValue dict)) {
      return value;
    }
    Class<?> raw = type.getRawClass();
    Class<?> record = !SealedConversion.isOne(raw) ? raw : SealedConversion.recordsOf(raw)
        .filter(each -> SealedConversion.tagOf(each).equals(dict.entries().get(SealedConversion.TYPE)))
        .findAny().orElse(raw);
    if (!record.isRecord() || JacksonMarks.areOn(record)) {
      return value;
    }
    Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
    for (RecordComponent component : record.getRecordComponents()) {
      String name = Names.snakeCase(component.getName());
      if (component.getType().isPrimitive() && hides(name)) {
        entries.putIfAbsent(Value.of(name), JavaValues.toValue(ClassUtil.defaultValue(component.getType())));
      }
    }
    return new DictValue(entries);
  }
}
