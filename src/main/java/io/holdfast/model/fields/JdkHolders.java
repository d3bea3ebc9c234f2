package io.holdfast.model.fields;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.holdfast.model.fields.FieldLayout.Holding;
import io.holdfast.model.reference.PropertyChanges;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The classes of the JDK and of Vert.x that have one part: atomics, buffers, and views of one collection. */
@SuppressWarnings({"unchecked", "rawtypes"}) // a part is read as the type that it was written with
final class JdkHolders {
  static final String SET_FROM_MAP = "Collections.newSetFromMap";
  private static final TypeFactory TYPES = TypeFactory.defaultInstance();
  private static final Map<Class<?>, Holding> BY_CLASS = new HashMap<>();
  private static final Map<String, Holding> BY_NAME = new HashMap<>();

  static {
    mutable(AtomicInteger.class, Integer.class, AtomicInteger::new, AtomicInteger::get, AtomicInteger::set);
    mutable(AtomicLong.class, Long.class, AtomicLong::new, AtomicLong::get, AtomicLong::set);
    mutable(AtomicBoolean.class, Boolean.class, AtomicBoolean::new, AtomicBoolean::get, AtomicBoolean::set);
    mutable(LongAdder.class, Long.class, LongAdder::new, LongAdder::sum, (adder, sum) -> {
      adder.reset();
      adder.add(sum);
    });
    mutable(DoubleAdder.class, Double.class, DoubleAdder::new, DoubleAdder::sum, (adder, sum) -> {
      adder.reset();
      adder.add(sum);
    });
    mutable(StringBuilder.class, String.class, StringBuilder::new, StringBuilder::toString,
        (text, all) -> text.replace(0, text.length(), all));
    mutable(StringBuffer.class, String.class, StringBuffer::new, StringBuffer::toString,
        (text, all) -> text.replace(0, text.length(), all));
    mutable(Date.class, Long.class, () -> new Date(0), Date::getTime, Date::setTime);
    mutable(BitSet.class, byte[].class, BitSet::new, BitSet::toByteArray, (bits, bytes) -> {
      bits.clear();
      bits.or(BitSet.valueOf(bytes));
    });
    copied(Semaphore.class, Integer.class, Semaphore::availablePermits, Semaphore::new);
    if (ModuleLayer.boot().findModule("java.sql").isPresent()) {
      copied(java.sql.Timestamp.class, Instant.class, java.sql.Timestamp::toInstant, java.sql.Timestamp::from);
      copied(java.sql.Date.class, Long.class, Date::getTime, java.sql.Date::new);
    }
    copied(Random.class, byte[].class, SerialParts::ofRandom, SerialParts::toRandom);
    copied(AtomicIntegerArray.class, int[].class, all -> IntStream.range(0, all.length()).map(all::get).toArray(),
        AtomicIntegerArray::new);
    copied(AtomicLongArray.class, long[].class, all -> IntStream.range(0, all.length()).mapToLong(all::get).toArray(),
        AtomicLongArray::new);
    add(new Holding(Buffer.class.getName(), declared -> TYPES.constructType(byte[].class),
        buffer -> ((Buffer) buffer).getBytes(), bytes -> Buffer.buffer((byte[]) bytes), null, false),
        Buffer.buffer().getClass());
    add(new Holding(AtomicReference.class.getName(), declared -> declared.containedTypeOrUnknown(0),
        reference -> ((AtomicReference) reference).get(), AtomicReference::new,
        (reference, part) -> ((AtomicReference) reference).set(part), true), AtomicReference.class);
    add(new Holding(Optional.class.getName(), declared -> declared.containedTypeOrUnknown(0),
        optional -> ((Optional) optional).orElse(null), Optional::ofNullable, null, true), Optional.class);
    add(new Holding(JsonObject.class.getName(), declared -> TYPES.constructType(Map.class),
        json -> ((JsonObject) json).getMap(), map -> new JsonObject((Map) map), null, true), JsonObject.class);
    add(new Holding(JsonArray.class.getName(), declared -> TYPES.constructType(List.class),
        json -> ((JsonArray) json).getList(), list -> new JsonArray((List) list), null, true), JsonArray.class);
    if (ModuleLayer.boot().findModule("java.desktop").isPresent()) {
      BY_NAME.put(PropertyChanges.SUPPORT, new Holding(PropertyChanges.SUPPORT,
          declared -> TYPES.constructType(Object[].class), PropertyChanges::partsOf, PropertyChanges::make,
          PropertyChanges::fill, true));
    }
    pair(AbstractMap.SimpleEntry.class.getName(), pair -> new AbstractMap.SimpleEntry<>(pair[0], pair[1]));
    pair(AbstractMap.SimpleImmutableEntry.class.getName(),
        pair -> new AbstractMap.SimpleImmutableEntry<>(pair[0], pair[1]));
    pair("Map.entry", pair -> Map.entry(pair[0], pair[1]));

    view("unmodifiableCollection", Collection.class, Collections::unmodifiableCollection, new ArrayList<>());
    view("unmodifiableList", List.class, Collections::unmodifiableList, new ArrayList<>(), new LinkedList<>());
    view("unmodifiableSet", Set.class, Collections::unmodifiableSet, new HashSet<>());
    view("unmodifiableSortedSet", SortedSet.class, Collections::unmodifiableSortedSet, new TreeSet<>());
    view("unmodifiableNavigableSet", NavigableSet.class, Collections::unmodifiableNavigableSet, new TreeSet<>());
    view("unmodifiableMap", Map.class, Collections::unmodifiableMap, new HashMap<>());
    view("unmodifiableSortedMap", SortedMap.class, Collections::unmodifiableSortedMap, new TreeMap<>());
    view("unmodifiableNavigableMap", NavigableMap.class, Collections::unmodifiableNavigableMap, new TreeMap<>());
    view("synchronizedCollection", Collection.class, Collections::synchronizedCollection, new ArrayList<>());
    view("synchronizedList", List.class, Collections::synchronizedList, new ArrayList<>(), new LinkedList<>());
    view("synchronizedSet", Set.class, Collections::synchronizedSet, new HashSet<>());
    view("synchronizedSortedSet", SortedSet.class, Collections::synchronizedSortedSet, new TreeSet<>());
    view("synchronizedNavigableSet", NavigableSet.class, Collections::synchronizedNavigableSet, new TreeSet<>());
    view("synchronizedMap", Map.class, Collections::synchronizedMap, new HashMap<>());
    view("synchronizedSortedMap", SortedMap.class, Collections::synchronizedSortedMap, new TreeMap<>());
    view("synchronizedNavigableMap", NavigableMap.class, Collections::synchronizedNavigableMap, new TreeMap<>());
    add(new Holding("Comparator.reversed", declared -> TYPES.constructType(Comparator.class),
        order -> ((Comparator) order).reversed(), order -> Collections.reverseOrder((Comparator) order), null, true),
        Collections.reverseOrder(String.CASE_INSENSITIVE_ORDER).getClass());
    add(new Holding("Arrays.asList", declared -> TYPES.constructType(Object[].class), JdkHolders::viewed,
        array -> Arrays.asList((Object[]) array), null, true), Arrays.asList().getClass());
    add(new Holding(SET_FROM_MAP, declared -> TYPES.constructType(Map.class), JdkHolders::viewed,
        JdkHolders::setFromMap, null, true), Collections.newSetFromMap(new HashMap<>()).getClass());
  }

