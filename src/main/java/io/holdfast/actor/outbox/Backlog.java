package io.holdfast.actor.outbox;

import io.holdfast.actor.store.ActorFact.MessageSent;
import io.holdfast.actor.store.BacklogIndex;
import io.holdfast.actor.store.BacklogIndex.LineKey;
import io.holdfast.actor.store.BacklogRows;
import io.holdfast.actor.store.BacklogRows.Row;
import io.holdfast.model.call.ActorNames;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Limits the heap of the relays. A message or task that finds no room there is <i>deferred</i>: it stays only in its
 * actor, which may go to disk, and a {@link BacklogLine} has a small row for it until there is room. Guarded by the
 * lock of its {@link Outboxes}.
 *
 * <p>Each destination gets a {@link #window}, which is a part of the heap that is still free. So destinations that are
 * down never use up the room of the others.
 *
 * <p>Of the messages from one sender to one target, those in the relay always come before the deferred ones.
 */
final class Backlog {
  final Outboxes outboxes;
  final Senders senders;
  /** The numbers of the deferred messages that an operator is about to discard. */
  final Set<Long> withdrawn = new HashSet<>();
  /** Of all messages in the relays, and of those that are being read. */
  long usedBytes;
  private final long beganMs;
  private final Map<LineKey, BacklogLine> lines = new HashMap<>();
  private final Map<String, Set<BacklogLine>> withRows = new LinkedHashMap<>(); // by destination

  Backlog(Outboxes outboxes, Senders senders) {
    this.outboxes = outboxes;
    this.senders = senders;
    beganMs = outboxes.loop.nowMs();
  }

  /** Takes over the outboxes of the actors on disk. Call this first. */
  void takeOver(BacklogIndex index) {
    index.handOver(outboxes.loop, senders::countsOf, (key, rows) -> {
      lines.put(key, new BacklogLine(this, key, rows));
      rowsChanged(lines.get(key));
    });
  }

  /** Converts a time of the loop to that of a row. */
  long rowMs(long loopMs) {
    return loopMs - beganMs;
  }

  long loopMs(long rowMs) {
    return rowMs + beganMs;
  }

  /** A destination with no more bytes than this in a relay may have another message there. */
  long window() {
    long budget = senders.file().disk().relayBytes() / outboxes.host.layout().count();
    return Math.max((budget - usedBytes) / 4, usedBytes < 2 * budget ? budget / 256 : 0);
  }

  // ---------------------------------------------------------------- lines

  BacklogLine line(LineKey key) {
    return lines.computeIfAbsent(key, first -> new BacklogLine(this, key, new BacklogRows()));
  }

  /** The line has got its first row, or has lost its last. */
  void rowsChanged(BacklogLine line) {
    Set<BacklogLine> same = withRows.computeIfAbsent(line.key.destination(), first -> new LinkedHashSet<>());
    if (line.rows.size() > 0) {
      same.add(line);
    } else if (same.remove(line) && same.isEmpty()) {
      withRows.remove(line.key.destination());
    }
    removeIfUnused(line);
  }

  void removeIfUnused(BacklogLine line) {
    if (line.isUnused()) {
      lines.remove(line.key, line);
    }
  }

  Stream<BacklogLine> linesWithRows() {
    return withRows.values().stream().flatMap(Set::stream);
  }

  /** There may be room for more messages to this destination. */
  void wake(String destination) {
    withRows.getOrDefault(destination, Set.of()).forEach(BacklogLine::wake);
  }

  // ---------------------------------------------------------------- deferred messages

  /** Returns null unless this message of an outbox is deferred. */
  Deferred find(OutboxOwner sender, MessageSent message) {
    if (withRows.isEmpty()) {
      return null;
    }
    Deferred task = find(sender, message, true);
    return task != null ? task : find(sender, message, false);
  }

  private Deferred find(OutboxOwner sender, MessageSent message, boolean isTask) {
    BacklogLine line = lines.get(LineKey.of(sender.counts.type, message, isTask));
    Row row = line == null ? null : line.rows.get(Row.at(line.key.targetOf(message), message.number()));
    return row == null ? null : new Deferred(sender, message, line, row);
  }

  /** Returns the lowest number of the deferred messages for this object, or {@code Long.MAX_VALUE}. */
  long lowestFor(String target) {
    return withRows.isEmpty() ? Long.MAX_VALUE
        : Math.min(lowestFor(target, target), lowestFor(target, ActorNames.type(target)));
  }

  private long lowestFor(String target, String destination) {
    long lowest = Long.MAX_VALUE;
    for (BacklogLine line : withRows.getOrDefault(destination, Set.of())) {
      long hash = BacklogIndex.hash(target);
      Row first = line.rows.next(Row.at(hash, Long.MIN_VALUE), Long.MAX_VALUE);
      lowest = first != null && first.target() == hash ? Math.min(lowest, first.number()) : lowest;
    }
    return lowest;
  }

  /** The same for all objects. */
  long lowest() {
    return linesWithRows().filter(line -> !line.key.isOfTasks()).mapToLong(line -> line.rows.lowestNumber()).min()
        .orElse(Long.MAX_VALUE);
  }

  /** Returns {@link BacklogRows#numbersBelow} of each line of messages. */
  LongStream numbersBelow(long bound, int most) {
    return linesWithRows().filter(line -> !line.key.isOfTasks())
        .flatMapToLong(line -> line.rows.numbersBelow(bound, most));
  }
}
