package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.ContainerUse;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.ScalarConversions;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A data object of Vert.x: a class with {@code toJson()}, and a constructor or {@code fromJson} that takes the result.
 *
 * <p>Stored values and other clients have such a class under the names of its getters, so those entries always stay.
 * If they miss a field, the value is the JSON of the object, or has it as a further entry where the two disagree.
 */
@ApiStatus.Internal
public final class DataObjectConversion implements Conversion {
  static final Value WHOLE = Value.of("_json");
  private static final Conversion JSON = ScalarConversions.of(JsonObject.class);

  /**
   * What the class can do as a bean.
   *
   * @param writer null if it is no bean
   * @param reader null if no property can be read back
   */
  private record AsBean(BeanConversion writer, BeanConversion reader, Set<Value> written, Set<Value> read,
      boolean isWhole) {
  }

  private final JavaType type;
  private final Method toJson;
  private final Executable fromJson;
  private volatile AsBean asBean; // found on first use, because the class may contain itself

  public DataObjectConversion(JavaType type) {
    this.type = type;
    toJson = toJsonOf(type.getRawClass());
    fromJson = fromJsonOf(type.getRawClass());
  }

  public static boolean isOne(Class<?> type) {
    try {
      return !Modifier.isAbstract(type.getModifiers()) && !type.isRecord() && toJsonOf(type) != null
          && fromJsonOf(type) != null && !JacksonMarks.areInOrAbove(type);
    } catch (LinkageError namesMissingClass) {
      return false;
    }
  }

  private static Method toJsonOf(Class<?> type) {
    return Stream.of(type.getMethods()).filter(each -> each.getName().equals("toJson") && each.getParameterCount() == 0
        && each.getReturnType() == JsonObject.class && each.trySetAccessible()).findAny().orElse(null);
  }

