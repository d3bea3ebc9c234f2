package io.holdfast.journal.format;

import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the entries of one log, and decodes only the records that somebody wants. Turns within a batch are left out,
 * because actors take no part in batches.
 */
@ApiStatus.Internal
public abstract class RecordSieve implements PastEntries.Reader {
  /** In place of the time of a record without a stamp. */
  protected static final long UNSTAMPED = -1;

  private final Entry.EncodedRecords sift = this::sift;
  private Entry.Joiner joiner = new Entry.Joiner();
  private long index;
  private int ordinal;
  private int protocol;

  /** Returns whether the record that creates this object, or that begins it in a snapshot, is wanted. */
  protected boolean wantsObject(long incarnation, String name) {
    return false;
  }

  /** Returns whether more facts that a snapshot has of this object are wanted. */
  protected boolean wantsKeptFacts(long incarnation) {
    return false;
  }

  /** Returns whether this turn or drop is wanted. */
  protected boolean wantsChange(long incarnation, long timeMs) {
    return false;
  }

  /** Takes a wanted record, a layout, or the time of a snapshot. */
  protected abstract void take(StoredRecord record, int bytes);

  /** Returns false to end the reading after the present entry. */
  protected boolean wantsMore() {
    return true;
  }

  /** The index of the present entry. */
  protected final long index() {
    return index;
  }

  /** The place of the present record in its entry. */
  protected final int ordinal() {
    return ordinal;
  }

  /** Whether the present entry is of a protocol that has stamps. */
  protected final boolean hasStamps() {
    return protocol >= TurnStamp.PROTOCOL;
  }

  @Override
  public void snapshot(long at) {
    joiner = new Entry.Joiner();
  }

  @Override
  public final boolean entry(long at, boolean inSnapshot, byte[] bytes) {
    index = at;
    ordinal = 0;
    protocol = bytes.length == 0 ? 0 : bytes[0];
    joiner.split(bytes, sift);
    return wantsMore();
  }

  private void sift(byte[] bytes, int from, int end) {
    RecordInput in = new RecordInput(bytes, from, end);
    ordinal++;
    boolean isWanted = switch (in.octet()) {
      case RecordCodec.MADE, RecordCodec.KEPT -> wantsObject(in.number(), in.text());
      case RecordCodec.KEPT_FACTS -> wantsKeptFacts(in.number());
      case RecordCodec.TURN -> {
        long incarnation = in.number();
        RecordCodec.skipToStamp(in);
        yield wantsChange(incarnation, in.hasMore() ? in.number() : UNSTAMPED);
      }
      case RecordCodec.DROPPED -> {
        JournalRecord.Dropped drop = (JournalRecord.Dropped) RecordCodec.decode(bytes, from, end);
        yield wantsChange(drop.incarnation(), drop.stamp() == null ? UNSTAMPED : drop.stamp().timeMs());
      }
      case RecordCodec.LAYOUT, RecordCodec.KEPT_UNTIL -> true;
      default -> false;
    };
    if (isWanted) {
      take(RecordCodec.decode(bytes, from, end), end - from);
    }
  }
}
