package io.holdfast.journal.files;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.write.JournalThreads;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of a running journal, held open. */
@ApiStatus.Internal
public final class FileCopy implements JournalCopy {
  private static final Logger log = LoggerFactory.getLogger(JournalCopy.class);
  private static final long WHOLE = -1;
  private static final int ATTEMPTS = 500;
  private static final long PAUSE_MS = 10;

  private record Source(Part part, FileChannel channel) {
  }

  private final Executor reader;
  private final List<Source> sources = new ArrayList<>();

  private FileCopy(Executor reader) {
    this.reader = reader;
  }

  /**
   * Copies what a journal has stored, everything included that was appended before and finds room on the disk.
   *
   * @param barrier completes when that is stored
   * @param last the last entry that is known to be stored
   */
  public static Future<JournalCopy> of(JournalDisk disk, Future<Void> barrier, LongSupplier last) {
    disk.faults().checkSoon(); // if the backup meets damage, the next one will find it repaired
    return barrier.compose(stored -> attempt(disk, last, ATTEMPTS));
  }

  private static Future<JournalCopy> attempt(JournalDisk disk, LongSupplier last, int attempts) {
    return on(disk.snapshotter(), () -> {
      disk.faults().journalDamage().ifPresent(damage -> {
        throw damaged(damage);
      });
      FileCopy copy = new FileCopy(disk.snapshotter());
      try {
        if (copy.openAll(disk.files(), disk.options().getDirectory(), last)) {
          return Future.<JournalCopy>succeededFuture(copy);
        }
      } catch (NoSuchFileException changed) {
        log.debug("looking for the files again, because one has a new name or was replaced", changed);
      } catch (IOException | RuntimeException e) {
        copy.close();
        throw e;
      }
      copy.close();
      if (attempts == 1) {
        throw new Unavailable("the files of the journal change too fast to begin a backup; try again");
      }
      return JournalThreads.after(disk.patient(), PAUSE_MS).compose(paused -> attempt(disk, last, attempts - 1));
    }).compose(made -> made);
  }

  /** The error of a backup from a host whose snapshot or log is damaged. */
  public static Unavailable damaged(String finding) {
    return new Unavailable("the host's journal is damaged (" + finding + "). Keep the host running, and repeat the "
        + "backup when 'holdfast top' says that the host has replaced the file");
  }

  private static <T> Future<T> on(Executor reader, Callable<T> task) {
    try {
      return JournalThreads.call(reader, task);
    } catch (RejectedExecutionException closed) {
      return Future.failedFuture(new Unavailable("the host is stopping; back up another host, or the files of this "
          + "one"));
    }
  }

  /** @return false if the listing of the directory was wrong, because files changed, or if the log is not that far */
  private boolean openAll(LogFiles files, Path directory, LongSupplier last) throws IOException {
    Path snapshot = files.snapshot();
    long next = 0;
    if (snapshot != null) {
      next = LogFiles.at(snapshot).getIndex() + 1;
      add(directory, snapshot, WHOLE);
    }
    long least = last.getAsLong(); // a snapshot in use contains nothing later
    boolean isFirst = true;
    for (SegmentFile segment : files.segments()) {
      if (isFirst ? segment.first() > next : segment.first() != next) {
        return false;
      }
      isFirst = false;
      if (segment.isOpen()) { // more is being written to its end
        SegmentFile.Scan scan = segment.scan(entry -> { });
        add(directory, segment.path(), scan.end());
        next = scan.lastIndex() + 1;
      } else {
        add(directory, segment.path(), WHOLE);
        next = segment.last() + 1;
      }
    }
    add(directory, directory.resolve(JournalFile.NAME), WHOLE);
    add(directory, directory.resolve(SchemaFile.NAME), WHOLE);
    return next > least;
  }

  /** @param bytes the number of bytes to copy; {@link #WHOLE} for all */
  private void add(Path directory, Path file, long bytes) throws IOException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
    String path = directory.relativize(file).toString().replace('\\', '/');
    sources.add(new Source(new Part(path, bytes == WHOLE ? channel.size() : bytes), channel));
  }

  @Override
  public List<Part> parts() {
    return sources.stream().map(Source::part).toList();
  }

  @Override
  public Future<byte[]> read(long from) {
    return on(reader, () -> readNow(from));
  }

  private byte[] readNow(long from) throws IOException {
    long at = from;
    for (Source source : sources) {
      if (at < source.part.bytes()) {
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MOST_BYTES, source.part.bytes() - at));
        while (bytes.hasRemaining() && source.channel.read(bytes, at + bytes.position()) >= 0) {
          // a read may return less than was asked for
        }
        if (bytes.hasRemaining()) {
          throw new IOException(source.part.path() + " has become shorter; begin another backup");
        }
        return bytes.array();
      }
      at -= source.part.bytes();
    }
    if (at > 0) {
      throw new BadArguments("the backup ends " + at + " bytes before " + from);
    }
    return new byte[0];
  }

  @Override
  public void close() throws IOException {
    for (Source source : sources) {
      source.channel.close();
    }
  }
}
