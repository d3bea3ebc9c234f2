package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.holdfast.model.binding.ClassFields;
import io.holdfast.model.binding.ClassFields.OneField;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.system.PerClass;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.nio.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.EventListener;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Tells Jackson how to read back what it writes of a class without annotations: which constructor to call, and which
 * field holds a property. It fills only the gaps that Jackson leaves, and has no say in writing, so stored values keep
 * their form and their meaning.
 */
@ApiStatus.Internal
public final class BeanReading extends NopAnnotationIntrospector {
  private static final long serialVersionUID = 1;
  /** Shows what Jackson and the application's modules find by themselves. */
  private static final ObjectMapper UNAIDED = JsonMapper.builder().findAndAddModules().build();
  /** A copy of one of these would be another resource or receiver, however well its constructor fits. */
  private static final List<Class<?>> NOT_DATA = List.of(AutoCloseable.class, EventListener.class, Executor.class,
      Future.class, Iterator.class, Appendable.class, Readable.class);
  private static final Gaps NONE = new Gaps(null, Map.of(), Map.of(), List.of());
  private static final ClassValue<Gaps> GAPS = new PerClass<>(type -> {
    try {
      return RemoteTypes.isOfJdk(type) || type.isRecord() || type.isEnum() ? NONE
          : gapsOf(UNAIDED.constructType(type));
    } catch (IllegalArgumentException | IllegalStateException contradictory) { // Jackson reports it if it matters
      return NONE;
    }
  });

  /**
   * @param constructor null if Jackson needs none, or if none fits
   * @param names the properties of the fields that Jackson misses
   * @param aliases the written names for setters and parameters that Jackson knows by the names of those fields,
   *     and the other spellings of the flags
   */
  private record Gaps(BeanConstructor constructor, Map<Field, WrittenProperty> names,
      Map<Annotated, List<PropertyName>> aliases, List<KotlinFlags.Flag> flags) {
  }

  private BeanReading() {
  }

