package io.holdfast.actor;

import io.holdfast.actor.ActorData.Load;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The error of an operation that sends while its actor's outbox is full. A message would be tried again until there is
 * room, and that is for ever if outboxes wait for each other. So the error names the actors that it waits behind. The
 * sender's relay remembers it, also in another partition, and the sender's own error goes on from there.
 */
final class FullOutbox {
  private static final String BEGINNING = "Unavailable: the outbox of ";
  private static final Pattern WAITS = Pattern.compile("waits for '([^']*)'");
  private static final int LONGEST_CHAIN = 16;

  private FullOutbox() {
  }

  /**
   * @param message the call of the operation, if it is a message; else null
   * @param hasRoom whether the operation's messages would have room beside so many
   */
  static HoldfastException error(String actor, ActorData data, MessageRelay relay, Call message,
      Predicate<Load> hasRoom) {
    String target = data.outbox().iterator().next().call().object();
    List<String> chain = new ArrayList<>(List.of(target));
    String trouble = target.equals(actor) ? "" : relay.troubleAt(target);
    if (trouble.startsWith(BEGINNING)) {
      WAITS.matcher(trouble).results().limit(LONGEST_CHAIN).forEach(found -> chain.add(found.group(1)));
    }
    int back = chain.indexOf(actor);
    String what = "the outbox of '" + actor + "' is full, at " + Effects.OUTBOX_LIMIT + ": its earliest message waits "
        + "for '" + String.join("', which waits for '", back < 0 ? chain : chain.subList(0, back + 1)) + "'. ";
    boolean isOwn = message instanceof Attempt attempt && attempt.senderName().equals(actor);
    boolean isInCycle = back == 0 && isOwn || back > 0 && message != null;
    return isInCycle && !hasRoom.test(stuck(actor, target, data, relay))
        ? new TooLarge(what + "So it would never have room, and the call had no effect. Keep the backlog in a queue, "
            + "and send fewer messages at a time")
        : new Unavailable(what + "The call had no effect; try again later");
  }

  /** The rest of the outbox waits until this operation has run. */
  static HoldfastException forEver(String actor) {
    return new TooLarge("the outbox of '" + actor + "' is full, at " + Effects.OUTBOX_LIMIT + ", and its results wait "
        + "for this call, which had no effect. Make fewer requests and tasks at a time, or smaller ones");
  }

  /** The messages whose targets wait for this actor. All others may yet leave, and make room. */
  private static Load stuck(String actor, String inCycle, ActorData data, MessageRelay relay) {
    String waitsForActor = "waits for '" + actor + "'";
    return data.outboxByTarget().entrySet().stream()
        .filter(each -> each.getKey().equals(inCycle) || relay.troubleAt(each.getKey()).contains(waitsForActor))
        .map(Map.Entry::getValue).reduce(Load.NONE, Load::plus);
  }
}
