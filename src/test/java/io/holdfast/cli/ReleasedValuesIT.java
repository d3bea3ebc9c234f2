package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.ReleaseTest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program with annotated records runs on the data of its release. See {@code src/test/released/odd/values}. */
@Tag("lane:tools") @Tag("object")
class ReleasedValuesIT {
  private static final Path TABLE = Path.of("src/test/released/odd/values").toAbsolutePath();
  private static final String V03 = "2fe021ff";
  private static final String V04 = "49d6d624";
  private static final String V05 = "124251ae";
  /** The records whose annotations cannot be followed. A state may have them only with the mark. */
  private static final String UNUSABLE = "Swapped|Conflicting|Code|Kind";
  private static final String ANNOTATED =
      "(?!(?:State|Street|SecondsBeside|InList|InSet|InKey|Sealed)\\()\\w+";
  /** An actor keeps their hidden parts, but refuses to write them anew unless the record has the mark. */
  private static final List<String> LOSSY_IN_STATE =
      List.of("IgnoredType", "IgnoredInside", "Formatted", "SecondsAndIgnored", "InSet", "InKey");

  @TempDir
  Path directory;

  @ReleaseTest
  @LongTest
  @Test
  void dataOfVersion03StaysWholeAndIsFoundByComparisons() throws Exception {
    Map<String, String> expected = recorded(V03);
    // Where the releases contradict each other, 0.4 decides: the form for other clients, and ambiguous numbers.
    Map<String, String> later = recorded(V04);
    expected.replaceAll((step, answer) -> step.endsWith(" form") ? later.getOrDefault(step, answer) : answer);
    expected.putAll(answers(TABLE.resolve("ambiguous.txt")));
    assertThat(run(V03, UNUSABLE)).containsAllEntriesOf(withUnchangedStates(expected));
  }

  @LongTest
  @Test
  void dataOfVersion05GivesItsAnswers() throws Exception {
    assertThat(run(V05, UNUSABLE)).containsAllEntriesOf(withUnchangedStates(recorded(V05)));
  }

  @ReleaseTest
  @Test
  void dataOfVersion04GivesItsAnswers() throws Exception {
    assertThat(run(V04, UNUSABLE)).containsAllEntriesOf(recorded(V04));
  }

  @LongTest
  @Test
  void withItsAnnotatedRecordsMarkedPlainDataOfVersion03GivesAllItsAnswers() throws Exception {
    assertThat(run(V03, ANNOTATED)).containsAllEntriesOf(recorded(V03));
  }

  private static Map<String, String> withUnchangedStates(Map<String, String> answers) {
    for (String name : LOSSY_IN_STATE) {
      answers.put(name + " state.change", "fails");
      answers.compute(name + " restarted.state", (step, state) -> state.replaceFirst("n=2", "n=1"));
    }
    return answers;
  }

  /** A call that a release refused may work now. */
  private static Map<String, String> recorded(String version) throws Exception {
    Map<String, String> answers = answers(TABLE.resolve(version + ".txt"));
    answers.values().removeIf("fails"::equals);
    // This list stayed empty only because the release refused to append the record.
    answers.keySet().removeIf(step -> step.endsWith(" restarted.list") && answers.get(step).equals("[]"));
    assertThat(answers).hasSizeGreaterThan(700);
    return answers;
  }

  private static Map<String, String> answers(Path file) throws Exception {
    Map<String, String> answers = new LinkedHashMap<>();
    for (String line : Files.readAllLines(file)) {
      String[] words = line.split(" ", 3);
      answers.put(words[0] + " " + words[1], words[2]);
    }
    return answers;
  }

  /** @param marked matches the names of the records that get {@code @PlainForm} */
  private Map<String, String> run(String version, String marked) throws Exception {
    Path cases = Files.writeString(directory.resolve("Cases.java"), Files.readString(TABLE.resolve("Cases.java"))
        .replaceAll("\\brecord (" + marked + ")\\(", "@io.holdfast.model.PlainForm $0"));
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-parameters", "-proc:none", "-cp",
        HostJvm.CLASS_PATH, "-d", directory.resolve("present").toString(), cases.toString(),
        TABLE.resolve("Keeper.java").toString(), TABLE.resolve("OddValues.java").toString())).isZero();
    List<String> java = HostJvm.javaFrom(HostJvm.CLASS_PATH + File.pathSeparator + "present");
    java.addAll(List.of("OddValues", "use", "data", "out"));
    for (List<String> command : List.of(List.of("tar", "-xzf", TABLE.resolve(version + ".tar.gz").toString()), java)) {
      Ended ended = CommandRun.program(directory, Map.of(), command).ended();
      assertThat(ended.code()).as("%s", ended).isZero();
    }
    return answers(directory.resolve("out"));
  }
}
