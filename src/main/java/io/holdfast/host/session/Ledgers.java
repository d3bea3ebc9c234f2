package io.holdfast.host.session;

import io.holdfast.host.link.Message;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.SessionMessages.Checked;
import io.holdfast.journal.Journal;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.model.ClientId;
import io.holdfast.model.call.Sender;
import io.holdfast.object.session.SessionLedger.Client;
import io.holdfast.system.LruMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ledgers of a node: its own, and one for each partition that it leads. It gives them their messages, and asks for
 * them.
 *
 * <p><b>A ledger asks, and partition 0 answers.</b> It asks when it first meets a session, when either has a new
 * leader, when it gets a hint, and now and then. So a lost message costs only time.
 *
 * <p><b>Floors.</b> A client confirms an answer with its next call, which may go to another partition. So before an
 * item goes back that an ended session has not confirmed, all partitions are asked for its last floor. Each of them
 * stores the end before it answers, and so acknowledges no later call.
 */
@ApiStatus.Internal
public final class Ledgers implements Ledger.Node {
  /** How often objects are told which stored answers clients have received. */
  public static final long SWEEP_EVERY_MS = 1_000;
  private static final Logger logger = LoggerFactory.getLogger(Ledgers.class);
  /** A floor takes two sweeps from the node of its client to a partition. */
  private static final long LATELY_MS = 3 * SWEEP_EVERY_MS;
  /** A host's start runs users' constructors, and one of them may be waiting for the lock of a dead client. */
  private static final long LONGEST_START_MS = 300_000;
  private static final int LOOKS_TO_ASK_ALL = 15;
  private static final int ENDED_NAMES = 1_000;

  private final Messenger messenger;
  private final Scheduler clock;
  private final Ledger own;
  private final Inheritance inheritance;
  private final Future<?> listening;
  private final Map<Integer, Ledger> led = new ConcurrentHashMap<>(); // by partition
  /** What clients were called whose sessions have ended: a queue still says who took its last item. */
  private final Map<String, String> endedNames = Collections.synchronizedMap(new LruMap<>(ENDED_NAMES));
  private final Map<String, Future<Long>> lastFloors = new HashMap<>(); // being asked for
  private volatile int maxSessions;
  private Promise<Leases> leases = Promise.promise(); // awaited at first: a single host takes clients while it starts
  private Future<?> reported = Future.succeededFuture();
  private int looks;

  private interface LeasesHandler<M, A> {
    Future<A> answer(Leases leases, String from, M message);
  }

  /** @param listening completes when clients can connect to this node */
  public Ledgers(Messenger messenger, Scheduler clock, int maxSessions, Future<?> listening) {
    this.listening = listening;
    this.messenger = messenger;
    this.clock = clock;
    this.maxSessions = maxSessions;
    inheritance = new Inheritance(messenger, clock);
    own = make(Ledger.MEMORY);
    own.open(new SessionRegistry(), new MemoryJournal(clock::wallMs));
    own.restoring(Future.succeededFuture());
    own.reachableWhen(Future.succeededFuture());

    toLeases(SessionMessages.Open.class, Leases::open);
    toLeases(SessionMessages.Find.class, Leases::find);
    toLeases(SessionMessages.Attach.class, Leases::attach);
    toLeases(SessionMessages.Detached.class, Leases::detached);
    toLeases(SessionMessages.End.class, Leases::end);
    toLeases(SessionMessages.Floors.class, Leases::floors);
    toLeases(SessionMessages.Enlist.class, Leases::enlist);
    toLeases(SessionMessages.Check.class, Leases::check);

    toLedger(SessionMessages.Last.class, (ledger, said) -> ledger.end(said.id(), said.floor()));
    toLedger(SessionMessages.Settle.class, (ledger, said) -> ledger.settle(said.id(), said.operation(), said.calls()));
    toLedger(SessionMessages.SettleIn.class,
        (ledger, said) -> ledger.settle(said.id(), said.operation(), said.calls()));
    toLedger(SessionMessages.OutboxFloor.class,
        (ledger, said) -> ledger.keepFloor(new Sender.OtherOutbox(said.partition()), said.floor()));
    toLedger(SessionMessages.Hint.class, (ledger, said) -> {
      said.ids().forEach(ledger::askAbout);
      return Future.succeededFuture();
    });

    messenger.answer(SessionMessages.SettleHere.class,
        (from, said) -> own.settle(said.id(), said.operation(), said.calls()));
    messenger.answer(SessionMessages.Ended.class, Message.notice((from, said) -> {
      if (!messenger.isRival(from)) {
        endHere(said.id(), said.floor());
      }
    }));
    messenger.answer(SessionMessages.Presence.class, Message.notice((from, said) -> {
      if (!messenger.isRival(from)) {
        own.presence(said.id(), said.isAway());
      }
    }));
  }

  private <M extends Message<A>, A> void toLeases(Class<M> kind, LeasesHandler<M, A> handler) {
    messenger.answerAsLeader(kind,
        partition -> (from, said) -> leases.future().compose(now -> handler.answer(now, from, said)));
  }

