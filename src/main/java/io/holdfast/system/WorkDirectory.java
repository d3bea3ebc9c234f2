package io.holdfast.system;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;

/**
 * A private directory for the unfinished files of a command. It is removed when it is closed, and when SIGTERM or
 * Ctrl-C ends the process. After {@code kill -9} or a power failure, the next one in the same place removes it: its
 * lock shows whether its process still lives.
 */
@ApiStatus.Internal
public final class WorkDirectory implements Closeable {
  private static final String PREFIX = "holdfast-unfinished-";
  private static final String LOCK = "in-use";
  private static final long LONGEST_EXIT_MS = 2_000;
  /** By their names. A process loses its lock when it closes any channel of that file, so it never tries its own. */
  private static final Set<Path> OPEN = ConcurrentHashMap.newKeySet();

  private final Path root;
  private final Thread atExit = new Thread(this::abandonInTurn, "holdfast-cleanup");
  private FileChannel lock;
  private boolean isAbandoned; // guarded by this

  private WorkDirectory(Path root) {
    this.root = root;
  }

  /** Makes one in this directory, and removes those that dead processes of the same user have left there. */
  public static WorkDirectory in(Path parent) throws IOException {
    WorkDirectory work = new WorkDirectory(Files.createTempDirectory(parent, PREFIX));
    try {
      work.open();
    } catch (IOException e) {
      work.close();
      throw e;
    }
    return work;
  }

  private synchronized void open() throws IOException {
    OPEN.add(root.getFileName());
    try {
      Runtime.getRuntime().addShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      // A shutdown hook of the application may write files, and the JVM waits for it.
    }
    removeLeftovers();
    lock = FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    try {
      lock.lock();
      lock.write(ByteBuffer.allocate(1)); // only from now on does a free lock mean that this process has died
      lock.force(true);
    } catch (IOException withoutLocks) {
      // On such a file system, no other process removes this directory.
    }
    Files.createDirectory(path());
  }

  /** Where the files go. */
  public Path path() {
    return root.resolve("files");
  }

  /** Makes an empty file that only its owner can read. */
  public Path newFile() throws IOException {
    return Files.createTempFile(path(), "draft-", "");
  }

  /** Moves several files or directories to their places. An exit of the process waits until all are there. */
  public synchronized void moveOut(List<Path> finished, Path directory) throws IOException {
    for (Path one : finished) {
      DurableFiles.rename(one, directory.resolve(one.getFileName()));
    }
  }

  private void removeLeftovers() {
    try (DirectoryStream<Path> all = Files.newDirectoryStream(root.toAbsolutePath().getParent(), PREFIX + "*")) {
      for (Path other : all) {
        if (!OPEN.contains(other.getFileName()) && isLeftOver(other)) {
          remove(other);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // Another command removes them at this moment, or this user may not. The new work does not depend on it.
    }
  }

  private boolean isLeftOver(Path other) {
    try {
      if (!Files.isDirectory(other, LinkOption.NOFOLLOW_LINKS)
          || !Files.getOwner(other, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(root))) {
        return false;
      }
      try (FileChannel its = FileChannel.open(other.resolve(LOCK), StandardOpenOption.WRITE)) {
        return its.size() > 0 && its.tryLock() != null;
      }
    } catch (IOException | OverlappingFileLockException | UnsupportedOperationException unknown) {
      return false;
    }
  }

  /** Hooks run at the same time, and one of these directories may be inside another. */
  private void abandonInTurn() {
    synchronized (OPEN) {
      abandon();
    }
  }

  /**
   * The command still runs. Its files go away in one step, so that it cannot put half of them to use, and a plain file
   * keeps it from making their directory again.
   */
  private synchronized void abandon() {
    isAbandoned = true;
    try {
      Files.move(path(), root.resolve("abandoned"), StandardCopyOption.ATOMIC_MOVE);
      path().toFile().createNewFile();
      deleteAll(root.resolve("abandoned"));
      remove(root);
    } catch (IOException e) {
      // It was closed meanwhile, or the next command removes the rest.
    }
  }

  @Override
  public synchronized void close() throws IOException {
    try {
      if (lock != null) {
        lock.close();
      }
      remove(root);
      if (isAbandoned) {
        wait(LONGEST_EXIT_MS); // else the command would report its missing files as a failure of the disk
      }
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException exiting) {
      // The hook finds nothing left to do.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      OPEN.remove(root.getFileName());
    }
  }

  /** The lock goes last, so that an interrupted removal still leaves a directory that the next command recognises. */
  private static void remove(Path root) throws IOException {
    deleteAll(root.resolve("files"));
    deleteAll(root);
  }

  /** Deletes a file, or a directory with its contents, if it exists. Follows no links. */
  public static void deleteAll(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> contents = Files.newDirectoryStream(path)) {
        for (Path one : contents) {
          deleteAll(one);
        }
      } catch (NoSuchFileException deletedMeanwhile) {
        return;
      }
    }
    Files.deleteIfExists(path);
  }
}
