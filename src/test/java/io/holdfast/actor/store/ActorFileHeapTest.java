package io.holdfast.actor.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.actor.SlowDisk;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A full heap is not blamed on the disk, also when the store has wrapped the error. */
class ActorFileHeapTest {
  private final SlowDisk disk = new SlowDisk();
  @TempDir
  Path directory;

  private static int exhaust(boolean isWrapped) {
    OutOfMemoryError error = new OutOfMemoryError("Java heap space");
    if (isWrapped) {
      throw new IllegalStateException("the store has failed", error);
    }
    throw error;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedWriteAsksForMoreHeap(boolean isWrapped) {
    ActorFile file = new ActorFile(disk.in(directory), () -> exhaust(isWrapped)); // asked at each opening
    assertThatThrownBy(file::flush).hasStackTraceContaining("Java heap space");
    assertThat(file.trouble()).contains("OutOfMemoryError", "-Xmx").doesNotContain("free space", "repair");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFailedReadDoesNotReportDamage(boolean isWrapped) {
    ActorFile file = new ActorFile(disk.in(directory), () -> 1);
    file.flush();
    assertThatThrownBy(() -> file.read(maps -> exhaust(isWrapped))).hasRootCauseInstanceOf(OutOfMemoryError.class);
    assertThat(file.isLost()).isFalse();
  }
}
