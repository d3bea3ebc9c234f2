package io.holdfast.actor.run;

import static io.holdfast.actor.run.FirstCallForm.text;

import io.holdfast.model.Arguments;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.forms.Canonical;
import io.holdfast.system.Hashes;
import io.holdfast.value.DictValue;
import io.holdfast.value.RecordEntries;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.security.DigestException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * The hashes by which an actor recognises a repeated call. The journal stores them, so they must never change.
 *
 * <p>A fingerprint has three parts, and a repeat must match one. The last is of the {@link Canonical} form, so a repeat
 * may come from any language or listener. That depends on the class, which a deployment may change, so the second has
 * the arguments as they were sent. Those that version 0.5 has stored have only the first two.
 */
final class CallFingerprint {
  private static final int ID_BYTES = 15;
  /** It is only compared with that of one earlier call by the same user. */
  private static final int FINGERPRINT_BYTES = 9;
  private static final int PART = FINGERPRINT_BYTES * 4 / 3; // in base64
  private static final int FEW_ARGUMENTS = 16;
  private static final int USUAL_LENGTH = 64;
  private static final ThreadLocal<TextDigest> SHA_256 = ThreadLocal.withInitial(TextDigest::new);

  /** Hashes the UTF-8 of a text. It makes no garbage if that is short and in ASCII. */
  private static final class TextDigest {
    private final MessageDigest digest = Hashes.digest("SHA-256");
    private final byte[] buffer = new byte[512];

    /** Puts the first bytes of the hash into the target, and empties the text. */
    void take(StringBuilder text, byte[] target, int at, int count) {
      int ascii = 0;
      for (int most = Math.min(text.length(), buffer.length); ascii < most && text.charAt(ascii) < 0x80; ascii++) {
        buffer[ascii] = (byte) text.charAt(ascii);
      }
      if (ascii == text.length()) {
        digest.update(buffer, 0, ascii);
      } else {
        digest.update(text.toString().getBytes(StandardCharsets.UTF_8));
      }
      try {
        digest.digest(buffer, 0, buffer.length);
      } catch (DigestException e) {
        throw new IllegalStateException("the buffer has room for a hash", e);
      }
      System.arraycopy(buffer, 0, target, at, count);
      text.setLength(0);
    }
  }

  private CallFingerprint() {
  }

  /** Returns the name under which an actor keeps the answer for this key of this user. */
  static String idOf(String user, IdempotencyKey key) {
    return hash(text(key.text(), beginning(user)), ID_BYTES);
  }

  /** Returns the id under which the tombstone of an actor keeps that key. */
  static String idAtTombstone(String actor, String id) {
    return hash(text(id, beginning(actor)), ID_BYTES);
  }

  /** Takes {@link Fields#UNKNOWN} if the parameters are not known. */
  static String of(String operation, Arguments arguments, Fields parameters) {
    return of(operation, arguments, named(arguments, parameters), parameters);
  }

  private static String of(String operation, Arguments arguments, DictValue named, Fields parameters) {
    TextDigest digest = SHA_256.get();
    StringBuilder out = new StringBuilder(2 * USUAL_LENGTH);
    byte[] parts = new byte[3 * FINGERPRINT_BYTES];
    FirstCallForm.entries(named.entries(), parameters, text(operation, out));
    digest.take(out, parts, 0, FINGERPRINT_BYTES);
    FirstCallForm.entries(named(arguments, Fields.UNKNOWN).entries(), Fields.UNKNOWN, text(operation, out));
    digest.take(out, parts, FINGERPRINT_BYTES, FINGERPRINT_BYTES);
    text(Canonical.exact(named, parameters), text(operation, out));
    digest.take(out, parts, 2 * FINGERPRINT_BYTES, FINGERPRINT_BYTES);
    return Base64.getUrlEncoder().encodeToString(parts);
  }

  /** Returns whether two fingerprints are those of the same call. */
  static boolean match(String one, String other) {
    return IntStream.of(0, PART, 2 * PART).anyMatch(at -> one.regionMatches(at, other, at, PART));
  }

  /** The same, but also if version 0.5 has kept it, and has rounded decimals of the call. */
  static boolean matches(String kept, String operation, Arguments arguments, DictValue named, Fields parameters) {
    return match(kept, of(operation, arguments, named, parameters)) || kept.length() == 2 * PART
        && kept.startsWith(first(operation, FirstCallForm.undecoded(named, parameters), parameters));
  }

  private static String first(String operation, DictValue named, Fields parameters) {
    return hash(FirstCallForm.entries(named.entries(), parameters, beginning(operation)),
        FINGERPRINT_BYTES);
  }

  /** An argument without a parameter has its position as its name. */
  static DictValue named(Arguments arguments, Fields parameters) {
    List<Field> all = parameters.all();
    Value[] names = new Value[arguments.size()];
    Value[] values = new Value[names.length];
    // A record is searched from its start, and has no name twice.
    boolean isRecord = names.length <= FEW_ARGUMENTS && arguments.positionalCount() == names.length;
    for (int i = 0; i < names.length; i++) {
      names[i] = arguments.name(i) != null ? Value.of(arguments.name(i))
          : i < all.size() && !all.get(i).isKeywordOnly() ? all.get(i).name() : Value.of(i);
      values[i] = arguments.value(i);
      isRecord &= values[i] != null;
    }
    if (isRecord) {
      return RecordEntries.dict(names, values);
    }
    Map<Value, Value> byName = new LinkedHashMap<>();
    for (int i = 0; i < names.length; i++) {
      if (values[i] != null) {
        byName.put(names[i], values[i]);
      }
    }
    return new DictValue(byName);
  }

  private static StringBuilder beginning(String first) {
    return text(first, new StringBuilder(USUAL_LENGTH));
  }

  private static String hash(StringBuilder canonical, int bytes) {
    byte[] hash = new byte[bytes];
    SHA_256.get().take(canonical, hash, 0, bytes);
    return Base64.getUrlEncoder().encodeToString(hash);
  }
}
