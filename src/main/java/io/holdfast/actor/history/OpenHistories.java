package io.holdfast.actor.history;

import io.holdfast.error.HoldfastException;
import io.holdfast.overview.TurnPage;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jetbrains.annotations.ApiStatus;

/**
 * The histories that a host's readers are paging through. Each has a thread that waits in the middle of the log, so the
 * next page goes on from there. That is only a cache: any voter can begin anew at the cursor of a page. Call it from
 * one thread at a time; it blocks.
 */
@ApiStatus.Internal
public final class OpenHistories {
  static final int MOST = 3;
  /** Meanwhile a reading keeps its memory, and files that a snapshot may have deleted. */
  private static final long PATIENCE_SECONDS = 30;
  private static final int ATTEMPTS = 3;

  private record WantedPage(int partition, HistoryQuery query, boolean showsAll) {
  }

  private final Map<WantedPage, OpenHistory> waiting = new LinkedHashMap<>(); // the eldest first

  /** The arguments are those of {@link HistoryScan}. */
  public TurnPage page(int partition, HistoryScan.LogReading log, HistoryQuery query, boolean showsAll, long lastIndex,
      HistoryLimits limits) throws IOException {
    for (int attempt = 1; true; attempt++) {
      OpenHistory open = waiting.remove(new WantedPage(partition, query, showsAll));
      if (open == null || !open.resume()) {
        if (waiting.size() >= MOST) {
          waiting.remove(waiting.keySet().iterator().next()).end();
        }
        open = new OpenHistory();
        open.start(new HistoryScan(query, showsAll, lastIndex, limits, open::hand), log);
      }
      try {
        TurnPage page = open.take();
        if (page.next().isPresent()) {
          Optional.ofNullable(waiting.put(new WantedPage(partition, query.after(page.next().get()), showsAll), open))
              .ifPresent(OpenHistory::end);
        }
        return page;
      } catch (CompletionException e) {
        if (e.getCause() instanceof HoldfastException refusal) {
          throw refusal;
        } else if (!(e.getCause() instanceof TurnReplay.LogReplaced) || attempt == ATTEMPTS) {
          throw new IOException(e.getCause().getMessage(), e.getCause());
        }
      }
    }
  }

  /** Its thread and the caller's take turns. */
  private static final class OpenHistory {
    private volatile CompletableFuture<TurnPage> next = new CompletableFuture<>();
    private volatile CompletableFuture<Boolean> goesOn;

    void start(HistoryScan scan, HistoryScan.LogReading log) {
      Thread thread = new Thread(() -> {
        try {
          scan.readTwice(log);
        } catch (IOException | RuntimeException | Error e) {
          next.completeExceptionally(e);
        }
      }, "holdfast-own-history-reading");
      thread.setDaemon(true);
      thread.start();
    }

    /** On its own thread. */
    void hand(TurnPage page) {
      goesOn = new CompletableFuture<>();
      next.complete(page);
      if (page.next().isPresent() && !goesOn.completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS).join()) {
        throw new CancellationException();
      }
    }

    TurnPage take() {
      TurnPage page = next.join();
      next = new CompletableFuture<>();
      return page;
    }

    /** Returns false if it has waited for too long. */
    boolean resume() {
      return goesOn.complete(true);
    }

    void end() {
      goesOn.complete(false);
    }
  }
}
