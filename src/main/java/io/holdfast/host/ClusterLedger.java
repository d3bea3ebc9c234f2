package io.holdfast.host;

import static io.holdfast.host.ClusterSessions.ended;
import static io.holdfast.host.ClusterSessions.number;
import static io.holdfast.host.ClusterSessions.text;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.SessionLedger;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Extends the {@link SessionLedger} to objects that live in the memory of other nodes than the owner. No log says what
 * they hold for a session. So their node enlists at the owner, which tells it when the session is away or has ended.
 */
final class ClusterLedger {
  private static final String ENLIST = "session.enlist";
  private static final String ENDED = "session.ended";
  private static final String PRESENCE = "session.presence";
  private static final String SETTLE = "session.settle";
  private static final String SETTLE_HERE = "session.settle-here";
  private static final long RETRY_MS = 1_000;

  private final ClusterDirectory directory;
  private final NodeLink link;
  private final SessionTable sessions;
  private final Clock clock;
  private final Map<String, RemoteObjects> objects = new ConcurrentHashMap<>(); // by node
  private final Map<String, Promise<Void>> adopting = new HashMap<>(); // used on the link's context

  ClusterLedger(ClusterDirectory directory, NodeLink link, SessionTable sessions, Clock clock) {
    this.directory = directory;
    this.link = link;
    this.sessions = sessions;
    this.clock = clock;
    directory.answerAsOwner(ENLIST, (from, arguments) -> enlisted(from, (ListValue) arguments.get(0)));
    directory.answerAsOwner(SETTLE, settling(sessions::settle));
    link.answer(SETTLE_HERE, settling(ClusterLedger::settleHere));
    link.answer(ENDED, (from, arguments) -> {
      sessions.endAdopted(text(arguments.get(0)), number(arguments.get(1)));
      return Future.succeededFuture(Value.none());
    });
    link.answer(PRESENCE, (from, arguments) -> {
      isAway(text(arguments.get(0)), arguments.get(1).equals(Value.of(true)));
      return Future.succeededFuture(Value.none());
    });
  }

  private interface Settling {
    Future<Boolean> settle(Session session, String operation, List<Value> calls);
  }

  private NodeLink.Topic settling(Settling how) {
    return (from, arguments) -> {
      Session session = sessions.find(text(arguments.get(0)));
      return session == null ? Future.succeededFuture(Value.of(false))
          : how.settle(session, text(arguments.get(1)), ((ListValue) arguments.get(2)).items()).map(Value::of);
    };
  }

  private static Future<Boolean> settleHere(Session session, String operation, List<Value> calls) {
    return session.settle(operation, calls, member -> !(member instanceof RemoteObjects));
  }

  // ---------------------------------------------------------------- at the owner

  /** The objects of another node that hold something for sessions. */
  private final class RemoteObjects implements SessionLedger.Member {
    private final String node;

    RemoteObjects(String node) {
      this.node = node;
    }

    @Override
    public void sessionEnded(String session, long floor) {
      link.ask(node, ENDED, Value.of(session), Value.of(floor)).onFailure(lost -> {
        if (objects.get(node) == this) { // it may have missed it
          clock.after(RETRY_MS, () -> sessionEnded(session, floor));
        }
      });
    }

    /** Messages leave in the order in which the link's context writes them, so the last one says what is true. */
    @Override
    public void presenceChanged(String session) {
      link.run(() -> link.ask(node, PRESENCE, Value.of(session), Value.of(sessions.isAway(session))).onFailure(lost -> {
        if (objects.get(node) == this && sessions.find(session) != null) {
          clock.after(RETRY_MS, () -> presenceChanged(session));
        }
      }));
    }

    @Override
    public void answersRead(String session, long floor) {
      // the calls of the session say so, too
    }

    @Override
    public Future<Boolean> settle(String session, String operation, List<Value> calls) {
      return objects.get(node) != this ? Future.succeededFuture(false)
          : link.ask(node, SETTLE_HERE, Value.of(session), Value.of(operation), Value.list(calls)).map(Value::truth);
    }
  }

