package io.holdfast.actor;

import io.holdfast.actor.ActorFact.MessageSent;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.ActorNames;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallData;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.Names;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.Sender;
import io.holdfast.model.TraceContext;
import io.holdfast.object.KeptFailures;
import io.holdfast.object.Loop;
import io.holdfast.overview.FailedMessage;
import io.holdfast.overview.Overview.Event;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Delivers the messages in the outboxes of all actors. Thread-safe.
 *
 * <p><b>Once.</b> A message is a numbered call in the session {@link Sender.OwnOutbox}, so its target remembers the
 * answer as it does a client's. The number is in the sender's fact, and is the same after a crash. Each call tells the
 * target the lowest number that may still come to it, so the target forgets the answers below.
 *
 * <p><b>In order.</b> The messages of one sender to one target are a {@link Lane}. They leave in rounds, and the next
 * round begins when the sender has stored the outcome of this one. Within a round, a message runs only if the one
 * before it has changed the target. Any other may have to be repeated, and must not be overtaken.
 *
 * <p><b>To another partition,</b> a message travels like a client's call, in {@link Sender.OtherOutbox a session} of
 * this partition, and a round has one message. The target cannot see this relay, so it keeps the answer until its
 * partition has stored one of the {@link #floors}, and refuses what is below.
 */
final class MessageRelay {
  /** The holder in the call of a message that waits for a class that can run it. A message holds nothing else. */
  static final String TO_ACTOR = "to an actor";
  /** For an object that nobody has created. Meanwhile the message is tried every second, and holds the floors down. */
  private static final long LONGEST_WAIT_FOR_OBJECT_MS = 3_600_000;
  private static final int LONGEST_ROUND = 256;
  /** How long an operator waits for a target to give up a message. */
  private static final long LONGEST_WITHDRAWAL_MS = 2_000;
  /** To one target: well below the answers that it keeps for a session. */
  private static final int MOST_UNDER_WAY = 2_048;
  private static final long FIRST_PAUSE_MS = 20;
  private static final long LONGEST_PAUSE_MS = 1_000;
  /** So many targets are called at the start before others on the event loop get their turn. */
  private static final int AT_ONCE = 256;
  /** Targets that are looked at for the operator. */
  private static final int MOST_LOOKED_AT = 10_000;

  /** A message that is not delivered, or whose sender has not stored that yet. */
  static final class Message {
    final MessageSent fact;
    private final TraceContext trace; // null for none
    private final Lane lane;
    private final long sinceMs;
    private boolean isDurable;
    private boolean isWithdrawn; // it is about to be discarded
    private Attempt attempt; // in the round that is under way; after that, only a refusal that is not stored yet

    private Message(MessageSent fact, TraceContext trace, Lane lane, long sinceMs) {
      this.fact = fact;
      this.trace = trace;
      this.lane = lane;
      this.sinceMs = sinceMs;
    }
  }

  /** The messages of one sender to one target. There is at least one. */
  private static final class Lane {
    private final ActorCell sender;
    private final Target target;
    private final Deque<Message> messages = new ArrayDeque<>(2);
    private int round = 4; // how many leave next; grows while all of them run
    private boolean isUnderWay;

    Lane(ActorCell sender, Target target) {
      this.sender = sender;
      this.target = target;
    }

    long first() {
      return messages.element().fact.number();
    }
  }

  /** An object for which there are messages. */
  private static final class Target {
    private final String name;
    private final Map<ActorCell, Lane> lanes = new HashMap<>(2);
    private final TreeSet<Lane> byAge = new TreeSet<>(Comparator.comparingLong(Lane::first));
    private final TreeSet<Lane> ready = new TreeSet<>(Comparator.comparingLong(Lane::first));
    private int underWay;
    private boolean pauses;
    private long pauseMs; // 0 if the latest round has delivered something
    private String trouble; // why it has not

    Target(String name) {
      this.name = name;
    }
  }

  /** One attempt to deliver a message. */
  final class Attempt extends PromisedCall {
    private final MessageSent message;
    private final ActorCell sender;
    private final Attempt before; // in its round; null for the first
    private final PartitionLayout layout; // when it was made
    private final boolean mayWaitForObject;
    private volatile boolean hasFoundOperation;
    private volatile boolean isWithdrawn;

    Attempt(MessageSent message, TraceContext trace, ActorCell sender, long ageMs, long floor, Attempt before,
        PartitionLayout layout) {
      super(new CallData(CallTarget.of(message.call().object()), message.call().op(),
          Arguments.of(message.call().args()),
          new Caller(Sender.outbox(host.partition(), layout.partitionOf(message.call().object())).session(),
              message.toActor() && !handlesRefusals(sender) ? TO_ACTOR : "", message.number(), floor),
          NO_DEADLINE, null, null, trace));
      mayWaitForObject = ageMs < LONGEST_WAIT_FOR_OBJECT_MS;
      this.sender = sender;
      this.message = message;
      this.before = before;
      this.layout = layout;
      if (leavesPartition()) {
        mayBeCopy(); // of what an earlier leader has sent
      }
    }

    String senderName() {
      return sender.name;
    }

    boolean leavesPartition() {
      return sender() instanceof Sender.OtherOutbox;
    }

    @Override
    public HoldfastException refusalOfTurn() {
      return before == null || before.madeFacts() ? null : new Unavailable("an earlier message comes first");
    }

    /** The class of its target has the operation. Whatever is missing from now on, that operation misses. */
    void foundOperation() {
      hasFoundOperation = true;
    }

    /** Null if the target has taken the message. */
    HoldfastException failure() {
      return KeptFailures.unwrap((HoldfastException) answer().cause());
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

    /** Somebody may yet create the target. A class that handles refusals is told instead. */
    private boolean waitsForObject() {
      boolean isMissing = answer().cause() instanceof NoSuchObject // another partition wraps one of the target's code
          && (leavesPartition() || !hasFoundOperation && !madeFacts());
      return isMissing && mayWaitForObject && !Names.isAnonymous(target().name()) && !handlesRefusals(sender);
    }

    MessageRelay relay() {
      return MessageRelay.this;
    }
  }

  private record Round(Lane lane, List<Attempt> attempts) {
  }

  private final ActorHost host;
  private final Loop loop;
  private final Map<String, Target> targets = new LinkedHashMap<>(); // guarded by this, as is all within them
  private final Map<Integer, Long> latestDelivered = new TreeMap<>(); // guarded by this; by other partitions
  private boolean hasStarted; // guarded by this
  private volatile boolean closed;

  MessageRelay(ActorHost host, Loop loop) {
    this.host = host;
    this.loop = loop;
  }

  private static boolean handlesRefusals(ActorCell sender) {
    ActorClass code = sender.shard.table().classes().find(sender.counts.type);
    return code != null && code.handlesRefusals();
  }

  // ---------------------------------------------------------------- messages come

  /** Numbers a new message. It is noted in the same step, or a later one could tell the target too high a floor. */
  synchronized Message add(ActorCell sender, MessageSent unnumbered, TraceContext trace) {
    return note(sender, new MessageSent(host.journal().newNumber(), unnumbered.call(), unnumbered.toActor()), trace);
  }

  /** Notes a message from the journal. Those of one sender come in their order. */
  synchronized void restore(ActorCell sender, MessageSent message, TraceContext trace) {
    durable(note(sender, message, trace));
  }

  private Message note(ActorCell sender, MessageSent fact, TraceContext trace) {
    Target target = targets.computeIfAbsent(fact.call().object(), Target::new);
    Lane lane = target.lanes.computeIfAbsent(sender, first -> new Lane(sender, target));
    Message message = new Message(fact, trace, lane, loop.nowMs());
    lane.messages.add(message);
    if (lane.messages.size() == 1) {
      target.byAge.add(lane);
    }
    sender.counts.waiting.incrementAndGet();
    sender.messages++;
    return message;
  }

  private void durable(Message message) {
    message.isDurable = true;
    offer(message.lane);
  }

  private static void offer(Lane lane) {
    if (!lane.isUnderWay && !lane.messages.isEmpty() && lane.messages.element().isDurable
        && !lane.messages.element().isWithdrawn) {
      lane.target.ready.add(lane);
    }
  }

  /** All messages of the journal are known, so the floors are true. */
  void start() {
    List<Target> all;
    synchronized (this) {
      hasStarted = true;
      all = List.copyOf(targets.values());
    }
    deliverAll(all.iterator());
  }

  private void deliverAll(Iterator<Target> rest) {
    for (int left = AT_ONCE; left > 0 && rest.hasNext(); left--) {
      deliver(rest.next());
    }
    if (rest.hasNext() && !closed) {
      loop.run(() -> deliverAll(rest));
    }
  }

  /** The turns that have sent these messages are durable. */
  void release(List<Message> messages) {
    synchronized (this) {
      messages.forEach(this::durable);
    }
    Target latest = null;
    for (Message message : messages) {
      if (message.lane.target != latest) {
        latest = message.lane.target;
        deliver(latest);
      }
    }
  }

  /** The sender was dropped, and its outbox with it. */
  synchronized void forget(ActorCell sender, Collection<MessageSent> outbox) {
    for (MessageSent message : outbox) {
      Target target = targets.get(message.call().object());
      Lane lane = target == null ? null : target.lanes.get(sender);
      if (lane != null) {
        remove(lane, lane.messages::clear);
      }
    }
  }

  /** Removes messages of a lane, and then what has none left. */
  private void remove(Lane lane, Runnable removal) {
    Target target = lane.target;
    target.byAge.remove(lane);
    target.ready.remove(lane);
    int before = lane.messages.size();
    removal.run();
    int count = before - lane.messages.size();
    lane.sender.counts.waiting.addAndGet(-count);
    lane.sender.messages -= count;
    if (!lane.messages.isEmpty()) {
      target.byAge.add(lane);
    } else if (target.lanes.remove(lane.sender, lane) && target.lanes.isEmpty()) {
      targets.remove(target.name);
    }
  }

  // ---------------------------------------------------------------- and leave

  private void deliver(Target target) {
    for (Round round : nextRounds(target)) {
      round.attempts.stream().filter(attempt -> !attempt.answer().isComplete())
          .forEach(attempt -> host.deliver(attempt, attempt.before != null));
      ActorShard shard = round.lane.sender.shard;
      Future.join(round.attempts.stream().map(Attempt::answer).toList())
          .onComplete(answered -> shard.loop().run(() -> tellSender(round)));
    }
  }

  /** The earliest messages leave first: the target has to keep the answers of all later ones until then. */
  private synchronized List<Round> nextRounds(Target target) {
    List<Round> rounds = new ArrayList<>(1);
    while (hasStarted && !closed && !target.pauses && target.underWay < MOST_UNDER_WAY && !target.ready.isEmpty()) {
      Lane lane = target.ready.pollFirst();
      List<Attempt> attempts = new ArrayList<>(Math.min(lane.round, lane.messages.size()));
      long floor = target.byAge.first().first();
      PartitionLayout layout = host.layout();
      Attempt latest = null;
      for (Message message : lane.messages) {
        if (!message.isDurable || message.isWithdrawn || attempts.size() == lane.round
            || latest != null && (latest.leavesPartition() || latest.answer().isComplete())) {
          break;
        }
        latest = message.attempt != null && latest == null ? message.attempt
            : new Attempt(message.fact, message.trace, lane.sender, loop.nowMs() - message.sinceMs, floor, latest,
                layout);
        message.attempt = latest;
        attempts.add(latest);
      }
      lane.isUnderWay = true;
      target.underWay += attempts.size();
      rounds.add(new Round(lane, attempts));
    }
    return rounds;
  }

  /** On the loop of the sender. */
  private void tellSender(Round round) {
    ActorCell cell = round.lane.sender;
    boolean isStale = closed || cell.shard.table().journal().refusal(true) != null; // as after the end of a term
    if (isStale || cell.isRemoved || !round.attempts.get(0).isFinal()) {
      end(round, 0);
      return;
    }
    LoadedActor sender = cell.shard.load(cell);
    int[] told = {0};
    sender.runtime.inKeptTurn(() -> {
      for (Attempt attempt : round.attempts) {
        if (!attempt.isFinal() || !sender.object().delivered(attempt.message, attempt.failure())) {
          break;
        }
        told[0]++;
      }
    }).onComplete(kept -> end(round, kept.succeeded() ? told[0] : 0));
  }

  /** @param delivered of how many of its messages the sender has stored the outcome */
  private void end(Round round, int delivered) {
    Lane lane = round.lane;
    Target target = lane.target;
    synchronized (this) {
      target.underWay -= round.attempts.size();
      lane.isUnderWay = false;
      if (!lane.messages.isEmpty()) { // else its sender was dropped
        lane.round = delivered == round.attempts.size() ? Math.min(2 * lane.round, LONGEST_ROUND) : delivered + 1;
        long last = delivered == 0 ? 0 : round.attempts.get(delivered - 1).message.number();
        remove(lane, () -> {
          while (!lane.messages.isEmpty() && lane.messages.element().fact.number() <= last) { // some may be discarded
            lane.messages.remove();
          }
        });
        lane.messages.stream().limit(round.attempts.size()).filter(message -> message.attempt != null
            && (message.attempt.failure() == null || !message.attempt.isFinal())) // a refusal is not asked for twice
            .forEach(message -> message.attempt = null);
        offer(lane);
        if (delivered > 0) {
          noteDelivered(round.attempts.get(0));
          target.pauseMs = 0;
          target.trouble = null;
        } else {
          pause(target, round.attempts.get(0));
        }
      }
    }
    deliver(target);
  }

  private void noteDelivered(Attempt attempt) {
    if (attempt.leavesPartition()) {
      latestDelivered.merge(attempt.layout.partitionOf(attempt.target().name()), attempt.message.number(), Math::max);
    }
  }

  private void pause(Target target, Attempt first) {
    HoldfastException why = first.failure(); // null if the target has taken it, and the sender could not store that
    target.trouble = why == null || first.isWithdrawn ? null : !first.isFinal() ? why.toString()
        : "It has failed, and is kept as failed when its sender's class can run and no host has version 0.3. " + why;
    if (!target.pauses && !closed) {
      target.pauses = true;
      target.pauseMs = Math.min(Math.max(FIRST_PAUSE_MS, 2 * target.pauseMs), LONGEST_PAUSE_MS);
      loop.after(target.pauseMs, () -> {
        synchronized (this) {
          target.pauses = false;
        }
        deliver(target);
      });
    }
  }

  // ---------------------------------------------------------------- an operator looks at them

  /** Those of the outbox that are not simply on their way, the earliest of each target first. */
  synchronized List<Message> waiting(ActorCell sender, Collection<MessageSent> outbox) {
    return outbox.stream().map(message -> targets.get(message.call().object())).filter(Objects::nonNull).distinct()
        .map(target -> target.lanes.get(sender)).filter(lane -> lane != null && waits(lane))
        .flatMap(lane -> lane.messages.stream()).filter(message -> message.isDurable)
        // one that was taken stays in its lane while a later one of its round waits at the target
        .filter(message -> message.attempt == null || !message.attempt.answer().succeeded()).toList();
  }

  private boolean waits(Lane lane) {
    return lane.target.trouble != null || loop.nowMs() - lane.messages.element().sinceMs >= StallWatch.NOTABLE_MS;
  }

  /** Tells the name of each actor that has such messages. */
  synchronized void sendersThatWait(Consumer<String> taker) {
    targets.values().forEach(target -> target.lanes.values().stream().filter(this::waits)
        .forEach(lane -> taker.accept(lane.sender.name)));
  }

  synchronized FailedMessage shown(Message message) {
    Lane lane = message.lane;
    return new FailedMessage(lane.sender.name, Long.toString(message.fact.number()), true, Optional.empty(),
        message.fact.call(), loop.nowMs() - message.sinceMs, 0,
        lane.messages.peek() != message || lane.target.trouble == null ? "" : ActorObject.shown(lane.target.trouble),
        "");
  }

  /** Why the latest message for this object has to be tried again; empty if none has. */
  synchronized String troubleAt(String object) {
    Target target = targets.get(object);
    return target == null || target.trouble == null ? "" : target.trouble;
  }

  /** Tries these now, also those whose refusals could not be stored. */
  void retry(List<Message> messages) {
    synchronized (this) {
      for (Message message : messages) {
        message.attempt = message.lane.isUnderWay ? message.attempt : null;
        message.lane.target.pauses = false;
      }
    }
    deliverTo(messages);
  }

  private void deliverTo(List<Message> messages) {
    messages.stream().map(message -> message.lane.target).distinct().forEach(this::deliver);
  }

  /**
   * Stops these messages, and cancels those that wait at their targets. They keep their places until {@link
   * #endWithdrawal}: the next leader sends them again, unless their end is durable.
   *
   * @return those that can be discarded. The others have arrived, or their targets are still at work on them
   */
  Future<List<Message>> withdraw(List<Message> messages) {
    List<Message> own = new ArrayList<>();
    List<Attempt> underWay = new ArrayList<>();
    synchronized (this) {
      messages.stream().filter(message -> !message.isWithdrawn && !message.lane.messages.isEmpty()).forEach(own::add);
      for (Message message : own) {
        message.isWithdrawn = true;
        if (message.lane.messages.element() == message) {
          message.lane.target.ready.remove(message.lane);
        }
        if (message.attempt != null && !message.attempt.answer().isComplete()) {
          message.attempt.isWithdrawn = true;
          underWay.add(message.attempt);
        }
      }
    }
    underWay.forEach(Attempt::cancel);
    Promise<Void> quiet = Promise.promise();
    Future.join(underWay.stream().map(Attempt::answer).toList()).onComplete(answered -> quiet.tryComplete());
    loop.after(LONGEST_WITHDRAWAL_MS, quiet::tryComplete);
    return quiet.future().map(now -> {
      Map<Boolean, List<Message>> stopped;
      synchronized (this) {
        stopped = own.stream().collect(Collectors.partitioningBy(message -> message.attempt == null
            || message.attempt.answer().isComplete() && (!message.attempt.isFinal() || !message.lane.isUnderWay)));
      }
      endWithdrawal(stopped.get(false), false);
      return stopped.get(true);
    });
  }

  /** @param areDiscarded whether the journal has their end */
  void endWithdrawal(List<Message> messages, boolean areDiscarded) {
    synchronized (this) {
      Set<Message> all = Set.copyOf(messages);
      messages.forEach(message -> message.isWithdrawn = false);
      messages.stream().map(message -> message.lane).distinct().filter(lane -> !lane.messages.isEmpty())
          .forEach(lane -> {
            remove(lane, () -> lane.messages.removeIf(message -> areDiscarded && all.contains(message)));
            offer(lane);
          });
    }
    deliverTo(messages);
  }

  // ---------------------------------------------------------------- what others ask

  /**
   * For each partition that has got messages since this was last asked: the number below which no leader of this
   * partition will send one again. It is never above a durable number, because the next leader goes on from those.
   */
  synchronized Map<Integer, Long> floors() {
    if (latestDelivered.isEmpty()) {
      return Map.of();
    }
    long earliest = targets.values().stream().mapToLong(target -> target.byAge.first().first()).min()
        .orElse(Long.MAX_VALUE);
    Map<Integer, Long> floors = new TreeMap<>();
    latestDelivered.forEach((partition, latest) -> floors.put(partition, Math.min(earliest, latest + 1)));
    latestDelivered.values().removeIf(latest -> latest < earliest);
    return floors;
  }

  /** Whether a message for this object may still come, or come again. */
  synchronized boolean hasMessagesFor(String object) {
    return targets.containsKey(object);
  }

  /** False also for a message of an earlier leader that was long under way. Its target may have forgotten it. */
  boolean hasSent(Call call) {
    return !closed && call instanceof Attempt attempt && attempt.relay() == this;
  }

  /** For each type of sender, the message that has waited longest. */
  synchronized Map<ActorCounts, Event> longestWaiting() {
    Map<ActorCounts, Message> oldest = new HashMap<>();
    targets.values().stream().limit(MOST_LOOKED_AT).map(target -> target.byAge.first().messages.element())
        .forEach(message -> oldest.merge(message.lane.sender.counts, message,
            (one, other) -> one.sinceMs <= other.sinceMs ? one : other));
    Map<ActorCounts, Event> shown = new HashMap<>();
    oldest.forEach((type, message) -> {
      Target target = message.lane.target;
      shown.put(type, new Event(loop.nowMs() - message.sinceMs, "A message of '" + message.lane.sender.name
          + "' waits for " + target.name + "." + message.fact.call().op()
          + (target.trouble == null ? "" : ": " + ActorObject.shown(target.trouble))));
    });
    return shown;
  }

  void close() {
    closed = true;
  }
}
