package io.holdfast.kit;

import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordCodec;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.RecordQueue;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/** A journal with a real queue of records, whose entries a test can hold back and store one by one. */
public final class SteppedJournal extends FakeJournal {
  public static final long MOST_WAITING_BYTES = 8 << 20;

  private final AtomicLong free = new AtomicLong(Long.MAX_VALUE);
  private final DiskRoom room = new DiskRoom(free::get, () -> 0, 1 << 20);
  private final RecordQueue queue = new RecordQueue(Runnable::run, Runnable::run, this::submit, room, 1,
      new LogHead(protocol(), 0), MOST_WAITING_BYTES);
  private final AtomicReference<RecordQueue.Batch> onItsWay = new AtomicReference<>();
  private final List<String> writers = new CopyOnWriteArrayList<>();
  private final AtomicLong unkeptBytes = new AtomicLong();
  private final AtomicLong peakBytes = new AtomicLong();
  private volatile boolean holds;

  private void submit(RecordQueue.Batch batch) {
    onItsWay.set(batch);
    if (!holds) {
      keepEntry();
    }
  }

  public void hold() {
    holds = true;
  }

  /** Returns false if no entry is on its way. */
  public boolean keepEntry() {
    RecordQueue.Batch batch = onItsWay.getAndSet(null);
    if (batch != null) {
      batch.kept();
    }
    return batch != null;
  }

  /** Stores what is held, and from now on everything at once. */
  public void keepAll() {
    holds = false;
    keepEntry();
  }

  public void setFreeBytes(long bytes) {
    free.set(bytes);
    room.look();
    queue.goOn();
  }

  public void fail(String why) {
    queue.fail(why);
  }

  /** The object of each turn that was appended, in order. */
  public List<String> writers() {
    return writers;
  }

  public long unkeptBytes() {
    return unkeptBytes.get();
  }

  /** The most that was ever appended and not acknowledged. */
  public long peakBytes() {
    return peakBytes.get();
  }

  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    byte[] bytes = RecordCodec.encode(record);
    peakBytes.accumulateAndGet(unkeptBytes.addAndGet(bytes.length), Math::max);
    Future<Void> kept = queue.append(bytes, context).onComplete(over -> unkeptBytes.addAndGet(-bytes.length));
    if (record instanceof TurnRecord turn) {
      writers.add(turn.object());
    }
    return kept;
  }

  @Override
  public String refusal() {
    return refusal(false);
  }

  @Override
  public String refusal(boolean less) {
    return queue.refusal(less);
  }

  @Override
  public Future<Void> start(Replica replica) {
    replica.own();
    return Future.succeededFuture();
  }
}
