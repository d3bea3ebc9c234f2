package io.holdfast.client.plain;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.TreeMultiset;
import com.google.common.math.StatsAccumulator;
import com.google.common.util.concurrent.AtomicDouble;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.Names;
import io.holdfast.model.plain.PlainClass;
import io.holdfast.model.plain.Signatures;
import io.holdfast.value.DictValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.Value;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.cookie.DefaultCookie;
import io.netty.util.collection.IntObjectHashMap;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.UndeclaredThrowableException;
import java.text.MessageFormat;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Enumeration;
import java.util.IntSummaryStatistics;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.Stack;
import java.util.StringJoiner;
import java.util.StringTokenizer;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicMarkableReference;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.util.ClassUtils;

/**
 * Makes the same random calls on a local and on a shared instance of classes that were not written for Holdfast, bare
 * and behind Spring's proxies. Every call crosses a socket, so no argument or result keeps its identity.
 */
class ForeignClassesTest extends WithHost {
  private static final int ROUNDS = 3;
  private static final List<String> WORDS = List.of("", "a", "b", "key", "7", "größe");
  /** Every method that takes only these must be shared, unless its result is no data. */
  private static final Map<Class<?>, Function<Random, Object>> ARGUMENTS = Map.ofEntries(
      Map.entry(int.class, random -> random.nextInt(-1, 6)),
      Map.entry(Integer.class, random -> random.nextInt(6)),
      Map.entry(long.class, random -> random.nextLong(-1, 9)),
      Map.entry(short.class, random -> (short) random.nextInt(99)),
      Map.entry(byte.class, random -> (byte) random.nextInt()),
      Map.entry(double.class, random -> random.nextInt(40) / 4.0),
      Map.entry(float.class, random -> random.nextInt(40) / 4f),
      Map.entry(boolean.class, Random::nextBoolean),
      Map.entry(char.class, random -> (char) random.nextInt('a', 'e')),
      Map.entry(TimeUnit.class, random -> TimeUnit.NANOSECONDS),
      Map.entry(String.class, ForeignClassesTest::word),
      Map.entry(CharSequence.class, ForeignClassesTest::word),
      Map.entry(Object.class, random -> random.nextInt(12) == 0 ? null : word(random)),
      Map.entry(Collection.class, random -> new ArrayList<>(List.of(word(random), word(random)))),
      Map.entry(Iterable.class, random -> List.of(word(random), word(random))),
      Map.entry(Map.class, random -> new LinkedHashMap<>(Map.of(word(random), word(random)))));

  private static String word(Random random) {
    return WORDS.get(random.nextInt(WORDS.size()));
  }

  static Stream<Object[]> classes() {
    return Stream.<Supplier<Object>>of(ArrayList::new, LinkedList::new, ArrayDeque::new, PriorityQueue::new, Stack::new,
        LinkedHashMap::new, TreeMap::new, TreeSet::new, BitSet::new, Properties::new, StringBuilder::new,
        () -> new StringJoiner(","), () -> new StringTokenizer("one two three four five six"), () -> new Random(7),
        IntSummaryStatistics::new, CRC32::new, () -> Collections.synchronizedList(new ArrayList<>()),
        AtomicLong::new, AtomicBoolean::new, () -> new AtomicIntegerArray(4), LongAdder::new, ConcurrentHashMap::new,
        ConcurrentSkipListSet::new, CopyOnWriteArrayList::new, LinkedBlockingQueue::new, () -> new Semaphore(1_000),
        JsonObject::new, JsonArray::new, MultiMap::caseInsensitiveMultiMap, DeliveryOptions::new,
        DefaultHttpHeaders::new, IntObjectHashMap::new, () -> new DefaultCookie("id", "1"),
        ArrayListMultimap::create, TreeMultiset::create, HashBiMap::create, HashBasedTable::create,
        () -> EvictingQueue.create(3), AtomicDouble::new, StatsAccumulator::new, AtomicReference::new,
        () -> new AtomicReferenceArray<>(new String[] {"a", "b", "a", "b", "a", "b"}),
        () -> new AtomicMarkableReference<>("a", false), () -> new MessageFormat("k{0}!"))
        .flatMap(maker -> Stream.of(Proxying.values()).filter(way -> canWrap(way, maker.get()))
            .map(way -> new Object[] {Named.of(maker.get().getClass().getName(), maker), way}));
  }

