package io.holdfast.actor.host;

import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.run.SliceSearch;
import io.holdfast.actor.search.MergedSearch;
import io.holdfast.actor.search.SearchSlice;
import io.holdfast.actor.search.SearchSlice.SliceResult;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Call;
import io.holdfast.object.Clock;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Plans each search, carries its slices to the leaders, and runs them there. Thread-safe. */
final class SearchService {
  /** Slices that this host reads, or has yet to. */
  private static final int MOST_SLICES = 1_024;
  /** These share so many actors, so that the heap suffices for many searches at once. */
  private static final int ACTORS_OF_ALL = 65_536;
  private static final Pattern CURSOR = Pattern.compile("(\\d{1,4}):(.{0,4096})", Pattern.DOTALL);

  private final HostedActors actors;
  private final Directory directory;
  private final Clock clock;
  private final AtomicInteger slices = new AtomicInteger();

  SearchService(HostedActors actors, Directory directory, Clock clock) {
    this.clock = clock;
    this.actors = actors;
    this.directory = directory;
    SliceMessages.answer(directory, this::here);
  }

  Future<SortedStates> page(Call asked, SearchRequest request) {
    return merged(asked, request).page(request.prefix(), request.after());
  }

  Future<StateTotals> totals(Call asked, SearchRequest request) {
    return merged(asked, request).totals();
  }

  /** Goes through one partition after the other, from that of the cursor. */
  Future<StatePage> unsorted(SearchRequest request) {
    Matcher cursor = cursor(request.after());
    int first = Integer.parseInt(cursor.group(1));
    int end = directory.layout().spreadsActor(request.type() + "/") ? directory.partitions() : first + 1;
    return new MergedSearch(request.terms(), IntStream.range(first, end).boxed().toList(),
        (partition, slice) -> ask(partition, slice, request.where().isEmpty() ? null : request.reader()))
        .unsorted(cursor.group(2), request.after().isEmpty());
  }

  /** Reads a cursor of the form {@code PARTITION:PLACE}. */
  Matcher cursor(String after) {
    Matcher cursor = CURSOR.matcher(after.isEmpty() ? "0:" : after);
    if (!cursor.matches() || Integer.parseInt(cursor.group(1)) >= directory.partitions()) {
      throw new BadArguments("'after' is not the 'next' of a page; pass that as it is, or begin without it");
    }
    return cursor;
  }

  /** The search ends with its call. All leaders see the states in one version, also during a deployment. */
  private MergedSearch merged(Call asked, SearchRequest request) {
    long running = actors.classes().versionOf(request.type());
    StateReader common = request.reader() == null && running != 0 ? StateReader.of(running) : request.reader();
    MergedSearch search = new MergedSearch(request.terms(), partitionsOf(request.type(), request.prefix()),
        (partition, slice) -> clock.nowMs() < asked.deadlineMs() ? ask(partition, slice, common) : Future.failedFuture(
            new Timeout("the deadline passed during the search; allow more time, or declare an index for it")));
    asked.onCancel(() -> search.fail(new Cancelled("the search was cancelled")));
    return search;
  }

  private List<Integer> partitionsOf(String type, String prefix) {
    PartitionLayout layout = directory.layout();
    return layout.spreadsActor(type + "/") && PartitionLayout.tagOf(prefix, type.length() + 1) == null
        ? IntStream.range(0, layout.count()).boxed().toList() : List.of(layout.partitionOf(prefix));
  }

  private Future<SliceResult> ask(int partition, SearchSlice slice, StateReader reader) {
    return directory.isAlone() && actors.tableOf(partition).isPresent() ? here(partition, slice, reader)
        : SliceMessages.ask(directory, partition, slice, reader)
            .recover(e -> Future.failedFuture(HoldfastException.ofCallNotMade(e)));
  }

  private Future<SliceResult> here(int partition, SearchSlice slice, StateReader reader) {
    return inTable(partition, table -> actors.versionsFor(slice.terms().type(), reader).compose(versions ->
        SliceSearch.run(table, slice, versions, Math.min(SliceSearch.MOST_ACTORS, ACTORS_OF_ALL / slices.get()))));
  }

  /** Runs one step of any walk through the actors of a partition that this host leads. */
  <T> Future<T> inTable(int partition, Function<ActorTable, Future<T>> step) {
    ActorTable table = actors.tableOf(partition).orElse(null);
    if (table == null) {
      return Future.failedFuture(NodeLink.ELSEWHERE);
    }
    Future<T> result = slices.incrementAndGet() <= MOST_SLICES ? Future.succeededFuture(table).compose(step)
        : Future.failedFuture(new Unavailable(MOST_SLICES + " searches wait at this host, the limit; try again later"));
    return result.andThen(done -> slices.decrementAndGet());
  }
}
