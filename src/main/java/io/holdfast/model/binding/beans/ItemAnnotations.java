package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.PropertyMetadata;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.ContextualKeyDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.util.Converter;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.schema.ValueParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Applies the serializers and deserializers that a property names for its items or keys.
 *
 * <p>A stored value does not show whether they have written it. So a property that has a form without them keeps that
 * form, and its deserializers get only what does not fit. Any other property converts as in Jackson.
 */
final class ItemAnnotations {
  private static final AnnotationIntrospector JACKSON = new JacksonAnnotationIntrospector();
  private static final Set<Class<?>> NONE = Set.of(JsonSerializer.None.class, JsonDeserializer.None.class,
      KeyDeserializer.None.class, Converter.None.class);

  private final AnnotatedMember member;
  private final JavaType type;
  private final BeanProperty property;

  ItemAnnotations(AnnotatedMember member, JavaType type) {
    this.member = member;
    this.type = type;
    property = new BeanProperty.Std(PropertyName.construct(member.getName()), type, null, member,
        PropertyMetadata.STD_OPTIONAL);
  }

  static boolean areOn(Annotated member, JavaType type) {
    return type.isContainerType() && !type.hasRawClass(byte[].class) && areOn(member);
  }

  static boolean areOn(Annotated member) {
    return Stream.of(JACKSON.findContentSerializer(member), JACKSON.findKeySerializer(member),
        JACKSON.findContentDeserializer(member), JACKSON.findKeyDeserializer(member)).anyMatch(Objects::nonNull);
  }

  /**
   * Returns true if the writer's annotation may hide data, because the reader's does not undo it. Either may be null.
   *
   * @param ofWhole whether a serializer or converter for the whole container counts, too
   * @param ofScalars whether the items are scalars, for which Jackson's own serializers only choose a format
   */
  static boolean mayMask(JsonSerialize writer, JsonDeserialize reader, boolean ofWhole, boolean ofScalars) {
    return writer != null && (isOneWay(writer.contentUsing(), reader, JsonDeserialize::contentUsing)
            && !(ofScalars && isOfJackson(writer.contentUsing()))
        || isOneWay(writer.keyUsing(), reader, JsonDeserialize::keyUsing) && !isOfJackson(writer.keyUsing())
        || convertsOneWay(writer, reader)
        || ofWhole && (isOneWay(writer.using(), reader, JsonDeserialize::using)
            || isOneWay(writer.converter(), reader, JsonDeserialize::converter)));
  }

  static boolean convertsOneWay(JsonSerialize writer, JsonDeserialize reader) {
    return writer != null && isOneWay(writer.contentConverter(), reader, JsonDeserialize::contentConverter);
  }

  private static boolean isOneWay(Class<?> writer, JsonDeserialize reader,
      Function<JsonDeserialize, Class<?>> undoing) {
    return !NONE.contains(writer) && (reader == null || NONE.contains(undoing.apply(reader)));
  }

  private static boolean isOfJackson(Class<?> serializer) {
    return serializer.getName().startsWith("com.fasterxml.jackson.");
  }

  /** Whether the type can be written without them. */
  boolean hasUsualForm(Conversions parts, boolean reads) {
    return parts.orNull(() -> parts.of(type)) != null
        || reads && hasUsualForm(new Conversions(Conversions.TypeUse.PLAIN_RESULT), false);
  }

  /** Throws an {@link IllegalArgumentException} if the items or the keys can never be values. */
  Conversion conversion(Conversions parts, boolean reads) {
    boolean isUsual = hasUsualForm(parts, reads);
    Conversion container = parts.container(type,
        key -> part(() -> parts.key(key), keyReader(), keyWriter(key), isUsual, reads),
        item -> part(() -> parts.of(item), itemReader(item), itemWriter(), isUsual, reads));
    return Conversion.of(container.expects(), value -> value == Value.none() ? null : container.toJava(value),
        container::toValue);
  }

  /** The reader and the writer are null unless the property names them. */
  private static Conversion part(Supplier<Conversion> ofType, Function<Value, Object> reader,
      Function<Object, Value> writer, boolean isUsual, boolean reads) {
    if (!isUsual && writer != null && (reader != null || !reads)) {
      return Conversion.of("what its deserializer takes", reader, writer);
    }
    Conversion usual = ofType.get();
    return new Conversion() {
      @Override
      public String expects() {
        return usual.expects();
      }

      @Override
      public Object toJava(Value value) {
        if (reader == null || !isUsual) {
          return reader == null ? usual.toJava(value) : reader.apply(value);
        }
        try {
          return usual.toJava(value);
        } catch (IllegalArgumentException otherForm) {
          return reader.apply(value);
        }
      }

      @Override
      public Value toValue(Object object) {
        return isUsual || writer == null || object == null ? usual.toValue(object) : writer.apply(object);
      }

      @Override
      public Value toKey(Object object) {
        return isUsual || writer == null ? usual.toKey(object) : Conversion.super.toKey(object);
      }
    };
  }

