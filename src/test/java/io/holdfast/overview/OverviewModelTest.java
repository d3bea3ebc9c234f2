package io.holdfast.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.KitCall;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ObjectKit;
import io.holdfast.model.ClientId;
import io.holdfast.object.ObjectType;
import io.holdfast.object.Replay;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.overview.Overview.Reason;
import io.holdfast.overview.Overview.Stuck;
import io.holdfast.overview.Overview.Thresholds;
import io.holdfast.types.BuiltInTypes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients acquire and release real locks at random, and hang. A model that knows only what they did says what is stuck.
 */
@LongTest
class OverviewModelTest {
  private static final int CLIENTS = 9;
  private static final int STEPS = 400;
  private static final Thresholds THRESHOLDS = new Thresholds(5_000, 60_000);

  /** A program with one thread. */
  private static final class Program {
    final String session;
    final Map<Integer, String> holds = new HashMap<>(); // objects, with the operation that releases each
    KitCall waiting; // null while it runs
    int waitsFor;
    long waitsSinceMs;
    long lastCallMs;
    long servedMs; // it could not call before its wait had ended

    Program(long number, long nowMs) {
      session = String.format("%08d%08d", number, 0);
      lastCallMs = nowMs;
    }

    String id() {
      return ClientId.of(session);
    }
  }

  private final List<ObjectKit> objects = new ArrayList<>();
  private final List<String> types = List.of("lock", "lock", "lock", "rlock", "rwlock", "semaphore");
  private final ObjectKit queue = kit("queue");
  private final List<Program> programs = new ArrayList<>();
  private Random random;
  private long nowMs = 1_000_000;
  private long sessions;
  private long queueStillMs; // since when nobody takes from it, although there is something
  private int items;

