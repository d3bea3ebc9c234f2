package io.holdfast.system;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.SSLOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509KeyManager;
import org.jetbrains.annotations.ApiStatus;

/**
 * The content that the TLS files of a listener or a client had at one moment. TLS gets the bytes that were checked, and
 * not their paths, because the files may be replaced at any time. A file that is not configured is null.
 */
@ApiStatus.Internal
public record PemFiles(PemFile chain, PemFile key, PemFile trust) {
  public static final int MAX_BYTES = 16 << 20;

  /** One of the files. Its text is only its path, because the content may be a secret. */
  public record PemFile(String path, Buffer content) {
    /** Returns the certificates in no particular order. */
    public List<X509Certificate> certificates(Vertx vertx) throws IOException {
      try {
        KeyStore store = new PemTrustOptions().addCertValue(content).loadKeyStore(vertx);
        List<X509Certificate> all = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
          all.add((X509Certificate) store.getCertificate(alias));
        }
        return all;
      } catch (Exception e) {
        throw new IOException(path + " has no usable certificate (" + e.getMessage() + ")", e);
      }
    }

    @Override
    public String toString() {
      return path;
    }
  }

  /** Reads the files that the options name. Blocks. */
  public static PemFiles read(Vertx vertx, SSLOptions named) throws IOException {
    PemFile trust = named.getTrustOptions() instanceof PemTrustOptions issuers
        ? read(vertx, issuers.getCertPaths().get(0)) : null;
    return named.getKeyCertOptions() instanceof PemKeyCertOptions own
        ? new PemFiles(read(vertx, own.getCertPath()), read(vertx, own.getKeyPath()), trust)
        : new PemFiles(null, null, trust);
  }

  /** Vert.x also looks for a file on the class path. */
  private static PemFile read(Vertx vertx, String path) throws IOException {
    try (InputStream in = Files.newInputStream(((VertxInternal) vertx).fileResolver().resolve(path).toPath())) {
      byte[] content = in.readNBytes(MAX_BYTES);
      if (in.read() >= 0) {
        throw new IOException(path + " is larger than " + (MAX_BYTES >> 20) + " MiB");
      }
      return new PemFile(path, Buffer.buffer(content));
    } catch (FileSystemException e) {
      throw new IOException(path + " is missing or cannot be read", e);
    }
  }

  /**
   * Checks that no file is cut off, and that the key belongs to the certificate.
   *
   * @return the certificate of the key; empty without a key
   */
  public Optional<X509Certificate> check(Vertx vertx) throws IOException {
    if (trust != null) {
      trust.certificates(vertx);
    }
    if (chain == null) {
      return Optional.empty();
    }
    chain.certificates(vertx);
    Optional<X509Certificate> own;
    try {
      own = certificateOfKey(vertx, pair());
    } catch (Exception e) {
      throw new IOException(key + " has no usable key (" + e.getMessage() + ")", e);
    }
    if (own.isEmpty()) {
      throw new IOException(key + " is not the key of the first certificate in " + chain);
    }
    return own;
  }

  /** Puts the content in place of the paths, and returns the options. */
  public <T extends SSLOptions> T into(T options) {
    if (chain != null) {
      options.setKeyCertOptions(pair());
    }
    if (trust != null) {
      options.setTrustOptions(new PemTrustOptions().addCertValue(trust.content));
    }
    return options;
  }

  private PemKeyCertOptions pair() {
    return new PemKeyCertOptions().setCertValue(chain.content).setKeyValue(key.content);
  }

  /** Returns the first certificate, or nothing if it has another key. Vert.x accepts that, but no handshake works. */
  public static Optional<X509Certificate> certificateOfKey(Vertx vertx, PemKeyCertOptions pair) throws Exception {
    String alias = pair.loadKeyStore(vertx).aliases().nextElement();
    X509KeyManager keys = (X509KeyManager) pair.getKeyManagerFactory(vertx).getKeyManagers()[0];
    return Optional.of(keys.getCertificateChain(alias)[0])
        .filter(first -> belongTogether(keys.getPrivateKey(alias), first.getPublicKey()));
  }

  private static boolean belongTogether(PrivateKey key, PublicKey certified) {
    String algorithm = switch (key.getAlgorithm()) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> null;
    };
    if (algorithm == null) {
      return true; // it cannot be told here
    }
    try {
      Signature signature = Signature.getInstance(algorithm);
      signature.initSign(key);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      return signature.verify(signed);
    } catch (GeneralSecurityException ofAnotherKind) {
      return false;
    }
  }
}
