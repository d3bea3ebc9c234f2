package io.holdfast.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.run.SliceSearch;
import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.AnyActor;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.Seeds;
import io.holdfast.model.StateModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Conditions, and the pages of a search in one table. */
class StateSearchTest {
  private final SalesTable sales = new SalesTable(null, Sale.SaleActor.class);

  StateSearchTest() {
    List.of(2, 10, 100).forEach(count -> sales.sale(count).place(count));
    sales.sale(10).pay();
    sales.sale(10).note("1.10");
    sales.sale(100).note("a=b");
    sales.sale(100).add("tea");
  }

  private String keys(Object... where) {
    return sales.search(where).stream().map(StoredState::key).collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      stage=PAYING                        | 100 2
      stage != paying                     | 10
      count>=10                           | 10 100
      count<9.5                           | 2
      total=1                             | 10
      total>0.2                           | 10 100
      placed_at<2026-12-01T12:10Z         | 2
      placedAt<=2026-12-01T13:10+01:00    | 10 2
      placed_at>2026-12-01                | 10 100 2
      town.zip=089                        | 10 100 2
      town.zip=89                         | ''
      town.name<Wien                      | 10 100 2
      town={"name": "Ulm", "zip": "089"}  | 10 100 2
      items.tea>0                         | 100
      items.tea=null                      | 10 2
      note=null                           | 2
      note=a=b                            | 100
      note="1.1"                          | ''
      legacy?=null                        | 10 100 2
      """)
  void aConditionIsReadByWhatTheStateHasWithOrWithoutTheClass(String condition, String found) {
    assertThat(keys(condition)).isEqualTo(found);
    sales.rest();
    sales.classes.remove(sales);
    assertThat(keys(condition)).isEqualTo(found);
  }

  @Test
  void aListHasATypedValueAndAllConditionsMustHold() {
    assertThat(keys(List.of("stage", "=", Sale.Stage.PAYING), List.of("total", ">", new BigDecimal("0.20"))))
        .isEqualTo("100");
    assertThat(keys(List.of(List.of("placed_at"), "<", Sale.NOON.plusSeconds(121)))).isEqualTo("2");
    assertThat(keys(List.of("note", "=", "1.1"))).isEmpty();
  }

  @Test
  void decimalsAndTimesThatPythonStoresAsTextAreComparedAsSuch() {
    DictValue state = DictValue.of("total", "9.50", "placed", "2026-12-01T11:00:00+02:00", "lines", List.of(1.5, true));
    List<Value> where = List.of(Value.of("total<10"), Value.of("placed<2026-12-01T10:00Z"), Value.of("lines.0=1.5"),
        Value.of("lines.1=true"), Value.from(List.of("total", "=", 9.5)));
    assertThat(StateCondition.of(where, ClassView.NONE))
        .allMatch(condition -> condition.holdsFor(new StateSet(1, state)));
    assertThat(StateCondition.of(List.of(Value.of("placed<yesterday"), Value.of("total>9,40")), ClassView.NONE))
        .allSatisfy(slip -> {
          slip.holdsFor(new StateSet(1, state));
          assertThatThrownBy(() -> slip.requireSensible(Set.of())).hasMessageContaining("cannot be compared");
        });
  }

  record Rated(float rate) {
  }

  @Test
  void aFloatEqualsTheNumberThatWasWrittenForIt() {
    assertThat(StateCondition.of(List.of(Value.of("rate=0.1"), Value.of("rate<=0.1"), Value.of("rate>0.09")),
        new ClassView("rated", new CallSchemas().ofActor(TypeModel.of(AnyActor.class),
            StateModel.ofActor(Rated.class, Rated.class), Map.of(), List.of()), List.of())))
        .allMatch(each -> each.holdsFor(new StateSet(1, DictValue.of("rate", (double) 0.1f))));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      status=PAID          | no component 'status'; it has count, items, note, placed_at, stage, total, town.
      town.city=Ulm        | no component 'town.city'; there it has name, zip.
      placed_at<yesterday  | cannot be compared with 'yesterday'
      placed_at!=yesterday | cannot be compared with 'yesterday'
      count=5,7            | cannot be compared with '5,7'
      stage!=CANCELED      | has no 'CANCELED'; it has 'PAYING', 'PAID', 'CANCELLED'
      count                | is not a condition
      count=>1             | is not a condition
      town..zip=1          | is not a path
      town={"name"         | no JSON
      """)
  void aSlipIsRefused(String condition, String says) {
    assertThat(sales.page("", 10, condition).cause()).isInstanceOf(BadArguments.class).hasMessageContaining(says);
  }

