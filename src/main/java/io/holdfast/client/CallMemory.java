package io.holdfast.client;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.call.WaitingBytes;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that one call takes until it is answered. It counts from the moment in which the call is made, because a
 * thread can make calls faster than an event loop takes them. Thread-safe.
 */
final class CallMemory {
  static final CallMemory UNCOUNTED = new CallMemory(null, null, 0);

  /** What all clients of a Vert.x instance share. */
  static final class ClientsMemory implements Shareable {
    private final WaitingBytes all = new WaitingBytes();
    private final Map<String, Long> ofReserve = new ConcurrentHashMap<>(); // by object

    static ClientsMemory of(Vertx vertx) {
      return vertx.sharedData().<String, ClientsMemory>getLocalMap("io.holdfast.waiting")
          .computeIfAbsent("clients", first -> new ClientsMemory());
    }

    /** Returns null if there is no room. */
    CallMemory take(String object, long bytes) {
      if (!all.admits(bytes, ofReserve.getOrDefault(object, 0L))) {
        return null;
      }
      all.add(bytes);
      boolean usesReserve = all.isFull();
      if (usesReserve) {
        ofReserve.merge(object, bytes, Long::sum);
      }
      return new CallMemory(this, usesReserve ? object : null, bytes);
    }

    HoldfastException refusal(String call) {
      return all.refusal(call, "its caller");
    }
  }

  private final ClientsMemory shared;
  private final String reservedFor; // null unless it is part of the reserve
  private final AtomicLong bytes;

  private CallMemory(ClientsMemory shared, String reservedFor, long bytes) {
    this.shared = shared;
    this.reservedFor = reservedFor;
    this.bytes = new AtomicLong(bytes);
  }

  /** Returns 0 if the call is not counted, or no longer. */
  long bytes() {
    return bytes.get();
  }

  /** Has no effect the second time. */
  void free() {
    long freed = shared == null ? 0 : bytes.getAndSet(0);
    if (freed > 0) {
      shared.all.add(-freed);
      if (reservedFor != null) {
        shared.ofReserve.compute(reservedFor, (object, had) -> had == freed ? null : had - freed);
      }
    }
  }
}
