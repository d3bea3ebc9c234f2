package io.holdfast.wire;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.bridge.Bridge;
import io.holdfast.bridge.BridgeOptions;
import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.kit.Skips;
import io.holdfast.python.PythonEntrance;
import io.holdfast.python.PythonOptions;
import io.netty.channel.Channel;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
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
      assertThat(options).containsEntry("SO_KEEPALIVE", true);
      Skips.assumeMachine(!OS.WINDOWS.isCurrentOs() || options.containsKey("TCP_KEEPIDLE"),
          "this Java cannot set the times of keep-alive probes on Windows");
      int idle = (int) options.get("TCP_KEEPIDLE");
      int interval = (int) options.getOrDefault("TCP_KEEPINTERVAL", options.get("TCP_KEEPINTVL"));
      int probes = (int) options.getOrDefault("TCP_KEEPCOUNT", options.get("TCP_KEEPCNT"));
      assertThat(idle + interval * probes).as("seconds until an idle connection is closed").isBetween(10, 30);
    } finally {
      vertx.close().toCompletionStage().toCompletableFuture().get(10, TimeUnit.SECONDS);
    }
  }

  /** Linux shows when it will ask the peer of a connection. Unless it is told otherwise, that is in two hours. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @EnabledOnOs(OS.LINUX)
  void everyEntranceHasItAsk(boolean isNative) throws Exception {
    byte[] key = {1};
    Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(isNative).setEventLoopPoolSize(1));
    try {
      Host host = await(Host.start(vertx, new HostOptions()));
      Map.of("bridge", await(Bridge.start(host, new BridgeOptions(key).setAddress("127.0.0.1", 0))).port(),
          "python", await(PythonEntrance.start(host, new PythonOptions(key).setAddress("127.0.0.1", 0))).port(),
          "http", await(HttpEntrance.start(host, new HttpOptions(key).setAddress("127.0.0.1", 0))).port())
          .forEach(VanishedPeersTest::awaitQuestion);
    } finally {
      await(vertx.close());
    }
  }

  private static void awaitQuestion(String entrance, int port) {
    try (Socket client = new Socket("127.0.0.1", port)) {
      Pattern timer = Pattern.compile(":%04X \\w+:%04X 01 \\S+ 02:(\\w+)".formatted(port, client.getLocalPort()));
      until(// in hundredths of a second
          "the entrance " + entrance + " to ask within 10 s",
          () -> Stream.of("tcp", "tcp6").map(table -> timer.matcher(connections(table))).anyMatch(row -> row.find()
          && Long.parseLong(row.group(1), 16) <= 10 * 100));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String connections(String table) {
    try {
      return Files.readString(Path.of("/proc/net", table));
    } catch (IOException withoutIpv6) {
      return "";
    }
  }
}
