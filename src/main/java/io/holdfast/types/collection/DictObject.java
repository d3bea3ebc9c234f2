package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.object.Expiry;
import io.holdfast.object.KeyedState;
import io.holdfast.object.Mergeable;
import io.holdfast.object.SharedObject;
import io.holdfast.types.SharedDict;
import io.holdfast.types.state.Bulk;
import io.holdfast.types.state.Lifetimes;
import io.holdfast.value.DictValue;
import io.holdfast.value.Hashing;
import io.holdfast.value.Iteration;
import io.holdfast.value.Ordering;
import io.holdfast.value.Repr;
import io.holdfast.value.TupleValue;
import io.holdfast.value.UnsuitableValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The operations of a dict. They decide and commit facts; {@link DictState} applies them. They return copies, because
 * the reply is written later and perhaps on another thread.
 */
@ApiStatus.Internal
public final class DictObject extends Nestable<DictFact> implements SharedDict<Value, Value>, KeyedState, Mergeable {
  /** The most entries. */
  static final int MAX_ENTRIES = 10_000_000;
  /** The most characters of a key in an error's message. */
  static final int MAX_QUOTED = 1000;
  /** The longest life of an entry: that of an object. */
  static final long MAX_TTL_MS = Expiry.LONGEST_TTL_MS;
  /** The most keys that one fact removes because their time is over. */
  private static final int MAX_EXPIRED = 10_000;

  private final Lifetimes<Value> lives = keptLifetimes("ttl", Value.class, this::removeExpired);
  private final DictState state = new DictState(undos, lives);
  private final OrderedEntries entries = state.entries;

  /** A dict that stands inside another object. */
  static DictObject inside(DictValue dict) {
    DictObject object = new DictObject();
    object.entries.makeRoom(dict.entries().size());
    dict.entries().forEach(object.entries::put);
    object.nest();
    return object;
  }

  @Override
  Value value() {
    return new DictValue(map());
  }

  @Override
  public Future<Value> get(Value key, Value defaultValue) {
    int entry = find(key);
    return Future.succeededFuture(entry < 0 ? defaultValue : entries.value(entry));
  }

  @Override
  public Future<Value> getItem(Value key) {
    return Future.succeededFuture(entries.value(require(key)));
  }

  @Override
  public Future<Void> set(Value key, Value value) {
    requireRoom(entries.size(), find(key) < 0 ? 1 : 0);
    decide(new DictFact.Stored(OrderedEntries.storable(key), value));
    return DONE;
  }

  @Override
  public Future<Void> putMany(Map<Value, Value> more, Optional<Long> ttlMs) {
    Bulk.requireAtMost(more.keySet(), "entries");
    long life = life(ttlMs);
    if (life > 0) {
      more.keySet().forEach(DictObject::requireMortal);
    }
    merge(more, life);
    return DONE;
  }

  private void merge(Map<Value, Value> more, long ttlMs) {
    requireComparable(entries, more.keySet());
    if (more.size() > MAX_ENTRIES - entries.size()) {
      requireRoom(entries.size(), more.keySet().stream().filter(key -> find(key) < 0).count());
    }
    if (!more.isEmpty()) {
      DictValue merged = new DictValue(storable(more));
      decide(ttlMs > 0 ? new DictFact.MergedFor(merged, ttlMs) : new DictFact.Merged(merged));
    }
  }

  private static Map<Value, Value> storable(Map<Value, Value> more) {
    if (more.keySet().stream().noneMatch(OrderedEntries::hasNan)) {
      return more;
    }
    Map<Value, Value> own = new LinkedHashMap<>(more.size() * 4 / 3 + 1);
    more.forEach((key, value) -> own.put(OrderedEntries.storable(key), value));
    return own;
  }

  @Override
  public Future<Void> delete(Value key) {
    require(key);
    decide(new DictFact.Removed(key));
    return DONE;
  }

  @Override
  public Future<Boolean> contains(Value key) {
    return Future.succeededFuture(find(key) >= 0);
  }

  @Override
  public Future<Integer> length() {
    return Future.succeededFuture(entries.size());
  }

  @Override
  public Future<Value> pop(Value key) {
    if (entries.size() == 0) { // CPython looks here first, and at the key's hash only then
      throw keyError(key);
    }
    Value value = entries.value(require(key));
    decide(new DictFact.Removed(key));
    return Future.succeededFuture(value);
  }

  @Override
  public Future<Value> popOr(Value key, Value defaultValue) {
    int entry = entries.size() == 0 ? -1 : find(key);
    if (entry < 0) {
      return Future.succeededFuture(defaultValue);
    }
    Value value = entries.value(entry);
    decide(new DictFact.Removed(key));
    return Future.succeededFuture(value);
  }

