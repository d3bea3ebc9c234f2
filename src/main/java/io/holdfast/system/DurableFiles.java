package io.holdfast.system;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import org.jetbrains.annotations.ApiStatus;

/**
 * Creates and replaces files so that a power failure leaves the old file or the new one, and never a part. When a
 * method returns, its change is on the disk. All methods block.
 */
@ApiStatus.Internal
public final class DurableFiles {
  /** Fills a file that does not have its final name yet. */
  public interface Content {
    void writeTo(Path draft) throws IOException;
  }

  private DurableFiles() {
  }

  /** Creates or replaces a file in a directory that only this process writes, such as that of a journal. */
  public static void replace(Path file, Content content) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".unfinished");
    content.writeTo(draft);
    rename(draft, file);
  }

  /** Creates or replaces a file in any directory. Only its owner can read it. */
  public static void replacePrivate(Path file, Content content) throws IOException {
    try (WorkDirectory work = WorkDirectory.in(parentOf(file))) {
      Path draft = work.newFile();
      content.writeTo(draft);
      rename(draft, file);
    }
  }

  /**
   * Creates a file that only its owner can read.
   *
   * @throws FileAlreadyExistsException if the name is taken
   */
  public static void createPrivate(Path file, byte[] bytes) throws IOException {
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) { // first, because the directory may be read-only
      throw new FileAlreadyExistsException(file.toString());
    }
    try (WorkDirectory work = WorkDirectory.in(parentOf(file))) {
      renameToNew(Files.write(work.newFile(), bytes), file);
    }
  }

  /** Gives a file its name, in place of any file that has it. The contents of a directory must be on the disk. */
  public static void rename(Path from, Path to) throws IOException {
    sync(from);
    if (!FileModes.isPosix(to) && Files.isDirectory(from) && Files.isDirectory(to, LinkOption.NOFOLLOW_LINKS)) {
      Files.delete(to); // Windows does not replace an empty directory. As the move would, this fails for any other
    }
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
    sync(parentOf(to));
  }

  /**
   * Gives a file a name that must be free.
   *
   * @throws FileAlreadyExistsException if the name is taken
   */
  public static void renameToNew(Path from, Path to) throws IOException {
    sync(from);
    try {
      Files.createLink(to, from); // unlike a move, this cannot replace a file that appears at the same moment
    } catch (FileSystemException | UnsupportedOperationException takenOrWithoutLinks) {
      Files.move(from, to);
    }
    Files.deleteIfExists(from);
    sync(parentOf(to));
  }

  /** Creates a directory and its parents, unless they exist. Only the directory itself gets the attributes. */
  public static Path createDirectories(Path directory, FileAttribute<?>... attributes) throws IOException {
    if (!Files.isDirectory(directory)) {
      Path parent = createDirectories(parentOf(directory));
      Files.createDirectories(directory, attributes);
      sync(parent);
    }
    return directory;
  }

  /** As {@link #createDirectories}. Only its owner can use a new directory, if the system has POSIX permissions. */
  public static Path createPrivateDirectory(Path directory) throws IOException {
    return createDirectories(directory, FileModes.ofPrivateDirectory(directory));
  }

  /** Forces a file to the disk, or the names in a directory if the system can do that. */
  public static void sync(Path path) throws IOException {
    boolean isDirectory = Files.isDirectory(path);
    if (isDirectory && !(FileModes.isPosix(path) && Files.isReadable(path))) {
      return; // Windows cannot open a directory, and no system opens one that this user may only write
    }
    try (FileChannel channel = FileChannel.open(path,
        FileModes.isPosix(path) ? StandardOpenOption.READ : StandardOpenOption.WRITE)) {
      channel.force(true);
    } catch (IOException e) {
      // Some network file systems refuse it for directories. Java tells that from a failing disk only in the text.
      if (!isDirectory || !String.valueOf(e.getMessage()).matches(".*(Invalid argument|not supported).*")) {
        throw e;
      }
    }
  }

  /** Whether an open file can be replaced, and its directory renamed. Windows refuses both. */
  public static boolean canMoveOpenFiles(Path path) {
    return FileModes.isPosix(path);
  }

  /** Gives a file a second name, for a cache. Unlike the other changes here, that is not forced to the disk. */
  public static void link(Path name, Path existing) throws IOException {
    try {
      Files.createLink(name, existing);
    } catch (NoSuchFileException | FileAlreadyExistsException e) {
      throw e;
    } catch (FileSystemException | UnsupportedOperationException e) {
      throw new IOException("a hard link cannot be made (" + e.getMessage() + "); check the disk, and use a file "
          + "system with hard links", e);
    }
  }

  private static Path parentOf(Path path) throws IOException {
    Path parent = path.toAbsolutePath().getParent();
    if (parent == null) {
      throw new NoSuchFileException(path.toString());
    }
    return parent;
  }
}
