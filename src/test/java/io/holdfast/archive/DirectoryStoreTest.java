package io.holdfast.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.kit.Portable;
import io.holdfast.kit.Skips;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryStoreTest {
  private static final int OTHER_USER = 65_534;

  @TempDir
  private Path directory;

  @BeforeEach
  void requireRoot() {
    Portable.assumeModes();
    Skips.assumeMachine(System.getProperty("user.name").equals("root"), "only root can give files to another user");
  }

  private Object ownerOfNewFile() throws IOException {
    new DirectoryStore(directory).put("data/new", new byte[1]);
    return Files.getAttribute(directory.resolve("data/new"), "unix:uid");
  }

  @Test
  void theUserWhoHasBegunAnArchiveCanReadWhatRootAdds() throws IOException {
    Files.setAttribute(Files.createDirectory(directory.resolve("data")), "unix:uid", OTHER_USER);
    assertThat(ownerOfNewFile()).isEqualTo(OTHER_USER);
  }

  @Test
  void anArchiveThatRootBeginsInTheDirectoryOfAnotherUserStaysSecret() throws IOException {
    Files.setAttribute(directory, "unix:uid", OTHER_USER);
    assertThat(ownerOfNewFile()).isEqualTo(0);
  }
}