  @Override
  public Future<TupleValue> popitem() {
    int last = entries.last();
    if (last < 0) {
      throw keyError(Value.of("popitem(): dictionary is empty"));
    }
    TupleValue item = Value.tuple(entries.key(last), entries.value(last));
    decide(new DictFact.LastRemoved());
    return Future.succeededFuture(item);
  }

  @Override
  public Future<Value> setdefault(Value key, Value defaultValue) {
    int entry = find(key);
    if (entry >= 0) {
      return Future.succeededFuture(entries.value(entry));
    }
    requireRoom(entries.size(), 1);
    decide(new DictFact.Stored(OrderedEntries.storable(key), defaultValue));
    return Future.succeededFuture(defaultValue);
  }

  @Override
  public Future<Void> update(Value more, Map<Value, Value> keywords) {
    Map<Value, Value> given = more instanceof DictValue dict ? dict.entries() : ofPairs(Iteration.of(more));
    if (!keywords.isEmpty()) {
      given = new LinkedHashMap<>(given);
      given.putAll(keywords);
    }
    merge(given, 0);
    return DONE;
  }

  private static Map<Value, Value> ofPairs(List<Value> elements) {
    Map<Value, Value> pairs = new LinkedHashMap<>();
    for (int i = 0; i < elements.size(); i++) {
      List<Value> pair;
      try {
        pair = Iteration.of(elements.get(i));
      } catch (UnsuitableValue notIterable) {
        throw new Failed("TypeError", "cannot convert dictionary update sequence element #" + i + " to a sequence");
      }
      if (pair.size() != 2) {
        throw new Failed("ValueError", "dictionary update sequence element #" + i + " has length " + pair.size()
            + "; 2 is required");
      }
      pairs.put(Hashing.requireHashable(pair.get(0)), pair.get(1));
    }
    return pairs;
  }

  @Override
  public Future<List<Value>> keys() {
    return Future.succeededFuture(entries.keys());
  }

  @Override
  public Future<List<Value>> values() {
    List<Value> all = new ArrayList<>(entries.size());
    entries.forEach((key, value) -> all.add(value));
    return Future.succeededFuture(all);
  }

  @Override
  public Future<List<TupleValue>> items() {
    List<TupleValue> all = new ArrayList<>(entries.size());
    entries.forEach((key, value) -> all.add(Value.tuple(key, value)));
    return Future.succeededFuture(all);
  }

  @Override
  public Future<List<Value>> reversed() {
    List<Value> all = entries.keys();
    Collections.reverse(all);
    return Future.succeededFuture(all);
  }

  @Override
  public Future<Void> clear() {
    if (entries.size() > 0) {
      decide(new DictFact.Cleared());
    }
    return DONE;
  }

  @Override
  public Future<Map<Value, Value>> copy() {
    return Future.succeededFuture(map());
  }

  @Override
  public Future<Map<Value, Value>> merge(Value other) {
    if (!(other instanceof DictValue dict)) {
      throw new Failed("TypeError", "unsupported operand type(s) for |: 'dict' and '" + other.typeName() + "'");
    }
    Map<Value, Value> merged = map();
    dict.entries().forEach(merged::put);
    return Future.succeededFuture(merged);
  }

  @Override
  public Future<Map<Value, Value>> mergeOver(Value other) {
    if (!(other instanceof DictValue dict)) {
      throw new Failed("TypeError", "unsupported operand type(s) for |: '" + other.typeName() + "' and 'dict'");
    }
    Map<Value, Value> merged = new LinkedHashMap<>(dict.entries());
    entries.forEach(merged::put);
    return Future.succeededFuture(merged);
  }

  @Override
  public Future<Map<Value, Value>> fromkeys(Iterable<? extends Value> keys, Value value) {
    Map<Value, Value> made = new LinkedHashMap<>();
    keys.forEach(key -> made.put(Hashing.requireHashable(key), value));
    return Future.succeededFuture(made);
  }

  @Override
  public Future<Boolean> compare(String operator, Value other) {
    Value own = value();
    requireComparable(List.of(own), other);
    return Future.succeededFuture(Ordering.test(own, operator, other));
  }

  @Override
  public Future<String> repr() {
    return Future.succeededFuture(Repr.of(new DictValue(map())));
  }

  private int find(Value key) {
    int entry = entries.find(Hashing.requireHashable(key));
    if (entry < 0) {
      requireAbsent(entries, key);
    }
    return entry;
  }

  private int require(Value key) {
    int entry = find(key);
    if (entry < 0) {
      throw keyError(key);
    }
    return entry;
  }

  static Failed keyError(Value key) {
    return new Failed("KeyError", Repr.of(key, MAX_QUOTED), List.of(key), "");
  }

  static void requireRoom(int size, long more) {
    if (size + more > MAX_ENTRIES) {
      throw new TooLarge("a dict has at most " + MAX_ENTRIES + " entries; this one has " + size + ", and " + more
          + " would be added. Split it over several dicts");
    }
  }

