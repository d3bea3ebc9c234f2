package io.holdfast.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.kit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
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
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the conversions of releases and of this build on one corpus of classes. Their directory has a README. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReleasedConversionsTest {
  private static final Path CORPUS = Path.of("src/test/released/conversions");
  private static final String OBSERVER = "conversions.Observer";
  private static final String OF_0_7 = "bf0023e3";
  private static final String OF_0_8 = "cdba6df2";
  private static final String LATEST = "bf7beee3";

  private final Map<String, Observed> observed = new HashMap<>();
  private final List<AutoCloseable> open = new ArrayList<>();
  private Path classes;

  /** A running build, what it sends, and what it makes of the values that it has stored itself. */
  private static final class Observed {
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

    private Map<?, ?> finds(Map<?, ?> stored) throws Exception {
      return (Map<?, ?>) observer.getClass().getMethod("finds", Map.class).invoke(observer, stored);
    }

    Object addBed(Path data) throws Exception {
      return build.loadClass(OBSERVER).getMethod("addBed", Path.class).invoke(null, data);
    }
  }

  @BeforeAll
  void compile(@TempDir Path directory) {
    classes = directory;
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-parameters", "-d",
        classes.toString(), CORPUS + "/Corpus.java", CORPUS + "/Observer.java")).isZero();
  }

  @AfterAll
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private Observed release(String commit) throws Exception {
    return observed.containsKey(commit) ? observed.get(commit) : start(commit, ReleasedBuild.of(commit, classes));
  }

  private Observed present(String setting) throws Exception {
    return observed.containsKey(setting) ? observed.get(setting)
        : start(setting, ReleasedBuild.present(setting, OF_0_7, classes));
  }

  private Observed start(String key, ReleasedBuild build) throws Exception {
    Observed started = new Observed(build);
    Collections.addAll(open, started.observer, build);
    observed.put(key, started);
    return started;
  }

  @ParameterizedTest
  @CsvSource({"0.9, " + LATEST + ", ''", "0.8, " + OF_0_8 + ", ''", "0.7, " + OF_0_7 + ", ''",
      "0.7-beans, " + OF_0_7 + ", 0.7-beans"})
  void eachDifferenceFromAReleaseIsListedWithItsReason(String comparison, String commit, String setting)
      throws Exception {
    Observed release = release(commit);
    Observed present = present(setting);
    assertThat(List.<Object>copyOf(release.own.values())).as("the corpus works").contains("always", "never");

    Set<String> found = new TreeSet<>();
    collect("", release.sent, present.sent, found);
    collect("", release.own, present.own, found);
    collect("after an upgrade: ", release.own, present.findsThoseOf(release), found);
    collect("after going back: ", release.own, release.findsThoseOf(present), found);

    Set<String> listed = listedFor(comparison);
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

  /** Each paragraph of the file has a reason, the comparisons that it applies to, and its differences. */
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

  @Test
  void withTheSettingTheJsonThatWasStoredWithoutItIsStillReadAndFound() throws Exception {
    Map<?, ?> found = present("0.7-beans").findsThoseOf(release(LATEST));
    Set<String> differences = new TreeSet<>();
    collect("", release(LATEST).own, found, differences);
    assertThat(found.get("Room | finds what was read")).isEqualTo("except by [containsValue]");
    assertThat(differences).as("only a batch misses an object that was not read")
        .allMatch(line -> line.contains("finds an equal object") && line.endsWith("[containsValue, must, batch]"));
  }

  @Test
  void theSettingTakesTheDataObjectsOfAStrictStateBackToTheirFirstForm(@TempDir Path data) throws Exception {
    assertThat(release(OF_0_8).addBed(data)).isEqualTo(1);
    assertThat(present("0.7-beans").addBed(data)).isEqualTo(2);
    assertThat(release(OF_0_7).addBed(data)).isEqualTo(3);
    assertThat(present("").addBed(data)).isEqualTo(4);
    assertThatThrownBy(() -> release(OF_0_7).addBed(data)).as("without the setting").hasStackTraceContaining("_json");
  }
}
