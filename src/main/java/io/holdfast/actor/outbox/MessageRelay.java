package io.holdfast.actor.outbox;

import io.holdfast.actor.outbox.OutboxOwner.Delivery;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorFact;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.BacklogIndex;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.error.HoldfastException;
import io.holdfast.host.objects.Partition;
import io.holdfast.host.session.SessionMessages.DeliveredMessages;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.Sender;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.Clock;
import io.holdfast.object.loop.Loop;
import io.holdfast.overview.ActorDelays;
import io.holdfast.overview.ActorDelays.Delay;
import io.holdfast.overview.Overview.Event;
import io.holdfast.system.Backoff;
import io.vertx.core.Future;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Delivers the messages in the outboxes of all actors. Guarded by the lock of its {@link Outboxes}.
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
@ApiStatus.Internal
public final class MessageRelay {
  /** See {@link #settle}. */
  public static final long SETTLEMENT_MS = 10;
  public static final long LONGEST_DELIVERY_WAIT_MS = 2_000;
  private static final long DELIVERY_POLL_MS = 200;
  private static final int MOST_UNSETTLED = 64;
  /** Of a message that waits for that. A larger one would keep too much room from the next. */
  private static final int LARGEST_UNSETTLED_BYTES = 4_096;
  private static final int LONGEST_ROUND = 256;
  private static final Backoff BACKOFF = new Backoff(20, 1_000);
  /** Targets that are looked at for the operator. */
  private static final int MOST_LOOKED_AT = 10_000;
  /** After about a second, a target that takes nothing may have to give its room to other actors of its type. */
  private static final int PAUSES_BEFORE_DEFERRAL = 6;
  private static final int MOST_FORMER_TROUBLES = 256;
  private static final Comparator<Lane> BY_AGE = Comparator.comparingLong(Lane::first);

  /** A message that is not delivered, or whose sender has not stored that yet. */
  final class Message extends Pending {
    final MessageSent fact;
    // The continuations themselves stay in the sender, so that their arguments go to disk with it.
    final boolean wantsResult;
    final boolean hasOrElse;
    final boolean isOutcome;
    private final boolean isPlain;
    private final Lane lane;
    private boolean isDurable;
    private Attempt attempt; // in the round that is under way; after that, only a refusal that is not stored yet

    private Message(MessageSent fact, OutcomeExpected expected, TraceContext trace, Lane lane) {
      super(lane.sender, fact.number(), trace, loop.nowMs());
      this.fact = fact;
      wantsResult = expected != null && expected.wantsResult();
      hasOrElse = expected != null && expected.orElse().isPresent();
      isOutcome = expected != null && expected.isOutcome();
      isPlain = expected == null;
      this.lane = lane;
    }

    @Override
    void charge(BacklogLine own, long heapBytes) {
      super.charge(own, heapBytes);
      lane.bytes += bytes;
      lane.firstDoor().bytes += bytes;
    }

    @Override
    ObjectCall call() {
      return fact.call();
    }

    @Override
    void durable() {
      isDurable = true;
      offer(lane);
    }

    @Override
    void dispatch() {
      deliver(lane.target);
    }

    @Override
    String trouble(AttemptFailed latest) {
      return lane.messages.peek() == this && lane.target.trouble != null ? lane.target.trouble.shown() : "";
    }

    @Override
    void retry() {
      attempt = lane.isUnderWay ? attempt : null;
      lane.target.isPausing = false;
    }

    @Override
    PromisedCall withdraw() {
      if (lane.messages.peek() == this) {
        lane.unready();
      }
      if (attempt != null && !attempt.answer().isComplete()) {
        attempt.isWithdrawn = true;
      }
      return attempt;
    }

    @Override
    boolean isStopped() {
      return attempt == null || attempt.answer().isComplete() && (!attempt.isFinal() || !lane.isUnderWay);
    }

    @Override
    void endWithdrawal(boolean isDiscarded) {
      if (isDiscarded && lane.messages.contains(this)) {
        remove(lane, List.of(this));
      }
      offer(lane);
    }
  }

  /** The messages of one sender to one target. There is at least one. */
  private static final class Lane {
    private final OutboxOwner sender;
    private final Target target;
    private final Deque<Message> messages = new ArrayDeque<>(2);
    private int round = 4; // how many leave next; grows while all of them run
    private Doors<Lane>.Door door; // where it was ready last; null if it never was
    private boolean isUnderWay;
    private volatile boolean isUnsettled; // its round has arrived, and waits for others
    private long bytes; // of its messages
    private Deferred next; // waits for room behind them; null if none is known to

