package io.holdfast.journal.single;

import io.holdfast.journal.files.SegmentWriter;
import io.holdfast.journal.write.RecordQueue;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.protocol.TermIndex;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread that writes the log and waits for the disk. It writes one batch at a time. An event loop submits the
 * first batch and wakes the thread. The next batch usually comes from the thread itself, when it reports that the
 * previous one is stored.
 */
@ApiStatus.Internal
public final class LogWriter implements RecordQueue.Submission {
  private static final Logger log = LoggerFactory.getLogger(LogWriter.class);

  /** Receives the results, on this thread. */
  public interface WriteListener {
    /** The batch is on the disk, as this entry. */
    void written(RecordQueue.Batch batch, TermIndex at);

    /** Writing failed. Nobody knows whether the last batch is on the disk, and no other will be written. */
    void failed(Throwable why);
  }

  private final SegmentWriter segments;
  private final long term;
  private final WriteListener listener;
  private final Thread thread;
  private volatile RecordQueue.Batch next;
  private volatile boolean closed;

  /**
   * Starts the thread.
   *
   * @param term the term of the owner that writes
   */
  public LogWriter(SegmentWriter segments, long term, WriteListener listener) {
    this.segments = segments;
    this.term = term;
    this.listener = listener;
    thread = new Thread(this::run, "holdfast-log");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void submit(RecordQueue.Batch batch) {
    next = batch;
    if (Thread.currentThread() != thread) {
      LockSupport.unpark(thread);
    }
  }

  /** See {@link SegmentWriter#endSegmentSoon}. */
  public void endSegmentSoon() {
    segments.endSegmentSoon();
  }

  private void run() {
    try (SegmentWriter closing = segments) {
      while (!closed || next != null) {
        RecordQueue.Batch batch = next;
        if (batch == null) {
          LockSupport.park(this);
        } else {
          next = null;
          listener.written(batch, TermIndex.valueOf(term, closing.append(term, batch.entry())));
        }
      }
    } catch (IOException | RuntimeException | Error e) { // also an Error, otherwise callers would wait for ever
      closed = true;
      log.debug("{} ends", thread.getName(), e);
      listener.failed(e);
    }
  }

  /** Writes what was submitted, then closes the log. Blocks for at most this time. @return whether the log is closed */
  public boolean close(long mostMillis) throws InterruptedException {
    closed = true;
    LockSupport.unpark(thread);
    thread.join(mostMillis);
    return !thread.isAlive();
  }
}
