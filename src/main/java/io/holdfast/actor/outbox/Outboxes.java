package io.holdfast.actor.outbox;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.outbox.OutboxOwner.Delivery;
import io.holdfast.actor.rate.Pacer;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.BacklogIndex;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.actor.store.MessageBodies;
import io.holdfast.error.HoldfastException;
import io.holdfast.journal.Journal;
import io.holdfast.model.Call;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.call.TraceContext;
import io.holdfast.object.loop.Loop;
import io.holdfast.overview.FailedMessage;
import io.holdfast.types.pool.WorkerReports;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The outboxes of the actors of one table, with the rules that messages and tasks share: they leave when their turn is
 * durable, they stay until their sender has stored their end, and an operator can retry or discard them. {@link
 * MessageRelay} and {@link TaskRelay} make the attempts, and the {@link Backlog} has what they have no room for.
 * Thread-safe: its lock guards all three.
 */
@ApiStatus.Internal
public final class Outboxes {
  /** How long an operator waits for a target to give up a message. */
  private static final long LONGEST_WITHDRAWAL_MS = 2_000;
  /** So many targets are called at the start before others on the event loop get their turn. */
  private static final int AT_ONCE = 256;

  final ActorHost host;
  final ActorClasses classes;
  final Journal journal;
  final Loop loop;
  public final MessageRelay messages;
  final Pacer pacer;
  final TaskRelay tasks;
  final Backlog backlog;
  private final Map<Long, OutboxOwner> owners = new HashMap<>(); // with messages in the relays, by incarnation
  private boolean hasStarted;
  private volatile boolean closed;

  public Outboxes(ActorHost host, ActorClasses classes, Journal journal, FailureLog failureLog, Loop loop,
      Senders senders, BacklogIndex onDisk) {
    this.host = host;
    this.classes = classes;
    this.journal = journal;
    this.loop = loop;
    pacer = host.pacer(loop);
    messages = new MessageRelay(this);
    tasks = new TaskRelay(this, failureLog);
    backlog = new Backlog(this, senders);
    backlog.takeOver(onDisk);
  }

  /** Numbers a new message. It is noted in the same step, or a later one could tell the target too high a floor. */
  public synchronized Pending add(OutboxOwner sender, MessageSent unnumbered, OutcomeExpected expected,
      TraceContext trace) {
    long number = host.journal().newNumber();
    return note(sender, new MessageSent(number, unnumbered.call(), unnumbered.toActor()),
        expected == null ? null : expected.numbered(number), trace, null);
  }

  /** Notes the outbox of an actor from the journal. */
  public synchronized void restore(OutboxOwner sender, ActorData data) {
    for (MessageSent fact : data.outbox()) {
      AttemptFailed latest = data.outcomes().failureOf(fact.number());
      Pending one = note(sender, fact, data.outcomes().of(fact.number()), data.traces().of(fact), latest);
      if (one instanceof Deferred && latest != null) {
        one.line.defer(one, 0, loop.nowMs() + latest.leftMs(loop.wallMs()));
        if (!latest.wasThrottled()) {
          BacklogIndex.report(one.line.key, sender.counts, sender.name, latest, loop);
        }
      } else {
        one.durable();
      }
    }
  }

  private Pending note(OutboxOwner sender, MessageSent fact, OutcomeExpected expected, TraceContext trace,
      AttemptFailed latest) {
    BacklogLine line = backlog.line(LineKey.of(sender.counts.type, fact, LineKey.isTask(expected)));
    long bytes = BacklogIndex.weigh(fact);
    if (MessageBodies.isStub(fact) || !line.hasRoomFor(owners.getOrDefault(sender.incarnation, sender), fact.call())) {
      Row row = new Row(line.key.targetOf(fact), fact.number(), sender.incarnation, ActorData.NEVER,
          backlog.rowMs(loop.nowMs()), bytes);
      line.put(row);
      return new Deferred(sender, fact, line, row);
    }
    Pending entered = enter(sender, fact, expected, trace, latest);
    entered.charge(line, bytes);
    return entered;
  }

