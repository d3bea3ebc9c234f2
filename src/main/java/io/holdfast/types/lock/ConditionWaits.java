package io.holdfast.types.lock;

import io.holdfast.model.Call;
import io.holdfast.object.WaitLine;
import io.holdfast.types.lock.MutexFact.Waits;
import io.holdfast.types.state.UndoLog;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The callers that wait for the conditions of a lock, and what they held before. Other callers notice them, because a
 * signal reaches them; so they are state, changed by facts. A call that is repeated on a new host finds its place by
 * its session and call number.
 */
final class ConditionWaits {
  /** What a waiting caller waits for. */
  enum Stage {
    /** For a signal. */
    WAITING,
    /** For the lock, after a signal. */
    NOTIFIED,
    /** For the lock, because its wait ended before a signal came. */
    OVER
  }

  private static final Comparator<Waits> BY_CONDITION =
      Comparator.comparing(Waits::condition).thenComparingLong(Waits::id);
  private static final Comparator<Waits> BY_SESSION =
      Comparator.comparing(Waits::session).thenComparingLong(Waits::id);

  private final UndoLog undos;
  private final TreeMap<Long, Waits> byId = new TreeMap<>();
  private final TreeSet<Waits> toNotify = new TreeSet<>(BY_CONDITION);
  private final TreeSet<Waits> bySession = new TreeSet<>(BY_SESSION);
  private final Map<Long, WaitLine> lines = new HashMap<>(2); // where each caller is parked; not state
  private long lastId;

  ConditionWaits(UndoLog undos) {
    this.undos = undos;
  }

  boolean isEmpty() {
    return byId.isEmpty();
  }

  int size() {
    return byId.size();
  }

  long lastId() {
    return lastId;
  }

  void lastId(long id) {
    long before = lastId;
    undos.add(() -> lastId = before);
    lastId = id;
  }

  /** Returns null if it has left. */
  Waits of(long id) {
    return byId.get(id);
  }

  /** The place that this call has already; null if it has none. */
  Waits of(String session, long callId) {
    return session == null || callId == Call.NOT_REPEATED ? null
        : ofSession(session).stream().filter(waiting -> waiting.callId() == callId).findFirst().orElse(null);
  }

  /** Who gets so many signals: the callers that have waited longest, but first those that are connected. */
  List<Long> longest(String condition, long count) {
    return Stream.of(true, false).flatMap(connected -> toNotify.tailSet(firstOf("", condition)).stream()
        .takeWhile(one -> one.condition().equals(condition)).filter(one -> isConnected(one.id()) == connected))
        .limit(Math.max(0, count)).map(Waits::id).toList();
  }

  private boolean isConnected(long id) {
    WaitLine line = lines.get(id);
    return line != null && !line.isEmpty();
  }

  /** The waiting callers of a session, oldest first. */
  List<Waits> ofSession(String session) {
    return bySession.tailSet(firstOf(session, "")).stream().takeWhile(one -> one.session().equals(session)).toList();
  }

  /** Comes before all others of this session or condition. */
  private static Waits firstOf(String session, String condition) {
    return new Waits(0, session, "", 0, condition, 0, 0, Stage.WAITING);
  }

  /** The oldest first. */
  Stream<Waits> inOrder() {
    return byId.values().stream();
  }

  /** A new one, or one that has changed. */
  void put(Waits waiting) {
    remove(waiting.id());
    lastId(Math.max(lastId, waiting.id()));
    undos.put(byId, waiting.id(), waiting);
    undos.add(bySession, waiting);
    if (waiting.stage() == Stage.WAITING) {
      undos.add(toNotify, waiting);
    } else if (lines.containsKey(waiting.id())) {
      lines.get(waiting.id()).look();
    }
  }

  void remove(long id) {
    Waits waiting = undos.remove(byId, id);
    if (waiting != null) {
      undos.remove(bySession, waiting);
      undos.remove(toNotify, waiting);
    }
  }

  /** The caller is parked in this line, which is rechecked when the caller can go on. */
  void parkedIn(long id, WaitLine line) {
    lines.put(id, line);
    if (byId.get(id).stage() != Stage.WAITING) {
      line.look();
    }
  }

  /** The caller is not parked any more. */
  void unparked(long id) {
    lines.remove(id);
  }
}
