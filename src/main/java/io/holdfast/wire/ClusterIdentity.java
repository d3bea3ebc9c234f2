package io.holdfast.wire;

import static io.holdfast.wire.Json.ascii;

import io.holdfast.system.Hashes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.NamedParameterSpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jetbrains.annotations.ApiStatus;

/**
 * The TLS identity that all hosts of a cluster derive from their shared secret: the same Ed25519 key and the same
 * certificate. A host trusts this certificate alone, so who does not have the secret can neither connect nor listen.
 * While the secret is changed, it also trusts that of one other secret.
 */
public final class ClusterIdentity {
  /** A shorter secret could be guessed. */
  public static final int LEAST_SECRET_BYTES = 16;
  /** The password of {@link #keyStore}, which is never written to a file. */
  public static final String PASSWORD = "holdfast";

  private static final String KEY = "holdfast cluster identity 1";
  private static final byte[] ED25519 = {0x06, 0x03, 0x2b, 0x65, 0x70};
  private static final byte[] COMMON_NAME = {0x06, 0x03, 0x55, 0x04, 0x03};
  private static final int SEQUENCE = 0x30;
  private static final int SET = 0x31;
  private static final int INTEGER = 0x02;
  private static final int BITS = 0x03;
  private static final int TEXT = 0x0c;
  private static final int UTC_TIME = 0x17;
  private static final int TIME = 0x18;
  private static final int VERSION = 0xa0;

  private final byte[] secret;
  private final PrivateKey key;
  private final X509Certificate certificate;
  private final ClusterIdentity other; // accepted too, while the secret is changed; null if there is none

  /** @throws IllegalArgumentException if the secret has less than {@value #LEAST_SECRET_BYTES} bytes */
  public ClusterIdentity(byte[] secret) {
    this(secret, null);
  }

  private ClusterIdentity(byte[] secret, ClusterIdentity other) {
    if (secret.length < LEAST_SECRET_BYTES) {
      throw new IllegalArgumentException("the secret of a cluster needs at least " + LEAST_SECRET_BYTES + " bytes, not "
          + secret.length);
    }
    this.secret = secret.clone();
    this.other = other;
    try {
      KeyPair pair = keyPair(hmac(KEY));
      key = pair.getPrivate();
      certificate = certificate(pair);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Ed25519 is part of every Java", e);
    }
  }

  /** The same identity, which accepts that of this secret, too. @param otherSecret null for none */
  @ApiStatus.Internal
  public ClusterIdentity accepting(byte[] otherSecret) {
    return new ClusterIdentity(secret, otherSecret == null ? null : new ClusterIdentity(otherSecret));
  }

  /** This identity, and the other one that it accepts. */
  @ApiStatus.Internal
  public List<ClusterIdentity> accepted() {
    return other == null ? List.of(this) : List.of(this, other);
  }

  /** What the secret makes of a text: others with the secret get the same, and nobody learns the secret from it. */
  public String fingerprint(String text) {
    return HexFormat.of().formatHex(hmac("holdfast fingerprint 1 " + text), 0, 16);
  }

  private byte[] hmac(String label) {
    return Hashes.hmac(Hashes.HMAC_SHA256, secret).doFinal(label.getBytes(StandardCharsets.UTF_8));
  }

  /** The private key is the seed, for which the generator asks its source of randomness. */
  private static KeyPair keyPair(byte[] seed) throws GeneralSecurityException {
    KeyPairGenerator maker = KeyPairGenerator.getInstance("Ed25519");
    maker.initialize(NamedParameterSpec.ED25519, new SecureRandom() {
      @Override
      public void nextBytes(byte[] bytes) {
        if (bytes.length != seed.length) {
          throw new IllegalStateException("an Ed25519 key has " + seed.length + " bytes, not " + bytes.length);
        }
        System.arraycopy(seed, 0, bytes, 0, seed.length);
      }
    });
    return maker.generateKeyPair();
  }

  /** Java can read certificates but not make them. This one is always the same, and never expires. */
  private static X509Certificate certificate(KeyPair pair) throws GeneralSecurityException {
    byte[] algorithm = der(SEQUENCE, ED25519);
    byte[] name = der(SEQUENCE, der(SET, der(SEQUENCE, COMMON_NAME, der(TEXT, ascii("holdfast")))));
    byte[] always = der(SEQUENCE, der(UTC_TIME, ascii("200101000000Z")), der(TIME, ascii("99991231235959Z")));
    byte[] content = der(SEQUENCE, der(VERSION, der(INTEGER, new byte[] {2})), der(INTEGER, new byte[] {1}), algorithm,
        name, always, name, pair.getPublic().getEncoded());
    Signature signer = Signature.getInstance("Ed25519");
    signer.initSign(pair.getPrivate());
    signer.update(content);
    byte[] whole = der(SEQUENCE, content, algorithm, der(BITS, new byte[1], signer.sign()));
    return (X509Certificate) CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(whole));
  }

  private static byte[] der(int tag, byte[]... parts) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      content.writeBytes(part);
    }
    int length = content.size(); // less than 64 KiB
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(tag);
    if (length >= 256) {
      out.write(0x82);
      out.write(length >> 8);
    } else if (length >= 128) {
      out.write(0x81);
    }
    out.write(length);
    out.writeBytes(content.toByteArray());
    return out.toByteArray();
  }

  // ---------------------------------------------------------------- the forms that TLS needs

  /** The certificate as PEM. */
  public String certificatePem() {
    try {
      return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder(64, ascii("\n"))
          .encodeToString(certificate.getEncoded()) + "\n-----END CERTIFICATE-----\n";
    } catch (CertificateException e) {
      throw new IllegalStateException("a certificate that was read can be written", e);
    }
  }

  /** Key and certificate as JKS, with {@link #PASSWORD}. */
  public byte[] keyStore() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      store().store(out, PASSWORD.toCharArray());
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("the identity cannot be written to memory", e);
    }
    return out.toByteArray();
  }

  private KeyStore store() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("JKS"); // PKCS #12 stretches the password: a fifth of a host's start
    store.load(null, null);
    store.setKeyEntry("holdfast", key, PASSWORD.toCharArray(), new Certificate[] {certificate});
    return store;
  }

  /** Proves this identity, and trusts as {@link #trustManager} does. */
  public SSLContext sslContext() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keyManager()}, new TrustManager[] {trustManager()}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java has no TLS", e);
    }
  }

  /** Proves this identity. */
  public KeyManager keyManager() {
    try {
      KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
      factory.init(store(), PASSWORD.toCharArray());
      return factory.getKeyManagers()[0];
    } catch (GeneralSecurityException | IOException e) {
      throw new IllegalStateException("the identity cannot be used for TLS", e);
    }
  }

  /** Accepts the secrets of this host and no other. Being extended, it alone decides: addresses do not matter. */
  public TrustManager trustManager() {
    return new X509ExtendedTrustManager() {
      private void check(X509Certificate[] chain) throws CertificateException {
        if (chain.length == 0 || accepted().stream().noneMatch(each -> chain[0].equals(each.certificate))) {
          throw new CertificateException("the other side has another cluster secret");
        }
      }

      @Override
      public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
      }

      @Override
      public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
      }

      @Override
      public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
          throws CertificateException {
        check(chain);
      }

      @Override
      public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
      }

      @Override
      public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
      }

      @Override
      public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
          throws CertificateException {
        check(chain);
      }

      @Override
      public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
      }
    };
  }
}
