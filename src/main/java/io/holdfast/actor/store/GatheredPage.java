package io.holdfast.actor.store;

import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.actor.store.SpaceChanges.FewChanges;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The {@link GatheredChanges} of neighbouring spaces, in one array that changes in place. So a change leaves the
 * garbage collector nothing to copy or to trace. The spaces are in order. Each has its incarnation, its number and the
 * length of its {@link FewChanges}, and then those.
 */
final class GatheredPage {
  /** Room for several full spaces, so that a full page can always be split. */
  private static final int MOST_BYTES = 8 << 10;
  private static final int NUMBER_AT = Long.BYTES;
  private static final int LENGTH_AT = NUMBER_AT + Long.BYTES;
  private static final int HEAD_BYTES = LENGTH_AT + Character.BYTES;
  private static final int AROUND_PAGE = 180;

  private final AtomicInteger readers = new AtomicInteger();
  private ByteBuffer bytes;
  private int length;

  GatheredPage() {
    this(new byte[0], 0);
  }

  private GatheredPage(byte[] bytes, int length) {
    this.bytes = ByteBuffer.wrap(bytes);
    this.length = length;
  }

  long heapBytes() {
    return AROUND_PAGE + bytes.capacity();
  }

  boolean isEmpty() {
    return length == 0;
  }

  /** Whether it takes so many bytes of changes, even of a new space. */
  boolean hasRoomFor(int more) {
    return length + HEAD_BYTES + more <= MOST_BYTES;
  }

  // ---------------------------------------------------------------- reading

  /** Lets another thread read the page until it calls {@link #release}. Changes go to a {@link #copy} meanwhile. */
  void share() {
    readers.incrementAndGet();
  }

  void release() {
    readers.decrementAndGet();
  }

  boolean isShared() {
    return readers.get() > 0;
  }

  GatheredPage copy() {
    return new GatheredPage(bytes.array().clone(), length);
  }

  /** The result is valid until the page changes. */
  FewChanges of(Space space) {
    int at = ceiling(space);
    return has(at, space) ? changesAt(at) : FewChanges.NONE;
  }

  /** The same for all spaces, in their order. */
  List<Map.Entry<Space, FewChanges>> all() {
    List<Map.Entry<Space, FewChanges>> all = new ArrayList<>();
    for (int at = 0; at < length; at = after(at)) {
      all.add(Map.entry(spaceAt(at), changesAt(at)));
    }
    return all;
  }

  Space first() {
    return spaceAt(0);
  }

  private Space spaceAt(int at) {
    return new Space(bytes.getLong(at), bytes.getLong(at + NUMBER_AT));
  }

  private FewChanges changesAt(int at) {
    return new FewChanges(bytes.array(), at + HEAD_BYTES, after(at));
  }

  private int after(int at) {
    return at + HEAD_BYTES + bytes.getChar(at + LENGTH_AT);
  }

  /** Returns the position of the first space that is not below this one. */
  private int ceiling(Space space) {
    int at = 0;
    while (at < length && space.compareTo(bytes.getLong(at), bytes.getLong(at + NUMBER_AT)) > 0) {
      at = after(at);
    }
    return at;
  }

  private boolean has(int at, Space space) {
    return at < length && space.compareTo(bytes.getLong(at), bytes.getLong(at + NUMBER_AT)) == 0;
  }

  // ---------------------------------------------------------------- changes

  /** The page must have room for it. */
  void set(Space space, byte[] key, byte[] stored) {
    int head = ceiling(space);
    if (!has(head, space)) {
      replace(head, 0, HEAD_BYTES).putLong(space.incarnation()).putLong(space.number()).putChar((char) 0);
    }
    FewChanges before = changesAt(head);
    int at = before.ceiling(key);
    int removed = before.bytesAt(at, key);
    int added = FewChanges.bytesOf(key, stored);
    replace(at, removed, added).putChar((char) key.length).put(key).putChar((char) stored.length).put(stored)
        .putChar(head + LENGTH_AT, (char) (before.bytes() - removed + added));
  }

  /** The page must have the space. */
  void remove(Space space) {
    int at = ceiling(space);
    replace(at, after(at) - at, 0);
  }

  /** Moves about the upper half of a full page to a new one. */
  GatheredPage split() {
    int at = 0;
    while (after(at) <= length / 2) {
      at = after(at);
    }
    GatheredPage upper = new GatheredPage(Arrays.copyOfRange(bytes.array(), at, at + MOST_BYTES), length - at);
    length = at;
    return upper;
  }

  /** Moves what follows the removed bytes, and returns the buffer at the place for the added ones. */
  private ByteBuffer replace(int at, int removed, int added) {
    int needed = length - removed + added;
    if (needed > bytes.capacity()) {
      bytes = ByteBuffer.wrap(Arrays.copyOf(bytes.array(), Math.min(MOST_BYTES, 2 * needed)));
    }
    System.arraycopy(bytes.array(), at + removed, bytes.array(), at + added, length - at - removed);
    length = needed;
    return bytes.position(at);
  }
}
