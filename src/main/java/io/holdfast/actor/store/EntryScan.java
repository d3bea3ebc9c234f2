package io.holdfast.actor.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Reads one page out of sorted layers of entries. An earlier layer hides what later ones have under the same key. */
@ApiStatus.Internal
public final class EntryScan {
  /** @param mostBytes the page ends with the entry that exceeds this */
  public record Asked(KeyRange range, boolean descending, int most, long mostBytes) {
  }

  /**
   * @param hasMore whether the range goes on
   * @param skipped how many keys were found to be removed
   */
  public record Found(List<Map.Entry<byte[], byte[]>> entries, long bytes, boolean hasMore, int skipped) {
    public static final Found NOTHING = new Found(List.of(), 0, false, 0);

    public byte[] lastKey() {
      return entries.get(entries.size() - 1).getKey();
    }
  }

  private final List<Iterator<Map.Entry<byte[], byte[]>>> layers;
  private final List<Map.Entry<byte[], byte[]>> heads = new ArrayList<>(); // null for a layer that has ended
  private final Comparator<byte[]> order;

  private EntryScan(List<Iterator<Map.Entry<byte[], byte[]>>> layers, boolean descending) {
    this.layers = layers;
    order = descending ? EntryBytes.ORDER.reversed() : EntryBytes.ORDER;
    layers.forEach(layer -> heads.add(layer.hasNext() ? layer.next() : null));
  }

  /** @param layers have only the range, in its direction */
  public static Found read(Asked asked, List<Iterator<Map.Entry<byte[], byte[]>>> layers) {
    EntryScan scan = new EntryScan(layers, asked.descending);
    List<Map.Entry<byte[], byte[]>> entries = new ArrayList<>();
    long bytes = 0;
    int skipped = 0;
    for (Map.Entry<byte[], byte[]> next = scan.next(); next != null; next = scan.next()) {
      if (next.getValue() == EntryBytes.REMOVED) {
        skipped++;
      } else if (entries.size() == asked.most || bytes > asked.mostBytes) {
        return new Found(entries, bytes, true, skipped);
      } else {
        entries.add(next);
        bytes += EntryBytes.weigh(next.getKey(), next.getValue());
      }
    }
    return new Found(entries, bytes, false, skipped);
  }

  private Map.Entry<byte[], byte[]> next() {
    Map.Entry<byte[], byte[]> first = null;
    for (Map.Entry<byte[], byte[]> head : heads) {
      if (head != null && (first == null || order.compare(head.getKey(), first.getKey()) < 0)) {
        first = head;
      }
    }
    for (int i = 0; i < heads.size(); i++) {
      if (heads.get(i) != null && Arrays.equals(heads.get(i).getKey(), first.getKey())) {
        heads.set(i, layers.get(i).hasNext() ? layers.get(i).next() : null);
      }
    }
    return first;
  }
}
