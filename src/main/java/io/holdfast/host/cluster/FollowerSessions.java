package io.holdfast.host.cluster;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.error.HoldfastException.Unknown;
import io.holdfast.host.link.Fields;
import io.holdfast.host.link.NodeCall;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.Session;
import io.holdfast.host.session.SessionLeader;
import io.holdfast.host.session.SessionTable;
import io.holdfast.journal.format.JournalRecord.SessionOpened;
import io.holdfast.model.Call;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Any node's side of sessions: it tells the leader about its clients, and hears about those of its objects. */
final class FollowerSessions implements SessionLeader {
  private static final int MOST_AT_ONCE = 10_000;
  private static final long RETRY_MS = 250;
  private static final int LONGEST_LINE = 1_000;
  private static final Future<Value> DONE = Future.succeededFuture(Value.none());

  private final Leadership leadership;
  private final Forwarder forwarder;
  private final NodeLink link;
  private final SessionTable sessions;
  private final Scheduler clock;
  private final Map<String, Future<Void>> adopting = new HashMap<>(); // on the core's thread
  private final Map<String, Line> lines = new HashMap<>(); // likewise; by session, until all steps have completed
  private int introductions; // likewise; only the latest is repeated

  /** The steps for one session. @param length how many have joined since it was last empty */
  private record Line(Future<?> last, int length) {
  }

  FollowerSessions(Leadership leadership, Forwarder forwarder, NodeLink link, SessionTable sessions, Scheduler clock) {
    this.leadership = leadership;
    this.forwarder = forwarder;
    this.link = link;
    this.sessions = sessions;
    this.clock = clock;
    link.answer(SessionMessages.DISPLACED, (from, said) -> displaced(said.text(0)));
    link.answer(SessionMessages.ENDED, (from, said) -> {
      sessions.endAdopted(said.text(0), said.number(1));
      return DONE;
    });
    link.answer(SessionMessages.PRESENCE, (from, said) -> {
      isAway(said.text(0), said.isTrue(1));
      return DONE;
    });
    link.answer(SessionMessages.SETTLE_HERE, (from, said) -> {
      Session session = sessions.find(said.text(0));
      return session == null ? Future.succeededFuture(Value.of(false))
          : session.settle(said.text(1), said.list(2).values(), LeaderSessions::isHere).map(Value::of);
    });
  }

  @Override
  public boolean isHere() {
    return leadership.keeping() != null;
  }

  @Override
  public boolean servesHere() {
    return leadership.serving() != null;
  }

  // ---------------------------------------------------------------- clients of this node

  /**
   * Tells a new leader about the sessions of this node, before any of their calls.
   *
   * @param asNew whether the leader has no log, and so cannot know them
   */
  void introduce(String leader, boolean asNew) {
    int number = ++introductions;
    List<Future<?>> answers = new ArrayList<>();
    List<Value> attached = sessions.attachedHere().stream() // it will hear of the others as new ones
        .filter(session -> session.kept().isComplete()).map(SessionMessages.Described::write).toList();
    for (int from = 0; from < attached.size(); from += MOST_AT_ONCE) {
      answers.add(link.ask(leader, SessionMessages.OPEN,
          Value.list(attached.subList(from, Math.min(attached.size(), from + MOST_AT_ONCE))), Value.of(asNew)));
    }
    refresh(leader);
    Future.all(answers).onFailure(e -> clock.after(RETRY_MS, () -> {
      // If the leader missed it, it would end the sessions of clients that are still connected.
      if ((e instanceof Unknown || e instanceof Unavailable) && number == introductions && !isHere()
          && link.isMember(leader)) {
        introduce(leader, asNew);
      }
    }));
  }

  @Override
  public Future<Void> open(Session session) {
    Future<Value> kept = forwarder.ask(SessionMessages.OPEN, Value.list(SessionMessages.Described.write(session)),
        Value.of(true));
    return session.leaseMs() == 0 ? Future.succeededFuture() : kept.mapEmpty();
  }

  @Override
  public Future<SessionOpened> find(String id) {
    return forwarder.ask(SessionMessages.FIND, Value.of(id))
        .map(found -> found instanceof ListValue ? SessionMessages.Described.of(found).opened() : null);
  }

