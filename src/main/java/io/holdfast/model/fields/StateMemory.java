package io.holdfast.model.fields;

import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What an instance's state has that its fields do not. The reader begins it, and each write carries it on. */
final class StateMemory {
  /** The numbers of the objects that are reachable twice. */
  Map<Object, Long> ids = new IdentityHashMap<>(2);
  /** By their owners: stored fields that this version of the class does not have. They are written back. */
  Map<Object, Map<String, Value>> unknown = new IdentityHashMap<>(2);
  /** The stored objects with numbers, and those of them that were read. Unknown fields may refer to either. */
  final Map<Long, DictValue> stored = new HashMap<>();
  final Map<Long, Object> read = new HashMap<>();
  /** The numbers of the stored objects that are in {@link StateKeys#MORE}. */
  final Set<Long> deep = new HashSet<>();
  /** The functions that were found to be those of their owners' constructors. Looking is slow. */
  Map<Object, Boolean> ofConstructors = new IdentityHashMap<>(2);
  /** The collections whose keys may get their hash codes or their order only from the hook after a restore. */
  final List<Keyed.Unfinished> awaitingHook = new ArrayList<>(0);
  long lastId;
}
