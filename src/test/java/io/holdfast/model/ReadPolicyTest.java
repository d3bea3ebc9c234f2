package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.binding.UpgradeParts;
import io.holdfast.model.binding.schemas.JavaSchemas;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Type;
import io.holdfast.types.SharedQueue;
import io.holdfast.types.pool.ActorRules;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The forms of Java's values that the generated test of places and changes does not have, and malformed schemas. */
class ReadPolicyTest {
  record Seat(int row) { }

  record WideSeat(@Default("\"a\"") String block, int row) { }

  record Seats(Set<Seat> free, Map<Seat, String> sold) { }

  record WideSeats(Set<WideSeat> free, Map<WideSeat, String> sold) { }

  private static <T> T read(Object written, Class<T> type) {
    return JavaValues.toJava(readerAmong(written.getClass(), type).read(JavaValues.toValue(written),
        JavaSchemas.of(type)), type);
  }

  private static ReadPolicy readerAmong(Class<?>... versions) {
    return new ReadPolicy(ReadFor.STORAGE,
        () -> Stream.of(versions).map(JavaSchemas::of).toList());
  }

  @Test
  void recordsInSetsAndKeysGainAndLoseAComponentThatHasItsDefault() {
    Seats narrow = new Seats(Set.of(new Seat(1)), Map.of(new Seat(2), "ann"));
    WideSeats wide = new WideSeats(Set.of(new WideSeat("a", 1)), Map.of(new WideSeat("a", 2), "ann"));
    assertThat(read(narrow, WideSeats.class)).isEqualTo(wide);
    assertThat(read(wide, Seats.class)).isEqualTo(narrow);
    assertThatThrownBy(() -> read(new WideSeats(Set.of(new WideSeat("b", 1)), Map.of()), Seats.class))
        .hasMessageContaining("'block' in 'free.*'");
  }

  @Test
  void anEmptyValueIsLostIfTheDefaultIsAnother() {
    record Flagged(int row, @Default("true") Boolean free) { }
    assertThat(read(new Flagged(1, true), Seat.class)).isEqualTo(new Seat(1));
    assertThatThrownBy(() -> read(new Flagged(1, false), Seat.class)).hasMessageContaining("'free'");
    assertThatThrownBy(() -> read(new Flagged(1, null), Seat.class)).hasMessageContaining("'free'");
  }

  @Test
  void theMarksWorkBesideThoseOfJackson() {
    record Annotated(@JsonProperty("Line") @Formerly("row") int line, @JsonProperty("Tags") List<String> tags,
        @JsonInclude(JsonInclude.Include.NON_NULL) String note) { }
    assertThat(read(new Seat(4), Annotated.class)).isEqualTo(new Annotated(4, List.of(), null));
  }

  @Test
  void anAliasOrThePlainFormExcusesOnlyItsOwnComponent() {
    record Aliased(@JsonAlias("row") int line, @Default("\"a\"") String block) { }
    record Capitals(@JsonProperty("Row") int row, @JsonProperty("Block") @Default("\"a\"") String block) { }
    assertThat(read(new Seat(4), Aliased.class)).isEqualTo(new Aliased(4, "a"));
    assertThat(read(new Seat(4), Capitals.class)).isEqualTo(new Capitals(4, "a"));
  }

  @Test
  void aComponentThatMayBeLeftOutDoesNotHideARename() {
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Sparse(Long line) { }
    assertThatThrownBy(() -> StateModel.ofActor(Sparse.class, Sparse.class)
        .read(1, DictValue.of("row", 4), SortedParts.NONE, List.of(), null, state -> { }))
        .hasMessageContaining("@Formerly");
  }

  @Test
  void aConstructorKeepsItsOwnDefaultForACollection() {
    record Member(int row, List<String> roles, List<String> tags, Set<String> notes) {
      Member {
        roles = roles == null ? List.of("guest") : roles;
        tags = List.copyOf(tags);
      }
    }
    assertThat(read(new Seat(1), Member.class)).isEqualTo(new Member(1, List.of("guest"), List.of(), Set.of()));
  }

