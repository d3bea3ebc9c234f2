package io.holdfast.client;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.function.Function;

/** Keeps a window of calls ahead of the reader of a {@link ResultStream}. Used on the stream's context only. */
final class PoolCalls<I, R> implements PagedStream.ItemFeed<R> {
  private final ContextInternal context;
  private final Iterator<I> inputs;
  private final Function<I, Future<R>> call;
  private final int window;
  private final boolean ordered;
  private final Promise<Void> closed;
  private final Queue<Future<R>> unread = new ArrayDeque<>(); // a place in the stream for each call
  private final Queue<Promise<R>> vacant = new ArrayDeque<>(); // without an order, an answer takes the first of these
  private boolean isBroken; // the iterator has thrown

  PoolCalls(ContextInternal context, Iterator<I> inputs, Function<I, Future<R>> call, int window, boolean ordered,
      Promise<Void> closed) {
    this.context = context;
    this.inputs = inputs;
    this.call = call;
    this.window = window;
    this.ordered = ordered;
    this.closed = closed;
  }

  @Override
  public boolean hasNext() {
    try {
      return !unread.isEmpty() || inputs.hasNext();
    } catch (RuntimeException e) {
      broke(e);
      return true;
    }
  }

  @Override
  public Future<R> next() {
    try {
      while (!isBroken && unread.size() < window && (unread.isEmpty() || inputs.hasNext())) {
        Future<R> result = call.apply(inputs.next());
        unread.add(ordered ? result : nextToFinish(result));
      }
    } catch (RuntimeException e) {
      broke(e);
    }
    return unread.remove();
  }

  private Future<R> nextToFinish(Future<R> result) {
    Promise<R> place = Promise.promise();
    vacant.add(place);
    result.onComplete(done -> context.runOnContext(there -> vacant.remove().handle(done)));
    return place.future();
  }

  /** The reader gets the results of the earlier inputs first. */
  private void broke(RuntimeException why) {
    isBroken = true;
    unread.add(Future.failedFuture(why));
  }

  @Override
  public void close() {
    unread.clear();
    closed.complete();
  }
}
