package io.holdfast.bridge;

import static io.holdfast.kit.Await.await;
import static io.holdfast.kit.Await.until;
import static io.holdfast.kit.TlsChannels.assertEncryptsInSlices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.BridgeAddress;
import io.holdfast.client.BridgePath;
import io.holdfast.client.SharedObjects;
import io.holdfast.client.bridge.BridgeDialer;
import io.holdfast.client.bridge.HostSocket;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonScript;
import io.holdfast.types.SharedDict;
import io.netty.channel.Channel;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@LongTest
class TlsTest extends BridgeHost {
  @TempDir static Path directory;

  private Certificates certificates;

  @Override
  BridgeOptions options() {
    if (certificates == null) {
      certificates = new Certificates(directory).own("host").own("another").own("elsewhere", "DNS:another.example");
    }
    return super.options().setAddress("localhost", 0).setTls(certificates.certificate("host"),
        certificates.key("host"));
  }

  private BridgeAddress address() {
    return BridgeAddress.of("localhost", bridge().port(), RawClient.KEY);
  }

  @Test
  void callsGoEncryptedToWhoTrustsTheCertificate() {
    BridgePath path = await(BridgePath.connect(vertx(), address().withTrust(certificates.certificate("host"))));
    SharedObjects objects = SharedObjects.over(vertx(), path);
    assertThat(await(objects.counter("encrypted").add(2))).isEqualTo(2);
    await(objects.close());
  }

  private static Channel channelOf(NetSocket socket) {
    return ((NetSocketInternal) socket).channelHandlerContext().channel();
  }

  private Channel dial(int port) {
    BridgeAddress to = BridgeAddress.of("localhost", port, RawClient.KEY).withTrust(certificates.certificate("host"));
    HostSocket socket = await(new BridgeDialer(vertx().getOrCreateContext(), to).connect(to));
    socket.open(input -> { }, () -> { });
    return channelOf(((HostSocket.OverTcp) socket).socket());
  }

  @Test
  void theClientEncryptsInSlices() {
    assertEncryptsInSlices(dial(bridge().port()));
  }

  @Test
  void theHostEncryptsInSlices() {
    Promise<Channel> opened = Promise.promise();
    NetServer server = await(vertx().createNetServer(new NetServerOptions().setSsl(true).setKeyCertOptions(
        new PemKeyCertOptions().setCertPath(certificates.certificate("host")).setKeyPath(certificates.key("host"))))
        .connectHandler(accepted -> {
          new ClientSocket(accepted).open(input -> { }, () -> { });
          opened.complete(channelOf(accepted));
        }).listen(0, "localhost"));
    dial(server.actualPort());
    assertEncryptsInSlices(await(opened.future()));
    await(server.close());
  }

  @Test
  void longValuesGoBothWays() {
    BridgePath path = await(BridgePath.connect(vertx(), address().withTrust(certificates.certificate("host"))));
    SharedObjects objects = SharedObjects.over(vertx(), path);
    SharedDict<String, String> texts = objects.dict("long", String.class, String.class);
    String text = IntStream.range(0, 200_000).mapToObj(String::valueOf).collect(Collectors.joining());
    texts.set("text", text);
    assertThat(await(texts.get("text")).equals(text)).isTrue();
    await(objects.close());
  }

  @Test
  void thePythonClientSpeaksIt() throws IOException {
    PythonScript.Interpreter python = PythonScript.assumeForClient();
    PythonScript.unittest(python, Map.of("HOLDFAST_TEST_HOST", "localhost:" + bridge().port(),
        "HOLDFAST_TEST_KEY", new String(RawClient.KEY, StandardCharsets.UTF_8),
        "HOLDFAST_TEST_CERTIFICATE", certificates.certificate("host")), 60, "tests.test_tls");
  }

  @Test
  void whoTrustsAnotherCertificateDoesNotConnect() {
    BridgeAddress trusting = address().withTrust(certificates.certificate("another"));
    assertThatThrownBy(() -> await(BridgePath.connect(vertx(), trusting)))
        .isInstanceOf(Unavailable.class).hasMessageContaining("no connection to localhost:");
  }

  @Test
  void aTlsFailureEndsTheWaitForAHost() {
    for (String trusted : new String[] {certificates.certificate("another"), "nowhere.pem"}) {
      assertThatThrownBy(() -> await(SharedObjects.connect(vertx(), address().withTrust(trusted), Duration.ofHours(1))))
          .isInstanceOf(Unavailable.class).hasMessageStartingWith("no connection to localhost:");
    }
  }

  @Test
  void aConnectionThatIsClosedDuringTheHandshakeDoesNotEndTheWait() {
    CuttingProxy late = await(new CuttingProxy(vertx(), bridge().port()).open());
    late.refuse(true);
    Future<SharedObjects> connecting = SharedObjects.connect(vertx(), BridgeAddress.of("localhost", late.port(),
        RawClient.KEY).withTrust(certificates.certificate("host")), Duration.ofHours(1));
    until("the client has tried again", () -> late.refused() >= 2 || connecting.isComplete());
    late.refuse(false);
    await(await(connecting).close());
    await(late.close());
  }

  @Test
  void aCertificateOfAnotherHostIsRefusedThoughItIsTrusted() {
    Bridge impostor = await(Bridge.start(host(), options().setTls(certificates.certificate("elsewhere"),
        certificates.key("elsewhere"))));
    assertThatThrownBy(() -> await(BridgePath.connect(vertx(), BridgeAddress.of("localhost", impostor.port(),
        RawClient.KEY).withTrust(certificates.certificate("elsewhere")))))
            .isInstanceOf(Unavailable.class).hasMessageContaining("localhost found");
    await(impostor.stop());
  }

  @Test
  void aCertificateThatIsNotThereStopsTheStart() {
    assertThatThrownBy(() -> await(Bridge.start(host(), options().setTls("nowhere.pem", "nowhere.key"))))
        .hasMessageContaining("nowhere");
  }
}
