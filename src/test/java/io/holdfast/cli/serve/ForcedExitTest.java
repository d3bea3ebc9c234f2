package io.holdfast.cli.serve;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.host.objects.ExhaustingReplay;
import io.holdfast.server.settings.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForcedExitTest {
  public static void main(String[] arguments) {
    ExhaustingReplay.run(new ForcedExit(Terminal.ofProcess(), TimeUnit.MILLISECONDS.toNanos(200)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"G1", "Serial"})
  void aStartWhoseHeapStaysFullEndsAndSaysWhatItNeeds(String collector, @TempDir Path directory) throws Exception {
    Path output = directory.resolve("output");
    Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx24m", "-XX:+Use" + collector + "GC", "-cp", System.getProperty("java.class.path"), getClass().getName())
        .redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("it has ended: %s", Files.readString(output)).isTrue();
      assertThat(Files.readString(output)).containsPattern("does not fit into its heap.*-Xmx\\d+m");
      assertThat(process.exitValue()).isEqualTo(1);
    } finally {
      process.destroyForcibly();
    }
  }
}
