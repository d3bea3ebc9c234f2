package io.holdfast.overview;

import java.util.Map;
import java.util.Optional;

/**
 * The idempotency keys that one step has freed.
 *
 * @param counts by the type of the error that repeats got; {@code done} for calls that had succeeded
 * @param next pass it as {@code after} for the next step; empty if this is the last
 */
public record FreedKeys(Map<String, Long> counts, Optional<String> next) {
}