  /** Each class gets one kind of proxy: a subclass costs more, so it is for those with hardly any interface. */
  private static boolean canWrap(Proxying way, Object bean) {
    if (bean instanceof List && bean instanceof Deque) { // no proxy can have the reversed() of both
      return way == Proxying.BARE;
    }
    boolean hasInterface = !(bean instanceof IntObjectHashMap) // as a raw Map, it would get words as keys
        && Stream.of(ClassUtils.getAllInterfaces(bean)).anyMatch(each -> each.getMethods().length > 3);
    return switch (way) {
      case BARE -> true;
      case INTERFACES -> hasInterface;
      case SUBCLASS -> !hasInterface && !Modifier.isFinal(bean.getClass().getModifiers());
    };
  }

  @ParameterizedTest
  @MethodSource("classes")
  void aSharedInstanceAnswersAsALocalOneDoes(Supplier<Object> maker, Proxying way) throws Exception {
    Object bean = maker.get();
    Object local = way.around(bean);
    // Releases shared these two without the methods of their hidden superclasses, which is nearly all of them.
    String name = local instanceof ArrayListMultimap || local instanceof HashBasedTable ? share(maker.get(), "*")
        : share(way.around(maker.get()));
    Random random = Seeds.random(bean.getClass().getName().hashCode());
    List<Method> methods = methodsOf(bean, way == Proxying.INTERFACES ? AopProxyUtils.proxiedUserInterfaces(local)
        : new Class<?>[] {Modifier.isPublic(bean.getClass().getModifiers()) ? bean.getClass() : List.class});
    assertThat(methods).hasSizeGreaterThan(2);
    for (int round = 0; round < ROUNDS; round++) {
      Collections.shuffle(methods, random);
      for (Method method : methods) {
        Object[] arguments = Stream.of(method.getParameterTypes()).map(type -> ARGUMENTS.get(type).apply(random))
            .toArray();
        Future<Value> answer = objects.call(name, Names.snakeCase(method.getName()), Arguments.positional(
            Stream.of(arguments).map(JavaValues::toValue).toList()).forOverload(Signatures.parametersOf(method)));
        assertThat(outcomeOf(answer, name)).as("%s with %s", method, Arrays.toString(arguments))
            .isEqualTo(outcomeOf(local, method, arguments));
      }
    }
  }

  /** What a program can call, chosen without asking Holdfast. */
  private static List<Method> methodsOf(Object local, Class<?>[] types) {
    List<Method> all = Stream.of(types).flatMap(each -> Stream.of(each.getMethods())).toList();
    Map<String, Method> distinct = new TreeMap<>();
    all.stream().sorted(Comparator.comparing(Method::isBridge).thenComparing(Method::toString))
        .filter(each -> !Modifier.isStatic(each.getModifiers()) && !PlainClass.isOfObject(each))
        .filter(each -> ARGUMENTS.keySet().containsAll(List.of(each.getParameterTypes())))
        .filter(each -> !each.isBridge() || all.stream()
            .noneMatch(other -> !other.isBridge() && other.getName().equals(each.getName())))
        .forEach(each -> distinct.putIfAbsent(Signatures.of(each), each));
    return distinct.values().stream()
        .filter(each -> returnsData(each, local.getClass()) && !isUnfitForChance(each, local))
        .collect(Collectors.toList());
  }

