package io.holdfast.model.binding.beans;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.util.RawValue;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.ClassFields.OneField;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.LazyEntities;
import io.holdfast.model.binding.UnfitPart;
import io.holdfast.model.binding.records.AnnotatedRecord;
import io.holdfast.model.reference.ProxyConversion;
import io.holdfast.model.reference.RemoteTypes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.AsyncResult;
import io.vertx.core.Deployable;
import io.vertx.core.Handler;
import io.vertx.core.streams.StreamBase;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Modifier;
import java.net.InetSocketAddress;
import java.net.URL;
import java.nio.ByteBuffer;
import java.util.Calendar;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * A class of the user's that is no record: Jackson finds its properties, and they become a dict. The values of the
 * properties convert as everywhere else, see {@link BeanProperties}.
 */
@ApiStatus.Internal
public final class BeanConversion implements Conversion {
  public static final ObjectMapper MAPPER = BeanReading.addTo(BeanProperties.mapper());
  private static final String BY_REFERENCE = ". To pass an object by reference, see docs/references.md";
  private static final ThreadLocal<Boolean> IS_ASKING_JACKSON = ThreadLocal.withInitial(() -> false);

  private final JavaType type;
  private final ObjectMapper mapper;
  private final boolean isWatched;

  private BeanConversion(JavaType type, ObjectMapper mapper, boolean isWatched) {
    this.isWatched = isWatched;
    this.type = type;
    this.mapper = mapper;
  }

  /** For {@link AnnotatedRecord}, which has checked the components. */
  public static Conversion ofRecord(JavaType type, ObjectMapper mapper) {
    return new BeanConversion(type, mapper, false);
  }

  /**
   * @param parts finds the conversions of the properties
   * @param reads whether such objects are made of values, too
   * @throws IllegalArgumentException when Jackson can make no dict of the class, or nothing of a dict
   */
  public static Conversion of(JavaType type, Conversions parts, boolean reads) {
    Class<?> raw = type.getRawClass();
    if (LazyEntities.isProxy(raw)) {
      return new BeanConversion(type, MAPPER, false);
    }
    requireData(raw);
    if (!reads && Modifier.isAbstract(raw.getModifiers())) { // what is returned has a class of its own
      return Conversion.of("any value", value -> value, !RemoteTypes.canBeRemote(raw) ? JavaValues::toValue
          : new ProxyConversion(type, false, JavaValues::toValue)::toValue);
    }
    try {
      return ofProperties(type, parts, reads);
    } catch (IllegalArgumentException noBean) {
      String pending = PendingWork.whyNotSent(raw);
      throw pending == null ? noBean
          : new IllegalArgumentException(raw.getName() + " can never be a value: " + pending, noBean);
    }
  }

  private static Conversion ofProperties(JavaType type, Conversions parts, boolean reads) {
    Class<?> raw = type.getRawClass();
    BeanDescription written = MAPPER.getSerializationConfig().introspect(type);
    JavaType readAs = BeanReading.readAs(written.getClassInfo(), type);
    if (type.isAbstract() && !readAs.equals(type) && !canBeMade(type, false)) {
      Conversion concrete = parts.of(readAs);
      return Conversion.of(concrete.expects(), concrete::toJava, JavaValues::toValue);
    }
    boolean annotated = written.getClassInfo().hasAnnotation(JsonSerialize.class);
    if (!annotated && written.findJsonValueAccessor() == null) {
      requireProperties(type, written, parts, reads);
    }
    if (reads && !canBeMade(type, written.findJsonValueAccessor() != null)) {
      throw new IllegalArgumentException(raw.getName() + " can be written but not read back: " + whyNotMade(written));
    }
    return new BeanConversion(type, MAPPER, true);
  }

  /** Classes of Java's own that have no conversion hold threads, files, connections …, which no copy can be. */
  private static void requireData(Class<?> raw) {
    for (Class<?> each = raw; each != null && each != Object.class; each = each.getSuperclass()) {
      String name = each.getName();
      if (each.isPrimitive() || name.startsWith("java.") || name.startsWith("javax.") || name.startsWith("jdk.")
          || name.startsWith("sun.") || name.startsWith("io.netty.")) {
        throw new IllegalArgumentException(raw.getName() + " can never be a value; use " + instead(each));
      } else if (name.startsWith("io.vertx.") && isLive(each)) {
        throw new IllegalArgumentException(raw.getName() + " can never be a value, because it is an interface or a "
            + "running part of Vert.x; use a data object, " + instead(each));
      }
    }
  }

