package io.holdfast.client.blocking;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.types.QueueOptions;
import io.holdfast.types.SharedQueue;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The views in the host's own JVM, and what does not depend on where the host is. */
class LocalViewsTest extends ViewContract {
  record Point(int x, int y) {
  }

  @BeforeAll
  void start() {
    vertx = Vertx.vertx();
    objects = await(SharedObjects.connect(vertx));
  }

  private static boolean isFreeForOthers(FencedLock lock) {
    return new OtherThread<>(() -> {
      boolean locked = lock.tryLock(1, TimeUnit.MILLISECONDS);
      if (locked) {
        lock.unlock();
      }
      return locked;
    }).result();
  }

  @Test
  void aLockBelongsToItsThreadThroughAllViews() {
    FencedLock lock = objects.blocking().lock("again");
    lock.lock();
    assertThat(objects.blocking().lock("again").tryLock()).isTrue();
    new OtherThread<>(() -> assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class)).result();
    lock.unlock();
    assertThat(isFreeForOthers(lock)).isFalse();
    lock.unlock();
    assertThat(isFreeForOthers(lock)).isTrue();
    assertThatThrownBy(lock::token).isInstanceOf(IllegalMonitorStateException.class);
    assertThatThrownBy(lock::newCondition).isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void lockAndUnlockOutlastAnInterruptAndKeepIt() {
    FencedLock lock = objects.blocking().lock("stubborn");
    lock.lock();
    OtherThread<Boolean> waiter = new OtherThread<>(() -> {
      lock.lock();
      lock.unlock();
      return Thread.interrupted();
    });
    awaitWaiting("stubborn", 1);
    waiter.interrupt();
    lock.unlock();
    assertThat(waiter.result()).isTrue();
    assertThat(lock.tryLock()).isTrue();
  }

