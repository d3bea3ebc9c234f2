package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.type.TypeFactory;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.Converter;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.LazyEntities;
import io.holdfast.model.binding.OneWarning;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.binding.checks.ObjectContents;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.BoolValue;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.util.Map;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * Has Jackson convert the values of a class's properties as {@link Conversions} does, so that a date is the same value
 * in a class, in a record and by itself. A property with a format of its own is left to Jackson.
 */
@ApiStatus.Internal
public final class BeanProperties extends NopAnnotationIntrospector {
  private static final long serialVersionUID = 1;

  private final boolean formatsTimes; // Jackson does so only with a module that it does not come with
  private final transient Predicate<JavaType> isLeftToJackson;

  private BeanProperties(ObjectMapper mapper, Predicate<JavaType> isLeftToJackson) {
    this.isLeftToJackson = isLeftToJackson;
    formatsTimes = !mapper.getRegisteredModuleIds().contains("jackson-datatype-jsr310");
  }

  public static ObjectMapper mapper() {
    return mapper(any -> false);
  }

  static ObjectMapper mapper(Predicate<JavaType> isLeftToJackson) {
    // A class may gain a property in one process before another: what it does not know is not an error.
    ObjectMapper mapper = JsonMapper.builder().findAndAddModules()
        .addModule(new SimpleModule().setSerializerModifier(new LazyEntities()))
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    return mapper.setAnnotationIntrospector(
        AnnotationIntrospector.pair(mapper.getSerializationConfig().getAnnotationIntrospector(),
            new BeanProperties(mapper, isLeftToJackson)));
  }

  public static boolean isOurs(Annotated property) {
    return property instanceof AnnotatedMember && !property.hasAnnotation(JsonFormat.class)
        && !property.hasAnnotation(JsonTypeInfo.class) && !property.hasAnnotation(JsonUnwrapped.class);
  }

  /** The type of the items, if it is a container. */
  static JavaType innermost(JavaType type) {
    return type.isContainerType() ? innermost(type.getContentType()) : type;
  }

  /** Throws an {@link IllegalArgumentException} if the property can never be a value. */
  static void requireValue(BeanPropertyDefinition property, Conversions parts, boolean reads) {
    AnnotatedMember getter = property.getAccessor();
    JavaType declared = property.getPrimaryType();
    JavaType named = reads ? BeanReading.readAs(getter, declared) : declared;
    ItemAnnotations items = itemAnnotations(getter, declared);
    if (items != null && !items.hasUsualForm(parts, reads)) {
      items.conversion(parts, reads);
      warnOfIgnored(getter, false);
      return;
    } else if (named.equals(declared)) {
      parts.of(declared);
    } else if (parts.orNull(() -> parts.of(declared)) == null) {
      parts.of(named);
    }
    if (HiddenProperties.of(getter, declared) != null) {
      parts.noteSecondForm();
    }
    warnOfIgnored(getter, ItemAnnotations.areOn(getter));
  }

  /** Null if it has none, or if another annotation hides parts of its items. */
  private static ItemAnnotations itemAnnotations(AnnotatedMember property, JavaType type) {
    return ItemAnnotations.areOn(property, type) && HiddenProperties.of(property, type) == null
        ? new ItemAnnotations(property, type) : null;
  }

  /** Stored values do not show whether these annotations were applied to them. */
  private static void warnOfIgnored(AnnotatedMember property, boolean ignoresItemAnnotations) {
    JsonSerialize writer = property.getAnnotation(JsonSerialize.class);
    JsonDeserialize reader = property.getAnnotation(JsonDeserialize.class);
    if (ignoresItemAnnotations) {
      OneWarning.log(BeanProperties.class, "On " + property.getFullName() + ", contentUsing and keyUsing have no "
          + "effect on items and keys that convert without them. Convert the whole property with 'using'.");
    }
    if (writer != null && writer.contentConverter() != Converter.None.class || reader != null
        && (reader.contentConverter() != Converter.None.class || reader.converter() != undoingConverter(property))) {
      OneWarning.log(BeanProperties.class, "On " + property.getFullName() + ", a converter for items has no effect, "
          + "nor has one that only reads. Convert the whole property with 'using'.");
    }
  }

