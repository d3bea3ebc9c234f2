package io.holdfast.model;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.binding.ContainerUse;
import io.holdfast.model.binding.Conversion;
import io.holdfast.model.binding.Conversions;
import io.holdfast.model.binding.JacksonMarks;
import io.holdfast.model.binding.LazyHandle;
import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.binding.UnfitPart;
import io.holdfast.model.binding.beans.HiddenProperties;
import io.holdfast.model.binding.records.MarkedRecord;
import io.holdfast.model.binding.schemas.JavaSchemas;
import io.holdfast.model.binding.schemas.StoredKind;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.schema.ImpliedDefaults;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.RecordEntries;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Converts one record class to values and back: a record is the dict of its components, by their names in snake case.
 * Python takes no dict as a key: there a record is the tuple of its components. Journals keep facts in this form.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class RecordShape implements Conversion {
  private static final int SCALAR_WEIGHT = 8;
  private static final Value STATE = Value.of("state");
  private static final List<Value> OF_CHANGE = Stream.of("actor", "key", "number", "version").map(Value::of).toList();
  private static final MethodType ACCESSOR = MethodType.methodType(Object.class, Object.class);
  private static final MethodType LONG_ACCESSOR = MethodType.methodType(long.class, Object.class);
  private static final MethodType CONSTRUCTOR = MethodType.methodType(Object.class, Object[].class);

  private final Class<?> type;
  private final String name;
  private final StringValue[] names;
  private final StringValue[] inJava; // null for a component that has no other name
  private final Conversion[] conversions;
  private final MethodHandle[] accessors;
  private final MethodHandle[] longAccessors; // null for components of other types
  private final boolean[] absentIfEmpty;
  private final boolean mayLackComponents;
  private final LazyHandle constructor;
  private final Class<?> state; // null unless it has a record of that name, as a user's item of ChangesTo has

  /** The shape of a fact: what may be null in it is an {@code Optional}. */
  public RecordShape(Class<?> type) {
    this(type, new Conversions(Conversions.TypeUse.DECLARED_PARAMETER));
  }

  private RecordShape(Class<?> fact, Conversions parts) {
    this(TypeFactory.defaultInstance().constructType(fact), parts);
    Arrays.setAll(conversions, i -> MarkedRecord.ifMarked(fact, conversions[i]));
    if (!parts.annotatedRecords().isEmpty()) { // a snapshot must not lose what a replay has read, in whichever fact
      Class<?> facts = Arrays.stream(fact.getInterfaces()).filter(Class::isSealed).findFirst().orElse(fact);
      Arrays.setAll(conversions, i -> Conversion.of(conversions[i].expects(),
          ContainerUse.converting(facts, conversions[i]::toJava),
          ContainerUse.converting(facts, conversions[i]::toValue)));
    }
    if (parts.hasBeans()) {
      Arrays.setAll(conversions, i -> HiddenProperties.storing(conversions[i]));
    }
  }

  /**
   * @param parts finds the conversions of the components
   * @throws IllegalArgumentException when a component can never be a value, or the record cannot be read
   */
  public RecordShape(JavaType record, Conversions parts) {
    type = record.getRawClass();
    if (!type.isRecord()) {
      throw new IllegalArgumentException(type.getName() + " is not a record");
    }
    name = Names.snakeCase(type.getSimpleName());
    RecordComponent[] components = type.getRecordComponents();
    names = new StringValue[components.length];
    inJava = new StringValue[components.length];
    conversions = new Conversion[components.length];
    accessors = new MethodHandle[components.length];
    longAccessors = new MethodHandle[components.length];
    absentIfEmpty = new boolean[components.length];
    mayLackComponents = Arrays.stream(components).anyMatch(each -> each.isAnnotationPresent(AbsentIfEmpty.class));
    state = Arrays.stream(components).filter(each -> each.getName().equals("state"))
        .map(each -> TypeFactory.defaultInstance().resolveMemberType(each.getGenericType(), record.getBindings()))
        .map(each -> each.hasRawClass(Optional.class) ? each.containedTypeOrUnknown(0) : each)
        .filter(each -> each.isRecordType() && !each.isTypeOrSubTypeOf(Value.class)).findAny()
        .map(JavaType::getRawClass).orElse(null);
    Set<StringValue> taken = new HashSet<>();
    try {
      MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
      for (int i = 0; i < components.length; i++) {
        names[i] = new StringValue(Names.snakeCase(components[i].getName()));
        if (!taken.add(names[i])) {
          throw new IllegalArgumentException("two components of the record " + type.getName() + " are called '"
              + names[i].value() + "' as values; rename one");
        }
        if (!names[i].value().equals(components[i].getName()) && !JacksonMarks.areOn(type)) {
          inJava[i] = new StringValue(components[i].getName());
        }
        conversions[i] = conversion(components[i], record, parts);
        absentIfEmpty[i] = components[i].isAnnotationPresent(AbsentIfEmpty.class);
        MethodHandle accessor = lookup.unreflect(components[i].getAccessor());
        accessors[i] = accessor.asType(ACCESSOR);
        longAccessors[i] = components[i].getType() == long.class ? accessor.asType(LONG_ACCESSOR) : null;
      }
      Class<?>[] types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      constructor = new LazyHandle(lookup.unreflectConstructor(type.getDeclaredConstructor(types)), types.length,
          CONSTRUCTOR);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("the record " + type.getName() + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static Conversion conversion(RecordComponent component, JavaType record, Conversions parts) {
    try {
      return parts.of(component.getGenericType(), record.getBindings());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("component '" + component.getName() + "' of the record "
          + record.getRawClass().getName() + ": " + e.getMessage(), e);
    }
  }

  /** The name of the record class in snake case. */
  public String name() {
    return name;
  }

  /** What each component is written as, by its name: {@code integer}, {@code string or null} … */
  public Map<String, String> components() {
    return StoredKind.ofComponents(type);
  }

  /** The names of the components in snake case, in their order. */
  public List<String> names() {
    return Arrays.stream(names).map(StringValue::value).toList();
  }

  @Override
  public String expects() {
    return "a dict with " + String.join(", ", names());
  }

  @Override
  public Object toJava(Value value) {
    Object[] arguments = new Object[names.length];
    if (value instanceof DictValue given) {
      DictValue dict = state == null ? given : inChange(given, state);
      boolean lacksCollection = false;
      for (int i = 0; i < names.length; i++) {
        Value part = dict.entries().get(names[i]);
        part = part == null && inJava[i] != null ? dict.entries().get(inJava[i]) : part;
        arguments[i] = part == null && absentIfEmpty[i] ? Optional.empty() : part(i, part);
        lacksCollection |= ImpliedDefaults.isOne(part);
      }
      if (lacksCollection) {
        leaveToConstructor(dict, arguments);
      }
    } else if (value instanceof TupleValue tuple && takesTupleOf(tuple.items().size())) {
      for (int i = 0; i < names.length; i++) {
        arguments[i] = i < tuple.items().size() ? part(i, tuple.items().get(i)) : Optional.empty();
      }
    } else {
      throw Conversion.not(value);
    }
    return construct(arguments);
  }

  private boolean takesTupleOf(int size) {
    return size == names.length
        || size < names.length && IntStream.range(size, names.length).allMatch(i -> absentIfEmpty[i]);
  }

  /** As {@link #toJava} of the dict that has these values, in the order of {@link #names()}. */
  public Object ofComponents(Value[] parts) {
    if (state != null) {
      return toJava(RecordEntries.dict(names, parts));
    }
    Object[] arguments = new Object[parts.length];
    for (int i = 0; i < parts.length; i++) {
      arguments[i] = part(i, parts[i]);
    }
    return construct(arguments);
  }

  /** A consumer may take an item of {@link ChangesTo} as any record with a {@code state}. Other values stay. */
  private static DictValue inChange(DictValue item, Class<?> state) {
    Value stored = item.entries().get(STATE);
    if (stored == null || !item.entries().keySet().containsAll(OF_CHANGE)) {
      return item;
    }
    Map<Value, Value> all = new LinkedHashMap<>(item.entries());
    try {
      all.put(STATE, new ReadPolicy(ReadFor.TYPED_READ, List::of).read(stored, JavaSchemas.of(state)));
    } catch (IllegalArgumentException unfit) {
      throw new IllegalArgumentException(unfit.getMessage() + ". 'holdfast migrate' sends the states again, in the "
          + "form of their class", unfit);
    }
    return new DictValue(all);
  }

  /** Passes null for each missing collection for which the constructor has a default. */
  private void leaveToConstructor(DictValue dict, Object[] arguments) {
    for (int i = 0; i < names.length; i++) {
      if (ImpliedDefaults.isOne(dict.entries().get(names[i]))) {
        Object empty = arguments[i];
        arguments[i] = null;
        try {
          arguments[i] = part(construct(arguments), i) == null ? empty : null;
        } catch (RuntimeException refusesNull) {
          arguments[i] = empty;
        }
      }
    }
  }

  /** Returns a copy of the record with other values for the components at these indexes. */
  public Object with(Object record, Map<Integer, Value> replaced) {
    Object[] arguments = new Object[names.length];
    Arrays.setAll(arguments, i -> replaced.containsKey(i) ? part(i, replaced.get(i)) : part(record, i));
    return construct(arguments);
  }

  private Object construct(Object[] arguments) {
    try {
      return (Object) constructor.get().invokeExact(arguments);
    } catch (HoldfastException | IllegalArgumentException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalArgumentException("the record " + type.getSimpleName() + " refuses it: " + e, e);
    }
  }

  /** @param value null if it is missing */
  private Object part(int index, Value value) {
    try {
      return value == null ? conversions[index].ofMissing() : conversions[index].toJava(value);
    } catch (IllegalArgumentException e) {
      String component = names[index].value();
      throw UnfitPart.inField(component,
          "'" + component + "' takes " + conversions[index].expects() + ", " + e.getMessage(), e);
    }
  }

  /** The value of one component, by its index in {@link #names()}. */
  public Value value(Object object, int index) {
    Object part = part(object, index);
    return absentIfEmpty[index] && Optional.empty().equals(part) ? Value.none() : conversions[index].toValue(part);
  }

  @Override
  public Value toValue(Object object) {
    if (object == null) {
      return Value.none();
    }
    Value[] parts = new Value[names.length];
    ResultLimit limit = ResultLimit.current();
    for (int i = 0; i < parts.length; i++) {
      parts[i] = limit.count(value(object, i));
    }
    return dict(parts);
  }

  @Override
  public Value toValueAfter(Value earlier, Object object) {
    if (object == null) {
      return Value.none();
    }
    Map<Value, Value> before = earlier instanceof DictValue dict ? dict.entries() : Map.of();
    Value[] parts = new Value[names.length];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = conversions[i].toValueAfter(before.get(names[i]), part(object, i));
    }
    return dict(parts);
  }

  private DictValue dict(Value[] parts) {
    if (!mayLackComponents) {
      return RecordEntries.dict(names, parts);
    }
    Value[] present = new Value[names.length];
    int count = 0;
    for (int i = 0; i < names.length; i++) {
      if (!absentIfEmpty[i] || parts[i] != Value.none()) {
        present[count] = names[i];
        parts[count++] = parts[i];
      }
    }
    return RecordEntries.dict(Arrays.copyOf(present, count), Arrays.copyOf(parts, count));
  }

  @Override
  public Value toKey(Object object) {
    Value[] parts = new Value[names.length];
    ResultLimit limit = ResultLimit.current();
    for (int i = 0; i < parts.length; i++) {
      parts[i] = limit.count(conversions[i].toKey(part(object, i)));
    }
    return Value.tuple(parts);
  }

  /**
   * Estimates how many bytes the components take when they are written. Stops counting soon after {@code enough}, and
   * makes no values of what can be weighed as it is.
   */
  public long weigh(Object object, long enough) {
    long weight = 0;
    for (int i = 0; i < names.length && weight < enough; i++) {
      Object part = longAccessors[i] != null ? null : part(object, i);
      if (part == null || part instanceof Number || part instanceof Boolean) {
        weight += SCALAR_WEIGHT;
      } else if (part instanceof String text) {
        weight += SCALAR_WEIGHT + text.length();
      } else {
        Value value = part instanceof Value known ? known : conversions[i].toValue(part);
        weight += value instanceof IntValue ? SCALAR_WEIGHT
            : value instanceof StringValue text ? SCALAR_WEIGHT + text.value().length() : Weight.of(value, enough);
      }
    }
    return weight;
  }

  /** As {@link #part(Object, int)} for a component of the type {@code long}, without boxing it. */
  public long longPart(Object record, int index) {
    try {
      return (long) longAccessors[index].invokeExact(record);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalArgumentException(type.getSimpleName() + ": " + e.getMessage(), e);
    }
  }

  public Object part(Object record, int index) {
    try {
      return (Object) accessors[index].invokeExact(record);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalArgumentException(type.getSimpleName() + ": " + e.getMessage(), e);
    }
  }
}
