package io.holdfast.wire;

import io.holdfast.system.Hashes;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;
import javax.crypto.Mac;
import org.jetbrains.annotations.ApiStatus;

/**
 * The proofs of the handshake: HMAC-SHA-256 over a label, the server's challenge and the client's nonce.
 *
 * <p>Each direction has its own label, so no end can be tricked into computing the proof of the other. Challenge and
 * nonce have a fixed length, so different inputs never become the same bytes. Every attempt has a new challenge, so a
 * recorded proof is useless.
 */
@ApiStatus.Internal
public final class AuthProof {
  /** Length of the server's challenge and of the client's nonce, in bytes. */
  public static final int CHALLENGE_BYTES = 32;
  /** The version of the protocol. */
  public static final int PROTOCOL = 1;

  private static final byte[] CLIENT = "holdfast client 1".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] SERVER = "holdfast server 1".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] RESUME = "holdfast resume 1".getBytes(StandardCharsets.US_ASCII);

  private AuthProof() {
  }

  /** The form in which a handshake sends its challenge, nonce, proofs and secret. */
  public static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  /** The client's proof that it has the shared key. */
  public static byte[] client(byte[] key, byte[] challenge, byte[] nonce) {
    return hmac(key, CLIENT, challenge, nonce);
  }

  /** The server's proof that it has the shared key. */
  public static byte[] server(byte[] key, byte[] challenge, byte[] nonce) {
    return hmac(key, SERVER, challenge, nonce);
  }

  /** The client's proof that it has the secret of a session. */
  public static byte[] resume(byte[] secret, byte[] challenge, byte[] nonce) {
    return hmac(secret, RESUME, challenge, nonce);
  }

  /** Compares two proofs in constant time. */
  public static boolean matches(byte[] expected, byte[] given) {
    return MessageDigest.isEqual(expected, given);
  }

  private static byte[] hmac(byte[] key, byte[] label, byte[] challenge, byte[] nonce) {
    if (challenge.length != CHALLENGE_BYTES || nonce.length != CHALLENGE_BYTES) {
      throw new IllegalArgumentException("challenge and nonce are " + CHALLENGE_BYTES + " bytes");
    }
    Mac mac = Hashes.hmac(Hashes.HMAC_SHA256, key);
    mac.update(label);
    mac.update(challenge);
    return mac.doFinal(nonce);
  }
}
