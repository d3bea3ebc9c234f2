package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.code.ActorClasses;
import io.holdfast.actor.code.ActorHost;
import io.holdfast.actor.run.ActorRepair;
import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.store.ReplayedActors;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.MemoryJournal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.Replica.Captured;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptFacts;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.PromisedCall;
import io.holdfast.model.SharedType;
import io.holdfast.model.call.TypedProxies;
import io.holdfast.object.loop.ManualLoop;
import io.holdfast.object.quota.QuotaAccount;
import io.holdfast.overview.ActorUse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each idle actor goes to a disk that works only when the test says so. */
@LongTest
class ActorsOnDiskTest {
  private static final int ACTORS = 300;

  @SharedType("sum")
  interface Sum {
    Future<Long> add(long amount);

    Future<Long> total();

    Future<Void> addEvery(long seconds);

    Future<Void> end();
  }

  static final class SumActor extends Actor<SumActor.State> implements Sum {
    record State(long total) {
    }

    @Override
    protected State initial() {
      return new State(0);
    }

    @Override
    public Future<Long> add(long amount) {
      setState(new State(state().total() + amount));
      return total();
    }

    @Override
    public Future<Long> total() {
      return Future.succeededFuture(state().total());
    }

    @Override
    public Future<Void> addEvery(long seconds) {
      remindEvery("add", Duration.ofSeconds(seconds), Sum::add, 1_000L);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> end() {
      delete();
      return Future.succeededFuture();
    }
  }

  @TempDir
  private Path directory;
  private final SlowDisk disk = new SlowDisk();
  private final ManualLoop loop = new ManualLoop();
  private final ActorClasses classes = new ActorClasses();
  private final Map<QuotaAccount, Predicate<String>> quotas = new HashMap<>();
  private final KitHost kit = new KitHost(() -> this.table, new MemoryJournal(() -> 0));
  private final ActorHost host = (ActorHost) Proxy.newProxyInstance(getClass().getClassLoader(),
      new Class<?>[] {ActorHost.class},
      (proxy, method, arguments) -> method.getName().equals("quotas") ? quotas : method.invoke(kit, arguments));
  private ActorTable table;

  @BeforeEach
  void begin() {
    classes.add(this, Actors.of(SumActor.class).read(), List.of());
    lead(replay(List.of()));
    IntStream.range(0, ACTORS).forEach(key -> assertThat(done(sum(key).add(key + 1))).isEqualTo(key + 1));
    pass(6);
    assertThat(use().onDisk()).isEqualTo(ACTORS);
  }

  @AfterEach
  void end() {
    done(table.close(new Unavailable("the test is over")));
    assertThat(directory).isEmptyDirectory();
  }

  private ReplayedActors replay(List<Captured> snapshot) {
    ReplayedActors actors = new ReplayedActors((session, latest) -> true, () -> PartitionLayout.UNDIVIDED,
        disk.in(directory), quotas);
    for (Captured state : snapshot) {
      actors.replay(new Kept(state.made(), state.factNumber(), state.sessions(), state.latest(), state.answers()));
      actors.replay(new KeptFacts(state.made().incarnation(),
          Arrays.stream(state.facts()).map(byte[].class::cast).toList()));
    }
    return actors;
  }

  private void lead(ReplayedActors actors) {
    loop.run(() -> table = new ActorTable(host, classes, List.of(loop), actors));
  }

  private void restart() {
    List<Captured> snapshot = rest(table.capture());
    done(table.close(new Unavailable("another host leads")));
    table.uncount();
    lead(replay(snapshot));
  }

  private List<Captured> rest(Replica.Capture capture) {
    List<Captured> all = new ArrayList<>();
    for (Optional<Captured> next = done(capture.next()); next.isPresent(); next = done(capture.next())) {
      all.add(next.get());
    }
    return all;
  }

