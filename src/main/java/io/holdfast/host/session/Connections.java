package io.holdfast.host.session;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.Session.Attachment;
import io.holdfast.host.session.SessionMessages.Described;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.ClientId;
import io.holdfast.model.call.Sender;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Where entrances open, resume, leave and end the sessions of this node's clients. It knows no log: it tells the leader
 * of partition 0, wherever that is. Callable from any thread, unless a method says otherwise.
 */
@ApiStatus.Internal
public final class Connections {
  private static final int LONGEST_LINE = 1_000;

  private final Ledgers ledgers;
  private final Ledger own;
  private final Messenger messenger;
  private final Scheduler clock;
  private final Supplier<String> ids;
  private final Supplier<byte[]> secrets;
  private final Map<String, Line> lines = new HashMap<>(); // by session, until all steps have completed
  private volatile long longestLeaseMs;
  private int introductions; // only the latest is repeated

  /** The steps for one session. @param length how many have joined since it was last empty */
  private record Line(Future<?> last, int length) {
  }

  /**
   * @param ids creates unguessable ids
   * @param secrets creates secrets of at least 128 random bits
   */
  public Connections(Ledgers ledgers, Messenger messenger, Scheduler clock, Supplier<String> ids,
      Supplier<byte[]> secrets, long longestLeaseMs) {
    this.ledgers = ledgers;
    this.messenger = messenger;
    this.clock = clock;
    this.ids = ids;
    this.secrets = secrets;
    this.longestLeaseMs = longestLeaseMs;
    own = ledgers.own();
    messenger.answer(SessionMessages.Displaced.class, (from, said) -> displaced(said.id()));
  }

  public void setLimits(int most, long longestLease) {
    ledgers.setMaxSessions(most);
    longestLeaseMs = longestLease;
  }

  /** The same lease, or the longest that this host allows if that is shorter. */
  public long allowedLeaseMs(long leaseMs) {
    return Math.min(leaseMs, longestLeaseMs);
  }

  // ---------------------------------------------------------------- a client comes

  /**
   * Opens a session for a client with the shared key.
   *
   * @param leaseMs how long the session survives without an attachment, in milliseconds; 0 if it does not
   */
  public Session open(long leaseMs, Attachment attachment) {
    return open(leaseMs, "", ClientInfo.NONE, attachment);
  }

  /** As above. @param user only that user may resume the session; empty if the client used the shared key */
  public Session open(long leaseMs, String user, ClientInfo client, Attachment attachment) {
    return open(leaseMs, user, client, "", attachment);
  }

  /** As above. @param ending of its id, which tells what the client can do, such as {@link Caller#DATA_ONLY} */
  public Session open(long leaseMs, String user, ClientInfo client, String ending, Attachment attachment) {
    if (leaseMs < 0 || leaseMs > longestLeaseMs) {
      throw new BadArguments("the lease of a session must be 0 to " + longestLeaseMs + " ms, not " + leaseMs);
    }
    String id = messenger.nodeId() + "/" + ids.get() + ending;
    Promise<Void> kept = Promise.promise();
    Session session = new Session(new SessionOpened(id, secrets.get(), leaseMs, user), client, attachment,
        leaseMs == 0 ? Future.succeededFuture() : kept.future(), clock);
    synchronized (this) {
      if (size() >= ledgers.maxSessions()) {
        throw Leases.tooMany(ledgers.maxSessions());
      }
      own.add(session);
    }
    messenger.askLeader(0, new SessionMessages.Open(List.of(Described.of(session)), true)).onComplete(kept)
        .onComplete(over -> session.announced());
    return session;
  }

  /**
   * Attaches a new connection to a session and displaces the one before.
   *
   * @return fails with {@link Denied} if there is no such session or the secret is wrong; the message does not say
   *     which
   */
  public Future<Session> resume(String id, byte[] secret, Attachment attachment) {
    return resume(id, "", its -> MessageDigest.isEqual(its, secret), ClientInfo.NONE, attachment);
  }

