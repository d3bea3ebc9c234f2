package io.holdfast.durability;

import java.net.InetSocketAddress;
import java.util.List;

/** What is taken from its clients and given back to them. */
interface Victim extends AutoCloseable {
  /** Is there when this returns. */
  void start() throws Exception;

  /** Begins to start, and is taken away after so much time, ready or not. @return false when it ended by itself */
  boolean startAndKill(long ms) throws Exception;

  /** Is gone when this returns. */
  void kill() throws Exception;

  /** Whether the run must go on after its time, because a kind of fault has not happened yet. */
  default boolean owesFaults() {
    return false;
  }

  /** Waits until it is there. @return where its bridge listens, or one of its bridges */
  InetSocketAddress awaitUp();

  /** The others of which a client may use one as well. */
  default List<InetSocketAddress> others(InetSocketAddress one) {
    return List.of();
  }

  /** Whether a connection to it may get no answer and not break, either. */
  default boolean fallsSilent() {
    return false;
  }

  /** How long its clients wait between their calls. */
  default long pauseMs() {
    return 0;
  }

  /** Ends the clients that it has started itself. @return what they have found to be wrong */
  default List<String> findings() throws Exception {
    return List.of();
  }

  @Override
  void close();
}
