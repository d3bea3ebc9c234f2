package io.holdfast.object.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;

/** The mailbox of a client, which asks for its events with {@value ReferenceNames#EVENTS}. */
final class PolledMailbox extends Mailbox {
  /** A poll is answered after this time at the latest, and learns which listeners the instance still has. */
  private static final long WAIT_MS = 20_000;
  /** A list says nothing of a listener that was on its way. After a new stream, that one may have ended. */
  private static final long SECOND_LIST_MS = 500;
  /** It learns that earlier when the instance has let go of so many. */
  private static final int MANY_RELEASED = 1_000;
  /** A client that still has listeners polls again within this time. */
  private static final long NEXT_POLL_MS = 2_000;
  private static final int MOST_CALLS = 1 << 20;

  private int released; // since the client was told
  // on the object's context
  private Value stream; // tells this mailbox from those of other instances and sessions; null until the first poll
  private Value formerStream; // its numbers continue in this one; null for none
  private Call poll; // null unless one waits
  private long next;
  private long sentNext; // what confirms the last answer
  private int mostCalls = MOST_CALLS;
  private long listDueMs;
  private long expectedUntilMs = Long.MIN_VALUE;
  private boolean hasReplacedStream;
  private boolean makesCopies;
  private Clock.Timer timer; // null unless one runs

  PolledMailbox(ListenerTable listeners, String client) {
    super(listeners, client);
  }

  /** On the object's context. */
  void poll(Call call, Value itsStream, long itsNext, boolean copies) {
    makesCopies = copies;
    if (poll != null) { // of a connection that has broken
      take().fail(new Cancelled("a later poll of this session has replaced this one"));
    }
    stream = stream == null ? Value.of(owner.services().newId()) : stream;
    if (stream.equals(itsStream)) {
      next = Math.max(next, itsNext);
    } else {
      next = itsStream.equals(formerStream) ? Math.max(next, itsNext) : next;
      listDueMs = owner.host().clock().nowMs();
      hasReplacedStream = itsStream.truth();
    }
    // An answer that has not arrived may have been too long for the client's frames.
    mostCalls = next < sentNext ? 1 : Math.min(MOST_CALLS, 8 * mostCalls);
    synchronized (listeners) {
      confirm(next);
      if (!itsStream.truth()) { // the client has given up its earlier listeners, perhaps for an unreadable event
        shrinkTo(0);
        farewellBelow = 0;
        owesNotice = false;
      }
    }
    poll = call;
    deliver();
    if (poll == call) {
      call.onCancel(() -> owner.host().run(() -> {
        if (poll == call) {
          take().fail(new Cancelled(call + " was cancelled"));
        }
      }));
    }
  }

  private Call take() {
    Call taken = poll;
    poll = null;
    return taken;
  }

  @Override
  void deliver() {
    if (poll == null) {
      return;
    }
    long nowMs = owner.host().clock().nowMs();
    List<PendingEvent> batch;
    Value held = Value.none();
    synchronized (listeners) {
      batch = batch(mostCalls);
      if (takesFarewell()) {
        sayFarewell(nowMs);
      }
      if (farewellBelow == 0 && (nowMs >= listDueMs || released >= MANY_RELEASED)) {
        super.prune();
        released = 0;
        listDueMs = nowMs + (hasReplacedStream ? SECOND_LIST_MS : WAIT_MS);
        hasReplacedStream = false;
        held = Value.list(registered.keySet().stream().map(IntValue::of).toList());
      }
    }
    if (!batch.isEmpty() || held != Value.none()) {
      expectedUntilMs = nowMs + NEXT_POLL_MS;
      sentNext = batch.isEmpty() ? next : batch.get(batch.size() - 1).end();
      take().succeed(DictValue.of("stream", stream, "next", sentNext, "events", written(batch), "held", held));
    } else if (timer == null && nowMs < listDueMs) { // otherwise the list waits until a farewell is durable
      timer = owner.host().clock().after(listDueMs - nowMs, () -> {
        timer = null;
        deliver();
      });
    }
  }

  /** The client tells its program of the listeners that a list lacks, if that list begins a new stream. */
  private void sayFarewell(long nowMs) {
    if (owesNotice) {
      formerStream = stream;
      stream = Value.of(owner.services().newId());
    }
    owesNotice = false;
    listDueMs = nowMs;
    hasReplacedStream = true;
    if (timer != null) {
      timer.stop();
      timer = null;
    }
  }

  @Override
  boolean isInUse() {
    return poll != null || owner.host().clock().nowMs() < expectedUntilMs || super.isInUse();
  }

  /** An event that several listeners get in a row is written once, if the client makes a copy for each. */
  private Value written(List<PendingEvent> batch) {
    List<Value> events = new ArrayList<>();
    for (PendingEvent event : batch) {
      List<Value> ids = new ArrayList<>(event.listeners().size());
      event.listeners().forEach(each -> ids.add(each.id));
      EventContent content = event.content();
      if (makesCopies) {
        events.add(Value.list(new ListValue(ids), content.method(), content.arguments()));
      } else {
        ids.forEach(id -> events.add(Value.list(Value.list(id), content.method(), content.arguments())));
      }
    }
    return new ListValue(events);
  }

  @Override
  int prune() {
    int gone = super.prune();
    released += gone;
    if (gone > 0 && released >= MANY_RELEASED) {
      owner.host().run(this::deliver);
    }
    return gone;
  }

  /** In a new stream, the client learns which of its listeners the state has not kept. */
  @Override
  void restart() {
    formerStream = stream == null ? formerStream : stream;
    stream = null;
    if (poll != null) {
      take().fail(new Unavailable("the instance of '" + owner.reference().name() + "' has ended; poll again"));
    }
  }

  @Override
  void ended(HoldfastException why) {
    if (timer != null) {
      timer.stop();
    }
    if (poll != null) {
      take().fail(why);
    }
  }
}
