package io.holdfast.actor.history;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Names;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.TurnPage;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jetbrains.annotations.ApiStatus;

/**
 * Asks for a page of the history of some actors.
 *
 * @param actors their names, or the beginnings of names with a star behind them
 * @param sinceMs only changes after this time
 * @param after the {@code next} of the page before; empty for the first
 * @param reverse whether the latest change comes first
 * @param values whether the changes have the whole states and entries
 */
@ApiStatus.Internal
public record HistoryQuery(List<String> actors, long sinceMs, String after, int limit, boolean reverse,
    boolean values) {
  public static final int MOST_PATTERNS = 10_000;
  public static final int LONGEST_PAGE = 10_000;
  private static final Pattern CURSOR = Pattern.compile("(\\d{1,4}):(.{0,4096})");

  /**
   * Returns the name as it is, {@code TYPE/} as {@code TYPE/*}, and a name with a star at its end as it is.
   *
   * @throws BadArguments if it matches the name of no actor
   */
  public static String pattern(String given) {
    String pattern = given == null ? "" : given.endsWith("/") && given.indexOf('/') == given.length() - 1 ? given + "*"
        : given;
    int star = pattern.indexOf('*');
    if (ActorNames.type(pattern) == null || !ActorNames.TYPE.matcher(ActorNames.type(pattern)).matches()
        || pattern.length() > Names.MAX_LENGTH + 1 || star >= 0 && star < pattern.length() - 1) {
      throw new BadArguments("'" + HoldfastException.shortened(pattern) + "' names no actors; write TYPE/KEY for one, "
          + "TYPE/ for all of a type, or the beginning of their names with a star behind it");
    }
    return pattern;
  }

  /** Returns a test of whether a name matches one of the patterns. */
  public static Predicate<String> matcher(List<String> patterns) {
    Set<String> names = Set.copyOf(patterns);
    List<String> beginnings = patterns.stream().filter(pattern -> pattern.endsWith("*"))
        .map(pattern -> pattern.substring(0, pattern.length() - 1)).toList();
    return name -> {
      for (String beginning : beginnings) {
        if (name.startsWith(beginning)) {
          return true;
        }
      }
      return names.contains(name);
    };
  }

  /**
   * Reads the page from the partition that it is in. The pages go through one partition after the other.
   *
   * @param reader gets the partition, and a query whose {@code after} is a place within that partition
   */
  public Future<TurnPage> page(PartitionLayout layout, BiFunction<Integer, HistoryQuery, Future<TurnPage>> reader) {
    if (actors.isEmpty() || actors.size() > MOST_PATTERNS) {
      throw new BadArguments("'actors' takes 1 to " + MOST_PATTERNS + " names, not " + actors.size());
    } else if (limit < 1 || limit > LONGEST_PAGE) {
      throw new BadArguments("'limit' must be 1 to " + LONGEST_PAGE + ", not " + limit);
    }
    TreeSet<Integer> partitions = partitions(layout);
    Matcher cursor = CURSOR.matcher(after.isEmpty() ? partitions.first() + ":" : after);
    if (!cursor.matches() || Integer.parseInt(cursor.group(1)) >= layout.count()) {
      throw HistoryCursor.malformed();
    }
    int partition = Integer.parseInt(cursor.group(1));
    return reader.apply(partition, after(cursor.group(2))).map(page -> page.in(partition).with(page.turns(),
        page.next().map(place -> partition + ":" + place)
            .or(() -> Optional.ofNullable(partitions.higher(partition)).map(next -> next + ":"))));
  }

  public HistoryQuery after(String cursor) {
    return new HistoryQuery(actors, sinceMs, cursor, limit, reverse, values);
  }

  /** Those in which its actors may be. */
  public TreeSet<Integer> partitions(PartitionLayout layout) {
    TreeSet<Integer> partitions = new TreeSet<>();
    for (String pattern : actors) {
      if (pattern.endsWith("*") && layout.spreadsActor(pattern)) {
        IntStream.range(0, layout.count()).forEach(partitions::add);
      } else {
        partitions.add(layout.partitionOf(pattern));
      }
    }
    return partitions;
  }
}
