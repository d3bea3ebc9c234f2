package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.SlowDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class of the wrong version is no fault of the disk. */
class ActorFileLinkageTest {
  private final SlowDisk disk = new SlowDisk();
  @TempDir
  Path directory;

  private static int wrongVersion() {
    throw new IllegalAccessError("of another version");
  }

  @Test
  void failedWriteBlamesTheClassPath() {
    ActorFile file = new ActorFile(disk.in(directory), ActorFileLinkageTest::wrongVersion); // asked at each opening
    assertThatThrownBy(file::flush).hasMessageContaining("of another version");
    assertThat(file.trouble()).contains("IllegalAccessError", "check the class path").doesNotContain("space");
  }

  @Test
  void failedReadDoesNotReportDamage() {
    ActorFile file = new ActorFile(disk.in(directory), () -> 1);
    file.flush();
    assertThatThrownBy(() -> file.read(maps -> wrongVersion())).hasRootCauseInstanceOf(IllegalAccessError.class);
    assertThat(file.isLost()).isFalse();
  }
}
