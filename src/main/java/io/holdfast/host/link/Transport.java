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
  /** So many bytes may wait for one node. Then {@link #send} fails until it has taken half of them. */
  long MOST_BACKLOG_BYTES = Math.max(4L * Outbox.LONGEST_FRAME, Runtime.getRuntime().maxMemory() / 8);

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

  /** The bytes that wait for the node; 0 if this transport cannot tell. Callable from any thread. */
  default long backlog(String node) {
    return 0;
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