  @Override
  public Object findSerializer(Annotated property) {
    if (!(property instanceof AnnotatedMember member)) {
      return null;
    }
    JsonSerialize mark = property.getAnnotation(JsonSerialize.class);
    JavaType type = mark == null ? property.getType() : converted(property.getType(), mark.converter(), 1);
    JavaType named = BeanReading.readAs(property, type);
    // An object of the subclass that is read loses nothing, so CopyWatch must not compare it with the declared class.
    boolean isSubclass = !innermost(named).equals(innermost(type)) && !innermost(type).isAbstract();
    Conversion conversion = conversion(property, isSubclass ? TypeFactory.unknownType() : type,
        Conversions.TypeUse.PLAIN_RESULT);
    if (conversion != null && member.getDeclaringClass().isRecord() && HiddenProperties.of(member, type) == null
        && type.equals(property.getType())) {
      conversion = readableOr(conversion, property);
    }
    JsonAnyGetter any = property.getAnnotation(JsonAnyGetter.class);
    return conversion == null ? null : new PropertyWriter(conversion, any != null && any.enabled(),
        ignoresMask(member, type) ? member.getFullName() : null);
  }

  /** Returns true if the property names a serializer or converter that may hide data, and that does not apply. */
  private static boolean ignoresMask(AnnotatedMember property, JavaType type) {
    JsonSerialize writer = property.getAnnotation(JsonSerialize.class);
    JsonDeserialize reader = property.getAnnotation(JsonDeserialize.class);
    if (!ItemAnnotations.mayMask(writer, reader, false, ObjectContents.isScalar(innermost(type).getRawClass()))) {
      return false;
    }
    ItemAnnotations items = itemAnnotations(property, type);
    return items == null || ItemAnnotations.convertsOneWay(writer, reader)
        || items.hasUsualForm(new Conversions(Conversions.TypeUse.PLAIN_RESULT), false);
  }

  /** Returns what a converter takes (0) or gives (1), or the declared type if there is no converter. */
  private static JavaType converted(JavaType declared, Class<?> converter, int side) {
    JavaType[] sides = TypeFactory.defaultInstance().constructType(converter).findTypeParameters(Converter.class);
    return converter == Converter.None.class || sides.length < 2 || sides[side].isJavaLangObject() ? declared
        : sides[side];
  }

  /** A component is written as in a record without annotations: an interface then says which class it holds. */
  private Conversion readableOr(Conversion onlyWritten, Annotated component) {
    try {
      return isOurs(component) ? new Conversions(Conversions.TypeUse.ANY).of(component.getType())
          : conversion(component, component.getType(), Conversions.TypeUse.ANY);
    } catch (IllegalArgumentException neverRead) {
      return onlyWritten;
    }
  }

  @Override
  public Object findDeserializer(Annotated property) {
    if (!(property instanceof AnnotatedMember member)) {
      return null;
    }
    JavaType type = typeToRead(member);
    Class<?> undoing = undoingConverter(member);
    Conversion conversion = conversion(property, converted(type, undoing, 0), Conversions.TypeUse.ANY);
    if (conversion == null) {
      return null;
    }
    return new PropertyReader(type, undoing == Converter.None.class ? conversion : followedBy(undoing, conversion));
  }

  /** A reader's converter applies only if the writer has one, too. Otherwise it would change stored values. */
  private static Class<?> undoingConverter(Annotated property) {
    JsonSerialize writer = property.getAnnotation(JsonSerialize.class);
    JsonDeserialize reader = property.getAnnotation(JsonDeserialize.class);
    return writer == null || reader == null || writer.converter() == Converter.None.class ? Converter.None.class
        : reader.converter();
  }

  @SuppressWarnings("unchecked") // the conversion gives what the converter takes
  private static Conversion followedBy(Class<?> converter, Conversion first) {
    Converter<Object, Object> second = (Converter<Object, Object>) ClassUtil.createInstance(converter, true);
    return Conversion.of(first.expects(), value -> value == NoneValue.NONE ? null : second.convert(first.toJava(value)),
        JavaValues::toValue);
  }

  private static JavaType typeToRead(AnnotatedMember property) {
    JsonAnySetter any = property.getAnnotation(JsonAnySetter.class);
    JavaType declared = property.getType();
    if (property instanceof AnnotatedMethod setter && setter.getParameterCount() > 0) {
      declared = setter.getParameterType(setter.getParameterCount() - 1);
    } else if (any != null && any.enabled() && declared.isMapLikeType() && !(property instanceof AnnotatedMethod)) {
      declared = declared.getContentType();
    }
    JavaType named = BeanReading.readAs(property, declared);
    Conversions trial = new Conversions(Conversions.TypeUse.ANY);
    return named.equals(declared) || trial.orNull(() -> trial.of(named)) == null ? declared : named;
  }

