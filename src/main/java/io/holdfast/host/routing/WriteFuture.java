package io.holdfast.host.routing;

import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryContext;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Future of {@code MessageProducer.write}. Vert.x completes it when it has found a consumer, and has no API with
 * which an interceptor that takes the message itself can do so.
 */
final class WriteFuture {
  private static final Logger LOG = LoggerFactory.getLogger(WriteFuture.class);
  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private WriteFuture() {
  }

  /** Tells the sender that its message has arrived. */
  static void complete(DeliveryContext<?> delivery) {
    try {
      promiseOf(delivery).tryComplete();
    } catch (ReflectiveOperationException | InaccessibleObjectException e) {
      if (!HAS_WARNED.getAndSet(true)) {
        LOG.warn("Calls on the event bus run, but the Future of MessageProducer.write does not complete: {}. Use "
            + "request, or put a supported version of Vert.x on the class path", e.toString());
      }
    }
  }

  /** In Vert.x 5.0 the delivery is the promise. Later, the last step of the delivery has captured it. */
  private static Promise<?> promiseOf(DeliveryContext<?> delivery) throws ReflectiveOperationException {
    if (delivery instanceof Promise<?> promise) {
      return promise;
    }
    Object lastStep = read(delivery.getClass().getDeclaredField("dispatch"), delivery);
    for (Field captured : lastStep.getClass().getDeclaredFields()) {
      if (read(captured, lastStep) instanceof Promise<?> promise) {
        return promise;
      }
    }
    throw new NoSuchFieldException("the promise of a delivery");
  }

  private static Object read(Field field, Object owner) throws IllegalAccessException {
    field.setAccessible(true);
    return field.get(owner);
  }
}
