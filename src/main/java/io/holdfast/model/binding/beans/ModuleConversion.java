package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.Conversion;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** A class to which the {@link ProgramModules} give its form, by a serializer, a deserializer or a mix-in. */
@ApiStatus.Internal
public final class ModuleConversion implements Conversion {
  private final JavaType type;
  private final boolean takesSubclasses;

  /** @throws IllegalArgumentException if objects of the class have to be read, and cannot be */
  public ModuleConversion(JavaType type, boolean reads) {
    this.type = type;
    ProgramModules modules = ProgramModules.current();
    AnnotatedClass marks = modules.bare.getDeserializationConfig().introspectClassAnnotations(type).getClassInfo();
    boolean namesItsClass = marks.hasAnnotation(JsonTypeInfo.class);
    takesSubclasses = namesItsClass || type.isAbstract() || type.isEnumType() || modules.write(type);
    if (reads && !namesItsClass && !type.isEnumType() && !marks.hasAnnotation(JsonDeserialize.class)
        && !modules.read(type) && !BeanReading.instantiates(modules.bare, type, true)) {
      throw new IllegalArgumentException(type.getRawClass().getName() + " can be written but not read back; give its "
          + "module a deserializer, or its mix-in a @JsonCreator");
    }
  }

  @Override
  public String expects() {
    return "what Jackson writes of a " + type.getRawClass().getSimpleName();
  }

  @Override
  public Value toValue(Object object) {
    if (object == null) {
      return Value.none();
    } else if (!takesSubclasses && !type.hasRawClass(object.getClass())) {
      throw new IllegalArgumentException("an object of " + object.getClass().getName() + " would be read as a "
          + type.getRawClass().getName() + ". Declare the exact class, or give the mix-in @JsonTypeInfo");
    }
    ObjectMapper mapper = ProgramModules.current().mapper;
    try (TokenBuffer tokens = new CountedTokens(mapper)) {
      mapper.writeValue(tokens, object);
      return BeanConversion.valueAt(tokens.asParserOnFirstToken());
    } catch (IOException e) {
      throw new IllegalArgumentException(BeanProperties.message(e), e);
    }
  }

  @Override
  public Object toJava(Value value) {
    if (value == Value.none()) {
      throw Conversion.not(value);
    }
    ObjectMapper mapper = ProgramModules.current().mapper;
    try (TokenBuffer tokens = new TokenBuffer(mapper, false)) {
      write(tokens, value);
      return mapper.readerFor(type).readValue(tokens.asParserOnFirstToken());
    } catch (IOException | RuntimeException e) { // a deserializer may throw anything at a value of another form
      throw new IllegalArgumentException(BeanProperties.message(e), e);
    }
  }

  /** A deserializer expects the tokens that its serializer has written, so decimals and bytes are no values here. */
  private static void write(TokenBuffer out, Value value) throws IOException {
    if (value instanceof DictValue dict && dict.entries().keySet().stream().allMatch(StringValue.class::isInstance)) {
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
    } else {
      Object scalar = JavaValues.toJava(value);
      if (scalar instanceof BigDecimal || scalar instanceof BigInteger || scalar instanceof byte[]) {
        out.writeObject(scalar);
      } else {
        BeanProperties.write(out, value);
      }
    }
  }
}
