package io.holdfast.object.reference;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An event that listeners of one mailbox get in a row. Each of these calls has a number, so that a client can confirm
 * a part. The list grows only until the {@link ListenerTable} seals the event, which it does before the event leaves.
 *
 * @param number that of the first call; ascends over all events of the instance
 * @param sharesContent with the event before, which could take no more listeners
 */
record PendingEvent(long number, List<RemoteListener> listeners, EventContent content, boolean sharesContent) {
  /** What an event counts besides its arguments, and what each of its listeners adds. */
  static final long OVERHEAD = 48;
  /** Limits apply between events, so one event must not grow without end. */
  static final int MOST_LISTENERS = 1_000;

  static PendingEvent of(long number, RemoteListener first, EventContent content, boolean sharesContent) {
    List<RemoteListener> listeners = new ArrayList<>(Math.min(first.mailbox.registered.size(), 16));
    listeners.add(first);
    return new PendingEvent(number, listeners, content, sharesContent);
  }

  /** For a batch; it takes no more listeners. */
  static PendingEvent gap(long number, RemoteListener listener) {
    return new PendingEvent(number, Collections.singletonList(listener), EventContent.GAP, false);
  }

  /** The number after that of its last call. */
  long end() {
    return number + listeners.size();
  }

  long bytesToSend() {
    return content.weight() + OVERHEAD * (1 + listeners.size());
  }

  long bytesInHeap() {
    return bytesToSend() - (sharesContent ? content.weight() : 0);
  }

  boolean isGap() {
    return content == EventContent.GAP;
  }

  /** Whether this is the same event for another listener. That never holds for a queue or an object, which has one. */
  boolean continuesWith(RemoteListener listener, EventContent its) {
    return listeners.get(listeners.size() - 1).id.value() != listener.id.value() && content.isSurelySame(its);
  }

  /** The same event for the listeners at these positions. */
  PendingEvent part(int from, int to) {
    return new PendingEvent(number + from, new ArrayList<>(listeners.subList(from, to)), content, sharesContent);
  }
}
