// Written by generate.mjs from clients/types.json.
import type {
  CommonOptions, Consumed, Exclusive, Followed, HoldfastError, Integer, Listened, Literal, Mapped, ReadersAndWriter,
  SharedObject,
} from './index.js';

export interface ArrayOptions extends CommonOptions {
  typecode: string;
}

/**
 * Numbers or characters of one type, stored side by side as in Python's array.array. Option: typecode, one of b B
 * u w h H i I l L q Q f d. At most 10,000,000 items and 64 MiB; more fail with TooLarge.
 */
export interface SharedArray extends SharedObject {
  /** Adds an item at the end. */
  append(item: unknown): Promise<void>;

  /** Reverses the bytes of every item. */
  byteswap(): Promise<void>;

  /** Removes all items. */
  clear(): Promise<void>;

  /**
   * Compares the items with those of a list. The operator is < <= > >= == or !=. The first items that differ
   * decide. Fails with TypeError if the two have no order.
   */
  compare(operator: string, other: unknown): Promise<boolean>;

  /**
   * Replaces the item at the index if it equals the expected one. Returns true if it did. Fails with IndexError if
   * there is no such index.
   */
  compareAndSet(index: unknown, expected: unknown, item: unknown): Promise<boolean>;

  /**
   * Returns the items followed by the others, as a list. The others must fit the typecode. Does not change this
   * array.
   */
  concat(other: Iterable<unknown>): Promise<any[]>;

  /** Returns true if an item equals this one. */
  contains(item: unknown): Promise<boolean>;

  /** Returns how many items equal this one. */
  count(item: unknown): Promise<number>;

  /** Removes the item at the index. Fails with IndexError if there is no such index. */
  delete(index: unknown): Promise<void>;

  /** Removes the slice start:stop:step. */
  deleteSlice(start?: unknown, stop?: unknown, step?: unknown): Promise<void>;

  /**
   * Adds all items at the end: those of a list, tuple or set, the keys of a dict, the characters of text or the
   * numbers of bytes. Fails with TypeError for anything else.
   */
  extend(items: Iterable<unknown>): Promise<void>;

  /**
   * Adds at the end the items that these bytes encode, the lowest byte first. Fails with ValueError if the number
   * of bytes is not a multiple of itemsize.
   */
  frombytes(bytes: unknown): Promise<void>;

  /** Adds all items of a list at the end. Fails with TypeError for anything but a list. */
  fromlist(items: unknown): Promise<void>;

  /** Adds the characters of a text at the end. Fails with ValueError unless the typecode is u or w. */
  fromunicode(text: unknown): Promise<void>;

  /** Returns the item at the index. Fails with IndexError if there is no such index. */
  get(index: unknown): Promise<any>;

  /** Returns the items of the slice start:stop:step, as a list. Use it to read many items in pages. */
  getSlice(start?: unknown, stop?: unknown, step?: unknown): Promise<any[]>;

  /**
   * Adds to the number at the index and returns the sum. Fails with IndexError if there is no such index, and with
   * OverflowError if the sum does not fit the typecode.
   */
  increment(index: unknown, by?: unknown): Promise<any>;

  /**
   * Returns the index of the first item that equals this one, from start up to but not including stop. Fails with
   * ValueError if there is none.
   */
  index(item: unknown, start?: unknown, stop?: unknown): Promise<number>;

  /** Inserts an item before the index. An index out of range means the beginning or the end. */
  insert(index: unknown, item: unknown): Promise<void>;

  /** Returns the size of one item in bytes. */
  itemsize(): Promise<number>;

  /** Returns the number of items. */
  length(): Promise<number>;

  /**
   * Removes and returns the item at the index, by default the last. Fails with IndexError if there is no such
   * index.
   */
  pop(index?: unknown): Promise<any>;

  /**
   * Returns a page of up to most items that ends before this offset, or the last page, as a tuple of the page's
   * offset and a list. Clients call it by themselves when the whole does not fit a frame.
   */
  rangeBefore(offset?: Integer | null, most?: Integer): Promise<[number, any[]]>;

  /** Removes the first item that equals this one. Fails with ValueError if there is none. */
  remove(item: unknown): Promise<void>;

  /**
   * Returns the items repeated this many times, as a list; an empty one for 0 or less. Does not change this
   * object.
   */
  repeat(times: unknown): Promise<any[]>;

  /** Repeats the items this many times; removes all for 0 or less. */
  repeatInPlace(times: unknown): Promise<void>;

  /** Returns all of it as Python writes it, cut after 1,048,576 characters. */
  repr(): Promise<string>;

  /** Reverses the order of the items. */
  reverse(): Promise<void>;

  /** Replaces the item at the index. Fails with IndexError if there is no such index. */
  set(index: unknown, item: unknown): Promise<void>;

  /**
   * Replaces the slice start:stop:step. With a step of 1 or null, any number of items can take its place;
   * otherwise fails with ValueError unless there are as many items as the slice has. Items are what extend takes.
   */
  setSlice(start: unknown, stop: unknown, step: unknown, items: Iterable<unknown>): Promise<void>;

  /** Returns all items as bytes, the lowest byte of each first. */
  tobytes(): Promise<Uint8Array>;

  /** Returns all items, as a list. */
  tolist(): Promise<any[]>;

  /** Returns the characters as text. Fails with ValueError unless the typecode is u or w. */
  tounicode(): Promise<string>;

  /** Returns the typecode. */
  typecode(): Promise<string>;
}

export interface BarrierOptions extends CommonOptions {
  parties: Integer;
  timeout_ms?: number | null;
}

/**
 * A place where a fixed number of parties wait for each other; then all go on, and the barrier can be used again.
 * Options: parties, how many; timeout_ms, how long an await without a limit of its own may take, null for ever. If
 * a waiting party leaves, because its wait ends, it is cancelled or its session ends, the barrier breaks and all
 * that wait fail with BrokenBarrierError. There is no action to run, as Python's Barrier has: the host runs no
 * code of its callers.
 */
export interface SharedBarrier extends SharedObject {
  /** Breaks the barrier. Callers that wait fail with BrokenBarrierError, and so does every later await until reset. */
  abort(): Promise<void>;

  /**
   * Waits until all parties wait. Returns the order of arrival, 0 to parties - 1, different for each party. If the
   * wait ends first, this caller breaks the barrier. Without a wait the barrier's timeout_ms counts. Fails with
   * BrokenBarrierError if the barrier is broken, or is broken or reset meanwhile, and with Denied for callers
   * without a session. Each caller counts once, even if its call is repeated.
   */
  await(wait?: number | null): Promise<number>;

  /** Returns true if the barrier is broken. */
  broken(): Promise<boolean>;

  /** Returns how many parties wait now; 0 if the barrier is broken. */
  nWaiting(): Promise<number>;

  /** Returns how many parties the barrier waits for. */
  parties(): Promise<number>;

  /** Makes the barrier usable again and empty. Callers that wait fail with BrokenBarrierError. */
  reset(): Promise<void>;

  /**
   * Changes some of the object's options, all or none, and returns all its options. The object keeps what it has,
   * and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails with
   * BadArguments for an option that cannot change.
   */
  changeOptions(
      options: Partial<Pick<BarrierOptions, 'parties' | 'timeout_ms'>>,
  ): Promise<any>;
}

export interface BoundedSemaphoreOptions extends CommonOptions {
  value?: Integer;
  owned?: boolean;
}

/**
 * A semaphore that never has more permits than at first: releasing more fails with ValueError. Options are those
 * of semaphore. It differs from semaphore only if owned is false, because owned permits can be released only by
 * their holder.
 */
export interface SharedBoundedSemaphore extends SharedSemaphore {}

export interface ConditionOptions extends CommonOptions {
  owned?: boolean;
}

/**
 * A condition with a reentrant lock of its own, as Python's Condition(). Acquire it, then await a signal from
 * somebody else who has acquired it. It is an rlock under another name, with the same options. A lock and an rlock
 * have named conditions too.
 */
export interface SharedCondition extends SharedLock {}

export interface CounterOptions extends CommonOptions {
  value?: Integer;
}

/** A whole number of 64 bits. Every change is atomic. */
export interface SharedCounter extends SharedObject {
  /**
   * Adds the amount, which may be negative, and returns the new value. Fails with OverflowError, changing nothing,
   * if the sum does not fit 64 bits.
   */
  add(amount?: Integer): Promise<number>;

  /** Replaces the value if it is the expected one. Returns true if it was. */
  compareAndSet(expected: Integer, value: Integer): Promise<boolean>;

  /** Returns the value. */
  get(): Promise<number>;

  /** Replaces the value and returns the previous one. */
  set(value: Integer): Promise<number>;
}

/**
 * A dict with every operation of Python's. Entries keep the order in which they were added. Any hashable value can
 * be a key; 1, 1.0 and true are the same key. At most 10,000,000 entries; more fail with TooLarge.
 */
export interface SharedDict<K = any, V = any> extends SharedObject, Listened<K, V> {
  /**
   * Runs an operation of list, dict or set on the value at this path inside the object, keeps the result, and
   * returns what the operation returns. A path lists the keys and indexes that lead to the value. Arguments are a
   * list, by position, or a dict, by name. Fails with AttributeError if the value is of another kind, and with
   * TooLarge if path and arguments together are nested more than 100 deep. Entries of a nested dict cannot expire.
   */
  at(path: readonly unknown[], operation: string, arguments?: unknown): Promise<any>;

  /** Removes all entries. */
  clear(): Promise<void>;

  /**
   * Compares this dict with another value. The operator is == or !=; the order of entries does not matter. Fails
   * with TypeError for < <= > and >=, because dicts have no order.
   */
  compare(operator: string, other: unknown): Promise<boolean>;

  /**
   * Sets the value of the key if its value equals the expected one. Returns true if it did. The entry expires when
   * it would have. To expect a missing key, use put_if_absent.
   */
  compareAndSet(key: K, expected: V, value: V): Promise<boolean>;

  /** Returns true if the dict has the key. */
  contains(key: K): Promise<boolean>;

  /** Returns the whole dict. */
  copy(): Promise<any>;

  /** Removes the key. Fails with KeyError if it is missing. */
  delete(key: K): Promise<void>;

  /**
   * Sets the entry to be removed after ttl_ms milliseconds, replacing any earlier time. Returns true if the dict
   * has the key.
   */
  expire(key: K, ttlMs: Integer): Promise<boolean>;

  /** Returns a new dict with these keys, each with the same value. Does not use this dict. */
  fromkeys(keys: Iterable<unknown>, value?: V): Promise<any>;

  /** Returns the value of the key, or the default if the key is missing. */
  get(key: K, defaultValue?: V): Promise<V | null>;

  /** Returns the value at this path inside the object. */
  getAt(path: readonly unknown[]): Promise<any>;

  /** Returns the value of the key. Fails with KeyError if the key is missing. */
  getItem(key: K): Promise<V>;

  /** Returns the entries of these keys, in the order asked for, without the missing ones. At most 10,000 keys. */
  getMany(keys: Iterable<unknown>): Promise<any>;

  /**
   * Adds to the value of the key, or to the initial value if the key is missing. Returns the sum: a whole number
   * of any size, or a float. The entry expires when it would have. Fails with TypeError if the value is not a
   * number.
   */
  increment(key: K, by?: unknown, initial?: unknown): Promise<V>;

  /** Returns the entries as tuples of key and value, oldest first. */
  items(): Promise<([K, V])[]>;

  /** Returns the keys, oldest first. */
  keys(): Promise<K[]>;

  /** Returns the number of entries. */
  length(): Promise<number>;

  /**
   * Returns the entries of this dict, replaced and extended by those of the other. Does not change this dict.
   * Fails with TypeError if the other is not a dict.
   */
  merge(other: unknown): Promise<any>;

  /**
   * Returns the entries of the other dict, replaced and extended by those of this one. Does not change this dict.
   * Fails with TypeError if the other is not a dict.
   */
  mergeOver(other: unknown): Promise<any>;

  /** Removes the expiry of an entry. Returns true if one was set. */
  persist(key: K): Promise<boolean>;

  /** Removes the key and returns its value. Fails with KeyError if the key is missing; use pop_or for a default. */
  pop(key: K): Promise<V>;

  /**
   * Removes the key and returns its value, or returns the default if the key is missing. This is Python's pop with
   * two arguments; null is a default like any other.
   */
  popOr(key: K, defaultValue: V): Promise<V | null>;

  /** Removes the newest entry and returns it as a tuple of key and value. Fails with KeyError if the dict is empty. */
  popitem(): Promise<[K, V]>;

  /**
   * Sets the value of the key and returns the previous one, null if the key was missing. With ttl_ms the entry is
   * removed after that many milliseconds; without, it does not expire.
   */
  put(key: K, value: V, ttlMs?: Integer | null): Promise<V | null>;

  /**
   * Sets the value of the key if the key is missing, with ttl_ms as put does. Returns the existing value, or null
   * if the key was missing. A key whose value is null is not missing.
   */
  putIfAbsent(key: K, value: V, ttlMs?: Integer | null): Promise<V | null>;

  /**
   * Sets up to 10,000 entries, all of them or none. With ttl_ms they are removed after that many milliseconds;
   * without, they do not expire. Fails with TypeError if a key is not hashable.
   */
  putMany(entries: object, ttlMs?: Integer | null): Promise<void>;

