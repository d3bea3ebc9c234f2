package io.holdfast.client.plain;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.plain.ListenersTest.Feed;
import io.holdfast.kit.LongTest;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.console.ConsoleLauncher;

/** Listeners end and are counted as usual under an agent that rewrites classes, and without explicit collections. */
@LongTest
class ListenersUnderJvmOptionsTest {
  /** Runs only in the other JVM. */
  static class ManyRemoved extends WithHost {
    @Test
    void removedListenersDoNotCountForTheLimit() {
      String name = share(new Object() {
        private final List<Consumer<String>> listeners = new ArrayList<>();

        public void addListener(Consumer<String> listener) {
          listeners.add(listener);
        }

        public int clear() {
          int count = listeners.size();
          listeners.clear();
          return count;
        }
      });
      Feed feed = objects.existing(Feed.class, name);
      Heard heard = new Heard();
      for (int round = 0; round < 6; round++) {
        ListenersTest.inRounds(5_000, () -> feed.addListener(heard::add));
        assertThat(call(name, "clear")).isEqualTo(5_000L);
      }
    }
  }

  @Test
  @Timeout(180)
  void underJaCoCoAndDisableExplicitGc() throws Exception {
    String classPath = System.getProperty("java.class.path");
    String agent = Stream.of(classPath.split(File.pathSeparator)).filter(each -> each.contains("org.jacoco.agent"))
        .findAny().orElseThrow();
    // The young generation is so large that no collection comes by itself.
    ProcessBuilder java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms700m", "-Xmn600m", "-XX:MetaspaceSize=256m",
        "-XX:+DisableExplicitGC", "-javaagent:" + agent + "=output=none,includes=io.holdfast.client.plain.*",
        "-Djunit.platform.execution.listeners.deactivate=io.holdfast.*",
        ConsoleLauncher.class.getName(), "execute", "--include-engine=junit-jupiter", "--disable-ansi-colors",
        "--select-class=" + EndedListenersTest.class.getName(), "--select-class=" + ManyRemoved.class.getName());
    java.environment().put("CLASSPATH", classPath);
    Process child = java.redirectErrorStream(true).start();
    try {
      String output = new String(child.getInputStream().readAllBytes());
      assertThat(child.waitFor()).as(output).isZero();
      assertThat(output).contains("removedListenersDoNotCountForTheLimit", "itStaysAndThrowsAsInRmi");
    } finally {
      child.destroyForcibly();
    }
  }
}
