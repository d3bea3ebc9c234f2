package io.holdfast.client;

import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.CancelSignal;
import io.holdfast.client.call.ClientCall;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.schemas.ReadersClasses;
import io.holdfast.overview.StateReader;
import io.holdfast.system.Backoff;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.streams.ReadStream;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * States, entries or answers of actors, or results of a pool. The stream asks the host for more only when its handler
 * has taken the earlier ones, so one that is paused costs nothing.
 *
 * <p>It goes on through lost connections and changes of the leader. After any other failure it calls the exception
 * handler, and no handler again. Handlers run on the context on which the stream was made; if there was none, on an
 * event loop. The methods may be called from any thread.
 *
 * @param <T> the items
 * @param <S> the class of the stream itself
 */
public abstract class PagedStream<T, S extends PagedStream<T, S>> implements ReadStream<T> {
  static final int PAGE = 1_000;
  /** About ten seconds of pauses. The host itself waits for a leader. */
  private static final int RETRIES = 10;
  private static final Backoff BACKOFF = new Backoff(50, 2_000);

  /** The calls of the host that give the items. Used on the context. */
  interface PageSource<T> {
    String operation();

    /** The arguments of the next call, as a list or a dict; null if there are no more items. */
    Value next();

    /** The new items that follow from its answer. To get them, the source may make calls of its own. */
    Future<List<T>> take(Value answer, TypedReader reader);

    /** Those as which it reads stored values; null if it reads none. */
    default ReadersClasses classes() {
      return null;
    }

    default boolean hasConditions() {
      return false;
    }

    /** The stream has ended, and wants no more from such calls. */
    default void close() {
    }

    /** How often in a row a call may fail for a passing reason. */
    default int retries() {
      return RETRIES;
    }
  }

  /** Gives the items one by one, with calls of its own. Used on the context. */
  interface ItemFeed<T> extends Iterator<Future<T>> {
    /** The stream has ended. */
    void close();
  }

  /** What the streams of one client share. @param open those that wait for an answer or a retry */
  record Shared(CallMaker calls, Set<PagedStream<?, ?>> open, RunningClasses classes) {
  }

  final Shared client;
  final ContextInternal context;
  private final PageSource<T> source;
  private final ItemFeed<T> feed; // a stream has either this, or a client and a source
  final CancelSignal cancel; // null for none
  private final Consumer<HoldfastException> onCancel = this::fail;

  // on the context
  private final Queue<T> items = new LinkedList<>(); // the answer of an operation may be null
  private Handler<T> handler;
  private Handler<Throwable> exceptionHandler;
  private Handler<Void> endHandler;
  private long demand = Long.MAX_VALUE;
  private ClientCall asking; // null while nothing is asked
  private boolean isBusy; // it tells the handler, waits for the schemas, or pauses after a failure
  private int failures; // in a row
  private long retry = -1; // the timer of the latest pause
  private volatile Throwable passingFailure; // null if the latest attempt has succeeded
  private boolean hasEnded;
  private Throwable failure; // null unless that has ended it

  PagedStream(Shared client, ContextInternal context, PageSource<T> source, CancelSignal cancel) {
    this.client = client;
    this.context = context;
    this.source = source;
    this.cancel = cancel;
    feed = null;
  }

  PagedStream(ContextInternal context, ItemFeed<T> feed) {
    this.context = context;
    this.feed = feed;
    client = null;
    source = null;
    cancel = null;
  }

  /** Ends the stream. The end handler is called, then no handler again. */
  public final void close() {
    run(() -> end(null));
  }

  void fail(HoldfastException reason) {
    run(() -> end(reason));
  }

  /** Why the stream has to try again; null if it does not. */
  Throwable passingFailure() {
    return passingFailure;
  }

  /** The stream begins when it has this handler. */
  @Override
  public final S handler(Handler<T> next) {
    return run(() -> {
      handler = next;
      tell();
    });
  }

  /** Also called if the stream has failed already. */
  @Override
  public final S exceptionHandler(Handler<Throwable> next) {
    return run(() -> {
      exceptionHandler = next;
      if (failure != null && next != null) {
        context.dispatch(failure, next);
      }
    });
  }

  /** Also called if the stream has ended already. */
  @Override
  public final S endHandler(Handler<Void> next) {
    return run(() -> {
      endHandler = next;
      if (hasEnded && failure == null && next != null) {
        context.dispatch(null, next);
      }
    });
  }