    Lane(OutboxOwner sender, Target target) {
      this.sender = sender;
      this.target = target;
    }

    long first() {
      return messages.element().number;
    }

    List<Message> upTo(long number) {
      List<Message> earlier = new ArrayList<>(1);
      for (Message message : messages) {
        if (message.number > number) {
          break;
        }
        earlier.add(message);
      }
      return earlier;
    }

    /** Lets the first messages be tried again. A refusal is not asked for twice. */
    void forgetAttempts(int count) {
      Iterator<Message> each = messages.iterator();
      for (int i = 0; i < count && each.hasNext(); i++) {
        Message message = each.next();
        if (message.attempt != null && (message.attempt.failure() == null || !message.attempt.isFinal())) {
          message.attempt = null;
        }
      }
    }

    Doors<Lane>.Door firstDoor() {
      return target.doors.of(messages.element().call().op());
    }

    void unready() {
      if (door != null) {
        door.ready.remove(this);
      }
    }
  }

  /** Why a message has to be tried again. @param isFinal whether the target has refused it for good */
  private record Trouble(HoldfastException why, boolean isFinal) {
    String shown() {
      return ActorFact.shown(isFinal ? "It has failed, and is kept as failed when its sender's class can run. " + why
          : why);
    }
  }

  /** An object for which there are messages. */
  private static final class Target {
    private final String name;
    private final long hash;
    private final Map<OutboxOwner, Lane> lanes = new HashMap<>(2);
    private final TreeSet<Lane> byAge = new TreeSet<>(BY_AGE);
    private final Doors<Lane> doors = new Doors<>(BY_AGE);
    private boolean isPausing;
    private long pauses; // 0 if the latest round has delivered something
    private Trouble trouble; // why it has not

    Target(String name) {
      this.name = name;
      hash = BacklogIndex.hash(name);
    }
  }

  /** Most rounds have one message, for which a stream would cost more than the work. */
  private record Round(Lane lane, List<Attempt> attempts) {
    Future<?> answers() {
      return attempts.size() == 1 ? attempts.get(0).answer()
          : Future.join(attempts.stream().map(Attempt::answer).toList());
    }

    /** Those before the first attempt that has to be repeated. */
    List<Delivery> deliveries() {
      List<Delivery> deliveries = new ArrayList<>(attempts.size());
      for (int i = 0; i < attempts.size() && attempts.get(i).isFinal(); i++) {
        deliveries.add(attempts.get(i).delivery());
      }
      return deliveries;
    }
  }

  private final Outboxes outboxes;
  private final Loop loop;
  private final Map<String, Target> targets = new LinkedHashMap<>();
  private final Map<Long, Target> byHash = new HashMap<>();
  private final Map<String, Trouble> formerTroubles = new LinkedHashMap<>(); // of the targets that were deferred last
  private final Map<Integer, Long> latestDelivered = new TreeMap<>(); // by other partitions
  private final List<Round> unsettled = new ArrayList<>();
  private boolean isSettlementPlanned;

  MessageRelay(Outboxes outboxes) {
    this.outboxes = outboxes;
    loop = outboxes.loop;
  }

  // ---------------------------------------------------------------- messages come

  Pending add(OutboxOwner sender, MessageSent fact, OutcomeExpected expected, TraceContext trace) {
    Target target = targets.computeIfAbsent(fact.call().object(), Target::new);
    Lane lane = target.lanes.computeIfAbsent(sender, first -> new Lane(sender, target));
    assert lane.messages.isEmpty() || lane.messages.getLast().number < fact.number()
        : loop.defect("the messages of '" + sender.name + "' are out of order");
    lane.messages.add(new Message(fact, expected, trace, lane));
    hurry(lane);
    if (lane.messages.size() == 1) {
      byHash.put(target.hash, target);
      target.byAge.add(lane);
    }
    sender.counts.waiting.incrementAndGet();
    return lane.messages.getLast();
  }

  private void offer(Lane lane) {
    Message next = lane.messages.peek();
    if (!lane.isUnderWay && next != null && next.isDurable && !next.isWithdrawn) {
      lane.door = lane.target.doors.of(next.call().op());
      lane.door.ready.add(lane);
    }
  }

  void forget(OutboxOwner sender, String target) {
    Lane lane = laneOf(sender, target);
    if (lane != null) {
      remove(lane, List.copyOf(lane.messages));
    }
  }

  /** Null if there is none. */
  private Lane laneOf(OutboxOwner sender, String target) {
    Target known = targets.get(target);
    return known == null ? null : known.lanes.get(sender);
  }

