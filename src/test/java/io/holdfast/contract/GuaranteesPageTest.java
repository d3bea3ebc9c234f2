package io.holdfast.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** The examples of {@code docs/guarantees.md} are cases, and hold. */
class GuaranteesPageTest extends ContractHost {
  private static final java.util.regex.Pattern EXAMPLE = java.util.regex.Pattern.compile("(?s)```json\n(.*?)```");
  private static final java.util.regex.Pattern SECTION = java.util.regex.Pattern.compile("(?m)^## (.+)$");
  private static final java.util.regex.Pattern LINK = java.util.regex.Pattern.compile("(?m)^- \\[.*]\\(#([^)]+)\\)$");
  private static final java.util.regex.Pattern TEST = java.util.regex.Pattern.compile("`(\\w+(?:Test|IT))`");

  private static String page() {
    try {
      return Files.readString(Path.of("docs/guarantees.md"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<ContractCase> examples() {
    List<String> cases = EXAMPLE.matcher(page()).results().map(found -> found.group(1)).toList();
    return ContractCase.read("guarantees", "{\"about\": \"The page.\", \"cases\": [" + String.join(",", cases) + "]}");
  }

  @TestFactory
  Stream<DynamicTest> everyExampleHoldsThroughEveryEntrance() {
    return examples().stream().flatMap(each -> entrancesOf(each).map(entrance ->
        DynamicTest.dynamicTest(each.name() + " [" + entrance + "]", () -> run(each, entrance))));
  }

  @TestFactory
  Stream<DynamicTest> theRulesWithoutAnExampleHoldThroughEveryEntrance() throws IOException {
    return ContractCase.read("further", Files.readString(Path.of("src/test/resources/guarantees.json"))).stream()
        .flatMap(each -> entrancesOf(each).map(entrance ->
            DynamicTest.dynamicTest(each.name() + " [" + entrance + "]", () -> run(each, entrance))));
  }

  @Test
  void everyGuaranteeHasALink() {
    assertThat(LINK.matcher(page()).results().map(found -> found.group(1)).toList())
        .isEqualTo(SECTION.matcher(page()).results().map(GuaranteesPageTest::anchor).toList());
  }

  @Test
  void theTestsThatItNamesExist() throws IOException {
    List<String> named = TEST.matcher(page()).results().map(found -> found.group(1) + ".java").toList();
    assertThat(named).isNotEmpty().isSubsetOf(Directories.walk(Path.of("src/test/java"))
        .map(file -> file.getFileName().toString()).toList());
  }

  @Test
  void theContinuousBuildChecksEachPromise() throws IOException {
    List<String> run = new ArrayList<>();
    for (Path file : Directories.walk(Path.of("src/test/java")).filter(Files::isRegularFile).toList()) {
      if (!Files.readString(file).contains("\n@ReleaseTest\n")) {
        run.add(file.getFileName().toString().replace(".java", ""));
      }
    }
    assertThat(page().lines().filter(line -> line.startsWith("| **"))).isNotEmpty().allSatisfy(promise ->
        assertThat(TEST.matcher(promise).results().map(found -> found.group(1))).containsAnyElementsOf(run));
  }

  private static String anchor(MatchResult section) {
    return section.group(1).toLowerCase(Locale.ROOT).replaceAll("[^a-z ]", "").replace(' ', '-');
  }
}
