package io.holdfast.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class ClusterIdentityTest {
  private static final int DEADLINE_MS = 60_000;
  private final ClusterIdentity one = identity("the secret of one cluster");
  private final ClusterIdentity other = identity("the secret of another cluster");

  private static ClusterIdentity identity(String secret) {
    return new ClusterIdentity(secret.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void theSameSecretGivesTheSameCertificateAndFingerprints() {
    ClusterIdentity same = identity("the secret of one cluster");
    assertThat(same.certificatePem()).isEqualTo(one.certificatePem()).isNotEqualTo(other.certificatePem());
    assertThat(same.fingerprint("a text")).isEqualTo(one.fingerprint("a text"))
        .isNotEqualTo(one.fingerprint("another text")).isNotEqualTo(other.fingerprint("a text"));
  }

  @Test
  void aShortSecretIsRefused() {
    assertThatThrownBy(() -> identity("fifteen letters")).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("at least 16 bytes, not 15");
  }

  /** The answer of a server to a client, over TLS on loopback. */
  private static int answer(SSLContext server, SSLContext client) throws Exception {
    try (SSLServerSocket listening = (SSLServerSocket) server.getServerSocketFactory().createServerSocket(0, 1,
        InetAddress.getLoopbackAddress())) {
      listening.setNeedClientAuth(true);
      listening.setSoTimeout(DEADLINE_MS);
      CompletableFuture<Void> served = CompletableFuture.runAsync(() -> {
        try (SSLSocket accepted = (SSLSocket) listening.accept()) {
          accepted.setSoTimeout(DEADLINE_MS);
          accepted.getOutputStream().write(accepted.getInputStream().read() + 1);
        } catch (IOException e) {
          throw new CompletionException(e);
        }
      });
      try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket(listening.getInetAddress(),
          listening.getLocalPort())) {
        socket.setSoTimeout(DEADLINE_MS);
        socket.getOutputStream().write(41);
        return socket.getInputStream().read();
      } finally {
        served.handle((done, refused) -> null).get(DEADLINE_MS, TimeUnit.MILLISECONDS);
      }
    }
  }

  private static SSLContext tls(KeyManager key, TrustManager trust) throws Exception {
    SSLContext context = SSLContext.getInstance("TLSv1.3");
    context.init(new KeyManager[] {key}, new TrustManager[] {trust}, null);
    return context;
  }

  private static SSLContext tls(ClusterIdentity identity) throws Exception {
    return tls(identity.keyManager(), identity.trustManager());
  }

  @Test
  void hostsWithTheSameSecretTalk() throws Exception {
    assertThat(answer(tls(one), tls(identity("the secret of one cluster")))).isEqualTo(42);
  }

  @Test
  void aHostDoesNotTalkToAServerWithAnotherSecret() {
    assertThatThrownBy(() -> answer(tls(other), tls(one))).isInstanceOf(SSLException.class)
        .hasMessageContaining("another cluster secret");
  }

  /** Accepts everybody. */
  private static final class Credulous implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {
      // accepted
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {
      // accepted
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  @Test
  void aServerDoesNotTalkToAClientWithAnotherSecret() throws Exception {
    assertThat(answer(tls(one), tls(one.keyManager(), new Credulous()))).isEqualTo(42);
    assertThatThrownBy(() -> answer(tls(one), tls(other.keyManager(), new Credulous())))
        .isInstanceOf(IOException.class);
  }
}
