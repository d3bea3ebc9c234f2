package io.holdfast.object.session;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Answer;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.Progress;
import io.holdfast.journal.format.JournalRecord.Removed;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.object.LiveObject;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes sure that a repeated call does not run again. Knows the sessions that hold something in one object, and keeps
 * the answers that they may ask for again.
 */
@ApiStatus.Internal
public final class ObjectSessions {
  /** A client that lists so many open calls cannot raise its floor before some slow object has answered. */
  private static final int FULL_OPEN = 256;
  /** It may have more answers here meanwhile, or the slow object would stop this one, too. */
  private static final int TIMES_IF_STUCK = 100;

  private final LiveObject live;
  private final SessionNotes notes;
  private final SessionLedger.Member member;
  private Map<String, ObjectSession> sessions; // null while there are none
  private Map<String, ObjectSession> ending; // likewise; see awaitLastFloor

  /** @param member is told when a session ends, or has read its answers */
  public ObjectSessions(LiveObject live, SessionNotes notes, SessionLedger.Member member) {
    this.live = live;
    this.notes = notes;
    this.member = member;
  }

  /** Null when the object does not know the session. */
  public ObjectSession find(String session) {
    return sessions == null ? null : sessions.get(session);
  }

  private ObjectSession findOrAdd(String session) {
    if (sessions == null) {
      sessions = new HashMap<>(4);
    }
    return sessions.computeIfAbsent(session, added -> new ObjectSession());
  }

  /**
   * Is told of the session's end from now on.
   *
   * @throws Denied when there is no such session any more
   */
  public ObjectSession enlist(String session) {
    ObjectSession known = find(session);
    if (known != null) {
      return known;
    }
    if (!live.host.sessions().enlist(session, member)) {
      throw Call.sessionEnded();
    }
    ObjectSession added = findOrAdd(session);
    added.isAway(live.host.sessions().isAway(session)); // it may have gone before it could be told
    return added;
  }

  /**
   * Takes in what the call acknowledges.
   *
   * @return what its session has been answered; null when the call is never repeated
   * @throws HoldfastException when the call must not run
   */
  public ObjectSession admit(Call call) {
    Caller caller = call.caller();
    if (caller.session() == null) {
      return null;
    }
    ObjectSession session = enlist(caller.session());
    if (!caller.repeatable()) {
      return null;
    }
    if (session.isRead(caller.callId())) {
      throw new BadArguments("call " + caller.callId() + " is below the floor " + session.floor()
          + ": its session has already confirmed the answer, so it was not run. Use a new number for each call");
    }
    session.advance(caller.floor(), caller.open());
    return session;
  }

  /** @throws Unavailable when the session has too many answers here that it has not acknowledged */
  public void requireRoom(ObjectSession session, Caller caller) {
    long most = live.host.limits().getAnswersPerSession();
    if (caller.open() != null && caller.open().length >= FULL_OPEN && !live.host.shortOfMemory()) {
      most *= TIMES_IF_STUCK;
    }
    if (session.size() >= most) {
      session.sweep();
    }
    if (session.size() >= most) {
      throw new Unavailable("this session has " + session.size() + " unconfirmed answers at '" + live.name
          + "', the limit; send a higher floor with the next call");
    }
  }

  /**
   * Keeps the answer when the call may be repeated and must not run again then.
   *
   * @param removed how to put back what the call removed; null for nothing
   * @param toConfirm whether that goes back if the session ends before it has confirmed the answer
   * @return whether it does
   */
  public boolean keep(Call call, Value result, HoldfastException failure, List<BooleanSupplier> removed,
      boolean toConfirm) {
    if (call.caller().repeatable() && (call.madeFacts() || stopsItsCopies(call, failure))) {
      ObjectSession session = find(call.caller().session());
      if (session != null && !session.isRead(call.caller().callId())) {
        if (!call.madeFacts()) {
          live.host.beforeRecord();
        }
        session.keep(call, result, failure, removed, toConfirm);
        return true;
      }
    }
    return false;
  }

  /** See {@link Call#mayHaveCopies}. A call whose connection broke while it waited may be made again. */
  private boolean stopsItsCopies(Call call, HoldfastException failure) {
    return call.keepsAnswer() && !(failure instanceof Cancelled || failure instanceof Unavailable) && !live.hasEnded()
        && live.host.journal().refusal() == null; // else the reads of the object would wait for a full disk
  }

  /** Puts back what a call removed, if its answer is still kept. @return whether the object has everything again */
  public boolean putBack(String session, long callId) {
    ObjectSession known = find(session);
    ObjectSession.KeptAnswer answer = known == null ? null : known.find(callId);
    if (answer == null) {
      return false;
    }
    boolean toConfirm = answer.isToConfirm();
    boolean isBack = answer.putBack();
    if (toConfirm) { // else a restart would put it back again
      notes.received(known.progress(session), List.of(callId));
    }
    return isBack;
  }

  public void answersRead(String session, long floor) {
    ObjectSession known = find(session);
    if (known != null) {
      known.sweep(floor);
      received(session, known, List.of());
    }
  }