  SessionLedger.Member objectsOf(String node) {
    return objects.computeIfAbsent(node, RemoteObjects::new);
  }

  /** Objects of that node hold something for the sessions. Answers which of them have ended, and which are away. */
  private Future<Value> enlisted(String from, ListValue ids) {
    if (directory.hasJustBegun()) { // the nodes of these sessions may not have introduced them yet
      ids.items().stream().map(ClusterSessions::text)
          .filter(id -> sessions.find(id) == null && !sessions.hasEnded(id)).forEach(sessions::expect);
    }
    List<Value> ended = ids.items().stream().filter(id -> !sessions.enlist(text(id), objectsOf(from))).toList();
    List<Value> away = ids.items().stream().filter(id -> sessions.isAway(text(id))).toList();
    return Future.succeededFuture(Value.list(List.of(Value.list(ended), Value.list(away))));
  }

  void left(String node) {
    objects.remove(node);
  }

  // ---------------------------------------------------------------- at the other nodes

  /** Asks about the sessions that objects of this node know. */
  void refresh(String owner) {
    List<String> adopted = directory.decides() ? List.of() : sessions.adopted();
    if (!adopted.isEmpty()) {
      link.ask(owner, ENLIST, values(adopted)).onSuccess(answer -> enlisted(adopted, answer));
    }
  }

  /** Objects of this node hold something for the sessions. From now on the owner says what happens to them. */
  void enlist(List<String> ids) {
    directory.askOwner(ENLIST, values(ids)).onSuccess(answer -> enlisted(ids, answer));
  }

  private static Value values(List<String> ids) {
    return Value.list(ids.stream().map(Value::of).toList());
  }

  private void enlisted(List<String> ids, Value answer) {
    Set<Value> away = Set.copyOf(part(answer, 1));
    part(answer, 0).forEach(ended -> sessions.endAdopted(text(ended), 0));
    ids.forEach(id -> isAway(id, away.contains(Value.of(id))));
  }

  private static List<Value> part(Value answer, int index) {
    return ((ListValue) ((ListValue) answer).items().get(index)).items();
  }

  private void isAway(String id, boolean now) {
    Session session = sessions.find(id);
    if (session != null && session.isAdopted()) {
      session.isAway(now);
    }
  }

  /** See {@link SessionTable#settle}. */
  Future<Boolean> settle(Session session, String operation, List<Value> calls) {
    Future<Boolean> here = settleHere(session, operation, calls);
    return directory.askOwner(SETTLE, Value.of(session.id()), Value.of(operation), Value.list(calls))
        .compose(elsewhere -> here.map(mine -> mine || elsewhere.truth()));
  }

  /** Runs the call on an object of this node if its session lives; otherwise fails it. */
  void admit(Call call, Runnable next) {
    String session = call.caller().session();
    link.run(() -> adopt(session).onSuccess(known -> next.run()).onFailure(e -> {
      Future<Value> told = e instanceof Denied && directory.decides() && call instanceof NodeCall remote
          ? link.ask(remote.from(), ENDED, Value.of(session), Value.of(0)) : Future.succeededFuture();
      told.onComplete(done -> call.fail(HoldfastException.ofCallNotMade(e))); // so its client is disconnected first
    }));
  }

  private Future<Void> adopt(String id) {
    if (sessions.find(id) != null) {
      return Future.succeededFuture();
    } else if (directory.decides()) {
      return Future.failedFuture(ended());
    }
    Promise<Void> running = adopting.get(id);
    if (running != null) {
      return running.future();
    }
    Promise<Void> adopted = Promise.promise();
    adopting.put(id, adopted);
    directory.askOwner(ENLIST, values(List.of(id))).onComplete(done -> {
      adopting.remove(id);
      if (done.failed()) {
        adopted.fail(done.cause());
      } else if (part(done.result(), 0).isEmpty()) {
        sessions.adopt(id);
        enlisted(List.of(id), done.result());
        adopted.complete();
      } else {
        adopted.fail(ended());
      }
    });
    return adopted.future();
  }
}
