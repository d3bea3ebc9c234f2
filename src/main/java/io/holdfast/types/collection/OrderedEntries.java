package io.holdfast.types.collection;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.types.state.UndoLog;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.InstanceClasses;
import io.holdfast.value.IntValue;
import io.holdfast.value.Lookalikes;
import io.holdfast.value.PythonNumber;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Entries by key, in the order in which their keys came: CPython's compact dict. The entries stand in arrays in order;
 * beside them a table of their numbers is searched by hash, linearly. Against a {@code LinkedHashMap} it saves an
 * object per entry, and the last entry is found at once, which {@code popitem} needs.
 *
 * <p>A set is the same without values: it has no array for them.
 *
 * <p>A key with a nan in it is never found, so each one put is an entry of its own: nan equals only the very same
 * object, and an entry that is read back from a journal has another. Whoever puts one sees to it that it is new.
 */
final class OrderedEntries {
  private static final int SMALLEST = 8;
  private static final int BLOCK = 4_096;

  private Value[] keys; // null where an entry was removed
  private Value[] values; // null in a set
  private int[] hashes;
  private int[] table; // number of an entry + 1; 0 is free. Twice as long as the arrays, so always half empty
  private int end; // the entries stand below it
  private int size;
  private int[] inBlock; // how many entries each block has; null until an offset is sought among gaps
  private Map<Value, Integer> likenesses; // how many keys have each, apart from its own; null until one has
  private Map<String, Integer> classes; // how many instances of each are in its keys; null until one is
  private final UndoLog undos;

  /** Entries with values. */
  OrderedEntries(UndoLog undos) {
    this(undos, true);
  }

  private OrderedEntries(UndoLog undos, boolean withValues) {
    this.undos = undos;
    values = withValues ? new Value[0] : null;
    allocate(SMALLEST);
  }

  /** Makes room for this many entries. Only for an empty table. */
  void makeRoom(int count) {
    if (count > SMALLEST) {
      allocate(Integer.highestOneBit(count - 1) << 1);
    }
  }

  /** Keys alone; the value of each is null. */
  static OrderedEntries ofKeys(UndoLog undos) {
    return new OrderedEntries(undos, false);
  }

  private void allocate(int capacity) {
    keys = new Value[capacity];
    values = values == null ? null : new Value[capacity];
    hashes = new int[capacity];
    table = new int[2 * capacity];
    inBlock = null;
  }

  int size() {
    return size;
  }

  /** The number of the entry with an equal key, valid until the next change; -1 if there is none. */
  int find(Value key) {
    int hash = key.hashCode();
    int mask = table.length - 1;
    for (int slot = hash & mask; table[slot] != 0; slot = slot + 1 & mask) {
      int entry = table[slot] - 1;
      if (hashes[entry] == hash && keys[entry].equals(key)) {
        return hasNan(key) ? -1 : entry;
      }
    }
    return -1;
  }

  /** Whether Python may take a key of this table for this one, which the table does not have. */
  boolean hasLookalikeOf(Value absent) {
    Value likeness = Lookalikes.likeness(absent);
    return likenesses != null && likenesses.containsKey(likeness) || likeness != absent && find(likeness) >= 0;
  }

  /** One of these keys that has a lookalike in this table or among the others; null if there is none. */
  Value withLookalike(Collection<Value> given) {
    if (likenesses == null && given.stream().allMatch(key -> Lookalikes.likeness(key) == key)) {
      return null;
    }
    Map<Value, Value> absent = new HashMap<>();
    for (Value key : given) {
      if (find(key) < 0) {
        Value earlier = absent.putIfAbsent(Lookalikes.likeness(key), key);
        if (earlier != null && !earlier.equals(key) || hasLookalikeOf(key)) {
          return key;
        }
      }
    }
    return null;
  }

  /** The classes in its keys whose equality may accept one of these keys that the table does not have. */
  Set<String> classesThatMayEqual(Collection<Value> given) {
    if (classes == null || classes.isEmpty()) {
      return Set.of();
    }
    Set<String> all = new TreeSet<>();
    for (Value key : given) {
      if (find(key) < 0) {
        Set<String> others = new TreeSet<>(classes.keySet());
        InstanceClasses.each(key, others::remove);
        all.addAll(others);
      }
    }
    return all;
  }

