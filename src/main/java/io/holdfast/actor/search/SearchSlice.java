package io.holdfast.actor.search;

import io.holdfast.actor.search.BestStates.RankedState;
import io.holdfast.model.marks.AbsentIfEmpty;
import io.holdfast.overview.StatePage;
import io.holdfast.schema.SortKey;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * A bounded part of a search in one partition. The leader keeps nothing for it, so any later leader can go on.
 *
 * @param after only states whose keys are above this one are wanted
 * @param before and below this one
 * @param unsorted present if the slice is a whole page of an unsorted search
 */
@ApiStatus.Internal
public record SearchSlice(SearchTerms terms, String after, String before, SlicePlace from,
    @AbsentIfEmpty Optional<LateCheck> unsorted) {

  /**
   * An unsorted search accepts any condition that its first states make sense of, whatever the class declares.
   *
   * @param isDue whether the conditions are yet to be checked against states
   * @param isLast whether no other partition follows, which could do that
   */
  public record LateCheck(boolean isDue, boolean isLast) {
  }

  /** The page of an unsorted search that begins behind that name. */
  public static SearchSlice behind(SearchTerms terms, String name, LateCheck check) {
    return new SearchSlice(terms, "", SortKey.ABOVE, SlicePlace.behind(name), Optional.of(check));
  }

  /**
   * How far a partition has come: either in the order of an index, or in that of the names.
   *
   * @param key all states up to this key were read
   * @param name all actors up to this one were read
   * @param read about how many actors that were
   * @param scans whether the slice before has found no index worth using
   */
  public record SlicePlace(String key, String name, long read, boolean scans) {
    static final SlicePlace START = behind("");

    public static SlicePlace behind(String name) {
      return new SlicePlace("", name, 0, false);
    }
  }

  /**
   * What a slice has found.
   *
   * @param before see {@link BestStates#before}
   * @param version of the class in which it has seen the states; 0 for none
   */
  public record SliceResult(List<RankedState> states, String before, long count, List<ExactSum> sums, long read,
      List<String> index, long version, Optional<SlicePlace> next) {

    /** The page of an unsorted search. Its cursor is a name, behind this beginning. */
    public StatePage page(String beginning) {
      return new StatePage(states.stream().map(RankedState::state).toList(), next.map(at -> beginning + at.name));
    }
  }
}