  /**
   * Returns entries from this offset on, up to most, as tuples of key and value; an empty list after the last.
   * Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Removing an entry moves
   * later ones up by one: to walk through a dict that changes, use range_after.
   */
  range(offset?: Integer, most?: Integer): Promise<([K, V])[]>;

  /**
   * Returns the entries after this key, up to most, as tuples of key and value; an empty list after the last.
   * Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. To walk through the
   * dict, pass the last key of each page. An entry that stays the whole time comes exactly once, and new entries
   * come at the end. Fails with KeyError if the key was removed meanwhile: pass another key of the last page.
   */
  rangeAfter(key: K, most?: Integer): Promise<([K, V])[]>;

  /**
   * Returns a page of up to most entries that ends before this offset, or the last page, as a tuple of the page's
   * offset and a list. The list has tuples of key and value, or with keys_only the keys. Clients call it by
   * themselves when the whole does not fit a frame.
   */
  rangeBefore(offset?: Integer | null, most?: Integer, keysOnly?: boolean): Promise<[number, any[]]>;

  /** Removes the key if its value equals the expected one. Returns true if it did. */
  removeIf(key: K, expected: V): Promise<boolean>;

  /** Removes these keys, at most 10,000. Returns how many there were. */
  removeMany(keys: Iterable<unknown>): Promise<number>;

  /**
   * Sets the value of the key if the dict has the key. Returns the previous value, null if the key is missing. The
   * entry expires when it would have.
   */
  replace(key: K, value: V): Promise<V | null>;

  /** Returns the dict as Python writes it, cut after 1,048,576 characters. */
  repr(): Promise<string>;

  /** Returns the keys, newest first. */
  reversed(): Promise<K[]>;

  /**
   * Sets the value of the key. A new key comes last; an existing key keeps its place. The entry does not expire
   * any more.
   */
  set(key: K, value: V): Promise<void>;

  /** Returns the value of the key. If the key is missing, sets it to the default first. */
  setdefault(key: K, defaultValue?: V): Promise<V | null>;

  /**
   * Returns after how many milliseconds the entry expires; null if it does not. Fails with KeyError if the key is
   * missing.
   */
  ttl(key: K): Promise<number | null>;

  /**
   * Sets all entries of a dict or of a list (or other iterable) of key-value pairs, then all keywords, which are
   * what Python's update takes by name. Fails with TypeError if entries is neither, and with ValueError for an
   * element that is not a pair. Sets nothing if it fails; Python keeps the pairs before the bad one.
   */
  update(entries?: unknown, keywords?: object): Promise<void>;

  /** Returns the values, in the order of their keys. */
  values(): Promise<V[]>;
}

/**
 * A flag that is set or clear, and that any number of callers wait for. It stays set when the session that set it
 * ends.
 */
export interface SharedEvent extends SharedObject {
  /** Waits until the flag is set. Returns true then, false if the wait ends first. */
  await(wait?: number | null): Promise<boolean>;

  /** Clears the flag, so that callers wait again. Does nothing if it is clear already. */
  clear(): Promise<void>;

  /** Returns true if the flag is set. */
  isSet(): Promise<boolean>;

  /**
   * Sets the flag and wakes all callers that wait for it, even if it is cleared right afterwards. Does nothing if
   * it is set already.
   */
  set(): Promise<void>;
}

export interface JoinableQueueOptions extends CommonOptions {
  maxsize?: Integer;
  kind?: 'fifo' | 'lifo' | 'priority';
  max_deliveries?: Integer;
  max_dead_letters?: Integer;
}

/**
 * A queue under another name, for programs that use Python's JoinableQueue. Options and operations are those of
 * queue.
 */
export interface SharedJoinableQueue<V = any> extends SharedQueue<V> {}

export interface LatchOptions extends CommonOptions {
  count?: Integer;
}

/**
 * A count that goes down to zero, and that any number of callers wait for. Once it is zero it stays so. Option:
 * count, where it starts. What a session has counted stays counted when it ends.
 */
export interface SharedLatch extends SharedObject {
  /** Waits until the count is zero. Returns true then, false if the wait ends first. */
  await(wait?: number | null): Promise<boolean>;

  /** Returns what is left to count. */
  count(): Promise<number>;

  /** Counts down by n, but not below zero. Returns what is left. Fails with ValueError if n is below 1. */
  countDown(n?: Integer): Promise<number>;
}

export interface LimiterOptions extends CommonOptions {
  limit: Integer;
  per_ms?: Integer;
}

/**
 * Limits how often all callers together do something: however a window of per_ms milliseconds is placed, at most
 * limit permits are given in it. Options: limit, 1 to 1,000,000,000, and per_ms, 1 ms to 30 days. Nobody gives a
 * permit back: it counts for per_ms and up to one hundredth longer, also through restarts of the host. Waiting
 * callers are served in order of arrival.
 */
export interface SharedLimiter extends SharedObject {
  /**
   * Takes permits, all or none. Waits until there are enough. Returns true, or false if the wait ends first. Fails
   * with BadArguments for more permits than limit.
   */
  acquire(permits?: Integer, wait?: number | null): Promise<boolean>;

  /** Returns how many permits there are now. */
  available(): Promise<number>;

  /**
   * Takes permits without waiting, all or none. Returns whether they were acquired, and if not, after how many
   * milliseconds there may be enough. Callers that wait in acquire come first.
   */
  tryAcquire(permits?: Integer): Promise<{ acquired: boolean; retry_after_ms: number }>;

  /**
   * Changes some of the object's options, all or none, and returns all its options. The object keeps what it has,
   * and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails with
   * BadArguments for an option that cannot change.
   */
  changeOptions(
      options: Partial<Pick<LimiterOptions, 'limit' | 'per_ms'>>,
  ): Promise<any>;
}

/**
 * A list with every operation of Python's, with negative indexes and slices. 1, 1.0 and true are equal. At most
 * 10,000,000 items; more fail with TooLarge.
 */
export interface SharedList<V = any> extends SharedObject {
  /** Adds an item at the end. */
  append(item: V): Promise<void>;

  /**
   * Runs an operation of list, dict or set on the value at this path inside the object, keeps the result, and
   * returns what the operation returns. A path lists the keys and indexes that lead to the value. Arguments are a
   * list, by position, or a dict, by name. Fails with AttributeError if the value is of another kind, and with
   * TooLarge if path and arguments together are nested more than 100 deep. Entries of a nested dict cannot expire.
   */
  at(path: readonly unknown[], operation: string, arguments?: unknown): Promise<any>;

  /** Removes all items. */
  clear(): Promise<void>;

  /**
   * Compares the items with those of a list. The operator is < <= > >= == or !=. The first items that differ
   * decide. Fails with TypeError if the two have no order.
   */
  compare(operator: string, other: unknown): Promise<boolean>;

  /**
   * Replaces the item at the index if it equals the expected one. Returns true if it did. Fails with IndexError if
   * there is no such index.
   */
  compareAndSet(index: unknown, expected: V, item: V): Promise<boolean>;

  /**
   * Returns the items followed by those of another list. Does not change this list. Fails with TypeError if the
   * other is not a list.
   */
  concat(other: unknown): Promise<V[]>;

  /** Returns true if an item equals this one. */
  contains(item: V): Promise<boolean>;

  /** Returns all items. */
  copy(): Promise<V[]>;

  /** Returns how many items equal this one. */
  count(item: V): Promise<number>;

  /** Removes the item at the index. Fails with IndexError if there is no such index. */
  delete(index: unknown): Promise<void>;

  /** Removes the slice start:stop:step. */
  deleteSlice(start?: unknown, stop?: unknown, step?: unknown): Promise<void>;

  /**
   * Adds all items at the end: those of a list, tuple or set, the keys of a dict, the characters of text or the
   * numbers of bytes. Fails with TypeError for anything else.
   */
  extend(items: Iterable<unknown>): Promise<void>;

  /** Returns the item at the index. Fails with IndexError if there is no such index. */
  get(index: unknown): Promise<V>;

  /** Returns the value at this path inside the object. */
  getAt(path: readonly unknown[]): Promise<any>;

  /**
   * Returns the items from this index on, up to most. The index may be the length; negative ones count from the
   * end. Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Fails with
   * IndexError for an index after the end.
   */
  getRange(start: unknown, most?: Integer): Promise<V[]>;

  /** Returns the items of the slice start:stop:step, as a list. Use it to read many items in pages. */
  getSlice(start?: unknown, stop?: unknown, step?: unknown): Promise<V[]>;

  /**
   * Returns the index of the first item that equals this one, from start up to but not including stop. Fails with
   * ValueError if there is none.
   */
  index(item: V, start?: unknown, stop?: unknown): Promise<number>;

  /** Inserts an item before the index. An index out of range means the beginning or the end. */
  insert(index: unknown, item: V): Promise<void>;

  /** Returns the number of items. */
  length(): Promise<number>;

  /**
   * Removes and returns the item at the index, by default the last. Fails with IndexError if there is no such
   * index.
   */
  pop(index?: unknown): Promise<V>;

  /**
   * Returns a page of up to most items that ends before this offset, or the last page, as a tuple of the page's
   * offset and a list. Clients call it by themselves when the whole does not fit a frame.
   */
  rangeBefore(offset?: Integer | null, most?: Integer): Promise<[number, any[]]>;

  /** Removes the first item that equals this one. Fails with ValueError if there is none. */
  remove(item: V): Promise<void>;

  /**
   * Returns the items repeated this many times, as a list; an empty one for 0 or less. Does not change this
   * object.
   */
  repeat(times: unknown): Promise<V[]>;

  /** Repeats the items this many times; removes all for 0 or less. */
  repeatInPlace(times: unknown): Promise<void>;

  /** Returns all of it as Python writes it, cut after 1,048,576 characters. */
  repr(): Promise<string>;

  /** Reverses the order of the items. */
  reverse(): Promise<void>;

  /** Returns all items, last first. Does not change this list. */
  reversed(): Promise<V[]>;

  /** Replaces the item at the index. Fails with IndexError if there is no such index. */
  set(index: unknown, item: V): Promise<void>;

  /**
   * Replaces the items from this index on, one by one; items after the end are added. At most 10,000. Returns the
   * new length. Fails with IndexError for an index after the end.
   */
  setRange(start: unknown, items: Iterable<unknown>): Promise<number>;

  /**
   * Replaces the slice start:stop:step. With a step of 1 or null, any number of items can take its place;
   * otherwise fails with ValueError unless there are as many items as the slice has. Items are what extend takes.
   */
  setSlice(start: unknown, stop: unknown, step: unknown, items: Iterable<unknown>): Promise<void>;

  /**
   * Sorts the items; equal items keep their order. Sorts in descending order if reverse is true. Fails with
   * TypeError if two items cannot be ordered, and names them. It differs from Python's in three ways: there is no
   * key function, because code is not sent to the host; a sort that fails leaves the list as it was; and nan comes
   * after all other numbers. Sets cannot be sorted.
   */
  sort(reverse?: unknown): Promise<void>;

  /** Keeps the slice start:stop and removes all other items. Returns the new length. */
  trim(start?: unknown, stop?: unknown): Promise<number>;
}

export interface LockOptions extends CommonOptions {
  owned?: boolean;
}

/**
 * A lock that one holder has at a time; waiting callers get it in order of arrival. It is not reentrant: a holder
 * that acquires it again waits for itself. Option: owned. If true, the lock belongs to one holder of one session:
 * only that holder can release it, and it is released when the session ends. Its hold has a fencing token, and a
 * lease if wanted. If false, the lock works as CPython's: anybody can release it, and it stays locked when its
 * holder is gone. It has any number of named conditions.
 */
export interface SharedLock extends SharedObject, Exclusive {
  /**
   * Acquires the lock and holds it until it is released or the session ends. Waits while somebody else holds it.
   * Returns true once acquired, false if the wait ends first. Fails with Denied for callers without a session,
   * unless owned=false.
   */
  acquire(wait?: number | null): Promise<boolean>;

  /**
   * Releases the lock completely, waits for a signal, and acquires the lock again as often as it was held before.
   * Returns true after a signal, false if the wait ends first; both only once the caller has the lock again, which
   * can take longer than the wait. The token is then a new one and the lease starts again in full; renew returns
   * both. A call that is cancelled or times out returns without the lock and passes its signal on. Fails with
   * NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock.
   */
  await(wait?: number | null, condition?: string): Promise<boolean>;

  /**
   * Acquires the lock for lease_ms: 1 ms to 30 days, or 0 for as long as the session lives. The host releases it
   * when the lease runs out, unless it is renewed. Waits while somebody else holds it. Returns the fencing token,
   * the lease, and how long the call waited, in ms; null if the wait ends first. Count the lease from when you
   * sent the call, plus waited_ms. Fails with Denied for callers without a session, BadArguments if owned=false.
   */
  lease(leaseMs?: Integer, wait?: number | null): Promise<{ token: number; lease_ms: number; waited_ms: number } |
      null>;

  /** Returns true if somebody holds the lock. */
  locked(): Promise<boolean>;

  /**
   * Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out) or
   * session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
   * as released.
   */
  lost(token: Integer, wait?: number | null): Promise<'released' | 'expired' | 'session_ended' | null>;

  /**
   * Releases the lock; the caller that has waited longest gets it at once. Fails with NotOwner if the caller does
   * not hold it or has lost it, with RuntimeError if owned=false and it is not locked.
   */
  release(): Promise<void>;