  /** Removes messages of a lane, and then what has none left. */
  private void remove(Lane lane, List<Message> gone) {
    Target target = lane.target;
    target.byAge.remove(lane);
    lane.unready();
    lane.firstDoor().bytes -= lane.bytes;
    for (Message message : gone) {
      lane.messages.remove(message);
      lane.bytes -= message.bytes;
    }
    lane.sender.counts.waiting.addAndGet(-gone.size());
    if (!lane.messages.isEmpty()) {
      target.byAge.add(lane);
      lane.firstDoor().bytes += lane.bytes;
    } else if (target.lanes.remove(lane.sender, lane) && target.lanes.isEmpty()) {
      targets.remove(target.name);
      byHash.remove(target.hash, target);
    }
    gone.forEach(outboxes::left);
    if (lane.messages.isEmpty() && lane.next != null) {
      lane.next.retry();
    }
  }

  // ---------------------------------------------------------------- room for the backlog

  /** Returns the operation at whose door this call would wait: that of the first message in its lane. */
  String doorOf(OutboxOwner sender, ObjectCall call) {
    Lane lane = laneOf(sender, call.object());
    return lane == null ? call.op() : lane.firstDoor().operation;
  }

  /** Returns the heap of the messages that wait at that door. */
  long bytesAhead(OutboxOwner sender, ObjectCall call) {
    Target target = targets.get(call.object());
    return target == null ? 0 : target.doors.of(doorOf(sender, call)).bytes;
  }

  /**
   * Returns the heap for deferred messages from this row on, or -1 for none. The earliest message of a target always
   * has room, because the target may refuse all others until it has that one.
   */
  long roomFor(Row row, String operation, long window) {
    Target target = byHash.get(row.target());
    long used = target == null ? 0 : target.doors.of(operation).bytes;
    return used <= window / 2 ? window - used : row.number() < target.byAge.first().first() ? 0 : -1;
  }

  /** Makes the message due when those before it have left. */
  void comesNext(Deferred message) {
    Lane lane = laneOf(message.sender, message.call().object());
    if (lane != null) {
      lane.next = message;
      hurry(lane);
    }
  }

  /** Gives all messages of a target to the backlog, unless the relay knows more of one than its sender does. */
  private void defer(Target target) {
    if (target.byAge.stream().noneMatch(lane -> lane.isUnderWay)
        && target.byAge.stream().flatMap(lane -> lane.messages.stream())
            .allMatch(one -> one.isDurable && !one.isWithdrawn && one.attempt == null)) {
      for (Lane lane : List.copyOf(target.byAge)) {
        lane.messages.forEach(one -> one.line.defer(one, target.hash, loop.nowMs() + BACKOFF.pauseMs(target.pauses)));
        remove(lane, List.copyOf(lane.messages));
      }
      formerTroubles.put(target.name, target.trouble);
      if (formerTroubles.size() > MOST_FORMER_TROUBLES) {
        formerTroubles.remove(formerTroubles.keySet().iterator().next());
      }
    }
  }

  // ---------------------------------------------------------------- and leave

  private void deliver(Target target) {
    List<Round> rounds;
    synchronized (outboxes) {
      rounds = outboxes.isOpen() && !target.isPausing ? nextRounds(target) : List.of();
    }
    for (Round round : rounds) {
      for (Attempt attempt : round.attempts) {
        if (!attempt.answer().isComplete()) {
          outboxes.host.deliver(attempt, attempt.before != null);
        }
      }
      round.answers().onComplete(answered -> settle(round, answered.succeeded()));
    }
  }

  /**
   * Has the sender store the outcome. If nothing depends on that, it waits a moment for others. Alone, it would take a
   * write of the log, and the next call would wait for that write.
   */
  private void settle(Round round, boolean hasArrived) {
    Lane lane = round.lane;
    long waitMs = outboxes.host.settlementMs();
    synchronized (outboxes) {
      Message only = lane.messages.size() == 1 && lane.next == null ? lane.messages.element() : null;
      unsettled.add(round);
      if (waitMs > 0 && hasArrived && only != null && only.isPlain && !only.wasFetched
          && only.bytes <= LARGEST_UNSETTLED_BYTES && unsettled.size() < MOST_UNSETTLED && outboxes.isOpen()) {
        lane.isUnsettled = true;
        if (!isSettlementPlanned) {
          isSettlementPlanned = true;
          loop.after(waitMs, this::settleByTime);
        }
        return;
      }
    }
    settleAll();
  }

