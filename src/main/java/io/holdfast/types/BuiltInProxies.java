package io.holdfast.types;

import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Map;

/** Typed proxies of the built-in types, for the Java client: {@code objects.queue("jobs", Job.class)}. */
public interface BuiltInProxies {

  /**
   * Returns a typed proxy of a named object, and creates the object if there is none. Returns at once; calls wait until
   * the object is found or created, and fail with the reason if that fails.
   *
   * @param declaration the type's interface
   * @param options options of the type. Calls fail with {@code WrongType} if an existing object has others; options
   *     that are not given here are not compared
   * @param valueTypes classes for the interface's type variables, converted with Jackson
   */
  <T> T object(Class<T> declaration, String name, DictValue options, Type... valueTypes);

  /** The barrier that has this name. It must exist, with any options. */
  default SharedBarrier barrier(String name) {
    return barrier(name, DictValue.of());
  }

  /** The array that has this name. It must exist, with any typecode. */
  default SharedArray array(String name) {
    return object(SharedArray.class, name, DictValue.of());
  }

  /** The limiter that has this name. It must exist, with any options. */
  default SharedLimiter limiter(String name) {
    return object(SharedLimiter.class, name, DictValue.of());
  }

  /** A latch; a new one opens when it was counted down once. */
  default SharedLatch latch(String name) {
    return object(SharedLatch.class, name, DictValue.of());
  }

  /** A barrier for this many parties, without a timeout. Each proxy is a party of its own. */
  default SharedBarrier barrier(String name, int parties) {
    return barrier(name, DictValue.of("parties", parties));
  }

  /** @param options {@code parties}, {@code timeout_ms} */
  default SharedBarrier barrier(String name, DictValue options) {
    return object(SharedBarrier.class, name, options);
  }

  /**
   * An array of numbers or characters; a new one is empty.
   *
   * @param typecode one of b B u w h H i I l L q Q f d
   */
  default SharedArray array(String name, String typecode) {
    return object(SharedArray.class, name, DictValue.of("typecode", typecode));
  }

  /** A counter; a new one is 0. */
  default SharedCounter counter(String name) {
    return object(SharedCounter.class, name, new DictValue(Map.of()));
  }

  /** A dict of any values. */
  default SharedDict<Value, Value> dict(String name) {
    return dict(name, Value.class, Value.class);
  }

  /** A dict of keys and values of the user's classes. */
  @SuppressWarnings("unchecked") // both are converted to and from these classes
  default <K, V> SharedDict<K, V> dict(String name, Class<K> keyType, Class<V> valueType) {
    return object(SharedDict.class, name, new DictValue(Map.of()), keyType, valueType);
  }

  /** An event; a new one is clear. */
  default SharedEvent event(String name) {
    return object(SharedEvent.class, name, new DictValue(Map.of()));
  }

  /** A queue of any values, under the type's other name. */
  default SharedJoinableQueue<Value> joinableQueue(String name) {
    return joinableQueue(name, Value.class, new DictValue(Map.of()));
  }

  /** @param options those of a queue */
  @SuppressWarnings("unchecked") // the items are converted to and from itemType
  default <V> SharedJoinableQueue<V> joinableQueue(String name, Class<V> itemType, DictValue options) {
    return object(SharedJoinableQueue.class, name, options, itemType);
  }

  /** A latch that opens when it was counted down this many times. */
  default SharedLatch latch(String name, long count) {
    return object(SharedLatch.class, name, DictValue.of("count", count));
  }

  /** A limiter: in each window of so many milliseconds it gives at most so many permits, to all callers together. */
  default SharedLimiter limiter(String name, long limit, long perMs) {
    return object(SharedLimiter.class, name, DictValue.of("limit", limit, "per_ms", perMs));
  }

  /** As {@link #limiter(String, long, long)}. */
  default SharedLimiter limiter(String name, long limit, Duration per) {
    return limiter(name, limit, per.toMillis());
  }

  /** A list of any values. */
  default SharedList<Value> list(String name) {
    return list(name, Value.class);
  }

  /** A list of items of the user's class. */
  @SuppressWarnings("unchecked") // the items are converted to and from itemType
  default <V> SharedList<V> list(String name, Class<V> itemType) {
    return object(SharedList.class, name, new DictValue(Map.of()), itemType);
  }

  /** A lock with owners. Each proxy is a holder of its own. */
  default SharedLock lock(String name) {
    return lock(name, new DictValue(Map.of()));
  }

