package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.LongTest;
import io.holdfast.kit.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the conversions of releases and of this build on one corpus of classes. Their directory has a README. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedConversionsTest {
  private static final Path CORPUS = Path.of("src/test/released/conversions");
  private static final String OBSERVER = "conversions.Observer";

  private Observed release;
  private Observed present;

  /** A running build, what it sends, and what it makes of the values that it has stored itself. */
  private static final class Observed implements AutoCloseable {
    private final ReleasedBuild build;
    private final AutoCloseable observer;
    private final Map<?, ?> sent;
    private final Map<?, ?> own;

    Observed(ReleasedBuild build) throws Exception {
      this.build = build;
      observer = (AutoCloseable) build.loadClass(OBSERVER).getConstructor().newInstance();
      sent = (Map<?, ?>) observer.getClass().getMethod("sends").invoke(observer);
      own = finds(sent);
    }

    /** Takes only the values that this build would have stored differently, because {@link #own} has the rest. */
    Map<?, ?> findsThoseOf(Observed other) throws Exception {
      Map<?, ?> different = new HashMap<>(other.sent);
      different.entrySet().removeAll(sent.entrySet());
      different.keySet().removeIf(step -> sent.get(step).toString().startsWith("throws "));
      return finds(different);
    }

    Map<?, ?> finds(Map<?, ?> stored) throws Exception {
      return (Map<?, ?>) observer.getClass().getMethod("finds", Map.class).invoke(observer, stored);
    }

    Object addBed(Path data) throws Exception {
      return build.loadClass(OBSERVER).getMethod("addBed", Path.class).invoke(null, data);
    }

    @Override
    public void close() throws IOException {
      try (build) {
        observer.close();
      } catch (Exception e) {
        throw new IOException(e);
      }
    }
  }

  @BeforeAll
  void start(@TempDir Path classes) throws Exception {
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-parameters", "-d",
        classes.toString(), CORPUS + "/Corpus.java", CORPUS + "/Observer.java")).isZero();
    release = new Observed(ReleasedBuild.latest(classes));
    present = new Observed(ReleasedBuild.present(classes));
  }

  @AfterAll
  void close() throws IOException {
    release.close();
    present.close();
  }

  @Test
  void eachDifferenceFromTheLatestReleaseIsListedWithItsReason() throws Exception {
    assertThat(List.<Object>copyOf(release.own.values())).as("the corpus works").contains("always", "never");

    Set<String> found = new TreeSet<>();
    collect("", release.sent, present.sent, found);
    collect("", release.own, present.own, found);
    collect("after an upgrade: ", release.own, present.findsThoseOf(release), found);
    collect("after going back: ", release.own, release.findsThoseOf(present), found);
    requireListed(Release.LATEST, found);
  }

  @ParameterizedTest
  @EnumSource(names = {"V0_7", "V0_8"})
  void theValuesThatAnEarlierReleaseHasStoredAreReadAndFoundAsThere(Release earlier) throws Exception {
    Map<String, String> recorded = new HashMap<>();
    for (String line : Files.readAllLines(CORPUS.resolve(earlier.commit() + ".txt"))) {
      String[] cells = line.split(" \\| ", 3);
      recorded.put(cells[0] + " | " + cells[1], cells[2]);
    }
    Map<?, ?> answers = present.finds(recorded);
    assertThat(List.<Object>copyOf(answers.keySet()))
        .containsAll(recorded.keySet().stream().filter(step -> !step.endsWith(" | stored")).toList());
    Set<String> found = new TreeSet<>();
    collect("after an upgrade: ", recorded, answers, found);
    requireListed(earlier, found);
  }

  @ParameterizedTest
  @EnumSource(names = {"V0_7", "V0_8"})
  void theDataObjectsInAStateOfAnEarlierReleaseAreRead(Release earlier, @TempDir Path data) throws Exception {
    earlier.unpack("../conversions/" + earlier.commit() + ".tar.gz", data);
    assertThat(present.addBed(data)).isEqualTo(2);
  }

  private static void requireListed(Release comparison, Set<String> found) throws IOException {
    Set<String> listed = listedFor(comparison.commit());
    List<String> wrong = new ArrayList<>();
    found.stream().filter(line -> !listed.contains(line)).forEach(line -> wrong.add("not listed: " + line));
    listed.stream().filter(line -> !found.contains(line)).forEach(line -> wrong.add("does not occur: " + line));
    assertThat(String.join("\n", wrong)).as("differences from %s", comparison).isEmpty();
  }

  /** A step that only one side has taken follows a value that the other could not store, which is a difference. */
  private static void collect(String when, Map<?, ?> before, Map<?, ?> now, Set<String> differences) {
    before.forEach((step, answer) -> {
      if (now.containsKey(step) && !answer.equals(now.get(step))) {
        differences.add(when + step + " | " + answer + " => " + now.get(step));
      }
    });
  }

  /** Each paragraph of the file has a reason, the releases that it applies to, and its differences. */
  private static Set<String> listedFor(String comparison) throws IOException {
    Set<String> listed = new TreeSet<>();
    for (String paragraph : Files.readString(CORPUS.resolve("differences.txt")).split("\\R\\R")) {
      assertThat(paragraph).as("a reason comes first").startsWith("# ");
      List<String> lines = paragraph.lines().dropWhile(line -> line.startsWith("# ")).toList();
      if (List.of(lines.get(0).replaceFirst("^from ", "").split(", ")).contains(comparison)) {
        listed.addAll(lines.subList(1, lines.size()));
      }
    }
    return listed;
  }
}
