package io.holdfast.actor.plain;

import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.model.StateModel;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.value.StateJson;
import io.holdfast.value.ValueJson;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The keys of one class whose states have lately reached three quarters of their limit. Thread-safe. */
final class FullKeys {
  static final int MOST = 16;
  /** Another host may have taken the key over, so a key that is not used here is forgotten. */
  static final long SHOWN_MS = 60 * 60_000;
  private static final Logger log = LoggerFactory.getLogger(FullKeys.class);

  private record FullState(int bytes, long atMs) {
    String sentence() {
      return String.format(Locale.ROOT, "Its state has %,d bytes, and calls that grow it beyond %,d fail. Keep what "
          + "grows in Self.entries (docs/keys.md).", bytes, StateModel.MOST_BYTES);
    }
  }

  private final Map<String, FullState> byName = new ConcurrentHashMap<>();

  /** On the key's loop. Only a state that was written here has its JSON at hand, so this costs next to nothing. */
  void measure(ActorSite key) {
    StateSet state = key.data().state();
    take(key, state == null ? new byte[0] : StateJson.kept(state.state(), 0));
  }

  /** The same after an operator's edit, whose state has to be encoded. */
  void measureEdited(ActorSite key) {
    StateSet state = key.data().state();
    take(key, state == null ? new byte[0] : ValueJson.toBytes(state.state()));
  }

  /** @param json null if the size is unknown */
  private void take(ActorSite key, byte[] json) {
    if (json != null && json.length >= StateModel.MOST_BYTES / 4 * 3) {
      add(key.name(), json.length, key.clock().nowMs());
    } else if (json != null && !byName.isEmpty()) {
      remove(key.name());
    }
  }

  void remove(String name) {
    byName.remove(name);
  }

  synchronized void add(String name, int bytes, long nowMs) {
    forget(nowMs);
    FullState now = new FullState(bytes, nowMs);
    if ((byName.size() < MOST || byName.containsKey(name)) && byName.put(name, now) == null) {
      log.warn("'{}' is nearly full. {}", name, now.sentence());
    }
  }

  synchronized List<Stuck> findings(long nowMs) {
    forget(nowMs);
    return byName.entrySet().stream()
        .map(each -> Finding.NEARLY_FULL.with(List.of(each.getKey()), List.of(), each.getValue().sentence(), 0, 0))
        .toList();
  }

  private void forget(long nowMs) {
    byName.values().removeIf(each -> nowMs - each.atMs >= SHOWN_MS);
  }
}
