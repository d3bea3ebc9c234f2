package io.holdfast.model.call;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The W3C trace context of a call.
 *
 * @param parent the header {@code traceparent}
 * @param state the header {@code tracestate}; empty for none
 * @param baggage the header {@code baggage}; empty for none. It has data of users, so it is never stored
 */
@ApiStatus.Internal
public record TraceContext(String parent, String state, String baggage) {
  public static final String PARENT = "traceparent";
  public static final String STATE = "tracestate";
  public static final String BAGGAGE = "baggage";

  private static final String VERSION = "00";
  private static final int SAMPLED = 1;
  private static final Pattern PARENT_FORM = Pattern.compile("[ \\t]*+(?<version>(?!ff)[0-9a-f]{2})"
      + "(?<ids>-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-)(?<flags>[0-9a-f]{2})(?<more>-[^,]*+)?[ \\t]*+");
  private static final Pattern STATE_FORM = Pattern.compile("[\\t -~]{1,512}");
  private static final Pattern BAGGAGE_FORM = Pattern.compile("[\\t -~]{1,8192}");

  /** A context without baggage. */
  public TraceContext(String parent, String state) {
    this(parent, state, "");
  }

  /** Null without a valid parent. As the standard asks, a broken header is ignored and fails no call. */
  public static TraceContext of(String parent, String state, String baggage) {
    String known = parent == null ? null : inKnownVersion(parent);
    return known == null ? null : new TraceContext(known, orEmpty(state, STATE_FORM), orEmpty(baggage, BAGGAGE_FORM));
  }

  /** The same without baggage. */
  public static TraceContext of(String parent, String state) {
    return of(parent, state, null);
  }

  /** The same from a function that finds a header by its name, or returns null. */
  public static TraceContext of(UnaryOperator<String> headers) {
    return of(headers.apply(PARENT), headers.apply(STATE), headers.apply(BAGGAGE));
  }

  private static String orEmpty(String header, Pattern form) {
    return header != null && form.matcher(header).matches() ? header : "";
  }

  /** Null if it is invalid. Of a later version, only the ids and the flag "sampled" have a known meaning. */
  private static String inKnownVersion(String parent) {
    Matcher parts = PARENT_FORM.matcher(parent);
    if (!parts.matches()) {
      return null;
    } else if (parts.group("version").equals(VERSION)) {
      return parts.group("more") == null ? parent.strip() : null;
    }
    return VERSION + parts.group("ids") + "0" + (Integer.parseInt(parts.group("flags"), 16) & SAMPLED);
  }

  /** The headers by name, as propagators read them. */
  public Map<String, String> headers() {
    Map<String, String> headers = new HashMap<>(Map.of(PARENT, parent, STATE, state, BAGGAGE, baggage));
    headers.values().removeIf(String::isEmpty);
    return headers;
  }

  /** Without the baggage, which must not reach a log. */
  @Override
  public String toString() {
    return parent;
  }
}
