package io.holdfast.kit;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** Gives the tests of a class one {@link Host} without listeners, into which they can look. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class HostPerClass {
  private final List<AutoCloseable> clients = new ArrayList<>();
  @Closing
  private Vertx vertx;
  private Host host;

  protected VertxOptions vertxOptions() {
    return new VertxOptions();
  }

  protected Future<Host> startHost(Vertx on) {
    return Host.start(on, new HostOptions().setJournal(new MemoryJournal()));
  }

  /** How many clients the subclass's listener still knows. The next test waits until there are none. */
  protected long openConnections() {
    return 0;
  }

  @BeforeAll
  protected final void startSharedHost() {
    vertx = Vertx.vertx(vertxOptions());
    host = await(startHost(vertx));
  }

  @AfterEach
  protected final void closeClients() {
    clients.forEach(client -> assertDoesNotThrow(client::close));
    clients.clear();
    if (openConnections() > 0) {
      until("the listener noticing that all clients have gone", () -> openConnections() == 0);
    }
  }

  public Vertx vertx() {
    return vertx;
  }

  public Host host() {
    return host;
  }

  /** Closes it after the test. */
  public <T extends AutoCloseable> T closing(T client) {
    clients.add(client);
    return client;
  }
}
