package io.holdfast.simulation;

import io.holdfast.actor.state.StateCalls;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StoredEntry;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Operators edit states and entries, and give customers earlier books with {@code revert_actor}. Each command takes
 * effect as a whole, once, and only on the state that its operator has seen. So it is refused if the customer has
 * changed meanwhile (docs/operations.md). The books stand in for the history, which needs the log's files.
 */
final class EditsWorkload extends Workload {
  private final Goal state = new Goal("a state is edited");
  private final Goal entry = new Goal("an entry is edited");
  private final Goal reverted = new Goal("a customer is reverted");
  private final Goal revived = new Goal("a revert brings a deleted customer back");
  private final Goal converted = new Goal("a revert converts the values of another version");
  private final Map<String, Book> targets = new HashMap<>(); // of the reverts, by id

  EditsWorkload(Scene scene) {
    super(scene);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    Book seen = books.all().stream().filter(book -> !book.exists() && book.index() > 0).findFirst()
        .orElse(books.of(anyCustomer())); // a deleted customer first, because it soon begins anew
    List<String> changes = List.of("note=" + id);
    Future<?> act = switch (seen.exists() ? world.random.nextInt(4) : Math.min(1, seen.index())) {
      case 0 -> book(client, id, seen.actor());
      case 1 -> revert(client, id, seen, world.any(books.history(seen.actor())));
      case 2 -> edit(client, id, seen, seen.withState(seen.state().withNote(id)), "mend_state", changes);
      default -> {
        String key = world.any(List.copyOf(seen.lines().keySet()));
        yield edit(client, id, seen, seen.withLine(key, seen.lines().get(key).withNote(id)), "mend_entry",
            Customer.LINES, key, changes);
      }
    };
    return act.recover(tolerate(e -> isTooNew(seen, e))).compose(done -> scene.readStatement(client, seen.actor()));
  }

  private Future<?> revert(SimulatedClient client, String id, Book seen, Book past) {
    targets.put(id, past);
    if (!past.exists()) {
      return seen.exists() ? edit(client, id, seen, past, "revert_actor", null, List.of()) : Future.succeededFuture();
    }
    Book.Stored noted = past.state().withNote(id); // tells this revert from others to the same book
    List<StoredEntry> put = past.lines().entrySet().stream().filter(line -> !seen.lines().entrySet().contains(line))
        .map(line -> new StoredEntry(Value.of(line.getKey()), line.getValue().version(), line.getValue().value()))
        .toList();
    List<Value> removed = seen.lines().keySet().stream().filter(key -> !past.lines().containsKey(key))
        .<Value>map(Value::of).toList();
    return edit(client, id, seen, past.withState(noted), "revert_actor",
        new PastValue(noted.version(), noted.value(), Optional.empty()),
        List.of(new ChangedEntries(Customer.LINES, false, put, removed)))
        .recover(tolerate(e -> isTooNew(past, e)));
  }

  /** Values of version 2 do not fit version 1, which refuses them (docs/states.md and docs/history.md). */
  private static boolean isTooNew(Book book, Throwable failure) {
    return !book.hasOnlyVersion(1) && failure instanceof BadArguments && Scene.comesFromOlderClass(failure);
  }

  @Override
  void changed(BookChange change) {
    if (change.deletes() || change.operation().equals(StateCalls.REVERT) && !targets.containsKey(change.id())) {
      return;
    }
    switch (change.operation()) {
      case StateCalls.MEND -> state.reach(change.actor());
      case StateCalls.MEND_ENTRY -> entry.reach(change.actor());
      case StateCalls.REVERT -> (!targets.get(change.id()).hasOnlyVersion(change.after().state().version()) ? converted
          : change.before().exists() ? reverted : revived).reach(change.actor());
      default -> { }
    }
  }
}
