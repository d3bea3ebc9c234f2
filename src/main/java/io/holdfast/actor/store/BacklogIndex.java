package io.holdfast.actor.store;

import io.holdfast.actor.store.ActorFact.AttemptFailed;
import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.ActorFact.OutcomeExpected;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.call.ActorNames;
import io.holdfast.object.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/**
 * A row for each message in the outboxes of the replayed actors that are on disk. With it, a new leader knows what
 * waits without reading any of them. Guarded by its {@link ReplayedActors}.
 */
@ApiStatus.Internal
public final class BacklogIndex {
  /** The heap that a relay needs for a message and its attempt, beside the arguments. */
  private static final int AROUND_MESSAGE = 900;

  public enum Receiver { OBJECT, ACTORS, TASK }

  /**
   * Messages that are likely to wait for the same reason.
   *
   * @param destination the name of the object, the type of the actors, or the name of the task's code
   */
  public record LineKey(String senderType, Receiver receiver, String destination, String operation) {
    public static LineKey of(String senderType, MessageSent message, boolean isTask) {
      ObjectCall call = message.call();
      String type = message.toActor() && !isTask ? ActorNames.type(call.object()) : null;
      return type != null ? new LineKey(senderType, Receiver.ACTORS, type, call.op())
          : new LineKey(senderType, isTask ? Receiver.TASK : Receiver.OBJECT, call.object(), call.op());
    }

    /** The argument is null for a plain message. */
    public static boolean isTask(OutcomeExpected expected) {
      return expected != null && expected.task().isPresent();
    }

    public boolean isOfTasks() {
      return receiver == Receiver.TASK;
    }

    public long targetOf(MessageSent message) {
      return isOfTasks() ? 0 : hash(message.call().object());
    }
  }

  private final Map<LineKey, BacklogRows> lines = new LinkedHashMap<>();
  private final Map<LineKey, Map.Entry<String, AttemptFailed>> failures = new HashMap<>(); // the latest, with its actor

  /** FNV-1a. If two names have the same hash, their messages only wait for each other. */
  public static long hash(String target) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < target.length(); i++) {
      hash = (hash ^ target.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }

  /** Estimates the heap that the message takes in a relay. */
  public static long weigh(MessageSent message) {
    return AROUND_MESSAGE + MessageBodies.heapBytes(message);
  }

  /** No term has begun yet. So the row of a task that pauses has the time on the wall clock, and the whole pause. */
  void add(String actor, long incarnation, ActorData data) {
    for (MessageSent message : data.outbox()) {
      LineKey key = keyOf(actor, message, data);
      AttemptFailed latest = data.outcomes().failureOf(message.number());
      long pauseMs = latest == null ? 0 : latest.pauseMs();
      Row row = new Row(key.targetOf(message), message.number(), incarnation,
          latest == null ? 0 : latest.atMs() + pauseMs, pauseMs, weigh(message));
      lines.computeIfAbsent(key, first -> new BacklogRows()).set(row, row);
      if (latest != null && !latest.wasThrottled()) {
        failures.merge(key, Map.entry(actor, latest),
            (one, other) -> one.getValue().atMs() > other.getValue().atMs() ? one : other);
      }
    }
  }

  void remove(String actor, ActorData data) {
    for (MessageSent message : data.outbox()) {
      LineKey key = keyOf(actor, message, data);
      BacklogRows rows = lines.get(key);
      if (rows != null && rows.set(Row.at(key.targetOf(message), message.number()), null) != null && rows.size() == 0) {
        lines.remove(key);
        failures.remove(key);
      }
    }
  }

  private static LineKey keyOf(String actor, MessageSent message, ActorData data) {
    return LineKey.of(ActorNames.type(actor), message, LineKey.isTask(data.outcomes().of(message.number())));
  }

  boolean isEmpty() {
    return lines.isEmpty();
  }

  /** Gives up all rows, with their times counted from now, and adds them to what the operator is told. */
  public void handOver(Clock clock, Function<String, ActorCounts> byType, BiConsumer<LineKey, BacklogRows> taker) {
    long wallMs = clock.wallMs();
    lines.forEach((key, rows) -> {
      ActorCounts counts = byType.apply(key.senderType);
      rows.replaceAll(row -> {
        long leftMs = Math.max(0, Math.min(row.sinceMs(), row.dueMs() - wallMs));
        Row now = new Row(row.target(), row.number(), row.sender(), leftMs, 0, row.bytes());
        count(key, counts, now, 1);
        return now;
      });
      taker.accept(key, rows);
    });
    failures.forEach((key, one) -> report(key, byType.apply(key.senderType), one.getKey(), one.getValue(), clock));
    lines.clear();
    failures.clear();
  }

  /** Tells the operator of an attempt that has failed under an earlier leader. */
  public static void report(LineKey key, ActorCounts counts, String actor, AttemptFailed latest, Clock clock) {
    counts.tasks(key.destination).waits(clock.nowMs() - Math.max(0, clock.wallMs() - latest.atMs()),
        "The task " + key.destination + "." + key.operation + " of '" + actor + "' has failed: " + latest.error());
  }

  /** Counts a row, unless it is null. A task counts as pausing until it is read for its next attempt. */
  public static void count(LineKey key, ActorCounts counts, Row row, int sign) {
    if (row != null && key.isOfTasks()) {
      TaskCounts tasks = counts.tasks(key.destination);
      tasks.open.addAndGet(sign);
      tasks.pausing.addAndGet(row.dueMs() > 0 && row.dueMs() < BacklogRows.LIMITED ? sign : 0);
      tasks.limited.addAndGet(row.dueMs() == BacklogRows.LIMITED ? sign : 0);
    } else if (row != null) {
      counts.waiting.addAndGet(sign);
    }
  }
}
