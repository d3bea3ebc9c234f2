package io.holdfast.journal.files;

import io.holdfast.journal.JournalInUse;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * Makes sure that only one process uses a journal. The process locks the file {@code lock} and writes its id into it.
 */
@ApiStatus.Internal
public final class JournalLock implements Closeable {
  private static final int MOST_SAID = 200;
  /**
   * The locks of this process by their files; guarded by the class. On POSIX, closing any descriptor of a file releases
   * the process's lock on it. So a second user within the process has to be refused before it opens the file.
   */
  private static final Map<Object, JournalLock> HELD = new HashMap<>();

  private final FileChannel channel;
  private final FileLock lock;

  private JournalLock(Path file, FileChannel channel, FileLock lock) throws IOException {
    this.channel = channel;
    this.lock = lock;
    HELD.put(identityOf(file), this);
  }

  /** @throws JournalInUse if another process uses the journal; the message names it */
  public static synchronized JournalLock take(Path directory) throws IOException {
    Path file = directory.resolve("lock");
    requireNotHeldHere(directory, file);
    FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ,
        StandardOpenOption.WRITE);
    FileLock lock = tryLock(channel, false);
    if (lock == null) {
      try (channel) {
        throw inUse(directory, tryLock(channel, true) == null ? holder(file) : "'holdfast journal export'");
      }
    }
    try {
      channel.truncate(0);
      channel.write(ByteBuffer.wrap(("process " + ProcessHandle.current().pid() + "\n")
          .getBytes(StandardCharsets.UTF_8)));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
    return new JournalLock(file, channel, lock);
  }

  /**
   * Keeps hosts away without writing anything, so it works on a read-only disk.
   *
   * @return null if there is no file to lock, which every host leaves behind
   * @throws JournalInUse as {@link #take}
   */
  public static synchronized JournalLock takeToRead(Path directory) throws IOException {
    Path file = directory.resolve("lock");
    if (!Files.exists(file)) {
      return null;
    }
    requireNotHeldHere(directory, file);
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
    FileLock lock = tryLock(channel, true);
    if (lock == null) {
      channel.close();
      throw inUse(directory, holder(file));
    }
    return new JournalLock(file, channel, lock);
  }

  private static void requireNotHeldHere(Path directory, Path file) throws IOException {
    if (Files.exists(file) && HELD.containsKey(identityOf(file))) {
      throw inUse(directory, "process " + ProcessHandle.current().pid());
    }
  }

  private static Object identityOf(Path file) throws IOException {
    Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    return key != null ? key : file.toRealPath();
  }

  /** Null if another has the lock. */
  private static FileLock tryLock(FileChannel channel, boolean shared) throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, shared);
    } catch (OverlappingFileLockException thisProcess) {
      return null;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private static JournalInUse inUse(Path directory, String holder) {
    return new JournalInUse("the journal in " + directory + " is in use by " + holder
        + "; stop that process, or use another data directory");
  }

  private static String holder(Path file) {
    try {
      String said = Files.readString(file).strip();
      return said.isEmpty() || said.length() > MOST_SAID ? "another process" : said;
    } catch (IOException e) {
      return "another process";
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (JournalLock.class) {
      HELD.values().remove(this);
      if (channel.isOpen()) {
        lock.release();
        channel.close();
      }
    }
  }
}
