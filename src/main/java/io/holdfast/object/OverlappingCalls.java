package io.holdfast.object;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.model.Call;
import io.holdfast.model.call.WaitingBytes.Load;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The calls of one object that have given up its turn, and whose methods have not finished. */
final class OverlappingCalls {
  private final ObjectLimits limits;
  private final Map<Call, Load> bytesOf = new LinkedHashMap<>();
  private final Map<CallNumber, Call> numbered = new HashMap<>();
  private long bytes;

  OverlappingCalls(ObjectLimits limits) {
    this.limits = limits;
  }

  static CallNumber numberOf(Call call) {
    return call.caller().repeatable() ? new CallNumber(call.caller().session(), call.caller().callId()) : null;
  }

  void requireRoom(Call call) {
    if (bytesOf.size() >= limits.getParkedCalls()) {
      throw new Unavailable(call + " did not run: " + bytesOf.size() + " calls of its object have not finished, the "
          + "limit; try again later");
    } else if (!bytesOf.isEmpty() && !limits.queuedBytes.admits(Load.of(call.arguments()), bytes)) {
      throw limits.queuedBytes.refusal(call.toString(), "its host");
    }
  }

  void add(Call call) {
    Load its = Load.of(call.arguments());
    bytesOf.put(call, its);
    bytes += its.bytes();
    limits.queuedBytes.add(its);
    if (call.caller().repeatable()) {
      numbered.put(numberOf(call), call);
    }
  }

  /** Returns whether it was here. */
  boolean remove(Call call) {
    Load its = bytesOf.remove(call);
    if (its != null) {
      bytes -= its.bytes();
      limits.queuedBytes.remove(its);
      numbered.remove(numberOf(call));
    }
    return its != null;
  }

  /** Null unless the call repeats one of these. */
  Call originalOf(Call repeat) {
    return numbered.get(numberOf(repeat));
  }

  Set<Call> all() {
    return bytesOf.keySet();
  }
}
