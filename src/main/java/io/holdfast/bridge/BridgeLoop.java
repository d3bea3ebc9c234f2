package io.holdfast.bridge;

import io.holdfast.object.loop.HandoffBatch;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * One event loop of a bridge. It receives the answers for its connections from any thread, and sends their output in
 * batches, once per turn of the loop.
 *
 * <p>Connections with answers from other threads form a linked list. Only the thread that finds the list empty wakes
 * the loop, so a burst of answers wakes it once.
 */
final class BridgeLoop {
  private final ContextInternal context;
  private final Runnable drain = this::drain;
  private final AtomicReference<ArrivingAnswers> answered = new AtomicReference<>();
  private final InboundFrame frame = new InboundFrame();

  // used on the loop only
  private Value encodedValue; // null when nothing was in this turn
  private byte[] encoded;
  private List<BridgeConnection> dirty = new ArrayList<>();
  private List<BridgeConnection> spare = new ArrayList<>();
  private long reads;
  private boolean collects;
  private boolean flushWaits;
  private boolean handsOver;

  BridgeLoop(ContextInternal context) {
    this.context = context;
  }

  ContextInternal context() {
    return context;
  }

  /** The frame that is being looked at. */
  InboundFrame frame() {
    return frame;
  }

  boolean isCurrent() {
    return context.nettyEventLoop().inEventLoop();
  }

  /** Runs the task on the loop, soon. Callable from any thread. */
  void run(Runnable task) {
    context.nettyEventLoop().execute(task);
  }

  /** Runs the task on the loop after it has polled all its connections for input. {@link #run} may be earlier. */
  void runAfterInput(Runnable task) {
    context.nettyEventLoop().schedule(task, 1, TimeUnit.MILLISECONDS);
  }

  /** Delivers these answers soon. Callable from any thread. */
  void collect(ArrivingAnswers answers) {
    ArrivingAnswers before;
    do {
      before = answered.get();
      answers.next = before;
    } while (!answered.compareAndSet(before, answers));
    if (before == null) {
      HandoffBatch.to(context.nettyEventLoop(), drain);
    }
  }

  private void drain() {
    ArrivingAnswers latest = answered.getAndSet(null);
    ArrivingAnswers oldest = null;
    while (latest != null) { // turn the chain around: first answered, first sent
      ArrivingAnswers before = latest.next;
      latest.next = oldest;
      oldest = latest;
      latest = before;
    }
    boolean outer = begin();
    while (oldest != null) {
      ArrivingAnswers next = oldest.next;
      oldest.next = null;
      oldest.deliver();
      oldest = next;
    }
    end(outer, false);
  }

  /** The number of this read, among those of all connections. */
  long countRead() {
    return ++reads;
  }

  /** Collects output, and calls for other loops, until {@link #end}. @return the argument for that */
  boolean begin() {
    boolean outer = !collects;
    if (outer) {
      collects = true;
      handsOver = HandoffBatch.begin();
    }
    return outer;
  }

  /** @param moreFollows whether other loops may answer in a moment: then one write can take their answers, too */
  void end(boolean outer, boolean moreFollows) {
    if (outer) {
      HandoffBatch.end(handsOver); // first: the others work while this loop sends
      collects = false;
      if (!moreFollows) {
        flush();
      } else if (!dirty.isEmpty()) {
        flushSoon();
      }
    }
  }

  /** The connection has output; it is sent at the end of this turn of the loop. */
  void dirty(BridgeConnection connection) {
    dirty.add(connection);
    if (!collects) {
      flushSoon();
    }
  }

  private void flushSoon() {
    if (!flushWaits) {
      flushWaits = true;
      run(this::flush);
    }
  }

  /** The JSON of a value. It is kept until the end of the turn, because many watchers get the same facts. */
  byte[] encoded(Value value) {
    if (value != encodedValue) {
      encoded = ValueJson.toBytes(value);
      encodedValue = value;
    }
    return encoded;
  }

  private void flush() {
    flushWaits = false;
    encodedValue = null;
    encoded = null;
    List<BridgeConnection> now = dirty;
    dirty = spare;
    spare = now;
    for (BridgeConnection connection : now) {
      connection.flush();
    }
    now.clear();
  }
}
