package io.holdfast.actor.search;

import io.holdfast.overview.StoredState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/** The first states in the order of a search, as many as fit into one page. For one thread at a time. */
@ApiStatus.Internal
public final class BestStates {
  /** Unless the first state alone has more. */
  private static final int MOST_BYTES = 1 << 20;
  /** Programs count on such a page fitting into an answer over HTTP. */
  private static final int MOST_UNSORTED_BYTES = 256 << 10;

  /** A state with its {@link SearchTerms#keyOf key}. */
  public record RankedState(String key, long bytes, StoredState state) {
  }

  private final int limit;
  private final int mostBytes;
  private final TreeMap<String, RankedState> byKey = new TreeMap<>();
  private final Map<String, String> keys = new HashMap<>(); // by actor
  private String before;
  private long bytes;

  public BestStates(int limit, String before, boolean isUnsorted) {
    this.limit = limit;
    mostBytes = isUnsorted ? MOST_UNSORTED_BYTES : MOST_BYTES;
    this.before = before;
  }

  /** The key of the first state that is left for a later page; {@link SortKey#ABOVE} if there is none. */
  public String before() {
    return before;
  }

  /** An actor that has moved during the search may be added twice. It keeps its earlier place. */
  public void add(RankedState found) {
    String known = keys.get(found.state.actor());
    if (found.key.compareTo(known == null ? before : known) >= 0) {
      return;
    } else if (known != null) {
      remove(known);
    }
    byKey.put(found.key, found);
    keys.put(found.state.actor(), found.key);
    bytes += found.bytes;
    while (byKey.size() > limit || bytes > mostBytes && byKey.size() > 1) {
      endBefore(byKey.lastKey());
    }
  }

  public boolean isFull() {
    return byKey.size() == limit;
  }

  void endBefore(String key) {
    before = key.compareTo(before) < 0 ? key : before;
    while (byKey.ceilingKey(before) != null) {
      remove(byKey.lastKey());
    }
  }

  private void remove(String key) {
    RankedState gone = byKey.remove(key);
    keys.remove(gone.state.actor());
    bytes -= gone.bytes;
  }

  public List<RankedState> list() {
    return List.copyOf(byKey.values());
  }
}
