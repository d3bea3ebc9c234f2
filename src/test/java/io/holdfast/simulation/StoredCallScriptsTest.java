package io.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.Actors;
import io.holdfast.cli.PreflightOrders;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Caller;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StoredCall;
import io.holdfast.overview.StoredCallPage;
import io.holdfast.simulation.SimulatedHost.Deployment;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The listing of stored calls in a divided cluster. */
@LongTest
class StoredCallScriptsTest {
  @Test
  void eachCallOfAllPartitionsIsListedOnceWithAnySizeOfPagesWhileALeaderIsLost() {
    Deployment classes = new Deployment(() -> Actors.of(PreflightOrders.FirstActor.class)
        .withTasks(PreflightOrders.Bank.class, new PreflightOrders.ClosedBank()), List.of(Ledger.TYPE));
    SimulatedCluster.run(Seeds.of(0), 4, classes, cluster -> {
      cluster.world.until("the type is known", 60_000, () -> cluster.promises.layout().spreadsActor("order/0"));
      SimulatedHost at = cluster.withoutVote();
      List<String> expected = new ArrayList<>();
      for (int key = 0; key < 12; key++) {
        String order = "order/" + key;
        cluster.world.await("an order", at.call(Caller.anonymous(), order, "place", Value.of(1), Value.of(0)));
        expected.add(order + " reminder expire");
        for (int i = 0; i < 3; i++) {
          cluster.world.await("a payment", at.call(Caller.anonymous(), order, "pay"));
          expected.addAll(List.of(order + " task charge", order + " continuation charged", order + " message move"));
        }
      }
      cluster.world.run(2_000); // the messages fail

      assertThat(list(cluster, at, "order", 1_000)).containsExactlyInAnyOrderElementsOf(expected);
      assertThat(list(cluster, at, "order", 1)).containsExactlyInAnyOrderElementsOf(expected);
      assertThat(list(cluster, at, "bank", 5)).hasSize(36).allMatch(call -> call.endsWith("task charge"));
      assertThat(list(cluster, at, "courier", 5)).isEmpty();
      IntStream.range(0, 4).mapToObj(cluster::leader).filter(leader -> leader != at).findFirst().orElseThrow().kill();
      assertThat(list(cluster, at, "order", 2)).containsExactlyInAnyOrderElementsOf(expected);
    });
  }

  private static List<String> list(SimulatedCluster cluster, SimulatedHost at, String type, int limit) {
    List<String> found = new ArrayList<>();
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      StoredCallPage page = JavaValues.toJava(cluster.world.await("a page", cluster.command(at, "stored_calls",
          Value.from(List.of(type)), Value.of(after.get()), Value.of(limit))), StoredCallPage.class);
      assertThat(page.calls().stream().map(StoredCall::id).distinct()).hasSizeLessThanOrEqualTo(limit);
      page.calls().forEach(call -> found.add(call.actor() + " " + call.kind() + " " + call.call().op()));
      after = page.next();
    }
    return found;
  }
}
