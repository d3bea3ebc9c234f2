package io.holdfast.host.routing;

import io.holdfast.actor.search.MergedSearch;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.model.Call;
import io.holdfast.overview.SortedStates;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/**
 * The searches of one call, among the actors that its caller may read.
 *
 * @param patterns gives those of the readable names for a prefix, or throws if there are none
 * @param reader null if the call names no version
 */
record PermittedSearches(StateService service, Call asked, Function<String, List<String>> patterns,
    StateReader reader) {

  PermittedSearches as(StateReader other) {
    return new PermittedSearches(service, asked, patterns, other);
  }

  Future<StatePage> unsorted(String prefix, List<Value> where, String after, int limit) {
    List<String> readable = patterns.apply(prefix);
    HostService.requireLimit(limit);
    return service.search(prefix, readable, where, after, limit, reader);
  }

  Future<SortedStates> sorted(String prefix, List<Value> where, List<String> orderBy, String after, int limit) {
    HostService.requireLimit(limit);
    return merged(prefix, where, orderBy, List.of(), limit).page(prefix, after);
  }

  Future<StateTotals> totals(String prefix, List<Value> where, List<String> sum) {
    return merged(prefix, where, List.of(), sum, 0).totals();
  }

  private MergedSearch merged(String prefix, List<Value> where, List<String> orderBy, List<String> sum, int limit) {
    return service.sorted.of(asked, prefix, new SearchTerms(StateService.typeOf(prefix),
        StateService.ranges(prefix, patterns.apply(prefix)), where, orderBy, sum, limit, reader == null), reader);
  }
}
