package io.holdfast.types.state;

import io.holdfast.model.JavaValues;
import io.holdfast.object.KeptTimes;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Lifetimes that go on through restarts, because the journal has the date on which each began. The wall clock is read
 * only for that. While the object serves they run on the host's own clock, which nobody can set.
 */
final class DatedLifetimes<K> extends Lifetimes<K> implements KeptTimes {
  private final String name;
  private final Class<K> keys;
  private Set<Lifetime<K>> undated; // null while there are none
  private boolean needsDates = true;

  DatedLifetimes(BuiltInObject<?> object, String name, Class<K> keys, Consumer<List<K>> whenOver) {
    super(object, whenOver);
    this.name = name;
    this.keys = keys;
  }

  @Override
  protected void begin() {
    needsDates = object.outlivesHost();
    super.begin();
  }

  @Override
  public void put(Lifetime<K> one) {
    super.put(one);
    if (needsDates && one.wallMs == NO_DATE) {
      undated = undated == null ? new HashSet<>(2) : undated;
      undated.add(one);
    }
  }

  @Override
  public void remove(K key) {
    if (undated != null) {
      undated.remove(get(key));
    }
    super.remove(key);
  }

  @Override
  public void clear() {
    Set<Lifetime<K>> before = undated;
    undated = null;
    object.undos.add(() -> undated = before);
    super.clear();
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public boolean hasUndated() {
    return undated != null && !undated.isEmpty();
  }

  @Override
  public void dateAll(long wallMs) {
    if (undated != null) {
      undated.forEach(one -> one.wallMs = wallMs);
      undated = null;
    }
  }

  @Override
  public void dateEach(long wallMs) {
    long nowMs = nowMs();
    all().forEach(one -> one.wallMs = wallMs - (one.lastsMs - one.leftMs(nowMs)));
  }

  @Override
  public void date(KeyDate date) {
    Lifetime<K> one = get(JavaValues.toJava(date.key(), keys));
    if (one != null) {
      set(one.key, one.lastsMs); // of those that end at the same time, it is the last one so far
      Lifetime<K> latest = get(one.key);
      latest.wallMs = date.wallMs();
      undated.remove(latest);
    }
  }

  /** In the order in which they were set. */
  @Override
  public Stream<KeyDate> dates() {
    return all().filter(one -> one.wallMs != NO_DATE).sorted(Comparator.comparingLong(one -> one.number))
        .map(one -> new KeyDate(JavaValues.toValue(one.key), one.wallMs));
  }
}
