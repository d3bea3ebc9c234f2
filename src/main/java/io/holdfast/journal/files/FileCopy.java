package io.holdfast.journal.files;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.journal.JournalCopy;
import io.holdfast.journal.write.JournalThreads;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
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

  /** @param channel null for a retained segment: there may be hundreds, so each is opened only for a read */
  private record Source(Part part, FileChannel channel) {
  }

  private final JournalDisk disk;
  private final List<Source> sources = new ArrayList<>();

  private FileCopy(JournalDisk disk) {
    this.disk = disk;
  }

  /**
   * Copies what a journal has stored, everything included that was appended before and finds room on the disk.
   *
   * @param barrier completes when that is stored
   * @param last the last entry that is known to be stored. The copy ends with it, because another leader may replace
   *     later ones
   */
  public static Future<JournalCopy> of(JournalDisk disk, Future<Void> barrier, LongSupplier last) {
    return barrier.compose(stored -> attempt(disk, last, ATTEMPTS));
  }

  private static Future<JournalCopy> attempt(JournalDisk disk, LongSupplier last, int attempts) {
    return on(disk.snapshotter(), () -> {
      disk.faults().journalDamage().ifPresent(damage -> {
        throw damaged(damage);
      });
      FileCopy copy = new FileCopy(disk);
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
      addWhole(directory, snapshot);
    }
    long least = last.getAsLong(); // a snapshot in use contains nothing later
    boolean isFirst = true;
    for (SegmentFile segment : files.segments()) {
      if (isFirst ? segment.first() > next : segment.first() != next) {
        return false;
      }
      isFirst = false;
      if (segment.first() > least) {
        break;
      } else if (segment.isOpen() || segment.last() > least) { // more is being written to its end
        long[] end = {SegmentFile.HEADER_BYTES};
        long found = segment.read(entry -> end[0] = entry.index() <= least ? entry.end() : end[0]);
        add(directory, segment.path(), SegmentFile.openName(segment.first()), end[0]);
        next = Math.min(found, least) + 1;
        break;
      } else {
        addWhole(directory, segment.path());
        next = segment.last() + 1;
      }
    }
    addWhole(directory, directory.resolve(JournalFile.NAME));
    addWhole(directory, directory.resolve(SchemaFile.NAME));
    for (SegmentFile segment : disk.retained().segments()) {
      sources.add(new Source(new Part(pathOf(directory, segment.path()), Files.size(segment.path())), null));
    }
    return next > least;
  }

  /** @param bytes the number of bytes to copy; {@link #WHOLE} for all */
  private void add(Path directory, Path file, String name, long bytes) throws IOException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
    sources.add(new Source(new Part(pathOf(directory, file.resolveSibling(name)),
        bytes == WHOLE ? channel.size() : bytes), channel));
  }

  private void addWhole(Path directory, Path file) throws IOException {
    add(directory, file, file.getFileName().toString(), WHOLE);
  }

  private static String pathOf(Path directory, Path file) {
    return directory.relativize(file).toString().replace('\\', '/');
  }

  @Override
  public List<Part> parts() {
    return sources.stream().map(Source::part).toList();
  }

  @Override
  public Future<byte[]> read(long from) {
    if (from == 0) { // a backup of everything: if it meets damage, the next one will find that repaired
      disk.faults().checkSoon();
    }
    return on(disk.snapshotter(), () -> readNow(from));
  }

  private byte[] readNow(long from) throws IOException {
    long at = from;
    for (Source source : sources) {
      if (at < source.part.bytes()) {
        return source.channel != null ? read(source.part, source.channel, at) : readRetained(source.part, at);
      }
      at -= source.part.bytes();
    }
    if (at > 0) {
      throw new BadArguments("the backup ends " + at + " bytes before " + from);
    }
    return new byte[0];
  }

  private byte[] readRetained(Part part, long at) throws IOException {
    try (FileChannel channel = FileChannel.open(disk.options().getDirectory().resolve(part.path()))) {
      return read(part, channel, at);
    } catch (NoSuchFileException deleted) {
      throw new Unavailable("the host has had to delete " + part.path() + "; begin another backup");
    }
  }

  private static byte[] read(Part part, FileChannel channel, long at) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(MOST_BYTES, part.bytes() - at));
    while (bytes.hasRemaining() && channel.read(bytes, at + bytes.position()) >= 0) {
      // a read may return less than was asked for
    }
    if (bytes.hasRemaining()) {
      throw new IOException(part.path() + " has become shorter; begin another backup");
    }
    return bytes.array();
  }

  @Override
  public void close() throws IOException {
    for (Source source : sources) {
      if (source.channel != null) {
        source.channel.close();
      }
    }
  }
}
