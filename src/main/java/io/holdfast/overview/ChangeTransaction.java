package io.holdfast.overview;

import java.util.List;

/**
 * The transaction in which an actor has changed together with other objects.
 *
 * @param id the same for all its changes, and unique within the partition
 * @param objects how many objects it has changed, with the actor itself
 * @param partners the names of the others: at most {@value #MOST_PARTNERS}, and only those that the user may watch
 * @param operations those that have changed its actors, each once
 */
public record ChangeTransaction(String id, int objects, List<String> partners, List<String> operations) {
  public static final int MOST_PARTNERS = 100;
}
