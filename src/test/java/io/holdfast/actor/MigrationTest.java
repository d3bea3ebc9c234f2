package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.Savings.Cents;
import io.holdfast.actor.Savings.FirstSavings;
import io.holdfast.actor.Savings.NotedSavings;
import io.holdfast.actor.Savings.SecondSavings;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.ChangesTo;
import io.holdfast.model.StateVersion;
import io.holdfast.overview.VersionUse;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrations forwards and backwards, in the kit. */
class MigrationTest {
  /** More than two steps take. */
  private static final int MANY = 1_100;

  private final ActorKit<Savings> kit = ActorKit.of(FirstSavings.class, "1");
  private final Savings savings = kit.actor();

  @StateVersion(2)
  @ChangesTo("changes")
  static final class FedSavings extends SecondSavings {
  }

  @StateVersion(2)
  static final class OneWaySavings extends SecondSavings {
    OneWaySavings() {
      entries("more", String.class, String.class).upgradeWith((version, value) -> "");
    }
  }

  @StateVersion(2)
  static final class ForgetfulEntries extends SecondSavings {
    private final Entries<Integer, Long> tenths = entries("tenths", Integer.class, Long.class)
        .upgradeWith((version, whole) -> 10 * (Long) whole).downgradeWith((version, value) -> value);

    @Override
    public Future<Long> book(int firstKey, int keys, long euros) {
      tenths.put(firstKey, 10 * euros);
      return super.book(firstKey, keys, euros);
    }
  }

  /** Its conversions are right, although no value comes back as it was. */
  @StateVersion(2)
  static final class RestlessEntries extends SecondSavings {
    private static final AtomicLong CLOCK = new AtomicLong();
    private final Entries<Integer, Long> times = entries("times", Integer.class, Long.class)
        .upgradeWith((version, time) -> (Long) time).downgradeWith((version, time) -> CLOCK.incrementAndGet());
    private final Entries<Integer, Double> degrees = entries("degrees", Integer.class, Double.class)
        .upgradeWith((version, value) -> Math.nextUp((Double) value)).downgradeWith((version, value) -> value);

    @Override
    public Future<Long> book(int firstKey, int keys, long euros) {
      times.put(firstKey, 0L);
      degrees.put(firstKey, 36.6);
      return super.book(firstKey, keys, euros);
    }
  }

  private ActorKit<Savings> deploy(Class<? extends Actor<?>> type) {
    return kit.restart(Actors.of(type));
  }

  @Test
  void statesAndEntriesAreCountedUntilTheyAreConverted() {
    savings.book(0, MANY, 3);
    kit.actor(Savings.class, "2").book(0, 0, 4);
    assertThat(deploy(SecondSavings.class).use().versions()).contains(new VersionUse(2, false, 2, 1));
    savings.book(0, 1, 3);
    assertThat(kit.restart().use().versions()).contains(new VersionUse(2, false, 1, 1));
    assertThat(kit.migrate().use().versions()).isEmpty();
    assertThat(kit.entries("lines", Integer.class, Cents.class).values()).hasSize(MANY).containsOnly(new Cents(300));
  }

  @Test
  void changesToHearsOfAConversionButNotOfItsRepeat() {
    savings.book(0, 1, 3);
    assertThat(deploy(FedSavings.class).migrate().migrate().sent()).singleElement()
        .extracting(change -> ValueJson.toText(change.args())).asString()
        .contains("\"state\":{\"cents\":300}", "\"value\":{\"cents\":300}");
  }

  @Test
  void anUpgradeThatThrowsForTheLastEntryLeavesTheWholeActorAsItWas() {
    savings.book(0, MANY, 3);
    savings.book(MANY, 1, Savings.NO_UPGRADE);
    assertThatThrownBy(deploy(SecondSavings.class)::migrate).hasMessageContainingAll("entry 1100", "an odd amount");
    deploy(FirstSavings.class);
    assertThat(savings.booked(0).result()).isEqualTo(3);
  }

  @Test
  void whatTheLaterClassStoresUntilItsRollbackIsDowngradedToo() {
    deploy(SecondSavings.class).actor().book(0, MANY, 3);
    kit.migrateTo(1);
    savings.book(MANY, 1, 4);
    assertThat(savings.book(0, 1, Savings.NO_DOWNGRADE).cause()).isInstanceOf(Unavailable.class);
    assertThat(kit.restart().use().versions()).contains(new VersionUse(1, true, 0, 0));

    deploy(FirstSavings.class);
    assertThat(savings.book(0, 0, 1).result()).isEqualTo(8);
    assertThat(List.of(0, MANY - 1, MANY)).map(key -> savings.booked(key).result()).containsExactly(3L, 3L, 4L);
    assertThat(kit.entries("marks", String.class, Integer.class)).containsEntry("latest", MANY);

    deploy(SecondSavings.class).actor().book(0, 0, 1);
    assertThat(kit.state(Cents.class)).contains(new Cents(900));
  }

  @Test
  void aDowngradeThatThrowsChangesNothingAndAMigrationForwardsEndsTheRollback() {
    deploy(SecondSavings.class).actor().book(0, 0, Savings.NO_DOWNGRADE);
    assertThatThrownBy(() -> kit.migrateTo(1)).hasMessageContaining("cannot downgrade the state of 'savings/1'");
    kit.migrate().actor().book(0, 0, 5);
    assertThat(kit.state(Cents.class)).contains(new Cents(300));
    assertThatThrownBy(() -> kit.migrateTo(3)).hasMessageContaining("deploy that version first");
  }

  @ParameterizedTest
  @ValueSource(classes = {Savings.ForgetfulSavings.class, ForgetfulEntries.class})
  void aDowngradeThatDoesNotUndoItsUpgradeStoresNothing(Class<? extends Actor<?>> type) {
    deploy(type).actor().book(0, 0, 0);
    kit.migrateTo(1); // zero survives it
    assertThat(savings.book(0, 0, 3).cause()).isInstanceOf(Unavailable.class).hasMessageContaining("does not undo");

    kit.migrate().actor().book(0, 0, 3);
    assertThatThrownBy(() -> kit.migrateTo(1)).hasMessageContaining("does not undo");
    assertThat(savings.book(0, 0, 1).result()).isEqualTo(4);
  }

  @Test
  void aConversionMayReadAClockAndRoundAFloat() {
    deploy(RestlessEntries.class).actor().book(0, 1, 3);
    assertThat(kit.migrateTo(1).actor().book(0, 1, 1).result()).isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(classes = {FedSavings.class, Savings.ThirdSavings.class})
  void otherCodeInPlaceOfTheRollbackStoresItsOwnVersion(Class<? extends Actor<?>> type) {
    deploy(SecondSavings.class).migrateTo(1);
    assertThat(deploy(type).actor().book(0, 0, Savings.NO_DOWNGRADE).result()).isEqualTo(Savings.NO_DOWNGRADE);
  }

  @Test
  void aMigrationKeepsTheComponentsThatItsClassDoesNotKnow() {
    deploy(NotedSavings.class).actor().book(0, 1, 3);
    assertThat(deploy(FirstSavings.class).migrate().state(Savings.NotedEuros.class))
        .contains(new Savings.NotedEuros(3, "used"));
  }

  @Test
  void entriesThatADowngradeWouldMissAreRefusedLongBeforeARollback() {
    assertThat(deploy(OneWaySavings.class).actor().book(0, 0, 1).cause()).hasMessageContaining("add downgradeWith()");
  }
}
