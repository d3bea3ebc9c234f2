package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.host.link.Fields;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.host.session.SessionLeader;
import io.holdfast.host.session.SessionTable;
import io.holdfast.object.SessionLedger;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The leader's side of sessions. It has them from the log, and the other nodes tell it which of them their clients
 * open, resume, leave and end. Messages from one node arrive in order, so it knows a session before its first call.
 *
 * <p>No log says what objects in the memory of other nodes hold for a session. So these nodes enlist here, and are told
 * when the session is away or has ended.
 */
final class LeaderSessions {
  /** A node that is paused does not answer. What it still sends for the old connection runs once, by its number. */
  private static final long LONGEST_GOODBYE_MS = 1_000;
  private static final long RETRY_MS = 1_000;
  private static final Future<Value> DONE = Future.succeededFuture(Value.none());

  private final Leadership leadership;
  private final NodeLink link;
  private final SessionTable sessions;
  private final Scheduler clock;
  private final Map<String, RemoteObjects> objects = new ConcurrentHashMap<>(); // by node

  LeaderSessions(Leadership leadership, Forwarder forwarder, NodeLink link, SessionTable sessions, Scheduler clock) {
    this.leadership = leadership;
    this.link = link;
    this.sessions = sessions;
    this.clock = clock;
    forwarder.answerAsLeader(SessionMessages.OPEN, this::opened);
    forwarder.answerAsLeader(SessionMessages.FIND, (from, said) -> found(said.text(0)));
    forwarder.answerAsLeader(SessionMessages.ATTACH, this::attached);
    forwarder.answerAsLeader(SessionMessages.DETACHED, this::detached);
    forwarder.answerAsLeader(SessionMessages.END,
        (from, said) -> sessions.end(said.text(0), said.number(1)).map(Value.none()));
    forwarder.answerAsLeader(SessionMessages.ENLIST, (from, said) -> enlisted(from, said.list(0).texts()));
    forwarder.answerAsLeader(SessionMessages.SETTLE, (from, said) -> {
      Session session = sessions.find(said.text(0));
      return session == null ? Future.succeededFuture(Value.of(false))
          : sessions.settleInFirstPartition(session, said.text(1), said.list(2).values()).map(Value::of);
    });
  }

  /** The node has left the cluster: the leases of its clients begin to run. */
  void left(String node) {
    objects.remove(node);
    sessions.detachAll(node);
  }

  // ---------------------------------------------------------------- connections at other nodes

  private final class Elsewhere implements Session.Attachment {
    private final String node;
    private final String session;
    private final boolean isConnection;

    Elsewhere(String node, String session, boolean isConnection) {
      this.node = node;
      this.session = session;
      this.isConnection = isConnection;
    }

    @Override
    public boolean isConnection() {
      return isConnection;
    }

    @Override
    public Optional<String> otherNode() {
      return Optional.of(node);
    }

    @Override
    public Future<Void> displaced() {
      return node.equals(leadership.nodeId()) ? Future.succeededFuture() // it was elected while its client connected
          : clock.atMost(link.isSilent(node) ? 0 : LONGEST_GOODBYE_MS, tellDisplaced());
    }

