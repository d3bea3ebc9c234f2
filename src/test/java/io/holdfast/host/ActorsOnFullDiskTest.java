package io.holdfast.host;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Actor;
import io.holdfast.actor.Actors;
import io.holdfast.client.SharedObjects;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.DiskJournal;
import io.holdfast.journal.JournalOptions;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ActorsOnFullDiskTest {
  @SharedType("bell")
  interface Bell {
    Future<Void> start();

    Future<Void> ring();

    Future<Void> count();

    @Operation(reads = true)
    Future<BellActor.State> heard();
  }

  /** Rings again and again, and counts that a second time by a message to itself. */
  static final class BellActor extends Actor<BellActor.State> implements Bell {
    record State(int rung, int counted) {
    }

    @Override
    protected State initial() {
      return new State(0, 0);
    }

    @Override
    public Future<Void> start() {
      remindEvery("ring", Duration.ofMillis(100), Bell::ring);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> ring() {
      setState(new State(state().rung() + 1, state().counted()));
      send(Bell.class, key(), Bell::count);
      return Future.succeededFuture();
    }

    @Override
    public Future<Void> count() {
      setState(new State(state().rung(), state().counted() + 1));
      return Future.succeededFuture();
    }

    @Override
    public Future<State> heard() {
      return Future.succeededFuture(state());
    }
  }

  private final Vertx vertx = Vertx.vertx();
  private volatile long room = Long.MAX_VALUE;

  private void untilHeard(Bell bell, Predicate<BellActor.State> isSo) {
    AtomicBoolean was = new AtomicBoolean();
    until("the bell", () -> {
      bell.heard().onSuccess(state -> was.compareAndSet(false, isSo.test(state)));
      return was.get();
    });
  }

  @Test
  void changesAreRefusedAndRemindersWaitUntilThereIsRoom(@TempDir Path data) {
    try {
      await(vertx.deployVerticle(Actors.of(BellActor.class)));
      Host host = await(Host.start(vertx, new HostOptions().setJournal(DiskJournal.open(new JournalOptions(data),
          new DiskJournal.Surroundings(System::currentTimeMillis, () -> room, Runnable::run, progress -> { })))));
      Bell bell = await(SharedObjects.connect(vertx)).actor(Bell.class, "church");
      await(bell.start());
      untilHeard(bell, state -> state.counted() > 0);

      room = new JournalOptions(data).getReserveBytes() * 3 / 4; // what was accepted can still be written
      until("a reminder that waits", () -> host.actors().get(0).delay()
          .filter(delay -> delay.text().contains("disk")).isPresent());
      assertThatThrownBy(() -> await(bell.ring())).isInstanceOf(Unavailable.class).hasMessageContaining("disk");
      int rung = await(bell.heard()).rung();

      room = Long.MAX_VALUE;
      untilHeard(bell, state -> state.rung() > rung && state.counted() == state.rung());
      assertThat(host.actors().get(0).failed()).isZero();
    } finally {
      await(vertx.close());
    }
  }
}
