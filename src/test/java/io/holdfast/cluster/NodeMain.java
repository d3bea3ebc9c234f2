package io.holdfast.cluster;

import io.holdfast.error.HoldfastException;
import io.holdfast.host.Cluster;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.host.LocalCluster;
import io.holdfast.host.session.Session;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.CallTarget;
import io.holdfast.model.Caller;
import io.holdfast.types.queue.DeployedQueue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HexFormat;

/**
 * A host without a vote in a JVM of its own. It has a queue in its memory, and two sessions that hold locks: one ends
 * with its connection, the other has a lease. Says so in one line, and runs until it is killed.
 */
public final class NodeMain {
  private NodeMain() {
  }

  /** Arguments: the invitation of the cluster, the name of the queue, and those of the two locks. */
  public static void main(String[] arguments) {
    Cluster.join(LocalCluster.options(arguments[0])).compose(vertx -> Host.start(vertx, new HostOptions()))
        .compose(host -> DeployedQueue.at(host, arguments[1])
            .compose(made -> holdLock(host, arguments[2], 0))
            .compose(session -> holdLock(host, arguments[3], 600_000).onSuccess(leased ->
                System.out.println("READY " + host.nodeId() + " " + session.id() + " " + leased.id() + " "
                    + HexFormat.of().formatHex(leased.secret())))))
        .onFailure(e -> {
          e.printStackTrace();
          System.exit(1);
        });
  }

  private static Future<Session> holdLock(Host host, String lock, long leaseMs) {
    Session session = host.sessions().open(leaseMs, Future::succeededFuture);
    Promise<Session> held = Promise.promise();
    host.router().call(new Call(CallTarget.of(lock), "acquire", Arguments.none(), new Caller(session.id(), "", 0, 0),
        Call.NO_DEADLINE) {
      @Override
      protected void answered(Value result, HoldfastException failure) {
        if (failure == null) {
          held.complete(session);
        } else {
          held.fail(failure);
        }
      }
    });
    return held.future();
  }
}
