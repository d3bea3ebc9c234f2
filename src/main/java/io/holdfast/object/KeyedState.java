package io.holdfast.object;

import io.holdfast.value.Value;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/**
 * An object that can tell watchers which keys a fact changes. They cannot work that out from a fact such as "the last
 * entry was removed", unless they keep a copy of the whole state.
 */
@ApiStatus.Internal
public interface KeyedState {
  /**
   * What one fact does.
   *
   * @param kind {@code set}, {@code removed} or {@code expired}
   * @param values the new value of each key; empty unless the keys are set
   */
  record ChangedKeys(String kind, List<Value> keys, List<Value> values) {
    /** Watchers get a gap instead. */
    public static final ChangedKeys TOO_MANY = new ChangedKeys("gap", List.of(), List.of());
  }

  /** Called just before the fact is applied. Returns null if it changes no key or value. */
  ChangedKeys changesBy(Object fact);
}
