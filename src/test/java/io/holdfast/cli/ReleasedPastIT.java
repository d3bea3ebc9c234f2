package io.holdfast.cli;

import static io.holdfast.cli.PastProgram.FAILS;
import static io.holdfast.cli.PastProgram.V04;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.HostJvm;
import io.holdfast.kit.LongTest;
import io.holdfast.kit.PythonPackage;
import io.holdfast.kit.ReleaseTest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Classes that have changed under a release give the answers of that release. See {@code src/test/released/past}. */
@LongTest
@Tag("lane:tools") @Tag("actor") @Tag("object") @Tag("client") @Tag("undo") @Tag("clients/python")
class ReleasedPastIT {
  private static final String V05 = "124251ae";
  private static final String ALL = ".*";
  private static final String USUAL = "lax_(undo_add_and_set_(model|record_in_bean)|add_(flag|optional)_raised"
      + "|(replace|add_list|add_factory|same_time)_plain|same_optional_model)";
  /** These ask how clients saw a lenient class, and how it wrote. Now it does so as its strict twin does. */
  private static final String OF_LENIENCE =
      "lax_\\w+ (find.*|raw.*|typed|stream|entries|call|rewritten|any|new_any)";

  /** A line of {@code differences.txt}. */
  private record Difference(String run, String cells, String was, String is) {
    static List<Difference> of(String run) throws IOException {
      return Files.readAllLines(PastProgram.TABLE.resolve("differences.txt")).stream()
          .filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split(" +; +"))
          .map(parts -> new Difference(parts[0], parts[1], parts[2], parts[3]))
          .filter(each -> run.matches(each.run)).toList();
    }

    boolean appliesTo(String cell, String answer) {
      return cell.matches(cells) && Pattern.compile(was).matcher(answer).find();
    }
  }

  @TempDir
  Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"java", "python"})
  @ReleaseTest
  void theUsualChangesUnder04GiveItsAnswers(String language) throws Exception {
    compare(V04, language, USUAL);
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {"java", "python"})
  void classesThatChangedUnder04GiveItsAnswers(String language) throws Exception {
    compare(V04, language, ALL);
  }

  @ReleaseTest
  @ParameterizedTest
  @ValueSource(strings = {"java", "python"})
  void classesThatChangedUnder05GiveItsAnswers(String language) throws Exception {
    compare(V05, language, ALL);
  }

  private void compare(String release, String language, String rows) throws Exception {
    PastProgram program = program(language);
    Map<String, String> recorded = program.recorded(release);
    List<String> ids = program.classes(release).stream().map(PastClass::id).toList();
    assertThat(ids.stream().filter(id -> !recorded.containsKey(id + " state")))
        .as("classes that src/test/released/past/record has not recorded").isEmpty();
    recorded.keySet().removeIf(cell -> !cell.split(" ")[0].matches(rows) || cell.matches(OF_LENIENCE));
    assertThat(recorded).isNotEmpty();
    Map<String, String> answers = program.replay(release, ids.stream().filter(id -> id.matches(rows)).toList());
    List<Difference> differences = Difference.of(release + " " + language);
    List<Difference> unused = new ArrayList<>(rows.equals(ALL) ? differences : List.of());
    List<String> faults = new ArrayList<>();
    recorded.forEach((cell, old) -> {
      Optional<Difference> listed = differences.stream().filter(each -> each.appliesTo(cell, old)).findFirst();
      listed.ifPresent(unused::remove);
      String expected = listed.map(each -> old.replaceFirst(each.was, each.is))
          .orElseGet(() -> old.equals(FAILS) ? converted(cell, recorded, answers) : old);
      String answer = answers.getOrDefault(cell, "no answer");
      boolean mayWorkNow = old.equals(FAILS) && listed.isEmpty() && !cell.startsWith("strict_");
      // What is declined stays stored. But the states and entries of a lenient class must open as they did.
      boolean isDeclinedNow = answer.startsWith(FAILS) && cell.matches("lax_\\w+ (?!state$|entry$).*");
      if (!mayWorkNow && !isDeclinedNow && !expected.equals(answer.startsWith(FAILS) ? FAILS : answer)) {
        faults.add(cell + ": expected " + expected + ", but got " + answer);
      }
    });
    unused.forEach(each -> faults.add("no answer has this difference: " + each));
    assertThat(faults).withFailMessage(() -> String.join("\n", faults)).isEmpty();
  }

  /** These were refused until a migration. A read now shows what the actor sees, and both kinds of search agree. */
  private static String converted(String cell, Map<String, String> recorded, Map<String, String> answers) {
    if (cell.matches("strict_\\w+_raised (typed|stream)")) {
      return recorded.get(cell.split(" ")[0] + " state");
    }
    if (!cell.matches("strict_\\w+_raised (find|raw)\\W.*")) {
      return FAILS;
    }
    String found = answers.get(cell.replace(" raw", " find"));
    boolean hasNoOrder = found.contains("cannot be compared") || found.contains("neither less nor greater");
    return !found.startsWith(FAILS) ? found : hasNoOrder ? FAILS : "some actors";
  }

  private PastProgram program(String language) throws IOException {
    if (language.equals("java")) {
      return new PastProgram(directory, HostJvm.CLASS_PATH, null, Map.of());
    }
    PythonPackage pydantic = PythonPackage.install("pydantic");
    return new PastProgram(directory, HostJvm.CLASS_PATH, pydantic.python().program().toString(),
        Map.of("PYTHONPATH", Path.of("clients/python").toAbsolutePath() + File.pathSeparator + pydantic.folder()));
  }
}
