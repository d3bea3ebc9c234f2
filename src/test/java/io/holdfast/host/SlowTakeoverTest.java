package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.Session;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.Journal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.FakeClock;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No client can resume its session before a host has its actors and listens, so leases must not run until then. */
class SlowTakeoverTest {
  /** No other timer has this delay, so the test can tell the timers of leases. */
  private static final long LEASE_MS = 9_876;
  private static final long LONGEST_START_MS = 300_000;

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final FakeClock leaseClock = new FakeClock();
  @TempDir
  private Path data;
  private Scheduler core;

  enum Listens { ALREADY, LATER, NEVER }

  @ParameterizedTest
  @EnumSource
  void clientsHaveTheirWholeLeaseAfterTheTakeover(Listens listens) {
    Session returning;
    try (KeptHost before = KeptHost.start(data).make("lock", "kept").make("lock", "abandoned")) {
      returning = before.session(LEASE_MS);
      before.call(returning, 1, "kept", "acquire");
      before.call(before.session(LEASE_MS), 1, "abandoned", "acquire");
    }
    long beganMs = leaseClock.nowMs();
    Promise<Void> listening = Promise.promise();
    final Host host = startSlowly(listens == Listens.ALREADY ? Future.succeededFuture() : listening.future());
    assertThat(leaseClock.nowMs() - beganMs).as("the time of the takeover").isGreaterThan(LEASE_MS);
    if (listens == Listens.LATER) {
      pass(2 * LEASE_MS);
      listening.complete();
    } else if (listens == Listens.NEVER) {
      pass(LONGEST_START_MS);
    }

    pass(LEASE_MS - 1);
    await(host.sessions().resume(returning.id(), returning.secret(), Future::succeededFuture));
    assertThat(await(TestCall.call(host, "abandoned", "locked"))).isEqualTo(Value.of(true));

    pass(1);
    await(new TestCall("abandoned", "acquire", new Caller(returning.id(), "main", 2, 1), Call.NO_DEADLINE)
        .sendTo(host), "the lock of the client that has not returned");
    assertThat(await(TestCall.call(host, "kept", "locked"))).isEqualTo(Value.of(true));
  }

  private Host startSlowly(Future<?> listening) {
    JournalOptions options = new JournalOptions(data.resolve("journal"));
    Journal disk = DiskJournal.open(options,
        DiskJournal.Surroundings.of(options.getDirectory(), Runnable::run, progress -> { }));
    Journal slow = proxy(Journal.class, (self, method, given) -> {
      if (method.getName().equals("skipNumbers")) { // the table of actors calls it while it is being built
        pass(2 * LEASE_MS);
      }
      return method.getName().equals("current") ? self : method.invoke(disk, given);
    });
    Platform real = Platform.of(vertx, disk);
    core = real.clock();
    Scheduler clock = proxy(Scheduler.class, (self, method, given) ->
        method.getName().equals("after") && List.of(LEASE_MS, LONGEST_START_MS).contains(given[0])
            ? leaseClock.after((Long) given[0], (Runnable) given[1])
            : method.getName().equals("atMost") ? InvocationHandler.invokeDefault(self, method, given)
            : method.invoke(core, given));
    return await(Host.start(vertx, new HostOptions().setJournal(slow).setListening(listening), starting -> { },
        new Platform(clock, real.random(), real.usedHeap(), real.network())));
  }

  private void pass(long ms) {
    await(core.ask(() -> {
      leaseClock.pass(ms, () -> { });
      return Future.succeededFuture();
    }));
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
