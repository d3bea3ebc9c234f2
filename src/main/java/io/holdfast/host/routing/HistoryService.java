package io.holdfast.host.routing;

import io.holdfast.actor.history.HistoryLimits;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.actor.history.OpenHistories;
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
import io.holdfast.overview.TurnPage;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/** Reads the history of actors at the leaders of their partitions. Thread-safe. */
final class HistoryService {
  /** Pages that this host reads, or has yet to. */
  static final int MOST_PAGES = 16;
  private static final String TOO_OLD =
      "a leader has an earlier version of Holdfast, which keeps no history; upgrade it";

  /** Has a {@link HistoryQuery}, and gives a {@link HistoryPage}. */
  @Message.Topic("actors.history")
  private record ReadHistory(Value query) implements Message<Value> {
  }

  /** The same with all parts of the actors, in a {@link TurnPage}. */
  @Message.Topic("actors.turns")
  private record ReadTurns(Value query) implements Message<Value> {
  }

  private final OpenHistories open = new OpenHistories();
  private final HostedActors actors;
  private final Directory directory;
  private final AtomicInteger pages = new AtomicInteger();

  HistoryService(HostedActors actors, Directory directory) {
    this.actors = actors;
    this.directory = directory;
    directory.answerAsLeader(ReadHistory.class, partition -> (from, said) -> here(partition, said.query, false));
    directory.answerAsLeader(ReadTurns.class, partition -> (from, said) -> here(partition, said.query, true));
  }

  Future<HistoryPage> changes(HistoryQuery query) {
    return query.page(directory.layout(), this::changes).map(TurnPage::toChanges);
  }

  private Future<TurnPage> changes(int partition, HistoryQuery query) {
    return directory.askLeader(partition, new ReadHistory(JavaValues.toValue(query))).recover(e -> Future.failedFuture(
        e instanceof NoSuchOperation ? new Unavailable(TOO_OLD) : HoldfastException.ofCallNotMade(e)))
        .map(page -> TurnPage.of(JavaValues.toJava(page, HistoryPage.class)));
  }

  /** A leader of version 0.5 tells only the changes of states and entries. */
  Future<TurnPage> turns(HistoryQuery query) {
    return query.page(directory.layout(), (partition, own) ->
        directory.askLeader(partition, new ReadTurns(JavaValues.toValue(own))).compose(
            page -> Future.succeededFuture(JavaValues.toJava(page, TurnPage.class)), e -> e instanceof NoSuchOperation
                ? changes(partition, own) : Future.failedFuture(HoldfastException.ofCallNotMade(e))));
  }

  private Future<Value> here(int partition, Value asked, boolean showsAll) {
    HistoryQuery query = JavaValues.toJava(asked, HistoryQuery.class);
    Journal journal = actors.logOf(partition).orElse(null);
    if (journal == null) {
      return Future.failedFuture(NodeLink.ELSEWHERE);
    } else if (pages.incrementAndGet() > MOST_PAGES) {
      pages.decrementAndGet();
      return Future.failedFuture(new Unavailable(MOST_PAGES + " pages of history wait at this host, the limit; try "
          + "again later"));
    }
    return journal.past().compose(log -> Future.<Value>future(done -> OwnThreads.HISTORY.executor().execute(() -> {
      try {
        TurnPage page = open.page(partition, reader -> log.read(0, query.sinceMs(), reader), query, showsAll,
            log instanceof CommittedEntries own ? own.last() : Long.MAX_VALUE,
            HistoryLimits.ofHost(Runtime.getRuntime().maxMemory(), journal));
        done.complete(JavaValues.toValue(showsAll ? page : page.toChanges()));
      } catch (IOException | RuntimeException | OutOfMemoryError e) {
        done.fail(e);
      }
    }))).recover(e -> Future.failedFuture(e instanceof HoldfastException ? e : new Unavailable("the leader cannot read "
        + "its log (" + e.getMessage() + "); try again, and look for damage in 'holdfast top'")))
        .andThen(done -> pages.decrementAndGet());
  }
}
