package io.holdfast.model.binding;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeBindings;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.JavaValues;
import io.holdfast.model.RecordShape;
import io.holdfast.model.Wait;
import io.holdfast.model.binding.beans.BeanConversion;
import io.holdfast.model.binding.beans.CopyWatch;
import io.holdfast.model.binding.beans.DataObjectConversion;
import io.holdfast.model.binding.beans.ProgramModules;
import io.holdfast.model.binding.records.AnnotatedRecord;
import io.holdfast.model.binding.records.ImmutableRecord;
import io.holdfast.model.binding.records.MarkedRecord;
import io.holdfast.model.binding.records.ReusingList;
import io.holdfast.model.reference.ProxyConversion;
import io.holdfast.value.NoneValue;
import io.holdfast.value.Value;
import io.vertx.core.json.JsonObject;
import java.io.Serializable;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the {@link Conversion} of a Java type, or refuses the type because it can never be a value. Types are looked at
 * here, when a shared type is read; calls only use what was found. Not thread-safe; what it finds is.
 */
@ApiStatus.Internal
public final class Conversions {
  /** Where a type is used: what that asks of it. */
  public enum TypeUse {
    /** In a {@link SharedType}: null is refused, unless the type is an {@code Optional} or a {@link Value}. */
    DECLARED_PARAMETER(false, true),
    /**
     * The same in a call that an actor has made. It may have written null for any reference. A component that is
     * missing is still refused, because another version has written that value.
     */
    PARAMETER_FROM_ACTOR(true, true),
    /** What a client reads, and what a plain class is called with or keeps as its state. */
    ANY(true, true),
    /** The state of an actor. As {@link #ANY}, but what an operation leaves as it is, is not converted again. */
    STATE_OF_ACTOR(true, true),
    /** What a plain class returns: it is never read back into that class. */
    PLAIN_RESULT(true, false);

    private final boolean nulls;
    private final boolean reads;

    TypeUse(boolean nulls, boolean reads) {
      this.nulls = nulls;
      this.reads = reads;
    }
  }

  /** Types of which only the object says what it is. */
  private static final Set<Class<?>> OPEN = Set.of(Object.class, Number.class, Comparable.class, Serializable.class);
  private static final Set<Class<?>> WHOLE_NUMBERS = Set.of(Byte.class, Short.class, Integer.class, Long.class,
      BigInteger.class);

  public static final Set<Class<?>> TAKE_NONE = Set.of(Optional.class, OptionalInt.class, OptionalLong.class,
      OptionalDouble.class, Wait.class);

  private final TypeUse use;
  private final Predicate<Class<?>> isReference;
  private final Map<JavaType, Conversion> found = new HashMap<>();
  private final List<AnnotatedRecord> annotated = new ArrayList<>();
  private boolean passesValuesOn;
  private boolean hasReferences;
  private boolean hasBeans;
  private boolean hasSecondForm;

  public Conversions(TypeUse use) {
    this(use, any -> false);
  }

  /** @param isReference which interfaces are read as proxies */
  public Conversions(TypeUse use, Predicate<Class<?>> isReference) {
    this.use = use;
    this.isReference = isReference;
  }

  /**
   * The conversion of a type as it is declared.
   *
   * @param variables what the type variables in it stand for
   * @throws IllegalArgumentException when no object of the type has a value; the message says what to use instead
   */
  public Conversion of(Type type, TypeBindings variables) {
    return of(TypeFactory.defaultInstance().resolveMemberType(type, variables));
  }

  /** @throws IllegalArgumentException as above */
  public Conversion of(JavaType type) {
    Conversion known = found.get(type);
    if (known != null) {
      return known;
    }
    boolean nulls = use.nulls && !type.isPrimitive() && !takesNone(type.getRawClass());
    ReferenceConversion reference = new ReferenceConversion(type, nulls, use != TypeUse.PARAMETER_FROM_ACTOR);
    found.put(type, reference); // for a type that holds itself, such as a tree's node
    try {
      reference.made = make(type);
    } catch (RuntimeException | Error refused) {
      found.clear(); // the conversions of its parts may refer to it
      throw refused;
    }
    Conversion made = nulls ? reference : reference.made;
    found.put(type, made);
    return made;
  }

  /** Whether it makes something of its own of None. */
  private static boolean takesNone(Class<?> type) {
    return TAKE_NONE.contains(type) || Value.class.isAssignableFrom(type);
  }

