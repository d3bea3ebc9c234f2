package io.holdfast.host.session;

import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.Session.AtNode;
import io.holdfast.host.session.Session.Borrowed;
import io.holdfast.host.session.Session.Leased;
import io.holdfast.host.session.SessionMessages.Checked;
import io.holdfast.host.session.SessionMessages.Described;
import io.holdfast.host.session.SessionMessages.Enlisted;
import io.holdfast.object.Clock;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/**
 * What only the leader of partition 0 knows, for one term: at which node each session is used, how long the others
 * live, and who wants to hear of it. Nodes tell it what their clients do, and its own node is like any other. Runs on
 * the core's thread.
 */
final class Leases {
  /** The node of a session that the leader knows only by its id has this long to say that it lives. */
  static final long LONGEST_SILENCE_MS = 10_000;
  /** A node that is paused does not answer. What it still sends for the old connection runs once, by its number. */
  private static final long LONGEST_GOODBYE_MS = 1_000;

  private final Ledger ledger;
  private final Messenger messenger;
  private final Scheduler clock;
  private final IntSupplier maxSessions;
  private final long beganMs;
  private final Map<String, EnlistedNode> nodes = new HashMap<>();
  private final Map<Integer, EnlistedPartition> partitions = new HashMap<>();

  /** All leases run from when clients can reach this node, until nodes say that their sessions are in use. */
  Leases(Ledger ledger, Messenger messenger, Scheduler clock, IntSupplier maxSessions) {
    assert ledger.partition() == 0 : clock.defect("only partition 0 times the leases");
    this.ledger = ledger;
    this.messenger = messenger;
    this.clock = clock;
    this.maxSessions = maxSessions;
    beganMs = clock.nowMs();
    ledger.all().filter(session -> session.state() instanceof Borrowed).forEach(session -> lease(session, true));
  }

  /** The term is over. Each timer would keep its whole ledger in the heap. */
  void stopTimers() {
    ledger.all().forEach(session -> {
      if (session.state() instanceof Leased lease) {
        lease.timer().stop();
      }
    });
  }

  /** The node has left the cluster: the leases of its clients begin to run. */
  void left(String node) {
    nodes.remove(node);
    ledger.all().forEach(session -> detach(session, node, true));
  }

  // ---------------------------------------------------------------- what nodes say of their clients

  Future<Void> open(String from, SessionMessages.Open said) {
    List<Future<Void>> each = said.sessions().stream().map(session -> open(from, session, said.areNew())).toList();
    return each.size() == 1 ? each.get(0) : Future.succeededFuture();
  }

  private Future<Void> open(String from, Described said, boolean isNew) {
    Session session = ledger.find(said.id());
    if (session != null ? session.hasEnded() : ledger.registry().hasEnded(said.id()) || !isNew && said.leaseMs() > 0) {
      if (!ledger.enlist(said.id(), node(from))) {
        node(from).sessionEnded(said.id(), 0);
      }
      return Future.failedFuture(Ledger.ended());
    } else if (session == null && ledger.size() >= maxSessions.getAsInt()) {
      return Future.failedFuture(tooMany(maxSessions.getAsInt()));
    }
    Session known = ledger.findOrAdd(said.id());
    if (known.opened() == null) {
      known.keptWhen(ledger.keep(said.opened()));
    }
    if (said.connections() < known.connections() && known.state() instanceof AtNode later) {
      return later.node().equals(from) ? known.quiet() : displace(known, from);
    }
    return attach(known, from, said).compose(quiet -> known.kept());
  }

  static TooLarge tooMany(int most) {
    return new TooLarge("this host has " + most + " sessions, its limit; close some or raise limits.sessions");
  }

  Future<Described> find(String from, SessionMessages.Find said) {
    Session session = resumable(said.id());
    return Future.succeededFuture(session == null ? null : Described.of(session));
  }

  private Session resumable(String id) {
    Session session = ledger.find(id);
    return session == null || session.opened() == null || session.hasEnded() ? null : session;
  }

  /** A later attempt may displace this one meanwhile. Its node cannot act on that before it has the answer. */
  Future<Integer> attach(String from, SessionMessages.Attach said) {
    Session session = resumable(said.id());
    if (session == null) {
      return Future.failedFuture(Ledger.ended());
    }
    int number = session.connections() + 1;
    return attach(session, from, new Described(session.id(), session.secret(), session.leaseMs(), session.user(),
        number, said.client())).compose(quiet -> isAt(session, from) ? Future.succeededFuture(number)
            : Future.failedFuture(Session.overtaken()));
  }

  /** Completes when no other node uses the session. A node displaces its own earlier connections itself. */
  private Future<Void> attach(Session session, String node, Described said) {
    Session.State before = session.state();
    session.describe(said.opened(), said.client(), said.connections());
    session.become(new AtNode(node));
    if (before instanceof AtNode other && !other.node().equals(node)) {
      session.quietWhen(displace(session, other.node()));
    }
    return session.quiet();
  }

  private static boolean isAt(Session session, String node) {
    return session.state().equals(new AtNode(node));
  }

