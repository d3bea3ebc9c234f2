package io.holdfast.actor.host;

import static io.holdfast.actor.host.StateService.readable;

import io.holdfast.actor.state.StateCalls;
import io.holdfast.actor.state.StateCalls.EntryRead;
import io.holdfast.actor.state.StateCalls.StateRead;
import io.holdfast.actor.state.StateFilter;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.routing.HostCall;
import io.holdfast.host.routing.HostService;
import io.holdfast.host.routing.Needs;
import io.holdfast.host.routing.Right;
import io.holdfast.model.Arguments;
import io.holdfast.model.Call;
import io.holdfast.model.JavaValues;
import io.holdfast.model.OperationModel;
import io.holdfast.model.Wait;
import io.holdfast.model.call.ActorNames;
import io.holdfast.model.call.ShownResults;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StateReader;
import io.holdfast.overview.StateTotals;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.UnsetNotes;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The operations that read actors. Each search becomes a {@link SearchRequest}.
 *
 * @param reader for whom {@code read_as} runs the operation; otherwise null
 * @param follows whether that reader waits for a state, and so asks again after {@code Unavailable}
 */
record ReadService(HostedActors actors, StateService states, SearchService searches, StateReader reader,
    boolean follows) implements HostService.ResultFilter {
  /** The operations that {@code read_as} runs. */
  static final List<String> READS = List.of("actor_state", "actor_states", "actor_entries", "search_states",
      "total_states");
  private static final Map<String, Method> METHODS = HostService.operationsOf(ReadService.class);
  private static final int MOST_VERSIONS = 100;
  private static final int MOST_FIELDS = 10_000;
  private static final int MOST_STATES = 1_000;

  ReadService(HostedActors actors, StateService states, SearchService searches) {
    this(actors, states, searches, null, false);
  }

  @Override
  public Value shown(Call call, String operation, Value result) {
    return !READS.contains(operation) && !operation.equals("read_as") || call.readsNotes() ? result
        : UnsetNotes.hidden(result, ShownResults.areWanted(call));
  }

  @Needs(Right.WATCH)
  Future<Value> actorState(HostCall asked, String actor, Optional<Long> seen, Wait wait) {
    Future<Value> stored = states.read(asked.call(), actor, StateCalls.READ, new StateRead(seen, wait.millis()));
    return reader == null ? stored : stored.compose(state -> actors.versionsFor(ActorNames.type(actor), reader)
        .compose(versions -> versions.show(List.of(state), Optional.empty(), null, follows))).map(one -> one.get(0));
  }

  @Needs(Right.WATCH)
  Future<Value> actorEntries(HostCall asked, String actor, String name, Optional<Value> from, Optional<Value> through,
      Optional<Value> before, Optional<String> prefix, Optional<Value> after, boolean reverse, int limit) {
    return states.read(asked.call(), actor, StateCalls.ENTRIES,
        new EntryRead(name, from, through, before, prefix, after, reverse, limit, false))
        .compose(page -> show(page, ActorNames.type(actor), reader, Optional.of(name), ActorNames.key(actor)));
  }

  @Needs(Right.OWN_CHECK)
  Future<Value> actorStates(HostCall asked, String prefix, List<Value> where, String after, int limit) {
    return page(new SearchRequest(prefix, readable(asked, prefix), where, List.of(), List.of(), after, limit,
        fixedReader(prefix, true)), searches::unsorted);
  }

  @Needs(Right.OWN_CHECK)
  Future<Value> searchStates(HostCall asked, String prefix, List<Value> where, List<String> orderBy, String after,
      int limit) {
    return page(new SearchRequest(prefix, readable(asked, prefix), where, orderBy, List.of(), after, limit,
        fixedReader(prefix, false)), request -> searches.page(asked.call(), request));
  }

  @Needs(Right.OWN_CHECK)
  Future<StateTotals> totalStates(HostCall asked, String prefix, List<Value> where, List<String> sum) {
    return searches.totals(asked.call(),
        new SearchRequest(prefix, readable(asked, prefix), where, List.of(), sum, "", 0, fixedReader(prefix, false)));
  }

  /** The operation checks its own permission. */
  @Needs(Right.OWN_CHECK)
  Future<Value> readAs(HostCall asked, StateReader as, String operation, Value arguments) throws Throwable {
    requireWellFormed(as);
    if (operation == null || !READS.contains(operation)) {
      throw new BadArguments("'operation' is one of " + String.join(", ", READS) + "; call any other directly");
    }
    OperationModel model = HostService.MODEL.operation(operation);
    Arguments given = Arguments.of(arguments);
    boolean hasWait = given.size() == model.method().getParameterCount();
    return HostService.runIfPermitted(new ReadService(actors, states, searches, as, hasWait), METHODS.get(operation),
        asked, operation, model.bind(given)).map(model::resultValue);
  }

  @Needs(Right.OWN_CHECK)
  Future<List<Boolean>> matchingStates(HostCall asked, StateReader as, String type, List<Value> where,
      List<PastValue> upgraded) {
    if (!StateService.mayWatchSome(asked, StateService.typeOf(type))) { // its errors tell of the class
      throw asked.user().denied(type + "/", HostCall.WATCH);
    }
    requireWellFormed(as);
    if (upgraded.size() > MOST_STATES
        || !upgraded.stream().allMatch(each -> each != null && each.value() instanceof DictValue)) {
      throw new BadArguments("'states' has at most " + MOST_STATES + " items, each with a version and a dict as its "
          + "value; pass those of one page");
    }
    return actors.versionsFor(StateService.typeOf(type), as).map(versions -> {
      StateFilter filter = new StateFilter(where, List.of(), versions, true, false);
      return upgraded.stream().map(each -> filter.matchesUpgraded(each.version(), (DictValue) each.value())).toList();
    });
  }

  private static void requireWellFormed(StateReader reader) {
    if (reader == null || reader.versions() == null || reader.versions().size() > MOST_VERSIONS
        || reader.versions().stream().anyMatch(each -> each == null || each < 1)) {
      throw new BadArguments("a version is 1 or more, and a reader names at most " + MOST_VERSIONS + "; pass that "
          + "of the class that your program is written for");
    } else if (reader.schema().filter(ClassSchema::isTooLarge).isPresent()
        || reader.fields().orElse(List.of()).size() > MOST_FIELDS) {
      throw new TooLarge("a reader has at most " + MOST_FIELDS + " 'fields', and a 'schema' of "
          + ClassSchema.MOST_BYTES + " bytes; leave them out");
    }
  }

  /** With one version, because the leaders may run others. Only an unsorted search can leave upgrades to it. */
  private StateReader fixedReader(String prefix, boolean mayUpgrade) {
    return reader == null ? null : new StateReader(reader.versions(), reader.fields(), reader.schema(),
        mayUpgrade ? reader.upgrades() : Optional.empty(), reader.inferred())
        .beside(actors.classes().versionOf(StateService.typeOf(prefix)));
  }

  private Future<Value> page(SearchRequest request, Function<SearchRequest, Future<?>> search) {
    HostService.requireLimit(request.limit());
    return search.apply(request)
        .compose(page -> show(JavaValues.toValue(page), request.type(), request.reader(), Optional.empty(), null));
  }

  /** Converts a page of states, or of the entries of that name and actor. */
  private Future<Value> show(Value page, String type, StateReader to, Optional<String> entries, String key) {
    if (to == null) {
      return Future.succeededFuture(page);
    }
    Value part = Value.of(entries.isEmpty() ? "states" : "entries");
    Map<Value, Value> parts = new LinkedHashMap<>(((DictValue) page).entries());
    return actors.versionsFor(type, to)
        .compose(versions -> versions.show(((ListValue) parts.get(part)).items(), entries, key, false)).map(shown -> {
          parts.put(part, Value.list(shown));
          return new DictValue(parts);
        });
  }
}