  @Test
  void unlockSaysThatTheLockWasLost() {
    FencedLock lock = objects.blocking().lock("lost");
    lock.lock();
    await(objects.drop("lost"));
    assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class).hasMessageContaining("was lost");
    assertThat(lock.isHeldByCurrentThread()).isFalse();
  }

  @Test
  void aWriterBecomesAReaderButNoReaderAWriter() throws Exception {
    FencedReadWriteLock lock = objects.blocking().readWriteLock("modes");
    lock.writeLock().lock();
    lock.readLock().lockInterruptibly();
    assertThat(lock.writeLock().tryLock()).isTrue();
    lock.writeLock().unlock();
    assertThat(isFreeForOthers(lock.readLock())).isFalse();
    lock.writeLock().unlock();
    assertThat(isFreeForOthers(lock.readLock())).isTrue();
    assertThat(isFreeForOthers(lock.writeLock())).isFalse();
    assertThat(lock.writeLock().tryLock()).isFalse();
    assertThatThrownBy(lock.writeLock()::lock).isInstanceOf(IllegalMonitorStateException.class);
    lock.readLock().unlock();
    assertThat(isFreeForOthers(lock.writeLock())).isTrue();
  }

  @Test
  void aWaitEndsWhenVertxIsClosed() {
    Vertx other = Vertx.vertx();
    SharedObjects client = await(SharedObjects.connect(other));
    BlockingQueue<String> jobs = client.blocking().queue("closing", String.class);
    assertThat(jobs).isEmpty();
    OtherThread<String> taker = new OtherThread<>(jobs::take);
    until("a waiting call", () -> await(client.describe("closing")).entries().get(Value.of("waiting")).truth());
    await(other.close());
    assertThatThrownBy(taker::result).hasCauseInstanceOf(HoldfastException.class);
    assertThatThrownBy(jobs::poll).isInstanceOf(HoldfastException.class);
  }

  @Test
  void aFullQueueRefusesAnOffer() throws Exception {
    BlockingQueue<String> jobs = objects.blocking().queue("full", String.class, new QueueOptions().setMaxsize(2));
    jobs.put("a");
    assertThat(jobs.remainingCapacity()).isEqualTo(1);
    jobs.put("b");
    assertThat(jobs.offer("c")).isFalse();
    assertThat(jobs.offer("c", 1, TimeUnit.NANOSECONDS)).isFalse();
    assertThatThrownBy(() -> jobs.drainTo(jobs)).isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> jobs.remove("b")).isInstanceOf(UnsupportedOperationException.class);
  }

  @Test
  void anItemThatDoesNotFitStaysAndTheErrorShowsTheCaller() {
    objects.blocking().queue("misfit", String.class).add("text");
    BlockingQueue<Long> numbers = objects.blocking().queue("misfit", Long.class);
    assertThatThrownBy(numbers::take).hasStackTraceContaining("anItemThatDoesNotFitStays")
        .isInstanceOfSatisfying(Failed.class, failure -> assertThat(failure.type()).isEqualTo("TypeError"));
    assertThatThrownBy(() -> numbers.drainTo(new HashSet<>())).hasMessageContaining("stays in the queue");
    assertThat(numbers.size()).isEqualTo(1);
  }

  @Test
  void aJobThatIsRefusedKeepsItsRoomAndItsKey() {
    QueueOptions one = new QueueOptions().setMaxsize(1).setMaxDeliveries(1);
    SharedQueue<String> proxy = objects.queue("refused", String.class, one);
    await(proxy.putUnique("first", "key"));
    proxy.put("waits for room");
    BlockingQueue<String> jobs = objects.blocking().queue("refused", String.class, one);
    assertThatThrownBy(() -> jobs.drainTo(Set.of())).isInstanceOf(UnsupportedOperationException.class);
    assertThat(jobs).containsExactly("first");
    assertThat(await(proxy.job("key"))).isPresent();
  }

  @Test
  void aSmallerItemThatComesWhileAPriorityQueueIsDrainedStays() {
    BlockingQueue<Integer> jobs = objects.blocking().queue("overtaken", Integer.class,
        new QueueOptions().setKind(SharedQueue.Kind.PRIORITY));
    jobs.add(5);
    List<Integer> drained = new ArrayList<>() {
      @Override
      public boolean add(Integer item) {
        return jobs.add(1) && super.add(item);
      }
    };
    assertThat(jobs.drainTo(drained)).isEqualTo(1);
    assertThat(drained).containsExactly(5);
    assertThat(jobs).containsExactly(1);
    assertThat(await(objects.queue("overtaken").leased())).isZero();
  }

  @Test
  void anEntryThatIsRenewedAfterItsTestIsNotRemoved() {
    ConcurrentMap<String, Object> map = objects.blocking().map("renewed", String.class, Object.class);
    List<BiConsumer<Map<String, Object>, Predicate<Object>>> ways = List.of(
        (view, test) -> view.values().removeIf(test),
        (view, test) -> view.values().removeAll(setOf(test)),
        (view, test) -> view.values().retainAll(setOf(test.negate())),
        (view, test) -> view.entrySet().removeIf(test),
        (view, test) -> view.entrySet().removeAll(setOf(test)),
        (view, test) -> view.entrySet().retainAll(setOf(test.negate())),
        (view, test) -> view.values().remove(setOf(test)));
    for (Object expired : List.of("expired", Double.NaN)) {
      for (BiConsumer<Map<String, Object>, Predicate<Object>> way : ways) {
        map.clear();
        map.put("kept", expired);
        map.put("removed", expired);
        way.accept(map, tested -> map.put("kept", "renewed") != null);
        assertThat(map).as("way %d", ways.indexOf(way)).containsOnly(Map.entry("kept", "renewed"));
      }
    }
  }

  /** A large set that contains and equals whatever passes the test. */
  private static Set<Object> setOf(Predicate<Object> test) {
    return new HashSet<>(List.of(1, 2, 3)) {
      @Override
      public boolean contains(Object other) {
        return test.test(other);
      }

      @Override
      public boolean equals(Object other) {
        return test.test(other);
      }

      @Override
      public int hashCode() {
        return 0;
      }
    };
  }

  @Test
  void aLongQueueIsDrainedButNotIteratedToItsEnd() {
    await(objects.queue("long", Integer.class).putMany(Collections.nCopies(10_000, 1)));
    BlockingQueue<Integer> jobs = objects.blocking().queue("long", Integer.class);
    jobs.add(2);
    assertThat(jobs.toString()).endsWith("1, …]");
    assertThatThrownBy(() -> jobs.contains(2)).isInstanceOf(TooLarge.class).hasMessageContaining("drainTo");
    List<Integer> all = new ArrayList<>();
    assertThat(jobs.drainTo(all)).isEqualTo(10_001);
    assertThat(all).endsWith(1, 2);
  }

  @Test
  void eachEntryComesOnceWhileTheMapChanges() {
    ConcurrentMap<Integer, Integer> map = objects.blocking().map("pages", int.class, int.class);
    IntStream.range(0, 2_500).forEach(i -> map.put(i, i));
    List<Integer> seen = new ArrayList<>();
    for (int key : map.keySet()) {
      seen.add(key);
      if (key % 2 == 1) {
        map.remove(key);
        map.put(key, -1); // at the end
      }
      map.remove(seen.size() < 100 ? seen.size() : -1);
    }
    assertThat(seen.stream().filter(key -> key >= 100).sorted().toList())
        .isEqualTo(IntStream.range(100, 2_500).boxed().toList());
  }

  @Test
  void aValueThatJavaReadsInPartCanBeChanged() {
    await(objects.dict("wider").set(Value.of("p"), DictValue.of("x", 1, "y", 2, "z", 3)));
    ConcurrentMap<String, Point> map = objects.blocking().map("wider", String.class, Point.class);
    assertThat(map.replace("p", new Point(1, 2), new Point(2, 2))).isTrue();
    assertThat(map.get("p")).isEqualTo(new Point(2, 2));
  }

  @Test
  void keysMayBeRecordsAndAreEqualAsInPython() {
    ConcurrentMap<Point, String> names = objects.blocking().map("points", Point.class, String.class);
    names.put(new Point(0, 0), "origin");
    assertThat(names.keySet()).containsExactly(new Point(0, 0));
    ConcurrentMap<Object, Value> any = objects.blocking().map("any", Object.class, Value.class);
    assertThat(any.put(1, Value.of("one"))).isNull();
    assertThat(any.get(1.0)).isEqualTo(Value.of("one"));
  }

  @Test
  void mergeReplacesNone() {
    await(objects.dict("odd").set(Value.of("none"), Value.none()));
    ConcurrentMap<String, Double> map = objects.blocking().map("odd", String.class, Double.class);
    assertThat(map.merge("none", 1.0, Double::sum)).isEqualTo(1.0);
    assertThat(map.get("none")).isEqualTo(1.0);
  }
}
