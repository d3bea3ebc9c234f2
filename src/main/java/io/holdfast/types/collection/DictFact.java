package io.holdfast.types.collection;

import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.List;

/** What happens to a dict. */
sealed interface DictFact {
  /** The key has this value and does not expire. */
  record Stored(Value key, Value value) implements DictFact {
  }

  /** The key has this value and expires after this time. */
  record StoredFor(Value key, Value value, long ttlMs) implements DictFact {
  }

  /** An existing key has this value and expires when it would have. */
  record Changed(Value key, Value value) implements DictFact {
  }

  /** The value of the key was changed inside, by facts of its own kind. The first step of the path is the key. */
  record ChangedWithin(List<Value> path, List<Value> facts) implements DictFact {
  }

  record Merged(DictValue entries) implements DictFact {
  }

  record MergedFor(DictValue entries, long ttlMs) implements DictFact {
  }

  /** These keys were removed. All of them existed. */
  record RemovedAll(List<Value> keys) implements DictFact {
  }

  /** These keys expired. */
  record Expired(List<Value> keys) implements DictFact {
  }

  record LifeSet(Value key, long ttlMs) implements DictFact {
  }

  /** The key does not expire any more. */
  record LifeLifted(Value key) implements DictFact {
  }

  record Removed(Value key) implements DictFact {
  }

  record LastRemoved() implements DictFact {
  }

  record Cleared() implements DictFact {
  }

  /** @param ttlMs 0 for an entry that does not expire */
  static DictFact stored(Value key, Value value, long ttlMs) {
    return ttlMs == 0 ? new Stored(key, value) : new StoredFor(key, value, ttlMs);
  }
}
