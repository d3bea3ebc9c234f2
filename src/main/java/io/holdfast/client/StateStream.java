package io.holdfast.client;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Set;

/**
 * States of actors: those that a search finds, or those that one actor has one after the other. The stream asks the
 * host for more only when its handler has taken the earlier ones, so one that is paused costs nothing.
 *
 * <p>It goes on through lost connections and changes of the leader. After any other failure it calls the exception
 * handler, and no handler again. Handlers run on the context on which the stream was made; if there was none, on an
 * event loop. The methods may be called from any thread.
 *
 * @param <S> the class of the states
 */
public class StateStream<S> implements ReadStream<ActorState<S>> {
  private static final long FIRST_RETRY_MS = 50;
  private static final long LONGEST_RETRY_MS = 2_000;

  /** The calls of the host that give the states. Used on the context. */
  interface StateSource {
    String operation();

    /** Of the next call; null if there are no more states. */
    Arguments next();

    /** The new states in its answer. */
    List<StoredState> take(Value answer);

    /** How often in a row a call may fail for a passing reason. */
    int retries();
  }

  /** What the streams of one client share. @param open those that wait for an answer */
  record Shared(CallMaker calls, Set<StateStream<?>> open) {
  }

  private final Shared client;
  private final ContextInternal context;
  private final StateSource source;
  private final Class<S> type;
  private final CancelSignal cancel; // null for none

  // on the context
  private final ArrayDeque<StoredState> states = new ArrayDeque<>();
  private Handler<ActorState<S>> handler;
  private Handler<Throwable> exceptionHandler;
  private Handler<Void> endHandler;
  private long demand = Long.MAX_VALUE;
  private ClientCall asking; // null while nothing is asked
  private boolean isBusy; // it tells the handler, or pauses after a failure
  private int failures; // in a row
  private boolean hasEnded;
  private Throwable failure; // null unless that has ended it

  StateStream(Shared client, ContextInternal context, StateSource source, Class<S> type, CancelSignal cancel) {
    this.client = client;
    this.context = context;
    this.source = source;
    this.type = type;
    this.cancel = cancel;
  }

  /** Ends the stream. The end handler is called, then no handler again. */
  public final void close() {
    run(() -> end(null));
  }

  void fail(HoldfastException reason) {
    run(() -> end(reason));
  }

  /** The stream begins when it has this handler. */
  @Override
  public final StateStream<S> handler(Handler<ActorState<S>> next) {
    return run(() -> {
      handler = next;
      tell();
    });
  }

  /** Also called if the stream has failed already. */
  @Override
  public final StateStream<S> exceptionHandler(Handler<Throwable> next) {
    return run(() -> {
      exceptionHandler = next;
      if (failure != null && next != null) {
        context.dispatch(failure, next);
      }
    });
  }

  /** Also called if the stream has ended already. */
  @Override
  public final StateStream<S> endHandler(Handler<Void> next) {
    return run(() -> {
      endHandler = next;
      if (hasEnded && failure == null && next != null) {
        context.dispatch(null, next);
      }
    });
  }

  @Override
  public final StateStream<S> pause() {
    return run(() -> demand = 0);
  }

  @Override
  public final StateStream<S> resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public final StateStream<S> fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("fetch takes the number of further states, which cannot be " + amount);
    }
    return run(() -> {
      demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount;
      tell();
    });
  }

  private StateStream<S> run(Runnable task) {
    if (context.inThread()) {
      task.run();
    } else {
      context.runOnContext(there -> task.run());
    }
    return this;
  }

  private void tell() {
    if (isBusy) {
      return;
    }
    isBusy = true;
    while (demand > 0 && handler != null && !states.isEmpty()) {
      demand -= demand < Long.MAX_VALUE ? 1 : 0;
      context.dispatch(new ActorState<>(states.poll(), type), handler);
    }
    isBusy = false;
    if (handler != null && !hasEnded && states.isEmpty() && asking == null) {
      Arguments next = source.next();
      if (next == null) {
        end(null);
      } else if (demand > 0) {
        ask(next);
      }
    }
  }

  private void ask(Arguments arguments) {
    Promise<Object> answer = context.promise();
    ClientCall call = client.calls.newCall(CallTarget.of(""), source.operation(), arguments, answer);
    asking = call;
    client.open.add(this);
    answer.future().onComplete(done -> context.runOnContext(later -> { // an answer may come at once, page after page
      client.open.remove(this);
      if (cancel != null) {
        cancel.remove(call);
      }
      asking = null;
      if (!hasEnded && done.succeeded()) {
        failures = 0;
        states.addAll(source.take((Value) done.result()));
        tell();
      } else if (!hasEnded) {
        failed(done.cause());
      }
    }));
    if (cancel != null) {
      cancel.add(call);
    }
    client.calls.send(call);
  }

  private void failed(Throwable why) {
    boolean isPassing = why instanceof Unavailable || why instanceof Unknown || why instanceof Timeout;
    if (!isPassing || !client.calls.mayReconnect() || failures >= source.retries()) {
      end(why);
      return;
    }
    isBusy = true;
    context.setTimer(Math.min(LONGEST_RETRY_MS, FIRST_RETRY_MS << Math.min(failures++, Byte.SIZE)), again -> {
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
    states.clear();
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