  /**
   * Extends the caller's hold to lease_ms from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
   * shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
   * nothing; the message says how a hold was lost.
   */
  renew(leaseMs?: Integer): Promise<{ token: number; lease_ms: number; waited_ms: number }>;

  /**
   * Wakes up to n callers that wait for the condition, the longest waiting first. Each goes on once it has the
   * lock. Fails with NotOwner, or RuntimeError if owned=false, when the caller does not hold the lock.
   */
  signal(n?: Integer, condition?: string): Promise<void>;

  /**
   * Wakes all callers that wait for the condition. Fails with NotOwner, or RuntimeError if owned=false, when the
   * caller does not hold the lock.
   */
  signalAll(condition?: string): Promise<void>;

  /** Returns the fencing token of the caller's hold, or null if it holds nothing. */
  token(): Promise<number | null>;
}

/** Attributes by name, as Python's SyncManager.Namespace. At most 100,000 attributes; more fail with TooLarge. */
export interface SharedNamespace extends SharedObject {
  /** Sets the attribute if its value equals the expected one. Returns true if it did. */
  compareAndSet(name: unknown, expected: unknown, value: unknown): Promise<boolean>;

  /** Returns true if there is such an attribute. */
  contains(name: unknown): Promise<boolean>;

  /** Removes the attribute. Fails with AttributeError if there is no such attribute. */
  delete(name: unknown): Promise<void>;

  /** Returns the value of the attribute. Fails with AttributeError if there is no such attribute. */
  get(name: unknown): Promise<any>;

  /**
   * Adds to the value of the attribute, or to the initial value if there is no such attribute. Returns the sum.
   * Fails with TypeError if the value is not a number.
   */
  increment(name: unknown, by?: unknown, initial?: unknown): Promise<any>;

  /** Returns all attributes as a dict. */
  items(): Promise<any>;

  /** Returns the names of the attributes, oldest first. */
  names(): Promise<string[]>;

  /**
   * Returns the namespace as Python writes it: sorted by name, without names that begin with an underscore, cut
   * after 1,048,576 characters.
   */
  repr(): Promise<string>;

  /** Sets the attribute. */
  set(name: unknown, value: unknown): Promise<void>;

  /**
   * Sets several attributes, all of them or none, as Python's Namespace(**names) does. Fails with TypeError if a
   * name is not text.
   */
  setMany(attributes: object): Promise<void>;

  /** Returns the value of the attribute. If there is no such attribute, sets it to the default first. */
  setdefault(name: unknown, defaultValue?: unknown): Promise<any>;
}

export interface PoolOptions extends CommonOptions {
  calls?: Integer;
  bytes?: Integer;
  workers?: Integer;
  patience_ms?: Integer;
}

/**
 * Runs people's own code in attached workers. A worker is a client that offers functions and classes, and then
 * takes calls in a loop. Callers wait for the answer. Options: calls, how many calls may be unanswered at the same
 * time; bytes, how many bytes their arguments may take together, roughly; workers, how many workers may be
 * attached; patience_ms, how long calls wait for another worker when the last one that offered what they need is
 * gone. A pool lives in memory; a cluster keeps which workers are attached.
 */
export interface SharedPool<V = any> extends SharedObject, Mapped<V> {
  /**
   * For hosts: has a worker run a method of an actor with this state, and returns what it wants to change. Stores
   * nothing. With 'waits', it waits while no worker offers the type. A turn with 'task' is an attempt of a task of
   * that actor.
   */
  act(turn: { type: string; key: string; method: string; version: Integer; state: object; reminders: object; now_ms:
      Integer; waits_for_code?: boolean | null; time_limit_ms?: Integer | null; data_only?: boolean | null; trace?:
      object | null; takes_plans?: boolean | null; task?: { id: string; number: Integer; wants_result: boolean; token?:
      Integer | null; losses?: Integer | null; then?: string | null; paced?: boolean | null; slot_ms?: Integer | null }
      | null; entries?: object | null; entries_token?: Integer | null; versions?: { schemas: Integer; stored: Integer }
      | null; names?: readonly unknown[] | null; takes_batches?: boolean | null; shown?: boolean | null; has_backlog?:
      boolean | null; takes_verdicts?: boolean | null }, args?: readonly V[], named?: object, waits?: boolean):
      Promise<{ result: V; effects: { deleted: boolean; version: number; state: any | null; reminders: ({ name: string;
      at_ms: number; every_ms: number | null; op: string; args: any; names?: string[] | null })[]; cancelled: string[];
      to_actors: boolean[]; plans?: ({ message: number | null; task: { function: string; args: any; name: string | null;
      timeout_ms: number; attempts: number; first_pause_ms: number; longest_pause_ms: number; names?: string[] | null }
      | null; then: { op: string; args: any; slot: any; names?: string[] | null } | null; or_else: { op: string; args:
      any; slot: any; names?: string[] | null } | null; dropped: boolean })[] | null; cancelled_tasks?: string[] | null;
      entries?: ({ name: string; cleared: boolean; put: any[][]; removed: any[] })[] | null; names?: string[][] | null }
      | null; messages: ({ object: string; op: string; args: any })[]; lacks: string | null; warnings?: string[] | null;
      error?: { type: string; message: string; arguments: V[] | null; stack: string | null; instance: V | null } | null;
      verdict?: { unfit?: string | null; code?: string | null; type?: string | null; is_final?: boolean | null;
      pause_ms?: number | null; attributes?: any | null; fingerprint?: number | null; throttled?: boolean | null;
      unreadable?: string | null } | null }>;

  /**
   * Calls an operation that only reads, for the method of an actor that this session has taken. Returns its result
   * or its error. A user needs the permission for it. Fails with Cancelled if nobody waits for the method.
   */
  actorAsks(worker: string, task: Integer, question: { object: string; op: string; args: unknown }): Promise<{
      result: any; code: string; type: string; message: string; attributes?: any | null }>;

  /**
   * Reads a page of the entries of the actor whose method this session has taken. Returns the page or the error. A
   * user needs only the permission for take. Fails with Cancelled if nobody waits for the method.
   */
  actorEntries(worker: string, task: Integer, range: object): Promise<{ result: any; code: string; type: string;
      message: string; attributes?: any | null }>;

  /**
   * Returns the remembered schemas of a type of actors that this worker offers, the oldest first, or the error. A
   * user needs only the permission for take.
   */
  actorSchemas(worker: string, type: string): Promise<{ result: any; code: string; type: string; message: string;
      attributes?: any | null }>;

  /**
   * Hands in all messages of the method of an actor that this session has taken, before its answer. A user needs
   * the permission for each of them. Fails with Cancelled if nobody waits for the method. With task = 0, they are
   * those of all answers in this session's next take, in their order.
   */
  actorSends(worker: string, task: Integer, messages: readonly ({ object: string; op: string; args: unknown })[]):
      Promise<void>;

  /**
   * For hosts: waits until no worker runs the latest method of an actor, also one that nobody waits for any more.
   * Returns null then; the name of the worker if the wait ends first.
   */
  actorWorker(type: string, key: string, wait?: number | null): Promise<string | null>;

  /**
   * Attaches a worker, until the session of this call ends. The worker chooses its id, a secret of 16 to 255
   * characters: whoever knows it can take the worker's calls. 'name' is what others see. 'functions' are names for
   * call, 'classes' are names for make, and 'code' says whether the worker accepts functions by value. Returns the
   * worker's number.
   */
  attach(worker: string, name: string, functions?: readonly string[], classes?: object, code?: boolean):
      Promise<number>;

  /**
   * Runs a function that a worker offers, and returns its result. If the worker is lost meanwhile, the function
   * runs again in another, at most 'tries' times: so it may run more than once. Fails with Failed if the function
   * does, with Unavailable if no attached worker offers it, and with Unknown if the call ends while the function
   * runs.
   */
  call(function_: string, args?: readonly V[], named?: object, tries?: Integer): Promise<V>;

  /** Tells the worker of an object that one of those who had got the object no longer needs it. */
  forget(object: string): Promise<void>;

  /**
   * Calls a method of an object that make or another method has returned. Never runs twice: fails with Unknown if
   * the worker is lost while the method runs, and with ObjectGone if it was lost before.
   */
  invoke(object: string, method: string, args?: readonly V[], named?: object): Promise<{ result: V; object: { id:
      string; typeid: string; methods: string[] } | null }>;

  /**
   * Lets a worker leave: it gets no more calls, and its objects are gone for everybody. Waits until it has
   * answered the calls that it runs. Returns true then; false if the wait ends first. Fails with ObjectGone if the
   * worker is not attached.
   */
  leave(worker: string, wait?: number | null): Promise<boolean>;

  /**
   * Waits until a worker is lost, and its objects with it. Returns true if it is; false if the wait ends first.
   * 'worker' is its number, with which the ids of its objects begin.
   */
  lost(worker: Integer, wait?: number | null): Promise<boolean>;

  /**
   * Makes an object of a class that a worker offers. The object lives in that worker. Returns null if no attached
   * worker offers the class. Never runs twice: fails with Unknown if the worker is lost meanwhile.
   */
  make(typeid: string, args?: readonly V[], named?: object): Promise<{ id: string; typeid: string; methods: string[]
      } | null>;

  /**
   * Lets an attached worker run the actors of a type, and makes the type known to all hosts. Hosts use only the
   * pool 'workers' for their actors. 'described' may have 'rules', {handles_refusals, time_limit_ms, internal,
   * tasks, changes_to, state}; those of the latest offer count, with the internal methods and tasks of all
   * attached workers. Fails with ObjectGone if the worker is not attached.
   */
  offerActor(type: string, worker: string, described: { doc: string; methods: object }): Promise<void>;

  /** Returns what the attached workers offer, and what each of them does now. */
  offered(): Promise<{ functions: string[]; classes: any; workers: ({ number: number; name: string; code: boolean;
      running: number; idle: number })[]; declined?: number | null }>;

  /** Runs a function that the caller sends along, in a worker that accepts code. Otherwise as call. */
  run(code: V, args?: readonly V[], named?: object, tries?: Integer): Promise<V>;

  /**
   * Hands in the answers of earlier calls, and takes up to 'most' new ones. Waits until there is one; returns none
   * if the wait ends first. A call that was taken belongs to the session that took it: if that ends, the call is
   * lost. Answers of calls that nobody waits for any more are ignored. With most = 0 it returns only news:
   * forget_object and cancel_task. With 'thread' it returns only what concerns objects whose id begins with this
   * name and a '/', and nobody else gets that: so an object can have a thread of its own. An answer with 'lacks'
   * declines a call that has not begun: it waits for another worker. Fails with ObjectGone if the worker is not
   * attached.
   */
  take(worker: string, done?: readonly ({ id: Integer; result: V; error: { type: string; message: string; arguments:
      readonly V[] | null; stack: string | null; instance: V | null } | null; object: { id: string; typeid: string;
      methods: readonly string[] } | null; unstarted: boolean | null; lacks?: string | null; effects?: { deleted:
      boolean; version: Integer; state: object | null; reminders: readonly ({ name: string; at_ms: Integer; every_ms:
      Integer | null; op: string; args: unknown; names?: readonly string[] | null })[]; cancelled: readonly string[];
      to_actors: readonly boolean[]; plans?: readonly ({ message: Integer | null; task: { function: string; args:
      unknown; name: string | null; timeout_ms: Integer; attempts: Integer; first_pause_ms: Integer; longest_pause_ms:
      Integer; names?: readonly string[] | null } | null; then: { op: string; args: unknown; slot: unknown; names?:
      readonly string[] | null } | null; or_else: { op: string; args: unknown; slot: unknown; names?: readonly string[]
      | null } | null; dropped: boolean })[] | null; cancelled_tasks?: readonly string[] | null; entries?: readonly ({
      name: string; cleared: boolean; put: readonly (readonly unknown[])[]; removed: readonly unknown[] })[] | null;
      names?: readonly (readonly string[])[] | null } | null; warnings?: readonly string[] | null; verdict?: { unfit?:
      string | null; code?: string | null; type?: string | null; is_final?: boolean | null; pause_ms?: Integer | null;
      attributes?: object | null; fingerprint?: Integer | null; throttled?: boolean | null; unreadable?: string | null }
      | null })[], most?: Integer, wait?: number | null, thread?: string): Promise<({ type: 'call_function'; id: number;
      function: string; args: V[]; named: any; attempt: number; timeout: number | null } | { type: 'run_code'; id:
      number; code: V; args: V[]; named: any; attempt: number; timeout: number | null } | { type: 'make_object'; id:
      number; typeid: string; args: V[]; named: any; timeout: number | null } | { type: 'call_method'; id: number;
      object: string; method: string; args: V[]; named: any; timeout: number | null } | { type: 'call_actor'; id:
      number; turn: { type: string; key: string; method: string; version: number; state: any; reminders: any; now_ms:
      number; waits_for_code?: boolean | null; time_limit_ms?: number | null; data_only?: boolean | null; trace?: any |
      null; takes_plans?: boolean | null; task?: { id: string; number: number; wants_result: boolean; token?: number |
      null; losses?: number | null; then?: string | null; paced?: boolean | null; slot_ms?: number | null } | null;
      entries?: any | null; entries_token?: number | null; versions?: { schemas: number; stored: number } | null;
      names?: any[] | null; takes_batches?: boolean | null; shown?: boolean | null; has_backlog?: boolean | null;
      takes_verdicts?: boolean | null }; args: V[]; named: any } | { type: 'forget_object'; object: string } | { type:
      'cancel_task'; id: number })[]>;

