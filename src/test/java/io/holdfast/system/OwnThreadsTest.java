package io.holdfast.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OwnThreadsTest {
  /** A {@code main} that only begins to connect, or to start a host, must not end before that work does. */
  @Test
  void workKeepsTheProcessAliveAsThatOfVertxDoes() {
    Vertx vertx = Vertx.vertx();
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try {
      Set<Thread> meanwhile = OwnThreads.HOST.run(vertx, () -> Thread.getAllStackTraces().keySet()).await();
      assertThat(meanwhile).anyMatch(thread -> !thread.isDaemon() && !before.contains(thread));
    } finally {
      vertx.close().await();
    }
  }
}
