package io.holdfast.http;

import io.holdfast.object.Clock;
import io.holdfast.system.Hashes;
import io.holdfast.system.LruMap;
import io.holdfast.system.RandomBytes;
import io.holdfast.wire.AuthProof;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Map;

/**
 * Makes challenges for signing in, and recognises them: each carries its time and a seal. So nothing is kept for
 * strangers, and they cannot use up the memory for it. Thread-safe.
 */
final class Challenges {
  static final long VALID_MS = 60_000;
  private static final int SEALED_BYTES = AuthProof.CHALLENGE_BYTES / 2;
  /** More people do not sign in within a minute. */
  private static final int MOST_SPENT = 10_000;

  private final Clock clock;
  private final byte[] secret = RandomBytes.of(AuthProof.CHALLENGE_BYTES);
  private final Map<ByteBuffer, Boolean> spent = new LruMap<>(MOST_SPENT); // guarded by this

  Challenges(Clock clock) {
    this.clock = clock;
  }

  byte[] next() {
    byte[] begin = RandomBytes.of(SEALED_BYTES);
    ByteBuffer.wrap(begin).putLong(clock.nowMs());
    return ByteBuffer.allocate(AuthProof.CHALLENGE_BYTES).put(begin).put(seal(begin)).array();
  }

  /** Whether this is a challenge of the last minute. */
  boolean isValid(byte[] challenge) {
    if (challenge.length != AuthProof.CHALLENGE_BYTES) {
      return false;
    }
    byte[] begin = Arrays.copyOf(challenge, SEALED_BYTES);
    return MessageDigest.isEqual(seal(begin), Arrays.copyOfRange(challenge, SEALED_BYTES, challenge.length))
        && clock.nowMs() - ByteBuffer.wrap(begin).getLong() <= VALID_MS;
  }

  /** Somebody has proved a key with this challenge. @return false if that is not the first time */
  synchronized boolean spend(byte[] challenge) {
    return spent.put(ByteBuffer.wrap(challenge.clone()), true) == null;
  }

  private byte[] seal(byte[] begin) {
    return Arrays.copyOf(Hashes.hmac(Hashes.HMAC_SHA256, secret).doFinal(begin), SEALED_BYTES);
  }
}
