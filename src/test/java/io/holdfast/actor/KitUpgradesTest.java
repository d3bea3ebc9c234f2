package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Dues.DuesInCents;
import io.holdfast.actor.Dues.DuesInEuros;
import io.holdfast.actor.Dues.Owed;
import io.holdfast.actor.Savings.Cents;
import io.holdfast.actor.Savings.Euros;
import io.holdfast.actor.Savings.NotedEuros;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.SharedType;
import io.holdfast.model.StateVersion;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What a kit shows and reports when a class gets a new version. Python has {@code test_kit_upgrades.py}. */
class KitUpgradesTest {
  private static final Actors IN_CENTS = Actors.of(DuesInCents.class);

  private final ActorKit<Dues> kit = ActorKit.of(DuesInEuros.class, "1");

  @SharedType("dues")
  @StateVersion(2)
  interface LaterDues {
    Future<Void> dueCents(long cents);
  }

  record OwedCents(long amount) {
  }

  @StateVersion(2)
  static class LaterDuesActor extends Actor<OwedCents> implements LaterDues {
    @Override
    protected OwedCents initial() {
      return new OwedCents(0);
    }

    @Override
    protected OwedCents upgrade(long version, Map<String, Object> parts) {
      return new OwedCents(100 * (Long) parts.get("amount"));
    }

    @Override
    public Future<Void> dueCents(long cents) {
      remind("due", Duration.ofDays(30), LaterDues::dueCents, cents);
      return Future.succeededFuture();
    }
  }

  private static ActorKit<Savings> savingsAfter(Class<? extends Actor<?>> next, long euros) {
    ActorKit<Savings> savings = ActorKit.of(Savings.FirstSavings.class, "1");
    savings.actor().book(0, 1, euros);
    return savings.restart(Actors.of(next));
  }

  private List<Long> amounts() {
    return List.of(kit.state(Owed.class).orElseThrow().amount(),
        kit.entries("months", String.class, Long.class).get("may"),
        kit.entries("months", String.class, long.class).get("may"));
  }

  @Test
  void everyReaderSeesTheUpgradeAndStoresNothing() {
    kit.actor().due(30);
    assertThat(kit.restart(IN_CENTS).states(Owed.class).where("amount", 3_000).toList())
        .containsExactly(new KitSearch.KitState<>("1", new Owed(3_000)));
    assertThat(kit.states(Owed.class).totals("amount").sum("amount").longValue()).isEqualTo(3_000);
    assertThat(amounts()).containsOnly(3_000L);
    kit.restart(Actors.of(DuesInEuros.class));
    assertThat(amounts()).containsOnly(30L);
  }

  @Test
  void eachRecordShowsItsOwnVersionAlsoDuringARollback() {
    for (ActorKit<Savings> each : List.of(savingsAfter(Savings.SecondSavings.class, 3),
        savingsAfter(Savings.SecondSavings.class, 3).migrate().migrateTo(1))) {
      assertThat(each.state(Euros.class)).contains(new Euros(3));
      assertThat(each.entries("lines", Integer.class, Euros.class)).containsValue(new Euros(3));
      assertThat(each.state(Cents.class)).contains(new Cents(300));
      assertThat(each.entries("lines", Integer.class, Cents.class)).containsValue(new Cents(300));
    }
  }

  @Test
  void entriesGetTheDefaultsOfNewFields() {
    assertThat(savingsAfter(Savings.NotedSavings.class, 3).entries("lines", Integer.class, NotedEuros.class))
        .containsValue(new NotedEuros(3, "none"));
  }

  @Test
  void aClassOfBothVersionsShowsWhatADowngradeHasStored() {
    kit.restart(IN_CENTS).actor().due(3_000);
    kit.migrateTo(1);
    assertThat(amounts()).containsOnly(30L);
  }

  @Test
  void ifTheUpgradeThrowsOnlyTheOldRecordShowsTheState() {
    kit.actor().due(Long.MAX_VALUE);
    assertThat(kit.restart(IN_CENTS).state(Owed.class)).contains(new Owed(Long.MAX_VALUE));
    assertThatThrownBy(() -> savingsAfter(Savings.SecondSavings.class, Savings.NO_UPGRADE).state(Cents.class))
        .hasMessageContaining("an odd amount");
  }

  @Test
  void eachKindOfWaitingCallGetsACautionAboutItsNumbers() {
    kit.stub("dues/away", call -> {
      throw new Unavailable("away");
    }).actor().plan(120).await();
    kit.actor().due(30);
    for (Actors next : List.of(IN_CENTS, IN_CENTS.withTasks(Dues.Collector.class, amount -> { }))) {
      PreflightReport report = kit.preflight(next);
      for (String calls : List.of("1 reminder", "2 messages", "1 failed message", "1 continuation", "1 task")) {
        assertThat(report.toString()).contains("caution: " + calls + " may be misread");
      }
      assertThat(report.isClean()).isFalse();
      assertThat(report.cautions()).isEqualTo(5);
      assertThat(kit.preflight(next, "dues.due@2", "dues.collect@2").cautions()).isZero();
    }
  }

  @Test
  void neitherANewOperationNorEntriesThatAreOnlyRemovedGetACaution() {
    kit.actor().due(30);
    kit.restart(Actors.of(LaterDuesActor.class)).actor(LaterDues.class, "2").dueCents(12_000);
    assertThat(kit.preflight(Actors.of(LaterDuesActor.class)).toString())
        .contains("1 reminder", "30 -> 3000", "would be ignored").endsWith("Found no problems.");
  }

  @Test
  void aSearchWithTheNewRecordHasTheVersionOfTheNewInterface() {
    kit.actor().due(30);
    assertThat(kit.restart(Actors.of(LaterDuesActor.class)).states(OwedCents.class).where("amount", 3_000).count())
        .isEqualTo(1);
  }
}
