package io.holdfast.model.fields;

import io.holdfast.model.fields.FieldLayout.Items;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The collections and maps of the JDK. */
@SuppressWarnings({"unchecked", "rawtypes"}) // the items are read as the types that they were written with
final class JdkContainers {
  /** The first of these that fits a declared type is stored without its name. The order is a stored format. */
  private static final List<Class<?>> USUAL = List.of(ArrayList.class, LinkedHashSet.class, ArrayDeque.class,
      TreeSet.class, LinkedBlockingQueue.class, LinkedBlockingDeque.class, LinkedHashMap.class, TreeMap.class,
      ConcurrentHashMap.class, ConcurrentSkipListMap.class);
  private static final Map<Class<?>, Items> BY_CLASS = new HashMap<>();
  private static final Map<String, Items> BY_NAME = new HashMap<>();

  static {
    Stream.<Supplier<Object>>of(ArrayList::new, LinkedList::new, ArrayDeque::new, Vector::new, Stack::new,
        CopyOnWriteArrayList::new, CopyOnWriteArraySet::new, HashSet::new, LinkedHashSet::new,
        ConcurrentLinkedQueue::new, ConcurrentLinkedDeque::new, LinkedTransferQueue::new, HashMap::new,
        ConcurrentHashMap::new, Hashtable::new, IdentityHashMap::new)
        .forEach(empty -> ruled(empty.get().getClass(), any -> null, none -> empty.get()));
    ruled(TreeSet.class, TreeSet::comparator, order -> new TreeSet<>((Comparator) order));
    ruled(TreeMap.class, TreeMap::comparator, order -> new TreeMap<>((Comparator) order));
    ruled(ConcurrentSkipListSet.class, ConcurrentSkipListSet::comparator,
        order -> new ConcurrentSkipListSet<>((Comparator) order));
    ruled(ConcurrentSkipListMap.class, ConcurrentSkipListMap::comparator,
        order -> new ConcurrentSkipListMap<>((Comparator) order));
    ruled(PriorityQueue.class, PriorityQueue::comparator, order -> new PriorityQueue<>((Comparator) order));
    ruled(PriorityBlockingQueue.class, PriorityBlockingQueue::comparator,
        order -> new PriorityBlockingQueue<>(1, (Comparator) order));
    ruled(LinkedBlockingQueue.class, JdkContainers::capacity, most -> new LinkedBlockingQueue<>(room(most)));
    ruled(LinkedBlockingDeque.class, JdkContainers::capacity, most -> new LinkedBlockingDeque<>(room(most)));
    ruled(ArrayBlockingQueue.class, JdkContainers::capacity, most -> new ArrayBlockingQueue<>((Integer) most));
    ruled(LinkedHashMap.class, JdkContainers::accessOrder,
        byAccess -> new LinkedHashMap<>(16, 0.75f, byAccess != null));
    ruled(EnumMap.class, JdkContainers::enumOfKeys, type -> new EnumMap<>((Class) type));
    ruled(Properties.class, JdkContainers::requireNoDefaults, none -> new Properties());
    add(new Items(EnumSet.class.getName(), false, JdkContainers::enumOfMembers, type -> EnumSet.noneOf((Class) type),
        null), EnumSet.noneOf(TimeUnit.class), EnumSet.noneOf(Character.UnicodeScript.class));
    add(new Items("ConcurrentHashMap.newKeySet", false, JdkContainers::requireOwnMap,
        none -> ConcurrentHashMap.newKeySet(), null), ConcurrentHashMap.newKeySet());
    add(new Items("List.of", false, JdkContainers::takesNull, takesNull -> takesNull == null ? new ArrayList<>()
        : new LinkedList<>(), items -> items instanceof ArrayList<?> all ? List.copyOf(all)
        : ((List<?>) items).stream().toList()), List.of(), List.of(1));
    frozen("Set.of", ArrayList::new, items -> Set.of(((List<?>) items).toArray()), Set.of(), Set.of(1));
    frozen("Map.of", LinkedHashMap::new, map -> Map.copyOf((Map<?, ?>) map), Map.of(), Map.of(1, 1));
    frozen("Collections.emptyList", ArrayList::new, none -> Collections.emptyList(), Collections.emptyList());
    frozen("Collections.emptySet", ArrayList::new, none -> Collections.emptySet(), Collections.emptySet());
    frozen("Collections.emptyMap", HashMap::new, none -> Collections.emptyMap(), Collections.emptyMap());
    frozen("Collections.singletonList", ArrayList::new, one -> Collections.singletonList(((List<?>) one).get(0)),
        Collections.singletonList(1));
    frozen("Collections.singleton", ArrayList::new, one -> Collections.singleton(((List<?>) one).get(0)),
        Collections.singleton(1));
    frozen("Collections.singletonMap", IdentityHashMap::new, one -> ((Map<?, ?>) one).entrySet().stream()
        .map(only -> Collections.singletonMap(only.getKey(), only.getValue())).findAny().orElseThrow(),
        Collections.singletonMap(1, 1));
  }

