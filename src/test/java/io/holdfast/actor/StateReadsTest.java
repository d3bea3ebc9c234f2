package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.run.StateReads;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.Arguments;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reading one state, waiting for the next, and their numbers. */
class StateReadsTest {
  private final SalesTable sales = new SalesTable(null, Sale.SaleActor.class);

  private static Value stage(StoredState read) {
    return read.state().orElseThrow().get("stage");
  }

  @Test
  void aReadPassesARunningOperationAndMakesNoActor() {
    sales.sale(1).place(1);
    sales.sale(1).hang();
    assertThat(stage(sales.read("1"))).isEqualTo(Value.of("paying"));
    assertThat(sales.search()).containsExactly(sales.read("1"));
    assertThat(sales.read("a%2A")).matches(none -> none.number() == 0 && none.state().isEmpty()
        && none.key().equals("a*"));
    assertThat(sales.table.isInHeap("sale/a%2A")).isFalse();
  }

  @Test
  void nobodySeesAStateThatIsNotDurable() {
    sales.sale(1).place(1);
    Future<StoredState> next = sales.await("1", sales.read("1").number(), 1_000);
    sales.journal.hold();
    sales.sale(1).pay();
    Future<StoredState> read = sales.await("1", null, 0);
    Future<StatePage> page = sales.page("", 10);
    assertThat(next.isComplete() || read.isComplete() || page.isComplete()).isFalse();
    sales.journal.failWith(new IllegalStateException("the disk is broken"));
    sales.journal.keepAll();
    assertThat(next.failed() && read.failed() && page.failed()).isTrue();
  }

  @Test
  void aSearchAmongIdleActorsDoesNotWaitForTheirEventLoop() {
    sales.sale(1).place(1);
    sales.rest();
    sales.loop.run(() -> assertThat(sales.page("", 10, "count=1").map(page -> page.states().size()).result()).isOne());
  }

  @Test
  void aFormerLeaderShowsNothing() {
    sales.sale(1).place(1);
    sales.journal.failReadsWith(new IllegalStateException("another host leads"));
    assertThat(sales.await("1", null, 0).cause()).isInstanceOf(Unavailable.class);
    assertThat(sales.page("", 10).cause()).isInstanceOf(Unavailable.class);
  }

  @Test
  void aReaderWaitsForAnotherStateAndForNothingElse() {
    Future<StoredState> first = sales.await("1", 0L, 60_000);
    sales.sale(1).place(1);
    long number = first.result().number();
    Future<StoredState> quiet = sales.await("1", number, 30_000);
    Future<StoredState> paid = sales.await("1", number, 90_000);
    sales.sale(1).tell("somebody");
    sales.sale(1).payLater();
    sales.loop.advance(Duration.ofSeconds(59));
    assertThat(quiet.result()).isEqualTo(first.result());
    assertThat(paid.isComplete()).isFalse();
    sales.loop.advance(Duration.ofSeconds(1));
    assertThat(stage(paid.result())).isEqualTo(Value.of("paid"));
    Future<StoredState> gone = sales.await("1", paid.result().number(), 1_000);
    sales.call("1", "drop", Arguments.none());
    assertThat(gone.result().state()).isEmpty();
  }

  @LongTest
  @Test
  void onlySoManyReadersWait() {
    IntStream.range(0, StateReads.MOST_WAITING).forEach(each -> sales.await("1", 0L, Long.MAX_VALUE));
    assertThat(sales.await("2", 0L, 1_000).cause()).isInstanceOf(Unavailable.class).hasMessageContaining("the limit");
  }

  @Test
  void aNumberNeedsNoFactUnlessTheActorDoesMoreWithoutChangingItsState() {
    sales.sale(1).place(1);
    sales.sale(1).pay();
    assertThat(sales.table.cell("sale/1").loaded.runtime.factNumber()).isEqualTo(2);
  }

  /** Each restart gives the journal only the numbers that version 0.3 would have stored. */
  @LongTest
  @Test
  void theNumberRisesWithEachStateAndStaysWithItWhereverTheActorIs(@TempDir Path directory) {
    Random random = new Random(Seeds.of(58));
    try (SalesTable moving = new SalesTable(directory, Sale.SaleActor.class)) {
      Sale sale = moving.sale(1);
      StoredState before = moving.read("1");
      long highest = 0;
      for (int step = 1; step < 500; step++) {
        int choice = random.nextInt(12);
        switch (choice) {
          case 0 -> moving.done(sale.end());
          case 1 -> moving.done(moving.call("1", "drop", Arguments.none()));
          case 2, 3 -> moving.done(sale.tell("somebody"));
          case 4, 5 -> moving.rest();
          case 6 -> {
            if (before.state().isPresent()) { // else only the head of a real log has the number
              moving.restart();
            }
          }
          default -> moving.done(sale.place(step));
        }
        StoredState now = moving.read("1");
        if (choice > 6) {
          assertThat(now.number()).isGreaterThan(highest);
          highest = now.number();
        } else if (choice > 1) {
          assertThat(now).isEqualTo(before);
        }
        assertThat(moving.search()).hasSize(now.state().isPresent() ? 1 : 0).allMatch(now::equals);
        before = now;
      }
    }
  }
}
