package io.holdfast.host;

import static io.holdfast.host.LocalCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.StartsCluster;
import io.holdfast.value.DictValue;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A voter without room on its disk does not claim to be a copy. */
@LongTest
@StartsCluster
class FullVoterTest {
  @Test
  void itIsNotReadyUntilItHasRoomAgain() {
    try (LocalCluster cluster = new LocalCluster()) {
      AtomicLong room = new AtomicLong(Long.MAX_VALUE);
      cluster.host(new HostOptions());
      cluster.voter(new HostOptions());
      Host small = cluster.voter(new HostOptions(), room::get);
      until(small, "it is ready", () -> small.notReady().isEmpty());
      room.set(0);
      until(small, "it is not ready", () -> small.notReady().filter(why -> why.contains("is full")).isPresent());
      assertThat(small.notReady()).get().asString().startsWith("this host keeps no copy of the objects now");
      room.set(Long.MAX_VALUE);
      until(small, "it is ready again", () -> small.notReady().isEmpty());
    }
  }

  @Test
  void sessionsThatAreOpenedWhileAnOwnerHandsOverAreKeptByTheNext() {
    try (LocalCluster cluster = new LocalCluster()) {
      AtomicLong room = new AtomicLong(Long.MAX_VALUE);
      Host owner = cluster.voter(new HostOptions().setExpectedVoters(1), room::get);
      cluster.voter(new HostOptions());
      cluster.voter(new HostOptions());
      Host other = cluster.host(new HostOptions());
      await(other.create("counter", "stored", DictValue.of()), "an object");
      List<Future<Void>> kept = new CopyOnWriteArrayList<>();
      long clients = other.vertx().setPeriodic(5, next -> List.of(owner, other).forEach(host ->
          kept.add(host.sessions().open(60_000, Future::succeededFuture).kept())));
      room.set(0);
      until(other, "it has handed over", () -> owner.notReady().filter(why -> why.contains("keeps no copy"))
          .isPresent() && !owner.has("stored"));
      other.vertx().cancelTimer(clients);
      await(Future.join(List.copyOf(kept)).otherwiseEmpty(), "all sessions");
      assertThat(kept).isNotEmpty().noneMatch(Future::failed);
    }
  }

  private static void until(Host host, String what, BooleanSupplier condition) {
    await(LocalCluster.until(host.vertx(), what, Duration.ofSeconds(60), condition), what);
  }
}
