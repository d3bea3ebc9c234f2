package io.holdfast.testing;

import static java.util.stream.Collectors.joining;

import ch.qos.logback.core.helpers.CyclicBuffer;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.EnumMultiset;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.MinMaxPriorityQueue;
import com.google.common.collect.TreeBasedTable;
import com.google.common.collect.TreeMultimap;
import com.google.common.collect.TreeMultiset;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.MutableGraph;
import com.google.common.graph.MutableValueGraph;
import com.google.common.graph.ValueGraphBuilder;
import com.google.common.math.PairedStatsAccumulator;
import com.google.common.math.StatsAccumulator;
import com.google.common.util.concurrent.AtomicDouble;
import com.google.common.util.concurrent.AtomicLongMap;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.netty.util.collection.IntObjectHashMap;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.Serializable;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.DoubleHistogram;
import org.HdrHistogram.IntCountsHistogram;
import org.apache.commons.collections4.bag.HashBag;
import org.apache.commons.collections4.bag.TreeBag;
import org.apache.commons.collections4.bidimap.DualHashBidiMap;
import org.apache.commons.collections4.bidimap.TreeBidiMap;
import org.apache.commons.collections4.list.TreeList;
import org.apache.commons.collections4.map.Flat3Map;
import org.apache.commons.collections4.map.HashedMap;
import org.apache.commons.collections4.map.LRUMap;
import org.apache.commons.collections4.map.LinkedMap;
import org.apache.commons.collections4.map.ListOrderedMap;
import org.apache.commons.collections4.multimap.ArrayListValuedHashMap;
import org.apache.commons.collections4.multimap.HashSetValuedHashMap;
import org.apache.commons.collections4.queue.CircularFifoQueue;
import org.apache.commons.collections4.trie.PatriciaTrie;
import org.apache.commons.lang3.builder.HashCodeBuilder;
import org.apache.commons.lang3.mutable.MutableInt;
import org.apache.commons.math3.linear.OpenMapRealVector;
import org.apache.commons.math3.random.MersenneTwister;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.apache.commons.math3.stat.regression.SimpleRegression;
import org.eclipse.collections.impl.list.mutable.FastList;
import org.eclipse.collections.impl.map.mutable.UnifiedMap;
import org.eclipse.collections.impl.map.mutable.primitive.IntIntHashMap;
import org.eclipse.collections.impl.map.mutable.primitive.ObjectIntHashMap;
import org.eclipse.collections.impl.multimap.list.FastListMultimap;
import org.eclipse.collections.impl.multimap.set.UnifiedSetMultimap;
import org.eclipse.collections.impl.set.mutable.UnifiedSet;
import org.jgrapht.alg.util.UnionFind;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.DirectedAcyclicGraph;
import org.joda.time.DateTimeZone;
import org.joda.time.MutableDateTime;
import org.joda.time.MutablePeriod;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.longlong.Roaring64NavigableMap;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.LinkedMultiValueMap;

/** Classes of the JDK and of libraries, each as a durable object with seeded calls. Holdfast's authors wrote none. */
@SuppressWarnings("deprecation") // programs still use the bags of Commons Collections
public final class ForeignClasses {
  private static final int CALLS = TestExtent.of(20, 300);

  /** A factory that reaches the new JVM. */
  private interface Factory<T> extends Supplier<T>, Serializable {
  }

  private ForeignClasses() {
  }

  /** What Holdfast asks about in these classes: a cache, and an object that a factory has captured. */
  static SharedVerticle declared(SharedVerticle verticle) {
    return verticle.without("MapIteratorCache.cacheEntry", "ContainerNode._nodeFactory");
  }

  /** @param methods their names, with spaces between them */
  private static <T> DurableKit of(Class<T> type, Factory<? extends T> factory, String methods, Class<?>... arguments) {
    String name = type.getName() + Stream.of(arguments).map(each -> "-" + each.getSimpleName()).collect(joining());
    // Their visitors, such as batchForEach, look like listeners.
    String[] exposed = type.getName().matches("org\\.(eclipse|roaringbitmap)\\..*") ? methods.split(" ")
        : new String[0];
    return DurableKit.of(vertx -> {
      SharedVerticle verticle = declared(SharedVerticle.durable(name, type, factory, exposed));
      return arguments.length == 0 ? verticle : verticle.typeArguments(type, arguments);
    }).randomCalls(CALLS, Seeds.of(name.hashCode()), methods.split(" "));
  }

