package io.holdfast.journal.format;

import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * Reads the entries of one log, and decodes only the records that somebody wants. The turns of a batch come one by one,
 * and all have the time of the latest, so that no time divides a transaction.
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
  private List<StoredRecord.Turn> batch = List.of();
  private int firstOfBatch;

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

  /** All turns of the batch that the record being taken belongs to; empty if it stands alone. */
  protected final List<StoredRecord.Turn> batch() {
    return batch;
  }

  /** The {@link #ordinal} of the first of those. */
  protected final int firstOfBatch() {
    return firstOfBatch;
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
    int kind = in.octet();
    if (kind == RecordCodec.BATCH) {
      siftBatch(RecordCodec.facts(in));
      return;
    }
    ordinal++;
    boolean isWanted = switch (kind) {
      case RecordCodec.MADE, RecordCodec.KEPT -> wantsObject(in.number(), in.text());
      case RecordCodec.KEPT_FACTS -> wantsKeptFacts(in.number());
      case RecordCodec.TURN -> wantsChange(in.number(), timeOfTurn(in));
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

  /** Begins behind its incarnation. */
  private static long timeOfTurn(RecordInput in) {
    RecordCodec.skipToStamp(in);
    return in.hasMore() ? in.number() : UNSTAMPED;
  }

  private void siftBatch(List<byte[]> turns) {
    record Head(long incarnation, long timeMs) {
    }

    List<Head> heads = turns.stream().map(turn -> new RecordInput(turn, 1, turn.length))
        .map(in -> new Head(in.number(), timeOfTurn(in))).toList();
    long timeMs = heads.stream().mapToLong(Head::timeMs).max().orElse(UNSTAMPED);
    firstOfBatch = ordinal + 1;
    for (int i = 0; i < heads.size(); i++) {
      ordinal++;
      if (wantsChange(heads.get(i).incarnation, timeMs)) {
        batch = batch.isEmpty() ? turns.stream().map(turn -> decodedAt(timeMs, turn)).toList() : batch;
        take(batch.get(i), turns.get(i).length);
      }
    }
    batch = List.of();
  }

  private static StoredRecord.Turn decodedAt(long timeMs, byte[] bytes) {
    StoredRecord.Turn turn = (StoredRecord.Turn) RecordCodec.decode(bytes, 0, bytes.length);
    return turn.stamp() == null ? turn : new StoredRecord.Turn(turn.incarnation(), turn.firstNumber(), turn.facts(),
        turn.sessions(), turn.answers(), new TurnStamp(timeMs, turn.stamp().operation(), turn.stamp().author()));
  }
}
