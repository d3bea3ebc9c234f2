package io.holdfast.host;

import io.holdfast.wire.LruMap;
import java.util.List;
import java.util.Map;

/**
 * The sessions of a cluster that have ended, the latest {@value #MOST}. A host that was cut off does not know it, and
 * may still have one of their calls. If the session came back, a call that has run already would run again, because its
 * answer is forgotten. Thread-safe.
 */
final class EndedSessions {
  private static final int MOST = 10_000;

  private final Map<String, Boolean> ids = new LruMap<>(MOST);

  synchronized void add(String id) {
    ids.put(id, true);
  }

  void addAll(EndedSessions others) {
    others.all().forEach(this::add);
  }

  private synchronized List<String> all() {
    return List.copyOf(ids.keySet());
  }

  synchronized void clear() {
    ids.clear();
  }

  synchronized boolean has(String id) {
    return ids.containsKey(id);
  }
}
