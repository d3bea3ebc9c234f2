package io.holdfast.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.condition.OS;

/** Lets a test of files run on Windows, too. */
public final class Portable {
  /** Whether files have POSIX modes and owners. */
  public static final boolean HAS_MODES = !OS.WINDOWS.isCurrentOs();

  private Portable() {
  }

  /** A path, or a text with paths, with slashes as separators. */
  public static String withSlashes(Object text) {
    return text.toString().replace(File.separatorChar, '/');
  }

  /** Does nothing on Windows, where Holdfast checks no modes. */
  public static void setMode(Path file, String mode) throws IOException {
    if (HAS_MODES) {
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }
  }

  /** On Windows, the file only has to exist. */
  public static void assertMode(Path file, String mode) throws IOException {
    assertThat(file).exists();
    if (HAS_MODES) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo(mode);
    }
  }

  /**
   * A directory for simulated hosts that die without closing their files. Windows may refuse to delete those, so there
   * the directory is in {@code target}, and stays.
   */
  public static Path forAbandonedFiles(Path temporary) {
    return OS.WINDOWS.isCurrentOs() ? Path.of("target", "abandoned").toAbsolutePath()
        .resolve(temporary.getRoot().relativize(temporary)) : temporary;
  }

  /** Skips a test whose subject is modes or owners. */
  public static void assumeModes() {
    Skips.assumeMachine(HAS_MODES, "Windows has no POSIX modes and owners");
  }
}