  // ---------------------------------------------------------------- writing

  private Function<Object, Value> itemWriter() {
    Object named = JACKSON.findContentSerializer(member);
    return named == null ? null : item -> withTokens(tokens -> {
      SerializerProvider provider = BeanConversion.MAPPER.getSerializerProviderInstance();
      serializer(named, provider).serialize(item, tokens, provider);
      return BeanConversion.valueAt(tokens.asParserOnFirstToken());
    });
  }

  /** A deserializer of keys expects the text that Jackson writes, even if the property names no serializer. */
  private Function<Object, Value> keyWriter(JavaType keyType) {
    Object named = JACKSON.findKeySerializer(member);
    return named == null && keyReader() == null ? null : key -> withTokens(tokens -> {
      SerializerProvider provider = BeanConversion.MAPPER.getSerializerProviderInstance();
      tokens.writeStartObject();
      (named == null ? provider.findKeySerializer(keyType, property) : serializer(named, provider))
          .serialize(key, tokens, provider);
      return Value.of(Objects.requireNonNull(tokens.asParserOnFirstToken().nextFieldName(), "it wrote no name"));
    });
  }

  @SuppressWarnings("unchecked") // the annotation says that it takes these objects
  private JsonSerializer<Object> serializer(Object named, SerializerProvider provider) throws IOException {
    return (JsonSerializer<Object>) provider.handleSecondaryContextualization(
        provider.serializerInstance(member, named), property);
  }

  // ---------------------------------------------------------------- reading

  private Function<Value, Object> itemReader(JavaType itemType) {
    Object named = JACKSON.findContentDeserializer(member);
    return named == null ? null : item -> withTokens(tokens -> {
      replay(item, tokens);
      JsonParser in = tokens.asParserOnFirstToken();
      DeserializationContext context = contextOf(in);
      JsonDeserializer<?> reader = context.handleSecondaryContextualization(
          context.deserializerInstance(member, named), property, itemType);
      return item == Value.none() ? reader.getNullValue(context) : reader.deserialize(in, context);
    });
  }

  /** Gives a deserializer the tokens that its serializer has written, also for decimals, bytes and members of sets. */
  private static void replay(Value value, TokenBuffer out) throws IOException {
    if (value instanceof DictValue dict) {
      out.writeStartObject();
      for (Map.Entry<Value, Value> each : dict.entries().entrySet()) {
        out.writeFieldName(ValueParts.text(each.getKey()));
        replay(each.getValue(), out);
      }
      out.writeEndObject();
    } else if (ValueParts.hasParts(value)) {
      out.writeStartArray();
      for (Value each : Conversion.items(value)) {
        replay(each, out);
      }
      out.writeEndArray();
    } else {
      Object scalar = ValueParts.scalar(value);
      out.writeObject(scalar == null || scalar instanceof Number || scalar instanceof Boolean
          || scalar instanceof byte[] ? scalar : scalar.toString());
    }
  }

  private Function<Value, Object> keyReader() {
    Object named = JACKSON.findKeyDeserializer(member);
    return named == null ? null : key -> withTokens(tokens -> {
      DeserializationContext context = contextOf(tokens.asParser());
      KeyDeserializer reader = context.keyDeserializerInstance(member, named);
      return (reader instanceof ContextualKeyDeserializer open ? open.createContextual(context, property) : reader)
          .deserializeKey(ValueParts.text(key), context);
    });
  }

  private static DeserializationContext contextOf(JsonParser in) {
    return ((DefaultDeserializationContext) BeanConversion.MAPPER.getDeserializationContext())
        .createInstance(BeanConversion.MAPPER.getDeserializationConfig(), in, null);
  }

  private interface TokenUse<T> {
    T apply(TokenBuffer tokens) throws IOException;
  }

  private <T> T withTokens(TokenUse<T> use) {
    try (TokenBuffer tokens = new CountedTokens(BeanConversion.MAPPER)) {
      return use.apply(tokens);
    } catch (IOException | RuntimeException e) {
      throw new IllegalArgumentException("the serializer or deserializer of " + member.getFullName() + " fails: "
          + BeanProperties.message(e), e);
    }
  }
}
