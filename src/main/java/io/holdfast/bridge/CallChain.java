package io.holdfast.bridge;

import java.util.Objects;
import java.util.stream.Stream;

/**
 * A set of calls, the oldest first. The links are in the calls, so that adding one needs neither memory nor a hash
 * code. A call is in one chain at most. Not thread-safe.
 */
final class CallChain {
  private BridgeCall oldest;
  private BridgeCall newest;
  private int size;

  void add(BridgeCall call) {
    call.older = newest;
    if (newest == null) {
      oldest = call;
    } else {
      newest.newer = call;
    }
    newest = call;
    size++;
  }

  boolean contains(BridgeCall call) {
    return call.older != null || call == oldest;
  }

  void remove(BridgeCall call) {
    if (!contains(call)) {
      return;
    }
    if (call.older == null) {
      oldest = call.newer;
    } else {
      call.older.newer = call.newer;
    }
    if (call.newer == null) {
      newest = call.older;
    } else {
      call.newer.older = call.older;
    }
    call.older = null;
    call.newer = null;
    size--;
  }

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  /** The chain must not change while the stream is read. */
  Stream<BridgeCall> stream() {
    return Stream.iterate(oldest, Objects::nonNull, call -> call.newer);
  }
}
