package io.holdfast.host.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Messenger;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.objects.LoneDirectory;
import io.holdfast.journal.Journal;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.kit.FakeClock;
import io.holdfast.model.Arguments;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.model.PromisedCall;
import io.holdfast.object.session.SessionLedger;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sessions of a single host. The simulation has those of a cluster. */
class SessionsTest {
  private final FakeClock clock = new FakeClock();
  private final Core core = new Core();
  private final AtomicInteger made = new AtomicInteger();
  private final List<JournalRecord> stored = new ArrayList<>();
  private final Messenger messenger = new LoneDirectory("node", () -> true, core);
  private final Ledgers ledgers = new Ledgers(messenger, core, 3, Future.succeededFuture());
  private final Connections sessions = new Connections(ledgers, messenger, core, () -> "s" + made.incrementAndGet(),
      () -> new byte[] {1, 2, (byte) made.get()}, 60_000);
  private final Ledger durable = ledgers.make(0);
  private final Client first = new Client();
  private final Client second = new Client();
  private Future<Void> write = Future.succeededFuture();

  @BeforeEach
  void lead() {
    ledgers.lead(durable, new SessionRegistry(), stub(Journal.class, (method, arguments) -> {
      if (method.equals("append")) {
        stored.add((JournalRecord) arguments[0]);
      }
      return method.equals("append") ? write : false;
    }));
    ledgers.serve(durable);
  }

  /** Runs its tasks when the test lets time pass. */
  private final class Core implements Scheduler {
    private boolean isRunning;

    @Override
    public long nowMs() {
      return clock.nowMs();
    }

    @Override
    public Timer after(long delayMs, Runnable action) {
      return clock.after(delayMs, action);
    }

    @Override
    public void run(Runnable task) {
      clock.after(0, task);
    }

    @Override
    public boolean isCurrent() {
      return isRunning;
    }
  }

  private static final class Client implements Session.Attachment {
    private final Promise<Void> stopped = Promise.promise();
    private int displaced;

    @Override
    public Future<Void> displaced() {
      displaced++;
      return stopped.future();
    }
  }

  private static final class Holding implements SessionLedger.Member {
    private final List<String> ended = new ArrayList<>();
    private final Map<String, Long> read = new HashMap<>();

    @Override
    public void sessionEnded(String session, long floor) {
      ended.add(session);
    }

    @Override
    public void answersRead(String session, long floor) {
      read.put(session, floor);
    }
  }

  private void pass(long ms) {
    core.isRunning = true;
    clock.pass(ms, () -> { });
    core.isRunning = false;
  }

  private <T> T done(T begun) {
    pass(0);
    return begun;
  }

  private void detach(Session session, Client client) {
    sessions.detach(session, client);
    pass(0);
  }

  @Test
  void aClientThatHasGoneKeepsItsName() {
    Session session = done(sessions.open(0, "", new ClientInfo("billing-2", "python", "", true), first));
    detach(session, first);
    assertThat(session.hasEnded()).isTrue();
    assertThat(durable.client(session.id()).name()).isEqualTo("billing-2");
    assertThat(durable.client("another").name()).isEmpty();
  }

  @Test
  void aSessionLivesWhileSomethingIsAttachedAndItsLeaseLonger() {
    Session session = done(sessions.open(1_000, first));
    Holding lock = new Holding();
    assertThat(durable.enlist(session.id(), lock)).isTrue();
    pass(100_000);
    assertThat(session.hasEnded()).isFalse();
    detach(session, first);
    pass(999);
    assertThat(lock.ended).isEmpty();
    pass(1);
    assertThat(session.hasEnded()).isTrue();
    assertThat(lock.ended).containsExactly(session.id());
    assertThat(sessions.find(session.id())).isNull();
    assertThat(durable.enlist(session.id(), new Holding())).isFalse();
  }

  @Test
  void nobodyHearsOfAnEndBeforeItIsDurableNotEvenAnObjectThatComesMeanwhile() {
    Session session = done(sessions.open(1_000, first));
    Holding inMemory = new Holding();
    ledgers.own().enlist(session.id(), inMemory);
    Promise<Void> end = Promise.promise();
    write = end.future();
    detach(session, first);
    pass(1_000);
    assertThat(stored).last().isEqualTo(new SessionEnded(session.id()));

    Holding loadedNow = new Holding();
    assertThat(durable.enlist(session.id(), loadedNow)).isTrue();
    assertThat(admitted(durable, session.id(), 1).cause()).isInstanceOf(Denied.class);
    assertThat(List.of(inMemory.ended, loadedNow.ended)).allMatch(List::isEmpty);
    end.complete();
    pass(0);
    assertThat(List.of(inMemory.ended, loadedNow.ended)).containsOnly(List.of(session.id()));
  }

