package io.holdfast.actor.host;

import io.holdfast.actor.history.HistoryLimits;
import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.actor.history.OpenHistories;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.routing.HostCall;
import io.holdfast.host.routing.Needs;
import io.holdfast.host.routing.Right;
import io.holdfast.journal.Journal;
import io.holdfast.journal.files.CommittedEntries;
import io.holdfast.model.JavaValues;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.HistoryPage;
import io.holdfast.overview.TurnPage;
import io.holdfast.system.OwnThreads;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Reads the history of actors at the leaders of their partitions. Thread-safe. */
final class HistoryService {
  /** Pages that this host reads, or has yet to. */
  static final int MOST_PAGES = 16;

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

  @Needs(Right.OWN_CHECK)
  Future<HistoryPage> actorHistory(HostCall asked, List<String> names, long sinceMs, String after, int limit,
      boolean reverse, boolean values) {
    return new HistoryQuery(watched(asked, names), sinceMs, after, limit, reverse, values)
        .page(directory.layout(), this::changes).map(page -> visible(asked, page)).map(TurnPage::toChanges);
  }

  @Needs(Right.OWN_CHECK)
  Future<TurnPage> actorTurns(HostCall asked, List<String> names, long sinceMs, String after, int limit,
      boolean reverse, boolean values) {
    return new HistoryQuery(watched(asked, names), sinceMs, after, limit, reverse, values)
        .page(directory.layout(), this::turns).map(page -> visible(asked, page));
  }

  private static TurnPage visible(HostCall asked, TurnPage page) {
    return asked.isTrusted() ? page : page.with(page.turns().stream().map(turn -> turn.withPartners(name ->
        asked.user().may(name, Objects.requireNonNullElse(ActorNames.type(name), ""), HostCall.WATCH, true))).toList(),
        page.next());
  }

  /** As a search, a history never looks at other actors. */
  private static List<String> watched(HostCall asked, List<String> actors) {
    return actors.stream().map(HistoryQuery::pattern).flatMap(pattern -> {
      if (asked.isTrusted()) {
        return Stream.of(pattern);
      }
      List<String> allowed = !pattern.endsWith("*") ? List.of(asked.watched(pattern)) : StateService.ranges(
          pattern.substring(0, pattern.length() - 1), asked.user().readable(ActorNames.type(pattern), HostCall.WATCH))
          .stream().filter(range -> range.equals(HistoryQuery.pattern(range))).toList(); // TYPE/ would mean all
      if (allowed.isEmpty()) {
        throw asked.user().denied(pattern, HostCall.WATCH);
      }
      return allowed.stream();
    }).toList();
  }

  private Future<TurnPage> changes(int partition, HistoryQuery query) {
    return read(partition, new ReadHistory(JavaValues.toValue(query)))
        .map(page -> TurnPage.of(JavaValues.toJava(page, HistoryPage.class)));
  }

  private Future<TurnPage> turns(int partition, HistoryQuery query) {
    return read(partition, new ReadTurns(JavaValues.toValue(query)))
        .map(page -> JavaValues.toJava(page, TurnPage.class));
  }

  private Future<Value> read(int partition, Message<Value> request) {
    return directory.askLeader(partition, request)
        .recover(e -> Future.failedFuture(HoldfastException.ofCallNotMade(e)));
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
