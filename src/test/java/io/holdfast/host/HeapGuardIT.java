package io.holdfast.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.ReleaseTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ReleaseTest
@Tag("lane:objects") @Tag("host")
class HeapGuardIT {

  @Test
  void aHostWhoseHeapIsFullAsksForRelief() throws Exception {
    assertThat(run(RelievedHeap.class)).contains("asked before a collection")
        .contains("asked after a collection").doesNotContain("OutOfMemoryError");
  }

  @Test
  void aHostWhoseHeapIsFullRefusesToGrowAndLives() throws Exception {
    assertThat(run(FullHeap.class)).contains("refused after").contains("memory is nearly full").contains("taken again")
        .doesNotContain("OutOfMemoryError");
  }

  /** What a program with a small heap says; it must end well. */
  private static String run(Class<?> program) throws Exception {
    Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m",
        "-Dio.netty.jfr.enabled=false", "-cp", System.getProperty("surefire.real.class.path",
            System.getProperty("java.class.path")),
        program.getName()).redirectErrorStream(true).start();
    try {
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(process.waitFor(60, TimeUnit.SECONDS)).as("the process ended").isTrue();
      assertThat(process.exitValue()).as(output).isZero();
      return output;
    } finally {
      process.destroyForcibly();
    }
  }
}
