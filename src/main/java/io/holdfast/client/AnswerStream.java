package io.holdfast.client;

import io.holdfast.client.call.CancelSignal;
import io.vertx.core.internal.ContextInternal;

/**
 * The answers that a reading operation of an actor gives as the actor changes. An answer may be null. The stream waits
 * while the actor's class or its worker is away, and fails with any other error of the operation.
 *
 * @param <R> the result of the operation
 */
public final class AnswerStream<R> extends PagedStream<R, AnswerStream<R>> {
  AnswerStream(Shared client, ContextInternal context, PageSource<R> source, CancelSignal cancel) {
    super(client, context, source, cancel);
  }
}