  private Conversion make(JavaType type) {
    Class<?> raw = type.getRawClass();
    Conversion scalar = ScalarConversions.of(raw);
    if (scalar != null) {
      return scalar;
    }
    Conversion ofJdk = use.reads ? JdkConversion.of(raw) : JdkConversion.toWrite(raw);
    if (ofJdk != null) {
      return ofJdk;
    }
    passesValuesOn |= Value.class.isAssignableFrom(raw) || OPEN.contains(raw);
    if (Value.class.isAssignableFrom(raw)) {
      Function<Object, Value> counted = value -> ResultLimit.countWhole((Value) value);
      return raw == Value.class ? Conversion.of("any value", value -> value, counted)
          : Conversion.of(kind(raw), raw::cast, counted);
    }
    if (raw == HoldfastException.class) {
      return ErrorConversion.INSTANCE;
    }
    if (OPEN.contains(raw) || raw == Enum.class && !use.reads) {
      hasBeans = true;
      return Conversion.of("any value", value -> raw.cast(JavaValues.toJava(value)), JavaValues::toValue);
    }
    Conversion container = container(type, this::of);
    if (container != null) {
      return container;
    }
    if (PairConversion.converts(raw, use.reads)) {
      JavaType[] parts = type.findTypeParameters(Map.Entry.class);
      return new PairConversion(raw, of(part(parts, 0)), of(part(parts, 1)));
    }
    if (ProgramModules.decide(type)) {
      hasBeans = true;
      return ProgramModules.conversionOf(type, use.reads);
    }
    if (raw.isEnum()) {
      return EnumConversion.of(raw);
    }
    if (raw.isRecord() || SealedConversion.isOne(raw)) {
      Conversion plain = raw.isRecord() ? record(type) : new SealedConversion(type, this);
      return isForState() ? ImmutableRecord.orPlain(type, plain) : plain;
    }
    if (raw.isInterface() && isReference.test(raw)) {
      hasReferences = true;
      return new ProxyConversion(type, false, null);
    }
    return bean(type);
  }

  /** Returns null unless the type is an Optional, an array, a map or a collection. */
  public Conversion container(JavaType type, Function<JavaType, Conversion> contents) {
    return container(type, this::key, contents);
  }

  public Conversion container(JavaType type, Function<JavaType, Conversion> ofKeys,
      Function<JavaType, Conversion> contents) {
    Class<?> raw = type.getRawClass();
    Consumer<Object> watch = container -> CopyWatch.writtenItems(container, raw);
    if (raw == Optional.class) {
      return optional(contents.apply(type.containedTypeOrUnknown(0)));
    }
    if (raw.isArray()) {
      return CollectionConversions.array(raw.getComponentType(), contents.apply(type.getContentType()));
    }
    if (Map.class.isAssignableFrom(raw)) {
      JavaType[] parts = type.findTypeParameters(Map.class);
      JavaType key = part(parts, 0);
      Conversion keys = ofKeys.apply(key);
      Conversion items = contents.apply(part(parts, 1));
      Conversion map = CollectionConversions.map(type, keys, items, use.reads,
          isParameter() && (WHOLE_NUMBERS.contains(key.getRawClass()) || key.hasRawClass(BigDecimal.class)),
          watch);
      return isForState() ? CollectionConversions.reusingMap(map, keys, items) : map;
    }
    if (raw == Iterable.class || Collection.class.isAssignableFrom(raw)) {
      Conversion items = contents.apply(part(type.findTypeParameters(Iterable.class), 0));
      Conversion all = CollectionConversions.collection(type, items, use.reads, watch);
      return isForState() && raw != Iterable.class && !Set.class.isAssignableFrom(raw)
          ? new ReusingList(all, raw, items) : all;
    }
    return null;
  }

  private Conversion bean(JavaType type) {
    hasBeans = true;
    Supplier<Conversion> usual = () -> BeanConversion.of(type, this, use.reads);
    if (DataObjectConversion.isOne(type.getRawClass())) {
      if (!BeanConversion.isOfVertx(type.getRawClass()) && orNull(usual) != null) {
        noteSecondForm();
      }
      return new DataObjectConversion(type);
    } else if (!SealedConversion.isOfKotlin(type)) {
      return usual.get();
    } else if (use.reads) {
      return new SealedConversion(type, this);
    }
    Conversion tagged = orNull(() -> new SealedConversion(type, this));
    return tagged != null ? tagged : usual.get();
  }

  /** Returns null in place of a refusal, and still knows the types whose conversions are being made. */
  public Conversion orNull(Supplier<Conversion> attempt) {
    Map<JavaType, Conversion> before = new HashMap<>(found);
    try {
      return attempt.get();
    } catch (IllegalArgumentException refused) {
      found.clear();
      found.putAll(before);
      return null;
    }
  }

  public void noteSecondForm() {
    hasSecondForm = true;
  }

  /** Returns true if one of the types so far is written differently in the plain {@link RecordForm}. */
  public boolean hasTwoForms() {
    return hasSecondForm || !annotated.isEmpty();
  }

