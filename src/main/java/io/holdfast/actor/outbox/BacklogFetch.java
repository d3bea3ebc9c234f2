package io.holdfast.actor.outbox;

import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.actor.store.BacklogIndex.Receiver;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.actor.store.MessageBodies;
import io.holdfast.model.call.TraceContext;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Reads some deferred messages of one line from their senders, and gives them to the relays. An earlier message from
 * the same sender to the same target comes along, even if it is in another line, because it must leave first.
 */
final class BacklogFetch {
  /** An outbox with more messages takes long to load. */
  private static final int LARGE_OUTBOX = 64;
  /** So many messages behind the last chosen one are checked for whether they have waited for it. */
  private static final int LOOK_AHEAD = 256;

  /** The other facts of a message. Each may be null. */
  private record Beside(OutcomeExpected expected, TraceContext trace, AttemptFailed latest) {
  }

  private final BacklogLine line;
  private final Backlog backlog;
  private final Outboxes outboxes;
  private final Map<Long, TreeSet<Long>> chosen = new LinkedHashMap<>(); // the numbers, by sender
  private long spareBytes; // for messages that come along; guarded by the lock of the outboxes

  BacklogFetch(BacklogLine line, List<Row> rows, long bytes) {
    this.line = line;
    backlog = line.backlog;
    outboxes = backlog.outboxes;
    rows.forEach(row -> chosen.computeIfAbsent(row.sender(), first -> new TreeSet<>()).add(row.number()));
    spareBytes = bytes;
  }

  /** Call this without the lock. Completes on any thread. */
  Future<?> run() {
    return Future.join(chosen.keySet().stream().map(incarnation -> backlog.senders
        .read(incarnation, (sender, data) -> new OfSender(sender).read(data))
        .compose(read -> Future.future(done -> read.sender.loop().run(() -> {
          read.admit().forEach(Pending::dispatch);
          done.complete();
        })))).toList());
  }

  private final class OfSender {
    private final OutboxOwner sender;
    private final TreeSet<Long> numbers;
    private final List<MessageSent> inOrder = new ArrayList<>(); // the chosen ones, and their neighbours in the lanes
    private final Map<Long, Beside> beside = new HashMap<>();
    private final Map<Long, MessageSent> whole = new HashMap<>();

    OfSender(OutboxOwner sender) {
      this.sender = sender;
      numbers = chosen.get(sender.incarnation);
    }

    /** Runs on the sender's loop. */
    Future<OfSender> read(ActorData data) {
      numbers.stream().map(data::message).filter(Objects::nonNull).forEach(inOrder::add);
      if (!line.key.isOfTasks()) {
        addNeighbours(data);
      }
      List<MessageSent> wanted;
      synchronized (outboxes) {
        wanted = inOrder.stream().filter(this::isWanted).toList();
        if (data.outbox().size() > LARGE_OUTBOX && line.preferred.isEmpty() && line.key.receiver() != Receiver.OBJECT
            && line.preferredSender != sender.incarnation && !outboxes.tasks.lanes.hasSlot(numbers.first())) {
          preferOthers(data);
        }
      }
      wanted.forEach(message -> beside.put(message.number(), new Beside(data.outcomes().of(message.number()),
          data.traces().of(message), data.outcomes().failureOf(message.number()))));
      return MessageBodies.read(backlog.senders.file().entries(), sender.incarnation, wanted).map(found -> {
        found.forEach(message -> whole.put(message.number(), message));
        return this;
      });
    }

    private void addNeighbours(ActorData data) {
      Set<String> targets = inOrder.stream().map(message -> message.call().object()).collect(Collectors.toSet());
      inOrder.clear();
      int behind = 0;
      for (MessageSent message : data.outbox()) {
        if (message.number() > numbers.last() && ++behind > LOOK_AHEAD) {
          return;
        } else if (targets.contains(message.call().object()) && !LineKey.isTask(data.outcomes().of(message.number()))) {
          inOrder.add(message);
        }
      }
    }

    private boolean isWanted(MessageSent message) {
      if (numbers.contains(message.number())) {
        return true;
      }
      Deferred earlier = message.number() < numbers.last() && spareBytes >= 0 ? backlog.find(sender, message) : null;
      spareBytes -= earlier == null ? 0 : earlier.bytes;
      return earlier != null;
    }

    /** A target keeps the answers of all messages that overtake others, so only one for each is preferred. */
    private void preferOthers(ActorData data) {
      Set<String> targets = new HashSet<>();
      List<Row> others = data.outbox().stream().filter(message -> message.call().op().equals(line.key.operation())
              && (line.key.isOfTasks() || targets.add(message.call().object())))
          .map(message -> Row.at(line.key.targetOf(message), message.number())).toList();
      if (others.size() > LARGE_OUTBOX) {
        line.preferred.addAll(others);
        line.preferredSender = sender.incarnation;
      }
    }

    /** Any message may have ended, been fetched or been deferred since the read. */
    List<Pending> admit() {
      List<Pending> admitted = new ArrayList<>();
      Set<String> moved = new HashSet<>();
      Set<String> blocked = new HashSet<>();
      synchronized (outboxes) {
        for (MessageSent message : inOrder) {
          Deferred one = backlog.find(sender, message);
          String target = message.call().object();
          if (one != null && !blocked.contains(target) && mayEnter(one)) {
            admitted.add(enter(one));
            moved.add(target);
          } else if (one != null && !line.key.isOfTasks()) {
            if (blocked.add(target)) {
              outboxes.messages.comesNext(one);
            }
            if (moved.contains(target)) {
              one.retry();
            }
          }
        }
      }
      return admitted;
    }

    /** The line has found room at its own door. A message behind a call of another operation waits at that one's. */
    private boolean mayEnter(Deferred one) {
      return whole.containsKey(one.number) && !one.isWithdrawn && (line.key.isOfTasks()
          || numbers.contains(one.number) && outboxes.messages.doorOf(sender, one.call()).equals(one.call().op())
          || outboxes.messages.bytesAhead(sender, one.call()) <= backlog.window());
    }

    private Pending enter(Deferred one) {
      Beside its = beside.get(one.number);
      Pending entered = outboxes.enter(sender, whole.get(one.number), its.expected, its.trace, its.latest);
      entered.sinceMs = one.sinceMs;
      entered.wasFetched = true;
      entered.charge(one.line, one.bytes);
      one.remove();
      entered.durable();
      if (line.key.isOfTasks()) { // its pause is over, or an operator has ended it
        entered.retry();
      }
      return entered;
    }
  }
}
