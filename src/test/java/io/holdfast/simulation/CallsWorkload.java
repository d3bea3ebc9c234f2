package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.value.IntValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;

/** Calls of a plain object: each runs at most once, nothing acknowledged is lost, and reads are current. */
final class CallsWorkload extends Workload {
  private static final int READ_EVERY_MS = 200;

  private final Goal outlasted = new Goal("a call outlasts its leader");
  private final Goal added = new Goal("a change is acknowledged");

  CallsWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    readAgainAndAgain(scene.client("reader", SimulatedClient.WITHOUT_SESSION, cluster.leader()));
  }

  /** The other clients of a leader that is cut off soon wait for a change, and would never see it answer wrongly. */
  private void readAgainAndAgain(SimulatedClient reader) {
    world.after(READ_EVERY_MS, () -> {
      if (!scene.isResting) {
        scene.expect("a read", read(reader)).onComplete(done -> readAgainAndAgain(reader));
      }
    });
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    Consensus log = cluster.consensus(promises.layout().partitionOf(cluster.ledger));
    long term = log.term();
    return call(client, id).onSuccess(done -> {
      if (log.term() != term) {
        outlasted.reach(cluster.ledger);
      }
    });
  }

  private Future<?> call(SimulatedClient client, String id) {
    return switch (world.random.nextInt(8)) {
      case 0, 1 -> change(client, id, cluster.ledger, "add", id).onSuccess(done -> added.reach(cluster.ledger));
      case 2, 3, 4 -> change(client, id, cluster.ledger, "add_if_even", id, world.any(List.of(0, 300)))
          .recover(tolerate(e -> e instanceof Failed failed && failed.type().equals("Odd")));
      case 5 -> client.command(Value.class, "create", "counter", "{" + world.random.nextInt(5) + "}counter");
      default -> read(client);
    };
  }

  private Future<?> read(SimulatedClient client) {
    int size = promises.ledger().size();
    return client.call(cluster.ledger, "size").onSuccess(read -> promises.read(size, ((IntValue) read).value()));
  }
}
