package io.holdfast.actor.worker;

import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.store.ActorFact.EntriesCounted;
import io.holdfast.actor.store.EntryBytes;
import io.holdfast.actor.store.EntryStore.Space;
import io.holdfast.model.Arguments;
import io.holdfast.types.pool.ActorTurn.EntryAhead;
import io.holdfast.value.IntValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Learns which arguments the methods of one class use as keys of entries, and reads those entries before a turn. That
 * saves the worker a round trip for each. A wrong guess only costs a lookup. Thread-safe.
 */
final class ReadAhead {
  private static final int MOST_OF_METHOD = 4;
  private static final int MOST_METHODS = 1_000;
  private static final int LARGEST_VALUE = 16 << 10;

  private final Map<String, List<Lookup>> byMethod = new ConcurrentHashMap<>();

  /** An argument that was a key of these entries. @param name null if it came by position */
  private record Lookup(String entries, int position, String name) {
    static Lookup of(String entries, Arguments arguments, int at) {
      return new Lookup(entries, arguments.name(at) == null ? at : -1, arguments.name(at));
    }

    /** Null if the call has no such argument. */
    Value keyIn(Arguments arguments) {
      for (int at = 0; at < arguments.size(); at++) {
        if (equals(of(entries, arguments, at))) {
          return arguments.value(at);
        }
      }
      return null;
    }
  }

  /** A call with these arguments has asked for one entry. */
  void learn(String method, Arguments arguments, String entries, Value key) {
    for (int at = 0; at < arguments.size(); at++) {
      if (key.equals(arguments.value(at)) && (byMethod.size() < MOST_METHODS || byMethod.containsKey(method))) {
        byMethod.merge(method, List.of(Lookup.of(entries, arguments, at)), (known, more) ->
            Stream.concat(more.stream(), known.stream()).distinct().limit(MOST_OF_METHOD).toList());
      }
    }
  }

  /** The entries by the names of their collections. Completes on any thread, and never fails. */
  Future<Map<String, List<EntryAhead>>> read(ActorSite home, String method, Arguments arguments) {
    List<Lookup> lookups = byMethod.get(method);
    if (lookups == null) {
      return Future.succeededFuture(Map.of());
    }
    List<Future<Map.Entry<String, EntryAhead>>> reads = lookups.stream().map(lookup -> Future.succeededFuture()
        .compose(now -> read(home, lookup.entries(), lookup.keyIn(arguments)))
        .otherwiseEmpty()).toList(); // the worker meets the error if it really asks
    return Future.all(reads).map(all -> reads.stream().map(Future::result).filter(Objects::nonNull).collect(
        Collectors.groupingBy(Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList()))));
  }

  /** Gives null if the worker has to ask. */
  private static Future<Map.Entry<String, EntryAhead>> read(ActorSite home, String entries, Value key) {
    EntriesCounted counted = home.data().entries().get(entries);
    if (counted == null || !(counted.textKeys() ? key instanceof StringValue : key instanceof IntValue)) {
      return Future.succeededFuture();
    }
    return home.entries().find(new Space(home.incarnation(), counted.space()), List.of(EntryBytes.key(key)),
        (bytes, stored) -> stored).map(found -> found.get(0)).map(stored -> {
          if (stored == null) {
            return Map.entry(entries, new EntryAhead(key, 0, Value.none()));
          }
          return stored.length > LARGEST_VALUE ? null
              : Map.entry(entries, new EntryAhead(key, EntryBytes.versionOf(stored), EntryBytes.valueOf(stored)));
        });
  }
}
