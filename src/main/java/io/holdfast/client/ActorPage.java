package io.holdfast.client;

import java.util.List;
import java.util.Optional;

/**
 * One page of an {@link ActorSearch}.
 *
 * @param next pass this as {@code after} to get the next page; empty on the last page
 * @param read how many states the hosts have read for this page
 * @param index the paths of the index that all partitions have used; empty if one has used none
 * @param <S> the class of the states
 */
public record ActorPage<S>(List<ActorState<S>> states, Optional<String> next, long read, List<String> index) {
}
