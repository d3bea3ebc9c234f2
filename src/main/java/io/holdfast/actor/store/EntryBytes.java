package io.holdfast.actor.store;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.journal.format.PlainJson;
import io.holdfast.journal.format.RecordOutput;
import io.holdfast.model.Names;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.IntValue;
import io.holdfast.value.MalformedValue;
import io.holdfast.value.References;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;

/** Keys and values of entries as an {@link EntryStore} has them. Keys sort as unsigned bytes. */
@ApiStatus.Internal
public final class EntryBytes {
  public static final Comparator<byte[]> ORDER = Arrays::compareUnsigned;
  /** In place of the value of an entry that is gone. */
  public static final byte[] REMOVED = {};
  static final int LONGEST_KEY = 1_024;
  public static final int LARGEST_VALUE = 1 << 20;
  /** Of lists and dicts in a value. Facts, messages and pages add their own levels. */
  public static final int DEEPEST = 64;
  /** A number begins with this, plus or minus the count of its bytes. */
  private static final int ZERO = 0x20;
  private static final byte TEXT = 0x40;

  private EntryBytes() {
  }

  // ---------------------------------------------------------------- keys

  /** @throws HoldfastException if no entry can have this key */
  public static byte[] key(Value key) {
    if (key instanceof IntValue whole) {
      return number(whole.value());
    } else if (!(key instanceof StringValue)) {
      throw new BadArguments("the key of an entry is text or a whole number of 64 bits, not "
          + HoldfastException.shortened(String.valueOf(key)));
    }
    String text = ((StringValue) key).value();
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > LONGEST_KEY) {
      throw new TooLarge("the key of an entry has " + bytes.length + " bytes as UTF-8, and the limit is " + LONGEST_KEY
          + "; use a hash of it, and keep the text in the value");
    } else if (!text.equals(new String(bytes, StandardCharsets.UTF_8))) {
      throw new BadArguments("the key of an entry has half of a surrogate pair; cut text between whole characters");
    }
    return join(new byte[] {TEXT}, bytes);
  }

  public static boolean isText(byte[] key) {
    return key[0] == TEXT;
  }

  public static Value keyOf(byte[] key) {
    return isText(key) ? Value.of(new String(key, 1, key.length - 1, StandardCharsets.UTF_8)) : Value.of(numberIn(key));
  }

  /** The least bytes above the key. */
  static byte[] above(byte[] key) {
    return Arrays.copyOf(key, key.length + 1);
  }

  /** Above all keys that begin so. No text or number begins with the byte that is added. */
  static byte[] aboveAll(byte[] beginning) {
    return join(beginning, new byte[] {-1});
  }

  /** No result is the beginning of another. */
  public static byte[] number(long value) {
    int length = (Long.SIZE - Long.numberOfLeadingZeros(value < 0 ? ~value : value) + Byte.SIZE - 1) / Byte.SIZE;
    byte[] bytes = new byte[1 + length];
    bytes[0] = (byte) (value < 0 ? ZERO - 1 - length : ZERO + length);
    for (int i = 0; i < length; i++) {
      bytes[length - i] = (byte) (value >> Byte.SIZE * i);
    }
    return bytes;
  }

  static int lengthOfNumber(byte[] bytes) {
    return bytes[0] < ZERO ? ZERO - bytes[0] : 1 + bytes[0] - ZERO;
  }

  static long numberIn(byte[] bytes) {
    long value = bytes[0] < ZERO ? -1 : 0;
    for (int i = 1; i < lengthOfNumber(bytes); i++) {
      value = value << Byte.SIZE | Byte.toUnsignedInt(bytes[i]);
    }
    return value;
  }

  static byte[] join(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  // ---------------------------------------------------------------- values

  /** The version, and then the JSON. */
  public static byte[] stored(long version, Value value) {
    return RecordOutput.borrow().raw(number(version)).json(value).giveBack();
  }

  /** As {@link #stored}. @param what names the entry @throws HoldfastException if no entry can have this value */
  public static byte[] storable(long version, Value value, Supplier<String> what) {
    byte[] stored;
    try {
      stored = stored(version, value);
    } catch (MalformedValue e) {
      throw new Failed("TypeError", what.get() + " cannot be kept: " + e.getMessage());
    }
    if (lengthOfJson(stored) > LARGEST_VALUE) {
      throw new TooLarge(what.get() + " has " + lengthOfJson(stored) + " bytes as JSON, and the limit is "
          + LARGEST_VALUE + "; divide it among several entries");
    } else if (isTooDeep(stored)) {
      throw new TooLarge(what.get() + " is nested more than " + DEEPEST + " levels deep; make it flatter");
    }
    References.in(value, reference -> {
      if (Names.isAnonymous(reference.name())) { // nobody searches the disk for what keeps such an object alive
        throw new BadArguments(what.get() + " refers to an object without a name; give that object a name");
      }
    });
    return stored;
  }

  static boolean isTooDeep(byte[] stored) {
    return stored.length > 2 * DEEPEST && depthOf(stored) > DEEPEST;
  }

  private static int depthOf(byte[] stored) {
    int deepest = 0;
    int depth = 0;
    boolean isInText = false;
    for (int i = lengthOfNumber(stored); i < stored.length; i++) {
      switch (stored[i]) {
        case '\\' -> i++;
        case '"' -> isInText = !isInText;
        case '[', '{' -> depth += isInText ? 0 : 1;
        case ']', '}' -> depth -= isInText ? 0 : 1;
        default -> { }
      }
      deepest = Math.max(deepest, depth);
    }
    return deepest;
  }

  public static long versionOf(byte[] stored) {
    return numberIn(stored);
  }

  public static Value valueOf(byte[] stored) {
    return PlainJson.fromBytes(stored, lengthOfNumber(stored));
  }

  static int lengthOfJson(byte[] stored) {
    return stored.length - lengthOfNumber(stored);
  }

  /** What an entry counts for in limits and quotas. @param stored null if there is no such entry */
  public static int weigh(byte[] key, byte[] stored) {
    return stored == null || stored == REMOVED ? 0 : key.length + lengthOfJson(stored);
  }

  public static StoredEntry shown(Map.Entry<byte[], byte[]> entry) {
    return new StoredEntry(keyOf(entry.getKey()), versionOf(entry.getValue()), valueOf(entry.getValue()));
  }
}
