package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.EntriesMixed;
import io.holdfast.actor.store.ActorFact.EntriesWritten;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.EntryScan.Asked;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * The entries of one name as the running operation sees them: its own changes above those that are stored. Guarded by
 * its {@link EntryEffects}. A draft that is cleared is replaced, so reads that began earlier change nothing.
 */
@ApiStatus.Internal
public final class EntryDraft {
  private static final int UNKNOWN = -1;

  /** A key that the operation has used. */
  static final class Slot {
    final byte[] key;
    /** What the entry weighs in the store; 0 if it is not there. */
    private int storedBytes = UNKNOWN;
    /** Null unless the operation has changed it. */
    private byte[] written;
    private Value value; // of what is written
    /** What was written before a downgrade has replaced it; else null. */
    byte[] beforeDowngrade;
    /** The object that the user's code has put, or has read and could change in place; else null. */
    Object given;
    /** As that was read; null if it was put. */
    byte[] read;

    private Slot(byte[] key) {
      this.key = key;
    }

    boolean isRemoved() {
      return written == EntryBytes.REMOVED;
    }

    /** Null unless the operation has changed it. */
    byte[] written() {
      return written;
    }

    private int moreEntries() {
      return written == null ? 0 : (isRemoved() ? 0 : 1) - (storedBytes > 0 ? 1 : 0);
    }
  }

  final String name;
  /** Null if the store has none that count. */
  final EntriesCounted stored;
  final boolean isCleared;
  /** Null unless the code is in Java. */
  EntryForm form;
  private Boolean hasTextKeys; // null until the first key
  private final NavigableMap<byte[], Slot> slots = new TreeMap<>(EntryBytes.ORDER);
  private final NavigableMap<byte[], Slot> changed = new TreeMap<>(EntryBytes.ORDER);
  private final List<Slot> unknown = new ArrayList<>(1); // changed before a look at the store; some may have had it
  private long moreEntries; // as if the store had none of those
  private long changedBytes;

  EntryDraft(String name, EntriesCounted stored, boolean isCleared) {
    this.name = name;
    this.stored = stored;
    this.isCleared = isCleared;
    hasTextKeys = stored == null ? null : stored.textKeys();
  }

  /** For the next call of a transaction. It has the changes, but none of the objects of the user's code. */
  EntryDraft copy() {
    EntryDraft copy = new EntryDraft(name, stored, isCleared);
    copy.form = form;
    copy.hasTextKeys = hasTextKeys;
    for (Slot slot : changed.values()) {
      Slot same = copy.slot(slot.key);
      same.storedBytes = slot.storedBytes;
      copy.write(same, slot.value, slot.written);
      same.beforeDowngrade = slot.beforeDowngrade;
    }
    return copy;
  }

  /** @throws Unavailable unless all keys are text, or none */
  void requireKeys(boolean areText, String actor) {
    if (hasTextKeys != null && hasTextKeys != areText) {
      throw otherKeys(actor, name, hasTextKeys);
    }
    hasTextKeys = areText;
  }

  public static Unavailable otherKeys(String actor, String name, boolean storedAreText) {
    return new Unavailable("the keys of the entries '" + name + "' of '" + actor + "' are " + (storedAreText
        ? "text, not whole numbers" : "whole numbers, not text") + "; declare them so, or clear them first");
  }

  /** Null if the key was not used. */
  Slot used(byte[] key) {
    return slots.get(key);
  }

  Slot slot(byte[] key) {
    return slots.computeIfAbsent(key, Slot::new);
  }

  Collection<Slot> slots() {
    return slots.values();
  }

  /** @param storedBytes as {@link EntryBytes#weigh} */
  void learn(Slot slot, int storedBytes) {
    moreEntries -= slot.moreEntries();
    slot.storedBytes = storedBytes;
    moreEntries += slot.moreEntries();
  }

  /** @param value null to remove the entry */
  void write(Slot slot, Value value, byte[] written) {
    moreEntries -= slot.moreEntries();
    changedBytes += weigh(slot.key, written) - weigh(slot.key, slot.written);
    slot.written = written;
    slot.value = value;
    slot.beforeDowngrade = null;
    moreEntries += slot.moreEntries();
    if (changed.put(slot.key, slot) == null && slot.storedBytes == UNKNOWN && stored != null) {
      unknown.add(slot);
    }
  }

  /** Of a change. @param written null for none */
  static int weigh(byte[] key, byte[] written) {
    return written == EntryBytes.REMOVED ? key.length : EntryBytes.weigh(key, written);
  }

  int changes() {
    return changed.size();
  }

  long changedBytes() {
    return changedBytes;
  }

  List<Slot> unknown() {
    unknown.removeIf(slot -> slot.storedBytes != UNKNOWN);
    return List.copyOf(unknown);
  }

  /** Too high by those of {@link #unknown} that the store has. */
  long size() {
    return (stored == null ? 0 : stored.size()) + moreEntries;
  }

  /** The changes that can matter to the page, as they are now. */
  List<Map.Entry<byte[], byte[]>> changesIn(Asked asked) {
    List<Map.Entry<byte[], byte[]>> found = new ArrayList<>();
    Iterator<Slot> all = asked.range().isEmpty() ? Collections.emptyIterator()
        : asked.range().of(changed, asked.descending()).values().iterator();
    for (int left = asked.most() + 1; left > 0 && all.hasNext();) {
      Slot slot = all.next();
      found.add(Map.entry(slot.key, slot.written));
      left -= slot.isRemoved() ? 0 : 1;
    }
    return found;
  }

  /** No slot may be {@link #unknown}. */
  void addFacts(List<ActorFact> facts, long version, LongSupplier newSpace) {
    List<Value> removed = new ArrayList<>();
    List<List<Value>> put = new ArrayList<>(changed.size());
    long bytes = stored == null ? 0 : stored.bytes();
    for (Slot slot : changed.values()) {
      bytes += EntryBytes.weigh(slot.key, slot.written) - Math.max(0, slot.storedBytes);
      if (!slot.isRemoved()) {
        put.add(List.of(EntryBytes.keyOf(slot.key), slot.value));
      } else if (slot.storedBytes > 0) {
        removed.add(EntryBytes.keyOf(slot.key));
      }
    }
    if (size() == 0 && (isCleared || stored != null)) {
      facts.add(new EntriesCounted(name, 0, false, version, 0, 0));
    } else if (!put.isEmpty() || !removed.isEmpty()) {
      long space = stored == null ? newSpace.getAsLong() : stored.space();
      facts.add(new EntriesCounted(name, space, hasTextKeys, version, size(), bytes));
      facts.add(new EntriesWritten(space, version, removed, put));
      if (stored != null && stored.version() != version && size() > put.size()) {
        facts.add(new EntriesMixed(name, true));
      }
    }
  }
}
