package io.holdfast.journal;

import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The former name of {@link DiskJournal}, for programs that were written with it.
 *
 * @deprecated Use {@link io.holdfast.host.HostOptions#setData}, or {@link DiskJournal} with options of your own.
 */
@Deprecated
public final class RaftJournal extends DiskJournal {
  /**
   * The environment of a journal.
   *
   * @deprecated Use {@link DiskJournal.Surroundings}.
   */
  @Deprecated
  public record Surroundings(LongSupplier wallClock, LongSupplier room, Executor burst,
      Consumer<ReplayProgress> progress) {
    /** The environment of this machine. */
    public static Surroundings of(Path directory, Executor burst, Consumer<ReplayProgress> progress) {
      return new Surroundings(System::currentTimeMillis, directory.toFile()::getUsableSpace, burst, progress);
    }
  }

  private RaftJournal(JournalOptions options, Surroundings own) {
    super(options, new DiskJournal.Surroundings(own.wallClock, own.room, own.burst, own.progress),
        JournalDirectory.open(options.getDirectory()));
  }

  /** Locks the directory for this process, as {@link DiskJournal#open} does. */
  public static RaftJournal open(JournalOptions options, Surroundings surroundings) {
    requireRatis();
    return new RaftJournal(options, surroundings);
  }
}