  /** Returns true if one of the types so far can hold an object of a user's class that is no record. */
  public boolean hasBeans() {
    return hasBeans;
  }

  /** Returns true if one of the types so far can hold a proxy. */
  public boolean hasReferences() {
    return hasReferences;
  }

  boolean isForState() {
    return use == TypeUse.STATE_OF_ACTOR;
  }

  /** Returns true if one of the types so far can hold a {@link Value} that a user's code has made. */
  public boolean passesValuesOn() {
    return passesValuesOn;
  }

  /** The conversion of a record that is never null. */
  public Conversion record(JavaType type) {
    if (ProgramModules.decide(type)) {
      throw new IllegalArgumentException("a Jackson module cannot give its form to " + type.getRawClass().getName()
          + ", because it is a whole state or a record of a sealed interface; annotate the record instead");
    }
    RecordShape plain = new RecordShape(type, this);
    if (!JacksonMarks.areOn(type.getRawClass())) {
      return MarkedRecord.ifMarked(type.getRawClass(), plain);
    }
    AnnotatedRecord record = new AnnotatedRecord(type, plain);
    annotated.add(record);
    return MarkedRecord.ifMarked(type.getRawClass(), record);
  }

  /** The annotated records in the types that were converted so far. */
  public List<AnnotatedRecord> annotatedRecords() {
    return annotated;
  }

  /** Throws an {@link IllegalArgumentException} if the annotations of one of them cannot be followed. */
  public void requireUsableAnnotations() {
    annotated.forEach(AnnotatedRecord::requireUsable);
  }

  /** Returns true if Jackson writes the objects of this class property by property. */
  public boolean isBean(JavaType type) {
    Conversion conversion = of(type);
    return (conversion instanceof ReferenceConversion reference ? reference.made : conversion)
        instanceof BeanConversion;
  }

  public Conversion key(JavaType type) {
    Conversion key = of(type);
    if (Map.class.isAssignableFrom(type.getRawClass()) || type.getRawClass() == JsonObject.class
        || isBean(type) || !type.isEnumType() && DataObjectConversion.isOne(type.getRawClass())
        || use.reads && !SealedConversion.isOne(type.getRawClass()) && SealedConversion.isOfKotlin(type)) {
      throw new IllegalArgumentException(type.getRawClass().getName() + " can never be the key of a map, because it "
          + "is a dict as a value; use text, a number or a record as the key");
    }
    return isParameter() && WHOLE_NUMBERS.contains(type.getRawClass()) ? CollectionConversions.numberKey(key) : key;
  }

  private boolean isParameter() {
    return use == TypeUse.DECLARED_PARAMETER || use == TypeUse.PARAMETER_FROM_ACTOR;
  }

  /** {@code a dict}, {@code an int}. */
  private static String kind(Class<?> value) {
    String kind = value.getSimpleName().replace("Value", "").toLowerCase(Locale.ROOT);
    return ("aeiou".indexOf(kind.charAt(0)) < 0 ? "a " : "an ") + kind;
  }

  private static JavaType part(JavaType[] parts, int index) {
    return parts.length > index ? parts[index] : TypeFactory.unknownType();
  }

  private static Conversion optional(Conversion inner) {
    return Conversion.of(inner.expects().endsWith(" or null") ? inner.expects() : inner.expects() + " or null",
        value -> value == NoneValue.NONE ? Optional.empty() : Optional.of(inner.toJava(value)),
        object -> ((Optional<?>) object).map(inner::toValue).orElse(Value.none()));
  }

  /** A reference to an object: it may be null, or inside an object of the same type, whose conversion is being made. */
  private static final class ReferenceConversion implements Conversion {
    private final JavaType type;
    private final boolean nulls;
    private final boolean mayBeMissing;
    private Conversion made;

    ReferenceConversion(JavaType type, boolean nulls, boolean mayBeMissing) {
      this.mayBeMissing = mayBeMissing;
      this.type = type;
      this.nulls = nulls;
    }

    @Override
    public String expects() {
      return made == null ? "a " + type.getRawClass().getSimpleName() : made.expects();
    }

    @Override
    public Object toJava(Value value) {
      return nulls && value == NoneValue.NONE ? null : made.toJava(value);
    }

    @Override
    public Object ofMissing() {
      return mayBeMissing ? toJava(NoneValue.NONE) : made.ofMissing();
    }

    @Override
    public Value toValue(Object object) {
      return made.toValue(object);
    }

    @Override
    public Value toValueAfter(Value earlier, Object object) {
      return made.toValueAfter(earlier, object);
    }

    @Override
    public Value toKey(Object object) {
      return object == null ? Value.none() : made.toKey(object);
    }
  }
}
