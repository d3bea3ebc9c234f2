package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The two spellings of a Kotlin property such as {@code isPaid}. Jackson writes it as "paid", but as "isPaid" if
 * jackson-module-kotlin is on the class path. Stored values outlive the class path, so both must be read.
 */
final class KotlinFlags {
  /**
   * @param name what this process writes
   * @param others its other spellings, unless another property has them
   * @param mutators the field, setter and parameters through which the property may be read
   */
  record Flag(String name, List<String> others, List<AnnotatedMember> mutators) {
  }

  private KotlinFlags() {
  }

  /**
   * @param read the properties that Jackson reads by itself
   * @param chosen null if Jackson needs no help with the constructor
   */
  static List<Flag> of(SerializationConfig config, BeanDescription written, Collection<BeanPropertyDefinition> read,
      BeanConstructor chosen) {
    List<Flag> flags = new ArrayList<>();
    for (BeanPropertyDefinition property : written.findProperties()) {
      AnnotatedMethod getter = property.getGetter();
      if (getter == null || !getter.getName().matches("is[^a-z].*") || !isOfKotlin(getter) || isRenamed(getter)) {
        continue;
      }
      String bare = config.getAccessorNaming().forPOJO(config, written.getClassInfo())
          .findNameForIsGetter(getter, getter.getName());
      List<String> names = Stream.of(getter.getName(), bare).filter(Objects::nonNull).toList();
      List<String> taken = Stream.concat(written.findProperties().stream().filter(each -> each.couldSerialize()),
          read.stream().filter(each -> !names.contains(each.getInternalName()))).map(each -> each.getName()).toList();
      List<String> others = names.stream().map(name -> translate(config, written, getter, name))
          .filter(name -> !taken.contains(name)).toList();
      if (!others.isEmpty()) {
        Stream<AnnotatedMember> known = read.stream().filter(each -> names.contains(each.getInternalName()))
            .flatMap(each -> Stream.of(each.getConstructorParameter(), each.getSetter(), each.getField()));
        flags.add(new Flag(property.getName(), others, Stream.concat(known, missed(written, getter.getName(), chosen))
            .filter(Objects::nonNull).distinct().toList()));
      }
    }
    return flags;
  }

  private static boolean isOfKotlin(AnnotatedMethod getter) {
    return KotlinClasses.isOne(getter.getDeclaringClass());
  }

  /** Then the name is the same with and without the module. The module alone also follows a parameter's name. */
  private static boolean isRenamed(AnnotatedMethod getter) {
    JsonProperty mark = getter.getAnnotated().getAnnotation(JsonProperty.class);
    return mark != null && !mark.value().isEmpty();
  }

  private static String translate(SerializationConfig config, BeanDescription written, AnnotatedMethod getter,
      String name) {
    Object declared = config.getAnnotationIntrospector().findNamingStrategy(written.getClassInfo());
    Object strategy = declared instanceof Class<?> type ? ClassUtil.createInstance(type, true) : declared;
    return strategy instanceof PropertyNamingStrategy naming ? naming.nameForGetterMethod(config, getter, name) : name;
  }

  /** The field and the parameter, which only {@link BeanReading} shows to Jackson. */
  private static Stream<AnnotatedMember> missed(BeanDescription written, String field, BeanConstructor chosen) {
    List<AnnotatedMember> members = new ArrayList<>();
    for (AnnotatedMember each : written.getClassInfo().fields()) {
      if (each.getName().equals(field)) {
        members.add(each);
      }
    }
    if (chosen != null) {
      int index = chosen.matches().get(0).stream().map(each -> each.field() == null ? "" : each.field().getName())
          .toList().indexOf(field);
      written.getConstructors().stream().filter(each -> index >= 0 && each.getAnnotated().equals(chosen.constructor()))
          .forEach(each -> members.add(each.getParameter(index)));
    }
    return members.stream();
  }
}
