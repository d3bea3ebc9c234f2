package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.MessageDelivered;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.ReminderEnded;
import io.holdfast.actor.store.ActorFact.ReminderSet;
import io.holdfast.actor.store.ActorFact.Traced;
import io.holdfast.model.call.TraceContext;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus;

/** The traces of an actor's messages and reminders. Each is a fact of its own, so the others stay as they were. */
@ApiStatus.Internal
public final class ActorTraces {
  private static final String REMINDER = "reminder:";

  private final Map<String, Traced> byId = new TreeMap<>();
  private long bytes;

  /** Of the message or reminder that the fact begins or ends; null for other facts. */
  public static String idOf(ActorFact fact) {
    if (fact instanceof MessageSent sent) {
      return Long.toString(sent.number());
    } else if (fact instanceof MessageDelivered delivered) {
      return Long.toString(delivered.number());
    } else if (fact instanceof ReminderSet set) {
      return REMINDER + set.name();
    }
    return fact instanceof ReminderEnded ended ? REMINDER + ended.name() : null;
  }

  /** Takes every fact of the actor. */
  void apply(ActorFact fact) {
    if (fact instanceof Traced traced) {
      bytes += ActorData.weigh(traced) - ActorData.weigh(byId.put(traced.id(), traced));
    } else if (!byId.isEmpty() && idOf(fact) != null) {
      remove(idOf(fact));
    }
  }

  void endReminders() {
    byId.keySet().stream().filter(id -> id.startsWith(REMINDER)).toList().forEach(this::remove);
  }

  private void remove(String id) {
    bytes -= ActorData.weigh(byId.remove(id));
  }

  /** Of a message or a reminder; null if it has none. */
  public TraceContext of(ActorFact fact) {
    Traced traced = byId.isEmpty() ? null : byId.get(idOf(fact));
    return traced == null ? null : TraceContext.of(traced.traceparent(), traced.tracestate());
  }

  /** To be applied after the messages and reminders. */
  void addTo(List<ActorFact> snapshot) {
    byId.forEach((id, traced) -> snapshot.add(traced));
  }

  long bytes() {
    return bytes;
  }
}
