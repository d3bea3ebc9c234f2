package io.holdfast.client.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.testing.ConcurrentMapTestSuiteBuilder;
import com.google.common.collect.testing.QueueTestSuiteBuilder;
import com.google.common.collect.testing.TestStringMapGenerator;
import com.google.common.collect.testing.TestStringQueueGenerator;
import com.google.common.collect.testing.features.CollectionFeature;
import com.google.common.collect.testing.features.CollectionSize;
import com.google.common.collect.testing.features.MapFeature;
import com.google.common.collect.testing.testers.CollectionRemoveAllTester;
import com.google.common.collect.testing.testers.CollectionRemoveTester;
import com.google.common.collect.testing.testers.CollectionRetainAllTester;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.Closing;
import io.vertx.core.Vertx;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Stream;
import junit.framework.TestResult;
import junit.framework.TestSuite;
import org.junit.jupiter.api.Test;

/** Guava's tests of the JDK's collection interfaces. They are written for JUnit 3, whose suites run themselves. */
class GuavaSuitesTest {
  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final BlockingViews views = SharedObjects.connect(vertx).await().blocking();
  private int made;

  @Test
  void theMapIsAConcurrentMap() {
    List<? extends Map<String, String>> maps = names().map(name -> views.map(name, String.class, String.class))
        .toList();
    assertPasses(900, ConcurrentMapTestSuiteBuilder.using(new TestStringMapGenerator() {
      @Override
      protected Map<String, String> create(Map.Entry<String, String>[] entries) {
        Map<String, String> map = maps.get(made++ % maps.size());
        map.clear();
        Stream.of(entries).forEach(entry -> map.put(entry.getKey(), entry.getValue()));
        return map;
      }
    }).named("map").withFeatures(MapFeature.GENERAL_PURPOSE, CollectionFeature.SUPPORTS_ITERATOR_REMOVE,
        CollectionSize.ANY).createTestSuite());
  }

  /** Without the tests that remove an item behind the head. */
  @Test
  void theQueueIsAQueue() {
    List<? extends Queue<String>> queues = names().map(name -> views.queue(name, String.class)).toList();
    assertPasses(150, QueueTestSuiteBuilder.using(new TestStringQueueGenerator() {
      @Override
      protected Queue<String> create(String[] items) {
        Queue<String> queue = queues.get(made++ % queues.size());
        queue.clear();
        Collections.addAll(queue, items);
        return queue;
      }
    }).named("queue").withFeatures(CollectionFeature.SUPPORTS_ADD, CollectionFeature.SUPPORTS_REMOVE,
        CollectionFeature.KNOWN_ORDER, CollectionSize.ANY)
        .suppressing(Stream.<Class<?>>of(CollectionRemoveTester.class, CollectionRemoveAllTester.class,
            CollectionRetainAllTester.class).flatMap(tester -> Stream.of(tester.getDeclaredMethods())).toList())
        .createTestSuite());
  }

  /** A test may compare several collections. They are used in turn, because thousands of new ones take long. */
  private static Stream<String> names() {
    return Stream.of("a", "b", "c", "d");
  }

  private static void assertPasses(int atLeast, TestSuite suite) {
    TestResult result = new TestResult();
    suite.run(result);
    assertThat(Stream.of(result.errors(), result.failures()).map(Collections::list).flatMap(List::stream)
        .map(failure -> failure.failedTest() + ": " + failure.thrownException())).isEmpty();
    assertThat(result.runCount()).isGreaterThan(atLeast);
  }
}
