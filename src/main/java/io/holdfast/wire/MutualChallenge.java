package io.holdfast.wire;

import static io.holdfast.wire.Json.ascii;

import io.holdfast.system.Hashes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The handshake of {@code multiprocessing.connection}, in which both sides prove that they have the key. The client
 * proves it first, so a stranger who connects gets no proof. Use one instance for each connection.
 */
@ApiStatus.Internal
public final class MutualChallenge {
  /** Random bytes behind the name of the digest. A challenge of 16 or 20 bytes would ask for MD5. */
  public static final int NONCE_BYTES = 40;
  /** The longest message of the handshake, in bytes. */
  public static final int MOST_BYTES = 256;
  private static final byte[] CHALLENGE = ascii("#CHALLENGE#");
  private static final byte[] WELCOME = ascii("#WELCOME#");
  private static final byte[] FAILURE = ascii("#FAILURE#");

  private static final int LEGACY_PROOF = 16;
  private static final byte[] OUR_DIGEST = ascii("{sha256}");
  private static final Pattern DIGEST = Pattern.compile("\\{(\\w+)\\}");
  private static final Map<String, String> ALGORITHMS = Map.of("md5", "HmacMD5", "sha256", "HmacSHA256", "sha384",
      "HmacSHA384", "sha3_256", "HmacSHA3-256", "sha3_384", "HmacSHA3-384");

  private final List<byte[]> keys;
  private byte[] key; // the one that the other side has proved; the first until then
  private final boolean md5;
  private final byte[] ours;
  private boolean legacy;

  /**
   * @param md5 whether the other side may use MD5; Python 3.11 and older know nothing else
   * @param nonce {@value #NONCE_BYTES} random bytes
   */
  public MutualChallenge(byte[] key, boolean md5, byte[] nonce) {
    this(List.of(key), md5, nonce);
  }

  /** Accepts a proof of any of these keys, and then proves the same. */
  public MutualChallenge(List<byte[]> keys, boolean md5, byte[] nonce) {
    this.keys = keys;
    key = keys.get(0);
    this.md5 = md5;
    ours = joined(OUR_DIGEST, nonce);
  }

  /** Our challenge. */
  public byte[] challenge() {
    return joined(CHALLENGE, ours);
  }

  /** Whether the answer to our challenge proves that the other side has the key. */
  public boolean proves(byte[] answer) {
    for (byte[] each : keys) {
      key = each;
      if (provesKey(answer)) {
        return true;
      }
    }
    return false;
  }

  private boolean provesKey(byte[] answer) {
    if (answer.length == LEGACY_PROOF) {
      legacy = true;
      return MessageDigest.isEqual(hmac("HmacMD5", ours), answer) && md5;
    }
    byte[] expected = proof(answer, ours);
    return expected != null && MessageDigest.isEqual(expected, answer);
  }

  /** Whether the other side is Python 3.11 or older. */
  public boolean isLegacy() {
    return legacy;
  }

  /** What says that a proof was accepted. */
  public static byte[] welcome() {
    return WELCOME.clone();
  }

  /** What says that a proof was wrong. */
  public static byte[] failure() {
    return FAILURE.clone();
  }

  /** Whether the message says that our proof was accepted. */
  public static boolean isWelcome(byte[] message) {
    return Arrays.equals(message, WELCOME);
  }

  /** Our answer to the challenge of the other side; null if it is not a challenge, or asks for a digest we refuse. */
  public byte[] answer(byte[] message) {
    if (message.length < CHALLENGE.length
        || !Arrays.equals(message, 0, CHALLENGE.length, CHALLENGE, 0, CHALLENGE.length)) {
      return null;
    }
    byte[] theirs = Arrays.copyOfRange(message, CHALLENGE.length, message.length);
    if (theirs.length == 16 || theirs.length == 20) {
      return md5 ? hmac("HmacMD5", theirs) : null;
    }
    return proof(theirs, theirs);
  }

  /** The proof for a message with the digest that {@code named} begins with; null if that may not be used. */
  private byte[] proof(byte[] named, byte[] message) {
    Matcher digest = DIGEST.matcher(new String(named, StandardCharsets.ISO_8859_1));
    String algorithm = digest.lookingAt() ? ALGORITHMS.get(digest.group(1)) : null;
    return algorithm == null || algorithm.equals("HmacMD5") && !md5 ? null
        : joined(ascii(digest.group()), hmac(algorithm, message));
  }

  private byte[] hmac(String algorithm, byte[] message) {
    return Hashes.hmac(algorithm, key).doFinal(message);
  }

  private static byte[] joined(byte[] first, byte[] second) {
    return ByteBuffer.allocate(first.length + second.length).put(first).put(second).array();
  }
}
