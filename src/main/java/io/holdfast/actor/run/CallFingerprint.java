package io.holdfast.actor.run;

import io.holdfast.model.Arguments;
import io.holdfast.model.IdempotencyKey;
import io.holdfast.model.ScalarKind;
import io.holdfast.model.Schema;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ForeignValue;
import io.holdfast.value.IntValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.PythonInstance;
import io.holdfast.value.SetValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The hashes by which an actor recognises a repeated call. The journal stores them, so they must never change.
 *
 * <p>A repeat may come from another process, language or listener. So the first half of a fingerprint does not depend
 * on what differs between those: positions or names of arguments, defaults that are written out, the order in dicts and
 * sets, tuples or lists, 2 or 2.0, a decimal or its text, and an instance or the dict of its attributes. That half
 * depends on the class, which a deployment may change. So the second half has the arguments as they were sent.
 */
final class CallFingerprint {
  private static final int ID_BYTES = 15;
  /** It is only compared with that of one earlier call by the same user. */
  private static final int FINGERPRINT_BYTES = 9;
  private static final int HALF = FINGERPRINT_BYTES * 4 / 3; // in base64
  /** Dropping the trailing zeros of a longer decimal would take too long. */
  private static final int MOST_DIGITS = 1_000;
  /** The kinds that one client sends as text, and another as an instance. */
  private static final Set<ScalarKind> SPELLED = EnumSet.range(ScalarKind.DECIMAL, ScalarKind.ID);
  private static final double GREATEST_EXACT = 1L << 53;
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
    return hash(text(key.text(), text(user, new StringBuilder())), ID_BYTES);
  }

  /** Returns the id under which the tombstone of an actor keeps that key. */
  static String idAtTombstone(String actor, String id) {
    return hash(text(id, text(actor, new StringBuilder())), ID_BYTES);
  }

  /**
   * Returns the fingerprint of a call.
   *
   * @param parameters of the operation; {@link Schema#ANY} if they are not known
   */
  static String of(String operation, Arguments arguments, Schema parameters) {
    return half(operation, arguments, parameters) + half(operation, arguments, Schema.ANY);
  }

  /** Returns whether two fingerprints are those of the same call. */
  static boolean match(String one, String other) {
    return one.regionMatches(0, other, 0, HALF) || one.regionMatches(HALF, other, HALF, HALF);
  }

  private static String half(String operation, Arguments arguments, Schema parameters) {
    List<Value> names = List.copyOf(parameters.properties().keySet());
    Map<Value, Value> byName = new LinkedHashMap<>();
    for (int i = 0; i < arguments.size(); i++) {
      Value name = arguments.name(i) != null ? Value.of(arguments.name(i))
          : i < names.size() && !parameters.isKeywordOnly(names.get(i)) ? names.get(i) : Value.of(i);
      if (arguments.value(i) != null) {
        byName.put(name, arguments.value(i));
      }
    }
    return hash(entries(byName, parameters, text(operation, new StringBuilder())), FINGERPRINT_BYTES);
  }

  private static String hash(StringBuilder canonical, int bytes) {
    byte[] digest = SHA_256.get().digest(canonical.toString().getBytes(StandardCharsets.UTF_8));
    return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(digest, bytes));
  }

  /** Each form shows where it ends, so no two values have the same. */
  private static StringBuilder write(Value value, Schema schema, StringBuilder out) {
    Object meaning = meaningOf(value, schema);
    if (meaning != null) {
      return text(meaning.toString(), out.append('='));
    } else if (value instanceof StringValue string) {
      return text(string.value(), out);
    } else if (value instanceof IntValue number) {
      return out.append(number.value()).append(';');
    } else if (value instanceof FloatValue number && number.value() == Math.rint(number.value())
        && Math.abs(number.value()) <= GREATEST_EXACT) {
      return out.append((long) number.value()).append(';');
    } else if (value instanceof DictValue dict) {
      return entries(dict.entries(), schema, out);
    } else if (value instanceof ListValue list) {
      return items(list.items(), schema, schema.isSet(), out);
    } else if (value instanceof TupleValue tuple) {
      return items(tuple.items(), schema, schema.isSet(), out);
    } else if (value instanceof SetValue set) {
      return items(set.members(), schema, true, out);
    } else if (value instanceof ForeignValue foreign) {
      return foreign(foreign, schema, out);
    }
    return out.append(ValueJson.toText(value)).append(';');
  }

  /** Returns the decimal, time, duration or UUID that the value stands for, or null. */
  private static Object meaningOf(Value value, Schema schema) {
    ScalarKind kind = ScalarKind.of(schema);
    Object read = SPELLED.contains(kind) ? kind.read(value, schema) : null;
    return read instanceof BigDecimal number && number.precision() <= MOST_DIGITS ? ScalarKind.key(number) : read;
  }

  /** UTF-8 has no form for half of a surrogate pair, so surrogates are written as numbers. */
  private static StringBuilder text(String text, StringBuilder out) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (next == '"' || next == '\\' || Character.isSurrogate(next)) {
        out.append('\\').append((int) next).append(';');
      } else {
        out.append(next);
      }
    }
    return out.append('"');
  }

  /** A deployment may add a parameter or a component with a default, so a default counts as left out. */
  private static StringBuilder entries(Map<Value, Value> entries, Schema schema, StringBuilder out) {
    List<String> all = new ArrayList<>(entries.size());
    entries.forEach((key, value) -> {
      Schema.Property property = schema.property(key);
      Schema own = property != null ? property.schema() : orAny(schema.part(key));
      String written = canonical(value, own);
      if (property == null || property.absent() == null || !written.equals(canonical(property.absent(), own))) {
        all.add(canonical(property == null ? key : property.name(), Schema.ANY) + written);
      }
    });
    all.sort(null);
    return out.append('{').append(String.join("", all)).append('}');
  }

  private static StringBuilder items(Collection<Value> items, Schema schema, boolean isSet, StringBuilder out) {
    List<String> all = new ArrayList<>(items.size());
    items.forEach(item -> all.add(canonical(item, orAny(schema.items()))));
    if (isSet) {
      all.sort(null);
    }
    return out.append('[').append(String.join("", all)).append(']');
  }

  private static StringBuilder foreign(ForeignValue value, Schema schema, StringBuilder out) {
    PythonInstance instance = PythonInstance.of(value);
    if (instance == null) {
      return write(value.parts(), Schema.ANY, text(value.type(), out.append('<')));
    } else if (schema.isRecord() && instance.arguments().isEmpty() && instance.built() instanceof DictValue state) {
      return entries(state.entries(), schema, out);
    }
    return write(Value.list(Value.list(instance.arguments()), Value.list(instance.steps())), Schema.ANY,
        text(instance.name(), out.append('<')));
  }

  private static String canonical(Value value, Schema schema) {
    return write(value, schema, new StringBuilder()).toString();
  }

  private static Schema orAny(Schema schema) {
    return schema == null ? Schema.ANY : schema;
  }
}
