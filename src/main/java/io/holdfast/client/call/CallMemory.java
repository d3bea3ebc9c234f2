package io.holdfast.client.call;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.call.WaitingBytes;
import io.holdfast.model.call.WaitingBytes.Load;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.annotations.ApiStatus;

/**
 * The heap that one call takes until it is answered. It counts from the moment in which the call is made, because a
 * thread can make calls faster than an event loop takes them. Thread-safe.
 */
@ApiStatus.Internal
public final class CallMemory {
  static final CallMemory UNCOUNTED = new CallMemory(null, null, null);

  /** What all clients of a Vert.x instance share. */
  static final class ClientsMemory implements Shareable {
    private final WaitingBytes all = new WaitingBytes();
    private final Map<String, Long> ofReserve = new ConcurrentHashMap<>(); // by object

    static ClientsMemory of(Vertx vertx) {
      return vertx.sharedData().<String, ClientsMemory>getLocalMap("io.holdfast.waiting")
          .computeIfAbsent("clients", first -> new ClientsMemory());
    }

    /** Returns null if there is no room. */
    CallMemory take(String object, Load load) {
      if (!all.admits(load, ofReserve.getOrDefault(object, 0L))) {
        return null;
      }
      all.add(load);
      boolean usesReserve = all.isFull();
      if (usesReserve) {
        ofReserve.merge(object, load.bytes(), Long::sum);
      }
      return new CallMemory(this, usesReserve ? object : null, load);
    }

    HoldfastException refusal(String call) {
      return all.refusal(call, "its caller");
    }
  }

  private final ClientsMemory shared;
  private final String reservedFor; // null unless it is part of the reserve
  private final AtomicReference<Load> load; // null when it is freed

  private CallMemory(ClientsMemory shared, String reservedFor, Load load) {
    this.shared = shared;
    this.reservedFor = reservedFor;
    this.load = new AtomicReference<>(load);
  }

  /** Returns 0 if the call is not counted, or no longer. */
  long bytes() {
    Load now = load.get();
    return now == null ? 0 : now.bytes();
  }

  /** Has no effect the second time. */
  void free() {
    Load freed = shared == null ? null : load.getAndSet(null);
    if (freed != null) {
      shared.all.remove(freed);
      if (reservedFor != null) {
        shared.ofReserve.compute(reservedFor, (object, had) -> had == freed.bytes() ? null : had - freed.bytes());
      }
    }
  }
}
