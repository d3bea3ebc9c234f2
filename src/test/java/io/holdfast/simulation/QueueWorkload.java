package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.Empty;
import io.holdfast.model.Caller;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Clients take items from a queue. The next call of a session confirms its item, which then never comes back. */
final class QueueWorkload extends Workload {
  private static final int ITEMS = 200;
  private static final int UNTIL_LOST_SESSIONS_END_MS = 12_000;

  private final Goal confirmation = new Goal("an item is confirmed");
  private final Set<Value> confirmed = new HashSet<>();
  private final String queue = cluster.nameIn(world.random.nextInt(promises.layout().count()), "jobs");

  QueueWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    cluster.create("queue", queue);
    world.await("the items", cluster.leader().call(Caller.anonymous(), queue, "put_many",
        Value.from(IntStream.range(0, ITEMS).boxed().toList())));
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    return client.call(queue, "get_nowait").compose(item -> {
      String session = client.session();
      if (!promises.hasEnded(session)) { // else a paused host has kept the answer, and the item went back
        got(item);
      }
      return session == null || world.random.nextInt(4) == 0 ? Future.succeededFuture()
          : change(client, id, cluster.ledger, "add", id).onSuccess(added -> {
            if (session.equals(client.session())) {
              confirmed.add(item);
              confirmation.reach(queue);
            }
          });
    }, tolerate(Empty.class::isInstance));
  }

  /** The host dies before it can tell the queue of a confirmation. Random faults seldom hit that moment. */
  private void loseSessionAt(SimulatedHost host) {
    world.await("a last item", step(cluster.client(host, 1_000), "last item"));
    scene.kill(host);
    scene.heal();
  }

  private void got(Value item) {
    world.require(!confirmed.contains(item), () -> item + " has come back, though it was confirmed");
  }

  @Override
  void check(SimulatedClient client) {
    if (promises.layout().count() > 1) { // then the queue may not have seen the call that confirmed an item
      loseSessionAt(cluster.withoutVote());
      world.run(UNTIL_LOST_SESSIONS_END_MS);
    }
    world.await("the other items", client.call(queue, "get_many", Value.of(ITEMS), Value.of(0))
        .onSuccess(rest -> ((ListValue) rest).items().forEach(this::got)).recover(tolerate(Empty.class::isInstance)));
  }
}
