package io.holdfast.client;

import io.holdfast.client.bridge.ClientPlatform;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.Host;
import io.holdfast.host.routing.LocalMessages;
import io.holdfast.model.Call;
import io.vertx.core.AsyncResult;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Gives objects their addresses on the event bus of a node that calls voters. It passes such messages on through a
 * connection of its own, which the first of them opens. Thread-safe.
 */
final class BusRelay implements Shareable {
  private static final String SHARED_MAP = "io.holdfast.relay";
  private static final int MOST_WAITING = 100_000;

  private final Vertx vertx;
  private final Queue<Call> waiting = new ArrayDeque<>(); // for the connection; guarded by this, as is the next
  private CallPath path; // null until it is open

  private BusRelay(Vertx vertx) {
    this.vertx = vertx;
    LocalMessages messages = new LocalMessages(ClientPlatform.REAL::nowMs, name -> false, this::call);
    vertx.eventBus().addOutboundInterceptor(delivery -> {
      if (Host.of(vertx).isPresent()) { // which takes them itself
        delivery.next();
      } else {
        messages.take(delivery);
      }
    });
  }

  /** Has no effect the second time. */
  static void open(Vertx vertx) {
    vertx.sharedData().<String, BusRelay>getLocalMap(SHARED_MAP)
        .computeIfAbsent(SHARED_MAP, first -> new BusRelay(vertx));
  }

  private synchronized void call(Call call) {
    if (path != null && waiting.isEmpty() && !path.isClosed()) {
      path.call(call);
    } else if (waiting.size() >= MOST_WAITING) {
      call.fail(new Unavailable(call + " did not run: " + MOST_WAITING + " messages of this node wait for a host "
          + "already; start a quorum of the voters"));
    } else if (waiting.add(call) && waiting.size() == 1) {
      ClusterCaller.find(vertx).onComplete(this::opened);
    }
  }

  private synchronized void opened(AsyncResult<CallPath> found) {
    path = found.result();
    for (; !waiting.isEmpty(); waiting.remove()) {
      if (path == null) {
        waiting.element().fail(HoldfastException.ofCallNotMade(found.cause()));
      } else {
        path.call(waiting.element());
      }
    }
  }
}
