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
  private static final List<String> EVIDENT =
      List.of("text", "text or null", "true or false", "a list of texts", "HOST:PORT or off", "text or json");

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

        `holdfast serve --config FILE` reads a JSON file, such as `conf/holdfast.json`, which may have comments and
        trailing commas. A dot in a key stands for a nested object: `limits.objects` is `{"limits": {"objects": …}}`.
        Relative paths start at the working directory, and `~/` is the home directory.
        [Command-line options](commands.md#serve) override the environment (`HOLDFAST_AUTHKEY`), which overrides the
        file. A wrong key or value stops the start with code 2; `--check` only checks the file.

        Every listener notices within about 30 s that a client's machine is gone. This time cannot be set.

        Each key is followed by its default, and a number by its range. A listener's address is `HOST:PORT`, with port 0
        for any free port, or `off`.

        """);
    for (Setting setting : Setting.values()) {
      page.append("- **`%s`** `%s`%s: %s\n".formatted(setting.key(), MAPPER.writeValueAsString(setting.absent()),
          takes(setting), setting.meaning().replace(": HOST:PORT, with port 0 for any free port, or off", "")));
    }
    return page.append("\n<!-- written by SettingsDocumentsTest from the table in Setting.java -->\n").toString();
  }

  /** Nothing, if the default, the meaning or the introduction shows it. */
  private static String takes(Setting setting) {
    String allowed = setting.kind().allowed();
    return EVIDENT.contains(allowed) ? ""
        : " (" + (allowed.replace("a whole number from ", "").replaceAll("(\\d) to (\\d)", "$1–$2") + " "
            + setting.kind().unit()).strip() + ")";
  }
}
