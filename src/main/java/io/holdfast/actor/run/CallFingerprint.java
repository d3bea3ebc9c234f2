package io.holdfast.actor.run;

import static io.holdfast.actor.run.FirstCallForm.text;

import io.holdfast.model.Arguments;
import io.holdfast.model.call.IdempotencyKey;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.forms.Canonical;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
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
 * the arguments as they were sent. Version 0.5 writes and compares only the first two.
 */
final class CallFingerprint {
  private static final int ID_BYTES = 15;
  /** It is only compared with that of one earlier call by the same user. */
  private static final int FINGERPRINT_BYTES = 9;
  private static final int PART = FINGERPRINT_BYTES * 4 / 3; // in base64
  private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(() -> {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  });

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
    return first(operation, named, parameters) + first(operation, named(arguments, Fields.UNKNOWN), Fields.UNKNOWN)
        + hash(text(Canonical.exact(named, parameters), beginning(operation)), FINGERPRINT_BYTES);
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
    Map<Value, Value> byName = new LinkedHashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      Value name = arguments.name(i) != null ? Value.of(arguments.name(i))
          : i < all.size() && !all.get(i).isKeywordOnly() ? all.get(i).name() : Value.of(i);
      if (arguments.value(i) != null) {
        byName.put(name, arguments.value(i));
      }
    }
    return new DictValue(byName);
  }

  private static StringBuilder beginning(String first) {
    return text(first, new StringBuilder(2 * FirstCallForm.USUAL_LENGTH));
  }

  private static String hash(StringBuilder canonical, int bytes) {
    byte[] digest = SHA_256.get().digest(canonical.toString().getBytes(StandardCharsets.UTF_8));
    return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(digest, bytes));
  }
}