  public static List<DurableKit> ofJdk() {
    return List.of(
        of(TreeMap.class, () -> new TreeMap<>(Comparator.comparing(Object::toString).reversed()),
            "put put remove firstKey ceilingKey values"),
        of(LinkedHashMap.class, () -> new LinkedHashMap<>(4, 1, true), "put get values"),
        of(PriorityQueue.class, () -> new PriorityQueue<Long>(Comparator.comparing(number -> number % 3)),
            "add add poll peek", Long.class),
        of(ArrayDeque.class, ArrayDeque::new, "addFirst addLast removeLast peekFirst"),
        of(BitSet.class, BitSet::new, "flip cardinality nextSetBit"),
        of(StringBuilder.class, StringBuilder::new, "append reverse substring indexOf"),
        of(AtomicLong.class, AtomicLong::new, "addAndGet compareAndSet"),
        of(HashMap.class, HashMap::new, "put putIfAbsent replace size", Currency.class, DayOfWeek.class));
  }

  /** These cannot be stored, for the reason that the test gives. */
  static List<DurableKit> refused() {
    return List.of(
        of(StringJoiner.class, () -> new StringJoiner(","), "add length"),
        of(LongSummaryStatistics.class, LongSummaryStatistics::new, "accept getMax"));
  }

  public static List<DurableKit> ofLibraries() {
    return Stream.of(ofGuava(), ofApache(), ofEclipse(), ofOthers()).flatMap(List::stream).toList();
  }

  private static List<DurableKit> ofGuava() {
    return List.of(
        of(LinkedHashMultiset.class, LinkedHashMultiset::create, "add remove count elementSet"),
        of(TreeMultiset.class, TreeMultiset::<String>create, "add remove count elementSet"),
        of(ConcurrentHashMultiset.class, ConcurrentHashMultiset::create, "add remove count size"),
        of(ArrayListMultimap.class, ArrayListMultimap::create, "put put get removeAll size asMap"),
        of(LinkedListMultimap.class, LinkedListMultimap::create, "put put removeAll values"),
        of(LinkedHashMultimap.class, LinkedHashMultimap::create, "put put remove get values"),
        of(TreeMultimap.class, TreeMultimap::<String, String>create, "put put remove get values", String.class,
            String.class),
        of(HashBiMap.class, HashBiMap::create, "put forcePut remove values"),
        of(HashBasedTable.class, HashBasedTable::create, "put put get remove size row"),
        of(TreeBasedTable.class, TreeBasedTable::<String, String, String>create, "put put get remove rowKeySet"),
        of(EvictingQueue.class, () -> EvictingQueue.create(3), "add add poll peek"),
        of(MinMaxPriorityQueue.class, () -> MinMaxPriorityQueue.maximumSize(5).<String>create(),
            "add add pollLast peek"),
        of(AtomicLongMap.class, AtomicLongMap::create, "addAndGet remove sum"),
        of(AtomicDouble.class, AtomicDouble::new, "addAndGet getAndSet"),
        of(StatsAccumulator.class, StatsAccumulator::new, "add mean sampleVariance"),
        of(PairedStatsAccumulator.class, PairedStatsAccumulator::new, "add add count populationCovariance"),
        of(MutableGraph.class, () -> GraphBuilder.directed().build(), "putEdge putEdge removeNode degree nodes"),
        of(MutableValueGraph.class, () -> ValueGraphBuilder.undirected().build(),
            "putEdgeValue putEdgeValue removeNode edgeValueOrDefault adjacentNodes"));
  }

  private static List<DurableKit> ofApache() {
    return List.of(
        of(LRUMap.class, () -> new LRUMap<>(4), "put put get firstKey values"),
        of(LinkedMap.class, LinkedMap::new, "put put remove indexOf lastKey"),
        of(Flat3Map.class, Flat3Map::new, "put put remove get size"),
        of(ListOrderedMap.class, ListOrderedMap::new, "put put remove keyList"),
        of(HashBag.class, HashBag::new, "add remove getCount size"),
        of(TreeBag.class, TreeBag::new, "add remove getCount first", String.class),
        of(TreeList.class, TreeList::new, "add add remove get indexOf"),
        of(CircularFifoQueue.class, () -> new CircularFifoQueue<>(3), "add add poll get"),
        of(PatriciaTrie.class, PatriciaTrie::new, "put put remove get firstKey"),
        of(DualHashBidiMap.class, DualHashBidiMap::new, "put put removeValue getKey"),
        of(TreeBidiMap.class, TreeBidiMap<String, String>::new, "put put removeValue getKey firstKey"),
        of(ArrayListValuedHashMap.class, ArrayListValuedHashMap::new, "put put removeMapping get size"),
        of(MutableInt.class, MutableInt::new, "addAndGet getAndIncrement"),
        of(HashCodeBuilder.class, HashCodeBuilder::new, "appendSuper toHashCode"),
        of(DescriptiveStatistics.class, () -> new DescriptiveStatistics(5),
            "addValue addValue getMean getPercentile getSortedValues"),
        of(SummaryStatistics.class, SummaryStatistics::new, "addValue addValue getVariance getGeometricMean"),
        of(SimpleRegression.class, SimpleRegression::new, "addData addData getSlope getN"),
        of(MersenneTwister.class, () -> new MersenneTwister(1), "nextInt nextGaussian"),
        of(OpenMapRealVector.class, () -> new OpenMapRealVector(8), "setEntry addToEntry getEntry getNorm"));
  }