  @Override
  public final S pause() {
    return run(() -> demand = 0);
  }

  @Override
  public final S resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public final S fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("fetch takes the number of further items, which cannot be " + amount);
    }
    return run(() -> {
      demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount;
      tell();
    });
  }

  @SuppressWarnings("unchecked") // each subclass names itself
  private S run(Runnable task) {
    if (context.inThread()) {
      task.run();
    } else {
      context.runOnContext(there -> task.run());
    }
    return (S) this;
  }

  private void tell() {
    if (isBusy) {
      return;
    }
    isBusy = true;
    while (demand > 0 && handler != null && !items.isEmpty()) {
      demand -= demand < Long.MAX_VALUE ? 1 : 0;
      context.dispatch(items.poll(), handler);
    }
    isBusy = false;
    if (handler != null && !hasEnded && items.isEmpty() && asking == null) {
      if (feed == null) {
        askSource();
      } else {
        askFeed();
      }
    }
  }

  private void askFeed() {
    if (!feed.hasNext()) {
      end(null);
    } else if (demand > 0) {
      isBusy = true;
      feed.next().onComplete(item -> context.runOnContext(later -> { // many items may be ready at once
        isBusy = false;
        if (item.failed()) {
          end(item.cause());
        } else if (!hasEnded) {
          items.add(item.result());
          tell();
        }
      }));
    }
  }

  private void askSource() {
    Value next = source.next();
    if (next == null) {
      end(null);
    } else if (demand > 0) {
      ask(next);
    }
  }

  private void ask(Value arguments) {
    isBusy = true;
    client.open.add(this);
    if (cancel != null) {
      cancel.add(onCancel);
    }
    client.classes.readerOf(source.classes()).onComplete(known -> run(() -> {
      isBusy = false;
      if (known.failed()) {
        end(known.cause());
      } else if (!hasEnded) {
        ask(arguments, known.result(), known.result().describe(source.hasConditions()));
      }
    }));
  }

  private void ask(Value arguments, TypedReader reader, StateReader described) {
    Promise<Object> answer = context.promise();
    ClientCall call = described == null
        ? client.calls.newCall(CallTarget.of(""), source.operation(), Arguments.of(arguments), answer)
        : client.calls.newCall(CallTarget.of(""), "read_as", Arguments.positional(JavaValues.toValue(described),
            Value.of(source.operation()), arguments), answer);
    asking = call;
    Future<List<T>> taken = answer.future()
        .compose(page -> hasEnded ? Future.succeededFuture() : source.take((Value) page, reader));
    taken.onComplete(done -> context.runOnContext(later -> { // an answer may come at once, page after page
      asking = null;
      if (!hasEnded && done.succeeded()) {
        stopWaiting();
        failures = 0;
        passingFailure = null;
        items.addAll(done.result());
        tell();
      } else if (!hasEnded) {
        failed(done.cause(), answer.future().succeeded() || client.calls.mayReconnect()
            || done.cause() instanceof Unavailable lack && lack.about() != null); // the host only lacks a class
      }
    }));
    client.calls.send(call);
  }

  private void stopWaiting() {
    client.open.remove(this);
    if (cancel != null) {
      cancel.remove(onCancel);
    }
  }

  /** @param hasHost whether the host has answered, or may come back */
  private void failed(Throwable why, boolean hasHost) {
    if (!CallMaker.isOutage(why) || !hasHost || failures >= source.retries()) {
      end(why);
      return;
    }
    isBusy = true;
    passingFailure = why;
    retry = context.setTimer(BACKOFF.pauseMs(failures++), again -> {
      isBusy = false;
      tell();
    });
  }

  /** @param why null if it is complete, or was closed */
  private void end(Throwable why) {
    if (hasEnded) {
      return;
    }
    hasEnded = true;
    failure = why;
    items.clear();
    if (feed == null) {
      stopWaiting();
      context.owner().cancelTimer(retry);
      source.close();
    } else {
      feed.close();
    }
    if (asking != null) {
      asking.cancel();
    }
    if (why != null) {
      context.dispatch(why, exceptionHandler != null ? exceptionHandler : context::reportException);
    } else if (endHandler != null) {
      context.dispatch(null, endHandler);
    }
  }
}