  /** If the node missed it, its client would go on there while the lease runs out, and after that. */
  private Future<Void> displace(Session session, String node) {
    Promise<Void> tried = Promise.promise();
    messenger.insist(() -> messenger.ask(node, new SessionMessages.Displaced(session.id()))
        .onComplete(told -> tried.tryComplete()),
        lost -> ledger.isOpen() && messenger.isMember(node) && !isAt(session, node));
    return clock.atMost(messenger.isSilent(node) ? 0 : LONGEST_GOODBYE_MS, tried.future());
  }

  Future<Void> detached(String from, SessionMessages.Detached said) {
    Session session = ledger.find(said.id());
    if (session != null) {
      session.advanceFloor(said.floor());
      detach(session, from, said.wasConnection());
    }
    return Future.succeededFuture();
  }

  private void detach(Session session, String node, boolean isAway) {
    if (isAt(session, node) && session.leaseMs() == 0) {
      ledger.end(session.id(), 0);
    } else if (isAt(session, node)) {
      lease(session, isAway);
    }
  }

  private void lease(Session session, boolean isAway) {
    long leaseMs = session.opened() == null ? LONGEST_SILENCE_MS : session.leaseMs();
    Future<Clock.Timer> timer = ledger.reachable().map(now -> clock.after(leaseMs, () -> {
      if (ledger.isOpen()) {
        ledger.end(session.id(), 0);
      }
    }));
    session.become(new Leased(() -> timer.onSuccess(Clock.Timer::stop), isAway));
  }

  Future<Void> end(String from, SessionMessages.End said) {
    return ledger.end(said.id(), said.floor()).mapEmpty();
  }

  Future<Void> floors(String from, SessionMessages.Floors said) {
    for (SessionMessages.Floor each : said.floors()) {
      Session session = ledger.find(each.id());
      if (session != null) {
        session.advanceFloor(each.floor());
        session.heard();
      }
    }
    return Future.succeededFuture();
  }

  // ---------------------------------------------------------------- what other ledgers ask

  /** The question may have overtaken what the node of the session says. */
  private void expect(String id) {
    if (ledger.find(id) == null && !ledger.registry().hasEnded(id)) {
      lease(ledger.findOrAdd(id), true);
    }
  }

  Future<Enlisted> enlist(String from, SessionMessages.Enlist said) {
    if (!messenger.isAlone() && clock.nowMs() - beganMs < LONGEST_SILENCE_MS) {
      said.ids().forEach(this::expect);
    }
    List<String> ended = said.ids().stream().filter(id -> !ledger.enlist(id, node(from))).toList();
    return Future.succeededFuture(new Enlisted(ended, said.ids().stream().filter(ledger::isAway).toList(),
        ended.stream().map(ledger.registry()::floor).toList()));
  }

  Future<List<Checked>> check(String from, SessionMessages.Check said) {
    EnlistedPartition asker = partitions.computeIfAbsent(said.partition(), EnlistedPartition::new);
    said.ids().forEach(this::expect);
    return Future.all(said.ids().stream().map(id -> {
      Session session = ledger.find(id);
      return session == null || !session.enlist(asker)
          ? ledger.end(id, 0).map(floor -> new Checked(floor, null, null, null))
          : Future.succeededFuture(new Checked(session.floor(), session.state().isAway(), session.client(),
              clock.nowMs() - session.lastCallMs()));
    }).toList()).map(all -> all.list());
  }

  private EnlistedNode node(String id) {
    return nodes.computeIfAbsent(id, EnlistedNode::new);
  }

  /** Another ledger, as a member of the sessions that it has asked about. Their calls tell it their floors. */
  private abstract static class Borrower implements SessionLedger.Member {
    private final Object name;

    Borrower(Object name) {
      this.name = name;
    }

    @Override
    public void answersRead(String session, long floor) {
      // see above
    }

    /** Not its address, so that sets have the same order in each run of a simulation. */
    @Override
    public int hashCode() {
      return name.hashCode();
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }
  }

  /** No log says what the objects in the memory of a node hold, so the node is told until it has heard or left. */
  private final class EnlistedNode extends Borrower {
    private final String node;

    EnlistedNode(String node) {
      super(node);
      this.node = node;
    }

    private boolean isThere() {
      return ledger.isOpen() && nodes.get(node) == this;
    }

    @Override
    public void sessionEnded(String session, long floor) {
      messenger.insist(() -> messenger.ask(node, new SessionMessages.Ended(session, floor)), lost -> isThere());
    }

    /** Messages arrive in order, so the last one says what is true. */
    @Override
    public void presenceChanged(String session) {
      messenger.insist(() -> messenger.ask(node, new SessionMessages.Presence(session, ledger.isAway(session))),
          lost -> isThere() && !ledger.isOver(session));
    }

    @Override
    public Future<Boolean> settle(String session, String operation, List<Value> calls) {
      return clock.ask(() -> !isThere() ? Future.succeededFuture(false)
          : messenger.ask(node, new SessionMessages.SettleHere(session, operation, calls)));
    }
  }

  /** A partition gets only a hint to ask again. It also asks by itself, so a lost one costs only time. */
  private final class EnlistedPartition extends Borrower {
    private final IdBatches changed;

    EnlistedPartition(int partition) {
      super(partition);
      changed = new IdBatches(clock, ids -> messenger.askLeader(partition, new SessionMessages.Hint(ids)));
    }

    @Override
    public void sessionEnded(String session, long floor) {
      changed.add(session);
    }

    @Override
    public void presenceChanged(String session) {
      changed.add(session);
    }
  }
}
