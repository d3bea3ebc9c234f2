package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.ObjectGone;
import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.Session;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.Who;
import io.holdfast.types.Grant;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No holder can renew a lease before the host listens, as while constructors run, so the lease waits until then. */
class SlowStartTest {
  /** An object waits this long at most for its users. No timer of this length fires during a test. */
  private static final long LEASE_MS = 60_000;
  private static final String NAME = "it";

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final AtomicLong aheadMs = new AtomicLong();
  private final Promise<Void> listening = Promise.promise();
  @TempDir
  private Path data;
  private Host host;
  private Session holder;

  enum Lease {
    LOCK("lock", "lease", LEASE_MS),
    RLOCK("rlock", "lease", LEASE_MS),
    CONDITION("condition", "lease", LEASE_MS),
    SEMAPHORE("semaphore", "lease", 1, LEASE_MS),
    BOUNDED_SEMAPHORE("bounded_semaphore", "lease", 1, LEASE_MS),
    READ_LOCK("rwlock", "lease_read", LEASE_MS),
    WRITE_LOCK("rwlock", "lease_write", LEASE_MS),
    JOB("queue", "lease", LEASE_MS),
    JOINABLE_JOB("joinable_queue", "lease", LEASE_MS);

    private final String type;
    private final String operation;
    private final Object[] arguments;

    Lease(String type, String operation, Object... arguments) {
      this.type = type;
      this.operation = operation;
      this.arguments = arguments;
    }
  }

  @ParameterizedTest
  @EnumSource
  void holderHasItsWholeLeaseWhenTheHostListens(Lease lease) {
    restartWith(lease);
    assertThat(holders()).isOne();
    aheadMs.addAndGet(3 * LEASE_MS);
    assertThat(holders()).as("during the start").isOne();

    listen();
    aheadMs.addAndGet(LEASE_MS / 2);
    assertThat(holders()).as("within the lease").isOne();
    aheadMs.addAndGet(LEASE_MS / 2);
    assertThat(holders()).as("after the lease").isZero();
  }

  @Test
  void leaseThatIsRenewedDuringTheStartRunsFromThen() {
    restartWith(Lease.LOCK);
    Value renewed = await(new TestCall(NAME, "renew", new Caller(holder.id(), "main", 2, 1), Call.NO_DEADLINE, 1_000)
        .sendTo(host));
    assertThat(JavaValues.toJava(renewed, Grant.class).leaseMs()).isEqualTo(LEASE_MS);
    aheadMs.addAndGet(LEASE_MS);
    assertThat(holders()).isZero();
  }

  @Test
  void idleObjectWaitsForItsUsers() {
    try (KeptHost before = KeptHost.start(data).make("lock", NAME)) {
      before.call(NAME, "expire_after", LEASE_MS, true);
    }
    start();
    assertThat(exists(NAME)).isTrue();
    aheadMs.addAndGet(3 * LEASE_MS);
    assertThat(exists(NAME)).as("during the start").isTrue();

    listen();
    aheadMs.addAndGet(LEASE_MS / 2);
    assertThat(exists(NAME)).as("within its idle time").isTrue();
    aheadMs.addAndGet(LEASE_MS / 2);
    assertThat(exists(NAME)).as("after its idle time").isFalse();
  }

  @Test
  void timesThatUsersHaveAskedForRunDuringTheStart() {
    try (KeptHost before = KeptHost.start(data).make("counter", NAME).make("dict", "entries")) {
      before.call(NAME, "expire_after", LEASE_MS);
      before.call("entries", "put", "key", "value", LEASE_MS);
    }
    start();
    assertThat(exists(NAME)).isTrue();
    assertThat(await(TestCall.call(host, "entries", "length"))).isEqualTo(Value.of(1));
    aheadMs.addAndGet(LEASE_MS);
    assertThat(exists(NAME)).isFalse();
    assertThat(await(TestCall.call(host, "entries", "length"))).isEqualTo(Value.of(0));
  }

  private void restartWith(Lease lease) {
    try (KeptHost before = KeptHost.start(data)) {
      if (lease.type.endsWith("queue")) {
        before.make(lease.type, NAME).call(NAME, "put", "job");
      } else if (lease.type.equals("rwlock")) {
        before.make(lease.type, NAME);
      } else {
        before.make(lease.type, NAME, "owned", true);
      }
      holder = before.session(LEASE_MS);
      before.call(holder, 1, NAME, lease.operation, lease.arguments);
    }
    start();
  }

  private void start() {
    JournalOptions options = new JournalOptions(data.resolve("journal"));
    Journal journal = DiskJournal.open(options,
        DiskJournal.Surroundings.of(options.getDirectory(), Runnable::run, progress -> { }));
    Platform real = Platform.of(vertx, journal);
    Scheduler clock = (Scheduler) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Scheduler.class},
        (proxy, method, given) -> method.getName().equals("nowMs") ? real.clock().nowMs() + aheadMs.get()
            : method.invoke(real.clock(), given));
    host = await(Host.start(vertx, new HostOptions().setJournal(journal).setListening(listening.future()),
        starting -> { }, new Platform(clock, real.random(), real.usedHeap(), real.network())));
  }

  /** Returns when the news has passed the core's thread and the object's. */
  private void listen() {
    listening.complete();
    await(((Scheduler) host.clock()).ask(Future::succeededFuture));
    await(TestCall.call(host, NAME, "who"));
  }

  private int holders() {
    return JavaValues.toJava(await(TestCall.call(host, NAME, "who")), Who.class).holders().size();
  }

  private boolean exists(String name) {
    return await(TestCall.call(host, name, "describe").map(true).recover(e ->
        e instanceof NoSuchObject || e instanceof ObjectGone ? Future.succeededFuture(false) : Future.failedFuture(e)));
  }
}