  /**
   * As above, for a client that does not send the secret but shows that it has it.
   *
   * @param user who the client has proved to be; another's session is not resumed
   * @param proves tells, in a time that does not depend on it, whether the client has the session's secret
   */
  public Future<Session> resume(String id, String user, Predicate<byte[]> proves, ClientInfo client,
      Attachment attachment) {
    return messenger.askLeader(0, new SessionMessages.Find(id)).compose(found ->
        found == null || !found.user().equals(user) || !proves.test(found.secret())
            ? Future.failedFuture(cannotResume())
            : inOrder(id, true, () -> messenger.askLeader(0, new SessionMessages.Attach(id, client))
                .map(number -> attach(found.opened(), client, number, attachment))));
  }

  private Session attach(SessionOpened opened, ClientInfo client, int number, Attachment attachment) {
    assert lines.containsKey(opened.session()) : clock.defect("a session is attached outside its line");
    Session session = own.findOrAdd(opened.session());
    if (session.hasEnded()) {
      throw cannotResume();
    }
    Attachment before = session.attachment();
    session.describe(opened, client, number);
    session.become(new Session.Connected(attachment));
    if (before != null && !before.equals(attachment)) {
      session.quietWhen(before.displaced());
    }
    return session;
  }

  private static Denied cannotResume() {
    return new Denied("the session cannot be resumed: it has ended, or the secret is wrong; open a new one");
  }

  /**
   * Runs the step on the core's thread, when the earlier steps for that session have completed. The leader knows only
   * the node of a connection, and would take a late or repeated message about an old one for news of the current one.
   *
   * @param mayRefuse whether it fails with {@code Unavailable} if too many steps wait
   */
  private <T> Future<T> inOrder(String id, boolean mayRefuse, Supplier<Future<T>> step) {
    return clock.ask(() -> {
      Line before = lines.get(id);
      if (mayRefuse && before != null && before.length >= LONGEST_LINE) {
        throw new Unavailable("this session is resumed or renewed " + LONGEST_LINE + " times at once, the limit; wait "
            + "for an answer before you ask again");
      }
      Future<T> done = before == null ? step.get() : before.last.transform(over -> clock.ask(step));
      Line line = new Line(done, before == null ? 1 : before.length + 1);
      lines.put(id, line);
      return done.onComplete(over -> clock.run(() -> lines.remove(id, line)));
    });
  }

  // ---------------------------------------------------------------- a client goes

  /** The connection broke, so the lease starts to run. Has no effect if a newer connection has resumed the session. */
  public void detach(Session session, Attachment attachment) {
    session.kept().onComplete(kept -> inOrder(session.id(), false, () -> { // the leader must hear of its opening first
      if (!attachment.equals(session.attachment())) {
        return Future.succeededFuture();
      } else if (session.leaseMs() == 0) {
        return endNow(session.id());
      }
      lend(session, attachment.isConnection());
      return messenger.askLeader(0,
          new SessionMessages.Detached(session.id(), session.floor(), attachment.isConnection()));
    }));
  }

  /** This node keeps the session for its objects, and for a client that comes back, until it hears of its end. */
  private void lend(Session session, boolean isAway) {
    session.become(new Session.Borrowed(isAway));
    own.askAbout(session.id());
  }

  private Future<Void> displaced(String id) {
    if (lines.containsKey(id)) {
      // This news may have overtaken the answer to a resume. That connection then detaches as any that ends, so the
      // leader hears of it, whichever it takes for the current one.
      inOrder(id, false, () -> {
        Stream.ofNullable(own.find(id)).map(Session::attachment).filter(Objects::nonNull)
            .forEach(Attachment::displaced);
        return Future.succeededFuture();
      });
    }
    Session session = own.find(id);
    Attachment before = session == null ? null : session.attachment();
    if (before == null) {
      return Future.succeededFuture();
    }
    lend(session, false);
    return before.displaced();
  }

  /**
   * Ends the session: releases what it holds and cancels its waiting calls.
   *
   * @return completes when the end is durable, so that not even a restart of this host brings the session back
   */
  public Future<Void> end(Session session) {
    return clock.ask(() -> endNow(session.id()));
  }

