package io.holdfast.simulation;

import io.holdfast.model.call.ActorNames;
import io.vertx.core.Future;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Customers make requests and tasks. Exactly one continuation of each takes effect, and it tells the truth about its
 * request. After a deletion, none does (docs/requests-and-tasks.md), even if {@code revert_actor} undoes it.
 */
final class OrdersWorkload extends Workload {
  private final Goal succeeded = new Goal("then runs");
  private final Goal failed = new Goal("orElse runs");
  private final Goal dropped = new Goal("a deletion drops an outcome");
  private final Map<String, String> open = new TreeMap<>(); // the ids of requests and tasks, with their customers

  OrdersWorkload(Scene scene) {
    super(scene);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    return change(client, id, anyCustomer(), "order", id, cluster.ledger, ActorNames.key(anyCustomer()));
  }

  @Override
  void changed(BookChange change) {
    switch (change.operation()) {
      case "order" -> Stream.of(Customer.ASKED, Customer.PASSED, Customer.WORKED)
          .forEach(part -> open.put(change.id() + part, change.actor()));
      case "take" -> promises.sent(change.id() + Customer.SENT);
      case "added", "got", "cancel" -> continued(change.actor(), change.id());
      default -> {
        if (change.deletes() && open.values().removeIf(change.actor()::equals)) {
          dropped.reach(change.actor());
        }
      }
    }
  }

  private void continued(String actor, String id) {
    String part = id.substring(0, id.lastIndexOf(' '));
    world.require(open.remove(part, actor), () -> id + " ran after another continuation, or after a deletion");
    promises.sent(id + Customer.SENT);
    if (id.endsWith(Customer.OR_ELSE)) {
      promises.neverRuns(part, "its orElse ran");
      failed.reach(actor);
    } else if (!part.endsWith(Customer.WORKED)) {
      promises.acknowledged(part);
      succeeded.reach(actor);
    }
  }

  @Override
  void checkAfterDays(SimulatedClient client) {
    world.require(open.isEmpty(), () -> "no continuation has run for " + open);
  }
}