  private static Executable fromJsonOf(Class<?> type) {
    return Stream.<Executable>concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getMethods())
            .filter(each -> each.getName().equals("fromJson") && Modifier.isStatic(each.getModifiers())
                && each.getReturnType() == type))
        .filter(each -> List.of(each.getParameterTypes()).equals(List.of(JsonObject.class)) && each.trySetAccessible())
        .findFirst().orElse(null);
  }

  private AsBean asBean() {
    if (asBean == null) {
      BeanConversion writer = bean(Conversions.TypeUse.PLAIN_RESULT);
      BeanConversion reader = writer == null ? null : bean(Conversions.TypeUse.ANY);
      Set<Value> written = reader == null ? Set.of() : valuesOf(ClassFields.writtenBy(BeanConversion.MAPPER, type));
      Set<Value> read = reader == null ? Set.of() : valuesOf(BeanReading.namesThatAreRead(type));
      boolean isRead = !Collections.disjoint(written, read);
      asBean = new AsBean(writer, isRead ? reader : null, written, read,
          isRead && !mistakesConstructor() && BeanReading.unrestoredFields(type.getRawClass()).isEmpty());
    }
    return asBean;
  }

  /** If one of several properties is a JsonObject, a bean's reader takes the JSON constructor for one that sets it. */
  private boolean mistakesConstructor() {
    BeanConstructor chosen = BeanReading.constructorOf(type.getRawClass());
    return chosen != null && chosen.constructor().equals(fromJson) && ClassFields.of(type.getRawClass()).size() > 1;
  }

  private static Set<Value> valuesOf(Set<String> names) {
    return names.stream().map(Value::of).collect(Collectors.toSet());
  }

  private BeanConversion bean(Conversions.TypeUse use) {
    Conversions parts = new Conversions(use, each -> use == Conversions.TypeUse.ANY && RemoteTypes.isRemote(each));
    return BeanConversion.isOfVertx(type.getRawClass()) ? null
        : (BeanConversion) parts.orNull(() -> BeanConversion.of(type, parts, use == Conversions.TypeUse.ANY));
  }

  public boolean hasGetters() {
    return asBean().writer != null;
  }

  public boolean needsJson() {
    return !asBean().isWhole;
  }

  @Override
  public String expects() {
    return "a dict with the properties of " + type.getRawClass().getSimpleName();
  }

  @Override
  public Value toValue(Object object) {
    return object == null ? Value.none() : CopyWatch.written(object, type.getRawClass(), this::write);
  }

  private Value write(Object object) {
    AsBean bean = asBean();
    Value properties = bean.writer == null ? DictValue.of() : bean.writer.toValue(object);
    if (bean.isWhole || !(properties instanceof DictValue shown)
        || bean.reader != null && RecordForm.current().hasOnlyGetters() != ContainerUse.expectsOtherForm(object)) {
      return properties;
    }
    DictValue json;
    try {
      json = (DictValue) valueOf(Objects.requireNonNull(toJson.invoke(object), "it returned null"));
    } catch (ReflectiveOperationException | RuntimeException e) {
      if (bean.writer == null || !HiddenProperties.isStoring()) { // a state has a check of its own, and must open
        throw failed("toJson()", e, "Correct it, or give each field a getter and a setter");
      }
      return shown;
    }
    if (json.entries().entrySet().containsAll(shown.entries().entrySet()) && !json.entries().containsKey(WHOLE)
        && (!isOfGetters(json) || bean.read.containsAll(json.entries().keySet()))) {
      return json;
    }
    Map<Value, Value> both = new LinkedHashMap<>(shown.entries());
    both.put(WHOLE, json);
    return new DictValue(both);
  }

  /** Takes the parts as the getters of a JsonObject give them: an enum has its exact name there. */
  private static Value valueOf(Object json) {
    ResultLimit limit = ResultLimit.current();
    if (json instanceof JsonObject object) {
      limit.add(ResultLimit.TABLE);
      Map<Value, Value> entries = new LinkedHashMap<>();
      object.forEach(each -> entries.put(Value.of(each.getKey()),
          limit.count(valueOf(each.getValue()), ResultLimit.ENTRY)));
      return new DictValue(entries);
    }
    return json instanceof JsonArray array
        ? new ListValue(array.stream().map(each -> limit.count(valueOf(each), ResultLimit.ITEM)).toList())
        : JavaValues.toValue(json);
  }

  private boolean isOfGetters(DictValue dict) {
    return asBean().reader != null && asBean().written.containsAll(dict.entries().keySet());
  }

  @Override
  public Object toJava(Value value) {
    Object read = read(value);
    if (needsJson() && asBean().reader != null && read != null && value instanceof DictValue dict
        && isOfGetters(dict) != RecordForm.current().hasOnlyGetters()) {
      ContainerUse.readInOtherForm(read);
    }
    return read;
  }

  private Object read(Value value) {
    AsBean bean = asBean();
    if (bean.reader != null && (bean.isWhole || !(value instanceof DictValue given) || isOfGetters(given))) {
      try {
        return bean.reader.toJava(value);
      } catch (IllegalArgumentException unfit) {
        if (!mistakesConstructor()) {
          throw unfit;
        }
      }
    }
    if (!(value instanceof DictValue dict)) {
      throw Conversion.not(value);
    }
    try {
      Object json = JSON.toJava(dict.entries().getOrDefault(WHOLE, dict));
      Object made = fromJson instanceof Method factory ? factory.invoke(null, json)
          : ((Constructor<?>) fromJson).newInstance(json);
      return bean.reader == null ? made : withProperties(made, dict);
    } catch (ReflectiveOperationException | IllegalArgumentException e) {
      Object partial = bean.reader == null || Collections.disjoint(bean.read, dict.entries().keySet()) ? null
          : bean.reader.toJava(dict);
      if (partial == null || lacksJson(partial, dict)) {
        throw failed("reading the JSON", e, "Its constructor must take what toJson() returns");
      }
      return partial;
    }
  }

  /**
   * Returns true if an object that was read by its properties lacks a part of the JSON. Beside the entries of the
   * getters, a key that the class does not write is one of another version.
   */
  private boolean lacksJson(Object partial, DictValue dict) {
    Map<Value, Value> own;
    try {
      own = ((DictValue) valueOf(Objects.requireNonNull(toJson.invoke(partial)))).entries();
    } catch (ReflectiveOperationException | RuntimeException incomplete) {
      return true;
    }
    DictValue json = dict.entries().get(WHOLE) instanceof DictValue whole ? whole : dict;
    return json.entries().entrySet().stream()
        .filter(each -> !asBean().written.contains(each.getKey()) && (json != dict || own.containsKey(each.getKey())))
        .anyMatch(each -> !each.getValue().equals(own.getOrDefault(each.getKey(), Value.none())));
  }

  /** A client that knows only the getters' names may have written or changed the value. */
  private Object withProperties(Object made, DictValue dict) {
    Map<Value, Value> missed = new LinkedHashMap<>(dict.entries());
    missed.keySet().retainAll(asBean().read);
    missed.entrySet().removeAll(((DictValue) asBean().writer.toValue(made)).entries().entrySet());
    return missed.isEmpty() ? made : asBean().reader.update(made, new DictValue(missed));
  }

  private IllegalArgumentException failed(String step, Exception failure, String advice) {
    Throwable cause = failure instanceof InvocationTargetException ? failure.getCause() : failure;
    return new IllegalArgumentException(step + " of " + type.getRawClass().getName() + " failed: " + cause + ". "
        + advice, cause);
  }
}
