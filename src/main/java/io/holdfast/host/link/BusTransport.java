package io.holdfast.host.link;

import io.netty.channel.ConnectTimeoutException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.EventBusOptions;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.internal.CloseFuture;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import java.lang.reflect.Field;
import java.net.ConnectException;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries messages over the clustered event bus, where each node listens at {@code holdfast.host.<nodeId>}. */
@ApiStatus.Internal
public final class BusTransport implements Transport {
  public static final String ADDRESS_PREFIX = "holdfast.host.";
  static final String FROM_HEADER = "from";
  private static final Logger log = LoggerFactory.getLogger(BusTransport.class);

  private final EventBus bus;
  private final String prefix;
  private final String nodeId;
  private final DeliveryOptions fromHere;
  private MessageConsumer<Buffer> consumer;

  public BusTransport(Vertx vertx, String nodeId) {
    this(vertx, ADDRESS_PREFIX, nodeId);
  }

  /** The same at addresses with another beginning. */
  public BusTransport(Vertx vertx, String prefix, String nodeId) {
    bus = vertx.eventBus();
    this.prefix = prefix;
    this.nodeId = nodeId;
    fromHere = new DeliveryOptions().addHeader(FROM_HEADER, nodeId);
  }

  /**
   * Makes a context on the event loop that reads the sockets of a clustered event bus. Every message passes that loop
   * anyway, and waking a second one costs more than most calls do. If the loop cannot be found, any other will work.
   */
  public static ContextInternal readingContext(VertxInternal vertx) {
    ContextInternal any = vertx.createEventLoopContext();
    return fieldOfBus(vertx, "context") instanceof ContextInternal reading
        ? any.toBuilder().withEventLoop(reading.nettyEventLoop()).build() : any;
  }

  /** The same, but Vert.x does not end its consumers and timers when it begins to close. */
  public static ContextInternal lastingContext(VertxInternal vertx) {
    return readingContext(vertx).toBuilder().withCloseFuture(new CloseFuture()).build();
  }

  /** Whether a clustered event bus surely has no TLS. */
  public static boolean isPlainText(Vertx vertx) {
    return fieldOfBus(vertx, "options") instanceof EventBusOptions options && !options.isSsl();
  }

  /** Null if this version of Vert.x has no such field. */
  private static Object fieldOfBus(Vertx vertx, String name) {
    try {
      Field field = vertx.eventBus().getClass().getDeclaredField(name);
      field.setAccessible(true);
      return field.get(vertx.eventBus());
    } catch (ReflectiveOperationException | RuntimeException e) {
      log.debug("the field '{}' of the event bus was not found, so calls between nodes are slower", name, e);
      return null;
    }
  }

  /** The former consumer stays until the new one is registered, so that nothing is missed. */
  @Override
  public Future<Void> listen(BiConsumer<String, Buffer> receiver) {
    MessageConsumer<Buffer> before = consumer;
    consumer = bus.consumer(prefix + nodeId, message -> {
      String from = message.headers().get(FROM_HEADER);
      if (from == null || message.body() == null) {
        log.warn("{}: a message without sender or body was dropped", nodeId);
      } else if (message.body().length() == 0) {
        message.reply(null);
      } else {
        receiver.accept(from, message.body());
      }
    });
    return before == null ? consumer.completion() : consumer.completion().onSuccess(done -> before.unregister());
  }

  @Override
  public Future<Void> send(String node, Buffer message) {
    return bus.<Buffer>sender(prefix + node, fromHere).write(message).recover(e -> Future.failedFuture(
        e instanceof ConnectException && !(e instanceof ConnectTimeoutException) ? new Refused(e.getMessage()) : e));
  }

  /** Completes when the node has got all that was sent before. */
  public Future<Void> flush(String node) {
    return bus.request(prefix + node, Buffer.buffer(), fromHere).mapEmpty();
  }

  @Override
  public Future<Void> close() {
    return consumer == null ? Future.succeededFuture() : consumer.unregister();
  }
}
