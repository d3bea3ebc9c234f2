package io.holdfast.wire;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.vertx.core.net.TCPSSLOptions;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Lets the system close connections to machines that have vanished: that have lost their power or their network, and so
 * never said goodbye. This takes at most about 30 s. A program that only does nothing keeps its connection, because its
 * system answers.
 */
@ApiStatus.Internal
public final class VanishedPeers {
  private static final int IDLE_S = 10;
  private static final int INTERVAL_S = 5;
  private static final int PROBES = 3;
  /** Without an answer to data that was sent, there are no probes. */
  private static final int UNANSWERED_MS = 30_000;
  /** The names that Java has for them, where it has them: a runtime without the module jdk.net does not. */
  private static final Map<String, Integer> OF_JAVA = Map.of("TCP_KEEPIDLE", IDLE_S, "TCP_KEEPINTERVAL", INTERVAL_S,
      "TCP_KEEPCOUNT", PROBES);

  private VanishedPeers() {
  }

  /** For the native transport. */
  public static <T extends TCPSSLOptions> T notice(T options) {
    return notice(options, UNANSWERED_MS);
  }

  /**
   * The same where a program may read nothing for that long. Linux applies the time for unanswered data also to a peer
   * that answers but has no room, so it must not be the shorter one.
   */
  public static <T extends TCPSSLOptions> T notice(T options, long stallMs) {
    options.setTcpKeepAlive(true)
        .setTcpUserTimeout((int) Math.min(Integer.MAX_VALUE, Math.max(UNANSWERED_MS, stallMs)));
    try {
      options.setTcpKeepAliveIdleSeconds(IDLE_S).setTcpKeepAliveIntervalSeconds(INTERVAL_S)
          .setTcpKeepAliveCount(PROBES);
    } catch (NoSuchMethodError olderVertx) {
      // Vert.x 5.0 has no such options: with its native transport the times of the system apply
    }
    return options;
  }

  /** For a connection over Java's own transport, which ignores the options. Has no effect on others. */
  @SuppressWarnings("unchecked") // the options are named
  public static void notice(Channel channel) {
    if (channel instanceof NioSocketChannel) {
      for (ChannelOption<?> option : channel.config().getOptions().keySet()) {
        Integer value = OF_JAVA.get(option.name());
        if (value != null) {
          channel.config().setOption((ChannelOption<Integer>) option, value);
        }
      }
    }
  }
}
