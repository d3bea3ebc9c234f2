package io.holdfast.actor.history;

import io.holdfast.actor.store.CountedMap;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.system.FileFailure;
import java.io.File;
import java.io.IOException;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;
import org.jetbrains.annotations.ApiStatus;

/** A sorted map that moves into a file when it outgrows its part of the heap. For one thread. */
@ApiStatus.Internal
public final class ScratchMap implements AutoCloseable {
  /** About what the heap takes for an item, beside the bytes of its key and value. */
  static final int AROUND = 100;
  private static final int SMALLEST_WRITE = 64 << 10;

  private final HistoryLimits limits;
  private final TreeMap<String, byte[]> inHeap = new TreeMap<>();
  private long bytes;
  private MapOnDisk onDisk; // null while the heap has all

  public ScratchMap(HistoryLimits limits) {
    this.limits = limits;
  }

  byte[] get(String key) {
    return onDisk == null ? inHeap.get(key) : onDisk.map.get(key);
  }

  /** Returns the value before. Null stands for none. */
  public byte[] set(String key, byte[] value) {
    if (onDisk != null) {
      return onDisk.set(key, value);
    }
    byte[] before = value == null ? inHeap.remove(key) : inHeap.put(key, value);
    bytes += weigh(key, value) - weigh(key, before);
    if (bytes > limits.workBytes()) {
      onDisk = new MapOnDisk();
      while (!inHeap.isEmpty()) {
        onDisk.set(inHeap.firstKey(), inHeap.pollFirstEntry().getValue());
      }
    }
    return before;
  }

  private static long weigh(String key, byte[] value) {
    return value == null ? 0 : AROUND + key.length() + value.length;
  }

  /** Passes on the rest of each key that begins so, with its value. The taker may change the map. */
  void each(String prefix, BiConsumer<String, byte[]> taker) {
    for (String key = ceiling(prefix); key != null && key.startsWith(prefix); key = ceiling(key + '\0')) {
      taker.accept(key.substring(prefix.length()), get(key));
    }
  }

  /** As {@link #each}, and removes them. */
  public void drain(String prefix, BiConsumer<String, byte[]> taker) {
    each(prefix, (rest, value) -> taker.accept(rest, set(prefix + rest, null)));
  }

  void clear(String prefix) {
    drain(prefix, (rest, value) -> { });
  }

  private String ceiling(String key) {
    return onDisk == null ? inHeap.ceilingKey(key) : onDisk.map.ceilingKey(key);
  }

  @Override
  public void close() {
    if (onDisk != null) {
      onDisk.store.closeImmediately();
      onDisk.file.delete();
    }
  }

  private final class MapOnDisk {
    private final File file;
    private final MVStore store;
    private final MVMap<String, byte[]> map;

    MapOnDisk() {
      try {
        file = limits.disk().newFile().toFile();
        store = new MVStore.Builder().fileName(file.getAbsolutePath()).autoCommitDisabled().autoCommitBufferSize(0)
            .cacheSize((int) Math.max(1, limits.workBytes() >> 21)).cacheConcurrency(1).open();
      } catch (IOException | MVStoreException e) {
        throw unwritable(e);
      }
      file.delete(); // so that no crash leaves users' data behind. Windows allows that only at the end
      store.setRetentionTime(0);
      store.setVersionsToKeep(0);
      map = store.openMap("past", new CountedMap.Opener<>(StringDataType.INSTANCE, ByteArrayDataType.INSTANCE));
    }

    byte[] set(String key, byte[] value) {
      try {
        byte[] before = value == null ? map.remove(key) : map.put(key, value);
        if (store.getUnsavedMemory() > Math.max(SMALLEST_WRITE, limits.workBytes() / 4)) {
          limits.disk().takeRoom(store.getUnsavedMemory());
          store.commit();
        }
        return before;
      } catch (IOException | MVStoreException e) {
        throw unwritable(e);
      }
    }

    private TooLarge unwritable(Exception why) {
      return new TooLarge("this history does not fit into the heap, and its scratch file cannot be written ("
          + why.getMessage() + "); " + (FileFailure.isOfHeap(why) ? "use a larger heap (-Xmx)"
          : "free some of the disk") + ", or ask for fewer actors");
    }
  }
}