  private <M extends Message<A>, A> void toLedger(Class<M> kind, BiFunction<Ledger, M, Future<A>> handler) {
    messenger.answerAsLeader(kind, partition -> (from, said) -> of(partition).map(ledger -> handler.apply(ledger, said))
        .orElseGet(() -> Future.failedFuture(NodeLink.ELSEWHERE)));
  }

  // ---------------------------------------------------------------- which there are

  /** That of this node's clients, and of the objects in its memory. */
  public Ledger own() {
    return own;
  }

  /** Empty unless this node leads that partition. */
  public Optional<Ledger> of(int partition) {
    return Optional.ofNullable(led.get(partition));
  }

  /** For the objects that are being replayed, and may run in the next term. */
  public Ledger make(int partition) {
    return new Ledger(partition, this, messenger, clock);
  }

  /** That term begins. Objects may use the ledger, but clients must wait for {@link #serve}. */
  public void lead(Ledger ledger, SessionRegistry ofLog, Journal ofTerm) {
    ledger.open(ofTerm.durable() || messenger.isAlone() ? ofLog : inheritance.take().orElse(ofLog), ofTerm);
    Ledger before = led.put(ledger.partition(), ledger);
    assert before == null : clock.defect("the ledger of the last term was not discarded");
  }

  /**
   * The objects of that term are restored. The leases of sessions and of objects start when clients can resume: for
   * that, this node must listen, and partition 0 must answer.
   */
  public void serve(Ledger ledger) {
    clock.run(() -> {
      if (ledger.partition() > 0) {
        Future<?> answered = messenger.insist(() -> ledger.learnFloors().mapEmpty(), failure -> ledger.isOpen());
        ledger.reachableWhen(clock.atMost(LONGEST_START_MS, Future.join(listening, answered)));
      } else {
        ledger.reachableWhen(clock.atMost(LONGEST_START_MS, listening));
        leases = leases.future().isComplete() ? Promise.promise() : leases;
        leases.complete(new Leases(ledger, messenger, clock, this::maxSessions));
      }
    });
  }

  /** It has ended. */
  public void discard(Ledger ledger) {
    ledger.discard();
    if (led.remove(ledger.partition(), ledger) && ledger.partition() == 0) {
      clock.run(() -> {
        if (leases.future().succeeded()) { // else the term has failed while it restored its objects
          leases.future().result().stopTimers();
        }
        leases.tryFail(NodeLink.ELSEWHERE);
        leases = Promise.promise();
        leases.fail(NodeLink.ELSEWHERE);
      });
    }
  }

  /** This node is about to step down without a log: tells these hosts its sessions. On the core's thread. */
  public Future<?> bequeath(List<String> hosts) {
    return of(0).<Future<?>>map(ledger -> {
      ledger.all().forEach(ledger::catchUp);
      return inheritance.leave(ledger, hosts);
    }).orElseGet(Future::succeededFuture);
  }

  /** What this node knows of the sessions of objects that are about to leave it. */
  public List<SessionMessages.Floor> floorsOf(Stream<String> ids) {
    return ids.distinct().filter(id -> Sender.of(id) instanceof Sender.Client).map(id -> new SessionMessages.Floor(id,
        copies(id).stream().mapToLong(Session::floor).reduce(own.registry().floor(id), Math::max))).toList();
  }

  /**
   * Lets objects that are about to come to this node enlist for these sessions. An object takes a session that this
   * node does not know for ended. On the core's thread.
   */
  public Future<?> borrow(List<SessionMessages.Floor> sessions) {
    return IdBatches.inParts(sessions.stream().map(SessionMessages.Floor::id).toList(), own::learnOf)
        .onSuccess(known -> sessions.forEach(each -> Optional.ofNullable(own.find(each.id())).ifPresentOrElse(
            session -> session.advanceFloor(each.floor()), () -> own.registry().ended(each.id(), each.floor()))));
  }

  /** That node has left the cluster. On the core's thread. */
  public void left(String other) {
    if (leases.future().succeeded()) {
      leases.future().result().left(other);
    }
  }

  int maxSessions() {
    return maxSessions;
  }

  void setMaxSessions(int most) {
    maxSessions = most;
  }

  @Override
  public List<Session> copies(String id) {
    Ledger first = led.get(0);
    return Stream.of(own.find(id), first == null ? null : first.find(id)).filter(Objects::nonNull).toList();
  }

  // ---------------------------------------------------------------- now and then

  /** Tells objects which stored answers clients have received, and notices who made calls. On any thread. */
  public synchronized void sweep() {
    own.sweep();
    led.values().forEach(Ledger::sweep);
  }

  /** Call it after a sweep, every {@link #SWEEP_EVERY_MS}, on the core's thread. */
  public void look() {
    long latelyMs = clock.nowMs() - LATELY_MS; // after a call, the session may confirm the answer elsewhere
    if (++looks % LOOKS_TO_ASK_ALL == 0 && !messenger.isAlone()) {
      askAboutAll();
    }
    if (!messenger.isAlone()) {
      own.all().filter(Session::needsConfirmation).forEach(session -> own.askAbout(session.id()));
    }
    further().forEach(ledger -> ledger.askAbout(session -> session.lastCallHereMs() > latelyMs));
    if (messenger.partitions() > 1 && reported.isComplete() && !messenger.leads(0)) {
      reported = IdBatches.inParts(own.all().filter(Session::takeFloorNews)
          .map(session -> new SessionMessages.Floor(session.id(), session.floor())).toList(),
          floors -> messenger.askLeader(0, new SessionMessages.Floors(floors)));
    }
  }