  @Test
  void withoutTheClassTheStatesSayWhichComponentsThereAre() {
    sales.classes.remove(sales);
    assertThat(sales.page("", 10, "status=PAID").cause()).hasMessageContaining("it has count, items, note");
  }

  @Test
  void conditionsHaveLimitsAndAreData() {
    for (Object[] where : List.of(Collections.nCopies(StateCondition.MOST + 1, "count>0").toArray(),
        new Object[] {"note=" + "x".repeat(5_000)}, new Object[] {"items" + ".a".repeat(8) + "=1"},
        new Object[] {"items=" + "[".repeat(9) + "]".repeat(9)})) {
      assertThat(sales.page("", 10, where).cause()).isInstanceOf(TooLarge.class);
    }
    assertThat(keys("note=a=b or 1=1")).isEmpty();
    assertThat(sales.page("", 10, "count=1e999999999").cause()).isInstanceOf(BadArguments.class);
  }

  @Test
  void aPageOfLargeStatesIsShort() {
    List.of(2, 10, 100).forEach(key -> sales.sale(key).note("x".repeat(300_000)));
    assertThat(sales.done(sales.page("", 10)).states()).hasSize(1);
    assertThat(keys()).isEqualTo("10 100 2");
  }

  @LongTest
  @Test
  void aPageEndsAlthoughNothingMatches() {
    IntStream.rangeClosed(0, SliceSearch.MOST_ACTORS).forEach(key -> sales.sale("a" + key).place(1));
    sales.sale("z").place(7);
    StatePage first = sales.done(sales.page("", 10, "count=7"));
    assertThat(first.states()).isEmpty();
    assertThat(first.next()).isPresent();
    assertThat(keys("count=7")).isEqualTo("z");
  }

  @LongTest
  @Test
  void actorsThatMoveBetweenHeapAndDiskComeOnceWithTheirPresentStates(@TempDir Path directory) {
    Random random = new Random(Seeds.of(58));
    int[] counts = new int[600];
    try (SalesTable moving = new SalesTable(directory, Sale.SaleActor.class)) {
      IntStream.range(0, counts.length).forEach(key -> moving.done(moving.sale(key).place(0)));
      moving.rest();
      assertThat(moving.search()).hasSize(counts.length);
      assertThat(moving.read("7").state()).isPresent();
      assertThat(moving.table.use().get(0).onDisk()).as("reading loads none").isEqualTo(counts.length);
      List<String> keys = new ArrayList<>();
      for (Optional<String> after = Optional.of(""); after.isPresent();) {
        for (int call = 0; call < 30; call++) {
          int key = random.nextInt(counts.length);
          int count = random.nextInt(1_000);
          moving.sale(key).place(count).onSuccess(placed -> counts[key] = count);
          moving.disk.work(random.nextInt(3));
        }
        moving.loop.advance(Duration.ofMillis(random.nextInt(4_000)));
        StatePage page = moving.page(after.get(), 1 + random.nextInt(40)).result();
        page.states().forEach(found -> assertThat(found.state().orElseThrow().get("count"))
            .isEqualTo(Value.of(counts[Integer.parseInt(found.key())])));
        page.states().forEach(found -> keys.add(found.key()));
        after = page.next();
      }
      assertThat(keys).isEqualTo(IntStream.range(0, counts.length).mapToObj(String::valueOf).sorted().toList());
    }
  }
}