  /** Null if the property is left to Jackson. */
  private Conversion conversion(Annotated property, JavaType type, Conversions.TypeUse use) {
    if (isOurs(property)) {
      if (isLeftToJackson.test(type)) {
        return null;
      }
      Conversions parts = new Conversions(use, each -> use == Conversions.TypeUse.ANY && RemoteTypes.isRemote(each));
      ItemAnnotations items = itemAnnotations((AnnotatedMember) property, type);
      boolean reads = use == Conversions.TypeUse.ANY;
      // requireValue sees no records, and no property without a getter.
      warnOfIgnored((AnnotatedMember) property,
          items == null ? ItemAnnotations.areOn(property) : items.hasUsualForm(parts, reads));
      if (items != null) {
        return items.conversion(parts, reads);
      }
      HiddenProperties hidden = HiddenProperties.of((AnnotatedMember) property, type);
      return hidden == null ? parts.of(type) : hidden.in(type, parts);
    }
    return formatsTimes && property instanceof AnnotatedMember && property.hasAnnotation(JsonFormat.class)
        && type.getRawClass().getPackageName().equals("java.time")
        ? FormattedTime.of(type.getRawClass(), property.getAnnotation(JsonFormat.class), new Conversions(use).of(type))
        : null;
  }

  private static final class PropertyWriter extends JsonSerializer<Object> {
    private final Conversion conversion;
    private final boolean isAnyGetter;
    private final String unmasked; // the property's name if its mask does not apply; otherwise null

    PropertyWriter(Conversion conversion, boolean isAnyGetter, String unmasked) {
      this.unmasked = unmasked;
      this.isAnyGetter = isAnyGetter;
      this.conversion = conversion;
    }

    @Override
    public void serialize(Object object, JsonGenerator out, SerializerProvider provider) throws IOException {
      Value value = conversion.toValue(object);
      // A state keeps everything, and a trial only tells the form of a value that is stored already.
      if (unmasked != null && value.truth() && !HiddenProperties.isStoring() && !RecordForm.isTrial()) {
        throw new IllegalArgumentException("the serializer or converter for the items of " + unmasked + " does not "
            + "apply, so they would be sent unmasked. Convert the whole property with 'using', or remove the "
            + "annotation");
      } else if (isAnyGetter && value instanceof DictValue dict) {
        for (Map.Entry<Value, Value> entry : dict.entries().entrySet()) {
          out.writeFieldName(String.valueOf(JavaValues.toJava(entry.getKey())));
          out.writeEmbeddedObject(entry.getValue());
        }
      } else {
        out.writeEmbeddedObject(value);
      }
    }

    /** The conversion names the class itself. */
    @Override
    public void serializeWithType(Object object, JsonGenerator out, SerializerProvider provider, TypeSerializer types)
        throws IOException {
      serialize(object, out, provider);
    }
  }

  // ---------------------------------------------------------------- values as tokens

  /** What JSON has no token for is in the buffer as it is. */
  static void write(TokenBuffer out, Value value) throws IOException {
    if (SortedParts.isMarked(value)) { // it is known by its identity
      out.writeEmbeddedObject(value);
    } else if (value instanceof DictValue dict
        && dict.entries().keySet().stream().allMatch(StringValue.class::isInstance)) {
      out.writeStartObject();
      for (Map.Entry<Value, Value> entry : dict.entries().entrySet()) {
        out.writeFieldName(((StringValue) entry.getKey()).value());
        write(out, entry.getValue());
      }
      out.writeEndObject();
    } else if (value instanceof ListValue list) {
      out.writeStartArray();
      for (Value item : list.items()) {
        write(out, item);
      }
      out.writeEndArray();
    } else if (value instanceof StringValue || value instanceof IntValue || value instanceof FloatValue
        || value instanceof BoolValue || value == NoneValue.NONE) {
      out.writeObject(JavaValues.toJava(value));
    } else {
      out.writeEmbeddedObject(value);
    }
  }

  /** What went wrong, without Jackson's place in a source that nobody sees. */
  static String message(Exception failure) {
    Throwable cause = failure.getCause() instanceof IllegalArgumentException ours ? ours : failure;
    return cause instanceof JsonProcessingException jackson ? jackson.getOriginalMessage() : cause.getMessage();
  }
}
