package io.holdfast.host.cluster;

import io.holdfast.host.link.Fields;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.ClientInfo;
import io.holdfast.host.session.OtherPartitions;
import io.holdfast.host.session.PartitionSessions;
import io.holdfast.host.session.Session;
import io.holdfast.host.session.SessionRegistry;
import io.holdfast.host.session.SessionTable;
import io.holdfast.model.ClientId;
import io.holdfast.object.SessionLedger;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What partitions tell each other about sessions. Thread-safe.
 *
 * <p><b>A partition asks, and partition 0 answers.</b> It asks when it first meets a session, when either has a new
 * leader, when partition 0 gives it a hint, and now and then. So a lost message costs only time. Partition 0 says that
 * a session has ended only when that is durable.
 *
 * <p><b>Floors.</b> A client confirms an answer with its next call, which may go to another partition. So before an
 * item goes back that an ended session has not confirmed, its object gets the {@link #lastFloor} from all partitions.
 * Each of them stores the end before it answers, and so acknowledges no later call.
 */
final class SessionChecks implements OtherPartitions {
  private static final Logger logger = LoggerFactory.getLogger(SessionChecks.class);
  /** To partition 0: a partition, and ids. Gives a list for each: its floor, and if it lives, more. */
  private static final String CHECK = "session.check";
  /** To partition 0: lists of an id and its floor. */
  private static final String FLOORS = "session.floors";
  /** To another: ids that it should ask about. */
  private static final String HINT = "session.hint";
  /** To any: the id and floor of a session that has ended. Gives the highest floor. */
  private static final String LAST = "session.last";
  /** To another: as {@link SessionMessages#SETTLE}. */
  private static final String SETTLE = "session.settle-in";
  /** To any: a partition, and the floor of its messages. */
  private static final String MESSAGES = "messages.floor";
  private static final long SWEEP_EVERY_MS = SessionTable.SWEEP_EVERY_MS;
  /** A floor takes two sweeps from the node of its client to a partition. */
  private static final long LATELY_MS = 3 * SWEEP_EVERY_MS;
  private static final int SWEEPS_TO_ASK_ALL = 15;
  private static final int MOST_AT_ONCE = 10_000;

  private final PartitionCores cores;
  private final Layouts layouts;
  private final ClusterDirectory.Parts local;
  private final SessionTable sessions;
  private final Scheduler clock;
  private final Map<Integer, Hints> hints = new ConcurrentHashMap<>(); // by partition
  private final Map<String, Future<Long>> lastFloors = new HashMap<>(); // being asked for; on the core's thread
  private Future<?> reported = Future.succeededFuture(); // likewise
  private int sweeps;

  SessionChecks(PartitionCores cores, PartitionCore.Node node) {
    this.cores = cores;
    layouts = node.layouts();
    local = node.local();
    sessions = local.sessions();
    clock = node.clock();
    Forwarder first = cores.first().forwarder;
    first.answerAsLeader(CHECK, (from, said) -> checked(hints.get((int) said.number(0)), said.list(1).texts()));
    first.answerAsLeader(FLOORS, (from, said) -> {
      said.list(0).values().stream().map(Fields::of).forEach(each -> Optional.ofNullable(sessions.find(each.text(0)))
          .ifPresent(session -> {
            session.advanceFloor(each.number(1));
            session.heard();
          }));
      return Future.succeededFuture(Value.none());
    });
    first.answerAsLeader(LAST, (from, said) -> end(said.text(0), said.number(1)));
    cores.first().succession.whenLed(() -> cores.all().stream().skip(1).forEach(this::askAboutAll));
    cores.forEachEver(this::setUp);
  }

  private void setUp(PartitionCore core) {
    core.forwarder.answerAsLeader(MESSAGES, (from, said) -> local.partitions().find(core.index).orElseThrow()
        .keepFloorOfMessages((int) said.number(0), said.number(1)).map(Value.none()));
    if (core.index == 0) {
      return;
    }
    hints.put(core.index, new Hints(core));
    core.asksAboutSessionsBy(new IdBatches(clock, ids -> check(core, ids))::add);
    core.succession.whenLeading(() -> askAboutAll(core));
    core.forwarder.answerAsLeader(HINT, (from, said) -> {
      said.list(0).texts().forEach(core::askAbout);
      return Future.succeededFuture(Value.none());
    });
    core.forwarder.answerAsLeader(LAST, (from, said) -> ledger(core).orElseThrow().end(said.text(0), said.number(1))
        .map(Value::of));
    core.forwarder.answerAsLeader(SETTLE, (from, said) -> ledger(core).orElseThrow()
        .settle(said.text(0), said.text(1), said.list(2).values()).map(Value::of));
  }

  private Optional<PartitionSessions> ledger(PartitionCore core) {
    return local.partitions().sessionsOf(core.index);
  }

  @Override
  public boolean exist() {
    return layouts.current().isDivided();
  }

  /** Call it every {@link SessionTable#SWEEP_EVERY_MS}, on the core's thread. */
  void sweep() {
    if (!exist()) {
      return;
    }
    reportFloors();
    boolean asksAll = ++sweeps % SWEEPS_TO_ASK_ALL == 0;
    for (PartitionCore core : cores.all().stream().filter(PartitionCore::leads).toList()) {
      if (core.index > 0) {
        ledger(core).ifPresent(own -> own.sweep(asksAll ? Long.MAX_VALUE : LATELY_MS));
      }
      local.actors().tableOf(core.index).ifPresent(actors -> actors.floorsOfMessages().forEach((target, floor) ->
          cores.get(target).forwarder.ask(MESSAGES, Value.of(core.index), Value.of(floor))));
    }
  }

  /** Partition 0 does not see the calls that this node's clients make of other partitions. */
  private void reportFloors() {
    if (reported.isComplete() && !cores.first().leads()) {
      List<Value> floors = sessions.all().filter(Session::takeFloorNews)
          .map(session -> (Value) Value.list(Value.of(session.id()), Value.of(session.floor()))).toList();
      reported = Future.join(IntStream.iterate(0, from -> from < floors.size(), from -> from + MOST_AT_ONCE)
          .mapToObj(from -> cores.first().forwarder.ask(FLOORS,
              Value.list(floors.subList(from, Math.min(floors.size(), from + MOST_AT_ONCE))))).toList());
    }
  }

  // ---------------------------------------------------------------- a partition asks

  private void askAboutAll(PartitionCore core) {
    ledger(core).ifPresent(own -> own.all().forEach(session -> core.askAbout(session.id())));
  }

  private Future<?> check(PartitionCore core, List<String> ids) {
    if (core.leadership.keeping() == null) {
      return Future.succeededFuture();
    }
    return cores.first().forwarder.ask(CHECK, Value.of(core.index), Value.from(ids)).onSuccess(answer ->
        ledger(core).filter(own -> core.leadership.keeping() != null).ifPresent(own -> {
          for (int i = 0; i < ids.size(); i++) {
            Fields said = Fields.of(answer).list(i);
            if (said.get(1) != null) {
              own.lives(ids.get(i), said.isTrue(1), said.number(0), ClientInfo.of(said.get(2)), said.number(3));
            } else if (!own.isOver(ids.get(i))) {
              own.end(ids.get(i), said.number(0));
            }
          }
        }));
  }

  // ---------------------------------------------------------------- partition 0 answers

  /** A partition, as a member of the sessions that it has asked about. */
  private final class Hints implements SessionLedger.Member {
    private final int partition;
    private final IdBatches changed;

    Hints(PartitionCore core) {
      partition = core.index;
      changed = new IdBatches(clock, ids -> core.forwarder.ask(HINT, Value.from(ids)));
    }

    @Override
    public void sessionEnded(String session, long floor) {
      changed.add(session);
    }

    @Override
    public void presenceChanged(String session) {
      changed.add(session);
    }

    @Override
    public void answersRead(String session, long floor) {
      // it asks by itself after each call
    }

    /** Not its address, so that sets have the same order in each run of a simulation. */
    @Override
    public int hashCode() {
      return partition;
    }

    @Override
    public boolean equals(Object other) {
      return this == other;
    }
  }

  private Future<Value> checked(Hints asker, List<String> ids) {
    List<Future<Value>> answers = ids.stream().map(id -> {
      Session session = sessions.findOrExpect(id);
      return session == null || !sessions.enlist(id, asker) ? end(id, 0).map(floor -> (Value) Value.list(floor))
          : Future.<Value>succeededFuture(Value.list(Value.of(session.floor()), Value.of(sessions.isAway(id)),
              session.client().toValue(), Value.of(clock.nowMs() - session.lastCallMs())));
    }).toList();
    return Future.all(answers).map(all -> Value.list(all.<Value>list()));
  }

  /** Gives its last floor, when the end is durable. */
  private Future<Value> end(String id, long floor) {
    SessionRegistry ofTerm = sessions.registry();
    return sessions.end(id, floor).map(durable -> Value.of(ofTerm.floor(id)));
  }

  // ---------------------------------------------------------------- all partitions are asked

  @Override
  public Future<Long> lastFloor(String session, long floor) {
    return clock.ask(() -> {
      Future<Long> last = lastFloors.get(session);
      if (last == null) {
        last = Future.all(cores.all().stream().map(core -> lastFloorAt(core, session, floor, true)).toList())
            .map(all -> Collections.max(all.<Long>list()));
        lastFloors.put(session, last);
        last.onComplete(done -> clock.run(() -> lastFloors.remove(session)));
      }
      return last;
    });
  }

  private Future<Long> lastFloorAt(PartitionCore core, String session, long floor, boolean isFirstTry) {
    return core.forwarder.ask(LAST, Value.of(session), Value.of(floor)).map(last -> ((IntValue) last).value())
        .recover(e -> Future.future(later -> {
          if (core.leadership.role() instanceof Role.Stopped) {
            return; // so are the objects that wait for it
          } else if (isFirstTry) {
            logger.warn("items that the client {} has taken and not confirmed go back when partition {} can say "
                + "whether it has confirmed them: {}", ClientId.of(session), core.index, e.getMessage());
          }
          clock.after(SWEEP_EVERY_MS, () -> lastFloorAt(core, session, floor, false).onComplete(later));
        }));
  }

  @Override
  public Future<Boolean> settle(String session, String operation, List<Value> calls) {
    List<Future<Value>> answers = cores.all().stream().skip(1)
        .map(core -> core.forwarder.ask(SETTLE, Value.of(session), Value.of(operation), Value.list(calls))).toList();
    return Future.join(answers).map(all -> answers.stream().anyMatch(answer -> answer.result().truth()));
  }
}