  /** Partition 0 has a new leader. */
  void introduced() {
    inheritance.take();
    askAboutAll();
  }

  private void askAboutAll() {
    Stream.concat(Stream.of(own), further()).forEach(ledger -> ledger.askAbout(any -> true));
  }

  private Stream<Ledger> further() {
    return led.values().stream().filter(ledger -> ledger.partition() > 0);
  }

  // ---------------------------------------------------------------- questions, and what follows from the answers

  private Future<?> enlist(List<String> ids) {
    long askedMs = clock.nowMs();
    return messenger.askLeader(0, new SessionMessages.Enlist(ids)).andThen(answer -> {
      if (answer.succeeded()) {
        Map<String, Long> ended = new HashMap<>();
        List<Long> floors = answer.result().floors();
        for (int i = 0; i < answer.result().ended().size(); i++) {
          ended.put(answer.result().ended().get(i), floors.get(i));
        }
        Set<String> away = Set.copyOf(answer.result().away());
        for (String id : ids) {
          if (ended.containsKey(id)) {
            endHere(id, ended.get(id));
          } else {
            Session session = own.findOrAdd(id);
            own.presence(id, away.contains(id));
            if (!away.contains(id)) {
              session.confirmed(askedMs);
            }
          }
        }
      }
    });
  }

  /** A client of this node that still uses the session is disconnected. It connects again, and gets another. */
  private void endHere(String id, long floor) {
    Session session = own.find(id);
    if (session != null) {
      Session.Attachment attachment = session.attachment();
      own.end(id, floor);
      if (attachment != null) {
        attachment.displaced();
      }
    } else if (floor > 0) { // an object that knows the session may be on its way here
      own.registry().ended(id, floor);
    }
  }

  private Future<?> check(Ledger ledger, List<String> ids) {
    return messenger.askLeader(0, new SessionMessages.Check(ledger.partition(), ids)).onSuccess(answers -> {
      for (int i = 0; i < ids.size() && ledger.isOpen(); i++) {
        Session session = ledger.find(ids.get(i));
        Checked said = answers.get(i);
        if (session != null && said.isAway() != null) {
          session.learn(said.floor(), clock.nowMs() - said.silentMs());
          session.client(said.client());
          ledger.presence(session.id(), said.isAway());
        } else if (session != null && !session.hasEnded()) {
          ledger.end(session.id(), said.floor());
        }
      }
    });
  }

  private Future<Long> lastFloorAt(int partition, String id, long floor) {
    AtomicBoolean hasWarned = new AtomicBoolean();
    return messenger.insist(() -> messenger.askLeader(partition, new SessionMessages.Last(id, floor)), failure -> {
      if (!hasWarned.getAndSet(true)) {
        logger.warn("items that the client {} has taken and not confirmed go back when partition {} can say whether it "
            + "has confirmed them: {}", ClientId.of(id), partition, failure.getMessage());
      }
      return true;
    });
  }

  @Override
  public Future<?> ask(Ledger ledger, List<String> ids) {
    return ledger == own ? enlist(ids) : check(ledger, ids);
  }

  /** It fails only when this node stops, as do the objects that wait. */
  @Override
  public Future<Long> endEverywhere(String id, long floor) {
    return Future.future(known -> clock.run(() -> lastFloors.computeIfAbsent(id, first -> Future.all(
        IntStream.range(0, messenger.partitions()).mapToObj(partition -> lastFloorAt(partition, id, floor)).toList())
        .map(all -> Collections.max(all.<Long>list())).onComplete(done -> clock.run(() -> lastFloors.remove(id))))
        .onSuccess(known::complete)));
  }

  /** A node that only borrows the session does not hear of its calls elsewhere. */
  @Override
  public Client client(String id, Session inPartition) {
    if (!(Sender.of(id) instanceof Sender.Client)) {
      return id == null ? Client.UNKNOWN : new Client("a message of an actor", Optional.empty());
    }
    List<Session> all = Stream.concat(copies(id).stream(), Stream.ofNullable(inPartition)).toList();
    boolean hearsAll = inPartition != null
        || all.stream().anyMatch(one -> !(one.state() instanceof Session.Borrowed));
    return new Client(all.stream().map(one -> one.client().name()).filter(name -> !name.isEmpty()).findFirst()
        .orElseGet(() -> endedNames.getOrDefault(id, "")),
        all.stream().filter(any -> hearsAll).map(one -> clock.nowMs() - one.lastCallMs()).min(Long::compare));
  }

  @Override
  public void ended(Session session) {
    if (!session.client().name().isEmpty()) {
      endedNames.put(session.id(), session.client().name());
    }
  }
}
