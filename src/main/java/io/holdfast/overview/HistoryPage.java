package io.holdfast.overview;

import java.util.List;
import java.util.Optional;

/**
 * Some changes of actors, all from one partition.
 *
 * @param beginsMs the partition's log has the changes after this time, but for the gaps. 0 if it has all that were ever
 *     made; empty if none of its records has a time
 * @param latestMs the time of the latest change of any actor that was read for this page; 0 if there was none
 * @param next pass it as {@code after} for the next page; empty if this is the last
 */
public record HistoryPage(List<ActorChange> changes, Optional<Long> beginsMs, List<HistoryGap> gaps, long latestMs,
    Optional<String> next) {
}
