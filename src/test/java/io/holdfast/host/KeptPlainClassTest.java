package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.failureOf;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.session.Session;
import io.holdfast.journal.BadJournal;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.LongTest;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.Default;
import io.holdfast.model.OnWorker;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Objects of plain classes over restarts of their host, with a journal on the disk. */
@LongTest
class KeptPlainClassTest {
  /** The class as it was first written. */
  @StateVersion(1)
  public static class Employee implements StateForm<Employee.State> {
    record State(double salary, Optional<String> team) {
    }

    private double salary;
    private String team;

    public Employee(@Default("1000.0") double salary) {
      this.salary = salary;
    }

    public double raise(int percent) {
      return salary += salary * percent / 100;
    }

    public String move(String to) {
      return team = to;
    }

    @Override
    public State state() {
      return new State(salary, Optional.ofNullable(team));
    }

    @Override
    public void restore(State state) {
      salary = state.salary();
      team = state.team().orElse(null);
    }
  }

  /** Has lost the team. */
  @StateVersion(1)
  public abstract static class Teamless implements StateForm<Teamless.State> {
    record State(double salary) {
    }

    public Teamless(@Default("1000.0") double salary) {
    }

    @Override
    public abstract State state();
  }

  /** Has the salary in whole numbers. */
  @StateVersion(1)
  public abstract static class Rounded implements StateForm<Rounded.State> {
    record State(long salary, Optional<String> team) {
    }

    public Rounded(@Default("1000.0") double salary) {
    }

    @Override
    public abstract State state();
  }

  /** Of another version that does not take over what was kept. */
  @StateVersion(2)
  public static class Stranger implements StateForm<Stranger.State> {
    record State(long cents) {
    }

    public Stranger(@Default("1000.0") double salary) {
    }

    @Override
    public State state() {
      return new State(0);
    }

    @Override
    public void restore(State state) {
    }
  }

  /** Of another version that does. */
  @StateVersion(2)
  public static class InCents implements StateForm<InCents.State> {
    record State(long cents, Optional<String> team) {
    }

    private State state;

    public InCents(@Default("1000.0") double salary) {
      state = new State(Math.round(salary * 100), Optional.empty());
    }

    public long raise(int percent) {
      state = new State(state.cents + state.cents * percent / 100, state.team);
      return state.cents;
    }

    @Override
    public State state() {
      return state;
    }

    @Override
    public void restore(State kept) {
      state = kept;
    }

    @Override
    public State upgrade(long version, Map<String, Object> parts) {
      return new State(Math.round((double) parts.get("salary") * 100), Optional.ofNullable((String) parts.get("team")));
    }
  }

  /** Says nothing of its state. */
  public static class Silent {
    private double salary;

    public Silent(@Default("1000.0") double salary) {
      this.salary = salary;
    }

    public double raise(int percent) {
      return salary += salary * percent / 100;
    }
  }

  /** A class whose methods block. */
  @OnWorker
  @StateVersion(1)
  public static class Archive implements StateForm<Archive.State> {
    record State(long pages) {
    }

    static final AtomicBoolean onEventLoop = new AtomicBoolean();

    private long pages;
    private boolean made;

    public long add(long more) {
      made = true;
      return pages += more;
    }

    @Override
    public State state() {
      onEventLoop.compareAndSet(false, made && Context.isOnEventLoopThread());
      return new State(pages);
    }

    @Override
    public void restore(State state) {
      onEventLoop.compareAndSet(false, Context.isOnEventLoopThread());
      made = true;
      pages = state.pages();
    }
  }

  @TempDir
  Path directory;

  private final Vertx vertx = Vertx.vertx();
  private Host host;

  @AfterEach
  void close() throws Exception {
    if (host != null) {
      await(host.stop());
    }
    await(vertx.close());
  }

  /** The host as its next process would start it, with a class for the type {@code employee}. */
  private Future<Host> starting(Class<?> employee) {
    // a snapshot after every few records, so that some tests read one
    JournalOptions options = new JournalOptions(directory).setSnapshotBytes(1).setSnapshotRecords(4);
    DiskJournal journal = DiskJournal.open(options, DiskJournal.Surroundings.of(directory, Runnable::run, told -> { }));
    return Host.start(vertx, new HostOptions().setJournal(journal)
        .addType(ObjectType.ofPlainClass("employee", employee, Set.of()))
        .addType(ObjectType.ofPlainClass("archive", Archive.class, Set.of())));
  }

  private SharedObjects restart(Class<?> employee) throws Exception {
    if (host != null) {
      await(host.stop());
      host = null;
    }
    host = await(starting(employee));
    return await(SharedObjects.connect(vertx));
  }

  private void makeBobAndStop() throws Exception {
    SharedObjects objects = restart(Employee.class);
    await(host.create("employee", "bob", DictValue.of()));
    assertThat(await(objects.call("bob", "raise", 10))).isEqualTo(Value.of(1100.0));
    await(objects.call("bob", "move", "press"));
    await(host.stop());
    host = null;
  }

  @Test
  void aCallThatHasChangedNothingDoesNotRunAgainAfterARestart() throws Exception {
    makeBobAndStop();
    SharedObjects objects = restart(Employee.class);
    Session session = host.sessions().open(60_000, Future::succeededFuture);
    await(session.kept());
    assertThat(raiseByNothing(session)).isEqualTo(Value.of(1100.0));
    await(objects.call("bob", "raise", 10));

    restart(Employee.class);
    await(host.sessions().resume(session.id(), session.secret(), Future::succeededFuture));
    assertThat(raiseByNothing(session)).isEqualTo(Value.of(1100.0));
  }

