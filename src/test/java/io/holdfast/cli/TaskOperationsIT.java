package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.CommandRun.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actor;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.kit.TestHost;
import io.holdfast.model.Internal;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does to a host whose actors are at work. */
@ReleaseTest
@Tag("lane:commands") @Tag("actor") @Tag("cli")
class TaskOperationsIT {
  private static final Semaphore APPROVALS = new Semaphore(0); // in the host's process

  @TempDir
  private Path directory;

  public interface Cards {
    void charge(int seconds);
  }

  public static class SlowCards implements Cards {
    @Override
    public void charge(int seconds) {
      try {
        APPROVALS.tryAcquire(seconds, TimeUnit.SECONDS);
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  @SharedType("till")
  public interface Till {
    Future<Void> pay(int seconds);

    Future<Void> approve();

    @Internal(false)
    Future<Void> paid();

    /** Lets this till and the other ask each other at the same moment. */
    Future<Void> meet(String other);

    Future<String> compare(String other);

    @Operation(reads = true)
    Future<String> stage();
  }

  public static class TillActor extends Actor<TillActor.State> implements Till {
    private static final Promise<Void> BOTH_RUN = Promise.promise();
    private static final AtomicInteger RUNNING = new AtomicInteger();

    public record State(String stage) {
    }

    @Override
    protected State initial() {
      return new State("new");
    }

    @Override
    public Future<Void> pay(int seconds) {
      setState(new State("paying"));
      task(Cards.class, Cards::charge, seconds).timeout(Duration.ofHours(1)).then(Till::paid);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> approve() {
      APPROVALS.release();
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> paid() {
      setState(new State("paid"));
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> meet(String other) {
      send(Till.class, other, Till::compare, key());
      send(Till.class, key(), Till::compare, other);
      return Future.succeededFuture();
    }

    @Override
    public Future<String> compare(String other) {
      if (RUNNING.incrementAndGet() == 2) {
        BOTH_RUN.complete();
      }
      return Future.fromCompletionStage(BOTH_RUN.future().toCompletionStage(), vertx.getOrCreateContext())
          .compose(both -> ask(Till.class, other, Till::stage)).map(stage -> {
            setState(new State("saw " + stage));
            return stage;
          });
    }

    @Override
    public Future<String> stage() {
      return Future.succeededFuture(state().stage());
    }
  }

  private TestHost start(String... more) throws IOException {
    return ServedShop.host(directory, Stream.concat(Stream.of(more), Stream.of("--actors", TillActor.class.getName(),
        "--python", "off", "--http", "off")).toArray(String[]::new)).asProcess().start();
  }

  private static void pay(TestHost host, int seconds) throws Exception {
    host.call("till/1", "pay", "" + seconds);
    until("the charge runs", () -> host.call("till/1", "describe").matches("(?si).*running.: ?true.*"));
  }

  @Test
  void aHostThatStopsGivesItsTasksTheirGrace() throws Exception {
    try (TestHost host = start("--tasks", SlowCards.class.getName(), "--grace", "600")) {
      pay(host, 12); // longer than a stop may take otherwise
      host.stop();
    }
    try (TestHost withoutCards = start()) {
      assertThat(withoutCards.call("till/1", "describe")).doesNotContain("cards.charge");
      until("the continuation has run", () -> withoutCards.call("till/1", "stage").contains("paid"));
    }
  }

  @Test
  void deletingAStateWarnsOfItsTaskAndTheDroppedOutcomeIsLogged() throws Exception {
    try (TestHost host = start("--tasks", SlowCards.class.getName())) {
      pay(host, 3_600);
      assertThat(String.join(" ", succeeded(host.run("state", "till/1", "--delete")).err()))
          .contains("cards.charge", "dropped");
      host.call("till/2", "approve");
      until("the charge has ended", () -> !host.call("till/1", "describe").contains("cards.charge"));
      assertThat(host.stop()).anyMatch(line -> line.contains("cards.charge of 'till/1' has succeeded"));
    }
  }

  @Test
  void actorsThatAskEachOtherRunOneAfterTheOther() throws Exception {
    try (TestHost host = start()) {
      host.call("till/1", "meet", "b");
      until("both have compared", () -> Stream.of("till/1", "till/b").allMatch(till ->
          host.call(till, "stage").contains("saw")));
      assertThat(Stream.of("till/1", "till/b").map(till -> host.call(till, "stage").replace("\"", "")))
          .containsExactlyInAnyOrder("saw new", "saw saw new");
      assertThat(String.join(" ", host.run("top", "--once").out())).doesNotContain("Deadlock");
    }
  }
}
