package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.session.Session;
import io.holdfast.journal.format.CommonFact;
import io.holdfast.journal.format.FactCodec;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.JournalRecord.CallNumber;
import io.holdfast.journal.format.JournalRecord.Dropped;
import io.holdfast.journal.format.JournalRecord.Made;
import io.holdfast.journal.format.JournalRecord.SessionEnded;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.StoredRecord.Kept;
import io.holdfast.journal.format.StoredRecord.KeptDrop;
import io.holdfast.journal.format.StoredRecord.Turn;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.kit.Closing;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nobody is told of anything before it is kept; and what is brought back is what was kept. */
class KeptFirstTest {
  private static final Session.Attachment CLIENT = () -> Future.succeededFuture();

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private HeldJournal journal;
  private Host host;

  private void start(StoredRecord... before) {
    journal = new HeldJournal(before);
    journal.started();
    host = await(Host.start(vertx, new HostOptions().setJournal(journal)));
  }

  private Future<Value> call(String object, String operation, Object... arguments) {
    return TestCall.call(host, object, operation, arguments);
  }

  private Future<Value> callAs(Session session, long callId, String object, String operation, Object... arguments) {
    return new TestCall(object, operation, new Caller(session.id(), "h", callId, 1), Call.NO_DEADLINE,
        arguments).sendTo(host);
  }

  /** As every entrance does it: no client has a session with a lease before that is durable. */
  private Session openSession() {
    Session session = host.sessions().open(60_000, CLIENT);
    return await(session.kept().map(session));
  }

  private void create(String type, String name, Object... options) {
    await(host.create(type, name, DictValue.of(options)));
  }

  /** All calls before it on that object have run then. */
  private void afterATurnOf(String object) {
    await(call(object, "describe"));
  }

  @Test
  void aBatchThatChangesNothingTellsOfItsOtherObjectsWhenTheirChangesAreKept() {
    start();
    create("counter", "ann");
    create("counter", "bob");
    journal.hold(record -> record instanceof TurnRecord);
    call("bob", "add", 5);
    until("the change", journal::holdsSomething);
    DictValue ann = DictValue.of("object", "ann", "op", "get");
    Future<Value> read = call("", "batch", List.of(ann, DictValue.of("object", "bob", "op", "get")));
    Future<Value> refused = call("", "batch", List.of(ann, DictValue.of("object", "bob", "op", "get", "must",
        DictValue.of("be", "==", "value", 0))));
    afterATurnOf("ann");
    assertThat(List.of(read, refused)).noneMatch(Future::isComplete);
    journal.keepAll();
    assertThat(await(read)).isEqualTo(Value.from(List.of(0, 5)));
    assertThatThrownBy(() -> await(refused)).hasMessageContaining("the result is 5");
  }

  @Test
  void thatANameIsFreeIsToldWhenItsDropIsKept() {
    start();
    create("counter", "hits");
    journal.hold(record -> record instanceof Dropped);
    Future<Value> dropped = call("hits", "drop");
    until("the drop", journal::holdsSomething);
    until("the end of its turn", () -> host.size() == 0); // until then, the object may still be found
    List<Future<Value>> told = new ArrayList<>();
    told.add(call("", "find", "hits"));
    told.add(call("hits", "get"));
    Future<Value> listed = call("", "list", "", "", "", 10);
    create("counter", "other");
    afterATurnOf("other");
    assertThat(told).noneMatch(Future::isComplete);
    assertThat(listed.isComplete()).isFalse();
    assertThat(dropped.isComplete()).isFalse();
    journal.keepAll();
    for (Future<Value> one : told) {
      assertThatThrownBy(() -> await(one)).isInstanceOf(NoSuchObject.class);
    }
    await(dropped);
    await(listed);
  }

  @Test
  void whatIsMadeToEndByItselfIsThereWhenThatIsKept() {
    start();
    journal.hold(record -> record instanceof TurnRecord);
    Future<HostOperations.Created> made = host.create("counter", "soon", DictValue.of("ttl_ms", 60_000));
    until("its time to be written", journal::holdsSomething);
    create("counter", "other");
    assertThat(made.isComplete()).isFalse();
    journal.keepAll();
    assertThat(await(made).created()).isTrue();
  }

