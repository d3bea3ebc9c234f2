package io.holdfast.python;

import io.holdfast.types.SharedJoinableQueue;
import io.holdfast.types.SharedQueue;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the adapter of a {@code SyncManager} typeid or of a type of the host. */
final class Adapters {
  /** Python's keywords: no attribute can be spelled so, and {@code AutoProxy} fails on a method with such a name. */
  private static final Set<String> KEYWORDS = Set.of("False", "None", "True", "and", "as", "assert", "async", "await",
      "break", "class", "continue", "def", "del", "elif", "else", "except", "finally", "for", "from", "global", "if",
      "import", "in", "is", "lambda", "nonlocal", "not", "or", "pass", "raise", "return", "try", "while", "with",
      "yield");
  private static final Map<String, Adapter> BY_TYPEID = new HashMap<>();
  private static final Map<String, Adapter> BY_TYPE = new LinkedHashMap<>();

  static {
    add("queue", QueueAdapters.of(SharedQueue.class, "queue"));
    add("joinable_queue", QueueAdapters.of(SharedJoinableQueue.class, "joinable_queue"));
    add("list", SequenceAdapters.list());
    add("dict", MappingAdapters.dict());
    add("set", SetAdapters.set());
    add("namespace", MappingAdapters.namespace());
    add("value", MappingAdapters.value());
    add("array", SequenceAdapters.array());
    add("lock", LockAdapters.lock());
    add("rlock", LockAdapters.rlock());
    add("condition", LockAdapters.condition());
    add("semaphore", LockAdapters.semaphore("Semaphore", "semaphore"));
    add("bounded_semaphore", LockAdapters.semaphore("BoundedSemaphore", "bounded_semaphore"));
    add("event", LockAdapters.event());
    add("barrier", LockAdapters.barrier());
    BY_TYPEID.put("Pool", PoolAdapters.pool());
    BY_TYPE.put("pool", WorkerAdapters.pool());
  }

  private Adapters() {
  }

  private static void add(String type, Adapter adapter) {
    BY_TYPE.put(type, adapter);
    BY_TYPEID.put(adapter.typeid(), adapter);
  }

  /** The adapter of a typeid that every {@code SyncManager} has; null for any other typeid. */
  static Adapter ofTypeid(String typeid) {
    return BY_TYPEID.get(typeid);
  }

  /** The adapter of a type that Python has a class for; null for other types. */
  static Adapter ofType(String type) {
    return BY_TYPE.get(type);
  }

  /**
   * An adapter for any other type. Its operations are the methods; one that is a keyword of Python has an underscore at
   * the end, {@code raise_}, and its own name through {@code _callmethod}.
   */
  static Adapter.Builder withOperations(String type, List<String> operations) {
    Adapter.Builder adapter = Adapter.of(type, Adapter.AUTO_PROXY);
    for (String operation : operations) {
      adapter.unchecked(KEYWORDS.contains(operation) ? operation + "_" : operation, operation);
    }
    return adapter.opaque("holdfast." + type);
  }
}