  /**
   * The session has ended: what it has not received goes back. The journal learns that, and what the session has
   * confirmed by its floor, so that a replay puts back neither.
   */
  public void putBackUnread(String session, ObjectSession ended) {
    if (ending != null && ending.remove(session) != null && ending.isEmpty()) {
      ending = null;
    }
    received(session, ended, ended.putBackUnread());
  }

  /** The session has ended, and it is not known yet what it has received. Snapshots have its answers until then. */
  public void awaitLastFloor(String session, ObjectSession ended) {
    if (ending == null) {
      ending = new HashMap<>(2);
    }
    ending.put(session, ended);
  }

  /** The session has received the answers of these calls. */
  public void received(String session, List<Long> calls) {
    ObjectSession known = find(session);
    if (known != null) {
      received(session, known, calls.stream().filter(known::received).toList());
    }
  }

  private void received(String session, ObjectSession known, List<Long> news) {
    if (known.takeNews() || !news.isEmpty()) {
      notes.received(known.progress(session), news);
    }
  }

  /** Forgets a session that has ended. @return what was known of it; null when nothing was kept or held for it */
  public ObjectSession forget(String session) {
    ObjectSession known = sessions == null ? null : sessions.remove(session);
    if (known != null && sessions.isEmpty()) {
      sessions = null;
    }
    return known;
  }

  /** The results that are kept for repeated calls. */
  public Stream<Value> keptResults() {
    return sessions == null ? Stream.empty() : sessions.values().stream().flatMap(ObjectSession::results);
  }

  public void delistAll() {
    if (sessions != null) {
      sessions.keySet().forEach(session -> live.host.sessions().delist(session, member));
      sessions = null;
    }
  }

  // ---------------------------------------------------------------- what the journal keeps

  /** The object with these facts, and what is kept for its sessions. */
  public Captured capture(long factNumber, Object[] facts) {
    List<Progress> progress = new ArrayList<>(1);
    List<Long> latest = new ArrayList<>(1);
    List<Answer> answers = new ArrayList<>(1);
    for (Map<String, ObjectSession> some : Arrays.asList(sessions, ending)) {
      if (some == null) {
        continue;
      }
      some.forEach((session, known) -> {
        progress.add(known.progress(session));
        latest.add(known.highestSeen());
        known.forEach(answer -> answers.add(new Answer(session, answer.callId, answer.result, answer.failure,
            answer.isToConfirm() ? removed(answer.removed()) : null)));
      });
    }
    return new Captured(new Made(live.name, live.incarnation, live.type.name(), live.options.atCreation), factNumber,
        progress, latest, answers, facts, live.type.facts());
  }

  /** What the type cannot express is lost with the host. */
  public Removed removed(List<BooleanSupplier> ways) {
    return new Removed(0, 0, LiveObject.removals(ways).map(live.type.facts()::encode).toList());
  }

  /**
   * Takes over what was kept; the object has not begun to serve.
   *
   * @param latest the highest call number seen of each session; null where the answers tell
   * @param ways how to put back what the facts of the turn have removed, each null for nothing
   */
  public void replay(List<Progress> progress, List<Long> latest, List<Answer> answers, List<BooleanSupplier> ways) {
    for (int i = 0; i < progress.size(); i++) {
      Progress one = progress.get(i);
      ObjectSession session = findOrAdd(one.session());
      session.advance(one.floor(), one.open());
      if (latest != null) {
        session.isNew(latest.get(i));
      }
    }
    for (Answer answer : answers) {
      ObjectSession session = find(answer.session());
      if (answer.isReceived()) {
        session.received(answer.callId());
      } else {
        session.restore(answer.callId(), answer.result(), answer.failure(), ways(answer.removed(), ways));
      }
    }
  }

  /** The journal says that the session has ended; the object has not begun to serve. */
  public void replayEnd(String session) {
    ObjectSession known = find(session);
    if (known != null) {
      known.repeatsNoMore();
    }
  }

  private List<BooleanSupplier> ways(Removed removed, List<BooleanSupplier> ofTurn) {
    if (removed == null) {
      return null;
    }
    List<BooleanSupplier> ways = new ArrayList<>();
    removed.facts().forEach(fact -> ways.add(live.wayBack(live.type.facts().decode(fact))));
    ofTurn.subList(Math.min(removed.from(), ofTurn.size()), Math.min(removed.from() + removed.count(), ofTurn.size()))
        .stream().filter(Objects::nonNull).forEach(ways::add);
    return ways;
  }

  /** The object begins to serve. @return the sessions that have ended meanwhile */
  public List<String> enlistAll() {
    if (sessions == null) {
      return List.of();
    }
    List<String> ended = new ArrayList<>();
    sessions.forEach((session, known) -> {
      if (live.host.sessions().enlist(session, member)) {
        known.isAway(live.host.sessions().isAway(session));
      } else {
        ended.add(session);
      }
    });
    return ended;
  }
}
