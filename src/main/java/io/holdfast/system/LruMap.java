package io.holdfast.system;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** A map that removes the entry unused for longest when it is full. Not thread-safe. */
@ApiStatus.Internal
public final class LruMap<K, V> extends LinkedHashMap<K, V> {
  private final int most;

  public LruMap(int most) {
    super(16, 0.75f, true);
    this.most = most;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > most;
  }
}
