package io.holdfast.types;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Default;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A dict with the operations of Python's. Keys keep the order in which they were added. Any value that Python can hash
 * can be a key, and keys are equal as in Python: 1, 1.0 and True are one key, and the dict keeps the first. A call that
 * fails changes nothing. Errors are those of CPython 3.13: {@code Failed} with the type {@code KeyError}, {@code
 * TypeError} or {@code ValueError}. The argument of a {@code KeyError} is the key.
 *
 * <p>nan equals nothing, not even itself. So a key that is or contains nan is never found again: each one is an entry
 * of its own, and only {@code popitem} and {@code clear} remove it. A dict has at most 10,000,000 entries; more fail
 * with {@code TooLarge}.
 *
 * <p>Entries can expire. No call sees an entry whose time is over. {@code set}, {@code update}, {@code put} and {@code
 * put_many} set a new time or none; {@code replace}, {@code compare_and_set}, {@code increment} and {@code at} keep the
 * time. The times go on through restarts of the host.
 *
 * @param <K> the class of the keys
 * @param <V> the class of the values; {@link Value} for any value
 */
@SharedType(value = "dict", python = "dict", doc = "A dict with every operation of Python's. Entries keep the order in "
    + "which they were added. Any hashable value can be a key; 1, 1.0 and true are the same key. At most 10,000,000 "
    + "entries; more fail with TooLarge.")
public interface SharedDict<K, V> extends PathOperations {

  @Operation(value = "Returns the value of the key, or the default if the key is missing.",
      reads = true, python = "get")
  Future<V> get(K key, @Default("null") V defaultValue);

  @Operation(value = "Returns the value of the key. Fails with KeyError if the key is missing.",
      reads = true, python = "__getitem__")
  Future<V> getItem(K key);

  @Operation(value = "Sets the value of the key. A new key comes last; an existing key keeps its place. The entry does "
      + "not expire any more.", python = "__setitem__", grows = true)
  Future<Void> set(K key, V value);

  @Operation(value = "Removes the key. Fails with KeyError if it is missing.", python = "__delitem__", shrinks = true)
  Future<Void> delete(K key);

  @Operation(value = "Returns true if the dict has the key.", reads = true, python = "__contains__")
  Future<Boolean> contains(K key);

  @Operation(value = "Returns the number of entries.", reads = true, python = "__len__")
  Future<Integer> length();

  @Operation(value = "Removes the key and returns its value. Fails with KeyError if the key is missing; use pop_or for "
      + "a default.", python = "pop", shrinks = true)
  Future<V> pop(K key);

  @Operation(value = "Removes the key and returns its value, or returns the default if the key is missing. This is "
      + "Python's pop with two arguments; null is a default like any other.", python = "pop", shrinks = true)
  Future<V> popOr(K key, V defaultValue);

  @Operation(value = "Removes the newest entry and returns it as a tuple of key and value. Fails with KeyError if the "
      + "dict is empty.", python = "popitem", shrinks = true)
  Future<TupleValue> popitem();

  @Operation(value = "Returns the value of the key. If the key is missing, sets it to the default first.",
      python = "setdefault", grows = true)
  Future<V> setdefault(K key, @Default("null") V defaultValue);

  @Operation(value = "Sets all entries of a dict or of a list (or other iterable) of key-value pairs, then all "
      + "keywords, which are what Python's update takes by name. Fails with TypeError if entries is neither, and with "
      + "ValueError for an element that is not a pair. Sets nothing if it fails; Python keeps the pairs before the bad "
      + "one.", python = {"update", "__ior__"}, grows = true)
  Future<Void> update(@Default("{}") Value entries, @Default("{}") Map<K, V> keywords);

  @Operation(value = "Returns the keys, oldest first.", reads = true, python = {"keys", "__iter__"})
  Future<List<K>> keys();

  @Operation(value = "Returns the values, in the order of their keys.", reads = true, python = "values")
  Future<List<V>> values();

  @Operation(value = "Returns the entries as tuples of key and value, oldest first.", reads = true, python = "items")
  Future<List<TupleValue>> items();

  @Operation(value = "Returns the keys, newest first.", reads = true, python = "__reversed__")
  Future<List<K>> reversed();

  @Operation(value = "Removes all entries.", python = "clear", shrinks = true)
  Future<Void> clear();

  @Operation(value = "Returns the whole dict.", reads = true, python = "copy")
  Future<Map<K, V>> copy();

  @Operation(value = "Returns the entries of this dict, replaced and extended by those of the other. Does not change "
      + "this dict. Fails with TypeError if the other is not a dict.", reads = true, python = "__or__")
  Future<Map<K, V>> merge(Value other);

  @Operation(value = "Returns the entries of the other dict, replaced and extended by those of this one. Does not "
      + "change this dict. Fails with TypeError if the other is not a dict.", reads = true, python = "__ror__")
  Future<Map<K, V>> mergeOver(Value other);

  @Operation(value = "Returns a new dict with these keys, each with the same value. Does not use this dict.",
      reads = true, python = "fromkeys")
  Future<Map<K, V>> fromkeys(Iterable<? extends K> keys, @Default("null") V value);

  @Operation(value = "Compares this dict with another value. The operator is == or !=; the order of entries does not "
      + "matter. Fails with TypeError for < <= > and >=, because dicts have no order.",
      reads = true, python = {"__eq__", "__ne__", "__lt__", "__le__", "__gt__", "__ge__"})
  Future<Boolean> compare(String operator, Value other);

  @Operation(value = "Returns the dict as Python writes it, cut after 1,048,576 characters.",
      reads = true, python = {"__repr__", "__str__"})
  Future<String> repr();

