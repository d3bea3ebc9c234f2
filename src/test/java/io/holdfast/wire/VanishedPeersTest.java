package io.holdfast.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VanishedPeersTest {
  /** Both with Java's own transport and with the native one, if this platform has it. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSystemAsksIdlePeersSoonEnough(boolean isNative) throws Exception {
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(isNative));
    Promise<Map<String, Object>> accepted = Promise.promise();
    NetServer server = vertx.createNetServer(VanishedPeers.notice(new NetServerOptions().setHost("127.0.0.1")))
        .connectHandler(socket -> {
          Channel channel = ((NetSocketInternal) socket).channelHandlerContext().channel();
          VanishedPeers.notice(channel);
          Map<String, Object> options = new TreeMap<>();
          channel.config().getOptions().forEach((option, value) ->
              options.put(option.name().replaceFirst(".*#", ""), value));
          accepted.complete(options);
        });
    try {
      server.listen(0).compose(listening -> vertx.createNetClient().connect(server.actualPort(), "127.0.0.1"));
      Map<String, Object> options = accepted.future().toCompletionStage().toCompletableFuture()
          .get(10, TimeUnit.SECONDS);
      int idle = (int) options.get("TCP_KEEPIDLE");
      int interval = (int) options.getOrDefault("TCP_KEEPINTERVAL", options.get("TCP_KEEPINTVL"));
      int probes = (int) options.getOrDefault("TCP_KEEPCOUNT", options.get("TCP_KEEPCNT"));
      assertThat(options).containsEntry("SO_KEEPALIVE", true);
      assertThat(idle + interval * probes).as("seconds until an idle connection is closed").isBetween(10, 30);
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }
  }
}
