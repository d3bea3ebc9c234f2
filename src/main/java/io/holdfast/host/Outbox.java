package io.holdfast.host;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.MessageProducer;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/**
 * The frames that wait to be sent to one node. They leave together in one event-bus message. There is one sender per
 * node, so frames arrive in order.
 */
final class Outbox {
  /** The longest frame, in bytes; the other side refuses longer ones. */
  static final int LONGEST_FRAME = 16 << 20;
  static final String FROM_HEADER = "from";
  private static final int BATCH_BYTES = 1 << 18;

  private final ContextInternal context;
  private final MessageProducer<Buffer> producer;
  private final BiConsumer<Buffer, Throwable> notSent;
  private final ConcurrentLinkedQueue<Buffer> frames = new ConcurrentLinkedQueue<>();
  private final AtomicInteger size = new AtomicInteger();

  /** @param notSent receives, on the context, the frames that did not leave this node */
  Outbox(ContextInternal context, String address, String from, BiConsumer<Buffer, Throwable> notSent) {
    this.context = context;
    this.notSent = notSent;
    Vertx vertx = context.owner(); // VertxInternal.eventBus has another signature in Vert.x 5.0
    producer = vertx.eventBus().sender(address, new DeliveryOptions().addHeader(FROM_HEADER, from));
  }

  /** Callable from any thread. */
  void add(Buffer frame) {
    frames.add(frame);
    if (size.getAndIncrement() == 0) {
      context.runOnContext(queued -> drain());
    }
  }

  private void drain() {
    Buffer message = Buffer.buffer();
    int count = 0;
    while (message.length() < BATCH_BYTES && !frames.isEmpty()) {
      message.appendBuffer(frames.poll());
      count++;
    }
    producer.write(message).onFailure(e -> notSent.accept(message, e));
    if (size.addAndGet(-count) > 0) {
      context.runOnContext(queued -> drain());
    }
  }
}