  /**
   * Hands in progress reports for the attempt of a task that this worker runs, before its answer. Each is [method,
   * arguments] for the task's actor. 'first' is how many came before, so the call can be repeated. Does nothing if
   * nobody waits for the attempt. A user needs only the permission for take.
   */
  taskReports(worker: string, task: Integer, first: Integer, reports: readonly V[]): Promise<void>;

  /**
   * Changes some of the object's options, all or none, and returns all its options. The object keeps what it has,
   * and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails with
   * BadArguments for an option that cannot change.
   */
  changeOptions(
      options: Partial<Pick<PoolOptions, 'calls' | 'bytes' | 'workers' | 'patience_ms'>>,
  ): Promise<any>;
}

export interface QueueOptions extends CommonOptions {
  maxsize?: Integer;
  kind?: 'fifo' | 'lifo' | 'priority';
  max_deliveries?: Integer;
  max_dead_letters?: Integer;
}

/**
 * A queue: first in first out, last in first out, or smallest first. Options: kind, one of fifo, lifo and
 * priority; maxsize, the most items it holds, 0 for no limit; max_deliveries, how often an item is delivered
 * before it becomes a dead letter if nobody acknowledges it, 0 for no limit; max_dead_letters, how many of those
 * are kept before the oldest is dropped, 0 for no limit. Waiting callers are served in order of arrival. Leased
 * and delayed items count for maxsize, so there is always room for them to come back; dead letters do not, and
 * they count as done for join. A priority queue returns equal items in order of arrival.
 */
export interface SharedQueue<V = any> extends SharedObject, AsyncIterable<V>, Consumed<V> {
  /**
   * Removes a leased item for good. Fails with NotOwner if another session leased the item, or if it was
   * acknowledged or went back to the queue.
   */
  acknowledge(id: Integer): Promise<void>;

  /**
   * Removes leased items for good, at most 10,000 at once. Returns the ids that were not the caller's any more:
   * leased by another session, already acknowledged, or gone back to the queue.
   */
  acknowledgeMany(ids: readonly Integer[]): Promise<number[]>;

  /**
   * Removes a job that waits, is delayed or is dead. A key also removes the job that was to run after the one that
   * has it. Returns false if nothing was removed: a leased job stays with its consumer.
   */
  cancelJob(keyOrId: unknown): Promise<boolean>;

  /** Removes all items that wait and all delayed ones. Returns how many. Leased items and dead letters stay. */
  clear(): Promise<number>;

  /** Removes all dead letters and returns how many there were. */
  clearDeadLetters(): Promise<number>;

  /** Returns the number of dead letters. */
  deadLetterCount(): Promise<number>;

  /**
   * Returns the dead letters with an id of at least from, the oldest first. Each has its id, its item, how often
   * it was delivered, the reason (released, lease_over or session_ended), and the last error that fail was given.
   * They stay in the queue. Returns at most 10,000, and fewer if they are large.
   */
  deadLetters(from?: Integer, most?: Integer): Promise<({ id: number; item: V; count: number; reason: 'released' |
      'lease_over' | 'session_ended'; error?: string | null })[]>;

  /** Returns the number of items whose delay has not passed yet. */
  delayed(): Promise<number>;

  /**
   * Returns the delayed jobs with an id greater than after, by id. Pass the last id to get the next page. Returns
   * at most 10,000, and fewer if they are large.
   */
  delayedJobs(after?: Integer, most?: Integer): Promise<({ id: number; item: V; state: 'waiting' | 'delayed' |
      'leased' | 'dead'; key: string | null; group: string | null; count: number; left_ms: number | null; error: string
      | null })[]>;

  /**
   * Removes and returns the next items without waiting, up to most; an empty list if there is none, even if the
   * queue is shut down. Returns at most 10,000, and fewer if they are large: repeat until the list is empty.
   * Leased and delayed items stay.
   */
  drain(most?: Integer): Promise<V[]>;

  /** Returns true if size is 0. */
  empty(): Promise<boolean>;

  /**
   * Sets the lease of an item to end lease_ms from now. Fails with NotOwner if another session leased the item, or
   * if it was acknowledged or went back to the queue.
   */
  extend(id: Integer, leaseMs?: Integer): Promise<void>;

  /**
   * Ends a delivery with an error, which the job keeps until the next one, also as a dead letter. With retry the
   * item goes back as by release, after delay_ms; without, it becomes a dead letter at once. Of an error of more
   * than 4,000 characters the beginning and the end are kept. Fails as release does.
   */
  fail(id: Integer, error: string | Error, retry?: boolean, delayMs?: Integer): Promise<void>;

  /** Returns true if the queue holds maxsize items, leased and delayed ones included. Always false without maxsize. */
  full(): Promise<boolean>;

  /**
   * Removes and returns the next item. Waits while there is none. Fails with Empty if the wait ends first, and
   * with ShutDown once the queue is shut down and has no items left.
   */
  get(wait?: number | null): Promise<V>;

  /**
   * Removes and returns the next items, up to most. Waits while there is none, but not for more than there are.
   * Returns at most 10,000, and fewer if they are large, so that the answer fits a frame. Fails as get does.
   */
  getMany(most?: Integer, wait?: number | null): Promise<V[]>;

  /**
   * Removes and returns the next item without waiting. Fails with Empty if there is none, and with ShutDown as get
   * does.
   */
  getNowait(): Promise<V>;

  /**
   * Returns the job with this key, which is text, or this id, which put_job returns; null if there is none, for
   * example because it is done. Its state is waiting, delayed, leased or dead. A key finds the latest dead letter
   * only if no other job has it. The id of a delivery or of a dead letter is not that of its job.
   */
  job(keyOrId: unknown): Promise<{ id: number; item: V; state: 'waiting' | 'delayed' | 'leased' | 'dead'; key:
      string | null; group: string | null; count: number; left_ms: number | null; error: string | null } | null>;

  /** Waits until every item that was ever put is done. Returns true then, false if the wait ends first. */
  join(wait?: number | null): Promise<boolean>;

  /**
   * Takes the next item for lease_ms, 1 ms to 30 days. Waits while there is none. Acknowledge the item when you
   * are done with it; it is then gone for good. If you release it, the lease runs out or your session ends, the
   * item goes back to the front, and after max_deliveries deliveries it becomes a dead letter instead. Count the
   * lease from when you sent the call; if the call waited, extend the lease first. After a restart of the host the
   * lease starts again, in full. Fails with Empty if the wait ends first, ShutDown as get does, and Denied for
   * callers without a session.
   */
  lease(leaseMs?: Integer, wait?: number | null): Promise<{ id: number; item: V; count: number; lease_ms: number }>;

  /**
   * Takes the next items for lease_ms, up to most; each is a delivery of its own. Waits while there is none, but
   * not for more than there are. Returns at most 10,000, and fewer if they are large. Otherwise as lease.
   */
  leaseMany(most?: Integer, leaseMs?: Integer, wait?: number | null): Promise<({ id: number; item: V; count: number;
      lease_ms: number })[]>;

  /** Returns the number of items that are leased and not yet acknowledged. */
  leased(): Promise<number>;

  /**
   * Pauses the queue: callers that take or lease wait as if it had no items. Everything else goes on: items can be
   * put, leases end, and delays pass. Returns false if it was paused already.
   */
  pause(): Promise<boolean>;

  /** Returns the next item without removing it. Fails with Empty if there is none. */
  peek(): Promise<V>;

  /**
   * Returns the next items without removing them, in the order in which they will be taken; those that wait for
   * another of their group or key come last. Returns at most 10,000, and fewer if they are large.
   */
  peekMany(most?: Integer): Promise<V[]>;

  /**
   * Adds an item. Waits while the queue is full. With delay_ms, up to 365 days, the item can be taken only after
   * that time; it then takes the place of an item put at that moment, or in a priority queue its place among its
   * equals. Until then it counts for maxsize and join. The delay goes on through restarts of the host. Fails with
   * Full if the wait ends first, ShutDown once the queue is shut down, and TypeError if a priority queue cannot
   * order the item with its others.
   */
  put(item: V, wait?: number | null, delayMs?: Integer): Promise<void>;

  /**
   * Adds an item and returns its id as a job, or null if its key kept it out. Of the jobs of a group, one is
   * leased at a time, the oldest first; one that is tried again keeps the others waiting. If another job has the
   * key, if_taken decides. With refuse this one is not added. With again it runs after the other if that is
   * leased, unless a job already waits for that. With replace it takes the place of the one that waits or is
   * delayed, and runs after one that is leased. A key that is only kept always refuses. The group has at most
   * 1,000 characters. Otherwise as put_unique.
   */
  putJob(item: V, key?: string | null, group?: string | null, delayMs?: Integer, ifTaken?: 'refuse' | 'again' |
      'replace', keepKeyMs?: Integer, wait?: number | null): Promise<number | null>;

  /**
   * Adds items in their order, all of them or none. Waits until all fit. At most 10,000 at once and at most
   * maxsize; more fail with TooLarge. Otherwise as put.
   */
  putMany(items: readonly V[], wait?: number | null, delayMs?: Integer): Promise<void>;

  /**
   * Adds items, each with the key at the same place of keys, except those whose key is taken. Waits until all fit.
   * Returns the keys of the items that were not added. Otherwise as put_many and put_unique.
   */
  putManyUnique(items: readonly V[], keys: readonly string[], wait?: number | null, delayMs?: Integer, keepKeyMs?:
      Integer): Promise<string[]>;

  /** Adds an item without waiting. Fails with Full if there is no room, and otherwise as put does. */
  putNowait(item: V): Promise<void>;

  /**
   * Adds an item unless the queue has one with an equal key that waits, is delayed or is leased. Returns true if
   * it was added. With keep_key_ms, up to 365 days, the key stays taken for this time after the item was taken for
   * good or acknowledged. A dead letter does not keep others with its key out. The key has at most 1,000
   * characters. Otherwise as put.
   */
  putUnique(item: V, key: string, wait?: number | null, delayMs?: Integer, keepKeyMs?: Integer): Promise<boolean>;

  /**
   * Puts a leased item back at the front, or after delay_ms where an item put at that moment would be. Fails with
   * NotOwner if another session leased the item, or if it was acknowledged or went back to the queue.
   */
  release(id: Integer, delayMs?: Integer): Promise<void>;

  /**
   * Puts leased items that were not worked on back at the front, in their order, at most 10,000 at once. These
   * deliveries do not count for max_deliveries. Returns the ids that were not the caller's any more.
   */
  releaseUntried(ids: readonly Integer[]): Promise<number[]>;

  /**
   * Puts a dead letter back into the queue as a new item that was never delivered. Fails with KeyError if none has
   * this id, ValueError if its key is taken again, and otherwise as put_nowait does.
   */
  requeueDeadLetter(id: Integer): Promise<void>;

  /**
   * Puts the oldest dead letters back into the queue, up to most and as many as there is room for. Returns how
   * many. Those whose key is taken again stay, and those that a priority queue cannot order with its items. One
   * call reads at most an eighth of the host's heap from disk, so it may requeue fewer if they are large. Fails
   * with ShutDown once the queue is shut down.
   */
  requeueDeadLetters(most?: Integer): Promise<number>;

  /** Ends a pause. Returns false if the queue was not paused. */
  resume(): Promise<boolean>;

  /**
   * Ends the delay of a job and moves it to the front. It still waits for its group, and in a priority queue for
   * smaller items. A dead job is requeued first, with a new id, which fails as requeue_dead_letter does. Returns
   * false if there is no such job, or it is leased.
   */
  runNow(keyOrId: unknown): Promise<boolean>;

  /**
   * Moves an item that its readers cannot deserialize to the dead letters, without returning it: the one that went
   * back from the session's last call that took items, or else the next one. Returns false if it is not there. If
   * several went back, returns false, and the session gets them one at a time to find out which it is. Fails with
   * Denied for callers without a session.
   */
  setAside(): Promise<boolean>;

  /**
   * As set_aside, for a client that knows which item it cannot deserialize: the one that it has leased with this
   * id, or else the one at this position, from 0, of those that went back from its last call. The dead letter has
   * the error.
   */
  setAsideOne(error: string, id?: Integer | null, position?: Integer): Promise<boolean>;

  /**
   * Shuts the queue down. From now on, and for callers that already wait, put fails with ShutDown, and get fails
   * with it once no items are left. Leased items can still be acknowledged or go back, and delayed items still
   * come. With immediate=true all items are removed at once, and leased ones when they would go back. Dead letters
   * stay.
   */
  shutdown(immediate?: boolean): Promise<void>;

  /**
   * Returns the number of items that wait, without leased and delayed ones. It includes those that wait for their
   * group or key, or for the end of a pause.
   */
  size(): Promise<number>;

  /**
   * Removes and returns the dead letter with this id, or the oldest if id is null. Fails with Empty if there are
   * no dead letters, and with KeyError if none has this id.
   */
  takeDeadLetter(id?: Integer | null): Promise<{ id: number; item: V; count: number; reason: 'released' |
      'lease_over' | 'session_ended'; error?: string | null }>;

  /**
   * Marks one item that was taken as done, for join. Acknowledging a leased item does this too, and so do clear, a
   * dead letter and a shutdown for the items they remove. Fails with ValueError if every item put is already done.
   */
  taskDone(): Promise<void>;