  /** The lane has another message, which leaves only when the end of this one is stored. */
  private void hurry(Lane lane) {
    if (lane.isUnsettled) {
      lane.isUnsettled = false;
      lane.sender.loop().run(this::settleAll);
    }
  }

  private void settleByTime() {
    synchronized (outboxes) {
      isSettlementPlanned = false;
    }
    settleAll();
  }

  private void settleAll() {
    List<Round> all;
    synchronized (outboxes) {
      all = List.copyOf(unsettled);
      unsettled.clear();
    }
    for (Round round : all) {
      round.lane.isUnsettled = false;
      outboxes.store(round.lane.sender, round::deliveries, delivered -> end(round, delivered));
    }
  }

  /** The earliest messages leave first: the target has to keep the answers of all later ones until then. */
  private List<Round> nextRounds(Target target) {
    List<Round> rounds = new ArrayList<>(0);
    for (Lane lane = target.doors.next(); lane != null; lane = target.doors.next()) {
      assert !lane.isUnderWay : loop.defect("two rounds of '" + lane.sender.name + "' overlap");
      List<Attempt> attempts = new ArrayList<>(Math.min(lane.round, lane.messages.size()));
      long floor = Math.min(target.byAge.first().first(), outboxes.backlog.lowestFor(target.name));
      PartitionLayout layout = outboxes.host.layout();
      Attempt latest = null;
      for (Message message : lane.messages) {
        if (!message.isDurable || message.isWithdrawn || attempts.size() == lane.round
            || latest != null && (latest.leavesPartition() || latest.answer().isComplete())) {
          break;
        }
        latest = message.attempt != null && latest == null ? message.attempt
            : new Attempt(outboxes, message, floor, latest, layout);
        message.attempt = latest;
        attempts.add(latest);
      }
      lane.isUnderWay = true;
      lane.door.underWay += attempts.size();
      rounds.add(new Round(lane, attempts));
    }
    return rounds;
  }

