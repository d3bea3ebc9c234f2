package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.actor.state.ClassView;
import io.holdfast.actor.state.StateCondition;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.kit.CommandRun;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.ReleaseTest;
import io.holdfast.model.StateModel;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code HOLDFAST_VALUE_FORMS} makes of a stored state that lacks some fields. */
@Tag("lane:commands") @Tag("object")
class ValueFormsTest {
  /** Also runs on versions 0.4 and 0.5, whose output the test expects. */
  public static final class OldState {
    record Roles(String name, @JsonProperty(required = true) List<String> all) {
      Roles {
        all = all == null ? List.of("guest") : all;
      }
    }

    record State(List<String> list, Set<String> set, Map<String, Long> map, Roles roles) { }

    public static void main(String[] arguments) {
      StateModel.ofActor(State.class, State.class)
          .read(1, DictValue.of("roles", DictValue.of("name", "ann")), null, System.out::println);
    }
  }

  /** Searches a state that lacks a field with a default, in a class that is not strict and in a strict one. */
  public static final class OldSearch {
    public static void main(String[] arguments) {
      for (boolean isStrict : List.of(false, true)) {
        ClassSchema schema = ClassSchema.parse(DictValue.of("strict", isStrict, "state",
            DictValue.of("properties", DictValue.of("cents", DictValue.of("type", "integer", "default", 7)))));
        ClassView view = new ClassView("sale", schema, List.of(), new Warnings());
        System.out.println(StateCondition.of(List.of(Value.of("cents=null")), view).get(0)
            .holdsFor(new StateSet(1, DictValue.of())));
      }
    }
  }

  @TempDir
  Path directory;

  @ReleaseTest
  @Test
  void withTheExactFormsOnlyASearchOfAStrictClassTakesDefaults() throws Exception {
    assertThat(run(OldSearch.class, "0.4-exact")).endsWith("true", "false");
  }

  @ReleaseTest
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0.4       | State[list=[], set=[], map={}, roles=Roles[name=ann, all=[]]]
      0.4-exact | State[list=null, set=null, map=null, roles=Roles[name=ann, all=[guest]]]
      """)
  void onlyTheExactFormsLeaveCollectionsNull(String setting, String read) throws Exception {
    assertThat(run(OldState.class, setting)).containsExactly(read);
  }

  private List<String> run(Class<?> program, String setting) throws Exception {
    List<String> command = HostJvm.java();
    command.add(program.getName());
    return CommandRun.program(directory, Map.of("HOLDFAST_VALUE_FORMS", setting), command).ended().out();
  }
}