  /** @param options {@code owned} */
  default SharedLock lock(String name, DictValue options) {
    return object(SharedLock.class, name, options);
  }

  /** A namespace; a new one is empty. */
  default SharedNamespace namespace(String name) {
    return object(SharedNamespace.class, name, new DictValue(Map.of()));
  }

  /** A set of any values. */
  default SharedSet<Value> set(String name) {
    return set(name, Value.class);
  }

  /** A set of members of the user's class. */
  @SuppressWarnings("unchecked") // the members are converted to and from memberType
  default <V> SharedSet<V> set(String name, Class<V> memberType) {
    return object(SharedSet.class, name, new DictValue(Map.of()), memberType);
  }

  /** Any value; a new one is 0. */
  default SharedValue<Value> value(String name) {
    return value(name, Value.class, new DictValue(Map.of()));
  }

  /**
   * A value of the user's class.
   *
   * @param options {@code typecode}, {@code value}: the first value
   */
  @SuppressWarnings("unchecked") // the value is converted to and from valueType
  default <V> SharedValue<V> value(String name, Class<V> valueType, DictValue options) {
    return object(SharedValue.class, name, options, valueType);
  }

  /** A reentrant lock with owners. Each proxy is a holder of its own. */
  default SharedRLock rlock(String name) {
    return rlock(name, new DictValue(Map.of()));
  }

  /** @param options {@code owned} */
  default SharedRLock rlock(String name, DictValue options) {
    return object(SharedRLock.class, name, options);
  }

  /** A condition with a reentrant lock of its own, with owners. Each proxy is a holder of its own. */
  default SharedCondition condition(String name) {
    return condition(name, new DictValue(Map.of()));
  }

  /** @param options {@code owned} */
  default SharedCondition condition(String name, DictValue options) {
    return object(SharedCondition.class, name, options);
  }

  /** A lock for many readers or one writer. Each proxy is a holder of its own. */
  default SharedRwLock rwlock(String name) {
    return object(SharedRwLock.class, name, new DictValue(Map.of()));
  }

  /** A bounded semaphore with owners; a new one has one permit. Each proxy is a holder of its own. */
  default SharedBoundedSemaphore boundedSemaphore(String name) {
    return boundedSemaphore(name, new DictValue(Map.of()));
  }

  /** @param options {@code value}, {@code owned} */
  default SharedBoundedSemaphore boundedSemaphore(String name, DictValue options) {
    return object(SharedBoundedSemaphore.class, name, options);
  }

  /** A schedule; a new one has no jobs. */
  default SharedSchedule schedule(String name) {
    return object(SharedSchedule.class, name, new DictValue(Map.of()));
  }

  /** A semaphore with owners; a new one has one permit. Each proxy is a holder of its own. */
  default SharedSemaphore semaphore(String name) {
    return semaphore(name, new DictValue(Map.of()));
  }

  /** @param options {@code value}, {@code owned} */
  default SharedSemaphore semaphore(String name, DictValue options) {
    return object(SharedSemaphore.class, name, options);
  }

  /** A queue of any values; a new one is first in first out and has no limit. */
  default SharedQueue<Value> queue(String name) {
    return queue(name, Value.class);
  }

  /** A queue of items of the user's class. */
  default <V> SharedQueue<V> queue(String name, Class<V> itemType) {
    return queue(name, itemType, new DictValue(Map.of()));
  }

  /** @param options {@code maxsize}, {@code kind}, {@code max_deliveries}, {@code max_dead_letters} */
  @SuppressWarnings("unchecked") // the items are converted to and from itemType
  default <V> SharedQueue<V> queue(String name, Class<V> itemType, DictValue options) {
    return object(SharedQueue.class, name, options, itemType);
  }

  /** A topic of any values. */
  default SharedTopic<Value> topic(String name) {
    return topic(name, Value.class);
  }

  /** A topic of messages of the user's class. */
  default <V> SharedTopic<V> topic(String name, Class<V> messageType) {
    return topic(name, messageType, new DictValue(Map.of()));
  }

  /** @param options {@code history}, {@code history_bytes} */
  @SuppressWarnings("unchecked") // the messages are converted to and from messageType
  default <V> SharedTopic<V> topic(String name, Class<V> messageType, DictValue options) {
    return object(SharedTopic.class, name, options, messageType);
  }
}