  private void countLikeness(Value key, int more) {
    if (key instanceof ForeignValue || key instanceof TupleValue || key instanceof SetValue) {
      InstanceClasses.each(key, name -> {
        classes = classes == null ? new HashMap<>() : classes;
        classes.merge(name, more, (before, added) -> before + added == 0 ? null : before + added);
      });
    }
    Value likeness = Lookalikes.likeness(key);
    if (likeness != key && !hasNan(key)) {
      likenesses = likenesses == null ? new HashMap<>() : likenesses;
      likenesses.merge(likeness, more, (before, added) -> before + added == 0 ? null : before + added);
    }
  }

  Value key(int entry) {
    return keys[entry];
  }

  Value value(int entry) {
    return values == null ? null : values[entry];
  }

  /** The number of the last entry; -1 if there is none. */
  int last() {
    return end - 1;
  }

  /**
   * The number of the entry at this offset from the first; -1 if there is none.
   *
   * @throws BadArguments for a negative offset, which callers may send
   */
  int at(int place) {
    if (place < 0) {
      throw new BadArguments("'offset' is 0 or more, not " + place);
    }
    return place >= size ? -1 : size == end ? place : amongGaps(place);
  }

  /** Skips whole blocks. Counting from the first entry for each page would make a walk quadratic. */
  private int amongGaps(int place) {
    if (inBlock == null) {
      inBlock = new int[keys.length / BLOCK + 1];
      from(after(-1, 0)).forEach(entry -> inBlock[entry / BLOCK]++);
    }
    int block = 0;
    int left = place;
    while (left >= inBlock[block]) {
      left -= inBlock[block++];
    }
    return after(block * BLOCK - 1, left);
  }

  /** The numbers of the entry at this offset and of all before it, backwards. */
  IntStream backFrom(int place) {
    return IntStream.iterate(at(place), entry -> entry >= 0, entry -> entry - 1).filter(entry -> keys[entry] != null);
  }

  /** The number of the next entry after skipping this many; -1 if there is none. */
  int after(int entry, int skipped) {
    int left = skipped;
    for (int next = entry + 1; next < end; next++) {
      if (keys[next] != null && left-- == 0) {
        return next;
      }
    }
    return -1;
  }

  /** The numbers of this entry and of all after it; none for -1. */
  IntStream from(int entry) {
    return IntStream.iterate(entry, next -> next >= 0, next -> after(next, 0));
  }

  /** Sets the value of the key. An equal key that exists stays as it is. */
  void put(Value key, Value value) {
    int entry = find(key);
    if (entry >= 0) {
      set(entry, value);
      return;
    }
    if (end == keys.length) {
      rebuild(size >= end - end / 4 ? 2 * end : end);
    }
    int added = end;
    fill(added, key, value);
    if (undos.isOn()) {
      undos.add(() -> empty(added));
    }
  }

  void set(int entry, Value value) {
    if (undos.isOn()) {
      Value before = value(entry);
      undos.add(() -> write(entry, before));
    }
    write(entry, value);
  }

  private void write(int entry, Value value) {
    if (values != null) {
      values[entry] = value;
    }
  }

  private void fill(int entry, Value key, Value value) {
    keys[entry] = key;
    write(entry, value);
    hashes[entry] = key.hashCode();
    enter(entry);
    end = Math.max(end, entry + 1);
    count(entry, 1);
    countLikeness(key, 1);
  }

  private void count(int entry, int more) {
    size += more;
    if (inBlock != null) {
      inBlock[entry / BLOCK] += more;
    }
  }

  private void enter(int entry) {
    int mask = table.length - 1;
    int slot = hashes[entry] & mask;
    while (table[slot] != 0) {
      slot = slot + 1 & mask;
    }
    table[slot] = entry + 1;
  }