  @Operation(value = "Sets the value of the key and returns the previous one, null if the key was missing. With ttl_ms "
      + "the entry is removed after that many milliseconds; without, it does not expire.", grows = true)
  Future<V> put(K key, V value, @Default("null") Optional<Long> ttlMs);

  @Operation(value = "Sets the value of the key if the key is missing, with ttl_ms as put does. Returns the existing "
      + "value, or null if the key was missing. A key whose value is null is not missing.", grows = true)
  Future<V> putIfAbsent(K key, V value, @Default("null") Optional<Long> ttlMs);

  @Operation(value = "Sets the value of the key if the dict has the key. Returns the previous value, null if the key "
      + "is missing. The entry expires when it would have.", grows = true)
  Future<V> replace(K key, V value);

  @Operation(value = "Sets the value of the key if its value equals the expected one. Returns true if it did. The "
      + "entry expires when it would have. To expect a missing key, use put_if_absent.", grows = true)
  Future<Boolean> compareAndSet(K key, V expected, V value);

  @Operation(value = "Removes the key if its value equals the expected one. Returns true if it did.", shrinks = true)
  Future<Boolean> removeIf(K key, V expected);

  @Operation(value = "Adds to the value of the key, or to the initial value if the key is missing. Returns the sum: a "
      + "whole number of any size, or a float. The entry expires when it would have. Fails with TypeError if the value "
      + "is not a number.", grows = true)
  Future<V> increment(K key, @Default("1") Value by, @Default("0") Value initial);

  @Operation(value = "Returns the entries of these keys, in the order asked for, without the missing ones. At most "
      + "10,000 keys.", reads = true)
  Future<Map<K, V>> getMany(Iterable<? extends K> keys);

  @Operation(value = "Sets up to 10,000 entries, all of them or none. With ttl_ms they are removed after that many "
      + "milliseconds; without, they do not expire. Fails with TypeError if a key is not hashable.", grows = true)
  Future<Void> putMany(Map<K, V> entries, @Default("null") Optional<Long> ttlMs);

  @Operation(value = "Removes these keys, at most 10,000. Returns how many there were.", shrinks = true)
  Future<Integer> removeMany(Iterable<? extends K> keys);

  @Operation(value = "Returns entries from this offset on, up to most, as tuples of key and value; an empty list after "
      + "the last. Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Removing an "
      + "entry moves later ones up by one: to walk through a dict that changes, use range_after.", reads = true)
  Future<List<TupleValue>> range(@Default("0") int offset, @Default("1000") int most);

  @Operation(value = "Returns the entries after this key, up to most, as tuples of key and value; an empty list after "
      + "the last. Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. To walk "
      + "through the dict, pass the last key of each page. An entry that stays the whole time comes exactly once, and "
      + "new entries come at the end. Fails with KeyError if the key was removed meanwhile: pass another key of the "
      + "last page.", reads = true)
  Future<List<TupleValue>> rangeAfter(K key, @Default("1000") int most);

  @Operation(value = "Returns a page of up to most entries that ends before this offset, or the last page, as a "
      + "tuple of the page's offset and a list. The list has tuples of key and value, or with keys_only the keys. "
      + "Clients call it by themselves when the whole does not fit a frame.",
      reads = true)
  Future<TupleValue> rangeBefore(@Default("null") Optional<Integer> offset, @Default("1000") int most,
      @Default("false") boolean keysOnly);

  @Operation("Sets the entry to be removed after ttl_ms milliseconds, replacing any earlier time. Returns true if the "
      + "dict has the key.")
  Future<Boolean> expire(K key, long ttlMs);

  @Operation("Removes the expiry of an entry. Returns true if one was set.")
  Future<Boolean> persist(K key);

  @Operation(value = "Returns after how many milliseconds the entry expires; null if it does not. Fails with KeyError "
      + "if the key is missing.", reads = true)
  Future<Optional<Long>> ttl(K key);

  /**
   * Calls the listener with each change of an entry, in order, on the caller's context, after the change is durable.
   * Once the Future has succeeded, the listener gets every later change, or a {@link DictChange.Kind#GAP} in its place.
   * An exception of the listener goes to the context's exception handler, and the changes continue.
   */
  default Future<DictListening> listen(Handler<DictChange<K, V>> listener) {
    // A client's proxy has its own implementation.
    return Future.failedFuture(new BadArguments("listen is not possible in a batch, in a kit or at a nested dict; "
        + "call it on the proxy that SharedObjects.dict returns"));
  }

  /** Sets the value of the key for this time, and returns the previous one. */
  default Future<V> put(K key, V value, Duration ttl) {
    return put(key, value, Optional.of(ttl.toMillis()));
  }

  /** Sets all entries for this time. */
  default Future<Void> putMany(Map<K, V> entries, Duration ttl) {
    return putMany(entries, Optional.of(ttl.toMillis()));
  }

  /** Sets the value of the key for this time if the key is missing. */
  default Future<V> putIfAbsent(K key, V value, Duration ttl) {
    return putIfAbsent(key, value, Optional.of(ttl.toMillis()));
  }

  default Future<V> putIfAbsent(K key, V value) {
    return putIfAbsent(key, value, Optional.empty());
  }

  default Future<Boolean> expire(K key, Duration ttl) {
    return expire(key, ttl.toMillis());
  }

  default Future<V> increment(K key, long by) {
    return increment(key, Value.of(by), Value.of(0));
  }

  /** Sets up to 10,000 entries that do not expire. */
  default Future<Void> setAll(Map<K, V> entries) {
    return putMany(entries, Optional.empty());
  }

  /** Sets all entries of a dict, or of an iterable of pairs. */
  default Future<Void> update(Value entries) {
    return update(entries, Map.of());
  }

  /** Returns the value of the key, or null if the key is missing. {@link #getItem} tells null from missing. */
  default Future<V> get(K key) {
    return get(key, null);
  }
}
