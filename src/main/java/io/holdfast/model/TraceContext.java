package io.holdfast.model;

import java.util.Map;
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

  private static final Pattern PARENT_FORM = Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");
  private static final Pattern STATE_FORM = Pattern.compile("[ -~]{1,512}");

  /** Null without a valid parent. As the standard asks, a broken header is ignored and fails no call. */
  public static TraceContext of(String parent, String state) {
    return parent == null || !PARENT_FORM.matcher(parent).matches() ? null
        : new TraceContext(parent, state != null && STATE_FORM.matcher(state).matches() ? state : "");
  }

  /** The headers by name, as propagators read them. */
  public Map<String, String> headers() {
    return state.isEmpty() ? Map.of(PARENT, parent) : Map.of(PARENT, parent, STATE, state);
  }
}
