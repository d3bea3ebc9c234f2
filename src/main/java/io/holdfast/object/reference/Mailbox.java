package io.holdfast.object.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.object.session.SessionLedger;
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
  long farewellBelow; // the receiver learns of ended listeners when it has the events below this; 0 if there are none
  boolean owesNotice; // for one of those
  Map<Long, Registration> registered = new LinkedHashMap<>();
  private ArrayDeque<PendingEvent> events = new ArrayDeque<>(0);
  private final Map<RemoteListener, Long> missed = new LinkedHashMap<>(); // with the number of the last dropped event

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

  /** Whether the receiver would notice its end. */
  boolean isInUse() {
    return farewellBelow != 0 || registered.values().stream().anyMatch(each -> !each.refersTo(null));
  }

  /** Returns true, once, when the receiver has all events of the listeners that were let go. */
  boolean takesFarewell() {
    boolean isDue = farewellBelow != 0 && farewellBelow <= listeners.durableBelow && missed.isEmpty()
        && (events.isEmpty() || events.getFirst().number() >= farewellBelow);
    farewellBelow = isDue ? 0 : farewellBelow;
    return isDue;
  }

  /** Returns false if the call has only added its listener to the latest event. */
  boolean add(long number, RemoteListener listener, EventContent content) {
    PendingEvent last = events.peekLast();
    boolean continues = last != null && last.continuesWith(listener, content);
    if (continues && last.number() >= listeners.sealedBelow
        && last.listeners().size() < PendingEvent.MOST_LISTENERS) {
      last.listeners().add(listener);
      weigh(PendingEvent.OVERHEAD);
      return false;
    }
    events.add(PendingEvent.of(number, listener, continues ? last.content() : content, continues));
    weigh(events.getLast().bytesInHeap());
    return true;
  }

  private void weigh(long more) {
    bytes += more;
    listeners.bytes += more;
  }

  /** Drops the oldest events until the others fit, and returns how many calls of listeners that has cost. */
  int shrinkTo(long mostBytes) {
    int calls = 0;
    while (bytes > mostBytes) {
      PendingEvent oldest = events.remove();
      weigh(-oldest.bytesInHeap());
      long number = oldest.number();
      for (RemoteListener each : oldest.listeners()) {
        missed.put(each, number++);
      }
      calls += oldest.listeners().size();
    }
    return calls;
  }

  /** Forgets the events from this number on, which never were durable. */
  void takeBack(long first) {
    while (!events.isEmpty() && events.getLast().number() >= first) {
      weigh(-events.removeLast().bytesInHeap());
    }
  }

  /** The receiver has all events below this number. */
  void confirm(long next) {
    while (!events.isEmpty() && events.getFirst().number() < next) {
      PendingEvent oldest = events.remove();
      weigh(-oldest.bytesInHeap());
      if (next < oldest.end()) {
        events.addFirst(oldest.part((int) (next - oldest.number()), oldest.listeners().size()));
        weigh(events.getFirst().bytesInHeap());
      }
    }
    missed.values().removeIf(last -> last < next);
    if (events.isEmpty()) {
      events = new ArrayDeque<>(0); // a burst has left a long array
    }
  }

  /** The gaps, and then the oldest durable events. */
  List<PendingEvent> batch(int mostCalls) {
    List<PendingEvent> batch = new ArrayList<>();
    missed.forEach((listener, last) -> batch.add(PendingEvent.gap(last, listener)));
    batch.sort(Comparator.comparingLong(PendingEvent::number));
    long weight = 0;
    int room = mostCalls - batch.size();
    for (PendingEvent event : events) {
      if (event.number() >= listeners.durableBelow || weight >= BATCH_BYTES || room <= 0) {
        break;
      }
      batch.add(event.listeners().size() <= room ? event : event.part(0, room));
      weight += event.bytesToSend();
      room -= event.listeners().size();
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
