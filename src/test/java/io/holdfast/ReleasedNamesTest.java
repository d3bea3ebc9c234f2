package io.holdfast;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * The names that moving a class to another package would change or break, without a word from the compiler. Facts have
 * the simple names of their classes, and the topics of messages and the names of metrics are texts.
 */
class ReleasedNamesTest {
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Path RELEASED = Path.of("src/test/resources/released-loggers.txt");
  private static final String OF_CLASS = "getLogger\\(\\s*(\\w+)\\.class";
  private static final String OF_TEXT = "(?:getLogger\\(|LOGGER =)\\s*\"(io\\.holdfast[\\w.]*)\"";
  private static final String OF_COMMAND = "LogLevels\\.logger\\(\"(\\w+)\"";
  private static final String OF_WARNING = "OneWarning\\.log\\(\\s*(\\w+)\\.class";
  private static final String COMMANDS = "io.holdfast.cli.";
  private static final String WARNINGS = "io.holdfast.model.binding.";
  private static final String CLASS_AS_TEXT = "\"(io\\.holdfast(?:\\.[a-z]+)*\\.[A-Z]\\w*)\"";
  /** The beginning of the names of several classes. */
  private static final String PREFIX = "io.holdfast.types.Shared";

  private static final Set<String> LOGGERS = new HashSet<>();
  private static final Set<String> CLASSES_AS_TEXTS = new HashSet<>();

  @BeforeAll
  static void readSources() throws IOException {
    for (Path file : Directories.walk(SOURCES).filter(each -> each.toString().endsWith(".java")).toList()) {
      String source = Files.readString(file);
      find(OF_CLASS, source).forEach(simple -> LOGGERS.add(fullName(simple, source)));
      find(OF_TEXT, source).forEach(LOGGERS::add);
      find(OF_COMMAND, source).forEach(name -> LOGGERS.add(COMMANDS + name));
      find(OF_WARNING, source).forEach(simple -> LOGGERS.add(WARNINGS + simple));
      find(CLASS_AS_TEXT, source.replaceAll(OF_TEXT, "")).forEach(CLASSES_AS_TEXTS::add);
    }
  }

  private static Stream<String> find(String pattern, String source) {
    return Pattern.compile(pattern).matcher(source).results().map(found -> found.group(1));
  }

  private static String fullName(String simple, String source) {
    return find("(?m)^import ([\\w.]+\\." + simple + ");", source).findFirst()
        .orElseGet(() -> find("(?m)^package ([\\w.]+);", source).findFirst().orElseThrow() + "." + simple);
  }

  @Test
  void loggersKeepTheNamesThatUsersHaveInTheirSettings() throws IOException {
    List<String> released = Files.readAllLines(RELEASED).stream().filter(line -> !line.startsWith("#")).toList();
    assertThat(LOGGERS).as("the beginnings of the names that LogLevels and OneWarning give")
        .contains(COMMANDS, WARNINGS);
    assertThat(released).isNotEmpty().filteredOn(name -> !LOGGERS.contains(name))
        .as("released loggers that are gone; a class that has moved passes its old name to getLogger").isEmpty();
  }

  @Test
  void aClassThatTheCodeNamesInATextIsStillThere() {
    assertThat(CLASSES_AS_TEXTS).isNotEmpty()
        .filteredOn(name -> !name.equals(PREFIX) && !Files.exists(SOURCES.resolve(name.replace('.', '/') + ".java")))
        .as("texts that name a class which has moved").isEmpty();
  }
}
