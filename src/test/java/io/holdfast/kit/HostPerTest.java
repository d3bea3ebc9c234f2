package io.holdfast.kit;

import static io.holdfast.kit.Await.await;

import io.holdfast.client.SharedObjects;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.journal.MemoryJournal;
import io.vertx.core.Vertx;
import org.junit.jupiter.api.BeforeEach;

/** Gives each test a {@link Host} of its own, without listeners, and a client in the same JVM. */
public abstract class HostPerTest {
  @Closing
  protected Vertx vertx;
  protected Host host;
  protected SharedObjects objects;

  protected HostOptions hostOptions() {
    return new HostOptions().setJournal(new MemoryJournal());
  }

  @BeforeEach
  protected final void startHost() {
    vertx = Vertx.vertx();
    host = await(Host.start(vertx, hostOptions()));
    objects = await(SharedObjects.connect(vertx));
  }
}
