package io.holdfast.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableFilesTest {
  @TempDir
  private Path directory;

  @Test
  void aFailedWriteLeavesTheOldFileAndNothingElse() throws IOException {
    Path file = Files.writeString(directory.resolve("users"), "old");
    assertThatThrownBy(() -> DurableFiles.replacePrivate(file, draft -> {
      Files.writeString(draft, "ne");
      throw new IOException("the disk is full");
    })).hasMessage("the disk is full");
    assertThat(file).hasContent("old");
    assertThat(directory.toFile().list()).containsExactly("users");
  }

  @Test
  void aNewFileDoesNotReplaceOneThatHasAppearedMeanwhile() throws IOException {
    Path file = Files.writeString(directory.resolve("backup"), "theirs");
    assertThatThrownBy(() -> DurableFiles.renameToNew(Files.writeString(directory.resolve("draft"), "ours"), file))
        .isInstanceOf(FileAlreadyExistsException.class);
    assertThat(file).hasContent("theirs");
  }

  @Test
  void aFileSystemNeedsNeitherModesNorLinksNorAnFsyncOfDirectories() throws IOException {
    try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("disk.zip"), Map.of("create", "true"))) {
      Path data = DurableFiles.createPrivateDirectory(zip.getPath("/var/data"));
      assertThat(FileModes.isPosix(data)).isFalse();
      DurableFiles.createPrivate(data.resolve("key"), new byte[] {7});
      assertThat(Files.readAllBytes(data.resolve("key"))).containsExactly(7);
    }
  }
}
