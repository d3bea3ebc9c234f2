package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FillerTest {
  @TempDir
  Path directory;

  @Test
  void alsoTakesTheSpaceThatAHostFreesJustAfterAWriteHasFailed() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 1)) {
      Path scratch = Files.write(disk.path().resolve("scratch"), new byte[10_000]);
      Path filler = Filler.fill(disk.path(), () -> {
        scratch.toFile().delete();
        return disk.path().toFile().getUsableSpace();
      });
      assertThat(filler).hasSize(1 << 20);
    }
  }

  @Test
  void doesNotTakeAnotherFailureForAFullDisk() throws Exception {
    try (SmallDisk disk = SmallDisk.mount(directory.resolve("disk"), 1)) {
      disk.makeReadOnly();
      assertThatThrownBy(() -> Filler.fill(disk.path())).isInstanceOf(IOException.class)
          .hasMessageContaining("1048576 bytes free, but refuses writes");
    }
  }
}
