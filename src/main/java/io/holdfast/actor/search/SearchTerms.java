package io.holdfast.actor.search;

import io.holdfast.actor.state.StateColumn;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.schema.SortKey;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a search asks of every partition.
 *
 * @param names in their order: single ones, and beginnings that end with a star
 * @param orderBy paths, each with a minus if it descends
 * @param limit of the page; 0 for totals
 * @param showsConverted whether states come as the conditions have seen them, and not as they are stored
 */
@ApiStatus.Internal
public record SearchTerms(String type, List<String> names, List<Value> where, List<String> orderBy, List<String> sum,
    int limit, boolean showsConverted) {
  private static final int MOST_ORDERS = 4;
  private static final int MOST_SUMS = 8;

  /** Throws if there are too many paths. */
  public SearchTerms {
    if (orderBy.size() > MOST_ORDERS || sum.size() > MOST_SUMS) {
      throw new TooLarge("a search sorts by at most " + MOST_ORDERS + " paths, and adds up at most " + MOST_SUMS
          + "; leave some out");
    } else if (Stream.concat(orderBy.stream(), sum.stream()).anyMatch(Objects::isNull)) {
      throw new BadArguments("null is not a path into a state; write the name of a component");
    }
  }

  /** The paths that it reads of each state that matches. */
  public List<String> paths() {
    return limit == 0 ? sum : orderBy.stream().map(path -> path.startsWith("-") ? path.substring(1) : path).toList();
  }

  public boolean descends(int path) {
    return path < orderBy.size() && orderBy.get(path).startsWith("-");
  }

  /** The place of an actor in the order. Names break ties, in the direction of the first path. */
  public String keyOf(String actor, List<StateColumn> columns) {
    StringBuilder key = new StringBuilder();
    for (int i = 0; i < columns.size(); i++) {
      key.append(directed(columns.get(i).key(), i));
    }
    return key.append(directed(SortKey.ofName(actor), 0)).toString();
  }

  private String directed(String key, int path) {
    return descends(path) ? SortKey.reversed(key) : key;
  }
}
