package io.holdfast.object.reference;

import io.holdfast.model.binding.ResultLimit;
import io.holdfast.model.reference.ListenerType.ListenerMethod;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.value.ListValue;
import io.holdfast.value.Weight;
import java.util.Arrays;

/**
 * Converts the events of one instance to values. An event that cannot change is converted once for all listeners that
 * get it in a row. Any other is converted for each, because the sender may change it in between. Thread-safe.
 */
final class EventWriter {
  private static final long LARGEST_EVENT = 2 << 20;

  private final ReferenceScope scope;
  private volatile WrittenEvent latest; // null for none

  private record WrittenEvent(ListenerMethod event, Object[] arguments, EventContent content) {
  }

  EventWriter(ReferenceScope scope) {
    this.scope = scope;
  }

  /** Throws what the conversion throws, or an {@link IllegalArgumentException} if the event is too large. */
  EventContent write(ListenerMethod event, Object[] arguments) {
    if (!ListenerMethod.cannotChange(arguments)) {
      return convert(event, arguments);
    }
    WrittenEvent known = latest;
    if (known == null || known.event != event || !Arrays.equals(known.arguments, arguments)) {
      known = new WrittenEvent(event, arguments, convert(event, arguments));
      latest = known;
    }
    return known.content;
  }

  private EventContent convert(ListenerMethod event, Object[] arguments) {
    ListValue values = scope.apply(() -> ResultLimit.convert(arguments, event::write));
    long weight = Weight.of(values, LARGEST_EVENT + 1);
    if (weight > LARGEST_EVENT) {
      throw new IllegalArgumentException("it has more than " + LARGEST_EVENT + " bytes, the limit; send it in parts");
    }
    return new EventContent(event.name(), values, weight);
  }

  /** So that an idle object does not keep its last event. */
  void forget() {
    latest = null;
  }
}
