package io.holdfast.host.link;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.function.BiConsumer;
import org.jetbrains.annotations.ApiStatus;

/**
 * Carries messages between nodes. Those to one node arrive in order, but any of them may be lost without a word. All
 * methods are called, and all answers given, on the thread of the {@link Scheduler}.
 */
@ApiStatus.Internal
public interface Transport {
  /** Passes on each message with the id of its sender. Call it again if others may have lost the way to this node. */
  Future<Void> listen(BiConsumer<String, Buffer> receiver);

  /**
   * Sends a message.
   *
   * @return fails only if the other node cannot have read it; with {@link Refused} if its process is gone
   */
  Future<Void> send(String node, Buffer message);

  /** Whether the node has missed several heartbeats; false if this transport has none. Callable from any thread. */
  default boolean isSilent(String node) {
    return false;
  }

  /** Whether so much waits for the node that {@link #send} fails. Callable from any thread. */
  default boolean isFull(String node) {
    return false;
  }

  /**
   * Whether the node is a guest: it has not shown the cluster's secret, and only shares the application's event bus
   * with this one. Callable from any thread.
   */
  default boolean isGuest(String node) {
    return false;
  }

  /** Stops to listen. */
  Future<Void> close();

  /** The machine of a node has answered that nobody listens there. */
  final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    public Refused(String why) {
      super(why, null, false, false);
    }
  }
}
