package io.holdfast.journal.write;

import io.holdfast.journal.ReplyContext;
import org.jetbrains.annotations.ApiStatus;

/**
 * What one object has in the log that is not stored yet. The object appends its records with this as their context, and
 * asks {@link #mayWrite} before each call. Use it on the object's context.
 */
@ApiStatus.Internal
public final class LogShare implements ReplyContext {
  private final ReplyContext context;
  final Runnable wake;
  private LargeWriters writers; // null before the first record
  private long unkept;
  private int expected; // the size of the largest recent record
  long number; // this and the next two: guarded by the writers
  long reserved;
  boolean isWoken;
  private boolean isInLine;
  private boolean hasTurn;

  /** @param wake queues a task on the object's context, which calls {@link #takeTurn}. Runs on any thread */
  public LogShare(ReplyContext context, Runnable wake) {
    this.context = context;
    this.wake = wake;
  }

  @Override
  public void execute(Runnable answer) {
    context.execute(answer);
  }

  @Override
  public void soon(Runnable task) {
    context.soon(task);
  }

  private boolean isExceeded() {
    return writers != null && Math.max(unkept, expected) > writers.share;
  }

  /** If not, the object has to {@link #await} its turn. */
  public boolean mayWrite() {
    return !isExceeded() || writers.admits(this, hasTurn);
  }

  /** A call begins. After some calls that write little, the object no longer counts as a large writer. */
  public void callBegins() {
    expected -= expected >> 2;
  }

  /** Joins the line. The object is woken when its turn may have come. */
  public void await() {
    hasTurn = false;
    isInLine = true;
    writers.add(this);
  }

  /** Returns false if the object has to wait on. Otherwise it has room for a record until {@link #leave}. */
  public boolean takeTurn() {
    if (!isInLine || !writers.takeTurn(this, isExceeded(), expected)) {
      return false;
    }
    isInLine = false;
    hasTurn = true;
    return true;
  }

  /** Ends its turn, or its wait. */
  public void leave() {
    if (isInLine || hasTurn) {
      isInLine = false;
      hasTurn = false;
      writers.remove(this);
    }
  }

  /** Returns whether the record exceeds the share. */
  boolean appended(LargeWriters ofLog, int bytes) {
    writers = ofLog;
    unkept += bytes;
    expected = Math.max(expected, bytes);
    boolean exceeds = unkept > writers.share;
    writers.appended(this, exceeds ? bytes : 0);
    return exceeds;
  }

  void kept(int bytes) {
    boolean waited = isInLine && isExceeded();
    unkept -= bytes;
    if (waited && !isExceeded()) {
      wake.run();
    }
  }
}
