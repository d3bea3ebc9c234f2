package io.holdfast.host.session;

import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** How a {@link SessionTable} reaches the leader of its cluster, which keeps all sessions. Thread-safe. */
@ApiStatus.Internal
public interface SessionLeader {
  /** After a leader has begun, other nodes have this long to say which sessions without a lease still live. */
  long LONGEST_SILENCE_MS = 10_000;

  /** Whether this node leads, or is about to. Until it does, it has not heard which connections other nodes have. */
  boolean isHere();

  /** Whether this node leads. */
  boolean servesHere();

  /** A client of this node has opened a session. Completes when it is durable. */
  Future<Void> open(Session session);

  /** What the leader knows of the session; null if there is none. */
  Future<SessionOpened> find(String id);

  /**
   * Runs the step on the core's thread, when the earlier steps for that session have completed. The leader knows only
   * the node of a connection, and would take a late or repeated message about an old one for news of the current one.
   *
   * @param mayRefuse whether it fails with {@code Unavailable} if too many steps wait
   */
  <T> Future<T> inOrder(String id, boolean mayRefuse, Supplier<Future<T>> step);

  /** A client of this node resumes the session. Gives the number of its connection, when no other one uses it. */
  Future<Integer> attach(String id, ClientInfo client);

  /** The connection of the session has ended. @param wasConnection see {@link Session.Attachment#isConnection} */
  Future<Void> detached(Session session, boolean wasConnection);

  /** The session has ended at this node. Completes when that is durable. */
  Future<Void> end(Session session);

  /** Objects of this node hold something for the session. From now on the leader says what happens to it. */
  void enlist(String id);

  /** Runs a call of an object of this node, whose session this node does not know, if the session lives. */
  void admit(Call call, Runnable next);

  /** See {@link SessionTable#settle}. */
  Future<Boolean> settle(Session session, String operation, List<Value> calls);
}
