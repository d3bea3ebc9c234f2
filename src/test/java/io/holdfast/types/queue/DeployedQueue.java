package io.holdfast.types.queue;

import io.holdfast.host.Host;
import io.holdfast.host.HostOperations;
import io.holdfast.types.SharedQueue;
import io.vertx.core.Future;

/** A queue that a program deploys itself, so that it lives in the memory of that program. */
public final class DeployedQueue {
  private DeployedQueue() {
  }

  public static Future<HostOperations.Created> at(Host host, String name) {
    return host.deploy(name, QueueObject.class, () -> new QueueObject(0, SharedQueue.Kind.FIFO, 0, 1));
  }
}