  /**
   * Returns the W3C trace context of the call that put a leased item, so that its work can be part of that trace:
   * traceparent, and perhaps tracestate. It is empty if that call had none, or the lease is over. The queue
   * remembers the contexts of its latest 10,000 traced items, in memory.
   */
  traceOf(id: Integer): Promise<any>;

  /**
   * Changes some of the object's options, all or none, and returns all its options. The object keeps what it has,
   * and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails with
   * BadArguments for an option that cannot change.
   */
  changeOptions(
      options: Partial<Pick<QueueOptions, 'maxsize' | 'kind' | 'max_deliveries' | 'max_dead_letters'>>,
  ): Promise<any>;
}

export interface RlockOptions extends CommonOptions {
  owned?: boolean;
}

/**
 * A reentrant lock: its holder can acquire it again, and has it until it has released it as often. Waiting callers
 * get it in order of arrival. It belongs to one holder of one session. Option: owned. If true, it is released when
 * the session ends, and its hold has a fencing token, and a lease if wanted; of the leases of several levels the
 * one that ends last counts. If false, the lock works as CPython's: it has no token and no lease, and stays locked
 * when its holder is gone. It has any number of named conditions.
 */
export interface SharedRlock extends SharedLock {}

/**
 * A lock that many holders can read under at the same time, or one can write under. Waiting callers get it in
 * order of arrival: a reader that comes after a waiting writer waits behind it, so writers do not starve. It is
 * reentrant and belongs to one holder of one session; it is released when the session ends. The writer may read
 * too, and a reader that is the only holder may become the writer. At most 100,000 holders at the same time; one
 * more fails with TooLarge.
 */
export interface SharedRwlock extends SharedObject, ReadersAndWriter {
  /**
   * Acquires the lock for reading and holds it until it is released or the session ends. Waits while somebody
   * writes or a writer waits; a caller that holds the lock already gets it at once. Returns true once acquired,
   * false if the wait ends first. Fails with Denied for callers without a session.
   */
  acquireRead(wait?: number | null): Promise<boolean>;

  /**
   * Acquires the lock for writing and holds it until it is released or the session ends. Waits while somebody else
   * holds it. Returns true once acquired, false if the wait ends first. A reader that is the only holder becomes
   * the writer at once and gets a new token. Fails with RuntimeError if the caller reads while others do and wants
   * to wait: it would wait for itself. Fails with Denied for callers without a session.
   */
  acquireWrite(wait?: number | null): Promise<boolean>;

  /**
   * Turns one level of writing into one of reading, in one step: no other writer can come between. The token stays
   * the same. Fails with NotOwner if the caller does not write or has lost the lock.
   */
  downgrade(): Promise<void>;

  /**
   * Acquires the lock for reading, as acquire_read does, for lease_ms: 1 ms to 30 days, or 0 for as long as the
   * session lives. The host releases everything the caller holds when the lease runs out, unless it is renewed.
   * Returns the fencing token, the lease, and how long the call waited, in ms; null if the wait ends first. Count
   * the lease from when you sent the call, plus waited_ms.
   */
  leaseRead(leaseMs?: Integer, wait?: number | null): Promise<{ token: number; lease_ms: number; waited_ms: number }
      | null>;

  /** Acquires the lock for writing, as acquire_write does, for lease_ms. Lease and result are those of lease_read. */
  leaseWrite(leaseMs?: Integer, wait?: number | null): Promise<{ token: number; lease_ms: number; waited_ms: number
      } | null>;

  /**
   * Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out) or
   * session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
   * as released.
   */
  lost(token: Integer, wait?: number | null): Promise<'released' | 'expired' | 'session_ended' | null>;

  /** Returns how many holders read. */
  readers(): Promise<number>;

  /** Releases one level of reading. Fails with NotOwner if the caller does not read or has lost the lock. */
  releaseRead(): Promise<void>;

  /** Releases one level of writing. Fails with NotOwner if the caller does not write or has lost the lock. */
  releaseWrite(): Promise<void>;

  /**
   * Extends the caller's hold to lease_ms from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
   * shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
   * nothing; the message says how a hold was lost.
   */
  renew(leaseMs?: Integer): Promise<{ token: number; lease_ms: number; waited_ms: number }>;

  /** Returns the fencing token of the caller's hold, or null if it holds nothing. */
  token(): Promise<number | null>;

  /** Returns true if somebody writes. */
  writing(): Promise<boolean>;
}

/**
 * Calls other objects at a time, after a delay, or again and again. Each job has a name, so any number of programs
 * can plan the same job, and it still runs once each time. A call is {object, op, args}, for example {"object":
 * "jobs", "op": "put", "args": ["report"]}. Whoever plans it needs the permission to make it. Each run of a job is
 * one call, which is repeated under its number after a crash: so it takes effect once, if the host keeps its
 * object. A job never runs twice at the same time, even if it is planned anew meanwhile. A call fails if it has no
 * answer within the time limit of its job, which is a minute unless you give one. If the object exists and has no
 * such operation, or that takes other arguments, the job is refused. Times are those of the host's clock.
 */
export interface SharedSchedule extends SharedObject {
  /**
   * Makes the call once, delay_ms from now, at most 10 years. Returns false and changes nothing if a job with this
   * name waits to make the same call once. If that job runs now, the new one runs after it. Otherwise as at.
   */
  after(name: string, delayMs: Integer, call: { object: string; op: string; args: unknown }, timeLimitMs?: Integer |
      null): Promise<boolean>;

  /**
   * Makes the call once, at a time in milliseconds since 1970; at once if that has passed. The job is forgotten
   * when it has succeeded. If it fails, it stays with the error until it is removed or planned again. Returns
   * false and changes nothing if the same job waits already; another job with this name is replaced.
   */
  at(name: string, timeMs: Integer, call: { object: string; op: string; args: unknown }, timeLimitMs?: Integer |
      null): Promise<boolean>;

  /**
   * Makes the call whenever the cron expression says, for example 30 2 * * 1-5: minute, hour, day of the month,
   * month, day of the week. If both kinds of days are given, a day of either counts. Also takes the forms of
   * node-cron and Quartz, with the second first, and names such as @daily. With six fields, both kinds of days
   * must match, as in node-cron. The zone is one such as Europe/Berlin. If a change of the clocks skips a time,
   * the job runs when they change; a time that comes twice counts once. But if the hour begins with *, the job
   * goes on as if the clocks had not changed. Otherwise as every.
   */
  cron(name: string, expression: string, call: { object: string; op: string; args: unknown }, zone?: string,
      missed?: 'once' | 'all' | 'skip', timeLimitMs?: Integer | null): Promise<boolean>;

  /**
   * Makes the call again and again, at an interval of 100 ms to 10 years that begins now. If runs were missed, the
   * job runs once for all of them, with missed=all once for each, and with missed=skip not before its next time.
   * Returns false and changes nothing if the same job exists already; another job with this name is replaced.
   */
  every(name: string, everyMs: Integer, call: { object: string; op: string; args: unknown }, missed?: 'once' | 'all'
      | 'skip', timeLimitMs?: Integer | null): Promise<boolean>;

  /**
   * Returns a job: its call, when it runs, the times of its next and its last run, whether it runs now, how often
   * it has run, the error of the last run if that failed, whether it is paused, and its time limit. Fails with
   * KeyError if there is no job with this name.
   */
  job(name: string): Promise<{ name: string; call: { object: string; op: string; args: any }; when: string; next_ms:
      number | null; running: boolean; runs: number; last_ms: number | null; error: string | null; paused: boolean;
      time_limit_ms: number }>;

  /**
   * Returns the jobs whose names come after the given one, sorted by name. Returns at most 10,000, and fewer if
   * they are large: go on after the last name.
   */
  jobs(after?: string, most?: Integer): Promise<({ name: string; call: { object: string; op: string; args: any };
      when: string; next_ms: number | null; running: boolean; runs: number; last_ms: number | null; error: string |
      null; paused: boolean; time_limit_ms: number })[]>;

  /**
   * Pauses a job: it does not run until it is resumed, even if it is planned anew. A call that it makes now goes
   * on. Returns false if it is paused already. Fails with KeyError if there is no job with this name.
   */
  pause(name: string): Promise<boolean>;

  /** Removes a job. A call that it makes now goes on. Returns false if there is no job with this name. */
  remove(name: string): Promise<boolean>;

  /**
   * Lets a paused job run again. Runs whose time has passed meanwhile count as missed. Returns false if it is not
   * paused. Fails with KeyError if there is no job with this name.
   */
  resume(name: string): Promise<boolean>;

  /** Returns the number of jobs. */
  size(): Promise<number>;
}

export interface SemaphoreOptions extends CommonOptions {
  value?: Integer;
  owned?: boolean;
}

/**
 * A number of permits that callers acquire and release. Waiting callers are served in order of arrival: one that
 * needs more permits than there are holds up those behind it, so it gets them in the end. Options: value, how many
 * permits there are at first; owned. If owned is true, permits belong to one holder of one session: only that
 * holder can release them, and they are released when the session ends. The permits of a holder have one fencing
 * token, and a lease if wanted; of several leases the one that ends last counts. At most 100,000 holders at the
 * same time; one more fails with TooLarge. If owned is false, the semaphore works as CPython's: anybody can
 * release permits, even more than were acquired, and none come back from sessions that end.
 */
export interface SharedSemaphore extends SharedObject, Exclusive {
  /**
   * Acquires permits, all of them or none, and holds them until they are released or the session ends. Waits while
   * there are too few. Returns true once acquired, false if the wait ends first. Fails with ValueError for fewer
   * than 1 permit. Unless owned=false, fails with BadArguments for more permits than the semaphore has in all, and
   * with Denied for callers without a session.
   */
  acquire(permits?: Integer, wait?: number | null): Promise<boolean>;

  /** Returns how many permits are free. */
  available(): Promise<number>;

  /**
   * Acquires permits for lease_ms: 1 ms to 30 days, or 0 for as long as the session lives. The host takes all
   * permits of the caller back when the lease runs out, unless it is renewed. Waits while there are too few.
   * Returns the fencing token, the lease, and how long the call waited, in ms; null if the wait ends first. Count
   * the lease from when you sent the call, plus waited_ms. Fails as acquire does, and with BadArguments if
   * owned=false.
   */
  lease(permits?: Integer, leaseMs?: Integer, wait?: number | null): Promise<{ token: number; lease_ms: number;
      waited_ms: number } | null>;

  /**
   * Waits until the hold with this token has ended. Returns how it ended: released, expired (the lease ran out) or
   * session_ended; null if the wait ends first. An object remembers its latest 16 lost holds; an older one counts
   * as released.
   */
  lost(token: Integer, wait?: number | null): Promise<'released' | 'expired' | 'session_ended' | null>;

  /**
   * Releases permits. Fails with ValueError for fewer than 1, with NotOwner for more than the caller holds; then
   * none is released. If owned=false anybody may release any number: fails with OverflowError above 64 bits, and a
   * bounded semaphore fails with ValueError above its initial number.
   */
  release(permits?: Integer): Promise<void>;

  /**
   * Extends the caller's hold to lease_ms from now: 1 ms to 30 days, or 0 for as long as the session lives. Never
   * shortens it. Returns the token, which stays the same, and the lease. Fails with NotOwner if the caller holds
   * nothing; the message says how a hold was lost.
   */
  renew(leaseMs?: Integer): Promise<{ token: number; lease_ms: number; waited_ms: number }>;

  /** Returns the fencing token of the caller's hold, or null if it holds nothing. */
  token(): Promise<number | null>;

  /**
   * Changes some of the object's options, all or none, and returns all its options. The object keeps what it has,
   * and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails with
   * BadArguments for an option that cannot change.
   */
  changeOptions(
      options: Partial<Pick<SemaphoreOptions, 'value'>>,
  ): Promise<any>;
}

/**
 * A set with every operation of Python's. Members keep the order in which they were added. Any hashable value can
 * be a member; 1, 1.0 and true are the same member. At most 10,000,000 members; more fail with TooLarge.
 */
export interface SharedSet<V = any> extends SharedObject {
  /** Adds a member. Does nothing if the set has it already. */
  add(member: V): Promise<void>;

  /** Adds a member. Returns true if the set did not have it. */
  addIfAbsent(member: V): Promise<boolean>;

  /** Removes all members. */
  clear(): Promise<void>;

  /**
   * Returns this set combined with the other by the operator | & - or ^, as a set. Does not change this set. Fails
   * with TypeError if the other is not a set or frozenset.
   */
  combine(operator: string, other: unknown): Promise<Set<V>>;

  /**
   * Combines this set with the other by the operator | & - or ^, and keeps the result. This is Python's |= &= -=
   * and ^=. Fails with TypeError if the other is not a set or frozenset.
   */
  combineInPlace(operator: string, other: unknown): Promise<void>;

  /**
   * Returns the other combined with this set by the operator | & - or ^, as a set or frozenset like the other.
   * Does not change this set. Fails with TypeError if the other is not a set or frozenset.
   */
  combineOver(operator: string, other: unknown): Promise<Set<V>>;

  /**
   * Compares this set with another value. The operator is == or !=, or < <= > >= for subsets and supersets. Fails
   * with TypeError for < <= > >= if the other is not a set or frozenset.
   */
  compare(operator: string, other: unknown): Promise<boolean>;

  /** Returns true if the set has the member. A set is looked up as a frozenset. */
  contains(member: V): Promise<boolean>;