  /** @param delivered of how many of its messages the sender has stored the outcome */
  private void end(Round round, int delivered) {
    Lane lane = round.lane;
    Target target = lane.target;
    synchronized (outboxes) {
      lane.door.underWay -= round.attempts.size();
      lane.isUnderWay = false;
      if (!lane.messages.isEmpty()) { // else its sender was dropped
        lane.round = delivered == round.attempts.size() ? Math.min(2 * lane.round, LONGEST_ROUND) : delivered + 1;
        long last = delivered == 0 ? 0 : round.attempts.get(delivered - 1).message.number();
        remove(lane, lane.upTo(last)); // some may be discarded
        lane.forgetAttempts(round.attempts.size());
        offer(lane);
        if (delivered > 0) {
          noteDelivered(round.attempts.get(0));
          target.pauses = 0;
          target.trouble = null;
          formerTroubles.remove(target.name);
        } else {
          pause(target, round.attempts.get(0));
          Message first = lane.messages.element();
          if (target.pauses >= PAUSES_BEFORE_DEFERRAL && first.line.needsRoomOf(first)) {
            defer(target);
          }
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
    target.trouble = why == null || first.isWithdrawn ? null : new Trouble(why, first.isFinal());
    if (!target.isPausing && outboxes.isOpen()) {
      target.isPausing = true;
      loop.after(BACKOFF.pauseMs(target.pauses++), () -> {
        synchronized (outboxes) {
          target.isPausing = false;
        }
        deliver(target);
      });
    }
  }

  // ---------------------------------------------------------------- what others ask

  Stream<Pending> earliestOfEachTarget() {
    return targets.values().stream().map(target -> target.byAge.first().messages.element());
  }

  Stream<Message> waiting(OutboxOwner sender, Collection<MessageSent> outbox) {
    return outbox.stream().map(message -> laneOf(sender, message.call().object())).filter(Objects::nonNull).distinct()
        .filter(this::waits).flatMap(lane -> lane.messages.stream()).filter(message -> message.isDurable)
        // one that was taken stays in its lane while a later one of its round waits at the target
        .filter(message -> message.attempt == null || !message.attempt.answer().succeeded());
  }

  Stream<OutboxOwner> sendersThatWait() {
    return targets.values().stream().flatMap(target -> target.byAge.stream()).filter(this::waits)
        .map(lane -> lane.sender);
  }

  private boolean waits(Lane lane) {
    return lane.target.trouble != null || loop.nowMs() - lane.messages.element().sinceMs >= Pending.NOTABLE_MS;
  }

  /** Why the latest message for this object has to be tried again; empty if none has. */
  String troubleAt(String object) {
    return latestTrouble(object).map(Trouble::shown).orElse("");
  }

  /** What this object waits for, if its full outbox is that reason. */
  List<String> behind(String object) {
    return latestTrouble(object).map(trouble -> trouble.why.behind()).orElse(List.of());
  }

  private Optional<Trouble> latestTrouble(String object) {
    synchronized (outboxes) {
      Target target = targets.get(object);
      return Optional.ofNullable(target == null ? formerTroubles.get(object) : target.trouble);
    }
  }

  /**
   * For each partition that has got messages since this was last asked: the number below which no leader of this
   * partition will send one again. It is never above a durable number, because the next leader goes on from those.
   */
  public Map<Integer, Long> floors() {
    synchronized (outboxes) {
      if (latestDelivered.isEmpty()) {
        return Map.of();
      }
      long earliest = earliest();
      Map<Integer, Long> floors = new TreeMap<>();
      latestDelivered.forEach((partition, latest) -> floors.put(partition, Math.min(earliest, latest + 1)));
      latestDelivered.values().removeIf(latest -> latest < earliest);
      return floors;
    }
  }

  /** The same for the targets in this partition. It holds once a later record is durable, which has the number. */
  public long ownFloor() {
    synchronized (outboxes) {
      return Math.min(earliest(), outboxes.host.journal().newNumber());
    }
  }

  /** Returns the numbers below the bound that may still be sent, ascending; empty if there are more than the most. */
  public Optional<List<Long>> waitingBelow(long bound, int most) {
    long[] numbers;
    synchronized (outboxes) {
      LongStream inLanes = targets.values().stream().flatMap(target -> target.byAge.stream())
          .flatMap(lane -> lane.upTo(bound - 1).stream()).mapToLong(message -> message.number);
      numbers = LongStream.concat(inLanes, outboxes.backlog.numbersBelow(bound, most + 1)).limit(most + 1L).toArray();
    }
    return numbers.length > most ? Optional.empty() : Optional.of(LongStream.of(numbers).sorted().boxed().toList());
  }

  private long earliest() {
    return targets.values().stream().mapToLong(target -> target.byAge.first().first())
        .reduce(outboxes.backlog.lowest(), Math::min);
  }

  /** Whether a message for this object may still come, or come again. */
  public boolean hasMessagesFor(String object) {
    synchronized (outboxes) {
      return targets.containsKey(object) || outboxes.backlog.lowestFor(object) != Long.MAX_VALUE;
    }
  }

  /** False also for a message of an earlier leader that was long under way. Its target may have forgotten it. */
  public boolean hasSent(Call call) {
    return !outboxes.isClosed() && call instanceof Attempt attempt && attempt.outboxes == outboxes;
  }

  /** For each type of sender, the message that has waited longest. */
  public Map<ActorCounts, Delay> longestWaiting() {
    synchronized (outboxes) {
      Map<ActorCounts, Message> oldest = new HashMap<>();
      targets.values().stream().limit(MOST_LOOKED_AT).map(target -> target.byAge.first().messages.element())
          .forEach(message -> oldest.merge(message.sender.counts, message,
              (one, other) -> one.sinceMs <= other.sinceMs ? one : other));
      Map<ActorCounts, Delay> shown = new HashMap<>();
      oldest.forEach((type, message) -> {
        Target target = message.lane.target;
        shown.put(type, new Delay(new Event(loop.nowMs() - message.sinceMs, "A message of '" + message.sender.name
            + "' waits for " + target.name + "." + message.fact.call().op()
            + (target.trouble == null ? "" : ": " + target.trouble.shown())),
            target.trouble != null && ActorDelays.lacksCode(target.trouble.why)));
      });
      return shown;
    }
  }

  /** Waits a moment for messages on their way, because one of them may have made the deletion that is to be erased. */
  public Future<DeliveredMessages> deliveredBelow(long bound, Clock core, long waitMs) {
    if (waitMs > 0 && ownFloor() < bound) {
      return Future.future(paused -> core.after(DELIVERY_POLL_MS, paused::complete))
          .compose(paused -> deliveredBelow(bound, core, waitMs - DELIVERY_POLL_MS));
    }
    return Future.succeededFuture(waitingBelow(bound, Partition.MOST_LISTED_MESSAGES)
        .map(waiting -> new DeliveredMessages(bound, waiting, true))
        .orElseGet(() -> new DeliveredMessages(ownFloor(), List.of(), false)));
  }
}
