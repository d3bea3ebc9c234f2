package io.holdfast.host.link;

import io.vertx.core.Future;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * A record that one node sends to another for its own sake, and not for a client. It travels as a {@link Question}: its
 * {@link Topic} is the operation, and its components are the arguments.
 *
 * <p>Hosts of two versions talk, so a topic and the order of its components never change. A new component comes last,
 * and is null when an earlier version has sent the message. {@link MessageCodec} says which types it may have.
 *
 * @param <A> the type of its answer
 */
@ApiStatus.Internal
public interface Message<A> {
  /** What the message is called on the wire. */
  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.TYPE)
  @interface Topic {
    String value();
  }

  /** Answers the messages of one kind, on the core's thread. */
  interface Handler<M extends Message<A>, A> {
    /** @param from the node that asks */
    Future<A> answer(String from, M message);
  }

  /** A handler for messages whose answer only says that they have arrived. */
  static <M extends Message<Void>> Handler<M, Void> notice(BiConsumer<String, M> taker) {
    return (from, message) -> {
      taker.accept(from, message);
      return Future.succeededFuture();
    };
  }
}