  @Test
  void aLockPassesOnWhenTheEndOfItsHoldersSessionIsKept() {
    start();
    create("lock", "door");
    Session holder = openSession();
    Session other = openSession();
    await(callAs(holder, 1, "door", "acquire"));
    Future<Value> next = callAs(other, 1, "door", "acquire");
    journal.hold(record -> record instanceof SessionEnded);
    host.sessions().end(holder);
    afterATurnOf("door");
    afterATurnOf("door");
    assertThat(next.isComplete()).isFalse();
    journal.keepAll();
    assertThat(await(next)).isEqualTo(Value.of(true));
  }

  @Test
  void aSnapshotKnowsOfADropThatIsNotAnsweredYet() {
    start();
    create("counter", "hits");
    Session session = openSession();
    journal.hold(record -> record instanceof Dropped);
    Future<Value> dropped = callAs(session, 5, "hits", "drop");
    until("the drop", journal::holdsSomething);
    assertThat(journal.replica().sessions()).contains(new KeptDrop(new CallNumber(session.id(), 5)));
    journal.keepAll();
    await(dropped);
  }

  @Test
  void whoWaitsForAnObjectDoesSoOnNoThreadOfTheJournal() {
    start();
    journal.hold(record -> record instanceof JournalRecord.Made);
    Future<Thread> told = host.create("counter", "hits", DictValue.of()).map(made -> Thread.currentThread());
    until("its making", journal::holdsSomething);
    journal.keepAll();
    assertThat(await(told)).isNotSameAs(Thread.currentThread());
  }

  @Test
  void aHostStopsThoughWhatIsBeingMadeCannotBeKept() {
    start();
    journal.hold(record -> record instanceof JournalRecord.Made);
    Future<HostOperations.Created> made = host.create("counter", "hits", DictValue.of());
    until("its making", journal::holdsSomething);
    await(host.stop());
    assertThat(made.isComplete()).as("the journal tells, when it is closed").isFalse();
  }

  // ---------------------------------------------------------------- brought back

  private static Made made(String type, long incarnation) {
    return new Made("x", incarnation, type, DictValue.of());
  }

  private static Turn expired(long incarnation, long number) {
    return new Turn(incarnation, number, List.of(new FactCodec(Nothing.class).encode(new CommonFact.Expired())),
        List.of(), List.of(), null);
  }

  sealed interface Nothing permits None {
  }

  record None() implements Nothing {
  }

  private long incarnationOfX() {
    return ((IntValue) ((DictValue) ((ListValue) ((DictValue) await(
        call("", "list", "", "", "", 10))).get("objects")).items().get(0)).get("incarnation")).value();
  }

  @Test
  void whoCallsWhileTheJournalIsReadTakesNoName() {
    journal = new HeldJournal(made("counter", 1));
    Future<Host> started = Host.start(vertx, new HostOptions().setJournal(journal));
    host = Host.of(vertx).orElseThrow();
    assertThatThrownBy(() -> create("counter", "x")).isInstanceOf(Unavailable.class).hasMessageContaining("starting");
    assertThatThrownBy(() -> await(call("", "find", "x"))).isInstanceOf(Unavailable.class);
    assertThatThrownBy(() -> await(call("x", "get"))).isInstanceOf(Unavailable.class);
    journal.started();
    await(started);
    assertThat(incarnationOfX()).isEqualTo(1);
  }

  @Test
  void whatASnapshotMetAtItsEndIsNotBroughtBack() {
    start(new Kept(new Made("x", 1, "counter", DictValue.of("value", 0)), 3, List.of(), List.of(), List.of()),
        expired(1, 3));
    assertThatThrownBy(() -> await(call("", "find", "x"))).isInstanceOf(NoSuchObject.class);
  }

  @Test
  void anObjectOfAnUnknownClassEndsToo() {
    start(made("unknown", 1), expired(1, 1), made("unknown", 2));
    assertThat(incarnationOfX()).isEqualTo(2);
    await(host.stop());
    start(made("unknown", 1), expired(1, 1));
    assertThatThrownBy(() -> await(call("", "find", "x"))).isInstanceOf(NoSuchObject.class);
  }

  @Test
  void ofTwoOfOneNameTheLaterOneIsTheObject() {
    for (long first = 1; first < 40; first++) {
      start(made("unknown", first), new Made("x", first + 100, "counter", DictValue.of("value", 0)));
      assertThat(incarnationOfX()).isEqualTo(first + 100);
      await(host.stop());
      start(new Made("x", first, "counter", DictValue.of("value", 0)), made("unknown", first + 100));
      assertThat(incarnationOfX()).isEqualTo(first + 100);
      await(host.stop());
    }
    start();
  }
}