  private Sum sum(int key) {
    return (Sum) TypedProxies.of(TypedProxies.model(Sum.class), (operation, arguments) -> {
      PromisedCall call = new PromisedCall(CallTarget.of("sum/" + key), operation.name(), arguments,
          Caller.anonymous());
      table.call(call);
      return call.answer();
    });
  }

  private <T> T done(Future<T> future) {
    disk.finish();
    assertThat(future.succeeded()).as("%s", future).isTrue();
    return future.result();
  }

  private void pass(int seconds) {
    for (int i = 0; i < 10 * seconds; i++) {
      loop.advance(Duration.ofMillis(100));
      disk.finish();
    }
  }

  private ActorUse use() {
    return table.use().get(0);
  }

  private void assertAllAreKept() {
    IntStream.range(0, ACTORS).forEach(key -> assertThat(done(sum(key).total())).isEqualTo(key + 1));
  }

  private List<String> listed() {
    List<String> names = new ArrayList<>();
    String after = "";
    for (Iterator<Map.Entry<String, Made>> page; (page = done(table.from(after, false, 7))).hasNext();) {
      while (page.hasNext()) {
        Map.Entry<String, Made> one = page.next();
        after = one.getKey();
        if (one.getValue() != null) {
          names.add(after);
        }
      }
    }
    return names;
  }

  private void withSpareHeap() {
    disk.spareBytes = 1 << 30;
    disk.mostLoaded = 400;
    disk.idleBytes = 100_000;
    restart();
  }

  private boolean isLoaded(int key) {
    return table.isInHeap("sum/" + key) && table.cell("sum/" + key).loaded != null;
  }

  @Test
  void withSpareHeapActorsStayLoadedUnlessTheyHaveNothing() {
    withSpareHeap();
    done(sum(1).add(1));
    done(sum(2).end());
    done(sum(-1).total());
    pass(7);
    assertThat(table.isInHeap("sum/2") || table.isInHeap("sum/-1")).isFalse();
    pass(100);
    assertThat(isLoaded(1)).isTrue();
    pass(15);
    assertThat(isLoaded(1)).isFalse();
  }

  @Test
  void aSweepOverManyActorsLeavesTheBusyOnesLoadedAndTheHeapIsGivenBack() {
    withSpareHeap();
    assertAllAreKept();
    for (int round = 0; round < 2; round++) {
      IntStream.range(ACTORS, 1_000).forEach(key -> done(sum(key).add(1)));
    }
    assertThat(IntStream.range(0, ACTORS).filter(this::isLoaded).count()).isGreaterThan(ACTORS - 30);
    assertThat(IntStream.range(ACTORS, 1_000).filter(key -> !table.isInHeap("sum/" + key))).isEmpty();

    disk.spareBytes = 0;
    pass(7);
    assertThat(use().onDisk()).isGreaterThan(800);
    assertAllAreKept();
    IntStream.range(ACTORS, 1_000).forEach(key -> assertThat(done(sum(key).total())).isEqualTo(2));
  }

  @Test
  void failedMessagesGoToDiskWithTheirActorsAndAreFoundThere() {
    classes.add(this, Actors.of(SumActor.class, Shop.CartActor.class).read(), List.of());
    kit.stub("jobs", call -> Integer.parseInt("none"));
    call("cart/1", "tell", "jobs", "put", 1, 2);
    pass(6);
    restart();
    pass(6);
    assertThat(use()).extracting(ActorUse::type, ActorUse::onDisk, ActorUse::kept).containsExactly("cart", 1L, 2L);
    assertThat(done(new ActorRepair(table).list("cart/", "", 10)).messages()).hasSize(2);
    pass(6);
    assertThat(done(new ActorRepair(table).discard("cart/1", "", false))).isEqualTo(2);
    assertThat(use()).extracting(ActorUse::actors, ActorUse::kept).containsExactly(0L, 0L);
  }

