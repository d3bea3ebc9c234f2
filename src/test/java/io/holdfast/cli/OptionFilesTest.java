package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.Portable;
import io.holdfast.server.settings.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

class OptionFilesTest {
  private static final CommandSpec COMMANDS = HoldfastCommand.line().getCommandSpec();

  private final ByteArrayOutputStream notes = new ByteArrayOutputStream();
  @TempDir
  private Path directory;

  @BeforeEach
  void writeFiles() throws IOException {
    Map<String, String> files = Map.of("ann", "a private letter", "empty", "", "address", "db:1",
        "options", "# of production\n--at 'db:1'\n", "all", "call @options q put @ann", "rest", "q size",
        "search", "order/ --limit=3", "loop", "--at=db:1 @loop");
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
  }

  private String expanded(String line) {
    Terminal terminal = new Terminal(InputStream.nullInputStream(), System.out, new PrintStream(notes), Map.of(),
        directory, false);
    return String.join(" ", OptionFiles.expand(terminal, COMMANDS, line.split(" ")));
  }

  private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
    return Stream.concat(Stream.of(command),
        command.subcommands().values().stream().flatMap(sub -> withSubcommands(sub.getCommandSpec())));
  }

  @Test
  void eachArgumentOfEachCommandIsData() {
    assertThat(withSubcommands(COMMANDS).filter(command -> !command.positionalParameters().isEmpty())
        .map(command -> command.qualifiedName().replace("holdfast ", "")
            + " @ann".repeat(command.positionalParameters().size())))
        .hasSizeGreaterThan(15).allSatisfy(line -> assertThat(expanded(line)).isEqualTo(line));
  }

  @ParameterizedTest
  @ValueSource(strings = {"call q put @empty", "call q put @", "call q put @.", "call q put @missing",
      "call q put -- @options", "state a/1 --entries likes --key @ann", "ls --user @ann", "call --at db:1 @ann size"})
  void dataStaysData(String line) {
    assertThat(expanded(line)).isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource({"@all, call --at db:1 q put @ann", "call q put 1 @options, call q put 1 --at db:1",
      "call @rest --at db:1, call q size --at db:1", "ls @options, ls --at db:1", "ls @empty, ls",
      "ls --at @address, ls --at db:1", "state @search, state order/ --limit=3", "top @loop, top --at=db:1",
      "serve --bridge @address --join @address, serve --bridge db:1 --join db:1",
      "call q put @@options, call q put @options"})
  void aFileOfOptionsIsRead(String line, String words) {
    assertThat(expanded(line)).isEqualTo(words);
  }

  @Test
  void theCommandGetsTheData() throws Exception {
    String pattern = "@" + Portable.withSlashes(directory.resolve("ann"));
    CommandRun.run(directory, Map.of(), "users", "add", "bob");
    CommandRun.run(directory, Map.of(), "users", "allow", "bob", pattern, "put");
    assertThat(Files.readString(directory.resolve("conf/users.json"))).contains(pattern).doesNotContain("letter");
  }

  @Test
  void anEndlessFileIsData() {
    assertThat(expanded("top @/dev/zero")).isEqualTo("top @/dev/zero");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aFileMayBeginWithAByteOrderMark(String charset) throws IOException {
    Files.writeString(directory.resolve("marked"), "\uFEFF--at db:1 --type café\r\n", Charset.forName(charset));
    assertThat(expanded("ls @marked")).isEqualTo("ls --at db:1 --type café");
  }

  @ParameterizedTest
  @CsvSource({"ls @prodution, does not exist", "top @prodution, does not exist", "ls @., cannot be read",
      "ls @ann, has no options of this command"})
  void aWordThatIsNoFileOfOptionsIsNamedWithTheCause(String line, String cause) {
    assertThat(expanded(line)).isEqualTo(line);
    assertThat(notes.toString()).contains(line.substring(line.indexOf('@')), cause).doesNotContain("letter");
  }

  @Test
  void aValueIsNotRepeated() {
    expanded("call q put @hunter2");
    assertThat(notes.toString()).contains("does not exist").doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ls @options", "ls @@bob", "ls -- @bob", "ls --user @bob"})
  void aWordWithOneMeaningGetsNoNote(String line) {
    expanded(line);
    assertThat(notes.toString()).isEmpty();
  }

  @ParameterizedTest
  @CsvFileSource(resources = "/option-files.txt", delimiter = '|', quoteCharacter = '`')
  void onlyAPathKeepsItsBackslashes(String content, String words) throws IOException {
    Files.writeString(directory.resolve("paths"), content + "\r\n");
    assertThat(expanded("worker shop @paths")).isEqualTo("worker shop " + words.replace("<tab>", "\t"));
  }

  @Test
  void aPathThatExistsWithItsBackslashesAsEscapesIsRefused() throws IOException {
    Files.writeString(directory.resolve("paths"), "serve --data 'a\\156n'");
    assertThatThrownBy(() -> expanded("@paths")).hasMessageContainingAll("'ann' exists", "rename that file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"users ls --file", "serve --data", "serve --classpath", "backup run", "journal import"})
  void eachKindOfPathMayBeOneOfWindows(String command) throws IOException {
    Files.writeString(directory.resolve("paths"), command + " 'C:\\new folder\\team'");
    assertThat(expanded("@paths")).isEqualTo(command + " C:\\new folder\\team");
  }
}
