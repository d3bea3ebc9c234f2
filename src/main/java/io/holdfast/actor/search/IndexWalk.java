package io.holdfast.actor.search;

import io.holdfast.actor.state.IndexRange;
import io.holdfast.actor.store.IndexRows.RowSource;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.SortKey;
import io.vertx.core.Future;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jetbrains.annotations.ApiStatus;

/**
 * Finds the actors that one slice of a search has to read, in the rows that an index has at one moment.
 *
 * <p>Between two slices, an actor may move within the index although its place in the search stays. So a slice never
 * goes on behind a row. It goes on behind a name, or behind all that ties on the first path of the order.
 */
@ApiStatus.Internal
public final class IndexWalk {
  /** A slice passes at most so many rows. If each had to pass more, a scan would cost less. */
  public static final int MOST_ROWS = 131_072;
  private static final List<String> UNDECIDED = List.of(IndexSchema.UNDECIDED);

  /**
   * What to read.
   *
   * @param names as {@link SearchTerms#names}
   * @param until the last name, or if {@code isSorted} the last key, that they cover; empty if nothing follows
   * @param index its paths; empty for a scan
   * @param durable completes when no change that has kept an actor out of the names can be lost
   */
  public record Candidates(List<String> names, boolean isSorted, Optional<String> until, List<String> index,
      Future<?> durable) {

    public static Candidates all(List<String> names) {
      return new Candidates(names, false, Optional.empty(), List.of(), Future.succeededFuture());
    }
  }

  /** The next row that the heap or the file has with one prefix, without that prefix. */
  private record NextRow(String row, String prefix, boolean isOfHeap, Iterator<String> rest) {
  }

  private final String type;
  private final Predicate<String> isWanted;
  private final IndexRange range;
  private final HeapRows heap;
  private final RowSource file;
  private final TreeSet<String> names = new TreeSet<>();
  private int rowsLeft = MOST_ROWS;
  private boolean hasMore;
  private String lastKey;

  /** It serves one call of {@link #byName} or {@link #sorted}. */
  public IndexWalk(String type, Predicate<String> isWanted, IndexRange range, HeapRows heap, RowSource file) {
    this.type = type;
    this.isWanted = isWanted;
    this.range = range;
    this.heap = heap;
    this.file = file;
  }

  /** Returns the first candidates behind that name, or null if it would have to pass more rows. */
  public Candidates byName(String after, int most, int mostRows) {
    boolean isByName = range.open() == 0; // then it can begin and end early
    if (!isByName && range.prefixes().stream()
        .mapToLong(prefix -> file.estimate(prefix + range.low(), prefix + range.high())).sum() > mostRows) {
      return null;
    }
    rowsLeft = mostRows;
    BiPredicate<String, String> taker = (row, name) -> {
      boolean isOver = name.compareTo(after) > 0 && names.add(name) && names.size() > most;
      hasMore |= isOver;
      return !isOver || !names.pollLast().equals(name);
    };
    String behind = after.startsWith(type + "/") ? SortKey.ofName(after) + SortKey.ABOVE : "";
    walk(UNDECIDED, 0, behind, SortKey.ABOVE, false, taker);
    walk(range.prefixes(), range.open(), isByName ? behind : range.low(), range.high(), false,
        taker.or((row, name) -> !isByName));
    return rowsLeft < 0 ? null : found(false, hasMore ? names.last() : null);
  }

  /**
   * Returns the candidates that follow in the order of the search, or null if too many tie or are undecided.
   *
   * @param wanted how many would do
   */
  public Candidates sorted(SearchSlice slice, int wanted, int most) {
    boolean descends = slice.terms().descends(0);
    UnaryOperator<String> directed = descends ? SortKey::reversed : UnaryOperator.identity();
    boolean isExact = range.open() == 1 && slice.terms().orderBy().size() == 1; // rows tie as the search does
    String after = max(slice.after(), slice.from().key());
    walk(UNDECIDED, 0, "", SortKey.ABOVE, false, (row, name) -> !names.add(name) || names.size() <= most);
    int enough = names.size() + wanted;
    BiPredicate<String, String> taker = (row, name) -> {
      String first = directed.apply(row.substring(0, SortKey.end(row, 0)));
      String key = first + (isExact ? directed.apply(SortKey.ofName(name)) : SortKey.ABOVE);
      if (key.compareTo(after) <= 0) {
        return true;
      } else if (first.compareTo(slice.before()) > 0) {
        return false;
      }
      hasMore = names.size() > most || names.size() >= enough && !key.equals(lastKey);
      if (!hasMore) {
        names.add(name);
        lastKey = key;
      }
      return !hasMore;
    };
    boolean isAtNull = after.startsWith(SortKey.NULL);
    String row = isAtNull ? SortKey.NULL + directed.apply(after.substring(1)) : directed.apply(after);
    String from = isExact ? row : row.substring(0, SortKey.end(row, 0));
    if (!isAtNull) {
      walkFrom(from, range.low(), min(range.high(), SortKey.NULL), descends, taker);
    }
    if (!hasMore) {
      walkFrom(isAtNull ? from : "", SortKey.NULL, range.high(), descends, taker);
    }
    return rowsLeft < 0 || names.size() > most ? null : found(true, hasMore ? lastKey : null);
  }

  private Candidates found(boolean isSorted, String until) {
    return new Candidates(List.copyOf(names), isSorted, Optional.ofNullable(until), range.index().paths(),
        heap.whenDurable(isWanted));
  }

  private void walkFrom(String from, String low, String high, boolean descends, BiPredicate<String, String> taker) {
    walk(range.prefixes(), range.open(), descends ? low : max(low, from),
        descends ? min(high, from + SortKey.ABOVE) : high, descends, taker);
  }

  /**
   * Merges the rows of all prefixes by what follows the prefix, and gives that with the actor until the taker returns
   * false. So many paths are open between prefix and name. An actor with a list may come once for each prefix.
   */
  private void walk(List<String> prefixes, int open, String low, String high, boolean descends,
      BiPredicate<String, String> taker) {
    if (low.compareTo(high) >= 0) {
      return;
    }
    Comparator<NextRow> ascending = Comparator.comparing(NextRow::row);
    Queue<NextRow> heads = new PriorityQueue<>(descends ? ascending.reversed() : ascending);
    for (String prefix : prefixes) {
      advance(heads, prefix, true, heap.rows.between(prefix + low, prefix + high, descends));
      advance(heads, prefix, false, file.between(prefix + low, prefix + high, descends));
    }
    while (!heads.isEmpty() && rowsLeft >= 0) {
      NextRow next = heads.remove();
      advance(heads, next.prefix, next.isOfHeap, next.rest);
      String name = nameIn(next.row, 0, open);
      if ((next.isOfHeap || !heap.has(name)) && --rowsLeft >= 0 && isWanted.test(name) && !taker.test(next.row, name)) {
        return;
      }
    }
  }

  private String nameIn(String row, int from, int open) {
    return open == 0 ? SortKey.nameIn(type, row, from) : nameIn(row, SortKey.end(row, from), open - 1);
  }

  private static void advance(Queue<NextRow> heads, String prefix, boolean isOfHeap, Iterator<String> rows) {
    if (rows.hasNext()) {
      heads.add(new NextRow(rows.next().substring(prefix.length()), prefix, isOfHeap, rows));
    }
  }

  private static String min(String one, String other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static String max(String one, String other) {
    return one.compareTo(other) < 0 ? other : one;
  }
}
