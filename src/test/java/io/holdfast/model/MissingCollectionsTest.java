package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.api.ClassApi;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.model.binding.schemas.CallSchemas;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.model.call.ParameterNames;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.SchemaComparison;
import io.holdfast.schema.Type;
import io.holdfast.schema.Warnings;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Calls that leave out a collection: they are refused, unless they were stored before the class had it. */
class MissingCollectionsTest {
  private static final DictValue TEAM = DictValue.of("name", "red");
  private static final Map<String, Value> ARGUMENTS = Map.of("list", Value.of("red"), "set", Value.of("red"),
      "map", Value.of("red"), "array", Value.of("red"), "team", TEAM, "teams", Value.list(TEAM));

  interface Without {
    record Team(String name) { }

    Future<Void> list(String first);

    Future<Void> set(String first);

    Future<Void> map(String first);

    Future<Void> array(String first);

    Future<Void> team(Team first);

    Future<Void> teams(List<Team> first);
  }

  @SharedType("club")
  interface Required {
    record Team(String name, List<String> memberIds) { }

    Future<Void> list(String first, List<String> memberIds);

    Future<Void> set(String first, Set<String> memberIds);

    Future<Void> map(String first, Map<String, Long> memberIds);

    Future<Void> array(String first, long[] memberIds);

    Future<Void> team(Team first);

    Future<Team> teams(List<Team> first);
  }

  private final Warnings warnings = new Warnings();

  static Stream<Object[]> calls() {
    return ARGUMENTS.keySet().stream().sorted()
        .flatMap(name -> Stream.of(new Object[] {name, false}, new Object[] {name, true}));
  }

  private static ClassSchema schemaOf(Class<?> type) {
    return new CallSchemas().ofActor(TypeModel.of(type), StateModel.ofActor(type, Without.Team.class), Map.of(),
        List.of());
  }

  /** Returns the arguments that the last of the versions gets, as JSON. */
  private String call(String name, boolean hasWaited, Class<?>... versions) {
    Class<?> type = versions[versions.length - 1];
    OperationModel operation = TypeModel.of(type).operation(name);
    Value given = ParameterNames.attach(Value.list(ARGUMENTS.get(name)), hasWaited ? List.of("first") : List.of());
    return ValueJson.toText(JavaValues.toValue(operation.bind(operation.versions().arguments(Arguments.of(given),
        hasWaited, warnings, Stream.of(versions).map(MissingCollectionsTest::schemaOf).toList()))));
  }

  @ParameterizedTest
  @MethodSource("calls")
  void itIsRefusedUnlessTheCallWasStoredForAVersionWithoutIt(String name, boolean hasWaited) {
    assertThatThrownBy(() -> call(name, hasWaited, Required.class)).isInstanceOf(BadArguments.class)
        .hasMessageContainingAll("'member_ids'", "@Default");
    if (hasWaited) {
      assertThat(call(name, true, Without.class, Required.class)).containsAnyOf("[]", "{}");
      assertThat(warnings.list()).isEmpty();
    } else {
      assertThatThrownBy(() -> call(name, false, Without.class, Required.class)).isInstanceOf(BadArguments.class);
    }
  }

  @Test
  void aCallThatWasStoredWhenCallersCouldLeaveItOutStillRuns() {
    String former = ValueJson.toText(schemaOf(Required.class).toValue()).replace(",\"member_ids\"]", "]");
    OperationModel list = TypeModel.of(Required.class).operation("list");
    Arguments stored = Arguments.of(ParameterNames.attach(Value.list(Value.of("red")), List.of("first")));
    assertThat(list.bind(list.versions().arguments(stored, true, warnings,
        List.of(ClassSchema.parse(ValueJson.fromText(former)), schemaOf(Required.class)))))
        .containsExactly("red", List.of());
  }

  @Test
  void aDeclaredDefaultApplies() {
    interface Marked {
      Future<Void> list(String first, @Default("[]") List<String> memberIds);
    }

    assertThat(call("list", false, Marked.class)).isEqualTo("[\"red\",[]]");
  }

  @Test
  void storedValuesAndResultsStillOpenWithoutARequiredOne() {
    Class<Required.Team> type = Required.Team.class;
    List<Object> read = new ArrayList<>();
    StateModel.ofActor(type, type).read(1, TEAM, SortedParts.NONE, List.of(), null, read::add);
    read.add(EntryModel.of(type).toJava(TEAM, new ReadPolicy(ReadFor.STORAGE, List::of)));
    read.add(TypedReads.WITHOUT_CLASS.state(1, TEAM, type));
    read.add(TypeModel.of(Required.class).operation("teams").resultObject(TEAM));
    assertThat(read).hasSize(4).containsOnly(new Required.Team("red", List.of()));
  }

  @Test
  void generatedClientsAndPreflightKnowThatItIsRequired() {
    ClassSchema required = schemaOf(Required.class);
    assertThat(ClassApi.of(required).operation("list").parameters().all()).hasSize(2)
        .allMatch(field -> field.mustBeGiven());
    for (String name : ARGUMENTS.keySet()) {
      Type before = schemaOf(Without.class).call(name).parameters();
      assertThat(SchemaComparison.forClass(before, required.call(name).parameters())).hasSize(1);
      assertThat(SchemaComparison.forClient(before, required.call(name).parameters(), true)).isEmpty();
    }
  }
}
