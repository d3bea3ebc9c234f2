package io.holdfast.types.queue;

import io.holdfast.model.call.TraceContext;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The trace contexts of a queue's latest items, by their arrival. Like all telemetry, they are in no journal. */
final class ItemTraces {
  private static final int MOST = 10_000;

  private NavigableMap<Long, Map<String, String>> traces; // null before the first

  /** @param headers empty if the item has no trace; an undone batch may have left one under its number */
  void arrived(long arrival, Map<String, String> headers) {
    if (!headers.isEmpty()) {
      traces = traces == null ? new TreeMap<>() : traces;
      Map<String, String> kept = new HashMap<>(headers);
      kept.remove(TraceContext.BAGGAGE); // it could take 80 MB in each queue, outside every quota
      traces.put(arrival, Map.copyOf(kept));
      if (traces.size() > MOST) {
        traces.pollFirstEntry();
      }
    } else if (traces != null) {
      traces.remove(arrival);
    }
  }

  Map<String, String> of(long arrival) {
    return traces == null ? Map.of() : traces.getOrDefault(arrival, Map.of());
  }
}