  /** In the other order, an end on another thread could miss the floor of a call that runs. */
  @Test
  void aCallRaisesTheFloorBeforeItChecksForTheEndOfItsSession() {
    Session session = done(sessions.open(1_000, first));
    write = Promise.<Void>promise().future();
    done(sessions.end(session));
    PromisedCall late = new PromisedCall(CallTarget.of("x"), "op", Arguments.none(),
        new Caller(session.id(), "", 7, 7));
    durable.admit(late, () -> late.succeed(Value.none()));
    assertThat(late.answer().cause()).isInstanceOf(Denied.class);
    assertThat(durable.find(session.id()).floor()).isEqualTo(7);
  }

  @Test
  void sessionsWhoseEndWaitsForTheDiskKeepNobodyOut() {
    List<Session> all = done(Stream.generate(() -> sessions.open(1_000, first)).limit(3).toList());
    write = Promise.<Void>promise().future();
    done(all.stream().map(sessions::end).toList());
    assertThat(sessions.size()).isZero();
    assertThat(done(admitted(durable, sessions.open(0, second).id(), 1)).succeeded()).isTrue();
  }

  @Test
  void theLeasesOfATermEndWithIt() {
    detach(done(sessions.open(1_000, first)), first);
    ledgers.discard(durable);
    pass(0);
    assertThat(clock.timersSet()).isZero();
  }

  private Future<Value> admitted(Ledger ledger, String session, long callId) {
    PromisedCall call = new PromisedCall(CallTarget.of("x"), "op", Arguments.none(),
        new Caller(session, "", callId, 1));
    ledger.admit(call, () -> call.succeed(Value.of(callId)));
    return call.answer();
  }

  @Test
  void theFirstCallOfAClientDoesNotWaitForItsOpeningButThatOfAStrangerIsRefused() {
    assertThat(admitted(durable, sessions.open(0, first).id(), 1).succeeded()).isTrue();
    assertThat(done(admitted(durable, "stranger", 1)).cause()).isInstanceOf(Denied.class);
    assertThat(done(admitted(ledgers.own(), "stranger", 1)).cause()).isInstanceOf(Denied.class);
  }

  @Test
  void aCallDoesNotOvertakeOneThatWaitsForItsSession() {
    List<Value> order = new ArrayList<>();
    admitted(durable, "far", 1).onSuccess(order::add);
    durable.findOrAdd("far");
    admitted(durable, "far", 2).onSuccess(order::add);
    pass(0);
    assertThat(order).containsExactly(Value.of(1), Value.of(2));
    assertThat(admitted(durable, "far", 3).succeeded()).isTrue();
  }

  @Test
  void tooManyCallsThatWaitForTheirSessionAreRefusedAndTheOthersRun() {
    List<Future<Value>> waiting = Stream.generate(() -> admitted(durable, "far", 1)).limit(DelayedCalls.MOST).toList();
    assertThat(admitted(durable, "far", 1).cause()).isInstanceOf(Unavailable.class).hasMessageContaining("the limit");
    durable.findOrAdd("far");
    assertThat(done(waiting).stream().filter(Future::succeeded).count()).isEqualTo(DelayedCalls.MOST);
    assertThat(done(admitted(durable, "stranger", 1)).cause()).isInstanceOf(Denied.class);
  }

  @Test
  void aSessionIsChangedOnlyOnTheCoresThreadAndTheDefectIsNotSwallowed() {
    Session session = done(sessions.open(0, first));
    assertThatThrownBy(() -> session.become(new Session.Ending())).isInstanceOf(AssertionError.class);
    assertThatThrownBy(() -> pass(0)).hasMessageContaining("only the core's thread");
  }