  private JdkHolders() {
  }

  /** Returns null if the class is none of these. */
  static Holding of(Class<?> type) {
    return type == Buffer.class || type.getName().equals(PropertyChanges.SUPPORT) ? BY_NAME.get(type.getName())
        : BY_CLASS.get(type);
  }

  static Holding named(String name) {
    return BY_NAME.get(name);
  }

  private static void add(Holding holding, Class<?> type) {
    BY_CLASS.put(type, holding);
    BY_NAME.put(holding.name(), holding);
  }

  private static <T, P> void mutable(Class<T> type, Class<P> part, Supplier<T> empty, Function<T, P> read,
      BiConsumer<T, P> fill) {
    JavaType partType = TYPES.constructType(part);
    add(new Holding(type.getName(), declared -> partType, object -> read.apply((T) object), contents -> {
      T made = empty.get();
      fill.accept(made, (P) contents);
      return made;
    }, (object, contents) -> fill.accept((T) object, (P) contents), false), type);
  }

  private static <T, P> void copied(Class<T> type, Class<P> part, Function<T, P> read, Function<P, T> make) {
    add(new Holding(type.getName(), declared -> TYPES.constructType(part), object -> read.apply((T) object),
        contents -> make.apply((P) contents), null, false), type);
  }

  private static void pair(String name, Function<Object[], Map.Entry<?, ?>> make) {
    add(new Holding(name, declared -> TYPES.constructType(Object[].class),
        entry -> new Object[] {((Map.Entry) entry).getKey(), ((Map.Entry) entry).getValue()},
        pair -> make.apply((Object[]) pair), null, false), make.apply(new Object[] {"", ""}).getClass());
  }

  /** @param samples one for each class that the method can return */
  private static <T> void view(String method, Class<T> type, UnaryOperator<T> make, Object... samples) {
    Holding holding = new Holding("Collections." + method,
        declared -> declared.isContainerType() ? declared : TYPES.constructType(type), JdkHolders::viewed,
        part -> make.apply((T) part), null, true);
    Arrays.stream(samples).forEach(sample -> add(holding, make.apply((T) sample).getClass()));
  }

  /** A view would serialize the collection behind it first. */
  private static Object viewed(Object view) {
    Object part = SerialParts.of(view).get(1);
    if (part instanceof Collection || part instanceof Map || part instanceof Object[]) {
      return part;
    } else if (JdkContainers.isSerialProxy(part)) {
      return JdkContainers.copyOf(view);
    }
    throw new UnfitField("holds a view of a collection that hides itself, such as an EnumSet; keep the collection, and "
        + "make the view in the method that needs it");
  }

  /** The JDK takes only an empty map. */
  private static Object setFromMap(Object part) {
    Map<Object, Boolean> map = (Map<Object, Boolean>) part;
    List<Object> members = new ArrayList<>(map.keySet());
    map.clear();
    Set<Object> set = Collections.newSetFromMap(map);
    set.addAll(members);
    return set;
  }
}
