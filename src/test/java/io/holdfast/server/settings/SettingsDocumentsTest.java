package io.holdfast.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.kit.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The documents that repeat what {@link Setting} says: they are rendered from it, and stale ones fail. */
class SettingsDocumentsTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Path CONF = Path.of("conf/holdfast.json");
  private static final Path PAGE = Path.of("docs/settings.md");

  @Test
  void theInstalledConfigurationChangesNothing() {
    Settings read = Settings.ofFile(CONF, CONF.toString());
    assertThat(read.problems()).isEmpty();
    assertThat(read.warnings()).isEmpty();
    for (Setting setting : Setting.values()) {
      assertThat(read.value(setting)).as("%s is at its default", setting.key()).isEqualTo(setting.absent());
    }
  }

  @Test
  void thePageListsEverySettingWithUnitDefaultAndMeaning() throws IOException {
    GeneratedFile.check(PAGE, page(), getClass());
  }

  /** The jar alone has the one, the launcher uses the other, which users change. */
  @Test
  void theTwoFilesThatSayHowANodeLogsSayTheSame() throws IOException {
    assertThat(withoutComments(Path.of("conf/logback.xml")))
        .isEqualTo(withoutComments(Path.of("src/main/resources/holdfast-logback.xml")));
  }

  private static String withoutComments(Path xml) throws IOException {
    return Files.readString(xml).replaceAll("(?s)<!--.*?-->", "").replaceAll("\\s+", " ");
  }

  private static String page() throws IOException {
    StringBuilder page = new StringBuilder("""
        # Settings

        `holdfast serve --config FILE` reads settings from a JSON file, such as `conf/holdfast.json`. List only
        the settings that you change. A dot in a key stands for a nested object: `limits.objects` is
        `{"limits": {"objects": …}}`. Relative paths start at the working directory, and `~/` is the home directory.
        The file may contain comments and trailing commas. All numbers are integers.

        [Command-line options](commands.md#serve) override the environment (`HOLDFAST_AUTHKEY`), which overrides the
        file.

        If the file has an unknown key, a duplicate key or a wrong value, the host exits with code 2. For each error,
        it prints the key and what is allowed. `holdfast serve --check --config FILE` checks the file without starting
        a host. A setting that has been removed stops the start, and the host names its replacement.

        Every listener notices within about 30 s that a client's machine has lost its power or its network. This
        time cannot be set. `limits.bridge.idleMs` also detects programs that hang.

        | key | takes | default | meaning |
        |---|---|---|---|
        """);
    for (Setting setting : Setting.values()) {
      page.append(String.join(" | ", List.of("| `" + setting.key() + "`", takes(setting),
          "`" + MAPPER.writeValueAsString(setting.absent()) + "`", setting.meaning() + " |")))
          .append('\n');
    }
    return page.append("\n<!-- written by SettingsDocumentsTest from the table in Setting.java -->\n").toString();
  }

  private static String takes(Setting setting) {
    return (setting.kind().allowed().replace("a whole number from ", "") + " " + setting.kind().unit()).strip();
  }
}
