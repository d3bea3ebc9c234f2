package io.holdfast.host;

import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.model.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;

/** What a journal says about sessions, until {@link SessionTable#serve} makes sessions of it. Thread-safe. */
final class KeptSessions {
  private final Map<String, SessionOpened> opened = new ConcurrentHashMap<>();
  private final Map<String, Set<Long>> drops = new ConcurrentHashMap<>(); // calls that dropped an object
  private final Map<String, Long> floors = new ConcurrentHashMap<>(); // of all sessions, also of those without a lease
  private final EndedSessions ended = new EndedSessions(); // an object that forgets one still names it in a turn

  void opened(SessionOpened session) {
    opened.put(session.session(), session);
  }

  void ended(String id) {
    opened.remove(id);
    drops.remove(id);
    floors.remove(id);
    ended.add(id);
  }

  EndedSessions ended() {
    return ended;
  }

  void dropped(CallNumber caller) {
    drops.computeIfAbsent(caller.session(), first -> new ConcurrentSkipListSet<>()).add(caller.callId());
  }

  /** The sessions had the answers of all their calls below these numbers. */
  void progress(List<Progress> progress) {
    for (Progress one : progress) {
      if (!ended.has(one.session()) && !one.session().equals(Caller.OF_MESSAGES)) {
        floors.merge(one.session(), one.open() == null ? one.floor() : one.open()[0], Math::max);
      }
    }
  }

  Iterable<SessionOpened> all() {
    return opened.values();
  }

  /** The sessions without a record of their own. They live as long as their connections, and have made a change. */
  List<String> known() {
    return floors.keySet().stream().filter(id -> !opened.containsKey(id)).toList();
  }

  /** Whether the session has made a change, and has not ended. */
  boolean lives(String id) {
    return floors.containsKey(id);
  }

  long floor(String id) {
    return floors.getOrDefault(id, 0L);
  }

  Set<Long> drops(String id) {
    return drops.getOrDefault(id, Set.of());
  }

  /** The records for a snapshot or an export: the sessions, then those of their calls that dropped objects. */
  List<StoredRecord> records() {
    List<StoredRecord> records = new ArrayList<>(new TreeMap<>(opened).values());
    new TreeMap<>(drops).forEach((id, calls) -> {
      if (opened.containsKey(id)) {
        new TreeSet<>(calls).forEach(call -> records.add(new KeptDrop(new CallNumber(id, call))));
      }
    });
    return records;
  }

  void clear() {
    opened.clear();
    drops.clear();
    floors.clear();
    ended.clear();
  }
}
