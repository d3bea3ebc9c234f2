package io.holdfast.host.session;

import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.model.call.Sender;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.system.LruMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What the log says about sessions. A follower fills it from the records that it replays, and goes on with the same
 * one when it is elected: a leader tells it each record that it appends. So snapshots come from here on both.
 * Thread-safe.
 */
@ApiStatus.Internal
public final class SessionRegistry {
  private static final int MOST_ENDED = 10_000;

  private final Map<String, SessionOpened> opened = new ConcurrentHashMap<>();
  private final Map<String, SortedSet<Long>> drops = new ConcurrentHashMap<>(); // calls that dropped objects
  private final Map<String, Long> floors = new ConcurrentHashMap<>(); // of all sessions, also of those without a lease
  /** Of the outboxes whose floor a waiting message holds down: what an erasure has found delivered above it. */
  private final Map<String, SessionFloor> aboveFloors = new ConcurrentHashMap<>();
  /**
   * The latest sessions that have ended. A host that was cut off does not know it, and may still have their calls. If
   * such a session came back, a call that has run would run again, because its answer is forgotten. Each has its
   * last floor.
   */
  private final Map<String, Long> ended = Collections.synchronizedMap(new LruMap<>(MOST_ENDED));

  public void opened(SessionOpened session) {
    opened.put(session.session(), session);
  }

  public void ended(String id) {
    ended(id, 0);
  }

  synchronized void ended(String id, long floor) {
    long last = Math.max(floor, floor(id));
    opened.remove(id);
    drops.remove(id);
    ended.put(id, last);
    floors.remove(id);
  }

  /** The session has, or had at its end, the answers of all its calls below this number. */
  public synchronized void advance(String id, long floor) {
    (hasEnded(id) ? ended : floors).merge(id, floor, Math::max);
  }

  public synchronized void advance(SessionFloor known) {
    String id = known.session();
    advance(id, known.withoutOpen().floor());
    if (!known.open().isEmpty()) {
      aboveFloors.merge(id, known, SessionFloor::union);
    }
    aboveFloors.computeIfPresent(id, (same, above) -> above.floor() > floor(id) ? above : null);
  }

  /** Whether the session has the answer of this call. It may still lack those of earlier calls. */
  boolean hasAnswer(String id, long callId) {
    SessionFloor above = aboveFloors.get(id); // first, because it is removed after the floor has risen
    return callId < floor(id) || above != null && above.covers(callId);
  }

  boolean hasEnded(String id) {
    return ended.containsKey(id);
  }

  /** @param floor the session has the answers of all calls below this number */
  public void dropped(CallNumber caller, long floor) {
    SortedSet<Long> calls = drops.computeIfAbsent(caller.session(), first -> new ConcurrentSkipListSet<>());
    calls.headSet(floor).clear();
    calls.add(caller.callId());
  }

  /** The sessions had the answers of all their calls below these numbers. */
  public void progress(List<Progress> progress) {
    for (Progress one : progress) {
      // An object that forgets a session still names it in a turn.
      if (!hasEnded(one.session()) && Sender.of(one.session()) instanceof Sender.Client) {
        floors.merge(one.session(), one.open() == null ? one.floor() : one.open()[0], Math::max);
      }
    }
  }

  Iterable<SessionOpened> all() {
    return opened.values();
  }

  /** The sessions without a record of their own. They live as long as their connections, and have made a change. */
  List<String> known() {
    return floors.keySet().stream().filter(id -> !opened.containsKey(id) && Sender.of(id) instanceof Sender.Client)
        .toList();
  }

  /** Whether the session has made a change, and has not ended. */
  public boolean lives(String id) {
    return floors.containsKey(id);
  }

  /** See {@link SessionLedger#mayRepeat}. */
  public boolean mayRepeat(String id, long latest) {
    return Sender.of(id) instanceof Sender.OtherOutbox ? latest >= floor(id) : lives(id);
  }

  /** See {@link SessionLedger#isNeedless}. */
  public boolean isNeedless(Answer answer) {
    String id = answer.session();
    return hasAnswer(id, answer.callId()) || answer.removed() == null && Sender.of(id) instanceof Sender.Client
        && !lives(id) && !opened.containsKey(id);
  }

  /** Also of a session that has ended lately. */
  public long floor(String id) {
    Long floor = floors.get(id);
    return floor != null ? floor : ended.getOrDefault(id, 0L);
  }

  /** A copy of those of the sessions that have not ended. */
  public Map<String, Long> floors() {
    return new TreeMap<>(floors);
  }

  Set<Long> drops(String id) {
    return drops.getOrDefault(id, Collections.emptySortedSet());
  }

  /** The records for a snapshot or an export: the sessions, then those of their calls that dropped objects. */
  public List<StoredRecord> records() {
    List<StoredRecord> records = new ArrayList<>(new TreeMap<>(opened).values());
    new TreeMap<>(drops).forEach((id, calls) -> {
      if (opened.containsKey(id)) {
        new TreeSet<>(calls).forEach(call -> records.add(new KeptDrop(new CallNumber(id, call))));
      }
    });
    return records;
  }

  /**
   * What the snapshot of a partition has besides: other partitions ask for the floors, and only partition 0 knows which
   * sessions have leases.
   */
  public List<StoredRecord> recordsOfPartition() {
    List<StoredRecord> records = new ArrayList<>(new TreeMap<>(aboveFloors).values()); // first, as in hasAnswer
    Map<String, Long> all = new TreeMap<>(floors);
    synchronized (ended) {
      all.putAll(ended);
    }
    all.forEach((id, floor) -> {
      records.add(new SessionFloor(id, floor));
      if (!opened.containsKey(id)) {
        drops(id).forEach(call -> records.add(new KeptDrop(new CallNumber(id, call))));
      }
    });
    return records;
  }

  /** The records of the sessions that have ended, the earliest first. */
  public List<SessionEnded> ends() {
    return Stream.of(ended.keySet().toArray(new String[0])).map(SessionEnded::new).toList();
  }
}
