package io.holdfast.object.reference;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Names;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.reference.ReferenceNames;
import io.holdfast.system.Backoff;
import io.holdfast.value.IntValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The mailbox of a queue that gets events as items, or of a shared object that gets them as calls. */
final class PushedMailbox extends Mailbox {
  /** Nothing is added to a queue that is this long, because nobody may be reading it. */
  static final int LONGEST_QUEUE = 10_000;
  private static final Logger log = LoggerFactory.getLogger(PushedMailbox.class);
  private static final int MOST_AT_ONCE = 1_000;
  private static final Backoff PAUSES = new Backoff(20, 1_000);
  /** A receiver that takes nothing for so long has ended. */
  private static final long PATIENCE_MS = 600_000;
  private static final Value MISSED = Value.of("$missed");
  private static final Value END = Value.of("$ended");

  final RefValue receiver;
  // on the object's context
  private boolean isSending;
  private boolean mayHaveMissed;
  private boolean hasWarned;
  private int atOnce;
  private int refusals;
  private long refusedSinceMs;

  PushedMailbox(ListenerTable listeners, String key, RefValue receiver) {
    super(listeners, key);
    this.receiver = receiver;
    atOnce = isQueue(receiver) ? MOST_AT_ONCE : 1;
  }

  /** The type of an actor may have any name. */
  static boolean isQueue(RefValue object) {
    return (object.type().equals("queue") || object.type().equals("joinable_queue"))
        && !(object.incarnation() == CallTarget.ANY && object.type().equals(ActorNames.type(object.name())));
  }

  @Override
  void deliver() {
    if (isSending || hasEnded) {
      return;
    }
    List<PendingEvent> batch;
    synchronized (listeners) {
      batch = mayHaveMissed ? List.of(PendingEvent.gap(-1, null)) : batch(atOnce);
      if (batch.isEmpty() && takesFarewell()) {
        boolean ends = registered.isEmpty() && listeners.remove(this); // unless it was passed again
        owesNotice &= ends;
      }
    }
    if (hasEnded) {
      ended(null);
    } else if (!batch.isEmpty()) {
      isSending = true;
      (isQueue(receiver) ? put(batch) : call(batch.get(0)))
          .onComplete(done -> owner.host().run(() -> sent(batch, done.cause())));
    }
  }

  private Future<?> put(List<PendingEvent> batch) {
    return owner.services().call(receiver, "size", Arguments.none()).compose(size ->
        size instanceof IntValue items && items.value() < LONGEST_QUEUE ? putItems(batch.stream()
            .map(PushedMailbox::itemOf).toList())
            : Future.failedFuture(new Full("it has " + LONGEST_QUEUE + " items")),
        unread -> Future.failedFuture(HoldfastException.ofCallNotMade(unread)));
  }

  private static TupleValue itemOf(PendingEvent event) {
    return Value.tuple(event.isGap() ? MISSED : Value.of(nameOf(event)), event.content().arguments());
  }

  private Future<Value> putItems(List<TupleValue> items) {
    return owner.services().call(receiver, "put_many", Arguments.positional(Value.list(items), Value.of(0)));
  }

  private Future<?> call(PendingEvent event) {
    return event.isGap() ? Future.failedFuture(new HoldfastException.Gap("it may have missed events"))
        : owner.services().call(receiver, nameOf(event),
            Arguments.positional(event.content().arguments().items()).forOverload(Arguments.BEST_FIT));
  }

  private static String nameOf(PendingEvent event) {
    return ((StringValue) event.content().method()).value().split("\\(")[0];
  }

  private void sent(List<PendingEvent> batch, Throwable failure) {
    boolean isFull = isQueue(receiver) && (failure instanceof Full || failure instanceof TooLarge);
    // The method of another object may have run, and have passed on the error of a call of its own.
    if (isFull || isQueue(receiver) && (failure instanceof Unavailable || failure instanceof Timeout)) {
      atOnce = Math.max(1, isFull ? batch.size() / 2 : atOnce);
      retry((HoldfastException) failure);
      return;
    } else if (isQueue(receiver) ? failure != null && !(failure instanceof Unknown) : isGone(failure)) {
      listeners.end(this, (HoldfastException) failure);
      return;
    } else if (failure != null) {
      warn(failure);
    }
    synchronized (listeners) {
      confirm(batch.get(batch.size() - 1).end());
    }
    mayHaveMissed = failure != null && isQueue(receiver);
    atOnce = isQueue(receiver) && refusals == 0 ? Math.min(atOnce + 1, MOST_AT_ONCE) : atOnce;
    refusals = 0;
    isSending = false;
    deliver();
  }

  private boolean isGone(Throwable failure) {
    return (failure instanceof ObjectGone || failure instanceof NoSuchObject)
        && Stream.of(receiver.name(), ReferenceNames.rootOf(receiver.name()))
            .anyMatch(name -> name.equals(((HoldfastException) failure).about()));
  }

  private void retry(HoldfastException refusal) {
    long nowMs = owner.host().clock().nowMs();
    refusedSinceMs = refusals == 0 ? nowMs : refusedSinceMs;
    if (nowMs - refusedSinceMs >= PATIENCE_MS) {
      warn(refusal);
      listeners.end(this, refusal);
    } else if (!hasEnded) {
      owner.host().clock().after(PAUSES.pauseMs(refusals++), () -> {
        isSending = false;
        deliver();
      });
    }
  }

  /** The message of a user's exception may quote the event. */
  private void warn(Throwable failure) {
    String why = "The listener '" + (Names.isAnonymous(receiver.name()) ? "~" : ReferenceNames.rootOf(receiver.name()))
        + "' has not taken them (" + (failure instanceof Failed failed ? failed.type()
            : failure.getClass().getSimpleName()) + "). Check that it runs, and has the methods of the interface.";
    listeners.reportDropped(1, why);
    if (!hasWarned) {
      hasWarned = true;
      log.warn("'{}' has dropped events. {}", owner.reference().name(), why);
    }
  }

  @Override
  void ended(HoldfastException why) {
    if (isQueue(receiver) && (owesNotice || !registered.isEmpty()) && !listeners.continuesElsewhere) {
      putItems(List.of(Value.tuple(END, Value.list())));
    }
  }
}