  /** Call this last, because setting the mapper's introspector undoes it. */
  public static ObjectMapper addTo(ObjectMapper mapper) {
    mapper.registerModule(new SimpleModule().setDeserializerModifier(new BeanDeserializerModifier() {
      private static final long serialVersionUID = 1;

      @Override
      public BeanDeserializerBuilder updateBuilder(DeserializationConfig config, BeanDescription bean,
          BeanDeserializerBuilder builder) {
        BeanConstructor found = constructorOf(bean.getBeanClass());
        if (found != null && found.isAssumed() && builder.getValueInstantiator().canCreateFromObjectWith()) {
          builder.setValueInstantiator(new VerifyingInstantiator(config, builder, found));
        } else if (KotlinClasses.isObject(bean.getBeanClass())) {
          builder.setValueInstantiator(KotlinClasses.instantiator(builder.getValueInstantiator()));
        }
        return builder;
      }

      @Override
      public JsonDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription bean,
          JsonDeserializer<?> usual) {
        return ObjectIds.readingIds(bean.getBeanClass(), usual);
      }
    }));
    AnnotationIntrospector usual = mapper.getSerializationConfig().getAnnotationIntrospector();
    return mapper.setAnnotationIntrospectors(usual, AnnotationIntrospector.pair(new BeanReading(), usual));
  }

  /** Returns null if Jackson makes the class by itself, or if no constructor fits. */
  static BeanConstructor constructorOf(Class<?> type) {
    return GAPS.get(type).constructor();
  }

  /** If a value has a flag in both spellings, the one that this process writes counts. Jackson would take the later. */
  static Value withOneSpelling(Class<?> type, Value value) {
    Value left = value;
    for (KotlinFlags.Flag flag : GAPS.get(type).flags()) {
      if (left instanceof DictValue dict && dict.entries().containsKey(Value.of(flag.name()))
          && flag.others().stream().map(Value::of).anyMatch(dict.entries()::containsKey)) {
        Map<Value, Value> entries = new LinkedHashMap<>(dict.entries());
        flag.others().forEach(other -> entries.remove(Value.of(other)));
        left = new DictValue(entries);
      }
    }
    return left;
  }

  /** As {@link #instantiates}, but without asking whether the parameters can be values. */
  static boolean hasConstructor(JavaType type, boolean ofOneValue) {
    return constructorOf(type.getRawClass()) != null || instantiates(UNAIDED, type, ofOneValue);
  }

  static boolean mayBeData(Class<?> type) {
    return NOT_DATA.stream().noneMatch(each -> each.isAssignableFrom(type));
  }

  /**
   * Returns a field that holds items or a resource and is not written, or null. The constructor of a buffer may take
   * just the capacity that its getter shows, and would make an empty copy.
   */
  static OneField hiddenContents(BeanDescription written) {
    List<WrittenProperty> properties = WrittenProperty.allOf(written);
    return ClassFields.of(written.getBeanClass()).stream()
        .filter(field -> !field.isWritten() && !field.isMarked() && holdsContents(field.field().getType()))
        .filter(field -> properties.stream().noneMatch(property -> property.mayShow(field.field())))
        .findFirst().orElse(null);
  }

  /** Returns the fields that no property brings back, except those that are left out on purpose. */
  static List<OneField> unrestoredFields(Class<?> type) {
    JavaType bean = BeanConversion.MAPPER.constructType(type);
    BeanDescription written = BeanConversion.MAPPER.getSerializationConfig().introspect(bean);
    if (written.findJsonValueAccessor() != null || written.getClassInfo().hasAnnotation(JsonSerialize.class)
        || written.getClassInfo().hasAnnotation(JsonIncludeProperties.class)) {
      return List.of();
    }
    Set<String> read = namesThatAreRead(bean);
    List<OneField> left = new ArrayList<>(ClassFields.of(type));
    left.removeIf(each -> each.isWritten() || each.isMarked() || isAnnotated(each.field())
        || each.field().getType().isAnnotationPresent(JsonIgnoreType.class)
        || written.findAnyGetter() != null && Map.class.isAssignableFrom(each.field().getType()));
    for (WrittenProperty property : WrittenProperty.allOf(written)) {
      if (property.field() != null || read.contains(property.name()) || holdsContents(property.type())) {
        // Each accounts for one field, preferably one that has its name after a prefix.
        String name = property.javaName().toLowerCase(Locale.ROOT);
        left.stream().filter(each -> property.mayShow(each.field()))
            .max(Comparator.comparing(each -> each.field().getName().toLowerCase(Locale.ROOT).contains(name)))
            .ifPresent(left::remove);
      }
    }
    return left;
  }

  static Set<String> namesThatAreRead(JavaType bean) {
    return BeanConversion.MAPPER.getDeserializationConfig().introspect(bean).findProperties().stream()
        .filter(BeanPropertyDefinition::couldDeserialize).map(BeanPropertyDefinition::getName)
        .collect(Collectors.toSet());
  }

  /** Returns true if an annotation may have a value read as a subclass of this class. */
  public static boolean choosesItsClass(JavaType type) {
    AnnotatedClass marks = UNAIDED.getDeserializationConfig().introspectClassAnnotations(type).getClassInfo();
    JsonDeserialize reader = marks.getAnnotation(JsonDeserialize.class);
    return marks.hasAnnotation(JsonTypeInfo.class) || reader != null && reader.builder() == Void.class
        || !readAs(marks, type).equals(type)
        || marks.getFactoryMethods().stream().anyMatch(each -> each.hasAnnotation(JsonCreator.class));
  }

  /** Returns the type that an annotation such as {@code @JsonDeserializeAs} names, or else the declared type. */
  static JavaType readAs(Annotated marked, JavaType declared) {
    DeserializationConfig config = UNAIDED.getDeserializationConfig();
    try {
      JavaType named = config.getAnnotationIntrospector().refineDeserializationType(config, marked, declared);
      // Jackson changes the type of the items, but not the type arguments, which conversions go by.
      JavaType[] parts = Stream.of(named.getKeyType(), named.getContentType()).filter(Objects::nonNull)
          .toArray(JavaType[]::new);
      return named == declared || parts.length == 0 || named.getRawClass().getTypeParameters().length != parts.length
          ? named : config.getTypeFactory().constructParametricType(named.getRawClass(), parts);
    } catch (JsonMappingException unrelated) { // Jackson reports it if it matters
      return declared;
    }
  }

  private static boolean holdsContents(Class<?> type) {
    return type.isArray() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
        || Buffer.class.isAssignableFrom(type) || Thread.class.isAssignableFrom(type) || !mayBeData(type)
        || type.getPackageName().startsWith("java.util.concurrent");
  }

  /** Returns true if this mapper can make an object of a concrete class from its written form. */
  static boolean instantiates(ObjectMapper mapper, JavaType type, boolean ofOneValue) {
    DeserializationContext context = ((DefaultDeserializationContext) mapper.getDeserializationContext())
        .createDummyInstance(mapper.getDeserializationConfig());
    try {
      ValueInstantiator maker = context.getFactory().findValueInstantiator(context,
          mapper.getDeserializationConfig().introspect(type));
      return ofOneValue ? maker.canInstantiate() : maker.canCreateUsingDefault() || maker.canCreateUsingDelegate()
          || maker.canCreateFromObjectWith();
    } catch (JsonMappingException e) {
      throw new IllegalArgumentException(type.getRawClass().getName() + ": " + e.getOriginalMessage(), e);
    }
  }

  // ---------------------------------------------------------------- finding the gaps

  private static Gaps gapsOf(JavaType type) {
    BeanDescription written = UNAIDED.getSerializationConfig().introspect(type);
    List<WrittenProperty> properties = WrittenProperty.allOf(written);
    BeanConstructor constructor = needsConstructor(written) ? BeanConstructor.of(type.getRawClass(), properties) : null;
    Map<String, BeanPropertyDefinition> read = new HashMap<>();
    UNAIDED.getDeserializationConfig().introspect(type).findProperties().stream()
        .filter(BeanPropertyDefinition::couldDeserialize).forEach(each -> read.put(each.getName(), each));
    Gaps gaps = new Gaps(constructor, new HashMap<>(), new HashMap<>(),
        KotlinFlags.of(UNAIDED.getSerializationConfig(), written, read.values(), constructor));
    for (WrittenProperty property : properties) {
      Field field = property.field();
      if (field == null || read.containsKey(property.name()) || isAnnotated(field)
          || properties.stream().anyMatch(other -> other.javaName().equals(field.getName()))) {
        continue;
      }
      BeanPropertyDefinition namesake = read.get(field.getName());
      if (namesake == null) {
        gaps.names().put(field, property);
      } else {
        gaps.aliases().put(namesake.getMutator(),
            Stream.concat(namesake.findAliases().stream(), Stream.of(new PropertyName(property.name()))).toList());
      }
    }
    for (KotlinFlags.Flag flag : gaps.flags()) {
      flag.mutators().forEach(mutator -> gaps.aliases().merge(mutator,
          flag.others().stream().map(PropertyName::new).toList(), BeanReading::union));
    }
    return gaps;
  }

  private static List<PropertyName> union(List<PropertyName> one, List<PropertyName> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  private static boolean needsConstructor(BeanDescription written) {
    JavaType type = written.getType();
    return !type.isAbstract() && !type.isContainerType() && !written.isNonStaticInnerClass()
        && mayBeData(type.getRawClass()) && !hasFormOfItsOwn(written) && !instantiates(UNAIDED, type, false)
        && hiddenContents(written) == null;
  }

  private static boolean hasFormOfItsOwn(BeanDescription written) {
    return written.findJsonValueAccessor() != null || written.getClassInfo().hasAnnotation(JsonSerialize.class)
        || written.getClassInfo().hasAnnotation(JsonDeserialize.class)
        || Stream.concat(written.getConstructors().stream(), written.getClassInfo().getFactoryMethods().stream())
            .anyMatch(each -> each.hasAnnotation(JsonCreator.class));
  }

  private static boolean isAnnotated(Field field) {
    return Arrays.stream(field.getAnnotations()).map(Annotation::annotationType).anyMatch(mark ->
        mark.isAnnotationPresent(JacksonAnnotation.class) || mark.isAnnotationPresent(JacksonAnnotationsInside.class));
  }

  // ---------------------------------------------------------------- what Jackson asks

  @Override
  public JsonCreator.Mode findCreatorAnnotation(MapperConfig<?> config, Annotated member) {
    return member instanceof AnnotatedConstructor candidate && isChosen(candidate) ? JsonCreator.Mode.PROPERTIES : null;
  }

  @Override
  public String findImplicitPropertyName(AnnotatedMember member) {
    if (member instanceof AnnotatedParameter parameter && isChosen(parameter.getOwner())) {
      return constructorOf(member.getDeclaringClass()).matches().get(0).get(parameter.getIndex()).javaName();
    }
    WrittenProperty missed = member instanceof AnnotatedField field
        ? GAPS.get(field.getDeclaringClass()).names().get(field.getAnnotated()) : null;
    return missed == null ? null : missed.javaName();
  }

  @Override
  public List<PropertyName> findPropertyAliases(Annotated annotated) {
    if (!(annotated instanceof AnnotatedMember member)) {
      return null;
    }
    Class<?> built = member instanceof AnnotatedMethod ? builtBy(member.getDeclaringClass()) : null;
    if (built == null || member.hasAnnotation(JsonAlias.class)) {
      List<PropertyName> added = GAPS.get(member.getDeclaringClass()).aliases().get(member);
      JsonAlias own = member.getAnnotation(JsonAlias.class);
      return added == null || own == null ? added
          : union(Arrays.stream(own.value()).map(PropertyName::new).toList(), added);
    }
    return GAPS.get(built).names().entrySet().stream()
        .filter(missed -> missed.getKey().getName().equalsIgnoreCase(member.getName().replaceFirst("^with", "")))
        .map(missed -> List.of(new PropertyName(missed.getValue().name()))).findAny().orElse(null);
  }

  /** Returns null unless Jackson makes the class around this one with it, as it does for Lombok's Jacksonized. */
  private static Class<?> builtBy(Class<?> builder) {
    Class<?> outer = builder.getName().endsWith("Builder") ? builder.getDeclaringClass() : null;
    JsonDeserialize mark = outer == null ? null : outer.getAnnotation(JsonDeserialize.class);
    return mark != null && builder.isAssignableFrom(mark.builder()) ? outer : null;
  }

  private static boolean isChosen(AnnotatedMember candidate) {
    BeanConstructor chosen = constructorOf(candidate.getDeclaringClass());
    return chosen != null && chosen.constructor().equals(candidate.getMember());
  }
}
