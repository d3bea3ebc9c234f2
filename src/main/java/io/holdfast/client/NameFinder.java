package io.holdfast.client;

import io.holdfast.host.HostOperations.Created;
import io.holdfast.model.CallTarget;
import io.holdfast.model.call.ActorNames;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Finds the objects of names. Every key of a type exists, so the host is asked only until it has said that a type has
 * keys. A web handler can then make a proxy for each request without a further round trip. Thread-safe.
 */
final class NameFinder {
  private final Function<String, Future<Created>> host;
  private final Set<String> typesWithKeys = ConcurrentHashMap.newKeySet();
  /** How many questions about each name are open. The calls of a later proxy must not overtake those that wait. */
  private final Map<String, Integer> asked = new ConcurrentHashMap<>();

  NameFinder(Function<String, Future<Created>> host) {
    this.host = host;
  }

  Future<Created> find(String name) {
    String type = ActorNames.type(name);
    if (type == null) {
      return host.apply(name);
    } else if (typesWithKeys.contains(type) && !asked.containsKey(name)) {
      return Future.succeededFuture(new Created(name, type, CallTarget.ANY, false));
    }
    Promise<Created> found = Promise.promise();
    asked.merge(name, 1, Integer::sum);
    host.apply(name).onComplete(answer -> {
      if (answer.succeeded() && answer.result().incarnation() == CallTarget.ANY) {
        typesWithKeys.add(type);
      }
      found.handle(answer); // which sends the calls that have waited
      asked.compute(name, (same, open) -> open == 1 ? null : open - 1);
    });
    return found.future();
  }
}
