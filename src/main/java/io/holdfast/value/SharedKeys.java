package io.holdfast.value;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The shared key of an entrance, and the two that it has while that key is changed. Each is kept as it was given,
 * because stock clients use it with the white space around it. Immutable.
 */
@ApiStatus.Internal
public final class SharedKeys {
  private final byte[] key;
  private final byte[] other; // null if there is none
  private final byte[] ofSeals; // null if that is the shared key
  private final List<byte[]> admitting; // each connection needs them

  private SharedKeys(byte[] key, byte[] other, byte[] ofSeals) {
    this.key = key;
    this.other = other;
    this.ofSeals = ofSeals;
    admitting = forms(key, other);
  }

  /** @throws IllegalArgumentException if the key is empty */
  public static SharedKeys of(byte[] key) {
    return new SharedKeys(checked(key, "shared key"), null, null);
  }

  /** Admits clients with this key, too. @param next null for none */
  public SharedKeys withOther(byte[] next) {
    return new SharedKeys(key, next == null ? null : checked(next, "other key"), ofSeals);
  }

  /** Makes seals with this key, which admits nobody. @param next null for the shared key */
  public SharedKeys withSealKey(byte[] next) {
    return new SharedKeys(key, other, next == null ? null : checked(next, "seal key"));
  }

  private static byte[] checked(byte[] key, String what) {
    if (Keys.of(key).length == 0) {
      throw new IllegalArgumentException("the " + what + " is empty; use at least one byte, preferably 32 random "
          + "bytes");
    }
    return key.clone();
  }

  /** What a client may prove. The shared key comes first. */
  public List<byte[]> admitting() {
    return admitting;
  }

  /** The keys whose seals are genuine. The first makes the new ones. */
  public List<byte[]> sealing() {
    return forms(ofSeals, key, other);
  }

  private static List<byte[]> forms(byte[]... keys) {
    return Stream.of(keys).filter(Objects::nonNull).flatMap(given -> Stream.of(Keys.of(given), given))
        .map(ByteBuffer::wrap).distinct().map(ByteBuffer::array).toList();
  }
}
