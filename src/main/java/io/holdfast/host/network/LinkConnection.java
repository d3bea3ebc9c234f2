package io.holdfast.host.network;

import io.holdfast.host.network.LinkSocket.Kind;
import io.vertx.core.buffer.Buffer;

/** What a {@link Link} writes to. Its frames arrive in order and without gaps, until it ends. */
interface LinkConnection {
  /** Whether this node has opened it. */
  boolean isDialer();

  /** For how many ticks nothing has arrived. */
  int silentTicks();

  boolean isWritable();

  void write(Kind kind, long number, Buffer body);

  void close();
}
