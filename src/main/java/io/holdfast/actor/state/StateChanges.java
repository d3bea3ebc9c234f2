package io.holdfast.actor.state;

import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.Deleted;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.ActorFact.MessageFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.EntryFacts;
import io.holdfast.actor.store.MessageBodies;
import io.holdfast.actor.store.StateNumbers.NumberedState;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The messages of {@link ChangesTo}. They are plain ones. */
@ApiStatus.Internal
public final class StateChanges {
  private static final String PUT = "put";

  private StateChanges() {
  }

  /** Null if the actor's changes go nowhere. */
  public static String queueOf(ActorSite actor) {
    return actor.actorClass() == null ? null : actor.actorClass().rules().changesTo().orElse(null);
  }

  /** @param state null after a deletion */
  public static ObjectCall call(ActorSite actor, long number, StateSet state, Collection<EntriesCounted> entries,
      List<ChangedEntries> changed) {
    Value item = JavaValues.toValue(new NumberedState(0, number, state, entries, 0).shown(actor.name(), changed));
    return new ObjectCall(queueOf(actor), PUT,
        Value.list(actor.actorClass().writesNotes() ? UnsetNotes.hidden(item, false) : item));
  }

  /** The call that these facts will cause, without its number; null for none. */
  public static ObjectCall causedBy(List<ActorFact> facts, ActorSite actor) {
    if (queueOf(actor) == null) {
      return null;
    }
    StateSet before = actor.data().state();
    StateSet after = before;
    for (ActorFact fact : facts) {
      after = StateSet.in(fact) != null ? StateSet.in(fact) : fact instanceof Deleted ? null : after;
    }
    List<ChangedEntries> changed = EntryFacts.changedBy(facts, actor.data());
    return after == before && changed.isEmpty() ? null : call(actor, 0, after, List.of(), changed);
  }

  /**
   * Whether the call is a change of this actor. Its class never hears of a refusal: if it changed the state then, that
   * change would be refused, too, without end.
   *
   * @param code null if no class is deployed
   */
  public static boolean isOne(ObjectCall call, String actor, ActorClass code) {
    return code != null && call.object().equals(code.rules().changesTo().orElse(null))
        && looksLikeOne(call, actor);
  }

  /** The same for a history, which knows no class. */
  public static boolean looksLikeOne(ObjectCall call, String actor) {
    return call.op().equals(PUT) && call.args() instanceof ListValue args && args.items().size() == 1
        && args.items().get(0) instanceof DictValue item && Value.of(actor).equals(item.get("actor"))
        && item.get("number") != null;
  }

  /** A drop takes the outbox with it, so the consumer would keep the actor for ever. */
  public static void requireMayDrop(ActorSite actor) {
    ActorData data = actor.data();
    if (queueOf(actor) != null && (data.state() != null
        || Stream.concat(data.outbox().stream().map(MessageSent::call), data.failed().stream().map(MessageFailed::call))
            .anyMatch(call -> isOne(call, actor.name(), actor.actorClass())
                || MessageBodies.isNote(call.args()) && call.object().equals(queueOf(actor))))) {
      throw new BadArguments("'" + actor.name() + "' sends its changes to '" + queueOf(actor) + "', which would not "
          + "hear of a drop. Delete its state with 'holdfast state NAME --delete', and drop it when 'holdfast failed' "
          + "has no change of it that waits or has failed");
    }
  }
}
