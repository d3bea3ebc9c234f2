package io.holdfast.journal.snapshot;

import io.holdfast.journal.Replica;
import io.holdfast.journal.files.DiskFaults;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.LogDamage;
import io.holdfast.journal.files.SchemaFile;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.system.Backoff;
import io.holdfast.system.DurableFiles;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds damage in the files of a running journal while the host still has a good copy of the data, and has it repaired.
 * The host has all data twice: in the snapshot with the log, and in the heap with the scratch files. Each can be made
 * from the other.
 *
 * <p>A slow pass reads all files, again and again, and only raises suspicion. So do failed reads and backups. A check
 * then reads the snapshot and the log at full speed, on another thread, and decides what is repaired.
 */
@ApiStatus.Internal
public final class Scrubber {
  private static final Logger log = LoggerFactory.getLogger(Scrubber.class);
  private static final long BYTES_PER_SECOND = 8 << 20;
  private static final long SECOND_NS = 1_000_000_000;
  /** The pause after a pass, as a multiple of the time that it took. */
  private static final int REST = 10;
  private static final long LEAST_REST_MS = 60_000;
  /** The first pass comes so many times sooner, because a start from a checkpoint has not read the snapshot. */
  private static final int FIRST_SOONER = 6;
  private static final Backoff BACKOFF = new Backoff(250, 60_000);
  private static final long SECOND_LOOK_NS = SECOND_NS / 10;
  /** A stop has a few seconds in all, so it looks for new damage only in a journal of at most this size. */
  private static final long CHECKED_AT_STOP_BYTES = 256 << 20;
  private static final long LONGEST_AT_STOP_NS = 2 * SECOND_NS;
  /** All journals share these, so the load on the disk and the heap does not grow with the number of partitions. */
  private static final Executor PASSES = thread("journal-scrub");
  private static final Executor CHECKS = thread("journal-repair");

  /** What differs between a single host and a voter. The methods may block. */
  public interface Repairs {
    /** The last entry that the disk is known to have; empty while the log is not open. */
    OptionalLong stored();

    /** Closes the open segment of the log, so that the next snapshot replaces it. */
    void endSegment() throws IOException;

    /** Begins a snapshot, even if nothing has changed since the latest one. */
    void snapshot() throws IOException;

    /** Makes damaged scratch files anew. The snapshot and the log are intact. */
    void rebuildScratch();
  }

  private final JournalDisk disk;
  private final DiskFaults faults;
  private final Replica replica;
  private final Repairs repairs;
  private final Path schemaFile;
  private final byte[] schema; // it has no checksum, but only a start changes it
  private final long leastRestNs =
      TimeUnit.MILLISECONDS.toNanos(Long.getLong("holdfast.test.scrubRestMs", LEAST_REST_MS));
  private volatile boolean isPassing;
  private volatile boolean isChecking;
  private volatile long nextPassNs = System.nanoTime() + leastRestNs / FIRST_SOONER;
  private volatile long nextRetryNs = System.nanoTime();
  private long failedRepairs; // belongs to the checks

  public Scrubber(JournalDisk disk, Replica replica, Repairs repairs) throws IOException {
    this.disk = disk;
    faults = disk.faults();
    this.replica = replica;
    this.repairs = repairs;
    schemaFile = disk.options().getDirectory().resolve(SchemaFile.NAME);
    schema = readSchema();
  }

