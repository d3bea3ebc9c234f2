package io.holdfast.simulation;

import io.vertx.core.Future;

/** Customers pass ids on to each other and to the ledger. Each message arrives once, whatever befalls its sender. */
final class MessagesWorkload extends Workload {
  private final Goal passed = new Goal("a customer gets a message");

  MessagesWorkload(Scene scene) {
    super(scene);
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    return world.random.nextBoolean() ? change(client, id, anyCustomer(), "bring_if_even", id, cluster.ledger)
        : change(client, id, anyCustomer(), "bring", id, cluster.ledger, world.random.nextInt(3));
  }

  @Override
  void changed(BookChange change) {
    if (change.operation().startsWith("bring")) {
      promises.sent(change.id() + Customer.SENT);
      if (change.id().endsWith(Customer.SENT)) {
        passed.reach(change.actor());
      }
    }
  }
}
