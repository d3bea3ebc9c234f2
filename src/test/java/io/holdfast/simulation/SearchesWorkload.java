package io.holdfast.simulation;

import io.holdfast.overview.EntryPage;
import io.holdfast.overview.StoredEntry;
import io.holdfast.overview.StoredState;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Clients search, read and follow states, and read entries, in small pages. All that they see was committed at some
 * moment of the read. What exists throughout the read comes exactly once. A later state has a higher number. A
 * search in a version compares and gives the amounts of that version.
 */
final class SearchesWorkload extends Workload {
  /** It never changes, so a reader is nearly always waiting for it when a fault strikes. */
  private static final String IDLE = "customer/idle";
  private static final int IDLE_WAIT_MS = 2_000;

  private final Goal busy = new Goal("a search finds a customer that changes meanwhile");
  private final Goal quiet = new Goal("a search finds a customer that does not change");
  private final Goal converted = new Goal("a search finds a customer that another version has stored");
  private final Goal followed = new Goal("a reader waits for the next state");
  private final Goal paged = new Goal("entries are read in several pages");
  private final Map<String, Map<Integer, Long>> numbers = new HashMap<>(); // by customer, and by the index of its book
  private SimulatedClient reader;
  private Future<?> idleWait = Future.succeededFuture();

  SearchesWorkload(Scene scene) {
    super(scene);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    Book book = books.of(anyCustomer());
    if (idleWait.isComplete()) {
      idleWait = scene.expect("the wait for " + IDLE, reader.command(StoredState.class, "actor_state", IDLE)
          .compose(read -> reader.command(StoredState.class, "actor_state", IDLE, read.number(), IDLE_WAIT_MS)));
    }
    return switch (world.random.nextInt(6)) {
      case 0 -> search(client, 0, 0);
      case 1 -> search(client, book.index() % 3, book.exists() ? book.state().euros() : 1);
      case 2 -> follow(client, book);
      case 3 -> entries(client, book, Optional.empty(), new HashSet<>());
      default -> book(client, id, book.actor());
    };
  }

  @Override
  void start() {
    scene.refusals.add(call -> lacksCode(call.error()));
    reader = scene.client("idle reader", SimulatedClient.WITHOUT_SESSION, cluster.anyReadyHost());
  }

  /** Without a version, which is 0, it asks for nothing that has a unit. */
  private Future<?> search(SimulatedClient client, long version, long leastEuros) {
    List<Book> first = books.all();
    List<String> where = leastEuros == 0 ? List.of()
        : List.of(version == 0 ? "bookings>=0" : "amount>=" + leastEuros * (version == 1 ? 1 : 100));
    Predicate<Book> matches = book -> book.exists() && (version == 0 || book.state().euros() >= leastEuros);
    int limit = 1 + world.random.nextInt(3);
    return client.search(version, "customer/", where, limit).onSuccess(found -> first.forEach(book -> {
      List<StoredState> own = found.stream().filter(state -> state.actor().equals(book.actor())).toList();
      world.require(own.size() == 1 || own.isEmpty() && !books.since(book).allMatch(matches),
          () -> "a search has found " + book.actor() + " " + own.size() + " times");
      own.forEach(state -> {
        world.require(version == 0 || state.version() == version, () -> state + " is not of version " + version);
        shown(books.since(book).filter(matches)
            .map(each -> where.isEmpty() && version == 0 ? each : each.withState(each.state().in(state.version()))),
            state);
        if (books.since(book).filter(matches).allMatch(each -> each.state().version() != state.version())) {
          converted.reach(book.actor());
        }
        (books.of(book.actor()) == book ? quiet : busy).reach(book.actor());
      });
    })).recover(tolerate(Workload::lacksCode));
  }

  private void shown(Stream<Book> possible, StoredState read) {
    List<Book> fitting = possible.filter(book -> book.isShownBy(read)).toList();
    world.require(!fitting.isEmpty(), () -> "the books have not had this meanwhile: " + read);
    if (fitting.size() == 1 && fitting.get(0).exists()) {
      int index = fitting.get(0).index();
      Map<Integer, Long> known = numbers.computeIfAbsent(read.actor(), actor -> new TreeMap<>());
      known.forEach((other, number) -> world.require(Long.compare(index, other) == Long.compare(read.number(), number),
          () -> "state " + other + " had the number " + number + ", but state " + index + " is " + read));
      known.put(index, read.number());
    }
  }

  private Future<?> follow(SimulatedClient client, Book first) {
    return client.command(StoredState.class, "actor_state", first.actor()).compose(read -> {
      shown(books.since(first), read);
      Book second = books.of(first.actor());
      return client.command(StoredState.class, "actor_state", first.actor(), read.number(), 300).onSuccess(next -> {
        shown(books.since(second), next);
        if (next.number() != read.number()) {
          followed.reach(first.actor());
        }
      });
    });
  }

  private Future<?> entries(SimulatedClient client, Book first, Optional<Value> after, Set<String> found) {
    return client.command(EntryPage.class, "actor_entries", first.actor(), Customer.LINES, null, null, null, null,
        after.orElse(null), false, 2 + first.lines().size() / 3).compose(page -> {
          for (StoredEntry entry : page.entries()) {
            String id = ((StringValue) entry.key()).value();
            Book.Stored line = Book.Stored.of(entry.version(), entry.value());
            world.require(found.add(id) && books.since(first).anyMatch(book -> line.equals(book.lines().get(id))),
                () -> entry + " of " + first.actor() + " comes twice, or differs from the books");
          }
          if (page.next().isPresent()) {
            paged.reach(first.actor());
            return entries(client, first, page.next(), found).mapEmpty();
          }
          first.lines().keySet().forEach(id -> world.require(found.contains(id)
              || books.since(first).anyMatch(book -> !book.lines().containsKey(id)),
              () -> "a read of the entries of " + first.actor() + " has missed " + id));
          return Future.succeededFuture();
        });
  }

  @Override
  void check(SimulatedClient client) {
    world.await("a search", search(client, 1, 1));
    books.all().forEach(book -> world.await("the entries", entries(client, book, Optional.empty(), new HashSet<>())));
  }
}
