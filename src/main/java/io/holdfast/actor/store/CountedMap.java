package io.holdfast.actor.store;

import java.nio.ByteBuffer;
import java.util.Map;
import org.h2.mvstore.CursorPos;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.RootReference;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.DataType;
import org.jetbrains.annotations.ApiStatus;

/**
 * A map of MVStore whose pages know their sizes, and stay small. For one writer at a time, and any number of readers.
 *
 * <p>The sizes of the pages decide when changes are written, and how many pages are cached. The store's own maps
 * estimate them by a running average, which misses large items that follow many small ones.
 */
@ApiStatus.Internal
public class CountedMap<K, V> extends MVMap<K, V> {
  /** Far above the store's own limit for a page, so that few changes pay for a split. */
  private static final int MOST_PAGE_BYTES = 256 << 10;

  private final Object splitting = new Object();
  private final DecisionMaker<V> unlessTooLarge = new DecisionMaker<>() {
    @Override
    public Decision decide(V before, V value, CursorPos<?, ?> leaf) {
      isTooLarge = before != null && leaf.page.getKeyCount() > 1 && leaf.page.getMemory()
          - getValueType().getMemory(before) + getValueType().getMemory(value) > MOST_PAGE_BYTES;
      return decide(before, value);
    }

    @Override
    public Decision decide(V before, V value) {
      return isTooLarge ? Decision.ABORT : Decision.PUT;
    }
  };
  private boolean isTooLarge; // the page of the latest put

  private record CountedType<T>(DataType<T> type) implements DataType<T> {
    @Override
    public boolean isMemoryEstimationAllowed() {
      return false;
    }

    @Override
    public int getMemory(T item) {
      return type.getMemory(item);
    }

    @Override
    public int compare(T one, T other) {
      return type.compare(one, other);
    }

    @Override
    public int binarySearch(T key, Object storage, int size, int guess) {
      return type.binarySearch(key, storage, size, guess);
    }

    @Override
    public void write(WriteBuffer out, T item) {
      type.write(out, item);
    }

    @Override
    public void write(WriteBuffer out, Object storage, int count) {
      type.write(out, storage, count);
    }

    @Override
    public T read(ByteBuffer in) {
      return type.read(in);
    }

    @Override
    public void read(ByteBuffer in, Object storage, int count) {
      type.read(in, storage, count);
    }

    @Override
    public T[] createStorage(int size) {
      return type.createStorage(size);
    }
  }

  /** Opens a map in a store. */
  public static class Opener<K, V> extends MVMap.Builder<K, V> {
    public Opener(DataType<K> keys, DataType<V> values) {
      setKeyType(new CountedType<>(keys));
      setValueType(new CountedType<>(values));
    }

    @Override
    protected MVMap<K, V> create(Map<String, Object> config) {
      return new CountedMap<>(config, this);
    }
  }

  CountedMap(Map<String, Object> config, Opener<K, V> types) {
    super(config, types.getKeyType(), types.getValueType());
  }

  /**
   * The store splits a page only when it adds a key, so neighbours that grow would stay in one huge page. Such a key
   * is therefore removed, and added again.
   */
  @Override
  public V put(K key, V value) {
    V before = operate(key, value, unlessTooLarge);
    if (isTooLarge) {
      synchronized (splitting) {
        remove(key);
        super.put(key, value);
      }
    }
    return before;
  }

  /** Each read begins here, so none sees the map without a key that is being added again. */
  @Override
  public RootReference<K, V> flushAndGetRoot() {
    synchronized (splitting) {
      return super.flushAndGetRoot();
    }
  }
}