  private static Executor thread(String name) {
    return new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), JournalThreads.named(name));
  }

  /** Begins what is due, and returns at once. One thread calls this regularly. */
  public void look() {
    long nowNs = System.nanoTime();
    if (!isPassing && nowNs - nextPassNs >= 0) {
      isPassing = true;
      PASSES.execute(this::pass);
    }
    boolean isAsked = !isChecking && faults.takeCheck();
    if (isAsked || !isChecking && needsRepair() && nowNs - nextRetryNs >= 0) {
      isChecking = true;
      CHECKS.execute(() -> check(isAsked));
    }
  }

  /** Repairs the snapshot and the log for a moment, because the good copy ends with the host. Never fails. */
  public Future<Void> beforeStop() {
    long untilNs = System.nanoTime() + LONGEST_AT_STOP_NS;
    Future<Void> repaired = JournalThreads.call(CHECKS, () -> {
      boolean isDue = faults.journalDamage().isPresent() || disk.files().bytes() <= CHECKED_AT_STOP_BYTES;
      while (isDue && System.nanoTime() - untilNs < 0) {
        faults.journalChecked(confirmedDamage());
        isDue = faults.journalDamage().isPresent();
        if (isDue) {
          repairs.endSegment();
          repairs.snapshot();
        }
      }
      return null;
    });
    return Future.fromCompletionStage(repaired.toCompletionStage().toCompletableFuture()
        .orTimeout(LONGEST_AT_STOP_NS, TimeUnit.NANOSECONDS)).otherwiseEmpty();
  }

  private boolean needsRepair() {
    return faults.needsSnapshot() || faults.hasLoss();
  }

  private void pass() {
    long beganNs = System.nanoTime();
    LongConsumer slowly = bytes -> pause(bytes * SECOND_NS / BYTES_PER_SECOND);
    try {
      if (faults.journalDamage().isEmpty() && !find(slowly).isEmpty() || !Arrays.equals(schema, readSchema())) {
        faults.checkSoon();
      }
      disk.scratch().verify(slowly);
      replica.verifyFiles(slowly);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      log.debug("not all files in {} were verified; the next pass tries again", disk.options().getDirectory(), e);
    } finally {
      nextPassNs = System.nanoTime() + Math.max(leastRestNs, REST * (System.nanoTime() - beganNs));
      isPassing = false;
    }
  }

  private void check(boolean isAsked) {
    long beganNs = System.nanoTime();
    try {
      requireOpen();
      if (isAsked || faults.journalDamage().isPresent()) {
        faults.journalChecked(confirmedDamage());
      }
      if (!Arrays.equals(schema, readSchema())) {
        requireOpen();
        DurableFiles.replace(schemaFile, draft -> Files.write(draft, schema));
        faults.rewritten(schemaFile);
      }
      if (faults.journalDamage().isPresent()) {
        repairs.endSegment();
      } else if (faults.hasLoss()) {
        repairs.rebuildScratch();
      }
      if (faults.needsSnapshot()) {
        repairs.snapshot();
      }
    } catch (CancellationException closed) {
      log.debug("the log in {} is closed, so it is not checked", disk.options().getDirectory());
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      log.warn("the files in {} could not be checked or repaired ({}); the host tries again",
          disk.options().getDirectory(), e.toString());
    } finally {
      failedRepairs = needsRepair() ? failedRepairs + 1 : 0;
      long retryNs = TimeUnit.MILLISECONDS.toNanos(BACKOFF.pauseMs(failedRepairs));
      nextRetryNs = System.nanoTime() + retryNs + 2 * (System.nanoTime() - beganNs);
      isChecking = false;
    }
  }

  private byte[] readSchema() throws IOException {
    return Files.exists(schemaFile) ? Files.readAllBytes(schemaFile) : new byte[0];
  }

  private List<String> confirmedDamage() throws IOException {
    List<String> before = List.of();
    List<String> now = find(bytes -> requireOpen());
    while (!now.isEmpty() && Collections.disjoint(now, before)) {
      pause(SECOND_LOOK_NS);
      before = now;
      now = find(bytes -> requireOpen());
    }
    return now.stream().filter(before::contains).toList();
  }

  private List<String> find(LongConsumer pace) throws IOException {
    requireOpen();
    return LogDamage.find(disk.files(), repairs.stored().orElseThrow(CancellationException::new), pace);
  }

  private void pause(long ns) {
    LockSupport.parkNanos(ns);
    requireOpen();
  }

  private void requireOpen() {
    if (disk.patient().isShutdown()) {
      throw new CancellationException();
    }
  }
}
