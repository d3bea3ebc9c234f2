package io.holdfast.model.call;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonGetter;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.MethodForm;
import io.holdfast.system.BareConstructors;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The fields that a class of exceptions adds to {@link Throwable}. The object's side sends the plain data that public
 * fields and their getters show, and a proxy makes a copy with it. Immutable.
 */
@ApiStatus.Internal
public final class ExceptionFields {
  private static final String MESSAGE = "Message";
  /** The JDK's fields are closed. These getters give the arguments of a public constructor, in their order. */
  private static final Map<String, List<String>> OF_JDK = Map.of(
      "java.lang.Throwable", List.of(MESSAGE),
      "java.sql.SQLException", List.of(MESSAGE, "SqlState", "ErrorCode"),
      "java.text.ParseException", List.of(MESSAGE, "ErrorOffset"),
      "java.time.format.DateTimeParseException", List.of(MESSAGE, "ParsedString", "ErrorIndex"),
      "java.util.MissingResourceException", List.of(MESSAGE, "ClassName", "Key"),
      "java.util.regex.PatternSyntaxException", List.of("Description", "Pattern", "Index"),
      "java.net.URISyntaxException", List.of("Input", "Reason", "Index"),
      "java.nio.file.InvalidPathException", List.of("Input", "Reason", "Index"),
      "java.nio.file.FileSystemException", List.of("File", "OtherFile", "Reason"));
  /** The getters of libraries that are not named after their fields. */
  private static final Map<String, String> ODD_GETTERS = Map.of(
      "org.springframework.web.ErrorResponseException.status", "StatusCode",
      "org.springframework.web.ErrorResponseException.messageDetailCode", "DetailMessageCode",
      "org.springframework.web.ErrorResponseException.messageDetailArguments", "DetailMessageArguments");
  private static final Set<Class<?>> HARMLESS = Set.of(JsonProperty.class, JsonGetter.class, JsonAlias.class,
      JsonIgnore.class, JsonInclude.class, JsonFormat.class, JsonDeserialize.class);
  private static final ClassValue<ExceptionFields> OF_CLASS = new PerClass<>(ExceptionFields::new);

  private final Class<?> type;
  private final Class<?> base;
  private final Map<String, Field> fields = new LinkedHashMap<>();
  private final Map<Field, Method> shownBy = new HashMap<>();
  private final Map<String, Method> getters = new LinkedHashMap<>();
  private final List<String> unreachable = new ArrayList<>();
  private final List<Field> withheld = new ArrayList<>();
  private volatile Constructor<?> bare; // made on first use, because that generates a class

  private ExceptionFields(Class<?> type) {
    this.type = type;
    List<Field> declared = new ArrayList<>();
    Class<?> owner = type;
    for (; !OF_JDK.containsKey(owner.getName()); owner = owner.getSuperclass()) {
      declared.addAll(List.of(owner.getDeclaredFields()));
    }
    base = owner;
    OF_JDK.get(base.getName()).stream().filter(name -> !name.equals(MESSAGE))
        .forEach(name -> getters.put(Names.snakeCase(name), gettersOf(base, name).findFirst().orElseThrow()));
    boolean hasOtherGetter = hasGetterWithoutField(declared);
    for (Field each : declared) {
      String name = Names.snakeCase(each.getName());
      Method getter = getterOf(each);
      if (Modifier.isStatic(each.getModifiers()) || each.isSynthetic()) {
        continue;
      } else if (isWithheld(each)) {
        withheld.add(each);
      } else if (getter == null && !Modifier.isPublic(each.getModifiers())) {
        withheld.add(each);
        if (hasOtherGetter) { // which may read it, and would give 0 in the copy
          unreachable.add(name);
        }
      } else if (mayBeMasked(each) || !each.trySetAccessible() || getters.containsKey(name)
          || fields.putIfAbsent(name, each) != null) {
        unreachable.add(name);
      } else if (!Modifier.isPublic(each.getModifiers())) {
        shownBy.put(each, getter);
      }
    }
  }

  /** Null if it has none. Those of Throwable do not count, because a field may have the name of one by chance. */
  private Method getterOf(Field field) {
    String property = ODD_GETTERS.getOrDefault(field.getDeclaringClass().getName() + "." + field.getName(),
        field.getName());
    return gettersOf(type, property).filter(each -> !Modifier.isStatic(each.getModifiers())
        && each.getReturnType() != void.class && !each.getDeclaringClass().isAssignableFrom(Throwable.class)
        && each.trySetAccessible()).min(Comparator.comparing(Method::getName)).orElse(null);
  }

  private boolean hasGetterWithoutField(List<Field> declared) {
    Set<String> known = Stream.concat(Stream.of(base.getMethods()),
        declared.stream().map(this::getterOf).filter(Objects::nonNull)).map(Method::getName)
        .collect(Collectors.toSet());
    return Stream.of(type.getMethods()).anyMatch(each -> each.getParameterCount() == 0 && !each.isDefault()
        && !Modifier.isStatic(each.getModifiers()) && each.getName().matches("(get|is)[A-Z].*")
        && !known.contains(each.getName()));
  }

  public static ExceptionFields of(Class<?> type) {
    return OF_CLASS.get(type);
  }

  private static Stream<Method> gettersOf(Class<?> owner, String property) {
    return Stream.of(owner.getMethods()).filter(each -> each.getParameterCount() == 0
        && Stream.of("get", "is", "").anyMatch(prefix -> each.getName().equalsIgnoreCase(prefix + property)));
  }

