package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.run.ActorRepair;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.Arguments;
import io.holdfast.model.JavaValues;
import io.holdfast.model.ObjectCall;
import io.holdfast.model.StateModel;
import io.holdfast.overview.StoredState;
import io.holdfast.value.ListValue;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code ChangesTo}. */
class StateChangesTest {
  private final ActorKit<Sale> kit = ActorKit.of(Actors.of(Sale.FedSaleActor.class), Sale.class, "a*");

  private static List<StoredState> changes(List<ObjectCall> sent) {
    return sent.stream().filter(call -> call.object().equals(Sale.CHANGES))
        .map(call -> JavaValues.toJava(((ListValue) call.args()).items().get(0), StoredState.class)).toList();
  }

  @Test
  void aSearchGivesTheNumberOfTheLatestChangeAlsoAfterMending() {
    try (SalesTable sales = new SalesTable(null, Sale.FedSaleActor.class)) {
      sales.done(sales.sale(1).place(1));
      sales.done(sales.mend("1", "count=2"));
      List<StoredState> changes = changes(sales.host.sent());
      assertThat(changes).hasSize(2);
      assertThat(sales.search()).containsExactly(changes.get(1));
      sales.restart();
      assertThat(sales.search()).containsExactly(changes.get(1));
    }
  }

  @Test
  void changesWaitForTheirQueueAndAreThenKeptAsFailedEvenTheLargest() {
    kit.stub(Sale.CHANGES, call -> {
      throw new NoSuchObject("no queue");
    });
    assertThat(kit.actor().note("x".repeat(StateModel.MOST_BYTES - 250)).succeeded()).isTrue();
    assertThat(kit.advance(Duration.ofSeconds(2)).failed()).singleElement().matches(change -> change.waits());
    kit.stub(Sale.CHANGES, call -> {
      throw new BadArguments("it is shut down");
    });
    assertThat(kit.advance(Duration.ofSeconds(2)).failed()).singleElement().matches(change -> !change.waits());
    assertThat(kit.state(Sale.Sold.class).orElseThrow().stage()).as("refused() has not run")
        .isEqualTo(Sale.Stage.PAYING);
    assertThat(kit.stub(Sale.CHANGES, call -> null).retry(kit.failed().get(0)).failed()).isEmpty();
    assertThat(changes(kit.sent())).hasSize(2).containsOnly(changes(kit.sent()).get(0));
  }

  @Test
  void aQueueThatTakesNothingStopsChangesAtLast() {
    kit.stub(Sale.CHANGES, call -> {
      throw new Unavailable("it is full");
    });
    String large = "x".repeat(1_000_000);
    int accepted = 0;
    while (kit.actor().note(large + accepted).succeeded()) {
      assertThat(++accepted).isLessThan(20);
    }
    assertThat(kit.actor().pay().cause()).isInstanceOf(Unavailable.class).hasMessageContaining(Sale.CHANGES);
    kit.stub(Sale.CHANGES, call -> null).advance(Duration.ofSeconds(2));
    assertThat(changes(kit.sent())).hasSize(accepted);
    assertThat(kit.actor().pay().succeeded()).isTrue();
  }

  @Test
  void anActorIsDroppedOnlyWhenItsQueueKnowsThatItIsGone() {
    try (SalesTable sales = new SalesTable(null, Sale.FedSaleActor.class)) {
      sales.sale(1).place(1);
      assertThat(sales.call("1", "drop", Arguments.none()).cause()).hasMessageContaining("--delete");
      sales.host.stub(Sale.CHANGES, call -> {
        throw new Unavailable("it is full");
      });
      sales.sale(1).end();
      assertThat(sales.call("1", "drop", Arguments.none()).failed()).isTrue();
      sales.host.stub(Sale.CHANGES, call -> Integer.parseInt("refused"));
      sales.rest();
      assertThat(sales.table.use().get(0).kept()).isOne();
      assertThat(sales.call("1", "drop", Arguments.none()).failed()).as("beside a deletion that has failed").isTrue();
      sales.host.stub(Sale.CHANGES, call -> null);
      sales.done(new ActorRepair(sales.table).retry("sale/1", ""));
      sales.rest();
      sales.done(sales.call("1", "drop", Arguments.none()));
    }
  }
}
