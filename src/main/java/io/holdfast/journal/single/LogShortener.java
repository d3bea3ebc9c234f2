package io.holdfast.journal.single;

import io.holdfast.journal.files.LogFiles;
import io.holdfast.journal.files.SegmentFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes the part of a lone host's log that the latest snapshot replaces. */
@ApiStatus.Internal
public final class LogShortener {
  private static final Logger log = LoggerFactory.getLogger(LogShortener.class);
  /**
   * The pause between deleting two segments, so that the log can use the disk. Deleting a gigabyte at once blocked it
   * for 224 ms.
   */
  private static final long DELETE_EVERY_MS = 25;

  private final LogFiles files;
  private final Executor writer;

  /** @param writer runs what deletes files */
  public LogShortener(LogFiles files, Executor writer) {
    this.files = files;
    this.writer = writer;
  }

  /** @param done runs in the end, also if a file could not be deleted */
  public void run(Runnable done) {
    Deque<SegmentFile> needless = new ArrayDeque<>();
    try {
      files.deleteOldSnapshots();
      long end = LogFiles.at(files.snapshot()).getIndex();
      for (SegmentFile segment : files.segments()) {
        if (!segment.isOpen() && segment.last() <= end) {
          needless.add(segment);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      log.warn("could not delete files that a snapshot replaced; the next snapshot will", e);
    }
    delete(needless, done);
  }

  /** Deletes one segment at a time, the oldest first. So there is never a gap in the log, even if the host ends. */
  private void delete(Deque<SegmentFile> needless, Runnable done) {
    SegmentFile segment = needless.poll();
    if (segment == null) {
      done.run();
      return;
    }
    try {
      Files.delete(segment.path());
      LogFiles.sync(segment.path().getParent()); // durable before the next one is deleted
    } catch (IOException e) {
      log.warn("could not shorten the log; the next snapshot will", e);
      needless.clear();
    }
    CompletableFuture.delayedExecutor(DELETE_EVERY_MS, TimeUnit.MILLISECONDS, writer)
        .execute(() -> delete(needless, done));
  }
}
