package io.holdfast.archive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.Locale;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionFactory;

/**
 * Opens connections to S3 as the SDK would, but with TLS sockets that can be closed during a blocked write.
 *
 * <p>The SDK's Apache client can do that, too. But it ignores {@code https.proxyHost}, and once it is on the class
 * path, the SDK also uses it for STS, where we cannot configure it.
 */
final class S3Connections implements UrlConnectionFactory {
  private static final int CONNECT_MS = 5_000;
  private static final long SILENCE_MS = 30_000;

  private final ProxyConfiguration proxy = ProxyConfiguration.builder().build();
  private final SSLSocketFactory sockets = new AbortableSockets();
  private final int readMs;

  S3Connections(Duration longestRequest) {
    // Otherwise the JDK reads the rest of an abandoned answer, to reuse its connection, and an abort waits for that.
    System.getProperties().putIfAbsent("http.KeepAlive.remainingData", "0");
    readMs = (int) Math.min(SILENCE_MS, longestRequest.toMillis()); // an abort waits for the read that is under way
  }

  @Override
  public HttpURLConnection createConnection(URI uri) {
    try {
      HttpURLConnection connection = (HttpURLConnection) open(uri);
      connection.setConnectTimeout(CONNECT_MS);
      connection.setReadTimeout(readMs);
      if (connection instanceof HttpsURLConnection secure) {
        secure.setSSLSocketFactory(sockets);
      }
      return connection;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The SDK's proxy settings come first. Where they do not apply, the JDK uses its own. */
  private URLConnection open(URI uri) throws IOException {
    String host = uri.getHost().toLowerCase(Locale.ROOT);
    if (proxy.host() == null || proxy.nonProxyHosts().stream().anyMatch(host::matches)) {
      return uri.toURL().openConnection();
    }
    URLConnection connection = uri.toURL().openConnection(
        new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
    if (proxy.username() != null && proxy.password() != null) {
      byte[] login = (proxy.username() + ":" + proxy.password()).getBytes(StandardCharsets.UTF_8);
      connection.addRequestProperty("Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
    }
    return connection;
  }

  private static final class AbortableSockets extends SSLSocketFactory {
    /** Closing a TLS socket waits for the lock that a blocked writer holds. Only SO_LINGER limits that wait. */
    private static Socket abortable(Socket socket) throws IOException {
      socket.setSoLinger(true, 0);
      return socket;
    }

    /** Reads the JVM's trust store and key store again, because they may have been renewed. */
    private static SSLSocketFactory standard() {
      try {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(SystemPropertyTlsKeyManagersProvider.create().keyManagers(), null, null);
        return tls.getSocketFactory();
      } catch (GeneralSecurityException e) {
        throw new UncheckedIOException(new IOException("javax.net.ssl.trustStore cannot be read: " + e.getMessage()));
      }
    }

    @Override
    public Socket createSocket() throws IOException {
      return abortable(standard().createSocket());
    }

    @Override
    public Socket createSocket(Socket plain, String host, int port, boolean autoClose) throws IOException {
      return abortable(standard().createSocket(plain, host, port, autoClose));
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
      return abortable(standard().createSocket(host, port));
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
      return abortable(standard().createSocket(host, port, local, localPort));
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
      return abortable(standard().createSocket(host, port));
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
      return abortable(standard().createSocket(host, port, local, localPort));
    }

    @Override
    public String[] getDefaultCipherSuites() {
      return standard().getDefaultCipherSuites();
    }

    @Override
    public String[] getSupportedCipherSuites() {
      return standard().getSupportedCipherSuites();
    }
  }
}
