package io.holdfast.object.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.value.ListValue;
import io.holdfast.value.StateJson;
import io.holdfast.value.Value;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The listeners of one receiver, and the events that it has not confirmed. Guarded by its {@link ListenerTable}. */
abstract sealed class Mailbox implements SessionLedger.Member permits PolledMailbox, PushedMailbox {
  /** One message takes further events until it has so much. */
  private static final long BATCH_BYTES = 512 << 10;

  final ListenerTable listeners;
  final ReferenceOwner owner;
  final String key;
  volatile boolean hasEnded;
  String session; // null unless it ends with one
  long bytes;
  Map<Long, Registration> registered = new LinkedHashMap<>();
  private ArrayDeque<PendingEvent> events = new ArrayDeque<>(0);
  private final Map<RemoteListener, Long> missed = new LinkedHashMap<>(); // with the number of the last dropped event

  /**
   * A call of a listener.
   *
   * @param number ascends over all events of the instance
   * @param method {@code None} if it stands for events that are lost
   */
  record PendingEvent(long number, RemoteListener listener, Value method, ListValue arguments, long bytes) {
    /** What an event takes in the heap besides its arguments. */
    static final long OVERHEAD = 48;

    static PendingEvent gap(long number, RemoteListener listener) {
      return new PendingEvent(number, listener, Value.none(), Value.list(), OVERHEAD);
    }

    boolean repeats(PendingEvent other) {
      return method == other.method && arguments == other.arguments;
    }

    boolean isGap() {
      return method == Value.none();
    }
  }

  /** A listener that the instance may still have. */
  static final class Registration extends WeakReference<RemoteListener> {
    /** How often it seems to be added. */
    int additions;
    /** The listener itself while it is added to a class that may hold it weakly. */
    RemoteListener kept;
    boolean isOfEarlierInstance;

    Registration(RemoteListener listener) {
      super(listener);
    }

    void leaveInstance() {
      RemoteListener listener = get();
      if (listener != null) {
        listener.isReplaced = true;
      }
      clear();
      kept = null;
      isOfEarlierInstance = true;
    }
  }

  Mailbox(ListenerTable listeners, String key) {
    this.listeners = listeners;
    this.key = key;
    owner = listeners.owner;
  }

  /** Sends what is durable, if the receiver is ready for it. On the object's context, without the monitor. */
  abstract void deliver();

  /** Tells the receiver. Likewise. */
  abstract void ended(HoldfastException why);

  /** Another instance continues with it. On the object's context. */
  void restart() {
  }

  void add(PendingEvent event) {
    PendingEvent last = events.peekLast();
    boolean shares = last != null && last.method == event.method && last.listener != event.listener
        && StateJson.isSurelySame(last.arguments, event.arguments);
    events.add(!shares ? event
        : new PendingEvent(event.number, event.listener, last.method, last.arguments, PendingEvent.OVERHEAD));
    weigh(events.getLast().bytes);
  }

  private void weigh(long more) {
    bytes += more;
    listeners.bytes += more;
  }

  /** Drops the oldest events until the others fit, and returns how many. */
  int shrinkTo(long mostBytes) {
    int before = events.size();
    while (bytes > mostBytes) {
      PendingEvent oldest = events.remove();
      weigh(-oldest.bytes);
      missed.put(oldest.listener, oldest.number);
    }
    return before - events.size();
  }

  /** Forgets the events from this number on, which never were durable. */
  void takeBack(long first) {
    while (!events.isEmpty() && events.getLast().number >= first) {
      weigh(-events.removeLast().bytes);
    }
  }

  /** The receiver has all events below this number. */
  void confirm(long next) {
    while (!events.isEmpty() && events.getFirst().number < next) {
      weigh(-events.remove().bytes);
    }
    missed.values().removeIf(last -> last < next);
    if (events.isEmpty()) {
      events = new ArrayDeque<>(0); // a burst has left a long array
    }
  }

  /** The gaps, and then the oldest durable events. */
  List<PendingEvent> batch(int mostEvents) {
    List<PendingEvent> batch = new ArrayList<>();
    missed.forEach((listener, last) -> batch.add(PendingEvent.gap(last, listener)));
    batch.sort(Comparator.comparingLong(PendingEvent::number));
    long weight = 0;
    for (PendingEvent event : events) {
      if (event.number >= listeners.durableBelow || weight >= BATCH_BYTES || batch.size() >= mostEvents) {
        break;
      }
      weight += event.bytes;
      batch.add(event);
    }
    return batch;
  }

  /** Forgets the listeners that the instance has let go of, and returns how many. */
  int prune() {
    int before = registered.size();
    if (registered.values().removeIf(each -> each.refersTo(null))) {
      registered = new LinkedHashMap<>(registered); // a table never shrinks
    }
    listeners.count -= before - registered.size();
    return before - registered.size();
  }

  /** Lets it end with the session. Throws {@link Denied} if that has ended. */
  void endWith(String own) {
    if (session == null && !owner.host().sessions().enlist(own, this)) {
      sessionEnded(own, 0);
      throw sessionIsOver();
    }
    session = session == null ? own : session;
  }

  private static Denied sessionIsOver() {
    return new Denied("the session of this listener has ended; open a new one, and add the listener again");
  }

  @Override
  public void sessionEnded(String ended, long floor) {
    owner.host().run(() -> listeners.end(this, sessionIsOver()));
  }

  @Override
  public void answersRead(String own, long floor) {
    // polls confirm events
  }

  /** Not its address, so that sets have the same order in each run of a simulation. */
  @Override
  public int hashCode() {
    return key.hashCode();
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }
}
