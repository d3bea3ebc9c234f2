package io.holdfast.journal.write;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalLoad;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.Entry;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.format.RecordOutput;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of records that wait for the disk. Records are written in entries of at most {@link Entry#MOST_BYTES},
 * one entry at a time. Everything that arrives during a write goes into the next entry (group commit). An entry never
 * waits for more records: in all our attempts that made calls slower, or no faster.
 *
 * <p>The first thread that appends a record builds an entry and submits it. The writer thread that completes one entry
 * builds the next; there is no hand-over to another thread. Thread-safe.
 */
@ApiStatus.Internal
public final class RecordQueue {
  private static final Logger log = LoggerFactory.getLogger(RecordQueue.class);
  private static final byte[] NOTHING = {};
  /** Leaves room for headers. In a small heap, G1 would give two regions of 1 MiB to each entry that Ratis caches. */
  private static final int FULL_BYTES = Entry.MOST_BYTES - (4 << 10);

  /**
   * Passes an entry to the log. It ends with {@link Batch#kept} or {@link RecordQueue#fail}. Never blocks.
   */
  public interface Submission {
    void submit(Batch batch);
  }

  /** What a record does while the disk has no room. */
  private enum WhenFull { WAITS, OVERTAKES, GIVES_UP }

  /** A waiting record, or a part of one, and the task that answers its caller. */
  private static final class Pending implements Runnable {
    private final byte[] record;
    private final Promise<Void> kept = Promise.promise();
    private final ReplyContext context;
    private final WhenFull whenFull;
    private int ofShare; // the size of the whole record, if its context is a share
    private boolean exceedsShare;
    private HoldfastException failure; // null unless storing it failed; set before the task runs

    private Pending(byte[] record, ReplyContext context, WhenFull whenFull) {
      this.record = record;
      this.context = context;
      this.whenFull = whenFull;
    }

    @Override
    public void run() {
      if (context instanceof LogShare share) {
        share.kept(ofShare);
      }
      if (failure == null) {
        kept.complete();
      } else {
        kept.fail(failure);
      }
    }
  }

  /** The records of one entry. */
  public final class Batch {
    private final List<Pending> records;
    private final int bytes; // of the records
    private final long beganNs = System.nanoTime();
    private long excess; // of the records that exceed their shares
    private byte[] entry; // built outside the lock, before it is submitted

    private Batch(List<Pending> records, int bytes) {
      this.records = records;
      this.bytes = bytes;
    }

    private void build() {
      int length = 0;
      for (Pending one : records) {
        length += Entry.withLength(one.record);
        excess += one.exceedsShare ? one.ofShare : 0;
      }
      RecordOutput out = Entry.begin(length, term, head);
      records.forEach(one -> Entry.record(out, one.record));
      entry = Entry.end(out);
    }

    public byte[] entry() {
      return entry;
    }

    public int records() {
      return records.size();
    }

    /** Whether the next entry must begin with another part of a record. */
    public boolean endsAmidRecord() {
      return Entry.isContinued(records.get(records.size() - 1).record);
    }

    /** The entry is stored, and a callback that fails cannot change that. */
    public void kept() {
      Promise<Void> awaited;
      synchronized (RecordQueue.this) {
        if (onItsWay != this) {
          return; // the log has failed, and the callers know it
        }
        onItsWay = null;
        awaited = quiet;
        quiet = null;
        writes++;
        writeNanos += System.nanoTime() - beganNs;
      }
      try {
        answer(records, null);
        largeWriters.kept(excess);
        if (awaited != null) {
          awaited.complete();
        }
      } catch (RuntimeException | Error bug) {
        log.error("could not tell the callers that an entry is stored", bug);
      }
      drain();
    }
  }

  private final Executor patient;
  private final Executor burst;
  private final Submission submission;
  private final DiskRoom room;
  private final long term;
  private final LogHead head;
  private final long mostWaitingBytes;
  private final LargeWriters largeWriters;

  // guarded by this
  private final Deque<Pending> waiting = new ArrayDeque<>();
  private volatile Batch onItsWay; // written under the lock; null if no entry is being written
  private boolean draining; // a thread is building an entry
  /** The threads that will build an entry after their current work. Others do not wait for them. */
  private final List<Thread> asking = new ArrayList<>(4);
  private volatile boolean noRoom; // written under the lock
  private boolean amidRecord; // the next entry must begin with another part of a record
  private int holds; // no entry is begun while there is one
  private Promise<Void> quiet; // null unless a hold waits for the entry that is on its way
  private long writes;
  private long writeNanos;

  private volatile long waitingBytes;
  private volatile String failed; // why nothing is stored any more

  /**
   * @param patient runs tasks that may wait for a disk
   * @param burst runs tasks that answer many records, so that each event loop is woken only once
   * @param room the free space of the disk
   * @param term the term of this owner
   * @param head what each entry says
   */
  public RecordQueue(Executor patient, Executor burst, Submission submission, DiskRoom room, long term,
      LogHead head, long mostWaitingBytes) {
    this.patient = patient;
    this.burst = burst;
    this.submission = submission;
    this.room = room;
    this.term = term;
    this.head = head;
    this.mostWaitingBytes = mostWaitingBytes;
    largeWriters = new LargeWriters(mostWaitingBytes, () -> !isOpen() || isStuck());
  }

  /** @param context a {@link LogShare} if the record counts for one */
  public Future<Void> append(byte[] record, ReplyContext context) {
    return append(record, context, WhenFull.WAITS);
  }

  private Future<Void> append(byte[] record, ReplyContext context, WhenFull whenFull) {
    List<byte[]> parts = List.of();
    byte[] last = record;
    if (record.length > FULL_BYTES) {
      parts = Entry.parts(record, FULL_BYTES);
      last = parts.remove(parts.size() - 1);
    }
    Pending pending = new Pending(last, context, whenFull);
    boolean ask;
    synchronized (this) {
      if (failed != null) {
        return Future.failedFuture(new Unavailable(failed));
      }
      for (byte[] part : parts) {
        add(new Pending(part, Runnable::run, WhenFull.WAITS));
      }
      add(pending);
      if (context instanceof LogShare share) {
        pending.ofShare = record.length;
        pending.exceedsShare = share.appended(largeWriters, record.length);
      }
      ask = !draining && onItsWay == null && (!noRoom || whenFull != WhenFull.WAITS)
          && !asking.contains(Thread.currentThread());
      if (ask) {
        asking.add(Thread.currentThread());
      }
    }
    if (ask) {
      context.soon(this::drain);
    }
    return pending.kept.future();
  }

  private void add(Pending pending) {
    waiting.add(pending);
    waitingBytes += pending.record.length;
  }

  /** Whether an entry is being written. */
  public boolean isWriting() {
    return onItsWay != null;
  }

  public synchronized JournalLoad load() {
    return new JournalLoad(writes, writeNanos, waitingBytes, room.bytes());
  }

  /** Whether records are accepted. */
  public boolean isOpen() {
    return failed == null;
  }

  /** Whether what is appended now waits until the disk has room. */
  public boolean isStuck() {
    return !room.forEntries();
  }

  /** Why calls that write must be refused now; null if they may run. @param less see {@link Journal#refusal} */
  public String refusal(boolean less) {
    String why = failed;
    if (why == null && !(less ? room.forLess() : room.forCalls())) {
      why = room.refusal(less);
    } else if (why == null && waitingBytes > mostWaitingBytes) {
      why = "the disk cannot keep up: " + waitingBytes + " bytes wait to be written, the limit is " + mostWaitingBytes
          + "; try again in a moment";
    }
    return why;
  }

  private void drain() {
    synchronized (this) {
      asking.remove(Thread.currentThread());
      if (draining || waiting.isEmpty() || onItsWay != null) {
        return;
      }
      draining = true;
    }
    if (room.isKnown()) {
      submitNext(false);
    } else {
      try {
        patient.execute(() -> submitNext(true));
      } catch (RuntimeException | Error e) {
        stopped(e);
      }
    }
  }

  /** Waits for everything that has been appended, but not for records that find no room: that may take for ever. */
  public Future<Void> barrier() {
    return append(NOTHING, Runnable::run, WhenFull.GIVES_UP);
  }

  /** As {@link #barrier}, but also for those. */
  public Future<Void> allStored() {
    return append(NOTHING, Runnable::run, WhenFull.WAITS);
  }

  /** Waits for an entry, but not for records that find no room on the disk: an empty one nearly always does. */
  Future<Void> confirm() {
    return append(NOTHING, Runnable::run, WhenFull.OVERTAKES);
  }

  /**
   * Begins no entry until {@link #release}. Records are accepted meanwhile, and wait.
   *
   * @return completes when no entry is on its way; fails if the log does
   */
  synchronized Future<Void> hold() {
    holds++;
    if (failed != null) {
      return Future.failedFuture(new Unavailable(failed));
    } else if (onItsWay != null && quiet == null) {
      quiet = Promise.promise();
    }
    return quiet == null ? Future.succeededFuture() : quiet.future();
  }

  /** Ends one {@link #hold}. */
  void release() {
    synchronized (this) {
      holds--;
    }
    drain();
  }

  /** Continues when the disk has room again. Called regularly. */
  public void goOn() {
    if (noRoom && room.forEntries()) {
      drain();
    }
  }

  /** @param look whether to measure the free space first; this may wait for the disk */
  private void submitNext(boolean look) {
    try {
      if (look) {
        room.look();
      }
      Batch batch = nextToGo();
      if (batch != null) {
        batch.build(); // event loops can append meanwhile without waiting
        submission.submit(batch);
      }
    } catch (RuntimeException | Error e) {
      stopped(e);
    }
  }

  /** There is no memory for an entry, so the log fails. Otherwise its callers would wait for ever. */
  private void stopped(Throwable why) {
    log.error("could not build an entry of the journal", why);
    fail("could not build an entry of the journal (" + why + "); restart the host, with a larger heap (-Xmx) if "
        + "it ran out of memory. Acknowledged changes are safe");
  }

  /** Returns the next entry; null if there is nothing to write now. */
  private Batch nextToGo() {
    boolean full = !room.forEntries();
    List<Pending> barriers;
    Batch next;
    synchronized (this) {
      draining = false;
      barriers = full ? take(WhenFull.GIVES_UP) : List.of();
      next = failed != null || holds > 0 || waiting.isEmpty() ? null : full ? overtaking() : next();
      noRoom = full && !waiting.isEmpty();
      if (next != null) {
        onItsWay = next;
        amidRecord = next.endsAmidRecord();
        room.taken(next.bytes);
      }
    }
    answer(barriers, null);
    largeWriters.wakeIfStopped();
    return next;
  }

  private Batch overtaking() {
    List<Pending> empty = amidRecord ? List.of() : take(WhenFull.OVERTAKES);
    return empty.isEmpty() ? null : new Batch(empty, 0);
  }

  private List<Pending> take(WhenFull kind) {
    List<Pending> taken = waiting.stream().filter(each -> each.whenFull == kind).toList();
    waiting.removeIf(each -> each.whenFull == kind);
    return taken;
  }

  private Batch next() {
    List<Pending> records = new ArrayList<>(Math.min(waiting.size(), 1024));
    int bytes = 0;
    do {
      Pending taken = waiting.poll();
      bytes += taken.record.length;
      records.add(taken);
    } while (!waiting.isEmpty() && bytes + waiting.peek().record.length + 8 * records.size() <= FULL_BYTES);
    waitingBytes -= bytes;
    return new Batch(records, bytes);
  }

  /**
   * Stops the log for good.
   *
   * @param why the reason, with what to do
   * @return false if the log had stopped already
   */
  public boolean fail(String why) {
    List<Pending> perhaps = new ArrayList<>();
    List<Pending> never = new ArrayList<>();
    Promise<Void> awaited;
    synchronized (this) {
      if (failed != null) {
        return false;
      }
      failed = why;
      if (onItsWay != null) {
        perhaps.addAll(onItsWay.records);
        onItsWay = null;
      }
      never.addAll(waiting);
      waiting.clear();
      waitingBytes = 0;
      awaited = quiet;
      quiet = null;
    }
    if (awaited != null) {
      awaited.fail(new Unavailable(why));
    }
    answer(perhaps, new Unknown("the call may have run: " + why));
    answer(never, new Unavailable("the call did not run: " + why));
    largeWriters.wakeIfStopped();
    return true;
  }

  private void answer(List<Pending> records, HoldfastException failure) {
    if (records.isEmpty()) {
      return;
    }
    burst.execute(() -> {
      for (Pending one : records) {
        try {
          one.failure = failure;
          one.context.execute(one);
        } catch (RuntimeException | Error e) { // a task failed; the others must still run
          log.error("could not deliver an answer", e);
        }
      }
    });
  }
}