  /** The annotations of a field and of its getters. */
  private List<Annotation> marksOf(Field field) {
    return Stream.<AccessibleObject>concat(Stream.of(field), gettersOf(type, field.getName()))
        .flatMap(each -> Stream.of(each.getAnnotations())).toList();
  }

  /** Whether the author keeps the field out of Java's serialization, or out of JSON. */
  private boolean isWithheld(Field field) {
    List<Annotation> marks = marksOf(field);
    List<String> names = Stream.concat(Stream.of(field.getName()), marks.stream()
        .flatMap(each -> each instanceof JsonProperty named ? Stream.of(named.value()) : Stream.empty())).toList();
    JsonIgnoreType ofType = field.getType().getAnnotation(JsonIgnoreType.class);
    return Modifier.isTransient(field.getModifiers()) || ofType != null && ofType.value()
        || marks.stream().anyMatch(ExceptionFields::isIgnored)
        || ClassUtil.findRawSuperTypes(type, null, true).stream().flatMap(each -> Stream.of(each.getAnnotations()))
            .anyMatch(each -> leavesOut(each, names));
  }

  private static boolean isIgnored(Annotation mark) {
    return mark instanceof JsonIgnore ignore && ignore.value()
        || mark instanceof JsonProperty property && property.access() == JsonProperty.Access.WRITE_ONLY;
  }

  private static boolean leavesOut(Annotation ofClass, List<String> names) {
    return ofClass instanceof JsonIgnoreProperties ignored && !Collections.disjoint(List.of(ignored.value()), names)
        || ofClass instanceof JsonIncludeProperties only && Collections.disjoint(List.of(only.value()), names);
  }

  /** A field is sent as it is, so it would show what an annotation such as a serializer hides or masks. */
  private boolean mayBeMasked(Field field) {
    return marksOf(field).stream()
        .anyMatch(each -> JacksonMarks.matters(each) && !HARMLESS.contains(each.annotationType()));
  }

  // ---------------------------------------------------------------- at the object

  /** Returns the plain fields by name, or null for none. Never throws, because the error itself has to arrive. */
  public static DictValue attributesOf(Throwable thrown) {
    Map<Value, Value> all = new LinkedHashMap<>();
    try {
      ExceptionFields its = of(thrown.getClass());
      its.getters.forEach((name, getter) -> PlainData.read(() -> getter.invoke(thrown))
          .ifPresent(value -> all.put(Value.of(name), value)));
      its.fields.forEach((name, field) -> PlainData.read(() -> its.read(field, thrown))
          .ifPresent(value -> all.put(Value.of(name), value)));
    } catch (RuntimeException | LinkageError needsMissingClass) {
      return null;
    }
    return PlainAttributes.of(new DictValue(all)).orElse(null);
  }

  /** A getter may mask its field. */
  private Object read(Field field, Throwable thrown) throws ReflectiveOperationException {
    Method getter = shownBy.get(field);
    return getter == null ? field.get(thrown) : getter.invoke(thrown);
  }

  // ---------------------------------------------------------------- at the caller

  /** Makes an exception with a constructor of the JDK, so no user's code runs. Null if that lacks an argument. */
  public Throwable allocate(String message, DictValue sent) {
    List<Object> arguments = new ArrayList<>();
    if (OF_JDK.get(base.getName()).contains(MESSAGE)) {
      arguments.add(message);
    }
    try {
      getters.forEach((name, getter) -> arguments.add(
          JavaValues.toJava(Objects.requireNonNull(sent.get(name)), getter.getReturnType())));
      if (bare == null) {
        bare = BareConstructors.of(type, Stream.of(base.getConstructors())
            .filter(each -> each.getParameterCount() == arguments.size()
                && !List.of(each.getParameterTypes()).contains(Throwable.class)).findFirst().orElseThrow());
      }
      return (Throwable) bare.newInstance(arguments.toArray());
    } catch (ReflectiveOperationException | RuntimeException | LinkageError impossible) {
      return null;
    }
  }

  /** Sets the fields that were sent and fit, and returns the names of the others. */
  public List<String> fill(Throwable copy, DictValue sent) {
    List<String> missing = new ArrayList<>(unreachable);
    getters.forEach((name, getter) -> {
      if (PlainData.read(() -> getter.invoke(copy)).filter(own -> own.equals(sent.get(name))).isEmpty()) {
        missing.add(name);
      }
    });
    fields.forEach((name, field) -> {
      if (sent.get(name) == null || !trySet(copy, field, sent.get(name))) {
        missing.add(name);
      }
    });
    return missing;
  }

  /** Replaces null in the fields that are never sent, as far as their types have an empty value. */
  public void emptyWithheld(Throwable copy) {
    EmptyValues.fill(copy, withheld);
  }

  private boolean trySet(Throwable copy, Field field, Value value) {
    try {
      JavaType owner = MethodForm.supertype(TypeFactory.defaultInstance().constructType(type),
          field.getDeclaringClass());
      field.set(copy, value == Value.none() && field.getType() != Optional.class ? null
          : new Conversions(Conversions.TypeUse.ANY).of(field.getGenericType(), owner.getBindings()).toJava(value));
      return true;
    } catch (IllegalAccessException | RuntimeException unfit) {
      return false;
    }
  }
}