  @Test
  void slowRemindersOfOneTypeStayOnDiskAndHoldUpNoOther() {
    int slow = 3_000;
    List<Promise<Void>> running = new ArrayList<>();
    Map<String, Function<Scripted, Future<?>>> steps = Map.of("work", actor -> Future.<Void>future(running::add),
        "plan", actor -> {
          actor.remind("r", Duration.ofSeconds(20), Script::run, "work");
          return Future.succeededFuture();
        });
    classes.add(this, Actors.of(SumActor.class).and(Scripted.class, () -> new Scripted(steps)).read(), List.of());
    IntStream.range(0, slow).forEach(key -> call("script/" + key, "run", "plan"));
    done(sum(0).addEvery(22));
    pass(23);
    assertThat(done(sum(0).total())).isEqualTo(1_001);
    assertThat(use().onDisk()).isPositive();
    for (int next = 0; next < slow; next++) {
      if (next == running.size()) {
        pass(1);
      }
      running.get(next).complete();
    }
    pass(2);
    assertThat(running).hasSize(slow);
  }

  private void call(String actor, String operation, Object... arguments) {
    table.call(new PromisedCall(CallTarget.of(actor), operation,
        Arguments.of(ObjectCall.of(actor, operation, arguments).args()), Caller.anonymous()));
  }

  @Test
  void theHeapHasNothingOfThemAndTheirCallsWaitInOrder() {
    assertThat(table.inHeapFrom("", true)).isExhausted();
    List<Future<Long>> totals = List.of(sum(9).add(1), sum(9).add(10), sum(9).add(100));
    assertThat(totals).noneMatch(Future::isComplete);
    assertThat(totals.stream().map(this::done)).containsExactly(11L, 21L, 121L);
    assertThat(use()).extracting(ActorUse::actors, ActorUse::onDisk).containsExactly((long) ACTORS, ACTORS - 1L);
  }

  @Test
  void oneThatWasOnlyReadIsNotWrittenAgain() {
    disk.isFull = true;
    assertAllAreKept();
    pass(6);
    assertThat(use().onDisk()).isEqualTo(ACTORS);
    assertThat(table.problems()).isEmpty();
  }