  /** Gives a whole message to its relay. The caller has to {@link Pending#charge} it. */
  Pending enter(OutboxOwner sender, MessageSent fact, OutcomeExpected expected, TraceContext trace,
      AttemptFailed latest) {
    OutboxOwner owner = owners.computeIfAbsent(sender.incarnation, first -> sender);
    owner.messages++;
    return LineKey.isTask(expected) ? tasks.add(owner, fact, expected, trace, latest)
        : messages.add(owner, fact, expected, trace);
  }

  /** A relay no longer has this one: it has ended, or is deferred. */
  void left(Pending one) {
    one.line.count(one, -1);
    if (--one.sender.messages == 0) {
      owners.remove(one.sender.incarnation);
    }
  }

  /** All messages of the journal are known, so the floors are true. */
  public void start() {
    List<Pending> earliest;
    synchronized (this) {
      hasStarted = true;
      backlog.linesWithRows().toList().forEach(BacklogLine::wake);
      earliest = messages.earliestOfEachTarget().toList();
    }
    dispatch(earliest.iterator());
    classesChanged();
  }

  private void dispatch(Iterator<Pending> rest) {
    for (int left = AT_ONCE; left > 0 && rest.hasNext(); left--) {
      rest.next().dispatch();
    }
    if (rest.hasNext() && !closed) {
      loop.run(() -> dispatch(rest));
    }
  }

  /** Tasks may have got their code, or an operator may have resumed them. */
  public void classesChanged() {
    tasks.classesChanged();
  }

  /** The turns that have sent these are durable. */
  public void release(List<Pending> sent) {
    change(sent, Pending::durable);
  }

  private void change(List<Pending> all, Consumer<Pending> how) {
    synchronized (this) {
      all.forEach(how);
    }
    all.forEach(Pending::dispatch);
  }

  /** Has the sender store the deliveries, on its loop. Then tells how many of them are durable. */
  void store(OutboxOwner sender, Supplier<List<Delivery>> deliveries, IntConsumer then) {
    sender.loop().run(() -> {
      List<Delivery> news = closed || journal.refusal(true) != null ? List.of() : deliveries.get(); // a term may end
      (news.isEmpty() ? Future.succeededFuture(0) : sender.store(news))
          .onComplete(stored -> then.accept(stored.succeeded() ? stored.result() : 0));
    });
  }

  /** The sender was dropped, and its outbox with it; or it has cancelled these tasks. */
  public void forget(OutboxOwner sender, Collection<MessageSent> outbox) {
    List<Call> running = new ArrayList<>(0);
    synchronized (this) {
      for (MessageSent fact : outbox) {
        Deferred deferred = backlog.find(sender, fact);
        if (deferred != null) {
          deferred.remove();
        } else if (!tasks.forget(fact.number(), running::add)) {
          messages.forget(sender, fact.call().object());
        }
      }
    }
    running.forEach(Call::cancel);
  }

  /** Whether attempts may begin. Needs the lock. */
  boolean isOpen() {
    return hasStarted && !closed;
  }

  /** Whether an operator has paused the tasks of this line. */
  boolean isPaused(BacklogLine line) {
    return PausedTasks.include(line.key, host.pauses(), classes.schemas());
  }

  boolean isClosed() {
    return closed;
  }

  /** Answers a call with {@link WorkerReports}. It does not wait for the actor. */
  public void report(Call call) {
    try {
      tasks.report(call);
      call.succeed(Value.none());
    } catch (HoldfastException malformed) {
      call.fail(malformed);
    }
  }

  /** Lets no further attempt begin. Completes when those that run have ended, and their outcomes are durable. */
  public synchronized Future<Void> finishTasks() {
    return tasks.finish();
  }