  /** Returns the members as a set. */
  copy(): Promise<Set<V>>;

  /** Returns the members that are in none of the others, as a set. Does not change this set. */
  difference(others?: readonly unknown[]): Promise<Set<V>>;

  /** Removes the members that are in any of the others. */
  differenceUpdate(others?: readonly unknown[]): Promise<void>;

  /** Removes the member if the set has it. */
  discard(member: V): Promise<void>;

  /** Returns the members that are also in all of the others, as a set. Does not change this set. */
  intersection(others?: readonly unknown[]): Promise<Set<V>>;

  /** Removes the members that are not in all of the others. */
  intersectionUpdate(others?: readonly unknown[]): Promise<void>;

  /** Returns true if no member is in the other. */
  isdisjoint(other: unknown): Promise<boolean>;

  /** Returns true if all members are in the other. */
  issubset(other: unknown): Promise<boolean>;

  /** Returns true if the set has all members of the other. */
  issuperset(other: unknown): Promise<boolean>;

  /** Returns the number of members. */
  length(): Promise<number>;

  /** Returns the members as a list, oldest first. */
  members(): Promise<V[]>;

  /** Removes and returns the newest member. Fails with KeyError if the set is empty. */
  pop(): Promise<V>;

  /**
   * Returns members from this offset on, up to most; an empty list after the last. Returns at most 10,000, and
   * fewer if they are large, so that the answer fits a frame. Removing a member moves later ones up by one.
   */
  range(offset?: Integer, most?: Integer): Promise<V[]>;

  /**
   * Returns a page of up to most members that ends before this offset, or the last page, as a tuple of the page's
   * offset and a list. Clients call it by themselves when the whole does not fit a frame.
   */
  rangeBefore(offset?: Integer | null, most?: Integer): Promise<[number, any[]]>;

  /** Removes the member. Fails with KeyError if the set does not have it. */
  remove(member: V): Promise<void>;

  /** Removes the member if the set has it. Returns true if it did. */
  removeIfPresent(member: V): Promise<boolean>;

  /** Returns the set as Python writes it, oldest member first, cut after 1,048,576 characters. */
  repr(): Promise<string>;

  /**
   * Returns the members that are either in this set or in the other, but not in both, as a set. Does not change
   * this set.
   */
  symmetricDifference(other: unknown): Promise<Set<V>>;

  /** Removes the members that are also in the other, and adds those that are only there. */
  symmetricDifferenceUpdate(other: unknown): Promise<void>;

  /** Returns the members of this set and of all others, as a set. Does not change this set. */
  union(others?: readonly unknown[]): Promise<Set<V>>;

  /** Adds the members of all others. */
  update(others?: readonly unknown[]): Promise<void>;
}

export interface TopicOptions extends CommonOptions {
  history?: Integer;
  history_bytes?: Integer;
}

/**
 * A log of messages that any number of readers follow, each at its own pace. Messages are numbered from 1; reading
 * does not remove them. Options: history, how many of the latest messages are kept, at most 1,000,000;
 * history_bytes, how many bytes they may take together, roughly. The oldest are dropped first; reading one that
 * was dropped fails with Gap, unless the call has skip_lost. A subscription is a named position. The topic keeps
 * it when the reader's session ends, and keeps the messages that it has not acknowledged, even beyond history.
 */
export interface SharedTopic<V = any> extends SharedObject, Followed<V> {
  /**
   * Moves a subscription past the message with this number. Returns the number that it reads next; it never moves
   * back. Fails with KeyError if there is no such subscription, and with BadArguments if the message is not
   * published yet.
   */
  acknowledge(name: string, number: Integer): Promise<number>;

  /**
   * With true, subscriptions keep no messages from being dropped: a publisher never fails with Full, and a slow
   * reader fails with Gap. A new topic has false.
   */
  dropUnread(drops: boolean): Promise<void>;

  /**
   * Returns the messages from the subscription's position on, as read does. The position stays until acknowledge
   * moves it, so messages that a reader did not finish are read again. Fails with KeyError if there is no such
   * subscription, and with Gap if the message at its position was dropped. With skip_lost it then begins at the
   * oldest message that is kept.
   */
  next(name: string, most?: Integer, wait?: number | null, skipLost?: boolean | null): Promise<{ first: number;
      messages: V[]; next: number }>;

  /**
   * Publishes a message and returns its number. Fails with TooLarge if the message alone is larger than
   * history_bytes. Fails with Full if the messages that a subscription has not acknowledged would exceed
   * history_bytes, or be more than 1,000,000.
   */
  publish(message: V): Promise<number>;

  /**
   * Publishes 1 to 10,000 messages, all of them or none, with no other message between them. Returns the number of
   * the last. Otherwise as publish.
   */
  publishMany(messages: readonly V[]): Promise<number>;

  /** Returns the number of the oldest message that is kept, and the number that the next message will get. */
  range(): Promise<{ oldest: number; next: number }>;

  /**
   * Returns the messages from this number on, up to most. Waits until there is one; returns no messages if the
   * wait ends first. Returns at most 10,000, and fewer if they are large. Fails with Gap if the message was
   * dropped already, and with BadArguments for a number after the next one to be published. With skip_lost it
   * begins at the oldest message that is kept instead of failing with Gap; 'first' shows how many were lost.
   */
  read(from: Integer, most?: Integer, wait?: number | null, skipLost?: boolean | null): Promise<{ first: number;
      messages: V[]; next: number }>;

  /**
   * Creates a subscription that reads from this message number on, or from the next message if from is null.
   * Returns the number. An existing subscription stays where it is. A name has 1 to 255 characters. Fails with
   * TooLarge above 10,000 subscriptions, and with Gap if the message was dropped already. With skip_lost it then
   * begins at the oldest message that is kept.
   */
  subscribe(name: string, from?: Integer | null, skipLost?: boolean | null): Promise<number>;

  /** Returns the subscriptions by name, oldest first, each with the number that it reads next. */
  subscriptions(): Promise<any>;

  /** Removes a subscription. Returns true if there was one. */
  unsubscribe(name: string): Promise<boolean>;

  /**
   * Changes some of the object's options, all or none, and returns all its options. The object keeps what it has,
   * and its waiting callers. 'create' finds it with the new values, and still with the earlier ones. Fails with
   * BadArguments for an option that cannot change.
   */
  changeOptions(
      options: Partial<Pick<TopicOptions, 'history' | 'history_bytes'>>,
  ): Promise<any>;
}

export interface ValueOptions extends CommonOptions {
  typecode?: unknown;
  value?: unknown;
}

/** One value, as Python's SyncManager.Value: the typecode is kept but not checked. Every change is atomic. */
export interface SharedValue<V = any> extends SharedObject {
  /**
   * Adds to the value and returns the sum: a whole number of any size, or a float. Fails with TypeError if the
   * value is not a number.
   */
  add(amount?: unknown): Promise<V>;

  /** Replaces the value if it equals the expected one. Returns true if it did. */
  compareAndSet(expected: V, value: V): Promise<boolean>;

  /** Returns the value. */
  get(): Promise<V>;

  /** Replaces the value and returns the previous one. */
  getAndSet(value: V): Promise<V>;

  /** Returns the value as Python writes it, such as Value('i', 1), cut after 1,048,576 characters. */
  repr(): Promise<string>;

  /** Replaces the value. */
  set(value: V): Promise<void>;

  /**
   * Returns the typecode that the value was made with. It can be any value, such as "i" or a class of Python's
   * ctypes.
   */
  typecode(): Promise<any>;
}

/** The host or cluster itself: create, find and list objects, and read their metrics. */
export interface Host {
  /**
   * Ends the operation that an actor has run for a second or more. It has no effect, and the actor goes on. With
   * the name of a plain object, ends its call, which may have had effects. Returns the name of the operation; null
   * if there is none.
   */
  abortOperation(actor: string): Promise<string | null>;

  /**
   * Describes the classes that run these types of actors (at most 1000), or all types if the list is empty,
   * wherever in the cluster they are: their operations with docs, and their JSON Schema. A user gets the
   * operations that they may call on any actor of the type, and the state if they may watch one.
   */
  actorClasses(types?: readonly string[]): Promise<({ type: string; doc: string; operations: ({ name: string; doc:
      string; reads: boolean })[]; schema: any })[]>;

  /**
   * Returns at most 'limit' (1 to 1000) of the committed entries that an actor has under this name, by their keys,
   * or with 'reverse' the highest first. 'from' and 'through' are bounds that include their key, and 'before' is
   * one that does not. Keys that are numbers may be given as text. Pass 'next' as 'after' until it is null. A name
   * without entries gives an empty page. A user needs the permission to watch the actor.
   */
  actorEntries(actor: string, name: string, from?: unknown | null, through?: unknown | null, before?: unknown |
      null, prefix?: string | null, after?: unknown | null, reverse?: boolean, limit?: Integer): Promise<{ entries: ({
      key: any; version: number; value: any })[]; next: any | null }>;

  /**
   * Returns a page of the changes of actors that the log still has, each with its time, operation, caller and
   * difference. 'actors' has names, or beginnings of names with a star behind them. The pages go through one
   * partition after the other: pass 'next' as 'after' until it is null, also after an empty page. With 'values', a
   * change has the whole states and entries. A user gets only the actors that they may watch.
   */
  actorHistory(actors: readonly string[], sinceMs?: Integer, after?: string, limit?: Integer, reverse?: boolean,
      values?: boolean): Promise<{ changes: ({ actor: string; time_ms: number; operation: string; by: { kind: string;
      user: string; name: string; text: string }; number: number; difference: string[]; before: { version: number;
      value: any; sorted?: number[][] | null } | null; after: { version: number; value: any; sorted?: number[][] | null
      } | null; entries: ({ name: string; key: any; before: { version: number; value: any; sorted?: number[][] | null }
      | null; after: { version: number; value: any; sorted?: number[][] | null } | null })[]; continued: boolean;
      transaction: { id: string; objects: number; partners: string[]; operations: string[] } | null })[]; begins_ms:
      number | null; gaps: ({ from_ms: number; to_ms: number })[]; latest_ms: number; next: string | null }>;

  /**
   * Returns the JSON Schemas of a type of actors, or of a Java interface of tasks: 'running' is that of the class
   * at this host, and 'remembered' has the last 16 that the cluster has run, the oldest first. 'stored_version' is
   * null unless a migration has the type store an earlier version. A user needs the permission to watch an actor
   * of the type, or for this operation on the host.
   */
  actorSchemas(type: string): Promise<{ running: any | null; remembered: any[]; stored_version: number | null }>;

  /**
   * Returns the last committed state of an actor: {actor, key, number, version, state}. If it has none, 'state' is
   * null and 'number' is 0. If it has entries, 'entries' says how many of each name. With 'seen', waits until the
   * number is another or the wait is over, and returns the latest state then. Waits for no operation, and needs no
   * class. A user needs the permission to watch the actor.
   */
  actorState(actor: string, seen?: Integer | null, wait?: number | null): Promise<{ actor: string; key: string;
      number: number; version: number; state: any | null; entries?: any | null; changed?: ({ name: string; cleared:
      boolean; put: ({ key: any; version: number; value: any })[]; removed: any[] })[] | null }>;

  /**
   * Searches the states of the actors whose names start with 'prefix', which is TYPE/ or longer. Returns at most
   * 'limit' (1 to 1000) for which all conditions of 'where' hold. A condition is text such as total>=100, or a
   * list [path, operator, value]. A page may be short or even empty although 'next' says that more follow; pass
   * that as 'after'. A user gets only the actors that they may watch.
   */
  actorStates(prefix: string, where?: readonly unknown[], after?: string, limit?: Integer): Promise<{ states: ({
      actor: string; key: string; number: number; version: number; state: any | null; entries?: any | null; changed?: ({
      name: string; cleared: boolean; put: ({ key: any; version: number; value: any })[]; removed: any[] })[] | null
      })[]; next: string | null }>;

  /**
   * As actor_history, but with all turns, and with what each has done to reminders, messages, tasks and
   * idempotency keys.
   */
  actorTurns(actors: readonly string[], sinceMs?: Integer, after?: string, limit?: Integer, reverse?: boolean,
      values?: boolean): Promise<{ partition: number; turns: ({ change: { actor: string; time_ms: number; operation:
      string; by: { kind: string; user: string; name: string; text: string }; number: number; difference: string[];
      before: { version: number; value: any; sorted?: number[][] | null } | null; after: { version: number; value: any;
      sorted?: number[][] | null } | null; entries: ({ name: string; key: any; before: { version: number; value: any;
      sorted?: number[][] | null } | null; after: { version: number; value: any; sorted?: number[][] | null } | null
      })[]; continued: boolean; transaction: { id: string; objects: number; partners: string[]; operations: string[] } |
      null }; changes_data: boolean; index: number; from: number; to: number; reminders: ({ name: string; before: {
      at_ms: number; every_ms: number; op: string; args: any } | null; after: { at_ms: number; every_ms: number; op:
      string; args: any } | null })[]; events: ({ part: 'state' | 'entries' | 'reminders' | 'messages' | 'tasks' |
      'failed_messages' | 'answers'; kind: 'sent' | 'continued' | 'dropped'; id: number; subject: string; outcome: {
      object: string; op: string; args: any } | null })[]; keys: ({ id: string; status: 'done' | 'failed' | 'undone' |
      'free'; is_own: boolean; until_ms: number })[] })[]; begins_ms: number | null; gaps: ({ from_ms: number; to_ms:
      number })[]; latest_ms: number; first_index: number; last_index: number; next: string | null }>;

