package io.holdfast.actor.code;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus;

/** A round-robin queue: actors take turns, and the items of one actor keep their order. Not thread-safe. */
@ApiStatus.Internal
public final class Rota<T> {
  private final Function<T, String> actorOf;
  private final Map<String, Set<T>> byActor = new LinkedHashMap<>(); // the next actor is first; no set is empty

  public Rota(Function<T, String> actorOf) {
    this.actorOf = actorOf;
  }

  public void add(T item) {
    byActor.computeIfAbsent(actorOf.apply(item), actor -> new LinkedHashSet<>(2)).add(item);
  }

  /** Returns false if the item was not in the queue. */
  public boolean remove(T item) {
    Set<T> own = byActor.get(actorOf.apply(item));
    boolean wasIn = own != null && own.remove(item);
    if (wasIn && own.isEmpty()) {
      byActor.remove(actorOf.apply(item));
    }
    return wasIn;
  }

  /** Takes the next item, or returns null if there is none. */
  public T poll() {
    if (byActor.isEmpty()) {
      return null;
    }
    String actor = byActor.keySet().iterator().next();
    Set<T> own = byActor.remove(actor);
    T item = own.iterator().next();
    own.remove(item);
    if (!own.isEmpty()) {
      byActor.put(actor, own);
    }
    return item;
  }
}
