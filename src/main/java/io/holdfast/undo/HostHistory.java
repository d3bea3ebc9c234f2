package io.holdfast.undo;

import io.holdfast.actor.history.HistoryQuery;
import io.holdfast.host.HostOperations;
import io.holdfast.overview.PastTurn;
import io.holdfast.overview.TurnPage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** The history in the logs of a running host or cluster. */
@ApiStatus.Internal
public final class HostHistory extends HistorySource {
  private final HostOperations host;
  private final HostRetries retries;

  public HostHistory(HostOperations host, HostRetries retries) {
    this.host = host;
    this.retries = retries;
  }

  @Override
  public void read(WantedHistory wanted, Consumer<TurnPage> taker) {
    for (Optional<String> after = Optional.of(""); after.isPresent();) {
      TurnPage page = page(wanted.query(HistoryQuery.LONGEST_PAGE, false).after(after.get()), wanted.all());
      taker.accept(page);
      after = page.next();
    }
  }

  @Override
  public List<PastTurn> last(WantedHistory wanted, int count, Predicate<PastTurn> counts) {
    HistoryQuery query = wanted.query((int) Math.min(HistoryQuery.LONGEST_PAGE, Math.max(count + 1L, 20)), true);
    Deque<List<PastTurn>> found = new ArrayDeque<>();
    for (Optional<String> after = Optional.of(""); after.isPresent() && found.size() <= count;) {
      TurnPage page = page(query.after(after.get()), wanted.all());
      page.turns().forEach(piece -> group(piece, found, counts));
      after = page.next();
    }
    List<List<PastTurn>> latest = new ArrayList<>(found.stream().limit(count).toList());
    Collections.reverse(latest);
    return latest.stream().flatMap(List::stream).toList();
  }

  private TurnPage page(HistoryQuery query, boolean all) {
    TurnPage page = retries.read(() -> all
        ? host.actorTurns(query.actors(), query.sinceMs(), query.after(), query.limit(), query.reverse(),
            query.values())
        : host.actorHistory(query.actors(), query.sinceMs(), query.after(), query.limit(), query.reverse(),
            query.values()).map(TurnPage::of)).await();
    note(page);
    return page;
  }

  @Override
  String name() {
    return "The host's log";
  }

  @Override
  String adviceForEarlier() {
    return " The host's log has nothing earlier, but a backup may: use --archive.";
  }
}
