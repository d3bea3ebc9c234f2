package io.holdfast.actor.search;

import io.holdfast.actor.search.BestStates.RankedState;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * A bounded part of a search in one partition. The leader keeps nothing for it, so any later leader can go on.
 *
 * @param after only states whose keys are above this one are wanted
 * @param before and below this one
 */
@ApiStatus.Internal
public record SearchSlice(SearchTerms terms, String after, String before, SlicePlace from) {

  /**
   * How far a partition has come: either in the order of an index, or in that of the names.
   *
   * @param key all states up to this key were read
   * @param name all actors up to this one were read
   * @param read about how many actors that were
   * @param scans whether the slice before has found no index worth using
   */
  public record SlicePlace(String key, String name, long read, boolean scans) {
    static final SlicePlace START = new SlicePlace("", "", 0, false);
  }

  /**
   * What a slice has found.
   *
   * @param before see {@link BestStates#before}
   * @param version of the class in which it has seen the states; 0 for none
   */
  public record SliceResult(List<RankedState> states, String before, long count, List<ExactSum> sums, long read,
      List<String> index, long version, Optional<SlicePlace> next) {
  }
}
