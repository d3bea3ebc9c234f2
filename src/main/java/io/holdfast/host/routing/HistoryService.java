package io.holdfast.host.routing;

import io.holdfast.actor.history.HistoryLimits;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.actor.history.HistoryReader;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.HostedActors;
import io.holdfast.journal.Journal;
import io.holdfast.journal.files.CommittedEntries;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.HistoryPage;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads the history of actors at the leaders of their partitions. The cursor of a page says where it is, so the
 * host keeps nothing between two pages. Thread-safe.
 */
final class HistoryService {
  /** Pages that this host reads, or has yet to. */
  static final int MOST_PAGES = 16;
  private static final int READINGS = 3;
  private static final String TOO_OLD =
      "a leader has an earlier version of Holdfast, which keeps no history; upgrade it";

  /** Has a {@link HistoryQuery}, and gives a {@link HistoryPage}. */
  @Message.Topic("actors.history")
  private record ReadHistory(Value query) implements Message<Value> {
  }

  private final HostedActors actors;
  private final Directory directory;
  private final AtomicInteger pages = new AtomicInteger();

  HistoryService(HostedActors actors, Directory directory) {
    this.actors = actors;
    this.directory = directory;
    directory.answerAsLeader(ReadHistory.class, partition -> (from, said) ->
        here(partition, JavaValues.toJava(said.query, HistoryQuery.class)));
  }

  Future<HistoryPage> page(HistoryQuery query) {
    return query.page(directory.layout(), (partition, own) ->
        directory.askLeader(partition, new ReadHistory(JavaValues.toValue(own))).recover(e -> Future.failedFuture(
            e instanceof NoSuchOperation ? new Unavailable(TOO_OLD) : HoldfastException.ofCallNotMade(e)))
            .map(page -> JavaValues.toJava(page, HistoryPage.class)));
  }

  private Future<Value> here(int partition, HistoryQuery query) {
    Journal journal = actors.logOf(partition).orElse(null);
    if (journal == null) {
      return Future.failedFuture(NodeLink.ELSEWHERE);
    } else if (pages.incrementAndGet() > MOST_PAGES) {
      pages.decrementAndGet();
      return Future.failedFuture(new Unavailable(MOST_PAGES + " pages of history wait at this host, the limit; try "
          + "again later"));
    }
    return read(journal, query, READINGS).andThen(done -> pages.decrementAndGet());
  }

  private static Future<Value> read(Journal journal, HistoryQuery query, int readings) {
    return journal.past().compose(log -> Future.<Value>future(page -> OwnThreads.HISTORY.executor().execute(() -> {
      try {
        page.complete(JavaValues.toValue(HistoryReader.page(log, 0, query,
            log instanceof CommittedEntries own ? own.last() : Long.MAX_VALUE,
            HistoryLimits.ofHost(Runtime.getRuntime().maxMemory()))));
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        page.fail(e);
      }
    }))).recover(e -> e instanceof HistoryReader.LogReplaced && readings > 1 ? read(journal, query, readings - 1)
        : Future.failedFuture(e instanceof HoldfastException ? e : new Unavailable("the leader cannot read its log ("
            + e.getMessage() + "); try again, and look for damage in 'holdfast top'")));
  }
}
