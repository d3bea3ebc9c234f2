package io.holdfast.journal.files;

import io.holdfast.journal.JournalOptions;
import io.holdfast.journal.format.LogHead;
import io.holdfast.journal.write.DiskRoom;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.journal.write.RecordQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a running journal needs to write, whether its host is alone or in a cluster.
 *
 * @param burst runs a task that answers many calls, so that each event loop is woken only once
 * @param patient runs what waits for the disk or for other voters
 * @param snapshotter runs what writes snapshots, deletes files and reads them for a backup
 */
@ApiStatus.Internal
public record JournalDisk(JournalOptions options, LogFiles files, LogHead head, DiskRoom room,
    ScratchDirectory scratch, RetainedLog retained, Executor burst, ScheduledExecutorService patient,
    ExecutorService snapshotter) {
  private static final long LOOK_FOR_ROOM_MS = 200;

  /** @param freeBytes of the disk */
  public JournalDisk(JournalOptions options, LogHead head, LongSupplier freeBytes, Executor burst) {
    this(new JournalOptions(options), head, new DiskRoom(freeBytes, System::nanoTime, options.getReserveBytes()),
        burst);
  }

  private JournalDisk(JournalOptions options, LogHead head, DiskRoom room, Executor burst) {
    this(options, new LogFiles(options.getDirectory()), head, room,
        new ScratchDirectory(options.getDirectory().resolve("scratch"), options.getSpillBytes(), room),
        new RetainedLog(options.getDirectory(), new LogFiles(options.getDirectory()), room), burst,
        Executors.newSingleThreadScheduledExecutor(JournalThreads.named("journal")),
        Executors.newSingleThreadExecutor(JournalThreads.named("journal-snapshot")));
  }

  public DiskFaults faults() {
    return scratch.faults();
  }

  /** A queue for the records of one term. */
  public RecordQueue queue(long term, RecordQueue.Submission submission) {
    return new RecordQueue(patient, burst, submission, room, term, head, options.getWaitingBytes());
  }

  /** Measures the free space regularly, and runs the task after each time. */
  public void watchRoom(Runnable task) {
    patient.scheduleWithFixedDelay(() -> {
      room.look();
      retained.look();
      task.run();
    }, LOOK_FOR_ROOM_MS, LOOK_FOR_ROOM_MS, TimeUnit.MILLISECONDS);
  }

  /** Ends the threads, and gives up a snapshot. Returns at once. */
  public void stop() {
    patient.shutdown();
    snapshotter.shutdownNow();
  }
}
