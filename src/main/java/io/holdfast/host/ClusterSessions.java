package io.holdfast.host;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.journal.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.object.SessionLedger;
import io.holdfast.value.BytesValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sessions across nodes. The owner of the cluster's objects keeps all sessions. The other nodes tell it what their
 * clients do with them, and ask it about sessions whose calls they run. Messages to one node arrive in order, so the
 * owner knows a session before its first call.
 */
final class ClusterSessions {
  /** After a new owner has begun, other nodes have this long to say which sessions still live. */
  static final long LONGEST_SILENCE_MS = 10_000;

  private static final String OPEN = "session.open";
  private static final String FIND = "session.find";
  private static final String ATTACH = "session.attach";
  private static final String DETACHED = "session.detached";
  private static final String DISPLACED = "session.displaced";
  private static final String END = "session.end";
  private static final String ENLIST = "session.enlist";
  private static final String ENDED = "session.ended";
  private static final String PRESENCE = "session.presence";
  private static final String SETTLE = "session.settle";
  private static final String SETTLE_HERE = "session.settle-here";
  private static final long RETRY_MS = 1_000;
  /** A node that is paused does not answer. What it still sends for the old connection runs once, by its number. */
  private static final long LONGEST_GOODBYE_MS = 1_000;
  private static final int MOST_AT_ONCE = 10_000;

  private final ClusterDirectory directory;
  private final NodeLink link;
  private final SessionTable sessions;
  private final Clock clock;
  private final Map<String, RemoteObjects> objects = new ConcurrentHashMap<>(); // by node
  private final Map<String, Promise<Void>> adopting = new HashMap<>(); // used on the link's context

  ClusterSessions(ClusterDirectory directory, NodeLink link, SessionTable sessions, Clock clock) {
    this.directory = directory;
    this.link = link;
    this.sessions = sessions;
    this.clock = clock;
    answerAsOwner(OPEN, this::opened);
    answerAsOwner(FIND, (from, arguments) -> found(text(arguments.get(0))));
    answerAsOwner(ATTACH, (from, arguments) -> attached(from, text(arguments.get(0)),
        ClientInfo.of(arguments.size() > 1 ? arguments.get(1) : null)));
    answerAsOwner(DETACHED, (from, arguments) -> detached(from, text(arguments.get(0)),
        number(arguments.get(1)), arguments.get(2).equals(Value.of(true))));
    answerAsOwner(END, (from, arguments) -> ended(text(arguments.get(0)), number(arguments.get(1))));
    answerAsOwner(ENLIST, (from, arguments) -> enlisted(from, (ListValue) arguments.get(0)));
    answerAsOwner(SETTLE, settling(sessions::settle));
    link.answer(SETTLE_HERE, settling(ClusterSessions::settleHere));
    link.answer(DISPLACED, (from, arguments) -> displaced(text(arguments.get(0))));
    link.answer(ENDED, (from, arguments) -> {
      sessions.endAdopted(text(arguments.get(0)), number(arguments.get(1)));
      return Future.succeededFuture(Value.none());
    });
    link.answer(PRESENCE, (from, arguments) -> {
      isAway(text(arguments.get(0)), arguments.get(1).equals(Value.of(true)));
      return Future.succeededFuture(Value.none());
    });
    sessions.openToCluster(this);
  }