  @Override
  public <T> Future<T> inOrder(String id, boolean mayRefuse, Supplier<Future<T>> step) {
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

  @Override
  public Future<Integer> attach(String id, ClientInfo client) {
    return forwarder.ask(SessionMessages.ATTACH, Value.of(id), client.toValue())
        .map(number -> (int) ((IntValue) number).value());
  }

  @Override
  public Future<Void> detached(Session session, boolean wasConnection) {
    return forwarder.ask(SessionMessages.DETACHED, Value.of(session.id()), Value.of(session.floor()),
        Value.of(wasConnection)).mapEmpty();
  }

  @Override
  public Future<Void> end(Session session) {
    return forwarder.ask(SessionMessages.END, Value.of(session.id()), Value.of(session.floor())).mapEmpty();
  }

  private Future<Value> displaced(String id) {
    if (lines.containsKey(id)) { // this news may have overtaken the answer to a resume
      inOrder(id, false, () -> endConnection(sessions.find(id)));
    }
    Session session = sessions.find(id);
    Session.Attachment before = session == null ? null : session.attach(null);
    if (before == null) {
      return DONE;
    }
    sessions.leave(session);
    return before.displaced().map(Value.none());
  }

  /** It detaches as any that ends, so the leader hears of that, whichever connection it takes for the current one. */
  private static Future<Void> endConnection(Session session) {
    Session.Attachment attachment = session == null ? null : session.attachment();
    if (attachment != null && attachment.otherNode().isEmpty()) {
      attachment.displaced();
    }
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- objects of this node

  /** Asks about the sessions that objects of this node know: a message of the leader may have been lost. */
  void refresh(String leader) {
    List<String> adopted = sessions.adopted();
    if (!adopted.isEmpty()) {
      link.ask(leader, SessionMessages.ENLIST, Value.from(adopted)).onSuccess(answer -> enlisted(adopted, answer));
    }
  }

  @Override
  public void enlist(String id) {
    askToEnlist(id).onSuccess(answer -> enlisted(List.of(id), answer));
  }

  private Future<Value> askToEnlist(String id) {
    return forwarder.ask(SessionMessages.ENLIST, Value.list(Value.of(id)));
  }

  private void enlisted(List<String> ids, Value answer) {
    Set<String> away = Set.copyOf(Fields.of(answer).list(1).texts());
    Fields.of(answer).list(0).texts().forEach(ended -> sessions.endAdopted(ended, 0));
    ids.forEach(id -> isAway(id, away.contains(id)));
  }

  private void isAway(String id, boolean now) {
    Session session = sessions.find(id);
    if (session != null && session.isAdopted()) {
      session.isAway(now);
    }
  }

  @Override
  public Future<Boolean> settle(Session session, String operation, List<Value> calls) {
    Future<Boolean> here = session.settle(operation, calls, LeaderSessions::isHere);
    return forwarder.ask(SessionMessages.SETTLE, Value.of(session.id()), Value.of(operation), Value.list(calls))
        .compose(elsewhere -> here.map(mine -> mine || elsewhere.truth()));
  }

  @Override
  public void admit(Call call, Runnable next) {
    String session = call.caller().session();
    clock.run(() -> adopt(session).onSuccess(known -> next.run()).onFailure(e -> {
      Future<Value> told = e instanceof Denied && servesHere() && call instanceof NodeCall remote
          ? link.ask(remote.from(), SessionMessages.ENDED, Value.of(session), Value.of(0)) : DONE;
      told.onComplete(done -> call.fail(HoldfastException.ofCallNotMade(e))); // so its client is disconnected first
    }));
  }

  private Future<Void> adopt(String id) {
    if (sessions.find(id) != null) {
      return Future.succeededFuture();
    } else if (servesHere()) {
      return Future.failedFuture(SessionMessages.ended());
    } else if (adopting.containsKey(id)) {
      return adopting.get(id);
    }
    Promise<Void> adopted = Promise.promise(); // it tells the calls that wait in their order
    adopting.put(id, adopted.future());
    askToEnlist(id).<Void>map(answer -> {
      if (!Fields.of(answer).list(0).values().isEmpty()) {
        throw SessionMessages.ended();
      }
      sessions.adopt(id);
      enlisted(List.of(id), answer);
      return null;
    }).andThen(done -> adopting.remove(id)).onComplete(adopted);
    return adopted.future();
  }
}
