package io.holdfast.model.call;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.Names;
import io.holdfast.model.SharedType;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The name of an actor is {@code TYPE/KEY}. Any text is a key: what a name cannot have is written as in a URL, with
 * {@code %} and two digits for each byte of its UTF-8.
 */
@ApiStatus.Internal
public final class ActorNames {
  /** What a type may be called. */
  public static final Pattern TYPE = Pattern.compile("[a-z][a-z0-9_]{0,99}");

  /** The type of the hidden actors that keep the answers of other objects. No class can have it. */
  public static final String KEEPERS = "holdfast.answers";
  /**
   * A fixed list and no categories of Unicode, because those grow: a key must have the same name in every client and
   * version. {@code clients/contract/README.md} has it for clients.
   */
  private static final Pattern ESCAPED = Pattern.compile("[%*\\\\'\"\\x00-\\x1F\\x7F-\\xA0\\xAD\\u0600-\\u0605\\u061C"
      + "\\u06DD\\u070F\\u0890\\u0891\\u08E2\\u1680\\u180E\\u2000-\\u200B\\u200E\\u200F\\u2028-\\u202F\\u205F-\\u206F"
      + "\\u3000\\uFEFF\\uFFF9-\\uFFFB\\x{110BD}\\x{110CD}\\x{13430}-\\x{1343F}\\x{1BCA0}-\\x{1BCA3}"
      + "\\x{1D173}-\\x{1D17A}\\x{E0001}\\x{E0020}-\\x{E007F}]");
  private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})+");
  private static final HexFormat BYTES = HexFormat.of().withPrefix("%").withUpperCase();

  private ActorNames() {
  }

  /** @throws BadArguments if the name would be too long, or the key has half of a surrogate pair */
  public static String of(String type, String key) {
    return Names.requireValid(type + "/" + escape(Objects.requireNonNull(key, "the key of an actor is null")));
  }

  /**
   * The name of the actor that has this interface and key.
   *
   * @throws IllegalArgumentException if the interface is not marked {@link SharedType}
   */
  public static String of(Class<?> declaration, String key) {
    SharedType declared = declaration.getAnnotation(SharedType.class);
    if (declared == null) {
      throw new IllegalArgumentException(declaration.getName() + " is not marked @SharedType; pass the interface of "
          + "the actor, not its class");
    }
    return of(declared.value(), key);
  }

  /**
   * Checks the target of a call that is made later, when its caller can no longer hear of a mistake.
   *
   * @param isOfActor whether only an actor can have the name
   * @throws BadArguments if no object can ever have it
   */
  public static void requireCallable(String name, boolean isOfActor) {
    try {
      if (isOfActor) {
        key(name);
      } else if (!Names.isAnonymous(name)) {
        Names.requireValid(name);
      }
    } catch (BadArguments malformed) {
      throw type(name) == null ? malformed : new BadArguments(malformed.getMessage() + ". Make the name of an actor "
          + "from its type and key: with ObjectCall.of(View.class, key, …) in Java, actor_name in Python, or "
          + "actorName in Node");
    }
  }

  private static String escape(String key) {
    return isPlain(key) ? key
        : ESCAPED.matcher(key).replaceAll(found -> BYTES.formatHex(found.group().getBytes(StandardCharsets.UTF_8)));
  }

  /** The key that a name has in this form. */
  public static String unescape(String written) {
    return ESCAPES.matcher(written).replaceAll(found ->
        Matcher.quoteReplacement(new String(BYTES.parseHex(found.group()), StandardCharsets.UTF_8)));
  }

  /** Whether it is ASCII that needs no escapes. Most keys are, and each load of an actor would pay for the patterns. */
  private static boolean isPlain(String key) {
    for (int i = 0; i < key.length(); i++) {
      char c = key.charAt(i);
      if (c < ' ' || c > '~' || c == '%' || c == '*' || c == '\\' || c == '\'' || c == '"') {
        return false;
      }
    }
    return true;
  }

  /** The hidden actor that keeps the answers of this object. It has the object's tag, and so its partition. */
  public static String keeperOf(String object, String hash) {
    int end = object.startsWith("{") ? object.indexOf('}') : -1;
    return of(KEEPERS, object.substring(0, end + 1) + hash);
  }

  /** What stands before the first slash; null if there is none. */
  public static String type(String name) {
    int slash = name.indexOf('/');
    return slash < 0 ? null : name.substring(0, slash);
  }

  /** @throws BadArguments if {@link #of} gives this name for no key: else one key could have two actors */
  public static String key(String name) {
    if (name.indexOf('/') < 0) {
      throw new BadArguments("'" + name + "' is not the name of an actor; that is TYPE/KEY");
    }
    String written = name.substring(name.indexOf('/') + 1);
    if (isPlain(written)) {
      Names.requireValid(name);
      return written;
    }
    String key = unescape(written);
    String right = of(type(name), key);
    if (!right.equals(name)) {
      throw new BadArguments("this is not the name of an actor: with that key it is '" + right + "'. Write % and what "
          + "names cannot have as in a URL, and nothing else");
    }
    return key;
  }
}
