package io.holdfast.overview;

import java.util.List;
import java.util.Optional;

/**
 * One change of the state or the entries of an actor.
 *
 * @param timeMs in milliseconds since 1970, by the clock of the leader
 * @param number the number that the state had until the next change; 0 if there is no state after this change
 * @param difference for people, such as {@code balance 100 -> 150}; long values and long lists are cut
 * @param before the state; empty if there was none, or if no values were asked for. So is {@code after}
 * @param entries those that differ; none if no values were asked for
 * @param continued whether this only adds entries to the change before it, which did not fit into its page
 * @param transaction empty if no other object has changed together with the actor
 */
public record ActorChange(String actor, long timeMs, String operation, ChangeCaller by, long number,
    List<String> difference, Optional<PastValue> before, Optional<PastValue> after, List<EntryChange> entries,
    boolean continued, Optional<ChangeTransaction> transaction) {
}