  private Value raiseByNothing(Session session) throws Exception {
    TestCall call = new TestCall("bob", "raise", new Caller(session.id(), "main", 1, 1), Call.NO_DEADLINE, 0);
    return await(call.sendTo(host));
  }

  @Test
  void anObjectIsWhatItWasHoweverOftenItsHostStarts() throws Exception {
    makeBobAndStop();
    double salary = 1100;
    for (int start = 0; start < 3; start++) {
      SharedObjects objects = restart(Employee.class);
      assertThat(await(host.create("employee", "bob", DictValue.of())).created()).isFalse();
      for (int raise = 0; raise < 5; raise++) {
        salary += salary * 10 / 100;
        assertThat(await(objects.call("bob", "raise", 10))).isEqualTo(Value.of(salary));
      }
    }
  }

  @Test
  void aBlockingClassTakesOverAndTellsItsStateOnAWorker() throws Exception {
    SharedObjects objects = restart(Employee.class);
    await(host.create("archive", "paper", DictValue.of()));
    await(objects.call("paper", "add", 3));
    objects = restart(Employee.class);
    assertThat(await(objects.call("paper", "add", 4))).isEqualTo(Value.of(7));
    assertThat(Archive.onEventLoop).isFalse();
  }

  @Test
  void anotherRecordWithoutAnotherVersionIsRefusedAtTheStart() throws Exception {
    makeBobAndStop();
    assertThat(failureOf(starting(Teamless.class))).isInstanceOf(BadJournal.class)
        .hasMessageContaining("the type 'employee' has changed: its state no longer has 'team' (string or null)")
        .hasMessageContaining("mark " + Teamless.class.getName() + " @StateVersion(2)")
        .hasMessageContaining("upgrade()").hasMessageContaining("schema.json");
    assertThat(failureOf(starting(Rounded.class))).isInstanceOf(BadJournal.class)
        .hasMessageContaining("its state declares 'salary' as integer, but it was float");
    assertThat(await(restart(Employee.class).call("bob", "raise", 10))).isEqualTo(Value.of(1210.0));
  }

  @Test
  void anotherVersionTakesOverWhatWasKept() throws Exception {
    makeBobAndStop();
    assertThat(failureOf(starting(Stranger.class))).isInstanceOf(BadJournal.class)
        .hasMessageContaining("the type 'employee' has changed: its state has version 2, and 1 was stored")
        .hasMessageContaining("Convert it in " + Stranger.class.getName() + ".upgrade(");
    assertThat(await(restart(InCents.class).call("bob", "raise", 10))).isEqualTo(Value.of(121_000));
    assertThat(await(restart(InCents.class).call("bob", "raise", 10))).isEqualTo(Value.of(133_100));
    await(host.stop());
    host = null;
    assertThat(failureOf(starting(Employee.class))).isInstanceOf(BadJournal.class)
        .hasMessageContaining("its state has version 1, and 2 was stored").hasMessageContaining("or a later version");
  }

  @Test
  void anErasureNamesAnObjectThatKeepsAllItsChangesForLackOfItsClass() throws Exception {
    makeBobAndStop();
    assertThat(erase(restart(Silent.class))).contains("state=failed", "lack their class: bob");
    assertThat(erase(restart(Employee.class))).contains("state=erased");
  }

  private static String erase(SharedObjects objects) {
    String id = objects.host().erase().await().id();
    until("the end of the erasure", () -> objects.host().eraseStatus(id).await().over());
    return objects.host().eraseStatus(id).await().toString();
  }

  @Test
  void aClassThatNoLongerSaysItsStateLeavesWhatWasKeptAsItIs() throws Exception {
    makeBobAndStop();
    assertThat(failureOf(restart(Silent.class).call("bob", "raise", 10))).isInstanceOf(Unavailable.class)
        .hasMessageContaining("'bob' is in the journal but cannot be used now").hasMessageContaining("StateForm");
    assertThat(await(restart(Employee.class).call("bob", "raise", 10))).isEqualTo(Value.of(1210.0));
  }

  @Test
  void aClassThatDoesNotSayItsStateLivesInMemoryAndIsRefusedAsDurable() throws Exception {
    SharedObjects objects = restart(Silent.class);
    assertThat(failureOf(host.create("employee", "ann", DictValue.of("durability", "journal"))))
        .isInstanceOf(BadArguments.class).hasMessageContaining("durability=journal is not available for type employee")
        .hasMessageContaining("it has no state form").hasMessageContaining("StateForm");
    await(host.create("employee", "ann", DictValue.of("durability", "memory")));
    await(objects.call("ann", "raise", 10));
    assertThat(failureOf(restart(Silent.class).call("ann", "raise", 10))).isInstanceOf(NoSuchObject.class);
  }

  @Test
  void anInstanceThatACallerMadeLivesInMemory() throws Exception {
    SharedObjects objects = restart(Employee.class);
    await(host.deployPlain("eve", new Silent(500)));
    assertThat(await(objects.call("eve", "raise", 10))).isEqualTo(Value.of(550.0));
    assertThat(failureOf(restart(Employee.class).call("eve", "raise", 10))).isInstanceOf(NoSuchObject.class);
    assertThat(await(host.deployPlain("eve", new Silent(500))).created()).isTrue();
  }
}
