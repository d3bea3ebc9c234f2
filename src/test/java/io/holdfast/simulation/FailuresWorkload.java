package io.holdfast.simulation;

import io.holdfast.actor.store.ActorFact;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.MessagePage;
import io.vertx.core.Future;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Customers send messages that may be refused, and operators retry or discard them. A refused message stays listed
 * until then, also after a deletion, and takes effect at most once.
 */
final class FailuresWorkload extends Workload {
  private final Goal retried = new Goal("a failed message is retried");
  private final Goal discarded = new Goal("a failed message is discarded");

  FailuresWorkload(Scene scene) {
    super(scene);
  }

  @Override
  void start() {
    // These commands have no request id, so no host sends them to the next leader (docs/cluster.md).
    scene.refusals.add(call -> call.operation().endsWith("_messages"));
  }

  @Override
  Future<?> step(SimulatedClient client, String id) {
    String actor = anyCustomer();
    if (failedOf(actor).findAny().isEmpty() || world.random.nextInt(3) == 0) {
      return change(client, id, actor, "offer", id, ActorNames.key(anyCustomer()));
    }
    boolean retries = world.random.nextBoolean();
    return client.command(Integer.class, retries ? "retry_messages" : "discard_messages", actor)
        .onSuccess(count -> (retries ? retried : discarded).reach(actor));
  }

  private Stream<String> failedOf(String actor) {
    return books.factsOf(actor, ActorFact.MessageFailed.class).map(failed -> actor + " " + failed.number());
  }

  @Override
  void check(SimulatedClient client) {
    MessagePage listed = world.await("the failed messages", client.command(MessagePage.class, "failed_messages"));
    Set<String> logged = Customer.NAMES.stream().flatMap(this::failedOf).collect(Collectors.toSet());
    world.require(listed.messages().stream().filter(one -> !one.waits()).map(one -> one.actor() + " " + one.id())
        .collect(Collectors.toSet()).equals(logged), () -> "the failed messages are " + logged + ", not " + listed);
  }
}
