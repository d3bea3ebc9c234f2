package io.holdfast.types;

import static io.holdfast.kit.Await.await;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.kit.HostPerClass;
import io.holdfast.kit.PythonScript;
import io.vertx.core.Future;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeAll;

/** The two sides of a comparison: the newest CPython, and a host with a bridge. */
public abstract class AgainstPython extends HostPerClass {
  private static final byte[] KEY = {1, 2, 3};

  protected PythonScript.Interpreter python;
  protected SharedObjects objects;
  private BridgeAddress address;

  @BeforeAll
  protected final void startBothSides() {
    python = PythonScript.assumeNewest();
    Bridge bridge = await(Bridge.start(host(), new BridgeOptions(KEY).setAddress("127.0.0.1", 0)));
    address = BridgeAddress.of("127.0.0.1", bridge.port(), KEY);
    objects = newSession();
  }

  protected SharedObjects newSession() {
    return SharedObjects.over(vertx(), await(BridgePath.connect(vertx(), address)));
  }

  protected static <T> T get(Future<T> future) throws ExecutionException {
    try {
      return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    } catch (TimeoutException | InterruptedException e) {
      throw new AssertionError("no answer within a minute", e);
    }
  }
}
