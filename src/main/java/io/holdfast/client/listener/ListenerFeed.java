package io.holdfast.client.listener;

import io.holdfast.client.ListenerNotice;
import io.holdfast.client.call.PassedReferences.Passing;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.system.Backoff;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.ContextInternal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Polls one object for the events of a client's listeners, for as long as it has any. The next poll leaves while the
 * events of the last are handled, and its answer waits for that. So a slow listener costs the client two answers.
 */
final class ListenerFeed {
  private static final Backoff PAUSES = new Backoff(50, 2_000);
  /** The host answers within 20 s. */
  private static final long POLL_MS = 50_000;
  /** An object that moves to another node is gone for a moment, and so is a session that is being replaced. */
  private static final int MOST_REFUSALS = 3;

  private final ListenerFeeds feeds;
  private final String object;
  private final Promise<Void> opened = Promise.promise();
  // guarded by feeds
  private Map<LocalListener.Key, LocalListener> byKey = new HashMap<>();
  private Map<Long, LocalListener> byId = new LinkedHashMap<>();
  private Value stream; // null until the first answer
  private Value next = Value.of(0);
  private long polls;
  private final Set<Value> abandoned = new LinkedHashSet<>(); // for the next poll to report
  // of the one poll that is under way
  private Future<?> handled = Future.succeededFuture(); // the events of the answer before
  private int failures;
  private int refusals;

  ListenerFeed(ListenerFeeds feeds, String object) {
    this.feeds = feeds;
    this.object = object;
  }

  /** The caller has the monitor. */
  Passing pass(LocalListener.Key key, ContextInternal context, Function<LocalListener.Key, LocalListener> make) {
    LocalListener listener = byKey.compute(key,
        (same, known) -> known == null || known.isAbandoned() ? make.apply(key) : known);
    listener.passedBy(context);
    byId.put(listener.id, listener);
    listener.stream = listener.stream == null ? stream : listener.stream;
    listener.passing++;
    return new Passing(listener.reference(), opened.future(), () -> {
      synchronized (feeds) {
        listener.passing--;
        listener.settledInPoll = polls;
      }
    });
  }

  void poll() {
    Arguments position;
    synchronized (feeds) {
      if (byId.isEmpty() && stream != null) {
        feeds.remove(object);
        return;
      }
      polls++;
      position = Arguments.positional(stream == null ? Value.of("") : stream, next, Value.of(true),
          Value.list(List.copyOf(abandoned)));
    }
    feeds.calls.poll(object, ReferenceNames.EVENTS, position, POLL_MS)
        .eventually(() -> handled) // a failure waits, too, because its notices must follow the events
        .compose(answer -> answered((DictValue) answer)).onSuccess(ready -> poll()).onFailure(this::failed);
  }

  /** Completes when the next poll may leave. */
  private Future<?> answered(DictValue answer) {
    Map<ContextInternal, EventRun> runs = new LinkedHashMap<>();
    boolean pollsAhead;
    synchronized (feeds) {
      if (stream == null) {
        byId.values().forEach(each -> each.stream = answer.get("stream"));
      }
      stream = answer.get("stream");
      next = answer.get("next");
      abandoned.clear();
      addEvents(((ListValue) answer.get("events")).items(), runs);
      if (answer.get("held") instanceof ListValue held) {
        keepOnly(new HashSet<>(held.items()), runs);
      }
      // Without listeners the next poll ends this feed, and the events of its successor must not overtake these.
      pollsAhead = !byId.isEmpty();
    }
    failures = 0;
    refusals = 0;
    opened.tryComplete();
    handled = Future.all(runs.values().stream().map(EventRun::start).toList());
    return pollsAhead ? Future.succeededFuture() : handled;
  }

  private EventRun runOf(LocalListener listener, Map<ContextInternal, EventRun> runs) {
    return runs.computeIfAbsent(listener.context(), context -> new EventRun(feeds, object, context));
  }

  /** Most events have the listeners of the one before, which are then not looked up again. */
  private void addEvents(List<Value> events, Map<ContextInternal, EventRun> runs) {
    Value ids = Value.none();
    Map<EventRun, List<LocalListener>> listeners = Map.of();
    for (Value each : events) {
      List<Value> event = ((ListValue) each).items();
      if (!event.get(0).equals(ids)) {
        ids = event.get(0);
        listeners = listenersOf((ListValue) ids, runs);
      }
      listeners.forEach((run, its) -> add(event, its, run));
    }
  }

  private Map<EventRun, List<LocalListener>> listenersOf(ListValue ids, Map<ContextInternal, EventRun> runs) {
    Map<EventRun, List<LocalListener>> found = new LinkedHashMap<>();
    for (Value id : ids.items()) {
      LocalListener listener = byId.get(((IntValue) id).value());
      if (listener == null || listener.isAbandoned()) {
        abandoned.add(id);
      } else {
        found.computeIfAbsent(runOf(listener, runs), first -> new ArrayList<>()).add(listener);
      }
    }
    return found;
  }

  private static void add(List<Value> event, List<LocalListener> listeners, EventRun run) {
    if (event.get(1) instanceof StringValue method) {
      run.addEvent(listeners, new ArrivedEvent(method.value(), ((ListValue) event.get(2)).items()));
    } else {
      run.addNotice(listeners, ListenerNotice.Kind.MISSED, "the object has restarted or moved to another host, or the "
          + "listener was too slow, or an event could not be sent");
    }
  }

  /** The list says nothing of a listener that was on its way when the poll left. */
  private void keepOnly(Set<Value> held, Map<ContextInternal, EventRun> runs) {
    Collection<LocalListener> all = byId.values();
    byId = new LinkedHashMap<>();
    byKey = new HashMap<>();
    for (LocalListener each : all) {
      boolean isHeld = held.contains(Value.of(each.id));
      if (isHeld || each.passing > 0 || each.settledInPoll == polls) {
        each.stream = isHeld ? stream : each.stream;
        byId.put(each.id, each);
        if (each.isAbandoned()) {
          abandoned.add(Value.of(each.id));
        } else {
          byKey.put(each.key, each);
        }
      } else if (!stream.equals(each.stream) && !each.isAbandoned()) {
        runOf(each, runs).addNotice(List.of(each), ListenerNotice.Kind.ENDED, "its session has ended, or the object "
            + "has restarted without it");
      }
    }
  }

  private void failed(Throwable failure) {
    boolean isFirst = !opened.future().isComplete();
    boolean isLost = failure instanceof Unknown || failure instanceof Cancelled;
    boolean passes = isLost || failure instanceof Unavailable || failure instanceof Timeout;
    refusals = passes && !isFirst ? 0 : refusals + 1;
    if (isFirst && !isLost || refusals >= MOST_REFUSALS || feeds.isClosed() || feeds.calls.isClosed()
        || !feeds.calls.schedule(PAUSES.pauseMs(failures++), this::poll)) {
      end(failure);
    }
  }

  private void end(Throwable why) {
    Map<ContextInternal, EventRun> runs = new LinkedHashMap<>();
    synchronized (feeds) {
      feeds.remove(object);
      byId.values().stream().filter(each -> !each.isAbandoned())
          .forEach(each -> runOf(each, runs).addNotice(List.of(each), ListenerNotice.Kind.ENDED, why.getMessage()));
    }
    if (!opened.tryFail(!(why instanceof NoSuchOperation) ? why : new NoSuchOperation("'" + object + "' takes no "
        + "listeners. Only a plain Java class does; share the object with SharedVerticle"))) {
      runs.values().forEach(EventRun::start);
    }
  }
}
