package io.holdfast.actor.outbox;

import io.holdfast.actor.code.Effects;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorData.Load;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import io.holdfast.model.call.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/**
 * The error of an operation that sends while its actor's outbox is full. A message would be tried again until there is
 * room, and that is for ever if outboxes wait for each other. So the error names the actors that it waits behind. The
 * sender's relay remembers it, also in another partition, and the sender's own error goes on from there.
 */
@ApiStatus.Internal
public final class FullOutbox {
  private static final int LONGEST_CHAIN = 16;
  /** How many outboxes the continuations of an actor may fill. This ends tasks that multiply for ever. */
  private static final int FOR_CONTINUATIONS = 10;

  private FullOutbox() {
  }

  /**
   * @param call of the operation; null for none
   * @param times how many outboxes the operation may fill
   */
  public static void requireRoom(OutboxOwner actor, ActorData data, Outboxes outboxes, Call call, Effects wanted,
      int times) {
    Predicate<Load> hasRoom = beside -> wanted.hasRoomInOutbox(beside, times);
    Load all = new Load(data.outbox().size(), data.outboxBytes());
    boolean isOwn = call instanceof Attempt own && own.from.equals(actor);
    if (hasRoom.test(all) || isOwn && holdsUpOutcomes(actor.name, data, hasRoom)
        && wanted.hasRoomInOutbox(all, FOR_CONTINUATIONS)) {
      return;
    } else if (!(isOwn && hasTooManyOutcomes(actor.name, data))) {
      throw error(actor.name, data, outboxes.messages, call, hasRoom);
    } else if (!hasRoom.test(all.minus(data.outboxByTarget().get(actor.name)))) { // results wait for this operation
      throw new TooLarge("the outbox of '" + actor.name + "' is full, at " + Effects.OUTBOX_LIMIT + ", and its results "
          + "wait for this call, which had no effect. Make fewer requests and tasks at a time, or smaller ones");
    }
  }

  /** Whether waiting would not help a message of the actor to itself, because the outcomes queue up behind it. */
  private static boolean holdsUpOutcomes(String actor, ActorData data, Predicate<Load> hasRoom) {
    return hasTooManyOutcomes(actor, data)
        || data.outcomes().outboxBytes() > 0 && !hasRoom.test(data.outboxByTarget().getOrDefault(actor, Load.NONE));
  }

  /** Results may be much larger than their requests. The others wait until these continuations have run. */
  public static boolean hasTooManyOutcomes(String actor, ActorData data) {
    return data.outboxBytes() > Effects.MOST_OUTBOX_BYTES && data.outcomes().outboxBytes() > 0
        && data.outboxByTarget().getOrDefault(actor, Load.NONE).bytes() > Effects.MOST_OUTBOX_BYTES;
  }

  private static HoldfastException error(String actor, ActorData data, MessageRelay relay, Call call,
      Predicate<Load> hasRoom) {
    String target = data.outbox().iterator().next().call().object();
    List<String> chain = new ArrayList<>(List.of(target));
    if (!target.equals(actor)) {
      relay.behind(target).stream().limit(LONGEST_CHAIN).forEach(chain::add);
    }
    int back = chain.indexOf(actor);
    List<String> behind = back < 0 ? chain : chain.subList(0, back + 1);
    String what = "the outbox of '" + actor + "' is full, at " + Effects.OUTBOX_LIMIT + ": its earliest message waits "
        + "for '" + String.join("', which waits for '", behind) + "'. ";
    boolean isOwn = call instanceof Attempt attempt && attempt.senderName().equals(actor);
    boolean isInCycle = back == 0 && isOwn || back > 0 && call != null && call.sender() instanceof Sender.Outbox;
    return isInCycle && !hasRoom.test(stuck(actor, target, data, relay))
        ? new TooLarge(what + "So it would never have room, and the call had no effect. Keep the backlog in a queue, "
            + "and send fewer messages at a time")
        : HoldfastException.behind(behind, new Unavailable(what + "The call had no effect; try again later"));
  }

  /** The messages whose targets wait for this actor. All others may yet leave, and make room. */
  private static Load stuck(String actor, String inCycle, ActorData data, MessageRelay relay) {
    return data.outboxByTarget().entrySet().stream()
        .filter(each -> each.getKey().equals(inCycle) || relay.behind(each.getKey()).contains(actor))
        .map(Map.Entry::getValue).reduce(Load.NONE, Load::plus);
  }
}
