package io.holdfast.journal.write;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import org.jetbrains.annotations.ApiStatus;

/** Takes the connections at the port of the log that are not Raft's. */
@ApiStatus.Internal
public interface LinkTaker {
  /** Called on any thread. The first byte has been read. Unless this throws, it must close the channel some day. */
  void accept(SocketChannel connection) throws IOException;
}
