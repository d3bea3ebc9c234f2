package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.core.helpers.CyclicBuffer;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.MinMaxPriorityQueue;
import com.google.common.collect.TreeMultiset;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.MutableGraph;
import com.google.common.math.StatsAccumulator;
import com.google.common.util.concurrent.AtomicDouble;
import com.google.common.util.concurrent.AtomicLongMap;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.host.SharedVerticle;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.kit.TestExtent;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.object.ObjectType;
import io.holdfast.value.RefValue;
import io.holdfast.value.Value;
import io.netty.util.collection.IntObjectHashMap;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.IntCountsHistogram;
import org.junit.jupiter.api.Test;

/**
 * Classes that were not written for Holdfast give the same answers as durable objects as they do locally, while
 * leaders are killed, hand over, and restart together. A class may be refused by name, but none may differ.
 */
@LongTest
class ForeignDurablesTest {
  private static final int ROUNDS = TestExtent.of(30, 300);

  /** @param calls each is an operation, and then a letter for each argument: text, number, or small index */
  private record Subject(SharedVerticle verticle, Object local, TypeModel model, List<String> calls) {
    static <T> Subject of(Class<T> type, Supplier<? extends T> factory, String... calls) {
      SharedVerticle verticle = SharedVerticle.durable(type.getSimpleName(), type, factory);
      return new Subject(verticle, factory.get(), ObjectType.ofRecipe("local", verticle.recipe().orElseThrow()).model(),
          List.of(calls));
    }

    String name() {
      return verticle.recipe().orElseThrow().name();
    }
  }

  private static List<Subject> subjects() {
    return List.of(
        Subject.of(TreeMap.class, () -> new TreeMap<>(Comparator.comparing(Object::toString).reversed()), "put t n",
            "remove t", "first_key", "ceiling_key t", "values"),
        Subject.of(LinkedHashMap.class, () -> new LinkedHashMap<>(4, 1, true), "put t n", "get t", "values"),
        Subject.of(PriorityQueue.class, () -> new PriorityQueue<Long>(Comparator.comparing(number -> number % 3)),
            "add n", "add n", "poll", "to_array"),
        Subject.of(ArrayDeque.class, ArrayDeque::new, "add_first t", "add_last n", "remove_last", "to_array"),
        Subject.of(BitSet.class, BitSet::new, "flip n", "cardinality", "next_set_bit n"),
        Subject.of(StringBuilder.class, StringBuilder::new, "append t", "reverse", "substring i", "index_of t"),
        Subject.of(AtomicLong.class, AtomicLong::new, "add_and_get n", "compare_and_set n n"),
        Subject.of(StringJoiner.class, () -> new StringJoiner(","), "add t", "length"),
        Subject.of(LongSummaryStatistics.class, LongSummaryStatistics::new, "accept n", "get_max"),
        Subject.of(LinkedHashMultiset.class, LinkedHashMultiset::create, "add t i", "remove t", "count t", "to_array"),
        Subject.of(TreeMultiset.class, TreeMultiset::<String>create, "add t i", "remove t", "count t", "to_array"),
        Subject.of(ArrayListMultimap.class, ArrayListMultimap::create, "put t n", "get t", "remove_all t", "size",
            "as_map"),
        Subject.of(LinkedListMultimap.class, LinkedListMultimap::create, "put t n", "remove_all t", "values"),
        Subject.of(HashBiMap.class, HashBiMap::create, "put t n", "force_put t n", "remove t", "values"),
        Subject.of(HashBasedTable.class, HashBasedTable::create, "put t i n", "get t i", "remove t i", "size"),
        Subject.of(EvictingQueue.class, () -> EvictingQueue.create(3), "add n", "add t", "poll", "to_array"),
        Subject.of(MinMaxPriorityQueue.class, () -> MinMaxPriorityQueue.maximumSize(5).<Long>create(), "add n", "add n",
            "poll_last", "peek"),
        Subject.of(AtomicLongMap.class, AtomicLongMap::create, "add_and_get t n", "remove t", "sum"),
        Subject.of(AtomicDouble.class, AtomicDouble::new, "add_and_get n", "get_and_set n"),
        Subject.of(StatsAccumulator.class, StatsAccumulator::new, "add n", "mean", "sample_variance"),
        Subject.of(MutableGraph.class, () -> GraphBuilder.directed().build(), "put_edge t t", "remove_node t",
            "degree t", "nodes"),
        Subject.of(IntObjectHashMap.class, IntObjectHashMap::new, "put n t", "remove n", "get n", "size"),
        Subject.of(CyclicBuffer.class, () -> new CyclicBuffer<>(3), "add t", "add n", "get", "as_list"),
        Subject.of(IntCountsHistogram.class, () -> new IntCountsHistogram(100, 1), "record_value n", "get_mean",
            "get_value_at_percentile n"),
        Subject.of(ObjectNode.class, JsonNodeFactory.instance::objectNode, "put t t", "has t", "size", "field_names"),
        Subject.of(JsonObject.class, JsonObject::new, "put t n", "remove t", "encode"));
  }

