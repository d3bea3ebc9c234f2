package io.holdfast.host.routing;

import io.holdfast.actor.run.ActorTable;
import io.holdfast.actor.run.SliceSearch;
import io.holdfast.actor.run.StateSearch;
import io.holdfast.actor.search.MergedSearch;
import io.holdfast.actor.search.SearchSlice;
import io.holdfast.actor.search.SearchSlice.SliceResult;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Cancelled;
import io.holdfast.error.HoldfastException.NoSuchOperation;
import io.holdfast.error.HoldfastException.Timeout;
import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.host.link.Message;
import io.holdfast.host.link.NodeLink;
import io.holdfast.host.objects.Directory;
import io.holdfast.host.objects.HostedActors;
import io.holdfast.journal.format.PartitionLayout;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.object.Clock;
import io.holdfast.overview.StateReader;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Carries the slices of sorted searches and of totals to the leaders, and runs them there. Thread-safe. */
final class SortedSearches {
  /** Slices that this host reads, or has yet to. */
  private static final int MOST_SLICES = 1_024;
  /** These share so many actors, so that the heap suffices for many searches at once. */
  private static final int ACTORS_OF_ALL = 65_536;

  /** Has a {@link SearchSlice}, and a {@link StateReader} or null. Gives a {@link SliceResult}. */
  @Message.Topic("actors.slice")
  private record ReadSlice(Value slice, Value reader) implements Message<Value> {
  }

  private final HostedActors actors;
  private final Directory directory;
  private final Clock clock;
  private final AtomicInteger slices = new AtomicInteger();

  SortedSearches(HostedActors actors, Directory directory, Clock clock) {
    this.clock = clock;
    this.actors = actors;
    this.directory = directory;
    directory.answerAsLeader(ReadSlice.class, partition -> (from, said) -> here(partition,
        JavaValues.toJava(said.slice, SearchSlice.class),
        said.reader instanceof DictValue ? JavaValues.toJava(said.reader, StateReader.class) : null)
        .map(JavaValues::toValue));
  }

  /** Prepares a search that ends with its call. The reader may be null. */
  MergedSearch of(Call asked, String prefix, SearchTerms terms, StateReader reader) {
    StateReader common = commonReader(terms.type(), reader);
    MergedSearch search = new MergedSearch(terms, partitionsOf(terms.type(), prefix), (partition, slice) ->
        clock.nowMs() < asked.deadlineMs() ? ask(partition, slice, common) : Future.failedFuture(new Timeout(
            "the deadline passed during the search; allow more time, or declare an index for it")));
    asked.onCancel(() -> search.fail(new Cancelled("the search was cancelled")));
    return search;
  }

  /** All leaders must see the states in one version, also during a deployment. */
  private StateReader commonReader(String type, StateReader reader) {
    long running = actors.classes().versionOf(type);
    return reader == null ? running == 0 ? null : StateReader.of(running) : reader;
  }

  private List<Integer> partitionsOf(String type, String prefix) {
    PartitionLayout layout = directory.layout();
    return layout.spreadsActor(type + "/") && PartitionLayout.tagOf(prefix, type.length() + 1) == null
        ? IntStream.range(0, layout.count()).boxed().toList() : List.of(layout.partitionOf(prefix));
  }

  private Future<SliceResult> ask(int partition, SearchSlice slice, StateReader reader) {
    if (directory.isAlone() && actors.tableOf(partition).isPresent()) { // no message has to carry the states
      return here(partition, slice, reader);
    }
    return directory.askLeader(partition, new ReadSlice(JavaValues.toValue(slice), JavaValues.toValue(reader)))
        .recover(e -> Future.failedFuture(e instanceof NoSuchOperation
            ? new NoSuchOperation("a leader is too old to sort or count actors; upgrade it")
            : HoldfastException.ofCallNotMade(e))).map(said -> JavaValues.toJava(said, SliceResult.class));
  }

  private Future<SliceResult> here(int partition, SearchSlice slice, StateReader reader) {
    ActorTable table = actors.tableOf(partition).orElse(null);
    if (table == null) {
      return Future.failedFuture(NodeLink.ELSEWHERE);
    }
    int waiting = slices.incrementAndGet();
    Future<SliceResult> result = waiting > MOST_SLICES ? Future.failedFuture(new Unavailable(MOST_SLICES
        + " sorted searches wait at this host, the limit; try again later"))
        : actors.versionsFor(slice.terms().type(), reader).compose(versions ->
            SliceSearch.run(table, slice, versions, Math.min(StateSearch.MOST_ACTORS, ACTORS_OF_ALL / waiting)));
    return result.andThen(done -> slices.decrementAndGet());
  }
}