  private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> answers) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
        (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
  }

  @Test
  void aSessionIsResumedWithItsSecretWithinItsLease() {
    Session session = done(sessions.open(1_000, first));
    detach(session, first);
    pass(900);
    assertThat(done(sessions.resume(session.id(), session.secret(), second)).result()).isSameAs(session);
    assertThat(clock.timersSet()).isZero();
    pass(10_000);
    assertThat(session.hasEnded()).isFalse();
    detach(session, second);
    pass(999);
    assertThat(session.hasEnded()).isFalse();
    pass(1);
    assertThat(session.hasEnded()).isTrue();
    assertThat(done(sessions.resume(session.id(), session.secret(), first)).cause()).isInstanceOf(Denied.class)
        .hasMessageContaining("open a new one");
  }

  @Test
  void nobodyResumesWithAnotherSecretAndTheMessageDoesNotTellWhich() {
    Session session = done(sessions.open(1_000, first));
    Throwable wrong = done(sessions.resume(session.id(), new byte[] {9}, second)).cause();
    assertThat(wrong).isInstanceOf(Denied.class);
    assertThat(done(sessions.resume("nobody's", new byte[] {9}, second)).cause()).isInstanceOf(Denied.class)
        .hasMessage(wrong.getMessage());
    assertThat(first.displaced).isZero();
  }

  @Test
  void aResumingConnectionDisplacesTheOneBeforeWhoseEndThenMeansNothing() {
    Session session = done(sessions.open(1_000, first));
    done(sessions.resume(session.id(), session.secret(), second));
    assertThat(first.displaced).isEqualTo(1);
    assertThat(session.quiet().isComplete()).as("the one before may still have calls to make").isFalse();
    first.stopped.complete();
    assertThat(session.quiet().isComplete()).isTrue();
    detach(session, first);
    pass(10_000);
    assertThat(session.hasEnded()).isFalse();
    assertThat(second.displaced).isZero();
  }

  @Test
  void aLeaseOfZeroEndsTheSessionWithItsConnection() {
    Session session = done(sessions.open(0, first));
    Holding lock = new Holding();
    durable.enlist(session.id(), lock);
    detach(session, second); // not the one that is attached
    assertThat(session.hasEnded()).isFalse();
    detach(session, first);
    assertThat(session.hasEnded()).isTrue();
    assertThat(lock.ended).containsExactly(session.id());
  }

  @Test
  void anEndIsToldOnceAndMakesRoom() {
    Session session = done(sessions.open(1_000, first));
    Holding lock = new Holding();
    Holding left = new Holding();
    durable.enlist(session.id(), lock);
    durable.enlist(session.id(), left);
    durable.delist(session.id(), left);
    sessions.open(0, first);
    sessions.open(0, first);
    assertThatThrownBy(() -> sessions.open(0, first)).isInstanceOf(TooLarge.class).hasMessageContaining("3 sessions");
    sessions.end(session);
    done(sessions.end(session));
    assertThat(lock.ended).hasSize(1);
    assertThat(left.ended).isEmpty();
    sessions.open(0, first);
    assertThatThrownBy(() -> sessions.open(0, first)).isInstanceOf(TooLarge.class);
  }

  @Test
  void aLeaseHasBounds() {
    assertThatThrownBy(() -> sessions.open(-1, first)).isInstanceOf(BadArguments.class)
        .hasMessageContaining("0 to 60000 ms");
    assertThatThrownBy(() -> sessions.open(60_001, first)).isInstanceOf(BadArguments.class);
    assertThat(sessions.open(60_000, first).leaseMs()).isEqualTo(60_000);
  }

  @Test
  void everyMemberIsToldOfReadAnswersHoweverManyThereAre() {
    Session session = done(sessions.open(1_000, first));
    List<Holding> objects = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      Holding object = new Holding();
      durable.enlist(session.id(), object);
      objects.add(object);
    }
    for (int second = 1; second <= 6; second++) {
      session.advanceFloor(10L * second);
      ledgers.sweep();
    }
    assertThat(objects).allSatisfy(object -> assertThat(object.read.get(session.id())).isGreaterThanOrEqualTo(10L));
    ledgers.sweep();
    ledgers.sweep();
    ledgers.sweep();
    assertThat(objects).allSatisfy(object -> assertThat(object.read.get(session.id())).isEqualTo(60L));
  }

  @Test
  void aSessionWithoutALeaseLeavesNoRecord() {
    Session session = done(sessions.open(0, first));
    durable.enlist(session.id(), new Holding());
    detach(session, first);
    assertThat(sessions.size()).isZero();
    assertThat(stored).isEmpty();
  }
}
