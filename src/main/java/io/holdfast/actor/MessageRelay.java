package io.holdfast.actor;

import io.holdfast.actor.ActorFact.AttemptFailed;
import io.holdfast.actor.ActorFact.MessageSent;
import io.holdfast.actor.ActorFact.OutcomeExpected;
import io.holdfast.error.HoldfastException;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.Sender;
import io.holdfast.model.TraceContext;
import io.holdfast.object.Clock;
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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
 *
 * <p><b>A task</b> is a message whose target is {@link TaskCode}. It has no order, so it is a lane by itself, and
 * pauses by itself. Nobody remembers its answer, so it counts for no floor.
 */
final class MessageRelay {
  private static final int LONGEST_ROUND = 256;
  /** How long an operator waits for a target to give up a message. */
  private static final long LONGEST_WITHDRAWAL_MS = 2_000;
  /** For one operation of a target: well below the answers that it keeps for a session. */
  private static final int MOST_UNDER_WAY = 2_048;
  private static final long FIRST_PAUSE_MS = 20;
  private static final long LONGEST_PAUSE_MS = 1_000;
  /** So many targets are called at the start before others on the event loop get their turn. */
  private static final int AT_ONCE = 256;
  /** Targets that are looked at for the operator. */
  private static final int MOST_LOOKED_AT = 10_000;

  /** A message that is not delivered, or whose sender has not stored that yet. */
  static final class Message {
    final MessageSent fact; // of a task without its arguments; see whole()
    final TraceContext trace; // null for none
    final OutcomeExpected expected; // as it was sent; null for a plain message, and for a task, which may wait long
    final OpenTask task; // null unless it is one
    private final Lane lane;
    private final long sinceMs;
    private boolean isDurable;
    private boolean isWithdrawn; // it is about to be discarded
    private Attempt attempt; // in the round that is under way; after that, only a refusal that is not stored yet

    private Message(MessageSent fact, OutcomeExpected expected, OpenTask task, TraceContext trace, Lane lane,
        long sinceMs) {
      this.fact = fact;
      this.expected = expected;
      this.task = task;
      this.trace = trace;
      this.lane = lane;
      this.sinceMs = sinceMs;
    }

    MessageSent whole() {
      return task == null ? fact : new MessageSent(fact.number(),
          new ObjectCall(fact.call().object(), fact.call().op(), task.arguments()), false);
    }
  }

  /** The messages of one sender to one target. There is at least one. */
  private static final class Lane {
    private final Object key; // its sender, or the number of its task
    private final ActorCell sender;
    private final Target target;
    private final Deque<Message> messages = new ArrayDeque<>(2);
    private int round = 4; // how many leave next; grows while all of them run
    private Door door; // where it was ready last; null if it never was
    private boolean isUnderWay;

    Lane(Object key, ActorCell sender, Target target) {
      this.key = key;
      this.sender = sender;
      this.target = target;
    }

    long first() {
      return messages.element().fact.number();
    }

    void unready() {
      if (door != null) {
        door.ready.remove(this);
      }
    }
  }

  /**
   * The lanes whose next messages call one operation of a target. Each has its own limit, because calls may wait at
   * the target for those of another: the {@code get}s of a queue for a {@code put}.
   */
  private static final class Door {
    private final TreeSet<Lane> ready = new TreeSet<>(Comparator.comparingLong(Lane::first));
    private int underWay;
  }

  /** An object for which there are messages, or code for which there are tasks. */
  private static final class Target {
    private final String name;
    private final boolean isCode;
    private final Map<Object, Lane> lanes = new HashMap<>(2);
    private final TreeSet<Lane> byAge = new TreeSet<>(Comparator.comparingLong(Lane::first));
    private final Map<String, Door> doors = new TreeMap<>(); // by operation
    private boolean pauses;
    private long pauseMs; // 0 if the latest round has delivered something
    private String trouble; // why it has not

    Target(String name, boolean isCode) {
      this.isCode = isCode;
      this.name = name;
    }

    /** Takes the earliest lane that may leave; null if there is none. */
    Lane next() {
      Door best = null;
      for (Door door : doors.values()) {
        if (door.underWay < MOST_UNDER_WAY && !door.ready.isEmpty()
            && (best == null || door.ready.first().first() < best.ready.first().first())) {
          best = door;
        }
      }
      return best == null ? null : best.ready.pollFirst();
    }
  }

