package io.holdfast.host.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class BusWatchTest {
  @Test
  void onlyTroubleThatLastsIsAProblem() {
    AtomicLong nowMs = new AtomicLong();
    BusWatch watch = new BusWatch(nowMs::get);
    nowMs.set(BusWatch.PATIENCE_MS - 1);
    watch.look(Optional.of("it has not joined yet"));
    assertThat(watch.problem()).isEmpty();

    nowMs.incrementAndGet();
    watch.look(Optional.of("it has not joined yet"));
    assertThat(watch.problem().orElseThrow()).contains("it has not joined yet", "event-bus messages", "Check");

    watch.look(Optional.empty());
    watch.look(Optional.of("it has stopped"));
    assertThat(watch.problem()).isEmpty();
  }
}