  @Test
  void aDeletedOneDoesNotComeBackAlthoughTheDiskStillHasIt() {
    done(sum(5).end());
    loop.advance(Duration.ofSeconds(6));
    assertThat(done(sum(5).total())).isZero();
    assertThat(listed()).hasSize(ACTORS - 1).isSorted().doesNotContain("sum/5");
    assertThat(done(sum(5).add(2))).isEqualTo(2);
    pass(6);
    restart();
    assertThat(done(sum(5).total())).isEqualTo(2);
    assertThat(listed()).hasSize(ACTORS).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aSnapshotHasEachOnceWhileTheyComeAndGo() {
    done(sum(7).add(0));
    Replica.Capture capture = table.capture();
    List<Captured> all = new ArrayList<>(List.of(done(capture.next()).orElseThrow()));
    IntStream.range(0, ACTORS).forEach(key -> done(sum(key).add(1)));
    all.addAll(rest(capture));
    assertThat(all).extracting(state -> state.made().object()).hasSize(ACTORS).doesNotHaveDuplicates();
  }

  @Test
  void aFollowerHasThemOnDiskAndGivesThemInOrder() {
    ReplayedActors follower = replay(rest(table.capture()));
    assertThat(follower.totals.of("sum/0").onDisk).hasValue(ACTORS - 1);
    follower.remove(rest(follower.capture()).get(9).made().incarnation());
    List<String> names = new ArrayList<>();
    follower.inOrder(name -> true, state -> names.add(state.made().object()));
    assertThat(names).hasSize(ACTORS - 1).isSorted().doesNotHaveDuplicates();
    assertThat(rest(follower.capture())).hasSize(ACTORS - 1);
    done(follower.close());
  }

  @Test
  void remindersBringThemBackAlsoAfterARestart() {
    IntStream.range(0, ACTORS).forEach(key -> done(sum(key).addEvery(60)));
    pass(59);
    assertThat(use().onDisk()).isEqualTo(ACTORS);
    pass(2);
    assertThat(done(sum(0).total())).isEqualTo(1_001);
    restart();
    pass(60);
    IntStream.range(0, ACTORS).forEach(key -> assertThat(done(sum(key).total())).isEqualTo(2_001 + key));
  }

  @Test
  void aReminderFromAClockThatWasAheadIsNotLeftOut() {
    loop.moveWall(Duration.ofDays(30));
    done(sum(0).addEvery(60));
    pass(6);
    assertThat(use().onDisk()).isEqualTo(ACTORS);
    loop.moveWall(Duration.ofDays(-30));
    pass(3);
    assertThat(done(sum(0).total())).isEqualTo(1_001);
  }

  @Test
  void quotasCountThemAndANewLeaderReadsNothingForThat() {
    QuotaAccount some = new QuotaAccount("some");
    quotas.put(some, name -> name.startsWith("sum/1"));
    done(sum(1).add(0));
    table.recount();
    QuotaAccount.Used used = some.usedHere();
    assertThat(used.objects()).isEqualTo(111);

    restart();
    assertThat(some.usedHere()).as("before the disk has done anything").isEqualTo(used);
    done(sum(1).end());
    assertThat(some.usedHere().objects()).isEqualTo(110);
  }

  @Test
  void aFullDiskRefusesGrowthAndLosesNothing() {
    done(sum(0).add(1));
    disk.isFull = true;
    pass(6);
    Future<Long> refused = sum(ACTORS).add(1);
    disk.finish();
    assertThat(refused.cause()).isInstanceOf(Unavailable.class).hasMessageContaining("the disk is full")
        .hasMessageContaining("free space");
    assertThat(table.problems()).singleElement().asString().startsWith("Idle actors and entries cannot be written");
    assertThat(done(sum(0).add(-1))).isEqualTo(1);
    assertAllAreKept();

    disk.isFull = false;
    pass(7);
    assertThat(table.problems()).isEmpty();
    assertThat(use().onDisk()).isEqualTo(ACTORS);
    assertAllAreKept();
    assertThat(done(sum(ACTORS).add(1))).isEqualTo(1);
  }

  @Test
  void aStoreThatAFailureHasClosedIsOpenedAgain() {
    done(sum(ACTORS).add(5));
    loop.advance(Duration.ofSeconds(6));
    disk.breakNextWrite();
    assertThat(table.problems()).hasSize(1);
    assertAllAreKept();
    pass(7);
    assertThat(use().onDisk()).isEqualTo(ACTORS + 1);
    assertThat(done(sum(ACTORS).total())).isEqualTo(5);
  }

  @Test
  void aLostFileIsNotTakenForAnEmptyOne() throws IOException {
    done(sum(ACTORS).add(5));
    loop.advance(Duration.ofSeconds(6));
    Files.delete(directory.resolve("actors-0"));
    disk.breakNextWrite();
    List<Future<Long>> calls = List.of(sum(3).total(), sum(3).add(1));
    disk.finish();
    assertThat(calls).allSatisfy(call -> assertThat(call.cause()).isInstanceOf(Unavailable.class)
        .hasMessageContaining("rebuilds a damaged file"));
    Future<Optional<Captured>> next;
    Replica.Capture capture = table.capture();
    do {
      next = capture.next();
      disk.finish();
    } while (next.succeeded() && next.result().isPresent());
    assertThat(next.failed()).as("the snapshot is given up").isTrue();
  }

  @Test
  void callsThatWaitForTheDiskAreLimitedAndEndWithTheTerm() {
    List<Future<Long>> calls = IntStream.range(0, 65_537).mapToObj(call -> sum(1).total()).toList();
    assertThat(calls.get(65_536).cause()).hasMessageContaining("65536 calls wait");
    table.close(new Unavailable("another host leads"));
    assertThat(calls).allMatch(Future::failed);
  }
}
