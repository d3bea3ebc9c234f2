package io.holdfast.host.backup;

import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Full;
import io.holdfast.host.HostOperations.Backup;
import io.holdfast.host.HostOperations.BackupFile;
import io.holdfast.host.HostOperations.ClusterTime;
import io.holdfast.journal.JournalCopy;
import io.holdfast.object.Clock;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backups that clients are reading. Each keeps files open that the journal may have deleted, and with them their
 * space on the disk. Thread-safe.
 */
@ApiStatus.Internal
public final class Backups {
  /** The most backups at one time. */
  static final int MOST = 4;
  /** A backup ends when it was not read for this long. */
  static final long IDLE_MS = 60_000;

  private static final Logger log = LoggerFactory.getLogger(Backups.class);

  private final Supplier<Future<JournalCopy>> copies;
  private final Supplier<String> ids;
  private final Clock clock;
  private final long startedMs;
  private final long startedWallMs;
  private final Map<String, Reading> readings = new HashMap<>(); // guarded by this
  private int beginning; // guarded by this

  private static final class Reading {
    private final JournalCopy copy;
    private Clock.Timer idle;

    private Reading(JournalCopy copy) {
      this.copy = copy;
    }
  }

  /**
   * @param copies copies everything that is stored
   * @param ids makes unguessable ids
   */
  public Backups(Supplier<Future<JournalCopy>> copies, Supplier<String> ids, Clock clock) {
    this.copies = copies;
    this.ids = ids;
    this.clock = clock;
    startedMs = clock.nowMs();
    startedWallMs = clock.wallMs();
  }

  /** The clocks by which backups are dated, and by which they expire. */
  public ClusterTime time(String node) {
    return new ClusterTime(clock.wallMs(), node, startedWallMs, clock.nowMs() - startedMs);
  }

  public Future<Backup> begin() {
    synchronized (this) {
      if (readings.size() + beginning >= MOST) {
        return Future.failedFuture(new Full("the host already has " + MOST + " backups that are being read; wait for "
            + "one of them to end"));
      }
      beginning++;
    }
    return copies.get().map(this::begun).onComplete(done -> {
      synchronized (this) {
        beginning--;
      }
    });
  }

  private synchronized Backup begun(JournalCopy copy) {
    String id = ids.get();
    Reading reading = new Reading(copy);
    readings.put(id, reading);
    waitForNextRead(id, reading);
    return new Backup(id, copy.parts().stream().map(part -> new BackupFile(part.path(), part.bytes())).toList());
  }

  private void waitForNextRead(String id, Reading reading) {
    reading.idle = clock.after(IDLE_MS, () -> end(id));
  }

  public Future<byte[]> read(String id, long from) {
    Reading reading;
    synchronized (this) {
      reading = readings.get(id);
      if (reading == null || from < 0) {
        return Future.failedFuture(new BadArguments(reading == null ? "there is no such backup: it has ended, or "
            + "another host is the leader now; begin another one" : "'from' must be 0 or more, not " + from));
      }
      reading.idle.stop();
      waitForNextRead(id, reading);
    }
    return reading.copy.read(from).onSuccess(bytes -> {
      if (bytes.length == 0) {
        end(id);
      }
    });
  }

  private void end(String id) {
    Reading reading;
    synchronized (this) {
      reading = readings.remove(id);
    }
    if (reading != null) {
      reading.idle.stop();
      try {
        reading.copy.close();
      } catch (IOException e) {
        log.warn("could not close the files of a backup", e);
      }
    }
  }
}
