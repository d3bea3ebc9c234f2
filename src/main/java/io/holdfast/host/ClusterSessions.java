package io.holdfast.host;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.object.Clock;
import io.holdfast.value.BytesValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;

/**
 * Who is connected where. The owner of the cluster's objects has the sessions from the log, and the other nodes tell it
 * which of them their clients open, resume, leave and end. Messages to one node arrive in order, so the owner knows a
 * session before its first call.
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
  /** A node that is paused does not answer. What it still sends for the old connection runs once, by its number. */
  private static final long LONGEST_GOODBYE_MS = 1_000;
  private static final int MOST_AT_ONCE = 10_000;

  private final ClusterDirectory directory;
  private final NodeLink link;
  private final SessionTable sessions;
  private final Clock clock;
  private final ClusterLedger ledger;

  ClusterSessions(ClusterDirectory directory, NodeLink link, SessionTable sessions, Clock clock) {
    this.directory = directory;
    this.link = link;
    this.sessions = sessions;
    this.clock = clock;
    ledger = new ClusterLedger(directory, link, sessions, clock);
    directory.answerAsOwner(OPEN, this::opened);
    directory.answerAsOwner(FIND, (from, arguments) -> found(text(arguments.get(0))));
    directory.answerAsOwner(ATTACH, (from, arguments) -> attached(from, text(arguments.get(0)),
        ClientInfo.of(arguments.size() > 1 ? arguments.get(1) : null)));
    directory.answerAsOwner(DETACHED, (from, arguments) -> detached(from, text(arguments.get(0)),
        number(arguments.get(1)), arguments.get(2).equals(Value.of(true))));
    directory.answerAsOwner(END, (from, arguments) -> ended(text(arguments.get(0)), number(arguments.get(1))));
    link.answer(DISPLACED, (from, arguments) -> displaced(text(arguments.get(0))));
    sessions.openToCluster(this);
  }

  ClusterLedger ledger() {
    return ledger;
  }

  static String text(Value value) {
    return ((StringValue) value).value();
  }

  static long number(Value value) {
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
              ledger.objectsOf(from).sessionEnded(opened.session(), 0);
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

  /** The node has left the cluster: the leases of its clients begin to run. */
  void left(String node) {
    ledger.left(node);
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
    ledger.refresh(owner);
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

  static Denied ended() {
    return new Denied("the session of this call is unknown or has ended; open a new one");
  }
}
