package io.holdfast.http;

import static io.holdfast.kit.Await.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.http.Program.Answer;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import io.holdfast.value.DictValue;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.ext.web.Router;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a host says about its health while it starts, works, cannot write and stops. */
class HealthTest {
  private static final HttpOptions OPTIONS = new HttpOptions(Program.KEY.getBytes()).setAddress("127.0.0.1", 0);

  /** A host that reads its journal makes the object again, but only when the test lets it. */
  @StateVersion(1)
  public static final class Slow implements StateForm<Slow.State> {
    record State(int number) {
    }

    private static final Semaphore MAY_BE_MADE = new Semaphore(0);
    private int number;

    public Slow() throws InterruptedException {
      if (!MAY_BE_MADE.tryAcquire(60, TimeUnit.SECONDS)) {
        throw new AssertionError("nobody lets the journal be read");
      }
    }

    public int next() {
      return ++number;
    }

    @Override
    public State state() {
      return new State(number);
    }

    @Override
    public void restore(State state) {
      number = state.number();
    }
  }

  @TempDir Path directory;
  private final AtomicLong room = new AtomicLong(Long.MAX_VALUE);
  @Closing
  private Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));

  private Future<Host> startHost() {
    return Host.start(vertx, new HostOptions().addType(ObjectType.ofPlainClass("slow", Slow.class, Set.of()))
        .setJournal(DiskJournal.open(new JournalOptions(directory), new DiskJournal.Surroundings(
            System::currentTimeMillis, room::get, Runnable::run, progress -> { }))));
  }

  private Program ask(HttpEntrance http) {
    return new Program(vertx, http.port());
  }

  @Test
  void aHostIsNotReadyBeforeTheRestOfItsProcessHasStarted() {
    AtomicBoolean hasStarted = new AtomicBoolean();
    Program probe = ask(await(HttpEntrance.start(await(startHost()), OPTIONS, hasStarted::get)));
    assertThat(probe.get("/health/live").status()).isEqualTo(200);
    assertThat(probe.get("/health/ready").json().getString("why")).isEqualTo("the host is starting");
    hasStarted.set(true);
    assertThat(probe.get("/health/ready").status()).isEqualTo(200);
  }

  @Test
  void aHostThatReadsItsJournalIsLiveButNotReady() throws Exception {
    Host before = await(startHost());
    Slow.MAY_BE_MADE.release(20);
    for (int i = 0; i < 20; i++) {
      await(before.create("slow", "slow" + i, DictValue.of()));
    }
    await(vertx.close());

    vertx = Vertx.vertx();
    Future<Host> starting = startHost();
    HttpEntrance http = await(HttpEntrance.start(Host.of(vertx).orElseThrow(), OPTIONS));
    Program probe = ask(http);
    assertThat(probe.get("/health/live").status()).isEqualTo(200);
    Answer ready = probe.get("/health/ready");
    assertThat(ready.status()).isEqualTo(503);
    assertThat(ready.json().getBoolean("ready")).isFalse();
    assertThat(ready.json().getString("why")).matches("reading the journal, \\d+ %");
    assertThat(probe.signedIn().post("/api/objects/slow1/next", "").status()).isEqualTo(503);
    assertThat(probe.get("/metrics").body().toString())
        .contains("holdfast_stuck{kind=\"refuses_writes\",reason=\"refuses_writes\"} 1.0");
    assertThat(starting.isComplete()).isFalse();

    Slow.MAY_BE_MADE.release(10);
    String why = ready.json().getString("why");
    while (why.equals("reading the journal, 0 %")) {
      why = probe.get("/health/ready").json().getString("why");
    }
    assertThat(why).matches("reading the journal, [1-9]\\d? %");

    Slow.MAY_BE_MADE.release(10);
    await(starting);
    assertThat(probe.get("/health/ready").status()).isEqualTo(200);
    assertThat(probe.call("/api/objects/slow1/next", "")).isEqualTo(1);

    http.beginStop();
    assertThat(probe.get("/health/ready").json().getString("why")).contains("stopping");
    assertThat(probe.get("/health/live").status()).isEqualTo(200);
  }

  @LongTest
  @Test
  void aHostWithAFullDiskIsNotReady() {
    Host host = await(startHost());
    Program probe = ask(await(HttpEntrance.start(host, OPTIONS)));
    assertThat(probe.get("/health/ready").status()).isEqualTo(200);
    room.set(0);
    Answer full = probe.get("/health/ready");
    while (full.status() == 200) { // the host looks at the disk several times a second
      full = probe.get("/health/ready");
    }
    assertThat(full.status()).isEqualTo(503);
    assertThat(full.json().getString("why")).contains("disk").contains("full");
    assertThat(probe.get("/health/live").status()).isEqualTo(200);
  }

  @Test
  void loadBalancersMayAskInTheirWay() {
    Host host = await(startHost());
    HttpEntrance http = await(HttpEntrance.start(host, OPTIONS));
    Program probe = ask(http).calling("not-a-name-of-this-host");
    for (String path : List.of("/health/live", "/health/ready")) {
      assertThat(probe.ask(HttpMethod.HEAD, path).status()).as(path).isEqualTo(200);
      assertThat(probe.ask(HttpMethod.HEAD, path).body().length()).as(path).isZero();
      assertThat(probe.ask(HttpMethod.OPTIONS, path).status()).as(path).isEqualTo(200);
    }
    assertThat(probe.ask(HttpMethod.OPTIONS, "/").status()).isEqualTo(200);
    assertThat(ask(http).ask(HttpMethod.HEAD, "/metrics").status()).isEqualTo(200);
    assertThat(ask(http).ask(HttpMethod.HEAD, "/").status()).isEqualTo(200);
    http.beginStop();
    assertThat(probe.ask(HttpMethod.HEAD, "/health/ready").status()).isEqualTo(503);
    assertThat(probe.ask(HttpMethod.OPTIONS, "/").status()).isEqualTo(503);
  }

  /** The routes are in the web server of an application here, so that the test knows its event loop. */
  @Test
  void aHostWithABlockedEventLoopIsNotLive() {
    Host host = await(startHost());
    HttpOptions options = new HttpOptions(OPTIONS);
    options.loopMs = 50;
    Router application = Router.router(vertx);
    application.route("/ops/*").subRouter(HttpEntrance.mounted(host, options).router());
    ContextInternal own = ((VertxInternal) vertx).createEventLoopContext();
    HttpServer server = await(Future.<HttpServer>future(listening -> own.runOnContext(here ->
        vertx.createHttpServer().requestHandler(application).listen(0, "127.0.0.1").onComplete(listening))));
    Vertx elsewhere = Vertx.vertx(); // no loop of the probe is blocked
    Program probe = new Program(elsewhere, server.actualPort());
    probe.get("/ops/health/live"); // its connection is on the event loop that stays free
    CountDownLatch blocked = new CountDownLatch(1);
    for (EventExecutor loop : ((VertxInternal) vertx).nettyEventLoopGroup()) {
      if (loop != own.nettyEventLoop()) {
        loop.execute(() -> {
          try {
            blocked.await(60, TimeUnit.SECONDS);
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
        });
      }
    }
    Answer live;
    try {
      live = probe.get("/ops/health/live");
    } finally {
      blocked.countDown();
      elsewhere.close();
    }
    assertThat(live.status()).isEqualTo(503);
    assertThat(live.json().getString("why")).contains("1 of 2 event loops");
  }
}