  @Test
  void anUpgradeFindsJavasNamesInRecordsButNotInMaps() {
    record Look(int darkMode) { }
    record Both(Look look, Map<String, Integer> map) { }
    List<Boolean> found = UpgradeParts.apply(JavaValues.toValue(new Both(new Look(1), Map.of("dark_mode", 1))),
        readerAmong(Both.class), parts -> ((Map<?, ?>) parts).values().stream()
            .map(part -> ((Map<?, ?>) part).containsKey("darkMode")).toList());
    assertThat(found).containsExactly(true, false);
  }

  @Test
  void aSortedMapStaysSortedWhenItsValuesGetDefaults() {
    record Before(Map<String, Seat> byName) { }
    record After(List<String> notes, Map<String, WideSeat> byName) { }
    StateModel.Written old = StateModel.ofActor(Before.class, Before.class)
        .write(() -> new Before(new TreeMap<>(Map.of("b", new Seat(1)))));
    List<Object> read = new ArrayList<>();
    StateModel.ofActor(After.class, After.class).read(1, old.parts(), old.sorted(), List.of(), null, read::add);
    assertThat(((After) read.get(0)).byName()).isInstanceOf(TreeMap.class).containsValue(new WideSeat("a", 1));
  }

  @Test
  void anUpgradeMayKeepAMapThatItWasGiven() {
    record Counts(Object byName) { }
    StateModel form = StateModel.ofActor(Counts.class, Counts.class);
    Counts kept = UpgradeParts.apply(DictValue.of("green_tea", 1), readerAmong(), Counts::new);
    assertThat(((Map<?, ?>) kept.byName()).get("greenTea")).isNull();
    assertThat(form.requireStorable(form.write(() -> kept, form.write(() -> new Counts(null)))).parts())
        .isEqualTo(DictValue.of("by_name", DictValue.of("green_tea", 1)));
  }

  @Test
  void theMarksAlsoApplyToTheItemsOfAQueue() {
    assertThat(TypeModel.of(SharedQueue.class, WideSeat.class).operation("get").resultObject(DictValue.of("row", 1)))
        .isEqualTo(new WideSeat("a", 1));
  }

  @Test
  void anArgumentCannotPoseAsTheNamesOfParameters() {
    Value forged = ParameterNames.attach(Value.list(Value.of(1)), List.of("amount"));
    assertThatThrownBy(() -> ParameterNames.attach(forged, List.of())).isInstanceOf(BadArguments.class);
    assertThat(ParameterNames.strip(ParameterNames.attach(forged, List.of("id", "payload")))).isEqualTo(forged);
  }

  @Test
  void aSchemaIsDataWithLimits() {
    Value deep = Stream.iterate(DictValue.of(), inner -> DictValue.of("items", inner)).skip(33).findFirst().get();
    Map.of(deep, "32 levels", DictValue.of("$ref", "other.json#/Line"), "its own $defs",
        DictValue.of("properties", 1), "in place of a dict").forEach((state, why) ->
            assertThatThrownBy(() -> ActorRules.in(offer(state))).isInstanceOf(BadArguments.class)
                .hasMessageContaining(why));
    assertThat(ActorRules.in(offer(DictValue.of("title", "x".repeat(ClassSchema.MOST_BYTES)))).orElseThrow().schema())
        .isEmpty();
    DictValue self = DictValue.of("$ref", "#/$defs/A");
    Type circle = ClassSchema.parse(DictValue.of("state", self, "$defs", DictValue.of("A", self))).state();
    assertThat(new ReadPolicy(ReadFor.COMPLETION, List::of).read(self, circle)).isSameAs(self);
  }

  private static Value offer(Value state) {
    return DictValue.of("rules", DictValue.of("handles_refusals", false, "schema", DictValue.of("state", state)));
  }
}
