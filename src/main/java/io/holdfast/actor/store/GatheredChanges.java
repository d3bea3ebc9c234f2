package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.SpaceChanges.FewChanges;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Small changes of many spaces, which wait in spare heap for more of the same space. Written one by one, each would
 * cost a whole page of the file. They leave in slices that go round the file in its order, so each space waits for a
 * whole round, and neighbours share their pages. Guarded by its {@link EntryStore}.
 */
final class GatheredChanges {
  /** Of one space: about a page of the file. To gather more would save few writes. */
  private static final int MOST_BYTES = 2_048;
  /** What a space counts for in a slice. Each may cost a page of the file, however small its changes are. */
  private static final int LEAST_FOR_SPACE = 200;
  private static final Space LOWEST = new Space(Long.MIN_VALUE, Long.MIN_VALUE);

  private final NavigableMap<Space, GatheredPage> pages = new TreeMap<>(); // by the lowest space that each may have
  private Space latest = LOWEST; // of the latest slice
  private long bytes;

  long heapBytes() {
    return bytes;
  }

  /** The result is valid until the next change of any space. */
  FewChanges of(Space space) {
    Map.Entry<Space, GatheredPage> place = pages.floorEntry(space);
    return place == null ? FewChanges.NONE : place.getValue().of(space);
  }

  /** Returns all pages. Each stays as it is until the caller releases it. */
  List<GatheredPage> share() {
    pages.values().forEach(GatheredPage::share);
    return List.copyOf(pages.values());
  }

  /** Returns false, and takes none of them, unless they may wait here. A removal may not, because it frees the disk. */
  boolean add(Space space, List<Map.Entry<byte[], byte[]>> changes) {
    Map.Entry<Space, GatheredPage> place = pages.floorEntry(space);
    FewChanges before = place == null ? FewChanges.NONE : place.getValue().of(space);
    int more = 0; // at most, at any point
    for (int i = 0; i < changes.size(); i++) {
      byte[] key = changes.get(i).getKey();
      byte[] stored = changes.get(i).getValue();
      more += Math.max(0, FewChanges.bytesOf(key, stored) - before.bytesAt(before.ceiling(key), key));
      if (stored == EntryBytes.REMOVED || before.bytes() + more > MOST_BYTES) {
        return false;
      }
    }
    GatheredPage page = place == null ? put(LOWEST, new GatheredPage()) : toChange(place);
    while (!page.hasRoomFor(more)) {
      GatheredPage upper = page.split();
      put(upper.first(), upper);
      page = pages.floorEntry(space).getValue();
    }
    bytes -= page.heapBytes();
    for (int i = 0; i < changes.size(); i++) {
      page.set(space, changes.get(i).getKey(), changes.get(i).getValue());
    }
    bytes += page.heapBytes();
    return true;
  }

  private GatheredPage put(Space lowest, GatheredPage page) {
    GatheredPage former = pages.put(lowest, page);
    bytes += page.heapBytes() - (former == null ? 0 : former.heapBytes());
    return page;
  }

  private GatheredPage toChange(Map.Entry<Space, GatheredPage> place) {
    return place.getValue().isShared() ? put(place.getKey(), place.getValue().copy()) : place.getValue();
  }

  FewChanges remove(Space space) {
    FewChanges own = of(space).copy();
    if (own.bytes() > 0) {
      Map.Entry<Space, GatheredPage> place = pages.floorEntry(space);
      GatheredPage page = toChange(place);
      page.remove(space);
      if (page.isEmpty()) {
        bytes -= pages.remove(place.getKey()).heapBytes();
      }
    }
    return own;
  }

  /** Moves about so many bytes to the map, and returns how many they were. */
  long takeSlice(long wantedBytes, Map<Space, SpaceChanges> into) {
    long taken = 0;
    while (taken < wantedBytes && !pages.isEmpty()) {
      GatheredPage page = pages.remove(Objects.requireNonNullElseGet(pages.higherKey(latest), pages::firstKey));
      bytes -= page.heapBytes();
      List<Map.Entry<Space, FewChanges>> spaces = page.all();
      taken += Math.max(page.heapBytes(), (long) LEAST_FOR_SPACE * spaces.size());
      for (Map.Entry<Space, FewChanges> each : spaces) {
        latest = each.getKey();
        into.put(latest, each.getValue());
      }
    }
    return taken;
  }
}
