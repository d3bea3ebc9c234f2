package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.model.StateModel;
import io.holdfast.value.DictValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code HOLDFAST_VALUE_FORMS} makes of a stored state that lacks its collections. */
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

  @LongTest
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      0.4       | State[list=[], set=[], map={}, roles=Roles[name=ann, all=[]]]
      0.4-exact | State[list=null, set=null, map=null, roles=Roles[name=ann, all=[guest]]]
      """)
  void onlyTheExactFormsLeaveThemNull(String setting, String read, @TempDir Path directory) throws Exception {
    List<String> command = HostJvm.java();
    command.add(OldState.class.getName());
    assertThat(HoldfastProcess.startCommand(directory, Map.of("HOLDFAST_VALUE_FORMS", setting), command).ended().out())
        .containsExactly(read);
  }
}
