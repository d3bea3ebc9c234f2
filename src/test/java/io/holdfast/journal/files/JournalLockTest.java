package io.holdfast.journal.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.journal.JournalInUse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalLockTest {
  @TempDir
  private Path directory;

  /** Tries the lock from another process. */
  public static void main(String[] arguments) throws IOException {
    JournalLock.take(Path.of(arguments[0])).close();
  }

  @Test
  void aRefusalInTheSameProcessLeavesTheJournalLockedForOthers() throws Exception {
    JournalLock held = JournalLock.take(directory);
    try (held) {
      assertThatThrownBy(() -> JournalLock.take(directory.resolve("."))).isInstanceOf(JournalInUse.class);
      assertThatThrownBy(() -> JournalLock.takeToRead(directory)).isInstanceOf(JournalInUse.class);

      Process other = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
          System.getProperty("java.class.path"), getClass().getName(), directory.toString())
          .redirectErrorStream(true).start();
      assertThat(new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .contains("is in use by process " + ProcessHandle.current().pid());
    }
    JournalLock.take(directory).close();
  }
}
