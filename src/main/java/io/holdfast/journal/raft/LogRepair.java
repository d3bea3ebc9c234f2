package io.holdfast.journal.raft;

import io.holdfast.journal.HeapTooSmall;
import io.holdfast.journal.files.JournalDisk;
import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.format.MalformedRecord;
import io.holdfast.journal.write.JournalThreads;
import io.holdfast.system.ClassPathFault;
import io.holdfast.system.FileFailure;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Knows why a voter cannot write or read its log or its scratch files, and opens the log again when its disk works.
 * That also rebuilds its objects. Thread-safe.
 */
@ApiStatus.Internal
public final class LogRepair {
  private static final Logger log = LoggerFactory.getLogger(LogRepair.class);
  /** How long after a failure the disk is tried again. */
  private static final long TRY_AGAIN_MS = 1_000;
  /** A voter that was removed closes, too. By then the leader has told it. */
  private static final int LOOKS_TO_REOPEN = 25;

  private final JournalDisk disk;
  private final VoterServer server;
  private final HandOver handOver;
  private final Executor worker;
  private final AtomicReference<Throwable> failure = new AtomicReference<>(); // of a write; null if the log works
  private volatile long failedNs; // when that was, or when the disk was tried last
  private int closedLooks; // belongs to the thread that tries again
  private volatile boolean reopening;
  private volatile boolean hasFailedWrite; // since the log was opened
  private volatile String unreadable; // why the log cannot be read; null if it can be

  /** @param worker the one thread that opens and closes the log */
  public LogRepair(JournalDisk disk, VoterServer server, HandOver handOver, Executor worker) {
    this.disk = disk;
    this.server = server;
    this.handOver = handOver;
    this.worker = worker;
  }

  public boolean hasFailed() {
    return failure.get() != null;
  }

  /** The log was closed on purpose, and must stay so. */
  public void forget() {
    hasFailedWrite = false;
    failure.set(null);
  }

  public Optional<String> problem() {
    Throwable why = failure.get();
    return ClassPathFault.caused(why) ? ClassPathFault.describe(why)
        : unreadable != null ? Optional.of("it cannot read the log (" + unreadable + ")")
        : FileFailure.isOfHeap(why) ? Optional.of(FileFailure.HEAP_PROBLEM)
        : why != null ? Optional.of("its disk failed (" + why.getMessage() + ")")
        : disk.room().forCalls() ? server.arriving().problem() : Optional.of("its disk is full");
  }

  public Optional<String> unreadable() {
    return Optional.ofNullable(unreadable);
  }

  /** The log could not be written, so Ratis writes nothing more to it. */
  void cannotWrite(Throwable why) {
    hasFailedWrite = true;
    failedNs = System.nanoTime();
    if (failure.getAndSet(why) == null) {
      log.error("the journal in {} cannot be written ({}). This host has no complete copy of the objects{}",
          disk.files().directory(), why.getMessage(), ClassPathFault.caused(why) ? "; " + ClassPathFault.ADVICE
              : FileFailure.isOfHeap(why) ? "; " + FileFailure.HEAP_ADVICE
              : " until its disk works and has room; then it completes the copy by itself");
    }
    stepAside();
  }

  /** The log still has all that the scratch files had, so it is read again. Another host leads meanwhile. */
  public void lostScratch(Throwable why) {
    if (!renew(why) && server.info().isPresent() && failure.compareAndSet(null, why)) {
      failedNs = System.nanoTime();
      log.warn("a scratch file in {} is lost or damaged ({}). No data is lost: this host reads its journal again. If "
          + "that happens often, check its disk, and what else deletes files there", disk.options().getDirectory(),
          why.getMessage());
      stepAside();
    }
  }

  /** If the log has failed, an attempt to open it that is under way has failed, too. Returns whether it had. */
  private boolean renew(Throwable why) {
    return failure.getAndUpdate(before -> before == null ? null : why) != null;
  }

  private void stepAside() {
    disk.patient().execute(() -> { // it cannot keep what it would promise as an owner
      try {
        server.standForNoElection();
        handOver.toAnybody();
      } catch (IOException e) {
        log.warn("this host may still become the leader, though it cannot store the objects: {}",
            e.getMessage());
      }
    });
  }

  /** The log has something that this host cannot read, so it applies nothing more. */
  void cannotRead(Throwable why) {
    boolean saysAll = why instanceof MalformedRecord || why instanceof HeapTooSmall;
    if (!saysAll && (server.isClosing() || renew(why))) {
      return; // probably for the same reason. If not, it happens again when the log is open again
    }
    unreadable = saysAll ? why.getMessage() : why.toString();
    failure.set(why);
    log.error("the log cannot be read, so this host stops to follow it: {}{}", unreadable,
        why instanceof HeapTooSmall ? "" : FileFailure.isOfHeap(why) ? ". Give it a larger heap (-Xmx)"
            : ClassPathFault.caused(why) ? "; " + ClassPathFault.ADVICE
            : ". If its version is right, run 'holdfast journal check', or remove it from the cluster and add it "
            + "again with an empty data directory");
    log.debug("the log cannot be read", why);
    JournalThreads.call(worker, () -> { // else it could become the owner of objects that it does not have
      server.removeGroup();
      return null;
    }).onFailure(e -> log.debug("the log was closed already", e));
  }

  /** Called regularly. */
  public void tryAgain() {
    closedLooks = isClosed() ? closedLooks + 1 : 0;
    if (closedLooks == LOOKS_TO_REOPEN) {
      worker.execute(this::noteClosed);
    }
    if (hasFailed() && unreadable == null && !reopening && System.nanoTime() - failedNs > TRY_AGAIN_MS * 1_000_000) {
      reopening = true;
      worker.execute(this::reopen);
    }
  }

  private boolean isClosed() {
    return server.info().filter(info -> info.getLifeCycleState().isClosingOrClosed()).isPresent();
  }

  /** Ratis silently closes the log of a new voter that loses the leader before it has read of its own vote. */
  private void noteClosed() {
    if (isClosed() && failure.compareAndSet(null, new IOException("the log has closed itself"))) {
      log.warn("the log in {} has closed itself, and is opened again", disk.files().directory());
    }
  }

  /** Ratis writes nothing more to a log after one failed write, so the log is closed and read again. */
  private void reopen() {
    LogFiles files = disk.files();
    try {
      if (!hasFailed()) {
        return; // it was closed on purpose meanwhile
      } else if (server.info().isPresent()) {
        if (!disk.room().forCalls() || !files.canWrite()) {
          return;
        }
        boolean cuts = hasFailedWrite; // a log that works confirms entries until it is closed
        long last = server.lastOnDisk();
        server.removeGroup();
        if (cuts) { // the disk may not have kept what it was told to keep after that
          files.cutAfter(last);
        }
      }
      hasFailedWrite = false;
      files.tidyArrived();
      files.prepare(true);
      Throwable mended = failure.get();
      server.addGroup(List.of());
      if (failure.compareAndSet(mended, null)) { // else the log that was just opened has failed, too
        log.info("the disk of {} works again, and this host completes its copy of the objects", files.directory());
      }
    } catch (IOException | RuntimeException e) {
      failure.set(e); // it may be another one now
    } finally {
      failedNs = System.nanoTime();
      reopening = false;
    }
  }
}