  /** The packages of Vert.x also have options and other beans, and applications put their own classes there. */
  private static boolean isLive(Class<?> type) {
    return type.isInterface() && !type.isAnnotationPresent(JsonTypeInfo.class) || !BeanReading.mayBeData(type)
        || type.getName().matches(".*\\.(impl|internal)\\..*") || Stream.of(Deployable.class, Handler.class,
            StreamBase.class, AsyncResult.class).anyMatch(each -> each.isAssignableFrom(type));
  }

  public static boolean isOfVertx(Class<?> type) {
    return type != null && (type.getName().startsWith("io.vertx.") || isOfVertx(type.getSuperclass()));
  }

  private static String instead(Class<?> type) {
    if (Future.class.isAssignableFrom(type) || CompletionStage.class.isAssignableFrom(type)) {
      return "io.vertx.core.Future as the result of the method";
    }
    if (Iterator.class.isAssignableFrom(type) || BaseStream.class.isAssignableFrom(type)) {
      return "a List";
    }
    if (type == URL.class || type == InetSocketAddress.class) { // these look up host names
      return "a URI, or text";
    }
    if (Calendar.class.isAssignableFrom(type)) {
      return "a ZonedDateTime";
    }
    return InputStream.class.isAssignableFrom(type) || ByteBuffer.class.isAssignableFrom(type) ? "byte[] or Buffer"
        : "text, a number, a record or another type of docs/java-values.md";
  }

