package io.holdfast.host;

import static io.holdfast.kit.Await.await;

import io.holdfast.host.link.Scheduler;
import io.holdfast.host.session.Session;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.Call;
import io.holdfast.model.Caller;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** A host that keeps what it has in a directory, for tests that stop it and look at what it left. */
public final class KeptHost implements AutoCloseable {
  private final Vertx vertx = Vertx.vertx();
  private final DiskJournal journal;
  private final Host host;

  private KeptHost(JournalOptions options, HostOptions ofHost) {
    journal = DiskJournal.open(options,
        DiskJournal.Surroundings.of(options.getDirectory(), Runnable::run, progress -> { }));
    host = await(Host.start(vertx, ofHost.setJournal(journal)));
  }

  /** A host whose wall clock stands at this time, so that nothing expires while stored files grow old. */
  public KeptHost(Path data, long wallMs) {
    this(data, () -> wallMs);
  }

  /** A host whose wall clock the test sets. */
  public KeptHost(Path data, LongSupplier wallMs) {
    JournalOptions options = new JournalOptions(data.resolve("journal"));
    journal = DiskJournal.open(options,
        DiskJournal.Surroundings.of(options.getDirectory(), Runnable::run, progress -> { }));
    Platform real = Platform.of(vertx, journal);
    Scheduler clock = (Scheduler) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Scheduler.class},
        (proxy, method, given) -> method.getName().equals("wallMs") ? wallMs.getAsLong()
            : method.invoke(real.clock(), given));
    host = await(Host.start(vertx, new HostOptions().setJournal(journal), starting -> { },
        new Platform(clock, real.random(), real.usedHeap(), real.network())));
  }

  /** @param data the data directory; the journal is in it */
  public static KeptHost start(Path data) {
    return start(new JournalOptions(data.resolve("journal")));
  }

  public static KeptHost start(JournalOptions options) {
    return start(options, new HostOptions());
  }

  public static KeptHost start(JournalOptions options, HostOptions ofHost) {
    return new KeptHost(options, ofHost);
  }

  public Host host() {
    return host;
  }

  public DiskJournal journal() {
    return journal;
  }

  public KeptHost make(String type, String name, Object... options) {
    await(host.create(type, name, DictValue.of(options)));
    return this;
  }

  public Value call(String object, String operation, Object... arguments) {
    return await(TestCall.call(host, object, operation, arguments));
  }

  /** A call that may be repeated. */
  public Value call(Session session, long callId, String object, String operation, Object... arguments) {
    return await(start(session, callId, object, operation, arguments));
  }

  /** As above; it may wait. */
  public Future<Value> start(Session session, long callId, String object, String operation, Object... arguments) {
    return new TestCall(object, operation, new Caller(session.id(), "main", callId, 1),
        Call.NO_DEADLINE, arguments).sendTo(host);
  }

  private static Session.Attachment attachment() {
    return Future::succeededFuture;
  }

  public Session session(long leaseMs) {
    Session session = host.sessions().open(leaseMs, attachment());
    await(session.kept());
    return session;
  }

  public Session resume(Session before) {
    return await(host.sessions().resume(before.id(), before.secret(), attachment()));
  }

  @Override
  public void close() {
    await(host.stop());
    await(vertx.close());
  }
}
