package io.holdfast.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.kit.PythonScript.Interpreter;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.value.DictValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Against {@code multiprocessing.connection} of every Python on this machine, with all its digests. */
@LongTest
@Tag("lane:clients") @Tag("python")
class PythonConnectionIT {
  private static final Path SCRIPT = Path.of("src", "test", "python", "connection_peer.py");
  private static final String KEY = "golden key";

  private final ConnectionOptions options = new ConnectionOptions(KEY.getBytes(StandardCharsets.UTF_8));

  private Future<Void> serve(Vertx vertx, Listener listener) {
    return listener.accept().compose(connection -> {
      sendBack(vertx, connection);
      return serve(vertx, listener);
    });
  }

  /** Sends every message back, and connects where a message says. */
  private Future<Void> sendBack(Vertx vertx, Connection connection) {
    return connection.receive().compose(message -> {
      if (message.equals(Value.of("bytes"))) {
        return sendBytesBack(connection);
      } else if (message instanceof DictValue dict
          && dict.entries().get(Value.of("connect to")) instanceof IntValue port) {
        return Connection.connect(vertx, "127.0.0.1", (int) port.value(), options)
            .compose(other -> sendBack(vertx, other));
      }
      return connection.send(message).compose(sent -> sendBack(vertx, connection));
    });
  }

  private Future<Void> sendBytesBack(Connection connection) {
    return connection.receiveBytes().compose(connection::sendBytes).compose(sent -> sendBytesBack(connection));
  }

  @Test
  void messagesGoBothWaysWithTheNewestAndTheOldestPython() throws Exception {
    List<Interpreter> all = List.copyOf(PythonScript.installed());
    messagesGoBothWays(all.size() < 2 ? all : List.of(all.get(0), all.get(all.size() - 1)));
  }

  @ReleaseTest
  @Test
  void messagesGoBothWaysWithEveryPython() throws Exception {
    messagesGoBothWays(PythonScript.installed());
  }

  private void messagesGoBothWays(Collection<Interpreter> pythons) throws Exception {
    assumeTrue(!pythons.isEmpty(), "no Python is installed");
    Vertx vertx = Vertx.vertx();
    try {
      Listener listener = Listener.listen(vertx, "127.0.0.1", 0, options).toCompletionStage().toCompletableFuture()
          .get(60, TimeUnit.SECONDS);
      serve(vertx, listener);
      for (Interpreter python : pythons) {
        List<String> lines = PythonScript.run(python, SCRIPT, listener.port(), KEY);
        assertThat(lines).as("%s", python).hasSize(python.isAtLeast(12) ? 6 : 2).endsWith("refused");
      }
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
  }
}