  void remove(int entry) {
    if (undos.isOn()) {
      Value key = keys[entry];
      Value value = value(entry);
      undos.add(() -> fill(entry, key, value));
    }
    empty(entry);
    if (keys.length > SMALLEST && size <= keys.length / 8) {
      rebuild(keys.length / 4);
    }
  }

  private void empty(int entry) {
    free(slotOf(entry));
    countLikeness(keys[entry], -1);
    keys[entry] = null;
    write(entry, null);
    count(entry, -1);
    while (end > 0 && keys[end - 1] == null) {
      end--;
    }
  }

  private int slotOf(int entry) {
    int mask = table.length - 1;
    int slot = hashes[entry] & mask;
    while (table[slot] != entry + 1) {
      slot = slot + 1 & mask;
    }
    return slot;
  }

  /** Frees a slot, and moves up later entries that a search would not reach any more. */
  private void free(int freed) {
    int mask = table.length - 1;
    int gap = freed;
    for (int slot = gap + 1 & mask; table[slot] != 0; slot = slot + 1 & mask) {
      int home = hashes[table[slot] - 1] & mask;
      if ((slot - home & mask) >= (slot - gap & mask)) {
        table[gap] = table[slot];
        gap = slot;
      }
    }
    table[gap] = 0;
  }

  /** Closes the gaps of removed entries. */
  private void rebuild(int capacity) {
    Value[] oldKeys = keys;
    Value[] oldValues = values;
    int[] oldHashes = hashes;
    int oldEnd = end;
    undoReplacement();
    allocate(Math.max(SMALLEST, capacity));
    end = 0;
    for (int i = 0; i < oldEnd; i++) {
      if (oldKeys[i] != null) {
        keys[end] = oldKeys[i];
        write(end, oldValues == null ? null : oldValues[i]);
        hashes[end] = oldHashes[i];
        enter(end++);
      }
    }
  }

  void clear() {
    undoReplacement();
    allocate(SMALLEST);
    end = 0;
    size = 0;
    likenesses = null;
    classes = null;
  }

  /** The arrays are about to be replaced: they stay as they are, so undoing needs no copy. */
  private void undoReplacement() {
    if (undos.isOn()) {
      Value[] oldKeys = keys;
      Value[] oldValues = values;
      int[] oldHashes = hashes;
      int[] oldTable = table;
      int oldEnd = end;
      int oldSize = size;
      Map<Value, Integer> oldLikenesses = likenesses;
      Map<String, Integer> oldClasses = classes;
      undos.add(() -> {
        keys = oldKeys;
        values = oldValues;
        hashes = oldHashes;
        table = oldTable;
        inBlock = null;
        end = oldEnd;
        size = oldSize;
        likenesses = oldLikenesses;
        classes = oldClasses;
      });
    }
  }

  void forEach(BiConsumer<Value, Value> action) {
    for (int i = 0; i < end; i++) {
      if (keys[i] != null) {
        action.accept(keys[i], value(i));
      }
    }
  }

  /** The keys in their order, as a list of its own. */
  List<Value> keys() {
    List<Value> all = new ArrayList<>(size);
    forEach((key, value) -> all.add(key));
    return all;
  }

  /** The key as the journal will give it back: a nan in it is an object of its own, equal to none before. */
  static Value storable(Value key) {
    return hasNan(key) ? ValueJson.fromBytes(ValueJson.toBytes(key)) : key;
  }

  static boolean hasNan(Value key) {
    if (key instanceof StringValue || key instanceof IntValue) {
      return false;
    }
    Deque<Value> unseen = new ArrayDeque<>(); // no recursion: a tuple may be nested deeper than the stack allows
    unseen.push(key);
    while (!unseen.isEmpty()) {
      Value next = unseen.pop();
      if (PythonNumber.real(next) instanceof FloatValue number && Double.isNaN(number.value())) {
        return true;
      } else if (next instanceof TupleValue tuple) {
        tuple.items().forEach(unseen::push);
      } else if (next instanceof SetValue set) {
        set.members().forEach(unseen::push);
      } else if (next instanceof ForeignValue foreign) {
        unseen.push(foreign.parts());
      }
    }
    return false;
  }
}
