package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.actor.state.StateCalls.StateMend;
import io.holdfast.actor.state.StateMending;
import io.holdfast.actor.worker.WorkerClass;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.NoSuchObject;
import io.holdfast.error.HoldfastException.StaleToken;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StoredState;
import io.holdfast.types.pool.ActorEffects;
import io.holdfast.types.pool.ActorOutcome;
import io.holdfast.types.pool.ActorTurn;
import io.holdfast.types.pool.SharedPool;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StateMendingTest {
  private final SalesTable sales = new SalesTable(null, Sale.SaleActor.class);
  private final Sale sale = sales.sale(1);

  StateMendingTest() {
    sale.place(24);
  }

  private Sale.Sold sold() {
    return JavaValues.toJava(sales.read("1").state().orElseThrow(), Sale.Sold.class);
  }

  private StateMend whole(DictValue state, Long version) {
    return new StateMend(sales.read("1").number(), List.of(), Optional.of(state), Optional.ofNullable(version), false);
  }

  @Test
  void wordsBecomeWhatTheClassHasAndTheLoadedActorSeesThem() {
    sales.done(sales.mend("1", "stage=CANCELLED", "count=3", "total=12.50", "placedAt=2027-01-01T10:00Z",
        "town.zip=12345", "note=true", "items.tea=2", List.of("town.name", "Bonn")));
    assertThat(sold()).isEqualTo(new Sale.Sold(Sale.Stage.CANCELLED, 3, new BigDecimal("12.50"),
        Instant.parse("2027-01-01T10:00:00Z"), new Sale.Town("Bonn", "12345"), Optional.of("true"), Map.of("tea", 2)));
    assertThat(sale.actorState().result()).isEqualTo("CANCELLED 3");
    assertThat(sale.add("apple").result()).as("a TreeMap still sorts").containsExactly("apple", "tea");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      stage=LOST     | one of PAYING, PAID, CANCELLED
      count=many     | 'count' takes a whole number
      count=null     | 'count' takes a whole number
      status=PAID    | it has count, items, note, placed_at, stage, total, town
      town.city=null | there it has name, zip
      stage          | is not a change
      """)
  void aStateThatDoesNotFitItsClassIsRefused(String change, String says) {
    StoredState before = sales.read("1");
    assertThat(sales.mend("1", "note=mended", change).cause()).isInstanceOf(BadArguments.class)
        .hasMessageContaining(says);
    assertThat(sales.read("1")).isEqualTo(before);
  }

  @Test
  void aStateThatHasChangedOrDoesNotExistIsRefused() {
    StateMend late = whole(sales.read("1").state().orElseThrow(), null);
    sale.pay();
    assertThat(sales.mend("1", late).cause()).isInstanceOf(StaleToken.class);
    sale.end();
    sale.place(24);
    assertThat(sales.mend("1", late).cause()).isInstanceOf(StaleToken.class);
    assertThat(sales.mend("2", "count=1").cause()).isInstanceOf(NoSuchObject.class);
    assertThat(sales.table.size()).isEqualTo(1);
  }

  @Test
  void mendingHasLimits() {
    assertThat(sales.mend("1", "note=" + "x".repeat(1 << 20)).cause()).isInstanceOf(TooLarge.class);
    assertThat(sales.mend("1", Collections.nCopies(StateMending.MOST_CHANGES + 1, "count=1").toArray()).cause())
        .isInstanceOf(TooLarge.class);
    assertThat(sales.mend("1").cause()).isInstanceOf(BadArguments.class);
  }

  @Test
  void aStateThatNoLongerFitsItsClassIsMended() {
    sales.classes.remove(sales);
    sales.done(sales.mend("1", "legacy=1", "count=\"24\"", "town.zip=1"));
    sales.deploy(Sale.SaleActor.class);
    assertThat(sale.pay().cause()).isInstanceOf(Unavailable.class);
    assertThat(sales.table.problems()).hasSize(1);
    assertThat(sales.search("legacy=1")).hasSize(1);
    sales.done(sales.mend("1", List.of("legacy"), "count=24"));
    assertThat(sales.table.problems()).isEmpty();
    assertThat(sale.actorState().result()).isEqualTo("PAYING 24");
    assertThat(sold().town().zip()).isEqualTo("1");
  }

  @Test
  void anEarlierVersionIsMendedInItsOwnFormAndThenUpgraded() {
    sales.deploy(Sale.NextSaleActor.class);
    assertThat(sales.read("1").version()).isEqualTo(1);
    assertThat(sales.mend("1", whole(sales.read("1").state().orElseThrow(), null)).cause())
        .hasMessageContaining("say which version");
    assertThat(sales.mend("1", whole(DictValue.of(), 3L)).cause()).isInstanceOf(BadArguments.class);
    sales.done(sales.mend("1", "count=36"));
    assertThat(sales.read("1").version()).isEqualTo(2);
    assertThat(sold().count()).isEqualTo(3);
  }

  @Test
  void deletingRemovesTheRemindersToo() {
    sale.payLater();
    sales.done(sales.mend("1", new StateMend(sales.read("1").number(), List.of(), Optional.empty(), Optional.empty(),
        true)));
    assertThat(sales.table.size()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"fits", "unfit", "away"})
  void aWorkerChecksAndConvertsIt(String answer) {
    sales.classes.remove(sales);
    sales.classes.offered((DictValue) ValueJson.fromText("""
        {"sale": {"doc": "", "methods": {"pay": {"doc": "", "reads": false}}, "rules": {"handles_refusals": false,
          "schema": {"version": 1, "state": {"type": "object", "properties": {
            "stage": {"enum": [2], "x-names": ["PAID"]}}}}}}}"""), 1, WorkerClass::new, (type, why) -> {
            throw new AssertionError(why);
          });
    sales.host.stub(SharedPool.WORKERS, call -> {
      ActorTurn turn = JavaValues.toJava(((ListValue) call.args()).items().get(0), ActorTurn.class);
      if (answer.equals("unfit")) {
        throw new IllegalStateException("no such stage");
      }
      return JavaValues.toValue(new Answer(Value.none(), Optional.of(new ActorEffects(false, 1,
          Optional.of(DictValue.of("stage", turn.state().get("stage"))), List.of(), List.of(), List.of()))
          .filter(effects -> answer.equals("fits")), List.of(), Optional.empty()));
    });
    Throwable refusal = sales.mend("1", "stage=paid").cause();
    if (answer.equals("fits")) {
      assertThat(sales.read("1").state()).contains(DictValue.of("stage", 2));
    } else {
      assertThat(refusal).isInstanceOf(answer.equals("unfit") ? BadArguments.class : Unavailable.class);
    }
  }

  /** An {@link ActorOutcome} without its type parameter. */
  private record Answer(Value result, Optional<ActorEffects> effects, List<Value> messages, Optional<String> lacks) {
  }
}
