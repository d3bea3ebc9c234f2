package io.holdfast.cli;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.SharedObjects;
import io.holdfast.types.SharedLock;
import io.holdfast.value.DictValue;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;

/** A program that holds a lock without a lease until it reads something. Arguments: address, key, lock. */
final class LockHolder {
  private LockHolder() {
  }

  public static void main(String[] arguments) throws Exception {
    Vertx vertx = Vertx.vertx();
    SharedObjects objects = SharedObjects.connect(vertx, BridgeAddress.of(arguments[0], arguments[1]))
        .toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    SharedLock lock = objects.object(SharedLock.class, arguments[2], DictValue.of());
    lock.acquire().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    System.out.println("HELD by " + ProcessHandle.current().pid());
    System.in.read();
    lock.release().eventually(objects::close).eventually(vertx::close);
  }
}