  private static boolean returnsData(Method method, Class<?> owner) {
    Class<?> type = method.getReturnType();
    return type.isPrimitive() || type.isArray() || type == Iterator.class || type.isAssignableFrom(owner)
        || Stream.of(CharSequence.class, Number.class, Boolean.class, Collection.class, Map.class, Map.Entry.class,
            BaseStream.class, Enumeration.class).anyMatch(data -> data.isAssignableFrom(type));
  }

  /** Methods that would wait for ever or never end, whose result is no data, or whose items are not words. */
  private static boolean isUnfitForChance(Method method, Object local) {
    return Set.of("take", "drainTo", "drainPermits", "clone").contains(method.getName())
        || local instanceof Random && BaseStream.class.isAssignableFrom(method.getReturnType())
            && method.getParameterCount() % 2 == 0
        || local instanceof IntObjectHashMap && (method.isDefault() || method.getName().equals("putAll"))
        || local instanceof MessageFormat && method.getName().startsWith("getFormats")
        || method.getName().startsWith("weakCompare") // may fail without a reason
        || local instanceof HttpHeaders && method.getName().equals("copy")
        || method.toGenericString().matches(".*\\(java.lang.Iterable<.*(Number|Entry).*");
  }

  private static Object outcomeOf(Future<Value> answer, String name) {
    try {
      Value result = await(answer);
      return result instanceof RefValue itself && itself.name().equals(name) ? "itself" : plain(result);
    } catch (Failed failed) {
      return failed.type() + (isOfJvm(failed.type()) ? "" : ": " + failed.getMessage())
          + (failed.attributes() instanceof DictValue fields ? new TreeMap<>((Map<?, ?>) JavaValues.toJava(fields))
              : Map.of());
    }
  }

  private static Object outcomeOf(Object local, Method method, Object[] arguments) throws Exception {
    try {
      method.trySetAccessible();
      Object result = method.invoke(local, arguments);
      Object items = result instanceof BaseStream<?, ?> stream ? stream.iterator()
          : result instanceof Enumeration<?> all ? all.asIterator() : result;
      if (items instanceof Iterator<?> each) {
        List<Object> list = new ArrayList<>();
        each.forEachRemaining(item -> list.add(copyOf(item)));
        return plain(JavaValues.toValue(list));
      }
      return result == local ? "itself" : plain(JavaValues.toValue(
          result instanceof Collection<?> all ? all.stream().map(ForeignClassesTest::copyOf).toList() : result));
    } catch (InvocationTargetException e) {
      // A proxy wraps the checked exceptions that Netty throws undeclared, and a host reports what is inside.
      Throwable thrown = e.getCause() instanceof UndeclaredThrowableException wrap ? wrap.getCause() : e.getCause();
      String type = thrown.getClass().getName();
      String message = thrown.getMessage();
      return type + (isOfJvm(type) ? "" : ": " + (message == null || message.isBlank() ? type : message))
          + fieldsOf(thrown);
    }
  }

  /** What a program can ask the exception, beyond what every exception has. */
  private static Map<String, Object> fieldsOf(Throwable thrown) throws Exception {
    Map<String, Object> fields = new TreeMap<>();
    for (Method each : thrown.getClass().getMethods()) {
      if (each.getName().matches("get(?!Message).+") && !each.getDeclaringClass().isAssignableFrom(Throwable.class)) {
        fields.put(Names.snakeCase(each.getName().substring(3)), each.invoke(thrown));
      }
    }
    return fields;
  }

  /** Netty's entries are linked to each other, and its iterators reuse them. */
  private static Object copyOf(Object item) {
    return item instanceof Map.Entry<?, ?> entry ? new AbstractMap.SimpleEntry<>(entry) : item;
  }

  /** The messages of these depend on the compiler. */
  private static boolean isOfJvm(String exception) {
    return exception.matches(".*(NullPointer|ClassCast)Exception");
  }

  /** A set comes as a list if it is declared as a collection, and NaN equals nothing. */
  private static String plain(Value value) {
    return String.valueOf(value instanceof SetValue set ? Value.list(List.copyOf(set.members())) : value);
  }
}
