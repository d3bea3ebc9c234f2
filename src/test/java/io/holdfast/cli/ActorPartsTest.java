package io.holdfast.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.holdfast.kit.LongTest;
import io.holdfast.overview.ActorPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each cell of the manual's table of parts. Version 1 fills a {@link Dossier} twice, "early" and "late". The act
 * then meets version 1 or 2, and each part must have the texts that the word in its cell promises.
 */
@Timeout(60)
@LongTest
class ActorPartsTest {
  /** In these, the late text replaces the early one. */
  private static final Set<ActorPart> OVERWRITTEN = Set.of(ActorPart.STATE, ActorPart.ENTRIES, ActorPart.REMINDERS);

  enum WholeAct { DELETE, DROP, EDIT, MIGRATE, REVERT, ERASE, RESTORE, HISTORY, PREFLIGHT }

  @TempDir
  private Path directory;
  private DossierHost host;
  private int version;
  private String printed;
  private String files;

  static Stream<Arguments> rows() throws IOException {
    List<List<String>> table = Files.readAllLines(Path.of("docs/reference/actors.md")).stream()
        .dropWhile(line -> !line.startsWith("| Act |")).takeWhile(line -> line.startsWith("|"))
        .map(line -> List.of(line.substring(1).strip().split(" *\\| *"))).toList();
    List<ActorPart> parts = table.get(0).stream().skip(1).map(head -> ActorPart.valueOf(constant(head))).toList();
    assertThat(parts).containsExactly(ActorPart.values());
    Map<WholeAct, List<String>> rows = new EnumMap<>(WholeAct.class);
    for (List<String> row : table.subList(2, table.size())) {
      assertThat(row).hasSize(1 + parts.size());
      rows.put(WholeAct.valueOf(constant(row.get(0).replaceFirst("\\W*(\\w+).*", "$1"))), row.subList(1, row.size()));
    }
    assertThat(rows).containsOnlyKeys(WholeAct.values());
    return rows.keySet().stream().flatMap(act -> Stream.of(1, 2).map(each -> Arguments.of(act, each, rows.get(act))));
  }

  private static String constant(String words) {
    return words.toUpperCase(Locale.ROOT).replace(' ', '_');
  }

  @ParameterizedTest(name = "{0} in version {1}")
  @MethodSource("rows")
  void aJavaActorFaresAsTheTableSays(WholeAct act, int running, List<String> cells) throws Exception {
    host = new DossierHost(directory, true);
    checkRow(act, running, cells);
  }

  @ParameterizedTest(name = "{0} in version {1}")
  @MethodSource("rows")
  void aPythonActorFaresAsTheTableSays(WholeAct act, int running, List<String> cells) throws Exception {
    host = new DossierHost(directory, false);
    checkRow(act, running, cells);
  }

  @AfterEach
  void stop() throws Exception {
    host.stop();
  }

  private void checkRow(WholeAct act, int running, List<String> cells) throws Exception {
    version = running;
    host.deploy(1);
    host.fill("early");
    if (act == WholeAct.RESTORE) {
      host.run("backup run archive --once");
    }
    String between = HistoryCommandTest.now();
    host.fill("late");
    host.deploy(act == WholeAct.PREFLIGHT ? 1 : version);
    printed = switch (act) {
      case DELETE -> host.run("call dossier/1 end");
      case DROP -> host.run("call dossier/1 drop");
      case EDIT -> host.run("state dossier/1 --set text=STATE-edited")
          + host.run("state dossier/1 --entries fees --key 1 --set text=ENTRIES-edited");
      case MIGRATE -> host.run("migrate dossier/");
      case REVERT -> host.run("revert dossier/1 --force --yes --time " + between);
      case ERASE -> host.run("state dossier/1 --delete") + host.run("erase");
      case RESTORE -> host.restore("archive");
      case HISTORY -> host.run("history dossier/1 --all");
      case PREFLIGHT -> host.preflight(version);
    };
    host.deploy(version);
    files = host.files();
    List<String> texts = host.drain();
    assertAll(Stream.of(ActorPart.values()).map(part -> () -> {
      String word = cells.get(part.ordinal());
      assertThat(texts.stream().filter(text -> text.startsWith(part + "-")).map(text -> text.split("-", 2)[1]))
          .as("%s is %s", part, word).containsExactlyInAnyOrderElementsOf(labelsOf(part, word));
      checkBeyondTexts(part, word);
    }));
  }

  private static List<String> labelsOf(ActorPart part, String word) {
    return switch (word) {
      case "kept", "converted", "erased last", "shown", "not shown", "checked", "not checked" ->
          OVERWRITTEN.contains(part) ? List.of("late") : withContinuations(part, "early", "late");
      case "removed", "erased" -> List.of();
      case "detached" -> List.of("early", "late");
      case "changed" -> List.of("edited");
      case "as before" -> withContinuations(part, "early");
      case "undone" -> List.of("early", "CallUndone");
      default -> throw new AssertionError("the cell of " + part + " has '" + word + "'; say here what that means");
    };
  }

  private static List<String> withContinuations(ActorPart part, String... labels) {
    return OVERWRITTEN.contains(part) || part == ActorPart.ANSWERS ? List.of(labels)
        : Stream.of(labels).flatMap(label -> Stream.of(label, label + "-continued")).toList();
  }

  private void checkBeyondTexts(ActorPart part, String word) throws Exception {
    Pattern stored = Pattern.compile("\"" + part + "-");
    assertThat(stored.matcher(files).find()).as("the files have %s", part).isEqualTo(!word.equals("erased"));
    switch (word) {
      case "kept" -> assertThat(versionOf(part)).as("the version of %s", part).isLessThan(2);
      case "converted", "changed" -> assertThat(versionOf(part)).as("the version of %s", part).isEqualTo(version);
      case "shown" -> assertThat(printed).containsPattern(inHistory(part));
      case "not shown" -> assertThat(printed).doesNotContainPattern(inHistory(part));
      case "checked" -> assertThat(printed).containsPattern(inPreflight(part));
      case "not checked" -> assertThat(printed).doesNotContainPattern(inPreflight(part));
      case "erased last" -> {
        host.run("erase");
        assertThat(stored.matcher(host.files()).find()).as("the files have %s in the end", part).isFalse();
        assertThat(host.answerFor("late")).isEqualTo(part + "-AnswerErased");
      }
      default -> { }
    }
  }

  /** Returns 0 for a part that has none. */
  private long versionOf(ActorPart part) {
    return part == ActorPart.STATE ? host.versionOfState() : part == ActorPart.ENTRIES ? host.versionOfEntry() : 0;
  }

  private static String inHistory(ActorPart part) {
    return switch (part) {
      case STATE, ENTRIES -> "\"" + part + "-early\" -> \"" + part + "-late\"";
      case REMINDERS -> "reminder due set to call note";
      case MESSAGES -> "sent the request dossier/slow.note";
      case TASKS -> "started the task \\S*errand";
      case FAILED_MESSAGES -> "fail|shut";
      case ANSWERS -> "with an idempotency key";
    };
  }

  private static String inPreflight(ActorPart part) {
    return switch (part) {
      case STATE -> "1 state";
      case ENTRIES -> "1 entry";
      case REMINDERS -> "1 reminder";
      case MESSAGES -> "2 messages";
      case TASKS -> "2 tasks";
      case FAILED_MESSAGES -> "2 failed messages";
      case ANSWERS -> "(answer|key)";
    } + ".* fit";
  }
}
