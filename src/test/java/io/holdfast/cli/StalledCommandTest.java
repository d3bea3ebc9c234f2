package io.holdfast.cli;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LogLines;
import io.holdfast.kit.LongTest;
import io.holdfast.server.settings.AuthKey;
import io.holdfast.server.settings.Terminal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@LongTest
class StalledCommandTest {
  @Closing
  private final LogLines log = LogLines.ofAll();
  private final CompletableFuture<Void> goesOn = new CompletableFuture<>();

  private void stall(String name) {
    Thread.currentThread().setName(name);
    goesOn.join();
  }

  private long warningsAbout(String thread) {
    return log.events().stream().filter(line -> line.getFormattedMessage().contains(thread)).count();
  }

  /** An ordinary event loop that stalls later shows when the warnings would have come. */
  @Test
  @Timeout(120)
  void aCommandThatGetsNoTimeSaysNothingOfBlockedThreads() {
    CompletableFuture<Void> prints = new CompletableFuture<>();
    PrintStream pager = new PrintStream(new OutputStream() {
      @Override
      public void write(int character) {
        prints.complete(null);
        stall("loop-of-command");
      }
    });
    Vertx vertx = Vertx.vertx();
    try {
      Bridge bridge = Bridge.start(Host.start(vertx, new HostOptions()).await(),
          new BridgeOptions(new byte[] {'k'}).setAddress("127.0.0.1", 0)).await();
      Future<Integer> command = HoldfastCommand.run(new Terminal(InputStream.nullInputStream(), pager, pager,
          Map.of(AuthKey.VARIABLE, "k"), Path.of(""), false), "top", "--once", "--at", "127.0.0.1:" + bridge.port());
      prints.join();
      vertx.runOnContext(now -> stall("ordinary-loop"));
      until("two warnings of Vert.x", () -> warningsAbout("ordinary-loop") >= 2);
      goesOn.complete(null);
      assertThat(command.await()).isZero();
      assertThat(warningsAbout("loop-of-command")).isZero();
    } finally {
      goesOn.complete(null);
      vertx.close().await();
    }
  }
}
