package io.holdfast.simulation;

import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.holdfast.overview.StoredState;
import io.holdfast.simulation.Customer.Sum;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Clients ask for sorted pages and for totals, with conditions and orders that an index may or may not serve. A page is
 * sorted, shows states that were committed meanwhile, and has every match that has kept its place. Totals take each
 * customer once, with a state that it has had meanwhile.
 */
final class SortingWorkload extends Workload {
  private final Goal indexed = new Goal("an index serves a page");
  private final Goal scanned = new Goal("no index serves a page");
  private final Goal continued = new Goal("a page follows a cursor");
  private final Goal mixed = new Goal("a page sorts a state that another version has stored");
  private final Goal oldReader = new Goal("an index serves a reader of version 1 with a state of version 2");
  private final Goal counted = new Goal("an index serves totals");
  private final Goal tagged = new Goal("an index of elements serves a page");

  /** A search, and what it means for the books. */
  private final class DrawnSearch {
    final long version = world.any(List.of(1L, storedVersion(), storedVersion()));
    final List<List<Object>> where = new ArrayList<>();
    final List<String> order = new ArrayList<>();
    Predicate<Book> matches = Book::exists;
    Comparator<Book> sorting = (one, other) -> 0;

    DrawnSearch() {
      for (int i = world.random.nextInt(3); i > 0; i--) {
        String path = anyPath();
        String operator = world.any(List.of("=", "=", "<", "<=", ">", ">="));
        Book like = books.of(anyCustomer());
        Book other = books.of(anyCustomer());
        if (world.random.nextInt(3) == 0) {
          List<Integer> tags = world.random.ints(1 + world.random.nextInt(3), 0, 4).boxed().toList();
          where.add(tags.size() == 1 ? List.of("tags", "=", tags.get(0)) : List.of("tags", "in", tags));
          matches = matches.and(book -> book.state().sum().tags().stream().anyMatch(tags::contains));
        } else if (like.exists() && other.exists() && world.random.nextInt(3) == 0) {
          where.add(List.of(path, "in", List.of(part(like, path), part(other, path))));
          matches = matches.and(book -> compare(book, like, path) == 0 || compare(book, other, path) == 0);
        } else if (like.exists()) {
          where.add(List.of(path, operator, part(like, path)));
          matches = matches.and(book -> operator.indexOf("<=>".charAt(1 + compare(book, like, path))) >= 0);
        }
      }
      for (int i = world.random.nextInt(3); i > 0; i--) {
        String path = anyPath();
        int sign = world.any(List.of(1, -1));
        order.add((sign < 0 ? "-" : "") + path);
        sorting = sorting.thenComparing((one, other) -> sign * compare(one, other, path));
      }
      sorting = sorting.thenComparing(Book::actor, !order.isEmpty() && order.get(0).startsWith("-")
          ? Comparator.<String>reverseOrder() : Comparator.<String>naturalOrder());
    }

    String anyPath() {
      return world.any(List.of("amount", "bookings", "note"));
    }

    Object part(Book book, String path) {
      Sum state = book.state().in(version).sum();
      return path.equals("note") ? state.note() : (Object) (path.equals("amount") ? state.amount() : state.bookings());
    }

    int compare(Book one, Book other, String path) {
      return Integer.signum(part(one, path) instanceof Long number ? number.compareTo((Long) part(other, path))
          : part(one, path).toString().compareTo(part(other, path).toString()));
    }

    @Override
    public String toString() {
      return where + " by " + order + " in version " + version;
    }
  }

  SortingWorkload(Scene scene) {
    super(scene);
  }

  private long storedVersion() {
    return books.all().stream().filter(Book::exists).mapToLong(book -> book.state().version()).max().orElse(1);
  }

  @Override
  void start() {
    scene.refusals.add(call -> lacksCode(call.error()));
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    return switch (world.random.nextInt(4)) {
      case 0 -> page(client, new DrawnSearch(), "", null, Customer.NAMES.size());
      case 1 -> totals(client, new DrawnSearch());
      default -> book(client, id, anyCustomer());
    };
  }

  private Future<Void> page(SimulatedClient client, DrawnSearch search, String after, Book last, int pagesLeft) {
    List<Book> first = books.all();
    return client.command(SortedStates.class, "read_as", StateReader.of(search.version), "search_states",
        List.of("customer/", search.where, search.order, after, 1 + world.random.nextInt(3))).compose(page -> {
          Book end = last;
          for (StoredState state : page.states()) {
            Book shown = books.since(first.get(Customer.NAMES.indexOf(state.actor()))).filter(search.matches)
                .filter(book -> book.withState(book.state().in(search.version)).isShownBy(state)).findAny()
                .orElse(null);
            world.require(shown != null && (end == null || search.sorting.compare(end, shown) < 0),
                () -> "a sorted page of " + search + " has a wrong state or order: " + page);
            end = shown;
            (page.index().isEmpty() ? scanned : page.index().contains("tags") ? tagged : indexed).reach(state.actor());
            if (!page.index().isEmpty() && search.version < shown.state().version()) {
              oldReader.reach(state.actor());
            }
            Stream.of(last == null ? null : continued, shown.state().version() == search.version ? null : mixed)
                .filter(Objects::nonNull).forEach(goal -> goal.reach(state.actor()));
          }
          for (Book book : first) {
            boolean isDue = books.since(book)
                .allMatch(search.matches.and(now -> search.sorting.compare(book, now) == 0))
                && (last == null || search.sorting.compare(last, book) < 0)
                && (page.next().isEmpty() || search.sorting.compare(book, end) < 0);
            long times = page.states().stream().filter(state -> state.actor().equals(book.actor())).count();
            world.require(times == 1 || times == 0 && !isDue,
                () -> "a sorted page of " + search + " has " + book.actor() + " " + times + " times");
          }
          return page.next().isEmpty() || pagesLeft == 1 ? Future.<Void>succeededFuture()
              : page(client, search, page.next().get(), end, pagesLeft - 1);
        }).recover(tolerate(Workload::lacksCode));
  }

  private Future<?> totals(SimulatedClient client, DrawnSearch search) {
    List<Book> first = books.all();
    return client.command(StateTotals.class, "read_as", StateReader.of(search.version), "total_states",
        List.of("customer/", search.where, List.of("amount"))).onSuccess(totals -> {
          Set<List<Long>> possible = Set.of(List.of(0L, 0L));
          for (Book book : first) {
            possible = possible.stream().flatMap(sums -> books.since(book).map(now -> !search.matches.test(now) ? sums
                : List.of(sums.get(0) + 1, sums.get(1) + (Long) search.part(now, "amount"))))
                .collect(Collectors.toSet());
            if (!totals.index().isEmpty()) {
              counted.reach(book.actor());
            }
          }
          world.require(possible.contains(List.of(totals.count(), totals.sum("amount").longValueExact())),
              () -> "the books have not had these totals of " + search + ": " + totals);
        }).recover(tolerate(Workload::lacksCode));
  }

  @Override
  void check(SimulatedClient client) {
    for (int i = 0; i < 3; i++) {
      world.await("a sorted search", page(client, new DrawnSearch(), "", null, Customer.NAMES.size()));
      world.await("totals", totals(client, new DrawnSearch()));
    }
  }
}
