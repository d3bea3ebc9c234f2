package io.holdfast.host.link;

import io.vertx.core.buffer.Buffer;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * The frames that wait to be sent to one node. They leave together in one message. There is one sender per
 * node, so frames arrive in order.
 */
@ApiStatus.Internal
public final class Outbox {
  /** The longest frame, in bytes; the other side refuses longer ones. */
  public static final int LONGEST_FRAME = 16 << 20;
  private static final int BATCH_BYTES = 1 << 18;

  private final Scheduler thread;
  private final Consumer<Buffer> sender;
  private final ConcurrentLinkedQueue<Buffer> frames = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();

  /** @param sender receives the messages, on that thread */
  Outbox(Scheduler thread, Consumer<Buffer> sender) {
    this.thread = thread;
    this.sender = sender;
  }

  /** Callable from any thread. */
  void add(Buffer frame) {
    frames.add(frame);
    if (size.getAndIncrement() == 0) {
      thread.run(this::drain);
    }
  }

  private void drain() {
    Buffer message = Buffer.buffer();
    int count = 0;
    while (message.length() < BATCH_BYTES && !frames.isEmpty()) {
      message.appendBuffer(frames.poll());
      count++;
    }
    sender.accept(message);
    if (size.addAndGet(-count) > 0) {
      thread.run(this::drain);
    }
  }
}