  private Map<Value, Value> map() {
    Map<Value, Value> all = new LinkedHashMap<>(entries.size() * 4 / 3 + 1);
    entries.forEach(all::put);
    return all;
  }

  // ---------------------------------------------------------------- several steps in one

  @Override
  public Future<Value> put(Value key, Value value, Optional<Long> ttlMs) {
    long life = life(ttlMs);
    int entry = find(key);
    Value before = entry < 0 ? Value.none() : entries.value(entry);
    requireRoom(entries.size(), entry < 0 ? 1 : 0);
    store(key, value, life);
    return Future.succeededFuture(before);
  }

  @Override
  public Future<Value> putIfAbsent(Value key, Value value, Optional<Long> ttlMs) {
    long life = life(ttlMs);
    int entry = find(key);
    if (entry >= 0) {
      return Future.succeededFuture(entries.value(entry));
    }
    requireRoom(entries.size(), 1);
    store(key, value, life);
    return Future.succeededFuture(Value.none());
  }

  private void store(Value key, Value value, long ttlMs) {
    decide(DictFact.stored(ttlMs > 0 ? requireMortal(key) : OrderedEntries.storable(key), value, ttlMs));
  }

  @Override
  public Future<Value> replace(Value key, Value value) {
    int entry = find(key);
    if (entry < 0) {
      return Future.succeededFuture(Value.none());
    }
    Value before = entries.value(entry);
    decide(new DictFact.Changed(key, value));
    return Future.succeededFuture(before);
  }

  @Override
  public Future<Boolean> compareAndSet(Value key, Value expected, Value value) {
    boolean same = holds(key, expected);
    if (same) {
      decide(new DictFact.Changed(key, value));
    }
    return Future.succeededFuture(same);
  }

  @Override
  public Future<Boolean> removeIf(Value key, Value expected) {
    boolean same = holds(key, expected);
    if (same) {
      decide(new DictFact.Removed(key));
    }
    return Future.succeededFuture(same);
  }

  private boolean holds(Value key, Value expected) {
    int entry = find(key);
    return entry >= 0 && entries.value(entry).equals(expected);
  }

  @Override
  public Future<Value> increment(Value key, Value by, Value initial) {
    int entry = find(key);
    Value sum = Arithmetic.sum(entry < 0 ? initial : entries.value(entry), by);
    requireRoom(entries.size(), entry < 0 ? 1 : 0);
    decide(entry < 0 ? new DictFact.Stored(OrderedEntries.storable(key), sum) : new DictFact.Changed(key, sum));
    return Future.succeededFuture(sum);
  }

  @Override
  public Future<Map<Value, Value>> getMany(Iterable<? extends Value> keys) {
    Map<Value, Value> found = new LinkedHashMap<>();
    for (Value key : few(keys)) {
      int entry = find(key);
      if (entry >= 0) {
        found.put(key, entries.value(entry));
      }
    }
    return Future.succeededFuture(found);
  }

  @Override
  public Future<Integer> removeMany(Iterable<? extends Value> keys) {
    Set<Value> removed = new LinkedHashSet<>();
    for (Value key : few(keys)) {
      if (find(key) >= 0) {
        removed.add(key);
      }
    }
    if (!removed.isEmpty()) {
      decide(new DictFact.RemovedAll(List.copyOf(removed)));
    }
    return Future.succeededFuture(removed.size());
  }

  private static List<Value> few(Iterable<? extends Value> keys) {
    List<Value> named = new ArrayList<>();
    keys.forEach(named::add);
    Bulk.requireAtMost(named, "keys");
    return named;
  }

  @Override
  public Future<List<TupleValue>> range(int offset, int most) {
    return Future.succeededFuture(page(entries.at(offset), most));
  }

  @Override
  public Future<List<TupleValue>> rangeAfter(Value key, int most) {
    return Future.succeededFuture(page(entries.after(require(key), 0), most));
  }

  @Override
  public Future<TupleValue> rangeBefore(Optional<Integer> offset, int most, boolean keysOnly) {
    return Future.succeededFuture(Bulk.before(offset, most, entries.size(), last -> entries.backFrom(last)
        .mapToObj(entry -> keysOnly ? entries.key(entry) : Value.tuple(entries.key(entry), entries.value(entry)))));
  }

  private List<TupleValue> page(int first, int most) {
    Bulk room = new Bulk(most);
    return entries.from(first).mapToObj(entry -> Value.tuple(entries.key(entry), entries.value(entry)))
        .takeWhile(room::admits).toList();
  }

  @Override
  public Future<Value> at(List<Value> path, String operation, Value arguments) {
    NestedCall call = new NestedCall(path);
    int entry = call.first(this::require);
    return call.run(path.get(0), entries.value(entry), operation, arguments, this::admitted,
        (places, facts) -> decide(new DictFact.ChangedWithin(places, facts)));
  }