    /** If the node missed it, its client would go on there while the lease of the session runs out. */
    private Future<Value> tellDisplaced() {
      Future<Value> told = link.ask(node, SessionMessages.DISPLACED, Value.of(session));
      return told.onFailure(lost -> clock.after(RETRY_MS, () -> {
        Session known = sessions.find(session);
        if (leadership.keeping() != null && link.isMember(node) && known != null && !equals(known.attachment())) {
          tellDisplaced();
        }
      }));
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

  private Future<Value> opened(String from, Fields said) {
    List<Future<Void>> kept = said.list(0).values().stream()
        .map(each -> opened(from, SessionMessages.Described.of(each), said.isTrue(1))).toList();
    return kept.size() == 1 ? kept.get(0).map(Value.none()) : DONE;
  }

  private Future<Void> opened(String from, SessionMessages.Described session, boolean isNew) {
    String id = session.opened().session();
    if (from.equals(leadership.nodeId())) { // the table has it already, unless it has ended
      return sessions.find(id) == null ? Future.failedFuture(SessionMessages.ended()) : sessions.keep(session.opened());
    }
    return sessions.attach(session.opened(), session.client(), isNew, session.connections(),
        new Elsewhere(from, id, true)).onFailure(e -> {
          if (e instanceof Denied) { // else it was not kept, and its client may try again
            objectsOf(from).sessionEnded(id, 0);
          }
        });
  }

  private Future<Value> found(String id) {
    Session session = sessions.find(id);
    return session == null || session.isAdopted() ? DONE
        : Future.succeededFuture(SessionMessages.Described.write(session));
  }

  private Future<Value> attached(String from, Fields said) {
    Session session = sessions.find(said.text(0));
    if (session == null) {
      return Future.failedFuture(SessionMessages.ended());
    }
    int number = session.connections() + 1;
    Elsewhere there = new Elsewhere(from, session.id(), true);
    // A later attempt elsewhere may displace this one meanwhile. Its node cannot act on that before it has the answer.
    return sessions.attach(session.opened(), ClientInfo.of(said.get(1)), false, number, there)
        .compose(quiet -> there.equals(session.attachment()) ? Future.succeededFuture(Value.of(number))
            : Future.failedFuture(Session.overtaken()));
  }

  private Future<Value> detached(String from, Fields said) {
    if (from.equals(leadership.nodeId())) {
      sessions.takeBack(said.text(0));
    }
    Session session = sessions.find(said.text(0));
    if (session != null) {
      session.advanceFloor(said.number(1));
      sessions.detach(session, new Elsewhere(from, session.id(), said.isTrue(2)));
    }
    return DONE;
  }

  // ---------------------------------------------------------------- objects at other nodes

  /** The objects of another node that hold something for sessions. */
  private final class RemoteObjects implements SessionLedger.Member {
    private final String node;

    RemoteObjects(String node) {
      this.node = node;
    }

    private boolean areThere() {
      return objects.get(node) == this;
    }

    @Override
    public void sessionEnded(String session, long floor) {
      link.ask(node, SessionMessages.ENDED, Value.of(session), Value.of(floor)).onFailure(lost -> {
        if (areThere()) { // it may have missed it
          clock.after(RETRY_MS, () -> sessionEnded(session, floor));
        }
      });
    }

    /** Messages leave in the order in which the core's thread writes them, so the last one says what is true. */
    @Override
    public void presenceChanged(String session) {
      clock.ask(() -> link.ask(node, SessionMessages.PRESENCE, Value.of(session), Value.of(sessions.isAway(session))))
          .onFailure(lost -> {
            if (areThere() && sessions.find(session) != null) {
              clock.after(RETRY_MS, () -> presenceChanged(session));
            }
          });
    }

    @Override
    public void answersRead(String session, long floor) {
      // the calls of the session say so, too
    }

    @Override
    public Future<Boolean> settle(String session, String operation, List<Value> calls) {
      return !areThere() ? Future.succeededFuture(false) : link.ask(node, SessionMessages.SETTLE_HERE,
          Value.of(session), Value.of(operation), Value.list(calls)).map(Value::truth);
    }

    /** Not its address, so that sets have the same order in each run of a simulation. */
    @Override
    public int hashCode() {
      return node.hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }
  }

  private SessionLedger.Member objectsOf(String node) {
    return objects.computeIfAbsent(node, RemoteObjects::new);
  }

  /** Whether the member of a session is an object of this node. */
  static boolean isHere(SessionLedger.Member member) {
    return !(member instanceof RemoteObjects);
  }

  private Future<Value> enlisted(String from, List<String> ids) {
    if (leadership.msSinceElection() < SessionLeader.LONGEST_SILENCE_MS) { // their nodes may not have spoken yet
      ids.stream().filter(id -> sessions.find(id) == null && !sessions.hasEnded(id)).forEach(sessions::expect);
    }
    List<String> ended = ids.stream().filter(id -> !sessions.enlist(id, objectsOf(from))).toList();
    return Future.succeededFuture(Value.from(List.of(ended, ids.stream().filter(sessions::isAway).toList())));
  }
}