  private static void requireProperties(JavaType type, BeanDescription written, Conversions parts, boolean reads) {
    boolean any = false;
    for (BeanPropertyDefinition property : written.findProperties()) {
      if (property.couldSerialize()) {
        any = true;
        if (BeanProperties.isOurs(property.getAccessor())) {
          try {
            BeanProperties.requireValue(property, parts, reads);
          } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("property '" + property.getName() + "' of "
                + type.getRawClass().getName() + ": " + e.getMessage(), e);
          }
        }
      }
    }
    Class<?> raw = type.getRawClass();
    if (any || written.getClassInfo().hasAnnotation(JsonTypeInfo.class)) {
      return;
    } else if (KotlinClasses.isObject(raw)) {
      if (KotlinClasses.hasVariables(raw)) {
        throw new IllegalArgumentException(raw.getName() + " can never be a value: it is a Kotlin object with private "
            + "variables, of which each process has its own; use a data class");
      }
    } else if (type.isAbstract() && KotlinClasses.isOne(raw)) {
      throw new IllegalArgumentException(raw.getName() + " cannot be read: " + whyNotMade(written));
    } else {
      throw new IllegalArgumentException(type.getRawClass().getName() + " can never be a value: it has no public "
          + "getters or fields; " + (type.isInterface() ? "if it is data, declare a record" : "make it a record, or "
              + "add getters") + BY_REFERENCE);
    }
  }

  private static boolean canBeMade(JavaType type, boolean ofOneValue) {
    Class<?> raw = type.getRawClass();
    if (raw.isAnnotationPresent(JsonTypeInfo.class) || raw.isAnnotationPresent(JsonDeserialize.class)) {
      return true;
    }
    if (type.isAbstract()) {
      return false;
    }
    // Jackson asks for the conversions of the constructor's parameters, and in a tree that leads back here.
    if (IS_ASKING_JACKSON.get()) {
      return BeanReading.hasConstructor(type, ofOneValue);
    }
    IS_ASKING_JACKSON.set(true);
    try {
      return BeanReading.instantiates(MAPPER, type, ofOneValue);
    } finally {
      IS_ASKING_JACKSON.remove();
    }
  }

  private static String whyNotMade(BeanDescription written) {
    if (written.getType().isAbstract() && KotlinClasses.isOne(written.getBeanClass())) {
      return "its class file lists no subclasses; make it sealed and compile with jvmTarget 17 or later, or add "
          + "@JsonTypeInfo" + BY_REFERENCE;
    } else if (written.getType().isAbstract()) {
      return "it is abstract; declare a concrete class or a sealed interface of records, or add @JsonTypeInfo"
          + BY_REFERENCE;
    } else if (written.isNonStaticInnerClass()) {
      return "it is an inner class; make it static, or a record";
    } else if (!BeanReading.mayBeData(written.getBeanClass())) {
      return "it is a resource or a listener; put its data into a record";
    }
    OneField hidden = BeanReading.hiddenContents(written);
    if (hidden != null) {
      return "no getter shows the contents of " + hidden + "; add one, mark a cache transient, or use a record";
    }
    return "no constructor takes just its properties; give each parameter a getter of the same name and compile with "
        + "-parameters, or make it a record, or add a constructor without parameters or a @JsonCreator";
  }

  @Override
  public String expects() {
    return "a dict with the properties of " + type.getRawClass().getSimpleName();
  }

  @Override
  public Object toJava(Value value) {
    // Jackson looks for subtypes with the thread's loader, which does not know the classes of --classpath.
    ClassLoader ofThread = Thread.currentThread().getContextClassLoader();
    ClassLoader own = type.getRawClass().getClassLoader();
    if (own == null || own.getParent() != ofThread) { // some threads of the JDK refuse any change of their loader
      return read(value);
    }
    Thread.currentThread().setContextClassLoader(own);
    try {
      return read(value);
    } finally {
      Thread.currentThread().setContextClassLoader(ofThread);
    }
  }

  private Object read(Value value) {
    return ObjectIds.occurIn(type.getRawClass()) ? ObjectIds.read(chosen -> read(chosen.readerFor(type), value))
        : read(mapper.readerFor(type), value);
  }

  /** Sets these properties of a bean that exists. */
  Object update(Object bean, Value properties) {
    return read(mapper.readerFor(type).withValueToUpdate(bean), properties);
  }

  private Object read(ObjectReader reader, Value value) {
    try (TokenBuffer tokens = new TokenBuffer(mapper, false)) {
      BeanProperties.write(tokens, BeanReading.withOneSpelling(type.getRawClass(), value));
      return reader.readValue(tokens.asParserOnFirstToken());
    } catch (IOException e) {
      String fields = !(e instanceof JsonMappingException located) ? "" : located.getPath().stream()
          .map(step -> step.getFieldName() != null ? step.getFieldName() : Integer.toString(step.getIndex()))
          .collect(Collectors.joining("."));
      throw fields.isEmpty() ? new IllegalArgumentException(BeanProperties.message(e), e)
          : UnfitPart.inField(fields, BeanProperties.message(e), e.getCause());
    }
  }

  @Override
  public Value toValue(Object object) {
    if (object == null) {
      return Value.none();
    }
    Object bean = LazyEntities.unwrap(object);
    return isWatched && !LazyEntities.isProxy(bean.getClass())
        ? CopyWatch.written(bean, type.getRawClass(), this::write) : write(bean);
  }

  private Value write(Object bean) {
    return ObjectIds.occurIn(bean.getClass()) ? ObjectIds.write(bean, chosen -> write(chosen, bean))
        : write(mapper, bean);
  }

  private Value write(ObjectMapper chosen, Object object) {
    try (TokenBuffer tokens = new CountedTokens(chosen)) {
      (type.isRecordType() ? chosen.writerFor(type) : chosen.writer()).writeValue(tokens, object);
      return valueAt(tokens.asParserOnFirstToken());
    } catch (IOException e) {
      throw new IllegalArgumentException(BeanProperties.message(e), e);
    }
  }

  /** Writes a bean as the annotations of the property around it say. */
  static Value writeAt(BeanProperty property, JavaType type, Object bean) {
    SerializerProvider provider = MAPPER.getSerializerProviderInstance();
    try (TokenBuffer tokens = new CountedTokens(MAPPER)) {
      JsonSerializer<Object> writer = provider.findValueSerializer(type, property);
      TypeSerializer types = provider.findTypeSerializer(type);
      if (types == null) {
        writer.serialize(bean, tokens, provider);
      } else {
        writer.serializeWithType(bean, tokens, provider, types);
      }
      return valueAt(tokens.asParserOnFirstToken());
    } catch (IOException e) {
      throw new IllegalArgumentException(BeanProperties.message(e), e);
    }
  }

  /** Most properties are in the buffer as values already, so a Java map in between would only cost time. */
  static Value valueAt(JsonParser in) throws IOException {
    if (in.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT) || in.hasToken(JsonToken.VALUE_NULL)) {
      Object embedded = in.getEmbeddedObject();
      return embedded instanceof Value counted ? counted
          : JavaValues.toValue(embedded instanceof RawValue raw ? raw.rawValue() : embedded);
    } else if (!in.hasToken(JsonToken.START_OBJECT)) {
      return JavaValues.toValue(MAPPER.readValue(in, Object.class));
    }
    Map<Value, Value> entries = new LinkedHashMap<>();
    for (String name = in.nextFieldName(); name != null; name = in.nextFieldName()) {
      in.nextToken();
      entries.put(Value.of(name), valueAt(in));
    }
    return new DictValue(entries);
  }
}
