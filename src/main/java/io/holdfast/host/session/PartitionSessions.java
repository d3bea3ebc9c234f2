package io.holdfast.host.session;

import com.hazelcast.cluster.Member;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.JournalRecord.SessionFloor;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Sender;
import io.holdfast.object.Clock;
import io.holdfast.overview.Client;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The sessions that use the durable objects of a partition other than the first. Thread-safe.
 *
 * <p>Partition 0 opens and ends sessions. A call does not wait for it: the node at which the call has entered knows the
 * session. This partition then asks about the session, and stores its end before its objects release anything.
 */
@ApiStatus.Internal
public final class PartitionSessions implements LoggedSessions {
  private static final int SWEEP_MEMBERS = 2_000;

  private final Journal log;
  private final SessionTable ofNode;
  private final Clock clock;
  private final Consumer<String> ask;
  private volatile Leading term;

  /** What belongs to one term of this host. Between terms it is empty, and its journal refuses everything. */
  private record Leading(Journal journal, SessionRegistry registry, Map<String, Session> sessions,
      Promise<Void> restored) {
    Leading(Journal journal, SessionRegistry registry) {
      this(journal, registry, new ConcurrentHashMap<>(), Promise.promise());
    }
  }

  /** @param ask has partition 0 asked about a session */
  public PartitionSessions(Journal log, SessionTable ofNode, Clock clock, Consumer<String> ask) {
    this.log = log;
    this.ofNode = ofNode;
    this.clock = clock;
    this.ask = ask;
    term = new Leading(log, new SessionRegistry());
  }

  // ---------------------------------------------------------------- terms

  @Override
  public void serve(SessionRegistry ofLog) {
    Leading next = new Leading(log.current(), ofLog);
    for (String id : ofLog.known()) {
      next.sessions.computeIfAbsent(id, first -> Session.adopted(id, clock.nowMs())).advanceFloor(ofLog.floor(id));
    }
    term = next;
  }

  @Override
  public void restoring(Future<?> all) {
    all.<Void>mapEmpty().onComplete(term.restored);
  }

  @Override
  public SessionRegistry registry() {
    return term.registry;
  }

  @Override
  public Stream<Session> all() {
    return term.sessions.values().stream();
  }

  @Override
  public void disown() {
    term = new Leading(term.journal, new SessionRegistry());
  }

  // ---------------------------------------------------------------- calls

  @Override
  public void admit(Call call, Runnable next) {
    String id = call.caller().session();
    if (id != null && !(Sender.of(id) instanceof Sender.Outbox)) {
      Session session = findOrAdd(term, id);
      if (session != null) {
        session.advanceFloor(call.caller().firstOpen()); // first: either its end has this floor, or the call is refused
      }
      if (session == null || session.hasEnded()) {
        call.fail(new Denied("the session of this call has ended; open a new one"));
        return;
      }
      session.heard();
    }
    next.run();
  }

  /** Null if it has ended. */
  private Session findOrAdd(Leading now, String id) {
    Session session = now.sessions.get(id);
    if (session == null) {
      session = now.sessions.computeIfAbsent(id,
          first -> now.registry.hasEnded(id) ? null : Session.adopted(id, clock.nowMs()));
      ask.accept(id);
    }
    return session;
  }

  /** If this call has dropped its object before: completes when that is durable. Otherwise null. */
  public Future<Void> earlierDrop(Caller caller) {
    Leading now = term;
    return now.registry.drops(caller.session()).contains(caller.callId())
        ? now.journal.append(new SessionFloor(caller.session(), caller.firstOpen()), Runnable::run) : null;
  }

  /** See {@link SessionTable#settle}. */
  public Future<Boolean> settle(String id, String operation, List<Value> calls) {
    Leading now = term;
    Session session = now.sessions.get(id);
    return session == null ? Future.succeededFuture(false)
        : now.restored.future().compose(awake -> session.settle(operation, calls, member -> true));
  }

  // ---------------------------------------------------------------- what partition 0 says

  public void lives(String id, boolean isAway, long floor, ClientInfo client, long silentMs) {
    Session session = term.sessions.get(id);
    if (session != null) {
      session.advanceFloor(floor);
      session.isAway(isAway);
      session.client(client);
      session.calledElsewhere(clock.nowMs() - silentMs);
    }
  }

  /**
   * The session has ended. None of its calls is admitted from now on.
   *
   * @return the highest floor that this partition knows of it, when the end is durable
   */
  public Future<Long> end(String id, long floor) {
    Leading now = term;
    now.registry.ended(id, floor);
    Session[] removed = {null};
    now.sessions.compute(id, (same, session) -> { // waits for one that is being added
      removed[0] = session;
      return null;
    });
    Session session = removed[0];
    if (session != null) {
      session.end();
      now.registry.advance(id, session.floor());
    }
    long last = now.registry.floor(id);
    now.journal.append(new SessionFloor(id, last), Runnable::run);
    return now.journal.append(new SessionEnded(id), Runnable::run).onSuccess(durable -> {
      if (session != null) {
        session.advanceFloor(last);
        session.tellEnd();
      }
    }).map(last);
  }

  /**
   * Tells objects which answers clients have received. Only one thread at a time may call this.
   *
   * @param lately a session is asked about for so long after its last call: it may confirm the answer elsewhere
   */
  public void sweep(long lately) {
    long nowMs = clock.nowMs();
    for (Session session : term.sessions.values()) {
      session.sweep(SWEEP_MEMBERS);
      session.noticeCalls(nowMs);
      if (nowMs - session.lastCallMs() < lately) {
        ask.accept(session.id());
      }
    }
  }

  // ---------------------------------------------------------------- what objects ask

  @Override
  public boolean enlist(String id, Member member) {
    Session session = term.sessions.get(id);
    return session == null ? Sender.of(id) instanceof Sender.Outbox : session.enlist(member);
  }

  @Override
  public void delist(String id, Member member) {
    Session session = term.sessions.get(id);
    if (session != null) {
      session.delist(member);
    }
  }

  @Override
  public boolean isAway(String id) {
    Session session = term.sessions.get(id);
    return session != null && session.isAway();
  }

  @Override
  public boolean isOver(String id) {
    return !term.sessions.containsKey(id) && !(Sender.of(id) instanceof Sender.Outbox);
  }

  @Override
  public boolean hasRead(String id, long callId) {
    Session session = term.sessions.get(id);
    return session != null ? callId < session.floor()
        : Sender.of(id) instanceof Sender.OtherOutbox && callId < registry().floor(id);
  }

  @Override
  public Future<Long> lastFloor(String id, long floor) {
    SessionRegistry registry = registry();
    return registry.hasEnded(id) ? ofNode.lastFloorOfEnded(id, Math.max(floor, registry.floor(id)))
        : Future.succeededFuture(floor);
  }

  @Override
  public void dropped(String id, long callId) {
    Session session = term.sessions.get(id);
    if (session != null) {
      registry().advance(id, session.floor());
      registry().dropped(new CallNumber(id, callId), session.floor());
    }
  }

  @Override
  public Client client(String id) {
    Client known = ofNode.client(id);
    Session session = id == null ? null : term.sessions.get(id);
    if (session == null) {
      return known;
    }
    long silentMs = Math.min(clock.nowMs() - session.lastCallAnywhereMs(), known.silentMs().orElse(Long.MAX_VALUE));
    return new Client(known.name().isEmpty() ? session.client().name() : known.name(), Optional.of(silentMs));
  }
}
