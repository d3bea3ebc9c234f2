package io.holdfast.actor.search;

import io.holdfast.actor.state.IndexRange;
import io.holdfast.actor.store.IndexRows.RowSource;
import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.SortKey;
import io.vertx.core.Future;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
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
    if (!isByName && file.estimate(range.prefix() + range.low(), range.prefix() + range.high()) > mostRows) {
      return null;
    }
    rowsLeft = mostRows;
    BiPredicate<String, String> taker = (row, name) -> {
      boolean isOver = name.compareTo(after) > 0 && names.add(name) && names.size() > most;
      hasMore |= isOver;
      return !isOver || !names.pollLast().equals(name);
    };
    String behind = after.startsWith(type + "/") ? SortKey.ofName(after) + SortKey.ABOVE : "";
    walk(IndexSchema.UNDECIDED, 0, behind, SortKey.ABOVE, false, taker);
    walk(range.prefix(), range.open(), isByName ? behind : range.low(), range.high(), false,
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
    walk(IndexSchema.UNDECIDED, 0, "", SortKey.ABOVE, false, (row, name) -> !names.add(name) || names.size() <= most);
    int enough = names.size() + wanted;
    BiPredicate<String, String> taker = (row, name) -> {
      int at = range.prefix().length();
      String first = directed.apply(row.substring(at, SortKey.end(row, at)));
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
    walk(range.prefix(), range.open(), descends ? low : max(low, from),
        descends ? min(high, from + SortKey.ABOVE) : high, descends, taker);
  }

  /** Gives rows with their actors, until the taker returns false. So many paths are open between prefix and name. */
  private void walk(String prefix, int open, String low, String high, boolean descends,
      BiPredicate<String, String> taker) {
    if (low.compareTo(high) >= 0) {
      return;
    }
    Iterator<String> inHeap = heap.rows.between(prefix + low, prefix + high, descends);
    Iterator<String> inFile = file.between(prefix + low, prefix + high, descends);
    String ofHeap = next(inHeap);
    String ofFile = next(inFile);
    while ((ofHeap != null || ofFile != null) && rowsLeft >= 0) {
      boolean isOfHeap = ofFile == null || ofHeap != null && ofHeap.compareTo(ofFile) > 0 == descends;
      String row = isOfHeap ? ofHeap : ofFile;
      ofHeap = isOfHeap ? next(inHeap) : ofHeap;
      ofFile = isOfHeap ? ofFile : next(inFile);
      String name = nameIn(row, prefix.length(), open);
      if ((isOfHeap || !heap.has(name)) && --rowsLeft >= 0 && isWanted.test(name) && !taker.test(row, name)) {
        return;
      }
    }
  }

  private String nameIn(String row, int from, int open) {
    return open == 0 ? SortKey.nameIn(type, row, from) : nameIn(row, SortKey.end(row, from), open - 1);
  }

  private static String next(Iterator<String> rows) {
    return rows.hasNext() ? rows.next() : null;
  }

  private static String min(String one, String other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  private static String max(String one, String other) {
    return one.compareTo(other) < 0 ? other : one;
  }
}