  @Override
  public Future<Value> getAt(List<Value> path) {
    NestedCall call = new NestedCall(path);
    int entry = call.first(this::require);
    return Future.succeededFuture(call.find(path.get(0), entries.value(entry)));
  }

  // ---------------------------------------------------------------- expiry

  @Override
  public Future<Boolean> expire(Value key, long ttlMs) {
    long life = life(Optional.of(ttlMs));
    if (find(key) < 0) {
      return Future.succeededFuture(false);
    }
    decide(new DictFact.LifeSet(key, life));
    return Future.succeededFuture(true);
  }

  @Override
  public Future<Boolean> persist(Value key) {
    boolean mortal = find(key) >= 0 && lives.lastsMs(key) > 0;
    if (mortal) {
      decide(new DictFact.LifeLifted(key));
    }
    return Future.succeededFuture(mortal);
  }

  @Override
  public Future<Optional<Long>> ttl(Value key) {
    require(key);
    return Future.succeededFuture(lives.leftMs(key));
  }

  /** Returns 0 for an entry that does not expire. */
  private long life(Optional<Long> ttlMs) {
    if (ttlMs.isEmpty()) {
      return 0;
    }
    long life = ttlMs.get();
    if (isNested()) {
      throw new BadArguments("entries of a nested dict cannot expire; make the dict an object of its own");
    }
    if (life < 1 || life > MAX_TTL_MS) {
      throw new BadArguments("'ttl_ms' is 1 to " + MAX_TTL_MS + " milliseconds, not " + life
          + "; leave it out for an entry that does not expire");
    }
    return life;
  }

  private static Value requireMortal(Value key) {
    if (OrderedEntries.hasNan(Hashing.requireHashable(key))) {
      throw new Failed("ValueError", "a key that contains nan cannot expire, because no lookup finds it");
    }
    return key;
  }

  private void removeExpired(List<Value> keys) {
    for (int i = 0; i < keys.size(); i += MAX_EXPIRED) {
      decide(new DictFact.Expired(keys.subList(i, Math.min(keys.size(), i + MAX_EXPIRED))));
    }
  }

  // ---------------------------------------------------------------- state

  @Override
  void addedBy(DictFact fact, Consumer<Value> each) {
    if (fact instanceof DictFact.Stored stored) {
      each.accept(stored.key());
      each.accept(stored.value());
    } else if (fact instanceof DictFact.StoredFor stored) {
      each.accept(stored.key());
      each.accept(stored.value());
    } else if (fact instanceof DictFact.Changed changed) {
      each.accept(changed.value());
    } else if (fact instanceof DictFact.Merged merged) {
      each.accept(merged.entries());
    } else if (fact instanceof DictFact.MergedFor merged) {
      each.accept(merged.entries());
    }
  }

  @Override
  protected void change(DictFact fact) {
    state.apply(fact);
  }

  @Override
  public ChangedKeys changesBy(Object fact) {
    return state.changesBy((DictFact) fact);
  }

  @Override
  protected DictFact removal(DictFact fact) {
    int entry = fact instanceof DictFact.Removed removed ? entries.find(removed.key())
        : fact instanceof DictFact.LastRemoved ? entries.last() : -1;
    if (entry < 0) {
      return null;
    }
    Value key = entries.key(entry);
    return DictFact.stored(key, entries.value(entry), lives.leftMs(key).map(left -> Math.max(1, left)).orElse(0L));
  }

  @Override
  protected boolean takeBack(DictFact stored) {
    boolean missing = entries.find(stored instanceof DictFact.Stored one ? one.key()
        : ((DictFact.StoredFor) stored).key()) < 0;
    if (missing) {
      commit(stored);
    } else {
      reportDropped(1, "entries", "A client took an entry and could not receive it. It could not go back, because its "
          + "key has another value now. Use a queue with leases for what must not be lost.");
    }
    return missing;
  }

  @Override
  protected Stream<DictFact> snapshot() {
    return state.snapshot();
  }

  /** The younger dict's values were set after the split, so they replace those of this one. */
  @Override
  public Stream<Runnable> unionWith(SharedObject<?> younger) {
    DictObject other = (DictObject) younger;
    return other.entries.from(other.entries.after(-1, 0)).mapToObj(at -> () -> commit(DictFact.stored(
        other.entries.key(at), other.entries.value(at), other.lives.restoredLeftMs(other.entries.key(at)))));
  }

  @Override
  protected long itemCount() {
    return entries.size();
  }

  @Override
  protected void describe(BiConsumer<String, Value> details) {
    details.accept("length", Value.of(entries.size()));
    details.accept("expiring", Value.of(lives.size()));
  }
}
