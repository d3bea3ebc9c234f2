package io.holdfast.overview;

import java.util.List;
import java.util.Optional;

/**
 * One page of a sorted search for actors.
 *
 * @param next pass this as {@code after} to get the next page; empty on the last page
 * @param read how many states the hosts have read for this page
 * @param index the paths of the index that all partitions have used; empty if one has used none
 */
public record SortedStates(List<StoredState> states, Optional<String> next, long read, List<String> index) {
}