  @Test
  void noneDiffersAndMostWork() {
    List<Subject> subjects = new ArrayList<>(subjects());
    Map<String, String> refused = new TreeMap<>();
    Random random = new Random(Seeds.of(1));
    SimulatedCluster.run(Seeds.of(1), 1, cluster -> {
      subjects.removeIf(subject -> isRefused(subject, cluster.world.failureOf(deploy(cluster.leader(), subject)),
          refused));
      cluster.hosts().stream().filter(host -> host.log != null && host != cluster.leader())
          .forEach(host -> subjects.forEach(subject -> deploy(host, subject)));
      cluster.onStart = host -> host.ready().onSuccess(ready -> subjects.forEach(subject -> deploy(host, subject)));
      Map<String, SimulatedClient> clients = new TreeMap<>();
      subjects.forEach(subject -> clients.put(subject.name(), cluster.client(cluster.withoutVote(), 60_000)));
      for (int round = 0; round < ROUNDS; round++) {
        List<Runnable> checks = new ArrayList<>();
        List.copyOf(subjects).forEach(subject -> checks.add(call(cluster, clients.get(subject.name()), subject, random,
            failure -> isRefused(subject, failure, refused) && subjects.remove(subject))));
        cluster.world.run(random.nextInt(3)); // so some calls are under way
        strike(cluster, random.nextInt(12));
        checks.forEach(Runnable::run);
      }
    });
    assertThat(refused.keySet()).as("refused: %s", refused)
        .isSubsetOf(Set.of("StringJoiner", "LongSummaryStatistics"));
  }

  private static Future<String> deploy(SimulatedHost at, Subject subject) {
    return at.ask(host -> host.vertx().deployVerticle(subject.verticle));
  }

  private static boolean isRefused(Subject subject, Throwable failure, Map<String, String> refused) {
    boolean isRefused = failure instanceof Failed && failure.getMessage().contains("cannot be stored");
    if (isRefused) {
      refused.put(subject.name(), failure.getMessage());
    }
    return isRefused;
  }

  private static void strike(SimulatedCluster cluster, int fault) {
    List<SimulatedHost> victims = fault == 0 ? cluster.hosts().subList(0, SimulatedCluster.VOTERS)
        : fault < 3 ? List.of(cluster.leader()) : List.of();
    victims.forEach(SimulatedHost::kill);
    victims.stream().map(dead -> cluster.start(dead.machine)).toList()
        .forEach(back -> cluster.world.await("a restart", back.ready()));
    if (fault == 3) {
      cluster.handOver();
    } else if (fault == 4) {
      cluster.leader().log.snapshot();
    }
  }

  /** Makes one call of both instances, and returns the comparison of their answers. */
  private static Runnable call(SimulatedCluster cluster, SimulatedClient client, Subject subject, Random random,
      Predicate<Throwable> isRefusal) {
    String[] words = subject.calls.get(random.nextInt(subject.calls.size())).split(" ");
    Value[] values = Stream.of(words).skip(1).map(kind -> kind.equals("t") ? Value.of("k" + random.nextInt(6))
        : Value.of(random.nextInt(kind.equals("n") ? 40 : 3))).toArray(Value[]::new);
    Arguments arguments = Arguments.positional(values);
    OperationModel operation = subject.model.operation(words[0]).choose(arguments);
    String expected;
    try {
      expected = shown(operation.resultValue(operation.run(subject.local, arguments)));
    } catch (Throwable thrown) {
      expected = String.valueOf(thrown.getMessage());
    }
    String local = expected;
    Future<Value> answer = client.call(subject.name(), words[0], values);
    return () -> {
      Throwable failure = cluster.world.failureOf(answer);
      if (!isRefusal.test(failure)) {
        assertThat(failure == null ? shown(answer.result()) : failure instanceof Failed && local.equals("null") ? local
            : failure.getMessage()).as("%s.%s%s", subject.name(), words[0], List.of(values)).isEqualTo(local);
      }
    };
  }

  private static String shown(Value result) {
    return result instanceof RefValue ? "itself" : result.toString();
  }
}