  /**
   * Begins a backup of everything that is stored now, while the host goes on. It contains the secrets of sessions.
   * Returns the files of the journal; 'backup_read' returns their contents. 'holdfast journal export' uses both.
   */
  backup(): Promise<{ id: string; files: ({ path: string; bytes: number })[] }>;

  /** Has all hosts forget an archive that gets no more backups. Returns the ids of those that did not answer. */
  backupForget(archive: string): Promise<string[]>;

  /**
   * Returns up to 256 KiB of a backup. 'from' is an offset into all its files, one after another. The last answer
   * is empty and ends the backup. A backup also ends when nobody has read it for a minute.
   */
  backupRead(id: string, from: Integer): Promise<Uint8Array>;

  /**
   * Tells all hosts how the backups to an archive go, as 'holdfast backup run' does. They show the age of the last
   * good one, and keep the log that is not copied yet. 'every_ms' is the planned interval, or 0 to leave it. After
   * a good backup, 'age_ms' is its age, and 'copied' has the index of its last entry for each partition. The
   * partitions in 'snapshots' write a new snapshot. 'problem' says why an attempt has failed.
   */
  backupReport(archive: string, everyMs: Integer, ageMs?: Integer | null, copied?: readonly Integer[], snapshots?:
      readonly Integer[], problem?: string): Promise<void>;

  /**
   * Runs up to 1,000 calls of several objects as one, and returns their results in order. Either all take effect
   * or none, and nobody sees a part of it. Each call is {object, op, args}. With 'use', results of earlier calls
   * are its arguments: [{argument: 0, result: 0}] puts the result of the first call in place of the first
   * argument. With 'must', the batch has an effect only if the result is so: {be: '>=', value: 0}. Nothing in a
   * batch waits. The objects live on one host, not in workers, and the journal keeps all of them or none. They may
   * be built-in objects, keys, Java actors and durable objects.
   */
  batch(calls: readonly ({ object: string; op: string; args: unknown; use: readonly ({ argument: Integer; result:
      Integer })[] | null; must: { be: string; value: unknown } | null; incarnation: Integer | null; overload?: string |
      null })[]): Promise<any[]>;

  /**
   * Has a type of actors store the version 'to' from now on, or without it the version of its latest class.
   * Returns that version, for migrate_actor. An earlier version needs the downgrade of the class, and holds until
   * the next call, or until other code takes over. A user needs the permissions for it and to watch, both on
   * TYPE/*.
   */
  beginMigration(type: string, to?: Integer | null): Promise<number>;

  /**
   * Lists the clients of the host or its cluster, sorted by name: at most 'limit' (1 to 1000) whose names start
   * with 'prefix', or whose id it is, and that come after 'after'. Clients choose their names themselves.
   */
  clients(prefix?: string, after?: string, limit?: Integer): Promise<{ clients: ({ client: string; name: string;
      language: string; address: string; user: string; node: string; one_task: boolean; connected_ms: number; silent_ms:
      number; holds: number; waits: number; calls: number; worker?: { name: string; offers: string[]; more: number;
      connections: number } | null })[]; next: string | null }>;

  /**
   * Gives a host of the cluster a vote and a copy of all objects. With partitions, it lets a host that was removed
   * have its share again, and does not wait for that. Like cluster_remove and cluster_move, this takes the
   * beginning of the host's id, or its address in the cluster, and returns its id.
   */
  clusterAdd(host: string): Promise<string>;

  /**
   * Hands the objects over to another host that votes: to this one, or without 'host' to the one whose copy is the
   * most recent. Calls continue there. With partitions, this moves the lead of partition 0 only.
   */
  clusterMove(host?: string | null): Promise<string>;

  /**
   * Divides the cluster into so many partitions, once and for ever, and returns their number. New actors, and new
   * objects whose names begin with {tag}, are then spread over all hosts. What exists stays in partition 0.
   */
  clusterPartitions(count: Integer): Promise<number>;

  /**
   * Takes a host's vote away, so that it can be stopped for good. The host may be lost already. With partitions,
   * other hosts get its copies first. That may take minutes, and goes on if the call fails with Unknown, as it
   * does at its deadline or after ten minutes.
   */
  clusterRemove(host: string): Promise<string>;

  /**
   * Returns the hosts of the cluster, which of them vote, which is the leader ('owner'), and whether the cluster
   * survives the loss of a host. If it was divided, 'partitioning' has each partition, and the losses of hosts
   * that would stop some. The host answers by itself, also when it cannot reach the others.
   */
  clusterStatus(): Promise<{ hosts: ({ id: string; node: string; address: string; present: boolean; voter: boolean;
      owner: boolean; behind: number | null; version: string })[]; available: boolean; spare: number; summary: string;
      partitioning?: { partitions: ({ partition: number; leader: string | null; copies: ({ host: string; works: boolean;
      behind: number | null })[]; objects: number; bytes: number; spare: number })[]; losses: ({ hosts: string[]; stops:
      number[] })[]; losses_total: number; removed_hosts: string[]; kept_actor_types: string[]; kept_tags: string[];
      kept_tags_total: number } | null }>;

  /**
   * Returns the time by the clock of the leader, which dates backups and the history of actors. 'uptime_ms' is for
   * how long that host has run, and does not jump when its clock is set.
   */
  clusterTime(): Promise<{ time_ms: number; node: string; started_ms: number; uptime_ms: number }>;

  /**
   * Has the class convert at most 1000 states of actors of one type into this version, in memory. Gives null for
   * one that it cannot convert. A user needs the permissions of revert_actor.
   */
  convertStates(states: readonly ({ actor: string; key: string; number: Integer; version: Integer; state: object |
      null; entries?: object | null; changed?: readonly ({ name: string; cleared: boolean; put: readonly ({ key:
      unknown; version: Integer; value: unknown })[]; removed: readonly unknown[] })[] | null })[], version: Integer):
      Promise<any[]>;

  /**
   * Removes a message or a reminder of an actor that has failed or waits. Without 'id', removes all that have
   * failed, and with 'waiting' also all that wait. A message that its target is running stays, unless that is an
   * actor in a worker: its method then runs on, without effect. A reminder that repeats loses only this turn.
   * Returns how many were removed.
   */
  discardMessages(actor: string, id?: string, waiting?: boolean): Promise<number>;

  /**
   * Ends the session of a client, given its id from 'clients' or 'who'. Releases everything it holds, also locks
   * with owned=false that it acquired last, and ends its waiting calls. The client is disconnected and told why.
   * Fails with BadArguments if there is no such client.
   */
  endSession(client: string): Promise<{ client: string; name: string; freed: string[]; waits: number }>;

  /**
   * Has all hosts rewrite their files without the data that was deleted or overwritten before this call, while
   * they serve. No object changes. Returns at once: call 'erase_status' at the same host until it is over.
   * 'holdfast erase' uses both.
   */
  erase(): Promise<{ id: string; over: boolean; hosts: ({ host: string; address: string; state: string; percent:
      number; detail: string; deleted: string[] })[] }>;

  /**
   * Returns how far each host is with an erasure, and has those begin that have come back. The 'state' of a host
   * is 'working', 'erased', 'away' or 'failed'. The erasure has succeeded when all are 'erased'.
   */
  eraseStatus(id: string): Promise<{ id: string; over: boolean; hosts: ({ host: string; address: string; state:
      string; percent: number; detail: string; deleted: string[] })[] }>;

  /**
   * Lists the messages and reminders of actors that have failed, and those that wait, sorted by actor: at most
   * 'limit' (1 to 1000) of the actors whose names start with 'prefix', behind 'after'. A page may be short or even
   * empty although 'next' says that more follow. As with retry_messages, discard_messages and abort_operation, a
   * user needs the permission for it on the actor's name.
   */
  failedMessages(prefix?: string, after?: string, limit?: Integer): Promise<{ messages: ({ actor: string; id:
      string; waits: boolean; reminder: string | null; call: { object: string; op: string; args: any }; ago_ms: number;
      times: number; error: string; stack: string })[]; next: string | null }>;

  /**
   * Frees idempotency keys, so that a repeat runs: the 'key' that this 'user' gave one actor, or all keys whose
   * calls have 'failed', if you like with this type of 'error', or were 'undone' by a revert. 'actors' is a name,
   * TYPE/, or a beginning with a star. Pass 'next' as 'after' until it is null. A user needs the permission for it
   * on those names.
   */
  freeKeys(actors: string, key?: string | null, user?: string, failed?: boolean, error?: string | null, undone?:
      boolean, dryRun?: boolean, after?: string): Promise<{ counts: any; next: string | null }>;

  /**
   * Lets the calls of an actor wait for at most so long, up to a minute, except undo_actor; 0 lets them go on.
   * Returns when the calls before it have run. A user needs the permissions of revert_actor.
   */
  holdActor(actor: string, timeMs: Integer): Promise<void>;

  /**
   * Lists named objects, sorted by name: at most 'limit' (1 to 1000) whose names start with 'prefix' and come
   * after 'after'. Unless 'type' is empty, lists only objects of that type. A page may be short or even empty
   * although 'next' says that more follow.
   */
  list(prefix?: string, type?: string, after?: string, limit?: Integer): Promise<{ objects: ({ name: string; type:
      string; incarnation: number; host: string })[]; next: string | null }>;

  /**
   * Says for each of at most 1000 states, which a reader has upgraded itself, whether the conditions hold that its
   * search has left open. A user needs the permission to watch an actor of the type.
   */
  matchingStates(reader: { versions: readonly Integer[]; fields?: readonly unknown[] | null; schema?: unknown |
      null; upgrades?: boolean | null; inferred?: boolean | null }, type: string, where: readonly unknown[], states:
      readonly ({ version: Integer; value: unknown; sorted?: readonly (readonly Integer[])[] | null })[]):
      Promise<boolean[]>;

  /**
   * Changes or removes one entry of an actor, if its state still has this number; else fails with StaleToken.
   * 'changes' and 'version' are as for mend_state, 'value' replaces the whole value, and 'delete' removes the
   * entry. Fails with BadArguments if the result does not fit the class, and with NoSuchObject if there is no such
   * entry. A user needs the permission for mend_state on the actor's name.
   */
  mendEntry(actor: string, number: Integer, name: string, key: unknown, changes?: readonly unknown[], value?:
      unknown | null, version?: Integer | null, delete_?: boolean): Promise<void>;

  /**
   * Changes the state of an actor, if it still has this number; else fails with StaleToken. Each of 'changes' is
   * text such as status=CANCELLED, a list [path, value], or [path] to remove a part. 'state' replaces the whole,
   * and 'version' says which version of the class that is for. 'delete' removes the state, the entries and the
   * reminders. Fails with BadArguments if the result does not fit the class, and with NoSuchObject if the actor
   * has no state. With the change {as_seen: true}, 'state' is what a reader of an earlier version has seen, and
   * the upgrade carries only the other changes over. A user needs the permission for it on the actor's name.
   */
  mendState(actor: string, number: Integer, changes?: readonly unknown[], state?: object | null, version?: Integer |
      null, delete_?: boolean): Promise<void>;

  /**
   * Has the class store the state and the entries of an actor anew, in this version. Pass 'next' as 'after' until
   * it is null; to repeat a step does no harm. Fails with Failed if the class cannot convert a value, and with
   * Unavailable if it stores another version. A user needs the permissions of begin_migration.
   */
  migrateActor(actor: string, version: Integer, after?: unknown | null): Promise<{ state_changed: boolean;
      entries_changed: number; entries_read: number; next: any | null }>;

  /**
   * Returns what is stuck, and why: clients that wait for each other, holders that have gone silent while others
   * wait, queues from which nobody takes. Then what is held and waited for longest, the fullest queues, the
   * busiest clients, and how the hosts are. Covers the whole cluster.
   */
  overview(): Promise<{ time: number; node: string; rates: { calls: number; failures: number; waiting: number };
      stuck: ({ reason: 'deadlock' | 'perhaps_deadlock' | 'silent_holder' | 'no_taker' | 'full' | 'dead_letters' |
      'missing_party' | 'refuses_writes'; objects: string[]; clients: string[]; text: string; since_ms: number; waits:
      number; kind: string; lost?: string[] | null })[]; held: ({ name: string; type: string; state: 'stuck' | 'busy' |
      'held' | 'calm'; who: { holders: ({ client: string; name: string; holder: string; kind: string; shares: number;
      held_ms: number; lease_left_ms: number | null; token: number | null; silent_ms: number | null })[]; held: number;
      waiting: ({ place: number; client: string; name: string; holder: string; operation: string; blocked: boolean;
      waited_ms: number; left_ms: number | null })[]; waits: number }; past: number[][] })[]; queues: ({ name: string;
      type: string; state: 'stuck' | 'busy' | 'held' | 'calm'; items: number; leased: number; dead: number; max: number;
      takers: number; putters: number; in_per_min: number; out_per_min: number; depths: number[]; paused: boolean })[];
      clients: ({ client: string; name: string; language: string; address: string; user: string; node: string; one_task:
      boolean; connected_ms: number; silent_ms: number; holds: number; waits: number; calls: number; worker?: { name:
      string; offers: string[]; more: number; connections: number } | null })[]; clients_total: number; nodes: ({ id:
      string; address: string; owner: boolean; lag_ms: number; memory: number; ready: boolean; why: string })[]; lately:
      ({ ago_ms: number; text: string })[]; thresholds: { deadlock_ms: number; silent_ms: number }; quotas: ({ quota:
      string; objects: { used: number; limit: number | null }; items: { used: number; limit: number | null }; bytes: {
      used: number; limit: number | null } })[]; actors: ({ type: string; actors: number; loaded: number; on_disk:
      number; waiting: number; delay: { ago_ms: number; text: string } | null; failed: number; last_failure: { ago_ms:
      number; text: string } | null; kept: number; stalls: ({ actor: string; since_ms: number; text: string; waits:
      number })[]; tasks: ({ name: string; running: number; waiting: number; retrying: number; failed_attempts: number;
      last_error: { ago_ms: number; text: string } | null; rate_limited?: number | null })[]; warnings: string[];
      versions?: { version: number; downgraded: boolean; other_states: number; other_entries: number } | null; indexes?:
      ({ paths: string[]; percent: number })[] | null; delay_lacks_code?: boolean | null })[]; losses: ({ object:
      string; type: string; outcome: 'dropped' | 'failed'; what: string; count: number; ago_ms: number; latest: string
      })[]; partitions?: number | null; backups?: ({ archive: string; age_ms: number | null; every_ms: number;
      silent_ms: number; problem: string; late_ms: number })[] | null; pauses?: ({ name: string; since_ms: number; text:
      string })[] | null }>;

