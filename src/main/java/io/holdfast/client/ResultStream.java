package io.holdfast.client;

import io.vertx.core.internal.ContextInternal;

/**
 * The results of a function that a {@link FunctionPool} runs for many inputs. A result may be null. While the stream is
 * paused, it begins no further calls. When it fails or is closed, it cancels the calls that are under way.
 *
 * @param <R> the result of the function
 */
public final class ResultStream<R> extends PagedStream<R, ResultStream<R>> {
  ResultStream(ContextInternal context, ItemFeed<R> results) {
    super(context, results);
  }
}
