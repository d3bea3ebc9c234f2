package io.holdfast.simulation;

import io.vertx.core.Future;
import java.util.List;

/**
 * Customers delete themselves, or an operator deletes them. Nothing of their state and entries comes back with the
 * next booking, and the message that was sent with the deletion arrives.
 */
final class DeletionsWorkload extends Workload {
  private final Goal closed = new Goal("a customer deletes itself");
  private final Goal deleted = new Goal("an operator deletes a customer");
  private final Goal reopened = new Goal("a deleted customer begins anew");

  DeletionsWorkload(Scene scene) {
    super(scene);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    // A customer with stored calls comes first, because a deletion has more to get wrong there.
    List<String> busy = Customer.NAMES.stream().filter(actor -> !books.isAtRest(actor)).toList();
    Book seen = books.of(busy.isEmpty() || scene.target != null ? anyCustomer() : world.any(busy));
    Future<?> act = switch (seen.exists() ? world.random.nextInt(busy.isEmpty() ? 6 : 4) : -1) {
      case 0 -> close(client, id, seen);
      case 1 -> edit(client, id, seen, seen.deleted(), "mend_state", List.of(), null, null, true);
      default -> book(client, id, seen.actor());
    };
    return act.compose(done -> scene.readStatement(client, seen.actor()));
  }

  /** During the day, a deleted customer begins anew before it could go to disk. */
  @Override
  void beforeRest(SimulatedClient client) {
    books.all().stream().filter(Book::exists).limit(world.any(List.of(0, 1, Customer.NAMES.size())))
        .forEach(seen -> world.await("a deletion", close(client, "last of " + seen.actor(), seen)));
  }

  private Future<?> close(SimulatedClient client, String id, Book seen) {
    return attempt(client, id, seen.actor(), "close", id, cluster.ledger).onSuccess(hasRun -> {
      world.require(!books.since(seen).allMatch(Book::exists), () -> id + " has not deleted " + seen.actor());
      if (hasRun) {
        promises.sent(id);
      }
    });
  }

  @Override
  void changed(BookChange change) {
    if (change.deletes()) {
      (change.operation().equals("close") ? closed : deleted).reach(change.actor());
    } else if (!change.before().exists() && change.before().index() > 0) {
      reopened.reach(change.actor());
    }
  }
}