  private JdkContainers() {
  }

  /** Returns null if the class is none of these. */
  static Items of(Class<?> type) {
    return type == EnumSet.class ? BY_NAME.get(type.getName()) : BY_CLASS.get(type);
  }

  static Items named(String name) {
    return BY_NAME.get(name);
  }

  /** The class that a collection or map of this declared type has if the state names none; null if there is none. */
  static Items usualFor(Class<?> declared, boolean isMap) {
    Items own = of(declared);
    return own != null ? own.isMap() == isMap ? own : null : USUAL.stream().filter(declared::isAssignableFrom)
        .map(BY_CLASS::get).filter(items -> items.isMap() == isMap).findFirst().orElse(null);
  }

  private static void add(Items items, Object... samples) {
    Stream.of(samples).forEach(sample -> BY_CLASS.put(sample.getClass(), items));
    BY_NAME.put(items.name(), items);
  }

  private static <T> void ruled(Class<T> type, Function<T, Object> rule, UnaryOperator<Object> make) {
    BY_CLASS.put(type, new Items(type.getName(), Map.class.isAssignableFrom(type), object -> rule.apply((T) object),
        make, null));
  }

  private static void frozen(String name, Supplier<Object> draft, UnaryOperator<Object> freeze, Object... samples) {
    add(new Items(name, samples[0] instanceof Map, any -> null, none -> draft.get(), freeze), samples);
  }

  // ---------------------------------------------------------------- what they have besides their items

  private static Integer capacity(BlockingQueue<?> queue) {
    int most = queue.remainingCapacity() + queue.size();
    return most == Integer.MAX_VALUE ? null : most;
  }

  private static int room(Object capacity) {
    return capacity == null ? Integer.MAX_VALUE : (Integer) capacity;
  }

  /** No method tells, so this looks whether a read moves an entry of a clone. */
  private static Boolean accessOrder(LinkedHashMap map) {
    if (map.getClass() != LinkedHashMap.class) {
      return null; // it would run the subclass's code, whose constructor sets the order anyway
    }
    LinkedHashMap<Object, Object> clone = (LinkedHashMap<Object, Object>) map.clone();
    clone.clear();
    clone.put(0, 0);
    clone.put(1, 1);
    clone.get(0);
    return clone.keySet().iterator().next().equals(1) ? true : null;
  }

  /** {@code List.of} throws when it is asked for null, and the same class from {@code Stream.toList} does not. */
  private static Boolean takesNull(Object list) {
    try {
      ((List<?>) list).contains(null);
      return true;
    } catch (NullPointerException refused) {
      return null;
    }
  }

  /** Null for an empty map, whose declaration has to say it. */
  private static Class<?> enumOfKeys(EnumMap map) {
    return map.isEmpty() ? null : ((Enum<?>) map.keySet().iterator().next()).getDeclaringClass();
  }

  private static Class<?> enumOfMembers(Object set) {
    EnumSet<?> some = ((EnumSet<?>) set).isEmpty() ? EnumSet.complementOf((EnumSet) set) : (EnumSet<?>) set;
    return some.isEmpty() ? null : some.iterator().next().getDeclaringClass();
  }

  private static Object requireNoDefaults(Properties properties) {
    if (!properties.keySet().containsAll(properties.stringPropertyNames())) {
      throw new UnfitField("holds Properties with defaults, which cannot be read; put the defaults into them");
    }
    return null;
  }

  private static Object requireOwnMap(Object keys) {
    if (((ConcurrentHashMap.KeySetView<?, ?>) keys).getMappedValue() == null) {
      throw new UnfitField("holds a view of the keys of a map; keep only the map, or a copy of its keys");
    }
    return null;
  }

  // ---------------------------------------------------------------- behind a view

  /** Whether the JDK serializes this in place of an immutable collection. */
  static boolean isSerialProxy(Object part) {
    return part.getClass().getName().equals("java.util.CollSer");
  }

  /** Nobody can change an immutable collection behind a view, so a copy is as good. */
  static Object copyOf(Object view) {
    return view instanceof Map<?, ?> map ? Map.copyOf(map) : view instanceof Set<?> set ? Set.copyOf(set)
        : ((Collection<?>) view).stream().toList();
  }
}
