package io.holdfast.access;

import io.holdfast.system.Hashes;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a host knows of a bearer token. The token itself is stored nowhere. It has 256 random bits, so nobody can find
 * it from a plain hash, and a slow or salted one would only cost time at each request.
 *
 * @param name tells it from the user's other tokens; it is no secret
 * @param sha256 the hash of the token, in lower-case hex
 * @param created for people who list tokens
 * @param expires from this time on, the token is refused
 */
@ApiStatus.Internal
public record UserToken(String name, String sha256, Optional<Instant> created, Optional<Instant> expires) {
  /** Every token begins with this, so that scanners of secrets find it, and the host tells it from those of proxies. */
  public static final String PREFIX = "holdfast_";
  private static final int RANDOM_BYTES = 32;
  private static final Pattern HASH = Pattern.compile("[0-9a-f]{64}");

  /** @throws BadUsersFile saying what is allowed; it quotes nothing, because somebody may have pasted a token */
  public UserToken {
    if (!UserEntry.NAME.matcher(name).matches() || name.startsWith(PREFIX)) {
      throw new BadUsersFile("the name of a token must have 1 to 100 letters, digits and . _ @ - and begin with a "
          + "letter or digit, but not with " + PREFIX);
    }
    if (!HASH.matcher(sha256).matches()) {
      throw new BadUsersFile("sha256 must be the hash of the token, as 64 lower-case hex digits; 'holdfast users "
          + "token' writes it");
    }
  }

  /** Returns the text of a new token. */
  public static String generate(RandomGenerator random) {
    byte[] bytes = new byte[RANDOM_BYTES];
    random.nextBytes(bytes);
    return PREFIX + HexFormat.of().formatHex(bytes);
  }

  /** Returns what is stored in place of this token. */
  public static String hash(String token) {
    return Hashes.sha256(token);
  }

  public boolean hasExpired(long nowMs) {
    return expires.isPresent() && !Instant.ofEpochMilli(nowMs).isBefore(expires.get());
  }
}
