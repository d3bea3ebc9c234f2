package io.holdfast.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Denied;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.Closing;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.io.EOFException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ConnectionTest {
  private static final ConnectionOptions OPTIONS = new ConnectionOptions(new byte[] {1, 2, 3});

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private Listener listener;

  record Job(String name, int size) {
  }

  @BeforeEach
  void listen() throws Throwable {
    listener = get(Listener.listen(vertx, "127.0.0.1", 0, OPTIONS));
  }

  private static <T> T get(Future<T> future) throws Throwable {
    try {
      return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw e.getCause();
    }
  }

  private Future<Connection> connect(ConnectionOptions options) {
    return Connection.connect(vertx, "127.0.0.1", listener.port(), options);
  }

  @Test
  void objectsArriveInOrderAndAsTheClassThatIsAskedFor() throws Throwable {
    Connection client = get(connect(OPTIONS));
    Connection server = get(listener.accept());
    client.send(new Job("a", 1));
    client.send(Map.of("name", "b", "size", 2));
    client.send(List.of(1, 2));
    client.send("text");
    assertThat(get(server.receive(Job.class))).isEqualTo(new Job("a", 1));
    assertThat(get(server.receive(Job.class))).isEqualTo(new Job("b", 2));
    assertThat(get(server.receive())).isEqualTo(Value.list(Value.of(1), Value.of(2)));
    assertThatThrownBy(() -> get(server.receive(Job.class))).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("text");
    server.sendBytes(new byte[] {1});
    assertThatThrownBy(() -> get(client.receive())).isInstanceOf(BadArguments.class).hasMessageContaining("pickle");
  }

  /** The sender has to wait, and what it sent before it closed can still be received. */
  @Test
  void aSlowReceiverLosesNothing() throws Throwable {
    Connection client = get(connect(OPTIONS));
    Connection server = get(listener.accept());
    int messages = 200;
    Future<Void> sent = Future.succeededFuture();
    for (int i = 0; i < messages; i++) {
      byte[] message = new byte[200_000];
      message[0] = (byte) i;
      sent = sent.compose(before -> client.sendBytes(message));
    }
    Future<Void> all = sent.compose(done -> client.close());
    assertThat(all.isComplete()).as("40 MB do not fit into the sockets").isFalse();
    for (int i = 0; i < messages; i++) {
      assertThat(get(server.receiveBytes())[0]).isEqualTo((byte) i);
    }
    assertThatThrownBy(() -> get(server.receiveBytes())).isInstanceOf(EOFException.class);
    get(all);
    get(server.closed());
  }

  @Test
  void closingSendsTheRestFirst() throws Throwable {
    Connection client = get(connect(OPTIONS));
    Connection server = get(listener.accept());
    client.sendBytes(new byte[20_000_000]);
    client.send("end");
    client.close();
    assertThat(get(server.receiveBytes())).hasSize(20_000_000);
    assertThat(get(server.receive(String.class))).isEqualTo("end");
  }

  @Test
  void sendingFasterThanTheSocketTakesIsRefused() throws Throwable {
    Connection client = get(connect(new ConnectionOptions(OPTIONS).setMessageBytes(10_000_000)));
    get(listener.accept());
    List<Future<Void>> sent = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      sent.add(client.sendBytes(new byte[6_000_000]));
    }
    assertThatThrownBy(() -> get(Future.all(sent))).isInstanceOf(Full.class)
        .hasMessageContaining("wait for the future");
    assertThatThrownBy(() -> get(client.sendBytes(new byte[10_000_001]))).isInstanceOf(TooLarge.class);
  }

  @Test
  void aMessageThatIsTooLongIsSkipped() throws Throwable {
    Connection client = get(connect(new ConnectionOptions(OPTIONS).setMessageBytes(1000)));
    Connection server = get(listener.accept());
    server.sendBytes(new byte[1001]);
    server.sendBytes(new byte[1000]);
    assertThatThrownBy(() -> get(client.receiveBytes())).isInstanceOf(TooLarge.class).hasMessageContaining("1001")
        .hasMessageContaining("at most 1000");
    assertThat(get(client.receiveBytes())).hasSize(1000);
  }

  @Test
  void waitingEndsInTimeAndTheNextCallGetsTheMessage() throws Throwable {
    Connection client = get(connect(OPTIONS));
    Connection server = get(listener.accept());
    assertThatThrownBy(() -> get(server.receive(String.class, Duration.ofMillis(5)))).isInstanceOf(Timeout.class);
    Future<String> waiting = server.receive(String.class);
    client.send("late");
    assertThat(get(waiting)).isEqualTo("late");
    Future<Value> unanswered = server.receive();
    get(server.close());
    assertThatThrownBy(() -> get(unanswered)).isInstanceOf(EOFException.class).hasMessageContaining("this side");
    assertThatThrownBy(() -> get(client.receive())).isInstanceOf(EOFException.class);
  }

  @Test
  void strangersGetNoConnection() throws Throwable {
    assertThatThrownBy(() -> get(connect(new ConnectionOptions(new byte[] {9})))).isInstanceOf(Denied.class)
        .hasMessageContaining("refused the authkey");
    assertThatThrownBy(() -> get(connect(ConnectionOptions.withoutKey()).compose(Connection::receive)))
        .as("it gets a challenge, which is no value").isInstanceOf(BadArguments.class);
    NetSocket stranger = get(vertx.createNetClient().connect(listener.port(), "127.0.0.1"));
    Future<Void> gone = Future.future(promise -> stranger.closeHandler(promise::complete));
    stranger.write(Buffer.buffer().appendInt(257));
    get(gone);
    Listener impatient = get(Listener.listen(vertx, "127.0.0.1", 0, new ConnectionOptions(OPTIONS).setHandshakeMs(20)
        .setConnections(1)));
    try (Socket silent = new Socket("127.0.0.1", impatient.port())) {
      silent.setSoTimeout(60_000);
      silent.getInputStream().readAllBytes(); // until it is closed
    }
    Future<Connection> accepted = listener.accept();
    get(listener.close());
    assertThatThrownBy(() -> get(accepted)).isInstanceOf(Unavailable.class);
  }
}
