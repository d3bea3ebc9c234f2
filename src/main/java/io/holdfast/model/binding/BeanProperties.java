package io.holdfast.model.binding;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.holdfast.model.JavaValues;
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

/**
 * Has Jackson convert the values of a class's properties as {@link Conversions} does, so that a date is the same value
 * in a class, in a record and by itself. A property with a format of its own is left to Jackson.
 */
final class BeanProperties extends NopAnnotationIntrospector {
  private static final long serialVersionUID = 1;

  private final boolean formatsTimes; // Jackson does so only with a module that it does not come with

  private BeanProperties(ObjectMapper mapper) {
    formatsTimes = !mapper.getRegisteredModuleIds().contains("jackson-datatype-jsr310");
  }

  static ObjectMapper mapper() {
    // A class may gain a property in one process before another: what it does not know is not an error.
    ObjectMapper mapper = JsonMapper.builder().findAndAddModules()
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
    return mapper.setAnnotationIntrospector(
        AnnotationIntrospector.pair(mapper.getSerializationConfig().getAnnotationIntrospector(),
            new BeanProperties(mapper)));
  }

  static boolean isOurs(Annotated property) {
    return property instanceof AnnotatedMember && !property.hasAnnotation(JsonFormat.class)
        && !property.hasAnnotation(JsonTypeInfo.class) && !property.hasAnnotation(JsonUnwrapped.class);
  }

  @Override
  public Object findSerializer(Annotated property) {
    Conversion conversion = conversion(property, property.getType(), Conversions.TypeUse.PLAIN_RESULT);
    if (conversion != null && property instanceof AnnotatedMember member && member.getDeclaringClass().isRecord()) {
      conversion = readableOr(conversion, property);
    }
    return conversion == null ? null : new PropertyWriter(conversion);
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
    JavaType type = property instanceof AnnotatedMethod setter && setter.getParameterCount() == 1
        ? setter.getParameterType(0) : property.getType();
    Conversion conversion = conversion(property, type, Conversions.TypeUse.ANY);
    return conversion == null ? null : new PropertyReader(type, conversion);
  }

  /** Null if the property is left to Jackson. */
  private Conversion conversion(Annotated property, JavaType type, Conversions.TypeUse use) {
    if (isOurs(property)) {
      return new Conversions(use, each -> use == Conversions.TypeUse.ANY && RemoteTypes.isRemote(each)).of(type);
    }
    return formatsTimes && property instanceof AnnotatedMember && property.hasAnnotation(JsonFormat.class)
        && type.getRawClass().getPackageName().equals("java.time")
        ? FormattedTime.of(type.getRawClass(), property.getAnnotation(JsonFormat.class), new Conversions(use).of(type))
        : null;
  }

  private static final class PropertyWriter extends JsonSerializer<Object> {
    private final Conversion conversion;

    PropertyWriter(Conversion conversion) {
      this.conversion = conversion;
    }

    @Override
    public void serialize(Object object, JsonGenerator out, SerializerProvider provider) throws IOException {
      out.writeEmbeddedObject(conversion.toValue(object));
    }

    /** The conversion names the class itself. */
    @Override
    public void serializeWithType(Object object, JsonGenerator out, SerializerProvider provider, TypeSerializer types)
        throws IOException {
      serialize(object, out, provider);
    }
  }

  private static final class PropertyReader extends JsonDeserializer<Object> {
    private final JavaType type;
    private final Conversion conversion;

    PropertyReader(JavaType type, Conversion conversion) {
      this.type = type;
      this.conversion = conversion;
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      Value value = JavaValues.toValue(context.readValue(in, Object.class));
      try {
        return conversion.toJava(value);
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("takes " + conversion.expects() + ", " + e.getMessage(), e);
      }
    }

    @Override
    public Object deserializeWithType(JsonParser in, DeserializationContext context, TypeDeserializer types)
        throws IOException {
      return deserialize(in, context);
    }

    /** For a property that is null or missing. */
    @Override
    public Object getNullValue(DeserializationContext context) {
      return type.isPrimitive() ? ClassUtil.defaultValue(type.getRawClass()) : conversion.toJava(NoneValue.NONE);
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
