package io.holdfast.journal;

import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.JournalThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory for state that is moved out of the heap. The log and its snapshots have the same state, so these files
 * are never forced to the disk, copied or recovered: a start deletes them. Thread-safe.
 */
@ApiStatus.Internal
public final class Scratch {
  private static final Logger log = LoggerFactory.getLogger(Scratch.class);
  private static final long IDLE_SECONDS = 10;

  private final Path directory;
  private final long spillBytes;
  private final DiskRoom room;
  private final Executor thread;
  private final AtomicLong names = new AtomicLong();
  private volatile boolean closed;

  /** @param directory is created for the first file */
  public Scratch(Path directory, long spillBytes, DiskRoom room) {
    this(directory, spillBytes, room, new ThreadPoolExecutor(0, 1, IDLE_SECONDS, TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(), JournalThreads.named("scratch")));
  }

  /** @param thread runs one task at a time, in order */
  public Scratch(Path directory, long spillBytes, DiskRoom room, Executor thread) {
    this.directory = directory;
    this.spillBytes = spillBytes;
    this.room = room;
    this.thread = thread;
  }

  /** See {@link JournalOptions#setSpillBytes}. */
  public long spillBytes() {
    return spillBytes;
  }

  /** Runs tasks that read and write the files, one at a time and in order. */
  public Executor thread() {
    return thread;
  }

  /** The path of a file that does not exist yet. Blocks. */
  public Path newFile(String kind) throws IOException {
    if (closed) {
      throw new IOException("the host is stopping");
    } else if (!Files.isDirectory(directory)) {
      Files.createDirectories(directory);
    }
    return directory.resolve(kind + "-" + names.incrementAndGet());
  }

  /**
   * Takes room on the disk for bytes that are about to be written. Cheap.
   *
   * @throws IOException if the log needs what is left
   */
  public void takeRoom(long bytes) throws IOException {
    if (!room.forLess()) {
      throw new IOException("the disk is full: " + DiskRoom.megabytes(room.bytes()) + " free");
    }
    room.taken(bytes);
  }

  /** Deletes what an earlier process has left. Blocks. */
  public void empty() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : (Iterable<Path>) files::iterator) {
        Files.deleteIfExists(file);
      }
      Files.deleteIfExists(directory);
    } catch (NoSuchFileException none) {
      log.trace("{} does not exist", directory, none);
    }
  }

  /** Deletes all files, and makes no more. Blocks. */
  public void close() {
    closed = true;
    try {
      empty();
    } catch (IOException e) {
      log.debug("the next start deletes what is left in {}", directory, e);
    }
  }
}
