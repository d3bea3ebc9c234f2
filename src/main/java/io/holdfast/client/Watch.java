package io.holdfast.client;

import io.holdfast.client.WatchEvent.Changed;
import io.holdfast.client.WatchEvent.Fact;
import io.holdfast.client.WatchEvent.Gap;
import io.holdfast.client.call.CallMaker;
import io.holdfast.client.call.Reference;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.system.Backoff;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.streams.ReadStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A stream of the changes of one object, made by {@link SharedObjects#watch}.
 *
 * <pre>{@code
 * Watch watch = objects.watch("jobs", 0);
 * watch.handler(event -> …).exceptionHandler(e -> …).endHandler(end -> …);
 * }</pre>
 *
 * <p>The watch asks for more changes only when the handler has taken the earlier ones, so a slow handler costs no
 * memory here or at the host. A handler that is too slow for the history that the host keeps gets a {@link Gap}. When a
 * connection breaks, the watch continues after the next one is made; it neither skips nor repeats a change. When the
 * object is dropped or cannot be watched, the watch calls the exception handler with the reason, then the end handler.
 *
 * <p>A watch that was asked for by name, or with a proxy that was, may find after an interruption that the object is
 * gone, for example because its host was restarted without a journal. Then it goes on at the next object of the name:
 * {@link #incarnation} changes, and the next event is a {@link Gap} with the new object's state.
 * A watch of an actor does the same when that was dropped, or was deleted and then removed.
 *
 * <p>Handlers run on the context on which the watch was made; if there was none, on an event loop. The methods may be
 * called from any thread.
 */
public final class Watch implements ReadStream<WatchEvent> {
  static final String OPERATION = "facts";
  private static final int MOST_AT_A_TIME = 1_024;
  /** How long the host waits for a change before it answers without one, so that a dead connection is noticed. */
  private static final long WAIT_MS = 20_000;
  private static final Backoff BACKOFF = new Backoff(50, 2_000);

  private static final StringValue NUMBER = new StringValue("number");
  private static final StringValue FACT = new StringValue("fact");
  private static final StringValue PARTS = new StringValue("parts");
  private static final StringValue NEXT = new StringValue("next");
  private static final StringValue INCARNATION = new StringValue("incarnation");

  private final CallMaker calls;
  private final ContextInternal context;
  private final Reference object;
  private final boolean byKey; // for a DictWatch
  private volatile long position;
  private volatile long incarnation;
  private volatile boolean closing; // what fails from now on is no news

  // on the context
  private final ArrayDeque<WatchEvent> events = new ArrayDeque<>();
  private Handler<WatchEvent> handler;
  private Handler<Throwable> exceptionHandler;
  private Handler<Void> endHandler;
  private long demand = Long.MAX_VALUE;
  private long next;
  private Call asking; // null while nothing is asked
  private CallTarget target; // null until the object is found
  private boolean finding;
  private boolean telling;
  private boolean waitsToRetry;
  private long failures;
  private boolean ended;

  private Watch(CallMaker calls, ContextInternal context, Reference object, long from, boolean byKey) {
    this.calls = calls;
    this.byKey = byKey;
    this.context = context;
    this.object = object;
    position = from;
    next = from;
  }

  /** Makes a watch that ends with its client. */
  static Watch open(CallMaker calls, ContextInternal context, Reference object, long from, boolean byKey) {
    Watch watch = new Watch(calls, context, object, from, byKey);
    calls.watches.add(watch);
    return watch;
  }

  /** The number from which another watch of the same incarnation continues after the events reported so far. */
  public long position() {
    return position;
  }

  /** The incarnation of the object that the latest event is about; 0 until the first event. */
  public long incarnation() {
    return incarnation;
  }

  /** Ends the watch. The end handler is called, then no handler again. */
  public Future<Void> close() {
    closing = true;
    Promise<Void> closed = Promise.promise();
    run(() -> {
      end(null);
      closed.complete();
    });
    return closed.future();
  }

  // ---------------------------------------------------------------- ReadStream

  @Override
  public Watch handler(Handler<WatchEvent> next) {
    return run(() -> {
      handler = next;
      tell();
    });
  }

  @Override
  public Watch exceptionHandler(Handler<Throwable> next) {
    return run(() -> exceptionHandler = next);
  }

  @Override
  public Watch endHandler(Handler<Void> next) {
    return run(() -> endHandler = next);
  }

  @Override
  public Watch pause() {
    return run(() -> demand = 0);
  }

  @Override
  public Watch resume() {
    return fetch(Long.MAX_VALUE);
  }

  @Override
  public Watch fetch(long amount) {
    if (amount < 0) {
      throw new IllegalArgumentException("fetch takes the number of further events, which cannot be " + amount);
    }
    return run(() -> {
      demand = demand + amount < 0 ? Long.MAX_VALUE : demand + amount;
      tell();
    });
  }

  private Watch run(Runnable task) {
    if (context.inThread()) {
      task.run();
    } else {
      context.runOnContext(there -> task.run());
    }
    return this;
  }

  // ---------------------------------------------------------------- telling

  private void tell() {
    if (telling) {
      return;
    }
    telling = true;
    while (demand > 0 && handler != null && !ended && !events.isEmpty()) {
      if (demand < Long.MAX_VALUE) {
        demand--;
      }
      WatchEvent event = events.poll();
      position = event.number() + 1;
      context.dispatch(event, handler);
    }
    telling = false;
    if (demand > 0 && handler != null && !ended && asking == null && !waitsToRetry) {
      ask();
    }
  }

  private void ask() {
    if (target == null) {
      find();
      return;
    }
    // The reference to an actor has no incarnation, but the numbers of facts belong to one.
    CallTarget asked = isOfActor() && next != 0 ? new CallTarget(target.name(), incarnation) : target;
    Promise<Object> promise = context.promise();
    Value most = Value.of(Math.min(demand, MOST_AT_A_TIME));
    Arguments arguments = byKey ? Arguments.positional(Value.of(next), most, Value.of(WAIT_MS), Value.of(true))
        : Arguments.positional(Value.of(next), most, Value.of(WAIT_MS));
    Call call = calls.newCall(asked, OPERATION, arguments, promise);
    asking = call;
    promise.future().onComplete(done -> {
      if (asking == call) {
        asking = null;
        if (done.succeeded()) {
          answered(done.result());
        } else {
          failed(done.cause(), asked);
        }
      }
    });
    calls.send(call);
  }

  private boolean isOfActor() {
    return target.incarnation() == CallTarget.ANY;
  }

  private void find() {
    if (finding) {
      return;
    }
    finding = true;
    object.await(Reference.LAST, found -> run(() -> {
      finding = false;
      if (found.succeeded()) {
        target = Reference.target(found.result());
        tell();
      } else {
        failed(found.cause());
      }
    }));
  }

  private void answered(Object answer) {
    failures = 0;
    try {
      read((DictValue) answer);
    } catch (ClassCastException | NullPointerException e) {
      end(new Unavailable("the host's answer does not contain changes; it may be of another version"));
      return;
    }
    tell();
  }

  private void read(DictValue answer) {
    if (answer.get("gap") instanceof DictValue gap) {
      Optional<List<Fact>> state = gap.get("state") instanceof ListValue facts
          ? Optional.of(state(facts.items())) : Optional.empty();
      events.add(new Gap(number(gap, NUMBER), state));
    }
    for (Value item : ((ListValue) answer.get("facts")).items()) {
      DictValue fact = (DictValue) item;
      events.add(new Changed(number(fact, NUMBER), name(fact), parts(fact)));
    }
    next = number(answer, NEXT);
    incarnation = number(answer, INCARNATION);
  }

  private static List<Fact> state(List<Value> facts) {
    List<Fact> state = new ArrayList<>(facts.size());
    for (Value item : facts) {
      DictValue fact = (DictValue) item;
      state.add(new Fact(name(fact), parts(fact)));
    }
    return List.copyOf(state);
  }

  private static String name(DictValue fact) {
    return ((StringValue) fact.entries().get(FACT)).value();
  }

  private static DictValue parts(DictValue fact) {
    return (DictValue) fact.entries().get(PARTS);
  }

  private static long number(DictValue dict, StringValue key) {
    return ((IntValue) dict.entries().get(key)).value();
  }

  // ---------------------------------------------------------------- ends

  private void failed(Throwable failure, CallTarget asked) {
    if (failure instanceof ObjectGone && isOfActor() && asked.incarnation() != CallTarget.ANY) {
      next = 0;
      tell();
    } else if (failure instanceof ObjectGone gone && object.isByName() && gone.late()) {
      object.renew(asked);
      target = null;
      next = 0;
      tell();
    } else if (byKey && failure instanceof HoldfastException.TooLarge && next != 0) {
      next = 0; // changes that do not fit a frame become a gap
      tell();
    } else {
      failed(failure);
    }
  }

  private void failed(Throwable failure) {
    boolean isAwaited = byKey && incarnation == 0; // listen fails as a call does
    if (!CallMaker.isOutage(failure) || isAwaited || !calls.mayReconnect()) {
      end(failure);
      return;
    }
    waitsToRetry = true;
    context.setTimer(BACKOFF.pauseMs(failures++), again -> {
      waitsToRetry = false;
      tell();
    });
  }

  /** @param failure null if the user ended the watch */
  private void end(Throwable failure) {
    if (ended) {
      return;
    }
    ended = true;
    calls.watches.remove(this);
    events.clear();
    if (asking != null) {
      Call call = asking;
      asking = null;
      call.cancel();
    }
    if (failure != null && !closing && exceptionHandler != null) {
      context.dispatch(failure, exceptionHandler);
    }
    if (endHandler != null) {
      context.dispatch(null, endHandler);
    }
  }
}