  private record Round(Lane lane, List<Attempt> attempts) {
  }

  private final ActorHost host;
  private final ActorClasses classes;
  private final Loop loop;
  private final Map<String, Target> targets = new LinkedHashMap<>(); // guarded by this, as is all within them
  private final Map<String, Target> tasks = new LinkedHashMap<>(); // likewise
  private final TreeSet<Message> pausing = new TreeSet<>(Comparator.comparingLong((Message task) -> task.task.untilMs)
      .thenComparingLong(task -> task.fact.number())); // guarded by this, as is the one timer that serves all
  private Clock.Timer pauseTimer; // null if none is set
  private final Map<Integer, Long> latestDelivered = new TreeMap<>(); // guarded by this; by other partitions
  private boolean hasStarted; // guarded by this
  private volatile boolean closed;

  MessageRelay(ActorHost host, ActorClasses classes, Loop loop) {
    this.classes = classes;
    this.host = host;
    this.loop = loop;
  }

  // ---------------------------------------------------------------- messages come

  /** Numbers a new message. It is noted in the same step, or a later one could tell the target too high a floor. */
  synchronized Message add(ActorCell sender, MessageSent unnumbered, OutcomeExpected expected, TraceContext trace) {
    long number = host.journal().newNumber();
    return note(sender, new MessageSent(number, unnumbered.call(), unnumbered.toActor()),
        expected == null ? null : expected.numbered(number), trace);
  }

  /** Notes the outbox of an actor from the journal. */
  synchronized void restore(ActorCell sender, ActorData data) {
    for (MessageSent fact : data.outbox()) {
      Message message = note(sender, fact, data.outcomes().of(fact.number()), data.traces().of(fact));
      AttemptFailed latest = data.outcomes().failureOf(fact.number());
      if (latest != null) {
        message.task.failures = latest.failures();
        message.task.counts.waits(loop.nowMs() - Math.max(0, loop.wallMs() - latest.atMs()), "The task "
            + fact.call().object() + "." + fact.call().op() + " of '" + sender.name + "' has failed: "
            + latest.error());
        pause(message, latest.leftMs(loop.wallMs()));
      }
      durable(message);
    }
  }

  private Message note(ActorCell sender, MessageSent fact, OutcomeExpected expected, TraceContext trace) {
    String name = fact.call().object();
    OpenTask task = expected == null ? null
        : expected.task().map(terms -> new OpenTask(terms, sender.counts.tasks(name),
            expected.then().filter(Continuation::takesOutcome).isPresent(), fact.call().args())).orElse(null);
    Target target = (task == null ? targets : tasks).computeIfAbsent(name, first -> new Target(name, task != null));
    Lane lane = target.lanes.computeIfAbsent(task == null ? sender : fact.number(),
        key -> new Lane(key, sender, target));
    Message message = task == null ? new Message(fact, expected, null, trace, lane, loop.nowMs())
        : new Message(new MessageSent(fact.number(), task.counts.callOf(name, fact.call().op()), false), null, task,
            trace, lane, loop.nowMs());
    lane.messages.add(message);
    if (lane.messages.size() == 1) {
      target.byAge.add(lane);
    }
    (task == null ? sender.counts.waiting : task.counts.open).incrementAndGet();
    sender.messages++;
    return message;
  }

  private void durable(Message message) {
    message.isDurable = true;
    offer(message.lane);
  }

  private void offer(Lane lane) {
    Message next = lane.messages.peek();
    if (!lane.isUnderWay && next != null && next.isDurable && !next.isWithdrawn
        && (next.task == null || !pausing.contains(next))) {
      lane.door = lane.target.doors.computeIfAbsent(next.fact.call().op(), first -> new Door());
      lane.door.ready.add(lane);
    }
  }

  /** All messages of the journal are known, so the floors are true. */
  void start() {
    List<Target> all;
    synchronized (this) {
      hasStarted = true;
      all = Stream.concat(targets.values().stream(), tasks.values().stream()).toList();
    }
    deliverAll(all.iterator());
  }