  /** The next leader runs the tasks again, so those that run here are stopped. */
  public void close() {
    closed = true;
    tasks.close();
    synchronized (this) {
      backlog.linesWithRows().forEach(BacklogLine::stop);
    }
  }

  // ---------------------------------------------------------------- an operator looks at them

  /** Those of the outbox that are not simply on their way, the earliest first. */
  public synchronized List<Pending> waiting(OutboxOwner sender, Collection<MessageSent> outbox) {
    Stream<Deferred> deferred = outbox.stream().map(fact -> backlog.find(sender, fact))
        .filter(one -> one != null && one.isDurable());
    return Stream.concat(deferred, Stream.concat(messages.waiting(sender, outbox), tasks.waiting(outbox)))
        .sorted(Comparator.comparingLong(one -> one.number)).toList();
  }

  /** Tells the name of each actor that has such messages in a relay. */
  public synchronized void sendersThatWait(Consumer<String> taker) {
    Stream.concat(messages.sendersThatWait(), tasks.sendersThatWait()).forEach(sender -> taker.accept(sender.name));
  }

  /** Returns the types of the actors that have deferred messages. */
  public synchronized Set<String> typesWithBacklog() {
    return backlog.linesWithRows().map(line -> line.key.senderType()).collect(Collectors.toSet());
  }

  /** @param latest the attempt of a task that has failed last; null for none */
  public synchronized FailedMessage shown(Pending one, ObjectCall call, AttemptFailed latest) {
    return new FailedMessage(one.sender.name, Long.toString(one.number), true, Optional.empty(), call,
        loop.nowMs() - one.sinceMs, 0, one.trouble(latest), "");
  }

  /** Whether an attempt of this task runs. */
  public synchronized boolean runs(MessageSent task) {
    return tasks.runs(task.number());
  }

  /** The names of the tasks that wait for code which this host does not have. */
  public synchronized List<String> tasksWithoutCode() {
    return Stream.concat(tasks.withoutCode().stream(), backlog.linesWithRows().filter(line -> line.key.isOfTasks())
        .filter(line -> !isPaused(line)).map(line -> line.key.destination())
        .filter(name -> classes.tasks(name) == null)).distinct().toList();
  }

  /** Tries these now, also those whose refusals could not be stored. */
  public void retry(List<Pending> waiting) {
    change(waiting, Pending::retry);
  }

  /**
   * Stops these messages, and cancels those that wait at their targets. They keep their places until {@link
   * #endWithdrawal}: the next leader sends them again, unless their end is durable.
   *
   * @param waiting is asked under the lock, because messages move between the relays and the backlog
   * @return those that can be discarded. The others have arrived, or their targets are still at work on them
   */
  public Future<List<Pending>> withdraw(Supplier<List<Pending>> waiting) {
    List<Pending> own;
    List<PromisedCall> underWay;
    synchronized (this) {
      own = waiting.get().stream().filter(one -> !one.isWithdrawn).toList();
      own.forEach(one -> one.isWithdrawn = true);
      underWay = own.stream().map(Pending::withdraw)
          .filter(attempt -> attempt != null && !attempt.answer().isComplete()).toList();
    }
    underWay.forEach(Call::cancel);
    Promise<Void> quiet = Promise.promise();
    Future.join(underWay.stream().map(PromisedCall::answer).toList()).onComplete(answered -> quiet.tryComplete());
    loop.after(LONGEST_WITHDRAWAL_MS, quiet::tryComplete);
    return quiet.future().map(now -> {
      Map<Boolean, List<Pending>> stopped;
      synchronized (this) {
        stopped = own.stream().collect(Collectors.partitioningBy(Pending::isStopped));
      }
      endWithdrawal(stopped.get(false), false);
      return stopped.get(true);
    });
  }

  /** @param areDiscarded whether the journal has their end */
  public void endWithdrawal(List<Pending> withdrawn, boolean areDiscarded) {
    change(withdrawn, one -> {
      one.isWithdrawn = false;
      one.endWithdrawal(areDiscarded);
    });
  }
}