  private static List<DurableKit> ofEclipse() {
    return List.of(
        of(FastList.class, FastList::new, "add add remove getLast"),
        of(UnifiedMap.class, UnifiedMap::new, "put put removeKey get size"),
        of(UnifiedSet.class, UnifiedSet::new, "add add remove contains"),
        of(IntIntHashMap.class, IntIntHashMap::new, "addToValue put removeKey get sum"),
        of(FastListMultimap.class, FastListMultimap::new, "put put remove get size"));
  }

  private static List<DurableKit> ofOthers() {
    return List.of(
        of(IntObjectHashMap.class, IntObjectHashMap::new, "put put remove get size", String.class),
        of(CyclicBuffer.class, () -> new CyclicBuffer<>(3), "add add get asList"),
        of(IntCountsHistogram.class, () -> new IntCountsHistogram(100, 1),
            "recordValue getMean getValueAtPercentile"),
        of(DoubleHistogram.class, () -> new DoubleHistogram(1), "recordValue getMaxValue getValueAtPercentile"),
        of(ObjectNode.class, JsonNodeFactory.instance::objectNode, "put has size fieldNames"),
        of(JsonObject.class, JsonObject::new, "put remove encode"),
        of(JsonArray.class, JsonArray::new, "add add remove encode"),
        of(LinkedMultiValueMap.class, LinkedMultiValueMap::new, "add add set getFirst toSingleValueMap"),
        of(LinkedCaseInsensitiveMap.class, LinkedCaseInsensitiveMap::new, "put put remove get keySet"),
        of(MutableDateTime.class, () -> new MutableDateTime(0, DateTimeZone.forID("Europe/Berlin")),
            "addMonths addHours setDayOfWeek getMillis getHourOfDay"),
        of(MutablePeriod.class, MutablePeriod::new, "addDays addHours getDays getHours"),
        of(RoaringBitmap.class, RoaringBitmap::new, "checkedAdd flip runOptimize getCardinality toArray"),
        of(Roaring64NavigableMap.class, Roaring64NavigableMap::new, "addLong removeLong rankLong toArray"),
        of(DirectedAcyclicGraph.class, () -> new DirectedAcyclicGraph<>(DefaultEdge.class),
            "addVertex addVertex addEdge addEdge removeVertex getDescendants", String.class, String.class),
        of(UnionFind.class, () -> new UnionFind<>(Set.of()), "addElement union find numberOfSets"));
  }

  /** The hash codes of enums and currencies are identities, so they differ in the new JVM. */
  static List<DurableKit> withIdentityKeys() {
    Class<?> day = DayOfWeek.class;
    Class<?> currency = Currency.class;
    return List.of(
        of(HashMultiset.class, HashMultiset::create, "add setCount size", currency),
        of(EnumMultiset.class, () -> EnumMultiset.create(DayOfWeek.class), "add setCount size", day),
        of(HashMultimap.class, HashMultimap::create, "put put get size", day, currency),
        of(LinkedHashMultimap.class, LinkedHashMultimap::create, "put put get size", day, currency),
        of(HashBiMap.class, HashBiMap::create, "put forcePut size", currency, day),
        of(HashBasedTable.class, HashBasedTable::create, "put put row size", day, currency, Long.class),
        of(MutableGraph.class, () -> GraphBuilder.directed().build(), "putEdge putEdge removeNode degree", day),
        of(HashedMap.class, HashedMap::new, "put put size", currency, String.class),
        of(LRUMap.class, () -> new LRUMap<>(4), "put put firstKey", day, String.class),
        of(Flat3Map.class, Flat3Map::new, "put put size", currency, String.class),
        of(HashBag.class, HashBag::new, "add size", day),
        of(UnifiedSet.class, UnifiedSet::new, "add add size", currency),
        of(UnifiedMap.class, UnifiedMap::new, "put put removeKey size", day, String.class),
        of(DualHashBidiMap.class, DualHashBidiMap::new, "put put size", currency, day),
        of(HashSetValuedHashMap.class, HashSetValuedHashMap::new, "put put size", day, currency),
        of(LinkedMap.class, LinkedMap::new, "put put lastKey", currency, day),
        of(UnifiedSetMultimap.class, UnifiedSetMultimap::new, "put put get size", day, currency),
        of(ObjectIntHashMap.class, ObjectIntHashMap::new, "addToValue removeKey sum", currency),
        of(UnionFind.class, () -> new UnionFind<>(Set.of()), "addElement union find numberOfSets", day));
  }
}
