package io.holdfast.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.holdfast.archive.StallingBucket.Stall;
import io.holdfast.bridge.Certificates;
import io.holdfast.kit.LongTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The connections to S3: time limits, proxies and trust. */
@LongTest
class S3StoreTest {
  private static final Duration AMPLE = Duration.ofSeconds(20);
  @TempDir static Path directory;
  private static Certificates certificates;

  private final Properties properties = (Properties) System.getProperties().clone();
  private StallingBucket bucket;

  @BeforeAll
  static void certify() {
    certificates = new Certificates(directory).own("bucket");
  }

  @BeforeEach
  void start() throws Exception {
    char[] password = Certificates.PASSWORD.toCharArray();
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(KeyStore.getInstance(certificates.store().toFile(), password), password);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), new TrustManager[0], null);
    bucket = new StallingBucket(tls);
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("javax.net.ssl.trustStore", certificates.store().toString());
    System.setProperty("javax.net.ssl.trustStorePassword", Certificates.PASSWORD);
  }

  @AfterEach
  void stop() throws IOException {
    System.setProperties(properties);
    bucket.close();
  }

  private S3Store store(Duration longestRequest) throws IOException {
    return new S3Store("backups", "", URI.create("https://127.0.0.1:" + bucket.port()), "us-east-1",
        Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret"), longestRequest);
  }

  private void useProxy(String scheme, String exempt) {
    System.setProperty(scheme + ".proxyHost", "127.0.0.1");
    System.setProperty(scheme + ".proxyPort", String.valueOf(bucket.port()));
    System.setProperty("http.nonProxyHosts", exempt);
  }

  /** A busy machine may reach a short limit before the server stalls, so the limit grows until it does not. */
  @ParameterizedTest
  @EnumSource
  void aStalledRequestTimesOutAndIsRepeated(Stall stall) throws IOException {
    for (long limitMs : List.of(500L, 2_000L, 10_000L)) {
      try (S3Store store = store(Duration.ofMillis(limitMs))) {
        if (isRepeatedAfter(stall, store)) {
          assertThat(bucket.storedBytes).isEqualTo(stall == Stall.UPLOAD ? Store.MOST_BYTES / 2 : 0);
          return;
        }
      }
    }
    throw new AssertionError("no request was repeated after it had stalled");
  }

  @Test
  void anUploadThatStallsBehindAProxyTimesOutToo() throws IOException {
    useProxy("https", "");
    aStalledRequestTimesOutAndIsRepeated(Stall.UPLOAD);
    assertThat(bucket.hasTunnelled).isTrue();
  }

  private boolean isRepeatedAfter(Stall stall, S3Store store) {
    List<Exception> failures = new ArrayList<>();
    ArchiveRetries retries = new ArchiveRetries(() -> 0, ms -> failures.size() > 1, new Random(1), failures::add);
    return assertTimeoutPreemptively(AMPLE, () -> {
      try {
        bucket.stall = null;
        store.get("file"); // a server that has never answered counts as a wrong address
        retries.forMinutes(() -> {
          bucket.stall = failures.isEmpty() ? stall : null;
          if (stall == Stall.UPLOAD) {
            store.put("file", new byte[Store.MOST_BYTES / 2]);
          }
          return store.get("file");
        });
        return bucket.hasStalled && failures.size() == 1;
      } catch (IOException tooSlow) {
        return false;
      }
    });
  }

  /** The SDK reads the properties for HTTP, whatever the endpoint is, and the JDK reads those for HTTPS. */
  @ParameterizedTest
  @CsvSource({"http, '', true", "https, '', true", "http, 127.*, false", "https, 127.*, false"})
  void requestsGoThroughTheConfiguredProxy(String scheme, String exempt, boolean isUsed) throws IOException {
    useProxy(scheme, exempt);
    try (S3Store store = store(AMPLE)) {
      store.put("file", new byte[3]);
    }
    assertThat(bucket.storedBytes).isEqualTo(3);
    assertThat(bucket.hasTunnelled).isEqualTo(isUsed);
  }

  @Test
  void aRenewedTrustStoreAppliesToTheNextConnection() throws Exception {
    Path trusted = directory.resolve("trusted.p12");
    Files.copy(new Certificates(Files.createDirectory(directory.resolve("other"))).own("other").store(), trusted);
    System.setProperty("javax.net.ssl.trustStore", trusted.toString());
    try (S3Store store = store(AMPLE)) {
      assertThatThrownBy(() -> store.get("file")).hasMessageContaining("CertPath");
      Files.copy(certificates.store(), trusted, StandardCopyOption.REPLACE_EXISTING);
      assertThat(store.get("file")).isEmpty();
    }
  }
}
