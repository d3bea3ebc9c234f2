package io.holdfast.types.state;

import io.holdfast.object.KeptTimes;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What ends by itself: leases, delays, entries of a dict. How long each lasts is state, which facts set. When it ends
 * is not: the clock runs only while the object serves. So an object that is brought back starts these times again, in
 * full, unless they are {@link DatedLifetimes}. That something has ended is a fact again.
 */
@ApiStatus.Internal
public class Lifetimes<K> extends TimedState {
  /** One time. Its identity counts. */
  public static final class Lifetime<K> {
    public final K key;
    final long lastsMs;
    public final long number; // tells apart what ends at the same time
    public final long firstMs; // when it was set first
    public final long sinceMs; // when it was set or extended last
    final long untilMs;
    public long wallMs = NO_DATE; // when it was set, by the wall clock

    public Lifetime(K key, long lastsMs, long number, long firstMs, long sinceMs, long untilMs) {
      this.key = key;
      this.lastsMs = lastsMs;
      this.number = number;
      this.firstMs = firstMs;
      this.sinceMs = sinceMs;
      this.untilMs = untilMs;
    }

    /** The same with another end; {@code NEVER} for a time that has yet to start. */
    Lifetime<K> until(long endMs) {
      return new Lifetime<>(key, lastsMs, number, firstMs, endMs == NEVER ? sinceMs : endMs - lastsMs, endMs);
    }

    boolean waits() {
      return untilMs == NEVER;
    }

    /** A time that has yet to start has its full length left. */
    long leftMs(long nowMs) {
      return waits() ? lastsMs : untilMs - nowMs;
    }
  }

  private final Consumer<List<K>> whenOver;
  private Map<K, Lifetime<K>> byKey; // null while there are none, as in most objects
  private TreeSet<Lifetime<K>> byEnd; // as above
  private long latest; // number

  Lifetimes(BuiltInObject<?> object, Consumer<List<K>> whenOver) {
    super(object);
    this.whenOver = whenOver;
  }

  @Override
  protected void begin() {
    serving = true;
    if (byEnd != null) {
      long now = nowMs();
      long wallMs = object.wallClockMs();
      for (Lifetime<K> one : List.copyOf(byEnd)) {
        long until = now + (one.wallMs == NO_DATE ? one.lastsMs : KeptTimes.leftMs(one.lastsMs, one.wallMs, wallMs));
        long since = until - one.lastsMs;
        Lifetime<K> resumed = new Lifetime<>(one.key, one.lastsMs, one.number, since, since, until);
        resumed.wallMs = one.wallMs;
        put(resumed);
      }
    }
  }

  /** Ends it after this time from now, in place of an earlier time. */
  public void set(K key, long ms) {
    long now = nowMs();
    Lifetime<K> before = get(key);
    put(new Lifetime<>(key, ms, ++latest, before == null ? now : before.firstMs, now, now + ms));
  }

  /** As above, but never earlier than it would have ended. */
  public void extend(K key, long ms) {
    Lifetime<K> before = get(key);
    long now = nowMs();
    put(before == null ? new Lifetime<>(key, ms, ++latest, now, now, now + ms)
        : new Lifetime<>(key, Math.max(before.lastsMs, ms), ++latest, before.firstMs, now,
            now + Math.max(before.leftMs(now), ms)));
  }

  public void put(Lifetime<K> one) {
    if (byKey == null) {
      byKey = new HashMap<>();
      byEnd = new TreeSet<>(Comparator.<Lifetime<K>>comparingLong(each -> each.untilMs)
          .thenComparingLong(each -> each.number));
    }
    remove(one.key);
    byKey.put(one.key, one);
    byEnd.add(one);
    object.undos.add(() -> remove(one.key));
    wake();
  }

  /** It does not end by itself any more. Does nothing if it never did. */
  public void remove(K key) {
    Lifetime<K> one = byKey == null ? null : byKey.remove(key);
    if (one != null) {
      byEnd.remove(one);
      object.undos.add(() -> put(one));
    }
  }

  public void clear() {
    Map<K, Lifetime<K>> allByKey = byKey;
    TreeSet<Lifetime<K>> allByEnd = byEnd;
    byKey = null;
    byEnd = null;
    object.undos.add(() -> {
      byKey = allByKey;
      byEnd = allByEnd;
    });
  }

  public int size() {
    return byKey == null ? 0 : byKey.size();
  }

  /** The earliest end first. */
  public Stream<Lifetime<K>> all() {
    return byEnd == null ? Stream.empty() : byEnd.stream();
  }

  /** Null if it does not end by itself. */
  public Lifetime<K> get(K key) {
    return byKey == null ? null : byKey.get(key);
  }

  /** How long it lasts in all, from when it was set; 0 if it does not end by itself. */
  public long lastsMs(K key) {
    Lifetime<K> one = get(key);
    return one == null ? 0 : one.lastsMs;
  }

  /** How long it lasts from when it was set or extended last; 0 if it does not end by itself. */
  public long grantedMs(K key) {
    Lifetime<K> one = get(key);
    return one == null ? 0 : one.leftMs(one.sinceMs);
  }

  /** When it was set first, on the host's clock; after a restart, when it seems to have been. It must be there. */
  public long firstMs(K key) {
    return get(key).firstMs;
  }

  /** How long it lasts from now; empty if it does not end by itself. */
  public Optional<Long> leftMs(K key) {
    return Optional.ofNullable(get(key)).map(one -> Math.max(0, one.leftMs(nowMs())));
  }

  /** For an object that was restored and does not serve: at least 1 ms, or 0 if it does not end by itself. */
  public long restoredLeftMs(K key) {
    Lifetime<K> one = get(key);
    return one == null ? 0 : one.wallMs == NO_DATE ? one.lastsMs
        : Math.max(1, KeptTimes.leftMs(one.lastsMs, one.wallMs, object.wallClockMs()));
  }

  @Override
  protected long nextEndMs() {
    return byEnd == null || byEnd.isEmpty() ? NEVER : byEnd.first().untilMs;
  }

  @Override
  protected void endOverdue() {
    long now = byEnd == null || !serving ? 0 : object.overMs();
    while (byEnd != null && !byEnd.isEmpty() && byEnd.first().untilMs <= now) {
      whenOver.accept(byEnd.stream().takeWhile(one -> one.untilMs <= now).map(one -> one.key).toList());
    }
  }
}
