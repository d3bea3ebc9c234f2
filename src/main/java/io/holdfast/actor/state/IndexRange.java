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
 * @param prefixes the keys of those, in each combination that the conditions allow
 * @param low the bound of what follows a prefix
 * @param isSorted whether the next path is the first of the search's order
 */
@ApiStatus.Internal
public record IndexRange(IndexSchema index, int equal, List<String> prefixes, String low, String high,
    boolean isSorted) {
  private static final int MOST_PREFIXES = 4_096;
  private static final String LOWEST = IndexSchema.UNDECIDED + SortKey.ABOVE;

  /** A condition that an index could serve: the fields of its path, and the {@link SortKey} of each value. */
  record KeyBound(List<Field> column, String operator, List<String> keys) {
    boolean isEquality() {
      return operator.startsWith("=");
    }
  }

  /** Returns the indexes that narrow or sort a search, the best first. The order may be null. */
  static List<IndexRange> among(List<IndexSchema> indexes, List<KeyBound> bounds, List<Field> order) {
    return indexes.stream().map(index -> of(index, bounds, order)).filter(each -> each.worth() > 0)
        .sorted(Comparator.comparingInt(IndexRange::worth).reversed().thenComparingInt(IndexRange::open)
            .thenComparingInt(each -> each.prefixes.size())).toList();
  }

  private static IndexRange of(IndexSchema index, List<KeyBound> bounds, List<Field> order) {
    List<String> prefixes = List.of("");
    for (int equal = 0; equal < index.columns().size(); equal++) {
      List<Field> column = index.columns().get(equal);
      List<KeyBound> own = bounds.stream().filter(each -> each.column.equals(column)).toList();
      Optional<KeyBound> fixed = own.stream().filter(KeyBound::isEquality)
          .min(Comparator.comparingInt(each -> each.keys.size()));
      if (fixed.isEmpty() || prefixes.size() * fixed.get().keys.size() > MOST_PREFIXES) {
        String end = own.stream().allMatch(KeyBound::isEquality) ? SortKey.ABOVE : SortKey.NULL;
        return new IndexRange(index, equal, prefixes, edges(own, ">").max(String::compareTo).orElse(LOWEST),
            edges(own, "<").min(String::compareTo).orElse(end), column.equals(order));
      }
      prefixes = SortKey.joined(prefixes, fixed.get().keys);
    }
    return new IndexRange(index, index.columns().size(), prefixes, LOWEST, SortKey.ABOVE, false);
  }

  private static Stream<String> edges(List<KeyBound> bounds, String side) {
    return bounds.stream().filter(each -> each.operator.startsWith(side)).flatMap(each -> each.keys.stream().map(key ->
        (each.operator.endsWith("=") || SortKey.mayBeCut(key)) == side.equals("<") ? key + SortKey.ABOVE : key));
  }

  /** The paths of an index that would serve a search; empty if none could. */
  static List<String> ideal(List<KeyBound> bounds, List<Field> order) {
    List<List<Field>> lists = bounds.stream().map(KeyBound::column).filter(IndexSchema::isList).toList();
    return Stream.concat(bounds.stream().filter(KeyBound::isEquality).map(KeyBound::column),
        order != null ? Stream.of(order)
            : bounds.stream().filter(each -> !each.isEquality()).limit(1).map(KeyBound::column))
        .filter(column -> !lists.contains(column) || column.equals(lists.get(0)))
        .distinct().limit(IndexSchema.MOST_PATHS)
        .map(column -> column.stream().map(field -> field.name().value()).collect(Collectors.joining("."))).toList();
  }

  /** How many paths follow the prefix. */
  public int open() {
    return index.columns().size() - equal;
  }

  private int worth() {
    if (index.columns().stream().skip(equal).anyMatch(IndexSchema::isList)) {
      return 0; // it would miss the states whose list is empty
    }
    return 4 * equal + (isSorted ? 2 : 0) + (high.equals(SortKey.ABOVE) ? 0 : 1);
  }
}
