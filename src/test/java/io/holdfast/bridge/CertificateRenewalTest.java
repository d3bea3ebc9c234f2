package io.holdfast.bridge;

import static io.holdfast.kit.Await.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.Host;
import io.holdfast.host.HostOptions;
import io.holdfast.http.HttpEntrance;
import io.holdfast.http.HttpOptions;
import io.holdfast.kit.Closing;
import io.holdfast.kit.LongTest;
import io.holdfast.overview.Finding;
import io.holdfast.overview.Overview;
import io.holdfast.system.PemFiles;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces the TLS files of listeners and clients while they run. */
@LongTest
@Timeout(90)
class CertificateRenewalTest {
  @TempDir static Path issued;
  private static Certificates certificates;

  @Closing
  private final Vertx vertx = Vertx.vertx();
  private final MeterRegistry meters = new SimpleMeterRegistry();
  @TempDir Path directory;
  private Host host;

  enum Listener {
    BRIDGE, HTTP
  }

  @BeforeAll
  static void certify() {
    certificates = new Certificates(issued).ofAge("old", 345).ofAge("new", 0).ofAge("early", -1);
  }

  @BeforeEach
  void start() {
    host = Host.start(vertx, new HostOptions()).await();
    host.metrics().bindTo(meters);
  }

  private String file(String name) {
    return directory.resolve(name).toString();
  }

  /** Each certificate is its own issuer, and both ends of a connection use the same. */
  private void install(String name) throws IOException {
    Files.write(directory.resolve("ca.pem"), Files.readAllBytes(Path.of(certificates.certificate(name))));
    Files.write(directory.resolve("own.pem"), Files.readAllBytes(Path.of(certificates.certificate(name))));
    Files.write(directory.resolve("own.key"), Files.readAllBytes(Path.of(certificates.key(name))));
  }

  private int open(Listener listener) {
    return switch (listener) {
      case BRIDGE -> bridge(0, file("own.pem"), file("own.key"), file("ca.pem")).port();
      case HTTP -> HttpEntrance.start(host, new HttpOptions(RawClient.KEY).setAddress("127.0.0.1", 0)
          .setTls(file("own.pem"), file("own.key")).setClientCa(file("ca.pem"))).await().port();
    };
  }

  private Bridge bridge(int port, String certificate, String key, String trust) {
    return Bridge.start(host, new BridgeOptions(RawClient.KEY).setAddress("127.0.0.1", port).setTls(certificate, key)
        .setClientCa(trust)).await();
  }

  private Bridge bridge(int port, String name) {
    return bridge(port, certificates.certificate(name), certificates.key(name), certificates.certificate(name));
  }

  /** Whether the listener shows this certificate, and also accepts it. TLS 1.2 tells both in the handshake. */
  private boolean serves(int port, String name) {
    NetClient client = vertx.createNetClient(new NetClientOptions().setSsl(true)
        .setEnabledSecureTransportProtocols(Set.of("TLSv1.2")).setHostnameVerificationAlgorithm("HTTPS")
        .setTrustOptions(new PemTrustOptions().addCertPath(certificates.certificate(name)))
        .setKeyCertOptions(new PemKeyCertOptions().setCertPath(certificates.certificate(name))
            .setKeyPath(certificates.key(name))));
    return client.connect(port, "127.0.0.1").map(socket -> socket.sslSession().getLocalCertificates() != null)
        .otherwise(false).eventually(client::close).await();
  }

  private List<String> findings() {
    return host.overview().await().stuck().stream().filter(stuck -> Finding.of(stuck) == Finding.CERTIFICATE)
        .map(Overview.Stuck::text).toList();
  }

  private double gauge(String name) {
    return meters.get("holdfast.tls." + name).gauge().value();
  }

  /** One poll may be under way, the next sees the change, and the third finds it settled. */
  private void poll() {
    for (int i = 0; i < 3; i++) {
      host.certificates().poll().await();
    }
  }

  @Test
  void aHostWarnsUntilItsFilesAreRenewed() throws IOException {
    assertThat(gauge("expiry.seconds")).isNaN();
    install("old");
    List<Integer> ports = Stream.of(Listener.values()).map(this::open).toList();
    assertThat(findings()).hasSize(2).allMatch(text -> text.matches(".*CN=old in .*pem expires in (19|20) days.*"));
    assertThat(gauge("expiry.seconds") / 86_400).isBetween(19.0, 21.0);
    assertThat(gauge("expiring.certificates")).isEqualTo(2);

    install("new");
    until("the renewal", () -> gauge("expiring.certificates") == 0);
    assertThat(findings()).isEmpty();
    assertThat(ports).allMatch(port -> serves(port, "new"));
  }

  @ParameterizedTest
  @EnumSource
  void aListenerOutlastsUnusableFiles(Listener listener) throws IOException {
    install("old");
    int port = open(listener);
    for (String name : List.of("own.pem", "own.key", "ca.pem")) {
      Path file = directory.resolve(name);
      for (int length : List.of(0, 100)) {
        Files.write(file, Arrays.copyOf(Files.readAllBytes(file), length));
        assertRefused(port, name);
      }
      Files.delete(file);
      assertRefused(port, name);
    }
    Files.write(directory.resolve("ca.pem"), new byte[PemFiles.MAX_BYTES + 1]);
    assertRefused(port, "is larger than");
    Files.copy(Path.of(certificates.key("new")), directory.resolve("own.key"), StandardCopyOption.REPLACE_EXISTING);
    assertRefused(port, "is not the key of");
    install("early");
    assertRefused(port, "is valid only from");
  }

  private void assertRefused(int port, String reason) throws IOException {
    poll();
    assertThat(findings()).filteredOn(text -> text.contains("cannot be used")).singleElement().asString()
        .contains(reason);
    assertThat(gauge("failed.renewals")).isEqualTo(1);
    assertThat(serves(port, "old")).isTrue();
    install("old");
    poll();
    assertThat(gauge("failed.renewals")).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"java", "python", "asyncio", "worker", "node"})
  void aClientReadsItsFilesWhenItReconnects(String kind) throws Exception {
    install("old");
    Bridge bridge = bridge(0, "old");
    int port = bridge.port();
    try (CountingClient client = CountingClient.start(kind, vertx, "127.0.0.1:" + port, directory)) {
      assertThat(client.count()).isEqualTo("1");

      Files.writeString(directory.resolve("ca.pem"), "-----BEGIN CERTIFICATE-----\nMII");
      bridge.stop().await();
      bridge = bridge(port, "old");
      assertThat(client.count()).as("with a half-written file").isEqualTo("2");

      install("new");
      bridge.stop().await();
      bridge(port, "new");
      assertThat(client.count()).as("with renewed files").isEqualTo("3");
    }
  }
}
