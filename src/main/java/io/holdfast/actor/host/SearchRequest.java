package io.holdfast.actor.host;

import io.holdfast.actor.search.SearchTerms;
import io.holdfast.overview.StateReader;
import io.holdfast.value.Value;
import java.util.List;

/**
 * A search, whichever operation has asked for it.
 *
 * @param readable patterns of the names that the caller may read
 * @param after the cursor of the page before, or empty
 * @param limit of the page; 0 for totals
 * @param reader null if the call names no version
 */
record SearchRequest(String prefix, List<String> readable, List<Value> where, List<String> orderBy, List<String> sum,
    String after, int limit, StateReader reader) {

  String type() {
    return StateService.typeOf(prefix);
  }

  SearchTerms terms() {
    return new SearchTerms(type(), StateService.ranges(prefix, readable), where, orderBy, sum, limit, reader == null);
  }
}