  /**
   * Returns the leader, the copies and the size of each partition; none if the cluster was not divided. The host
   * answers by itself, also when it cannot reach the others.
   */
  partitions(): Promise<({ partition: number; leader: string | null; copies: ({ host: string; works: boolean;
      behind: number | null })[]; objects: number; bytes: number; spare: number })[]>;

  /**
   * Runs actor_state, actor_states, search_states, total_states or actor_entries with these arguments, a list or a
   * dict, for a reader such as {versions: [1]}. The class converts what other versions have stored, in memory,
   * also for the conditions. If the reader has 'fields', each result stays as it is stored, and may gain the
   * version 'wanted', and 'converted' or 'error'. A user needs the permission for that operation.
   */
  readAs(reader: { versions: readonly Integer[]; fields?: readonly unknown[] | null; schema?: unknown | null;
      upgrades?: boolean | null; inferred?: boolean | null }, operation: string, arguments: unknown): Promise<any>;

  /**
   * Has this host read its settings again, and apply those that need no restart. Returns the keys of the changed
   * settings that do need one. Fails with BadArguments, which names all errors, if the settings are wrong.
   */
  reload(): Promise<string[]>;

  /**
   * Fails with BadArguments unless the actor's class marks this operation as one that only reads. Runs nothing.
   * Clients call it before they follow the operation's answers. A user needs the permission to watch the actor.
   */
  requireReading(actor: string, operation: string): Promise<void>;

  /**
   * Sends a failed message of an actor again, behind its later ones, or tries one now that waits. Without 'id',
   * does so with all of that actor. Returns how many there were.
   */
  retryMessages(actor: string, id?: string): Promise<number>;

  /**
   * Gives an actor this state and changes these entries, in one turn, if its state still has this number; else
   * fails with StaleToken. An actor without a state has the number 0, and without 'state' the actor is deleted.
   * Returns the new number. Fails with BadArguments if a value does not fit the class. A user needs the
   * permissions for it and to watch, both on the actor's name.
   */
  revertActor(actor: string, number: Integer, state: { version: Integer; value: unknown; sorted?: readonly (readonly
      Integer[])[] | null } | null, entries?: readonly ({ name: string; cleared: boolean; put: readonly ({ key: unknown;
      version: Integer; value: unknown })[]; removed: readonly unknown[] })[]): Promise<number>;

  /**
   * Searches as actor_states does, and returns the first 'limit' (1 to 1000) states of all partitions, sorted by
   * up to 4 paths such as placed, or -placed to descend. Null comes last, and names break ties. Pass 'next' as
   * 'after' until it is null. 'read' says how many states were read, and 'index' has the paths of the index that
   * was used.
   */
  searchStates(prefix: string, where?: readonly unknown[], orderBy?: readonly string[], after?: string, limit?:
      Integer): Promise<{ states: ({ actor: string; key: string; number: number; version: number; state: any | null;
      entries?: any | null; changed?: ({ name: string; cleared: boolean; put: ({ key: any; version: number; value: any
      })[]; removed: any[] })[] | null })[]; next: string | null; read: number; index: string[] }>;

  /**
   * Pauses or resumes work in the whole cluster, durably, and returns the pauses that then hold. 'name' is all for
   * every reminder, task and schedule, TYPE/ for the reminders and tasks of a type of actors, or the name of a
   * task. Running attempts still finish. Resuming ends only the pause with that name.
   */
  setPaused(name: string, paused: boolean): Promise<({ name: string; since_ms: number; text: string })[]>;

  /**
   * Returns the metrics of this node since its start: for each operation of each type the calls, failures, waiting
   * calls and times; also objects, sessions, connections, bytes and refusals.
   */
  stats(): Promise<{ node: string; uptime_ms: number; objects: any; sessions: number; entrances: ({ entrance:
      string; connections: number; received_bytes: number; sent_bytes: number; refusals: number })[]; operations: ({
      type: string; operation: string; calls: number; failures: any; parked: number; timed: number; mean_micros: number;
      max_micros: number })[] }>;

  /**
   * Returns the id and version of the node, the number of its objects, and the other hosts of its cluster. On a
   * node of a cluster, 'reaches_owner' says whether it can reach the leader.
   */
  status(): Promise<any>;

  /**
   * Lists the stored calls that the code of these 'types' (1 to 1000 types of actors, or interfaces of tasks) has
   * yet to read, also failed ones: messages from any sender, reminders, tasks, outcomes and continuations. A page
   * covers at most 'limit' (1 to 1000) calls, with their continuations. It may be short or even empty although
   * 'next' says that more follow; pass that as 'after'.
   */
  storedCalls(types: readonly string[], after?: string, limit?: Integer): Promise<{ calls: ({ actor: string; id:
      string; kind: string; failed: boolean; call: { object: string; op: string; args: any }; names: string[] | null;
      slot: any | null; result_of: { object: string; op: string; args: any } | null })[]; next: string | null }>;

  /**
   * Counts the actors that search_states would find, and adds up the numbers at up to 8 paths of their states.
   * Sums of whole numbers and decimals are exact. It is no snapshot: each actor counts with a state that it had
   * during the call.
   */
  totalStates(prefix: string, where?: readonly unknown[], sum?: readonly string[]): Promise<{ count: number; sums:
      any; read: number; index: string[] }>;

  /**
   * As migrate_actor, but stores nothing, needs no begin_migration, and says what would change. The version 0 is
   * that of the class. Fails with BadArguments if no running class can store the version.
   */
  tryMigration(actor: string, version: Integer, after?: unknown | null): Promise<{ reviews: any[]; next: any | null
      }>;

  /**
   * Lists the types of which objects can be made, with their options and operations. These include the classes
   * that attached workers offer.
   */
  types(): Promise<({ name: string; doc: string; options: ({ name: string; expects: string; required: boolean })[];
      operations: string[] })[]>;

  /**
   * One turn of 'holdfast revert'. As revert_actor, and with its permissions, but it also changes single fields,
   * reminders and idempotency keys.
   */
  undoActor(actor: string, undo: { number: Integer; position: Integer | null; deletes: boolean; state: { version:
      Integer; value: unknown; sorted?: readonly (readonly Integer[])[] | null } | null; fields: readonly ({ path:
      string; version: Integer; seen: readonly unknown[]; wanted: readonly unknown[] })[]; entries: readonly ({ name:
      string; cleared: boolean; put: readonly ({ key: unknown; version: Integer; value: unknown })[]; removed: readonly
      unknown[] })[]; reminders: readonly ({ name: string; before: { at_ms: Integer; every_ms: Integer; op: string;
      args: unknown } | null; after: { at_ms: Integer; every_ms: Integer; op: string; args: unknown } | null })[]; keys:
      object; outcomes: readonly ({ object: string; op: string; args: unknown })[] }): Promise<number>;

  /** As undo_actor for each of these actors, by their names, in one transaction: all go back, or none. */
  undoActors(undos: object): Promise<void>;
}

/**
 * Makes an object of each type, or finds the one that has the name. Without a name the object is new, and lives in the
 * memory of one host until it is dropped or nobody has used it for the host's idle limit, one hour by default.
 */
export interface Types {
  array(name: string | Literal, options?: ArrayOptions): SharedArray;
  array(options: ArrayOptions): SharedArray;
  barrier(name: string | Literal, options?: BarrierOptions): SharedBarrier;
  barrier(options: BarrierOptions): SharedBarrier;
  boundedSemaphore(name: string | Literal, options?: BoundedSemaphoreOptions): SharedBoundedSemaphore;
  boundedSemaphore(options?: BoundedSemaphoreOptions): SharedBoundedSemaphore;
  condition(name: string | Literal, options?: ConditionOptions): SharedCondition;
  condition(options?: ConditionOptions): SharedCondition;
  counter(name: string | Literal, options?: CounterOptions): SharedCounter;
  counter(options?: CounterOptions): SharedCounter;
  dict<K = any, V = any>(name: string | Literal, options?: CommonOptions): SharedDict<K, V>;
  dict<K = any, V = any>(options?: CommonOptions): SharedDict<K, V>;
  event(name: string | Literal, options?: CommonOptions): SharedEvent;
  event(options?: CommonOptions): SharedEvent;
  joinableQueue<V = any>(name: string | Literal, options?: JoinableQueueOptions): SharedJoinableQueue<V>;
  joinableQueue<V = any>(options?: JoinableQueueOptions): SharedJoinableQueue<V>;
  latch(name: string | Literal, options?: LatchOptions): SharedLatch;
  latch(options?: LatchOptions): SharedLatch;
  limiter(name: string | Literal, options?: LimiterOptions): SharedLimiter;
  limiter(options: LimiterOptions): SharedLimiter;
  list<V = any>(name: string | Literal, options?: CommonOptions): SharedList<V>;
  list<V = any>(options?: CommonOptions): SharedList<V>;
  lock(name: string | Literal, options?: LockOptions): SharedLock;
  lock(options?: LockOptions): SharedLock;
  namespace(name: string | Literal, options?: CommonOptions): SharedNamespace;
  namespace(options?: CommonOptions): SharedNamespace;
  pool<V = any>(name: string | Literal, options?: PoolOptions): SharedPool<V>;
  pool<V = any>(options?: PoolOptions): SharedPool<V>;
  queue<V = any>(name: string | Literal, options?: QueueOptions): SharedQueue<V>;
  queue<V = any>(options?: QueueOptions): SharedQueue<V>;
  rlock(name: string | Literal, options?: RlockOptions): SharedRlock;
  rlock(options?: RlockOptions): SharedRlock;
  rwlock(name: string | Literal, options?: CommonOptions): SharedRwlock;
  rwlock(options?: CommonOptions): SharedRwlock;
  schedule(name: string | Literal, options?: CommonOptions): SharedSchedule;
  schedule(options?: CommonOptions): SharedSchedule;
  semaphore(name: string | Literal, options?: SemaphoreOptions): SharedSemaphore;
  semaphore(options?: SemaphoreOptions): SharedSemaphore;
  set<V = any>(name: string | Literal, options?: CommonOptions): SharedSet<V>;
  set<V = any>(options?: CommonOptions): SharedSet<V>;
  topic<V = any>(name: string | Literal, options?: TopicOptions): SharedTopic<V>;
  topic<V = any>(options?: TopicOptions): SharedTopic<V>;
  value<V = any>(name: string | Literal, options?: ValueOptions): SharedValue<V>;
  value<V = any>(options?: ValueOptions): SharedValue<V>;
}

/** The class of each error. */
export interface Errors {
  /** No object has this name. */
  NoSuchObject: typeof HoldfastError;
  /** The object with this name has another type or other options. */
  WrongType: typeof HoldfastError;
  /** The object you meant was dropped or lost. */
  ObjectGone: typeof HoldfastError;
  /** The type does not have this operation. */
  NoSuchOperation: typeof HoldfastError;
  /** The frame or the arguments are wrong; nothing ran. */
  BadArguments: typeof HoldfastError;
  /** The queue is empty, and the time to wait is over. */
  Empty: typeof HoldfastError;
  /** The queue is full, and the time to wait is over. */
  Full: typeof HoldfastError;
  /** The caller does not hold what it tried to use or release. */
  NotOwner: typeof HoldfastError;
  /** A later holder of the lock has used the object; the call had no effect. */
  StaleToken: typeof HoldfastError;
  /** The object cannot be used; the message says why. */
  Broken: typeof HoldfastError;
  /** The requested history is no longer stored. */
  Gap: typeof HoldfastError;
  /** The deadline passed; the call had no effect. */
  Timeout: typeof HoldfastError;
  /** The call was cancelled; it had no effect. */
  Cancelled: typeof HoldfastError;
  /** You have no permission, or nobody has; nothing ran. */
  Denied: typeof HoldfastError;
  /** A limit was exceeded; the message names it, and says so if the call has run. */
  TooLarge: typeof HoldfastError;
  /** The call did not run; trying again later may help. */
  Unavailable: typeof HoldfastError;
  /** The call may have run or not. */
  Unknown: typeof HoldfastError;
}
