package io.holdfast.model.fields;

import java.util.Arrays;

/**
 * How far one pass is with each object, by identity. An {@code IdentityHashMap} would do, but a large one is outside
 * the young generation, where each reference that is stored at a random place costs a write barrier. Here the hash
 * table holds only numbers, and the objects are appended to a list.
 */
final class MetObjects {
  enum Progress {
    /** It was not met, or is not a part of the state. */
    NONE,
    /** It will be written in another place. */
    RESERVED,
    /** It is being written, and a reader can make it only after its parts. */
    UNFINISHED,
    WRITTEN
  }

  private static final Progress[] ALL = Progress.values();

  private int[] table; // places in the two lists, plus one; at most half full
  private Object[] objects;
  private byte[] progress;
  private int size;

  MetObjects(int expected) {
    objects = new Object[Integer.highestOneBit(Math.max(1, expected)) * 2];
    progress = new byte[objects.length];
    table = new int[2 * objects.length];
  }

  int size() {
    return size;
  }

  Progress get(Object object) {
    int place = table[slotOf(object)];
    return place == 0 ? Progress.NONE : ALL[progress[place - 1]];
  }

  /** Returns the progress that it had before. */
  Progress put(Object object, Progress now) {
    if (size == objects.length) {
      grow();
    }
    int slot = slotOf(object);
    if (table[slot] == 0) {
      objects[size] = object;
      table[slot] = ++size;
    }
    int place = table[slot] - 1;
    Progress before = ALL[progress[place]];
    progress[place] = (byte) now.ordinal();
    return before;
  }

  private int slotOf(Object object) {
    int mask = table.length - 1;
    int slot = System.identityHashCode(object) & mask;
    while (table[slot] != 0 && objects[table[slot] - 1] != object) {
      slot = (slot + 1) & mask;
    }
    return slot;
  }

  private void grow() {
    objects = Arrays.copyOf(objects, 2 * size);
    progress = Arrays.copyOf(progress, objects.length);
    table = new int[2 * objects.length];
    for (int place = 0; place < size; place++) {
      table[slotOf(objects[place])] = place + 1;
    }
  }
}
