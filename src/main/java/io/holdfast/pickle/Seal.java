package io.holdfast.pickle;

import io.holdfast.system.Hashes;
import io.holdfast.system.RandomBytes;
import io.holdfast.value.Keys;
import java.nio.charset.StandardCharsets;
import java.util.List;
import javax.crypto.Mac;
import org.jetbrains.annotations.ApiStatus;

/**
 * Marks the values that came in as pickles, so that a host writes only those as pickles again. To read a pickle is to
 * run it: a client that could write {@code os.system("…")} as a foreign value in JSON would run it in every Python
 * client that reads the value. So a value that names a class or a function gets a seal when it is read from a pickle: a
 * code over its type and its parts. A value without a seal, or one that was changed, goes to Python as a dict of data.
 *
 * <p>The seal protects Python clients from clients without the shared key, which use the bridge, the event bus or the
 * command line. Those can pass on a value of a Python client only whole and unchanged.
 *
 * <p>It does not protect clients with the shared key from each other. Each of them can run any code in any other, as
 * with CPython's own server: give the key only to people whom you would let log in. Nor does it decide which client may
 * read a value.
 *
 * <p>The secret is derived from a key, so all hosts of a cluster have the same one, and so does a host that reads a
 * journal later. That is the shared key, or the one that was it before a change: a seal is a part of its value, so with
 * another key, an equal value would not find its entry in a dict. Immutable and thread-safe.
 */
@ApiStatus.Internal
public final class Seal {
  private static final String ALGORITHM = "HmacSHA256";
  private static final byte[] LABEL = "holdfast, seal of python values, 1".getBytes(StandardCharsets.US_ASCII);
  private static final int RANDOM_BYTES = 32;

  private final Mac keyed; // never used but as what others are copied from
  private final Seal former; // null for most keys

  private Seal(byte[] key, Seal former) {
    keyed = keyed(keyed(key).doFinal(LABEL));
    this.former = former;
  }

  /** Returns the seal of the shared key, without the white space around it. */
  public static Seal of(byte[] sharedKey) {
    byte[] key = Keys.of(sharedKey);
    return new Seal(key, key.length == sharedKey.length ? null : new Seal(sharedKey, null));
  }

  /** Returns the seal of the first of these keys, exactly as it is. Those of the others are accepted, too. */
  public static Seal ofFirst(List<byte[]> keys) {
    return new Seal(keys.get(0), keys.size() == 1 ? null : ofFirst(keys.subList(1, keys.size())));
  }

  /** The next seal that is accepted, such as that of version 0.1, whose key had its white space. Null for none. */
  Seal former() {
    return former;
  }

  /** Returns a seal with a random secret: for other hosts, and after a restart, the sealed values are only data. */
  public static Seal ofThisProcess() {
    return OfThisProcess.SEAL;
  }

  /** Made when it is first asked for. */
  private static final class OfThisProcess {
    static final Seal SEAL = of(RandomBytes.of(RANDOM_BYTES));
  }

  private static Mac keyed(byte[] key) {
    return Hashes.hmac(ALGORITHM, key.length == 0 ? new byte[1] : key); // HMAC pads keys with zeros
  }

  /** A code of its own for each caller. */
  Mac code() {
    try {
      return (Mac) keyed.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("Java's own " + ALGORITHM + " can be copied", e);
    }
  }
}