  private static ObjectKit kit(String type, Object... options) {
    ObjectType found = BuiltInTypes.all().stream().filter(one -> one.name().equals(type)).findFirst().orElseThrow();
    return ObjectKit.of(found, options);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void everythingStuckIsReportedAndNothingThatMoves(long seed) {
    random = new Random(seed);
    types.forEach(type -> objects.add(type.equals("semaphore") ? kit(type, "value", 2) : kit(type)));
    for (int i = 0; i < CLIENTS; i++) {
      programs.add(new Program(++sessions, nowMs));
    }
    int deadlocks = 0;
    for (int step = 0; step < STEPS; step++) {
      act(programs.get(random.nextInt(CLIENTS)));
      Replay.used(queue.runtime()); // whoever looks often knows exactly when an item was taken
      pass(random.nextInt(10) == 0 ? 40_000 : random.nextInt(3_000));
      List<Stuck> stuck = check();
      deadlocks += stuck.stream().filter(one -> one.reason() == Reason.DEADLOCK).count() > 0 ? 1 : 0;
      if (random.nextInt(40) == 0) {
        stuck.stream().filter(one -> one.reason() == Reason.DEADLOCK).findFirst().ifPresent(one ->
            end(program(one.clients().get(0))));
      }
    }
    assertThat(deadlocks).as("steps with a deadlock").isPositive();
    pass(THRESHOLDS.deadlockMs());
    for (List<Stuck> stuck = deadlocks(); !stuck.isEmpty(); stuck = deadlocks()) {
      end(program(stuck.get(0).clients().get(0))); // as an operator would
    }
    assertThat(stuckForEver()).as("programs that wait for ever although no deadlock is reported").isEmpty();
  }

  // ---------------------------------------------------------------- what programs do

  private void act(Program program) {
    if (program.waiting != null) {
      return;
    }
    program.lastCallMs = nowMs;
    int object = random.nextInt(objects.size());
    switch (random.nextInt(8)) {
      case 0, 1, 2, 3 -> {
        if (!program.holds.containsKey(object)) {
          acquire(program, object);
        }
      }
      case 4, 5 -> program.holds.keySet().stream().findFirst().ifPresent(held -> {
        objects.get(held).call(program.session, "", program.holds.remove(held)).result();
        goOn();
      });
      case 6 -> {
        queue.call(program.session, "", "put", "x");
        queueStillMs = items++ == 0 ? nowMs : queueStillMs;
      }
      default -> {
        if (items > 0 && random.nextInt(3) == 0) {
          queue.call(program.session, "", "get");
          items--;
          queueStillMs = nowMs;
        }
      }
    }
  }

  private void acquire(Program program, int object) {
    String operation = !types.get(object).equals("rwlock") ? "acquire"
        : random.nextBoolean() ? "acquire_read" : "acquire_write";
    program.waiting = objects.get(object).call(program.session, "", operation);
    program.waitsFor = object;
    program.waitsSinceMs = nowMs;
    goOn();
  }

  private void end(Program program) {
    objects.forEach(kit -> kit.endSession(program.session));
    programs.set(programs.indexOf(program), new Program(++sessions, nowMs));
    goOn();
  }

  /** Those who were served run again. */
  private void goOn() {
    for (Program program : programs) {
      if (program.waiting != null && program.waiting.isAnswered()) {
        program.holds.put(program.waitsFor, program.waiting.operation().replace("acquire", "release"));
        program.waiting = null;
        program.servedMs = nowMs;
      }
    }
  }

  private void pass(long ms) {
    objects.forEach(kit -> kit.passTime(ms));
    queue.passTime(ms);
    nowMs += ms;
  }

  private Program program(String client) {
    return programs.stream().filter(program -> program.id().equals(client)).findFirst().orElseThrow();
  }

  // ---------------------------------------------------------------- what is reported

  private List<Stuck> stuck() {
    SessionLedger ledger = new SessionLedger() {
      @Override
      public boolean enlist(String session, Member member) {
        throw new UnsupportedOperationException();
      }

      @Override
      public void delist(String session, Member member) {
        throw new UnsupportedOperationException();
      }

      @Override
      public Client client(String session) {
        return new Client(session, Optional.of(0L));
      }
    };
    List<InUse> inUse = new ArrayList<>();
    for (int i = 0; i < objects.size(); i++) {
      InUse one = Replay.used(objects.get(i).runtime()).shown(ledger);
      inUse.add(new InUse("object " + i, one.type(), one.who(), one.use(), one.stillMs(), one.trace()));
    }
    inUse.add(Replay.used(queue.runtime()).shown(ledger));
    List<Client> clients = programs.stream().map(program -> new Client(program.id(), "", "", "", "", "", true, 0,
        nowMs - program.lastCallMs, 0, 0, 0)).toList();
    return new OverviewBuilder(List.of(new NodeView(new Overview.Node("", "", true, 0, 0, true, ""), 0, 0, inUse,
        clients, List.of())), THRESHOLDS).stuck();
  }

  private List<Stuck> deadlocks() {
    return stuck().stream().filter(one -> one.reason() == Reason.DEADLOCK).toList();
  }

  private List<Stuck> check() {
    List<Stuck> stuck = stuck();
    Set<String> forEver = stuckForEver();
    for (Stuck one : stuck) {
      if (one.reason() == Reason.DEADLOCK) {
        assertThat(forEver).as("%s", one).containsAll(one.clients());
        assertThat(one.clients()).as("%s", one).allMatch(client ->
            nowMs - program(client).waitsSinceMs >= THRESHOLDS.deadlockMs());
      }
    }
    Set<Integer> silent = stuck.stream().filter(one -> one.reason() == Reason.SILENT_HOLDER)
        .map(one -> Integer.parseInt(one.objects().get(0).substring("object ".length()))).collect(Collectors.toSet());
    assertThat(silent).as("objects with silent holders").isEqualTo(silentlyHeld());
    assertThat(stuck.stream().anyMatch(one -> one.reason() == Reason.NO_TAKER)).as("nobody takes from the queue")
        .isEqualTo(items > 0 && nowMs - queueStillMs >= THRESHOLDS.silentMs());
    return stuck;
  }

  // ---------------------------------------------------------------- what the model says

  /** Objects for which somebody waits for long, while a holder could release them but has hung for long. */
  private Set<Integer> silentlyHeld() {
    Set<Integer> silent = new HashSet<>();
    for (int i = 0; i < objects.size(); i++) {
      int object = i;
      List<Program> holders = programs.stream().filter(program -> program.holds.containsKey(object)).toList();
      long hung = holders.stream().filter(program -> program.waiting == null
          && nowMs - Math.max(program.lastCallMs, program.servedMs) >= THRESHOLDS.silentMs()).count();
      boolean waited = programs.stream().anyMatch(program -> program.waiting != null && program.waitsFor == object
          && nowMs - program.waitsSinceMs >= THRESHOLDS.silentMs());
      if (waited && (types.get(object).equals("semaphore") ? hung == holders.size() : hung > 0)) {
        silent.add(object);
      }
    }
    return silent;
  }

  /** The programs that wait even after all others have released everything, and those who could then proceed, too. */
  private Set<String> stuckForEver() {
    Map<Integer, List<Program>> holders = new HashMap<>();
    for (int i = 0; i < objects.size(); i++) {
      int object = i;
      holders.put(i, new ArrayList<>(programs.stream().filter(program -> program.holds.containsKey(object)).toList()));
    }
    Set<Program> waiting = programs.stream().filter(program -> program.waiting != null)
        .collect(Collectors.toCollection(HashSet::new));
    boolean moved = true;
    while (moved) {
      holders.values().forEach(all -> all.removeIf(program -> !waiting.contains(program)));
      moved = waiting.removeIf(program -> holders.get(program.waitsFor).size()
          < (types.get(program.waitsFor).equals("semaphore") ? 2 : 1));
    }
    return waiting.stream().map(Program::id).collect(Collectors.toSet());
  }
}
