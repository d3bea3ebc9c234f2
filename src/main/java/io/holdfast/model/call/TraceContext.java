package io.holdfast.model.call;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus;

/**
 * The W3C trace context of a call.
 *
 * @param parent the header {@code traceparent}
 * @param state the header {@code tracestate}; empty for none
 */
@ApiStatus.Internal
public record TraceContext(String parent, String state) {
  public static final String PARENT = "traceparent";
  public static final String STATE = "tracestate";

  private static final String VERSION = "00";
  private static final int SAMPLED = 1;
  private static final Pattern PARENT_FORM = Pattern.compile("[ \\t]*+(?<version>(?!ff)[0-9a-f]{2})"
      + "(?<ids>-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-)(?<flags>[0-9a-f]{2})(?<more>-[^,]*+)?[ \\t]*+");
  private static final Pattern STATE_FORM = Pattern.compile("[\\t -~]{1,512}");

  /** Null without a valid parent. As the standard asks, a broken header is ignored and fails no call. */
  public static TraceContext of(String parent, String state) {
    String known = parent == null ? null : inKnownVersion(parent);
    return known == null ? null
        : new TraceContext(known, state != null && STATE_FORM.matcher(state).matches() ? state : "");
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
    return state.isEmpty() ? Map.of(PARENT, parent) : Map.of(PARENT, parent, STATE, state);
  }
}