  /** Tasks may have got their code. */
  void classesChanged() {
    List<Target> all;
    synchronized (this) {
      all = List.copyOf(tasks.values());
      all.stream().flatMap(target -> target.lanes.values().stream()).map(lane -> lane.messages.element())
          .filter(message -> message.task.trouble != null).forEach(this::endPause);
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

  /** The sender was dropped, and its outbox with it; or it has cancelled these tasks. */
  void forget(ActorCell sender, Collection<MessageSent> outbox) {
    List<Attempt> running = new ArrayList<>(0);
    synchronized (this) {
      for (MessageSent message : outbox) {
        Lane lane = laneOf(sender, message);
        if (lane != null && lane.target.isCode && lane.messages.element().attempt != null) {
          running.add(lane.messages.element().attempt);
        }
        if (lane != null) {
          remove(lane, lane.messages::clear);
        }
      }
    }
    running.forEach(Attempt::cancel);
  }

  /** Null if it has none any more. */
  private Lane laneOf(ActorCell sender, MessageSent message) {
    Target code = tasks.get(message.call().object());
    Lane ofTask = code == null ? null : code.lanes.get(message.number());
    Target object = targets.get(message.call().object());
    return ofTask != null || object == null ? ofTask : object.lanes.get(sender);
  }

  /** Removes messages of a lane, and then what has none left. */
  private void remove(Lane lane, Runnable removal) {
    Target target = lane.target;
    target.byAge.remove(lane);
    lane.unready();
    int before = lane.messages.size();
    Message first = lane.messages.element();
    OpenTask task = first.task;
    removal.run();
    int count = before - lane.messages.size();
    (task == null ? lane.sender.counts.waiting : task.counts.open).addAndGet(-count);
    if (task != null && count > 0) {
      endPause(first);
      if (first.attempt instanceof TaskRun run) {
        run.forgotten();
      }
    }
    lane.sender.messages -= count;
    if (!lane.messages.isEmpty()) {
      target.byAge.add(lane);
    } else if (target.lanes.remove(lane.key, lane) && target.lanes.isEmpty()) {
      (target.isCode ? tasks : targets).remove(target.name);
    }
  }

  // ---------------------------------------------------------------- and leave

  private void deliver(Target target) {
    for (Round round : nextRounds(target)) {
      round.attempts.stream().filter(attempt -> !attempt.answer().isComplete()).forEach(this::send);
      ActorShard shard = round.lane.sender.shard;
      Future.join(round.attempts.stream().map(Attempt::answer).toList())
          .onComplete(answered -> shard.loop().run(() -> tellSender(round)));
    }
  }

  private void send(Attempt attempt) {
    if (attempt instanceof TaskRun run) {
      run.code.run(run);
    } else {
      host.deliver(attempt, attempt.before != null);
    }
  }

  /** The earliest messages leave first: the target has to keep the answers of all later ones until then. */
  private synchronized List<Round> nextRounds(Target target) {
    List<Round> rounds = new ArrayList<>(1);
    TaskCode code = target.isCode ? classes.tasks(target.name) : null;
    boolean isOpen = hasStarted && !closed && !target.pauses && (code != null || !target.isCode);
    for (Lane lane = isOpen ? target.next() : null; lane != null; lane = target.next()) {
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
            : target.isCode ? new TaskRun(message, lane.sender, code)
            : new Attempt(message, lane.sender, loop.nowMs() - message.sinceMs, floor, latest, layout);
        message.attempt = latest;
        attempts.add(latest);
      }
      lane.isUnderWay = true;
      lane.door.underWay += attempts.size();
      rounds.add(new Round(lane, attempts));
    }
    return rounds;
  }

  /** On the loop of the sender. */
  private void tellSender(Round round) {
    ActorCell cell = round.lane.sender;
    boolean isStale = closed || cell.shard.table().journal().refusal(true) != null; // as after the end of a term
    if (isStale || cell.isRemoved || !round.attempts.get(0).hasNews()) {
      end(round, 0);
      return;
    }
    LoadedActor sender = cell.shard.load(cell);
    int[] told = {0};
    sender.runtime.inKeptTurn(() -> {
      for (Attempt attempt : round.attempts) {
        if (!attempt.hasNews() || !attempt.tell(sender.object())) {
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
      lane.door.underWay -= round.attempts.size();
      lane.isUnderWay = false;
      if (!lane.messages.isEmpty() && delivered == 0 && round.attempts.get(0) instanceof TaskRun run) {
        Message message = lane.messages.element();
        message.attempt = run.hasNews() && !run.isStored() ? run : null; // code does not run again for a full disk
        pause(message, message.task.after(run));
      } else if (!lane.messages.isEmpty()) { // else its sender was dropped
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
    if (attempt.leavesPartition() && !(attempt instanceof TaskRun)) {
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

  private void pause(Message task, long forMs) {
    task.task.untilMs = loop.nowMs() + forMs;
    task.task.counts.pausing.incrementAndGet();
    pausing.add(task);
    if (pausing.first() == task) {
      setPauseTimer();
    }
  }

  private void setPauseTimer() {
    if (pauseTimer != null) {
      pauseTimer.stop();
    }
    pauseTimer = closed || pausing.isEmpty() ? null
        : loop.after(pausing.first().task.untilMs - loop.nowMs(), this::endPauses);
  }

  private void endPauses() {
    Set<Target> due = new LinkedHashSet<>();
    synchronized (this) {
      for (int left = MOST_UNDER_WAY; left > 0 && !pausing.isEmpty() && pausing.first().task.untilMs <= loop.nowMs();
          left--) {
        due.add(pausing.first().lane.target);
        endPause(pausing.first());
      }
      setPauseTimer();
    }
    due.forEach(this::deliver);
  }

  private void endPause(Message task) {
    if (pausing.remove(task)) {
      task.task.counts.pausing.decrementAndGet();
      offer(task.lane);
    }
  }

  // ---------------------------------------------------------------- an operator looks at them

  /** Those of the outbox that are not simply on their way, the earliest of each target first. */
  synchronized List<Message> waiting(ActorCell sender, Collection<MessageSent> outbox) {
    return outbox.stream().map(message -> laneOf(sender, message)).filter(Objects::nonNull).distinct()
        .filter(this::waits)
        .flatMap(lane -> lane.messages.stream()).filter(message -> message.isDurable)
        // one that was taken stays in its lane while a later one of its round waits at the target
        .filter(message -> message.attempt == null || !message.attempt.answer().succeeded()).toList();
  }

  private boolean waits(Lane lane) {
    Message first = lane.messages.element();
    return troubleOf(first) != null || first.task != null && first.task.failures > 0
        || loop.nowMs() - first.sinceMs >= StallWatch.NOTABLE_MS;
  }

  /** Why it cannot be delivered, or run; null if nothing is known. */
  private String troubleOf(Message message) {
    Target target = message.lane.target;
    return !target.isCode ? target.trouble
        : classes.tasks(target.name) == null ? ActorClasses.missingTasks(target.name) : message.task.trouble;
  }

  /** Tells the name of each actor that has such messages. */
  synchronized void sendersThatWait(Consumer<String> taker) {
    Stream.concat(targets.values().stream(), tasks.values().stream()).forEach(target ->
        target.lanes.values().stream().filter(this::waits).forEach(lane -> taker.accept(lane.sender.name)));
  }

  /** @param latest the attempt of a task that has failed last; null for none */
  synchronized FailedMessage shown(Message message, AttemptFailed latest) {
    String trouble = message.lane.messages.peek() == message ? troubleOf(message) : null;
    return new FailedMessage(message.lane.sender.name, Long.toString(message.fact.number()), true, Optional.empty(),
        message.whole().call(), loop.nowMs() - message.sinceMs, 0, trouble != null ? ActorObject.shown(trouble)
            : latest == null ? "" : "attempt " + latest.failures() + " of " + message.task.terms.attempts()
                + " has failed: " + latest.error(), "");
  }

  /** Whether an attempt of this task runs. */
  synchronized boolean runs(ActorCell sender, MessageSent task) {
    Lane lane = laneOf(sender, task);
    return lane != null && lane.messages.element().attempt instanceof TaskRun run && run.isRunning();
  }

  /** The names of the tasks that wait for code which this host does not have. */
  synchronized List<String> tasksWithoutCode() {
    return tasks.keySet().stream().filter(name -> classes.tasks(name) == null).toList();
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
        if (message.task != null) {
          endPause(message);
        } else if (!message.lane.isUnderWay) {
          message.attempt = null;
        }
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
          message.lane.unready();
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
    return !closed && call instanceof Attempt attempt && attempt.from.shard.table().relay() == this;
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

  /** The next leader runs the tasks again, so those that run here are stopped. */
  void close() {
    List<Attempt> running = new ArrayList<>();
    synchronized (this) {
      closed = true;
      tasks.values().stream().flatMap(target -> target.lanes.values().stream()).map(lane -> lane.messages.element())
          .map(message -> message.attempt).filter(Objects::nonNull).forEach(running::add);
      setPauseTimer();
    }
    running.forEach(Attempt::cancel);
  }
}
