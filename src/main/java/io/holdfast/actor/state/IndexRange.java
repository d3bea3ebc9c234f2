package io.holdfast.actor.state;

import io.holdfast.schema.Fields.Field;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.SortKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The rows of an index among which a search has all its matches, apart from the undecided ones.
 *
 * @param equal how many of its first paths the conditions fix
 * @param prefix the keys of those
 * @param low the bound of what follows the prefix
 * @param isSorted whether the next path is the first of the search's order
 */
@ApiStatus.Internal
public record IndexRange(IndexSchema index, int equal, String prefix, String low, String high, boolean isSorted) {
  private static final String LOWEST = IndexSchema.UNDECIDED + SortKey.ABOVE;

  /** A condition that an index could serve: the fields of its path, and the {@link SortKey} of its value. */
  record KeyBound(List<Field> column, String operator, String key) {
    boolean isEquality() {
      return operator.startsWith("=");
    }
  }

  /** Returns the indexes that narrow or sort a search, the best first. The order may be null. */
  static List<IndexRange> among(List<IndexSchema> indexes, List<KeyBound> bounds, List<Field> order) {
    return indexes.stream().map(index -> of(index, bounds, order)).filter(each -> each.worth() > 0)
        .sorted(Comparator.comparingInt(IndexRange::worth).reversed().thenComparingInt(IndexRange::open)).toList();
  }

  private static IndexRange of(IndexSchema index, List<KeyBound> bounds, List<Field> order) {
    String prefix = "";
    for (int equal = 0; equal < index.columns().size(); equal++) {
      List<Field> column = index.columns().get(equal);
      List<KeyBound> own = bounds.stream().filter(each -> each.column.equals(column)).toList();
      Optional<KeyBound> fixed = own.stream().filter(KeyBound::isEquality).findFirst();
      if (fixed.isEmpty()) {
        return new IndexRange(index, equal, prefix, edges(own, ">").max(String::compareTo).orElse(LOWEST),
            edges(own, "<").min(String::compareTo).orElse(own.isEmpty() ? SortKey.ABOVE : SortKey.NULL),
            column.equals(order));
      }
      prefix += fixed.get().key;
    }
    return new IndexRange(index, index.columns().size(), prefix, LOWEST, SortKey.ABOVE, false);
  }

  private static Stream<String> edges(List<KeyBound> bounds, String side) {
    return bounds.stream().filter(each -> each.operator.startsWith(side)).map(each ->
        (each.operator.endsWith("=") || SortKey.mayBeCut(each.key)) == side.equals("<") ? each.key + SortKey.ABOVE
            : each.key);
  }

  /** The paths of an index that would serve a search; empty if none could. */
  static List<String> ideal(List<KeyBound> bounds, List<Field> order) {
    return Stream.concat(bounds.stream().filter(KeyBound::isEquality).map(KeyBound::column),
        order != null ? Stream.of(order)
            : bounds.stream().filter(each -> !each.isEquality()).limit(1).map(KeyBound::column))
        .distinct().limit(IndexSchema.MOST_PATHS)
        .map(column -> column.stream().map(field -> field.name().value()).collect(Collectors.joining("."))).toList();
  }

  /** How many paths follow the prefix. */
  public int open() {
    return index.columns().size() - equal;
  }

  private int worth() {
    return 4 * equal + (isSorted ? 2 : 0) + (high.equals(SortKey.ABOVE) ? 0 : 1);
  }
}