  /** A former owner does not know the sessions any more, so it must not say that there is none. */
  private void answerAsOwner(String topic, NodeLink.Topic answer) {
    link.answer(topic, (from, arguments) -> directory.hasSessions() ? answer.answer(from, arguments)
        : Future.failedFuture(NodeLink.ELSEWHERE));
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

  private static String text(Value value) {
    return ((StringValue) value).value();
  }

  private static long number(Value value) {
    return ((IntValue) value).value();
  }

  // ---------------------------------------------------------------- at the owner

  /** The connection of a session to another node. */
  final class Elsewhere implements Session.Attachment {
    private final String node;
    private final String session;
    private final boolean isConnection;

    private Elsewhere(String node, String session, boolean isConnection) {
      this.node = node;
      this.session = session;
      this.isConnection = isConnection;
    }

    @Override
    public boolean isConnection() {
      return isConnection;
    }

    boolean isAt(String other) {
      return node.equals(other);
    }

    @Override
    public Future<Void> displaced() {
      if (isAt(directory.nodeId())) { // it became the owner while its client connected
        return Future.succeededFuture();
      }
      Promise<Void> quiet = Promise.promise();
      Clock.Timer enough = clock.after(LONGEST_GOODBYE_MS, quiet::tryComplete);
      link.ask(node, DISPLACED, Value.of(session)).onComplete(done -> {
        enough.stop();
        quiet.tryComplete();
      });
      return quiet.future();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Elsewhere same && node.equals(same.node) && session.equals(same.session);
    }

    @Override
    public int hashCode() {
      return session.hashCode();
    }
  }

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

  private SessionLedger.Member objectsOf(String node) {
    return objects.computeIfAbsent(node, RemoteObjects::new);
  }

  private static SessionOpened session(ListValue fields) {
    List<Value> values = fields.items();
    return new SessionOpened(text(values.get(0)), ((BytesValue) values.get(1)).value(),
        ((IntValue) values.get(2)).value(), text(values.get(3)));
  }

  private static Value fields(Session session) {
    return Value.list(List.of(Value.of(session.id()), new BytesValue(session.secret()), Value.of(session.leaseMs()),
        Value.of(session.user()), Value.of(session.connections()), session.client().toValue()));
  }

  /** Arguments: sessions, and whether they are new. */
  private Future<Value> opened(String from, List<Value> arguments) {
    List<Future<Void>> kept = new ArrayList<>();
    for (Value each : ((ListValue) arguments.get(0)).items()) {
      SessionOpened opened = session((ListValue) each);
      if (from.equals(directory.nodeId())) { // it became the owner while its client connected
        kept.add(sessions.keep(opened));
        continue;
      }
      List<Value> fields = ((ListValue) each).items();
      int number = (int) ((IntValue) fields.get(4)).value();
      kept.add(sessions.attach(opened, ClientInfo.of(fields.size() > 5 ? fields.get(5) : null),
          arguments.get(1).equals(Value.of(true)), number,
          new Elsewhere(from, opened.session(), true)).onFailure(e -> {
            if (e instanceof Denied) { // else it was not kept, and its client may try again
              objectsOf(from).sessionEnded(opened.session(), 0);
            }
          }));
    }
    return kept.size() == 1 ? kept.get(0).map(Value.none()) : Future.succeededFuture(Value.none());
  }

  private Future<Value> found(String id) {
    Session session = sessions.find(id);
    return Future.succeededFuture(session == null || session.isAdopted() ? Value.none() : fields(session));
  }

  private Future<Value> attached(String from, String id, ClientInfo client) {
    Session session = sessions.find(id);
    if (session == null) {
      return Future.failedFuture(ended());
    }
    int number = session.connections() + 1;
    return sessions.attach(session.opened(), client, false, number, new Elsewhere(from, id, true))
        .map(Value.of(number));
  }

  private Future<Value> detached(String from, String id, long floor, boolean wasConnection) {
    Session session = sessions.find(id);
    if (session != null) {
      session.advanceFloor(floor);
      sessions.detach(session, new Elsewhere(from, id, wasConnection));
    }
    return Future.succeededFuture(Value.none());
  }

  private Future<Value> ended(String id, long floor) {
    Session session = sessions.find(id);
    if (session == null) {
      return Future.succeededFuture(Value.none());
    }
    session.advanceFloor(floor);
    return sessions.end(session).map(Value.none());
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

  /** The node has left the cluster: the leases of its clients begin to run. */
  void left(String node) {
    objects.remove(node);
    sessions.detachAll(node);
  }

  // ---------------------------------------------------------------- at the other nodes

  /** Whether this node keeps all sessions. */
  boolean isWholeHere() {
    return directory.decides();
  }

  /** Whether this node keeps all sessions, or has just begun to. */
  boolean areKeptHere() {
    return directory.hasSessions();
  }

  /** This node begins to keep the sessions, and no log says which there are. Their nodes must, or they end. */
  void expectAll() {
    sessions.adopted().forEach(sessions::expect);
  }

  /** Another node keeps the sessions from now on, and no log says so. */
  void disown() {
    sessions.disown();
  }

  /**
   * Tells a new owner about the sessions of this node, before any of their calls.
   *
   * @param asNew whether the owner has no log, and so cannot know them
   */
  void introduce(String owner, boolean asNew) {
    List<Session> attached = sessions.attachedHere().stream()
        .filter(session -> session.kept().isComplete()).toList(); // the owner will hear of the others as new ones
    for (int from = 0; from < attached.size(); from += MOST_AT_ONCE) {
      link.ask(owner, OPEN, Value.list(attached.subList(from, Math.min(attached.size(), from + MOST_AT_ONCE)).stream()
          .map(ClusterSessions::fields).toList()), Value.of(asNew));
    }
    refresh(owner);
  }

  /** Asks about the sessions that objects of this node know. */
  void refresh(String owner) {
    List<String> adopted = isWholeHere() ? List.of() : sessions.adopted();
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

  /** A client of this node has opened a session. @return completes when it is kept */
  Future<Void> open(Session session) {
    Future<Void> kept = directory.askOwner(OPEN, Value.list(List.of(fields(session))), Value.of(true)).mapEmpty();
    return session.leaseMs() == 0 ? Future.succeededFuture() : kept;
  }

  /** What the owner knows of the session; null if there is none. */
  Future<SessionOpened> find(String id) {
    return directory.askOwner(FIND, Value.of(id))
        .map(found -> found instanceof ListValue known ? session(known) : null);
  }

  /**
   * A client of this node resumes the session.
   *
   * @return completes when no other connection uses it, with the number of the new one
   */
  Future<Integer> attach(String id, ClientInfo client) {
    return directory.askOwner(ATTACH, Value.of(id), client.toValue()).map(number -> (int) ((IntValue) number).value());
  }

  /**
   * @param floor the client has all answers below this number
   * @param wasConnection see {@link Session.Attachment#isConnection}
   */
  void detached(String id, long floor, boolean wasConnection) {
    directory.askOwner(DETACHED, Value.of(id), Value.of(floor), Value.of(wasConnection));
  }

  /** See {@link SessionTable#settle}. */
  Future<Boolean> settle(Session session, String operation, List<Value> calls) {
    Future<Boolean> here = settleHere(session, operation, calls);
    return directory.askOwner(SETTLE, Value.of(session.id()), Value.of(operation), Value.list(calls))
        .compose(elsewhere -> here.map(mine -> mine || elsewhere.truth()));
  }

  Future<Void> end(String id, long floor) {
    return directory.askOwner(END, Value.of(id), Value.of(floor)).mapEmpty();
  }

  /** A connection to another node has resumed the session. */
  private Future<Value> displaced(String id) {
    Session session = sessions.find(id);
    Session.Attachment before = session == null ? null : session.attach(null);
    if (before != null) {
      sessions.leave(session);
    }
    return (before == null ? Future.<Void>succeededFuture() : before.displaced()).map(Value.none());
  }

  private static Denied ended() {
    return new Denied("the session of this call is unknown or has ended; open a new one");
  }

  /** Runs the call on an object of this node if its session lives; otherwise fails it. */
  void admit(Call call, Runnable next) {
    String session = call.caller().session();
    link.run(() -> adopt(session).onSuccess(known -> next.run()).onFailure(e -> {
      Future<Value> told = e instanceof Denied && isWholeHere() && call instanceof NodeCall remote
          ? link.ask(remote.from(), ENDED, Value.of(session), Value.of(0)) : Future.succeededFuture();
      told.onComplete(done -> call.fail(HoldfastException.ofCallNotMade(e))); // so its client is disconnected first
    }));
  }

  private Future<Void> adopt(String id) {
    if (sessions.find(id) != null) {
      return Future.succeededFuture();
    } else if (isWholeHere()) {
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
