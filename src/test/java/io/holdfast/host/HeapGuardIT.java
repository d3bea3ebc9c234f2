package io.holdfast.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.CommandRun;
import io.holdfast.kit.ReleaseTest;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
    return CommandRun.program(Path.of("."), Map.of(), List.of(System.getProperty("java.home") + "/bin/java", "-Xmx64m",
        "-Dio.netty.jfr.enabled=false", "-cp", System.getProperty("java.class.path"), program.getName())).output(300);
  }
}
