package io.holdfast.system;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * Sets and checks POSIX permissions. Where the file system has none, as on Windows, nothing is set or checked, and a
 * file inherits the access rules of its directory. The methods block.
 */
@ApiStatus.Internal
public final class FileModes {
  private FileModes() {
  }

  /** Returns whether the file system has owners, groups and modes. */
  static boolean isPosix(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /** Returns the attributes of a new directory that only its owner can use. */
  static FileAttribute<?>[] ofPrivateDirectory(Path directory) {
    return !isPosix(directory) ? new FileAttribute<?>[0]
        : new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))};
  }

  /** Returns the mode of a file if it is too open for secrets. Only root may let a group read such a file. */
  public static Optional<String> tooOpen(Path file) throws IOException {
    if (!isPosix(file)) {
      return Optional.empty();
    }
    Set<PosixFilePermission> mode = Files.getPosixFilePermissions(file);
    return PosixFilePermissions.fromString(belongsToRoot(file) ? "rwxr-----" : "rwx------").containsAll(mode)
        ? Optional.empty() : Optional.of(PosixFilePermissions.toString(mode));
  }

  /** Gives a private draft the owner of the file that it replaces, and the group that root has allowed to read it. */
  public static void keepReaders(Path old, Path draft) throws IOException {
    if (!isPosix(old) || !Files.exists(old)) {
      return;
    }
    PosixFileAttributes before = Files.readAttributes(old, PosixFileAttributes.class);
    PosixFileAttributeView now = Files.getFileAttributeView(draft, PosixFileAttributeView.class,
        LinkOption.NOFOLLOW_LINKS);
    if (before.permissions().contains(PosixFilePermission.GROUP_READ) && belongsToRoot(old)) {
      now.setGroup(before.group());
      now.setPermissions(PosixFilePermissions.fromString("rw-r-----"));
    }
    if (!before.owner().equals(now.getOwner())) {
      now.setOwner(before.owner());
    }
  }

  /** Gives a draft to the owner of a directory, if this user may give files away, as root may. */
  public static void giveToOwnerOf(Path directory, Path draft) throws IOException {
    if (!isPosix(directory) || Files.getOwner(directory).equals(Files.getOwner(draft))) {
      return;
    }
    try {
      Files.getFileAttributeView(draft, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
          .setOwner(Files.getOwner(directory));
    } catch (FileSystemException notPermitted) {
      // The file is still of use to the user who has written it.
    }
  }

  /** Returns a value that changes when the file gets another mode, owner or group. */
  public static Map<String, Object> readers(Path file) throws IOException {
    return isPosix(file) ? Files.readAttributes(file, "posix:permissions,owner,group") : Map.of();
  }

  private static boolean belongsToRoot(Path file) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix")
        && Files.getAttribute(file, "unix:uid").equals(0);
  }
}
