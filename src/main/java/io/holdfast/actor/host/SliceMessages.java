package io.holdfast.actor.host;

import io.holdfast.actor.search.BestStates.RankedState;
import io.holdfast.actor.search.SearchSlice;
import io.holdfast.actor.search.SearchSlice.LateCheck;
import io.holdfast.actor.search.SearchSlice.SlicePlace;
import io.holdfast.actor.search.SearchSlice.SliceResult;
import io.holdfast.actor.search.SearchTerms;
import io.holdfast.host.link.Message;
import io.holdfast.host.objects.Directory;
import io.holdfast.model.JavaValues;
import io.holdfast.overview.StatePage;
import io.holdfast.overview.StateReader;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;

/** Slices as hosts send them to each other. An unsorted search has messages of its own. */
final class SliceMessages {
  /** Runs a slice at its leader. The reader may be null. */
  interface SliceRunner {
    Future<SliceResult> run(int partition, SearchSlice slice, StateReader reader);
  }

  /** Has a {@link SearchSlice}, and a {@link StateReader} or null. Gives a {@link SliceResult}. */
  @Message.Topic("actors.slice")
  private record ReadSlice(Value slice, Value reader) implements Message<Value> {
  }

  /** Has a {@link StateQuery}, and gives {@link FoundStates}. */
  @Message.Topic("actors.states")
  private record SearchStates(Value query) implements Message<Value> {
  }

  /** The same with a {@link StateReader}. */
  @Message.Topic("actors.states-as")
  private record SearchStatesAs(Value query, Value reader) implements Message<Value> {
  }

  record StateQuery(String type, List<String> names, List<Value> where, String after, int limit, boolean checks,
      boolean isLast) {
  }

  /** The page's {@code next} is a name. The leader has checked the conditions only if it had states for that. */
  record FoundStates(StatePage page, boolean hasChecked) {
  }

  private SliceMessages() {
  }

  static void answer(Directory directory, SliceRunner here) {
    directory.answerAsLeader(ReadSlice.class, partition -> (from, said) -> here.run(partition,
        JavaValues.toJava(said.slice, SearchSlice.class), reader(said.reader)).map(JavaValues::toValue));
    directory.answerAsLeader(SearchStates.class, partition -> (from, said) ->
        answer(here, partition, said.query, null));
    directory.answerAsLeader(SearchStatesAs.class, partition -> (from, said) ->
        answer(here, partition, said.query, reader(said.reader)));
  }

  private static Future<Value> answer(SliceRunner here, int partition, Value said, StateReader reader) {
    StateQuery query = JavaValues.toJava(said, StateQuery.class);
    SearchTerms terms = new SearchTerms(query.type, query.names, query.where, List.of(), List.of(), query.limit,
        reader == null);
    return here.run(partition, SearchSlice.behind(terms, query.after, new LateCheck(query.checks, query.isLast)),
        reader).map(found -> JavaValues.toValue(new FoundStates(found.page(""), found.read() > 0)));
  }

  private static StateReader reader(Value said) {
    return said instanceof DictValue ? JavaValues.toJava(said, StateReader.class) : null;
  }

  static Future<SliceResult> ask(Directory directory, int partition, SearchSlice slice, StateReader reader) {
    if (slice.unsorted().isEmpty()) {
      return directory.askLeader(partition, new ReadSlice(JavaValues.toValue(slice), JavaValues.toValue(reader)))
          .map(said -> JavaValues.toJava(said, SliceResult.class));
    }
    SearchTerms terms = slice.terms();
    Value query = JavaValues.toValue(new StateQuery(terms.type(), terms.names(), terms.where(), slice.from().name(),
        terms.limit(), slice.unsorted().get().isDue(), slice.unsorted().get().isLast()));
    Future<Value> answer = directory.askLeader(partition,
        reader == null ? new SearchStates(query) : new SearchStatesAs(query, JavaValues.toValue(reader)));
    return answer.map(said -> JavaValues.toJava(said, FoundStates.class)).map(found ->
        new SliceResult(found.page.states().stream().map(state -> new RankedState("", 0, state)).toList(), "", 0,
            List.of(), found.hasChecked ? 1 : 0, List.of(), 0, found.page.next().map(SlicePlace::behind)));
  }
}
