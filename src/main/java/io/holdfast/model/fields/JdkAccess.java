package io.holdfast.model.fields;

import static java.lang.invoke.MethodType.methodType;

import io.holdfast.system.BareConstructors;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * What an exact copy needs and the JDK has no API for. Every public way to make a record, or to fill a {@code
 * LinkedHashMap}, runs code of the user, which may refuse or evict what was acknowledged.
 *
 * <p>All of it is optional. On a JVM that denies it, {@link #IS_OPEN} is false, and a restore takes the public ways.
 */
final class JdkAccess {
  private static final JdkAccess OPEN = open();
  static final boolean IS_OPEN = OPEN != null;

  private final Lookup lookup;
  private final MethodHandle putEntries;
  private final MethodHandle mapOfSet;
  private final MethodHandle setKey;
  private final MethodHandle lacksInitialization;
  private final MethodHandle poolOf;
  private final MethodHandle poolSize;
  private final MethodHandle tagAt;
  private final MethodHandle memberAt;

  /** A use of a field or method in the code of a class. */
  record Use(String owner, String name, boolean isField) {
  }

  private interface Step<T> {
    T run() throws Throwable;
  }

  private JdkAccess() throws Throwable {
    lookup = (Lookup) BareConstructors.of(Lookup.class,
        Lookup.class.getDeclaredConstructor(Class.class, Class.class, int.class)).newInstance(Object.class, null, -1);
    putEntries = lookup.findVirtual(HashMap.class, "putMapEntries", methodType(void.class, Map.class, boolean.class));
    mapOfSet = lookup.findGetter(HashSet.class, "map", HashMap.class);
    setKey = lookup.findSetter(Class.forName("java.util.HashMap$Node"), "key", Object.class);
    Class<?> unsafe = Class.forName("jdk.internal.misc.Unsafe");
    lacksInitialization = lookup.findVirtual(unsafe, "shouldBeInitialized", methodType(boolean.class, Class.class))
        .bindTo(lookup.findStatic(unsafe, "getUnsafe", methodType(unsafe)).invoke());
    Class<?> pool = Class.forName("jdk.internal.reflect.ConstantPool");
    poolOf = lookup.findVirtual(Class.class, "getConstantPool", methodType(pool));
    poolSize = lookup.unreflect(pool.getMethod("getSize"));
    tagAt = lookup.unreflect(pool.getMethod("getTagAt", int.class));
    memberAt = lookup.unreflect(pool.getMethod("getMemberRefInfoAt", int.class));
  }

  private static JdkAccess open() {
    try {
      return new JdkAccess();
    } catch (Throwable denied) {
      return null;
    }
  }

  private static <T> T run(Step<T> step) {
    try {
      return step.run();
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns what sets a final field, also of a record that no constructor has made. */
  static BiConsumer<Object, Object> setterOf(Field field) {
    MethodHandle setter = run(() -> OPEN.lookup.findSetter(field.getDeclaringClass(),
        field.getName(), field.getType()));
    return (owner, value) -> run(() -> setter.invoke(owner, value));
  }

  static UnaryOperator<Object> getterOf(Field field) {
    MethodHandle getter = run(() -> OPEN.lookup.unreflectGetter(field));
    return owner -> run(() -> getter.invoke(owner));
  }

  /** Gives an immutable set or map the table of another one of its class. */
  static void copyFields(Object from, Object to) {
    for (Field field : from.getClass().getDeclaredFields()) {
      if (!Modifier.isStatic(field.getModifiers())) {
        setterOf(field).accept(to, getterOf(field).apply(from));
      }
    }
  }

  /** Puts an entry as a copy constructor does, which does not ask {@code removeEldestEntry}. */
  static void put(HashMap<?, ?> map, Object key, Object value) {
    run(() -> OPEN.putEntries.invoke(map, Collections.singletonMap(key, value), false));
  }

  static HashMap<?, ?> mapOf(HashSet<?> set) {
    return run(() -> (HashMap<?, ?>) OPEN.mapOfSet.invoke(set));
  }

  static void setKey(Map.Entry<?, ?> ofHashMap, Object key) {
    run(() -> OPEN.setKey.invoke(ofHashMap, key));
  }

  /** The items must be in the order in which such a queue has listed them. */
  static void setHeap(PriorityQueue<?> queue, Object[] items) {
    run(() -> OPEN.lookup.findSetter(PriorityQueue.class, "queue", Object[].class).invoke(queue, items));
    run(() -> OPEN.lookup.findSetter(PriorityQueue.class, "size", int.class).invoke(queue, items.length));
  }

  static boolean isInitialized(Class<?> type) {
    return IS_OPEN && !run(() -> (boolean) OPEN.lacksInitialization.invokeExact(type));
  }

  /** Reads the constant pool in memory, since an event loop must not read the file of the class. */
  static List<Use> usesOf(Class<?> type) {
    return !IS_OPEN ? List.of() : run(() -> {
      List<Use> uses = new ArrayList<>();
      Object pool = OPEN.poolOf.invoke(type);
      for (int i = 1, size = (int) OPEN.poolSize.invoke(pool); i < size; i++) {
        String tag = tagOf(pool, i);
        if (tag.endsWith("REF")) {
          String[] member = (String[]) OPEN.memberAt.invoke(pool, i);
          uses.add(new Use(member[0].replace('/', '.'), member[1], tag.equals("FIELDREF")));
        }
      }
      return uses;
    });
  }

  private static String tagOf(Object pool, int place) throws Throwable {
    try {
      return OPEN.tagAt.invoke(pool, place).toString();
    } catch (IllegalArgumentException unknownTag) { // a dynamic constant, as JaCoCo adds
      return "";
    }
  }
}