  /** Ends the session of a client by hand. The client learns why. */
  public Future<Void> end(Session session, Denied why) {
    return clock.ask(() -> {
      Attachment attachment = session.attachment();
      Future<Void> ended = endNow(session.id());
      if (attachment != null) {
        attachment.ended(why);
      }
      return ended;
    });
  }

  private Future<Void> endNow(String id) {
    Session session = own.borrow(id);
    if (session == null || session.hasEnded()) {
      return Future.succeededFuture();
    }
    own.beginEnd(session);
    return messenger.askLeader(0, new SessionMessages.End(id, session.floor())).andThen(kept -> own.end(id, 0));
  }

  // ---------------------------------------------------------------- a new leader

  /**
   * Tells a new leader of partition 0 about the sessions of this node, before any of their calls. If it missed that,
   * it would end those of clients that are still connected. On the core's thread.
   *
   * @param asNew whether the leader has no log, and so cannot know them
   */
  public void introduce(String leader, boolean asNew) {
    assert clock.isCurrent() : clock.defect("a resume could come between the sessions and their introduction");
    int number = ++introductions;
    messenger.insist(() -> IdBatches.inParts(attachedHere().filter(session -> session.kept().isComplete())
        .map(Described::of).toList(), some -> messenger.ask(leader, new SessionMessages.Open(some, asNew))),
        failure -> (failure instanceof Unknown || failure instanceof Unavailable) && number == introductions
            && messenger.isMember(leader));
    ledgers.introduced();
  }

  // ---------------------------------------------------------------- calls

  /** The call enters a cluster here. Another node may still hold a copy that its client has sent there before. */
  public void enters(Call call) {
    if (call.caller().repeatable() && call.sender() instanceof Sender.Client && !messenger.isAlone()) {
      Session session = own.find(call.caller().session());
      if (session == null || !session.hasOneWay()) {
        call.mayBeCopy();
      }
    }
  }

  /** The session that remembers this call {@link Session#once once}; null if this node does not know it. */
  public Session borrowFor(Call call) {
    Session session = own.borrow(call.caller().session());
    if (session != null) {
      own.catchUp(session);
    }
    return session;
  }

  /**
   * Runs an operation about kept answers at every object that knows the session. Only the connection that has sent an
   * answer knows its objects, so this is for the answers of earlier connections.
   *
   * @return whether any object has answered true
   */
  public Future<Boolean> settle(Session session, String operation, List<Value> calls) {
    List<Future<Boolean>> answers = new ArrayList<>(List.of(own.settle(session.id(), operation, calls),
        messenger.askLeader(0, new SessionMessages.Settle(session.id(), operation, calls))));
    for (int partition = 1; partition < messenger.partitions(); partition++) {
      answers.add(messenger.askLeader(partition, new SessionMessages.SettleIn(session.id(), operation, calls)));
    }
    return Session.any(answers);
  }

  // ---------------------------------------------------------------- who is there

  /** The session as this node knows it best; null if it does not, or if it has ended. */
  public Session find(String id) {
    return ledgers.copies(id).stream().reduce((here, first) -> here.attachment() != null ? here : first)
        .filter(session -> !session.hasEnded()).orElse(null);
  }

  /** What the client of a session of this node calls itself, or else its public id. Cheap. */
  public String nameOf(String id) {
    Session session = own.find(id);
    String name = session == null ? "" : session.client().name();
    return name.isEmpty() ? "client " + ClientId.of(id) : name;
  }

  /** All that {@link #find} finds. At the leader of partition 0, these are all of the cluster. */
  public Stream<Session> all() {
    return Stream.concat(own.all(), ledgers.of(0).stream().flatMap(Ledger::all))
        .map(Session::id).distinct().map(this::find).filter(Objects::nonNull);
  }

  /** How many calls of the session this node has counted. */
  public long calls(Session session) {
    return ledgers.copies(session.id()).stream().mapToLong(Session::calls).sum();
  }

  /** The sessions that clients of this node use. */
  public Stream<Session> attachedHere() {
    return own.all().filter(session -> session.attachment() != null);
  }

  public int size() {
    return Math.max(own.size(), ledgers.of(0).map(Ledger::size).orElse(0));
  }
}
