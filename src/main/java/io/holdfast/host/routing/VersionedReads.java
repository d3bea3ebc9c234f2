package io.holdfast.host.routing;

import io.holdfast.actor.state.StateFilter;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.TooLarge;
import io.holdfast.host.HostOperations;
import io.holdfast.host.objects.HostedActors;
import io.holdfast.model.Arguments;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.PastValue;
import io.holdfast.overview.StateReader;
import io.holdfast.schema.ClassSchema;
import io.holdfast.value.DictValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The host's {@code read_as} and {@code matching_states}, for one call. */
final class VersionedReads {
  /** The operations that it runs. */
  static final List<String> READS = List.of("actor_state", "actor_states", "actor_entries", "search_states",
      "total_states");
  private static final TypeModel HOST = TypeModel.of(HostOperations.class);
  private static final int MOST_VERSIONS = 100;
  private static final int MOST_FIELDS = 10_000;
  private static final int MOST_STATES = 1_000;

  private final HostedActors actors;
  private final StateReader reader;

  VersionedReads(HostedActors actors, StateReader reader) {
    if (reader == null || reader.versions() == null || reader.versions().size() > MOST_VERSIONS
        || reader.versions().stream().anyMatch(each -> each == null || each < 1)) {
      throw new BadArguments("a version is 1 or more, and a reader names at most " + MOST_VERSIONS + "; pass that "
          + "of the class that your program is written for");
    } else if (reader.schema().filter(ClassSchema::isTooLarge).isPresent()
        || reader.fields().orElse(List.of()).size() > MOST_FIELDS) {
      throw new TooLarge("a reader has at most " + MOST_FIELDS + " 'fields', and a 'schema' of "
          + ClassSchema.MOST_BYTES + " bytes; leave them out");
    }
    this.actors = actors;
    this.reader = reader;
  }

  /** The reads check the caller's permissions. */
  Future<Value> read(String name, Value arguments, Function<Object[], Future<?>> ofActor,
      PermittedSearches searches) {
    if (name == null || !READS.contains(name)) {
      throw new BadArguments("'operation' is one of " + String.join(", ", READS) + "; call any other directly");
    }
    OperationModel operation = HOST.operation(name);
    Object[] given = operation.bind(Arguments.of(arguments));
    String actor = (String) given[0];
    if (name.endsWith("_states")) {
      return search(operation, given, searches);
    }
    Future<Value> stored = ofActor.apply(given).map(operation::resultValue);
    String type = ActorNames.type(actor);
    boolean follows = Arguments.of(arguments).size() == given.length; // it has given a wait
    return stored.compose(answer -> name.equals("actor_entries")
        ? show(answer, "entries", type, (String) given[1], ActorNames.key(actor))
        : show(List.of(answer), type, null, null, follows).map(one -> one.get(0)));
  }

  @SuppressWarnings("unchecked") // the arguments are bound to the parameters of the operation
  private Future<Value> search(OperationModel operation, Object[] given, PermittedSearches searches) {
    String prefix = (String) given[0];
    List<Value> where = (List<Value>) given[1];
    String type = StateService.typeOf(prefix);
    boolean isUnsorted = operation.name().equals("actor_states"); // only that can leave upgrades to the reader
    StateReader fixed = (isUnsorted ? reader
        : new StateReader(reader.versions(), reader.fields(), reader.schema(), Optional.empty(), reader.inferred()))
        .beside(actors.classes().versionOf(type)); // the leaders may run other versions
    if (operation.name().equals("total_states")) {
      return searches.as(fixed).totals(prefix, where, (List<String>) given[2]).map(operation::resultValue);
    }
    Future<?> found = isUnsorted ? searches.as(fixed).unsorted(prefix, where, (String) given[2], (int) given[3])
        : searches.as(fixed).sorted(prefix, where, (List<String>) given[2], (String) given[3], (int) given[4]);
    return found.compose(page ->
        new VersionedReads(actors, fixed).show(operation.resultValue(page), "states", type, null, null));
  }

  private Future<Value> show(Value page, String part, String type, String entries, String key) {
    return show(((ListValue) ((DictValue) page).get(part)).items(), type, entries, key, false).map(shown -> {
      Map<Value, Value> parts = new LinkedHashMap<>(((DictValue) page).entries());
      parts.put(Value.of(part), Value.list(shown));
      return new DictValue(parts);
    });
  }

  private Future<List<Value>> show(List<Value> items, String type, String entries, String key, boolean follows) {
    return actors.versionsFor(type, reader)
        .compose(versions -> versions.show(items, Optional.ofNullable(entries), key, follows));
  }

  Future<List<Boolean>> matching(String type, List<Value> where, List<PastValue> states) {
    if (states.size() > MOST_STATES
        || !states.stream().allMatch(each -> each != null && each.value() instanceof DictValue)) {
      throw new BadArguments("'states' has at most " + MOST_STATES + " items, each with a version and a dict as its "
          + "value; pass those of one page");
    }
    return actors.versionsFor(StateService.typeOf(type), reader).map(versions -> {
      StateFilter filter = new StateFilter(where, versions, true, false);
      return states.stream().map(each -> filter.matchesUpgraded(each.version(), (DictValue) each.value())).toList();
    });
  }
}
