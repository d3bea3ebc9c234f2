package io.holdfast.overview;

import java.util.List;
import java.util.Optional;

/**
 * One page of a search for actors.
 *
 * @param next pass this as {@code after} to get the next page; empty on the last page
 */
public record StatePage(List<StoredState> states, Optional<String> next) {
}
