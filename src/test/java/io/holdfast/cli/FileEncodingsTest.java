package io.holdfast.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.CommandRun.Ended;
import io.holdfast.kit.Portable;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every file that a command reads as text is refused with the same message if it was saved in Windows-1252. Keys are
 * bytes, and PEM files have only ASCII outside their comments. {@code test_worker_options.py} covers Python's worker.
 */
class FileEncodingsTest {
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final String CONFIGURATION = "{\n\"data\": \"grün\"}";
  private static final String USERS = "{\n\"users\": {\"grün\": {}}}";

  @TempDir
  private Path directory;

  /** A command, and the content of the file {@code saved}, whose second line has a letter outside ASCII. */
  static Stream<Arguments> files() {
    return Stream.of(
        Arguments.of("serve @saved", "--check # prüfen\n--data grün"),
        Arguments.of("serve --check --data @saved", "\n'grün'"),
        Arguments.of("users allow ann @saved", "--file users.json\ngrün put"),
        Arguments.of("serve --check @outer", "\n--data grün"),
        Arguments.of("serve --check --config saved", CONFIGURATION),
        Arguments.of("preflight --config saved", CONFIGURATION),
        Arguments.of("serve --check --users saved", USERS),
        Arguments.of("users ls --file saved", USERS),
        Arguments.of("serve --check --cluster 127.0.0.1:7880 --cluster-secret-file secret --cluster-config saved",
            "<hazelcast>\n<name>grün</name></hazelcast>"),
        Arguments.of("journal import saved --data imported", header() + "\n{\"paused\":\"grün\",\"time_ms\":1}\n"));
  }

  private static String header() {
    try (Stream<String> lines = Files.lines(Path.of("src/test/resources/golden/journal/7164afd0/export.jsonl"))) {
      return lines.findFirst().orElseThrow();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  private Ended run(String command, String content, Charset charset) throws Exception {
    Files.writeString(directory.resolve("outer"), "@saved");
    Portable.setMode(Files.writeString(directory.resolve("secret"), "the-secret-of-this-cluster"), "rw-------");
    Portable.setMode(Files.writeString(directory.resolve("saved"), content, charset), "rw-------");
    return CommandRun.run(directory, Map.of(), command.split(" "));
  }

  @ParameterizedTest
  @MethodSource("files")
  void aFileInAnotherEncodingIsRefusedWithItsLineAndTheRemedy(String command, String content) throws Exception {
    Ended ended = run(command, content, WINDOWS);
    assertThat(ended.code()).as("%s", ended).isNotZero();
    assertThat(ended.err()).anySatisfy(line -> assertThat(line).contains("line 2", "this line has a character that is "
        + "not in UTF-8. Another encoding, such as Latin-1, was used; save the text as UTF-8"));
  }

  @Test
  void aCommentAmongOptionsMayBeInAnyEncoding() throws Exception {
    assertThat(run("serve @saved", "--check # prüfen\n", WINDOWS).code()).isZero();
  }

  @Test
  void aFileWithoutOptionsIsNotRefused() throws Exception {
    CommandRun.run(directory, Map.of(), "users", "add", "ann");
    assertThat(run("users allow ann @saved put", "Grüße", WINDOWS).code()).isZero();
  }

  @Test
  void aReplacementCharacterThatWasSavedInUtf8IsRead() throws Exception {
    assertThat(run("serve @saved", "--check --declare 'jobs=cell,value=\uFFFD'", UTF_8).err())
        .noneMatch(line -> line.contains("UTF-8"));
  }
}
