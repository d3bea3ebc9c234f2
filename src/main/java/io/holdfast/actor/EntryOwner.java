package io.holdfast.actor;

import io.holdfast.actor.code.EntryEffects;
import io.holdfast.actor.code.EntryForm;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/** What declares {@link Entries}: an {@link Actor}, or the {@link Self} of a key. */
abstract class EntryOwner {
  private Map<String, EntryForm> entryForms = Map.of();

  final <K, V> Entries<K, V> declareEntries(String name, Class<K> keys, Class<V> values, Class<?> author) {
    requireConstructing("entries()");
    entryForms = entryForms.isEmpty() ? new HashMap<>() : entryForms;
    if (entryForms.putIfAbsent(name, EntryForm.of(name, keys, values)) != null) {
      throw new IllegalArgumentException(author.getName() + " declares the entries '" + name + "' twice; give each "
          + "its own name");
    }
    return new Entries<>(this, name);
  }

  final Map<String, EntryForm> declaredEntries() {
    return entryForms;
  }

  /** Throws {@code IllegalStateException} once the factory has returned. */
  abstract void requireConstructing(String method);

  /**
   * Those of the running operation.
   *
   * @param changes whether it is about to change an entry
   */
  abstract EntryEffects entryEffects(boolean changes);

  /** Returns an upgrade that takes the stored version, and gives the user's function the one that its class had. */
  <V> BiFunction<Long, Object, V> inOwnVersions(BiFunction<Long, Object, V> upgrade) {
    return upgrade;
  }

  /** The same Future, whose callbacks run where the user's code does. */
  <T> Future<T> whereCodeRuns(Future<T> read) {
    return read;
  }
}
