package io.holdfast.overview;

import java.util.List;
import java.util.Optional;

/**
 * One page of the calls that actors have stored.
 *
 * @param next pass this as {@code after} to get the next page; empty on the last page
 */
public record StoredCallPage(List<StoredCall> calls, Optional<String> next) {
}
