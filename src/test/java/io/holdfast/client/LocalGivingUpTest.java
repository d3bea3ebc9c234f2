package io.holdfast.client;

import io.vertx.core.Vertx;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Giving up in the host's own JVM, where calls have no request ids. */
class LocalGivingUpTest extends GivingUpContract {
  @BeforeAll
  void start() {
    vertx = Vertx.vertx();
    objects = SharedObjects.connect(vertx).await();
  }

  @AfterAll
  void stop() {
    vertx.close().await();
  }
}
