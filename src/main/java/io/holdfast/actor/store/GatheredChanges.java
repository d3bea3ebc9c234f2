package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.SpaceChanges.FewChanges;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Small changes of many spaces, which wait in spare heap for more of the same space. Written one by one, each would
 * cost a whole page of the file. They leave in slices that go round the file in its order, so each space waits for a
 * whole round, and neighbours share their pages. Guarded by its {@link EntryStore}.
 */
final class GatheredChanges {
  private final Map<Space, FewChanges> bySpace = new HashMap<>();
  private final NavigableSet<Space> inOrder = new TreeSet<>();
  private Space latest = new Space(0, 0); // of the latest slice
  private long bytes;

  long heapBytes() {
    return bytes;
  }

  /** Returns null if there are none. */
  FewChanges of(Space space) {
    return bySpace.get(space);
  }

  Map<Space, FewChanges> all() {
    return bySpace;
  }

  /** Returns false, and takes none of them, unless they may wait here. */
  boolean add(Space space, List<Map.Entry<byte[], byte[]>> changes) {
    FewChanges after = bySpace.getOrDefault(space, FewChanges.NONE);
    for (Map.Entry<byte[], byte[]> change : changes) {
      after = after.with(change.getKey(), change.getValue());
      if (after == null) {
        return false;
      }
    }
    FewChanges before = bySpace.put(space, after);
    bytes += after.heapBytes() - (before == null ? 0 : before.heapBytes());
    if (before == null) {
      inOrder.add(space);
    }
    return true;
  }

  FewChanges remove(Space space) {
    FewChanges own = bySpace.remove(space);
    if (own == null) {
      return FewChanges.NONE;
    }
    inOrder.remove(space);
    bytes -= own.heapBytes();
    return own;
  }

  /** Moves about so many bytes to the map, and returns how many they were. */
  long takeSlice(long wantedBytes, Map<Space, SpaceChanges> into) {
    long before = bytes;
    while (before - bytes < wantedBytes && !inOrder.isEmpty()) {
      latest = Objects.requireNonNullElseGet(inOrder.higher(latest), inOrder::first);
      into.put(latest, remove(latest));
    }
    return before - bytes;
  }
}
