package io.holdfast.actor.outbox;

import io.holdfast.actor.code.Activation;
import io.holdfast.actor.code.ActorClass;
import io.holdfast.actor.outbox.OutboxOwner.Delivery;
import io.holdfast.actor.state.StateChanges;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.Author;
import io.holdfast.model.call.RequestResults;
import io.holdfast.model.call.Sender;
import io.holdfast.object.session.KeptFailures;
import org.jetbrains.annotations.ApiStatus;

/** One attempt of the {@link MessageRelay} to deliver a message. */
@ApiStatus.Internal
public final class Attempt extends PromisedCall implements Activation.FromOutbox {
  /** Begins the holder of a message that waits for a class that can run it. A message holds nothing else. */
  private static final String TO_ACTOR = "to an actor";
  /** For an object that nobody has created. Meanwhile the message is tried every second, and holds the floors down. */
  private static final long LONGEST_WAIT_FOR_OBJECT_MS = 3_600_000;

  final MessageSent message;
  final OutboxOwner from;
  final Outboxes outboxes;
  final Attempt before; // in its round; null for the first
  final PartitionLayout layout; // when it was made
  volatile boolean isWithdrawn;
  private final MessageRelay.Message sent;
  private final boolean mayWaitForObject;
  private volatile boolean hasFoundOperation;

  Attempt(Outboxes outboxes, MessageRelay.Message sent, long floor, Attempt before, PartitionLayout layout) {
    super(new CallData(CallTarget.of(sent.call().object()), sent.call().op(), Arguments.of(sent.call().args()),
        new Caller(Sender.outbox(outboxes.host.partition(), layout.partitionOf(sent.call().object())).session(),
            holder(sent, outboxes), sent.number, floor), NO_DEADLINE, null, null, sent.trace));
    mayWaitForObject = outboxes.loop.nowMs() - sent.sinceMs < LONGEST_WAIT_FOR_OBJECT_MS;
    this.outboxes = outboxes;
    this.sent = sent;
    from = sent.sender;
    message = sent.fact;
    this.before = before;
    this.layout = layout;
    madeBy(sent.isOutcome ? Author.of(Author.AuthorKind.OUTCOME, "") : Author.of(Author.AuthorKind.ACTOR, from.name));
    if (leavesPartition()) {
      mayBeCopy(); // of what an earlier leader has sent
    }
  }

  private static String holder(MessageRelay.Message sent, Outboxes outboxes) {
    String waits = sent.fact.toActor() && !handlesRefusal(sent, outboxes) ? TO_ACTOR : "";
    return sent.wantsResult ? waits + RequestResults.WANTED : waits;
  }

  private static boolean handlesRefusal(MessageRelay.Message sent, Outboxes outboxes) {
    ActorClass code = outboxes.classes.find(sent.sender.counts.type);
    return sent.hasOrElse
        || code != null && code.handlesRefusals() && !StateChanges.isOne(sent.call(), sent.sender.name, code);
  }

  /** Whether the call is a message that waits for a class that can read its arguments. */
  public static boolean waitsForCode(Call call) {
    return call.sender() instanceof Sender.Outbox && call.caller().holder().startsWith(TO_ACTOR);
  }

  public String senderName() {
    return from.name;
  }

  @Override
  public boolean isOutcome() {
    return sent.isOutcome;
  }

  @Override
  public MessageSent fact() {
    return message;
  }

  boolean leavesPartition() {
    return sender() instanceof Sender.OtherOutbox;
  }

  @Override
  public HoldfastException refusalOfTurn() {
    return before == null || before.madeFacts() ? null : new Unavailable("an earlier message comes first");
  }

  /**
   * The class of its target has the operation. Whatever is missing from now on, that operation misses.
   *
   * @return false for an outcome that its actor no longer expects
   */
  public boolean arrivesAt(ActorData target) {
    hasFoundOperation = true;
    OutcomeExpected own = target.outcomes().of(message.number()); // null if the actor that has sent it was dropped
    return !isOutcome() || own != null && !own.dropped();
  }

  /** Null if the target has taken the message. */
  HoldfastException failure() {
    return KeptFailures.unwrap((HoldfastException) answer().cause());
  }

  Delivery delivery() {
    return new Delivery(message, answer().result(), failure(), null);
  }

  /** Whether the target has taken or refused the message. Otherwise it may take it later. */
  boolean isFinal() {
    if (isWithdrawn && failure() instanceof Cancelled || waitsForObject()) {
      return false;
    } else if (leavesPartition()) { // where the type is known, an actor without its class is unavailable
      String type = ActorNames.type(target().name());
      return !(KeptFailures.mayBeOfTheWay((HoldfastException) answer().cause())
          || failure() instanceof NoSuchObject && message.toActor() && !layout.actorTypes().containsKey(type));
    }
    boolean lacksClass = !hasFoundOperation
        && (failure() instanceof NoSuchObject || failure() instanceof NoSuchOperation);
    return madeFacts() || !(failure() instanceof Unavailable || lacksClass && message.toActor());
  }

  /** Somebody may yet create the target. A sender that handles the refusal is told instead. */
  private boolean waitsForObject() {
    boolean isMissing = answer().cause() instanceof NoSuchObject // another partition wraps one of the target's code
        && (leavesPartition() || !hasFoundOperation && !madeFacts());
    return isMissing && mayWaitForObject && !Names.isAnonymous(target().name()) && !handlesRefusal(sent, outboxes);
  }
}
