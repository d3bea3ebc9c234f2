package io.holdfast.client;

import io.holdfast.client.TypedReader.HostsView;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.schemas.TypedReads;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ChangedEntries;
import io.holdfast.overview.StoredState;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;
import java.util.Map;

/**
 * The state of an actor, as it was committed. It is converted only when {@link #state} is called, so a state that does
 * not fit the class ends no search.
 *
 * @param <S> the class of the state: its record, or {@code Map} or {@code DictValue} for any
 */
public final class ActorState<S> {
  private final StoredState stored;
  private final Class<S> type;
  private final HostsView view;

  ActorState(StoredState stored, Class<S> type, HostsView view) {
    this.stored = stored;
    this.type = type;
    this.view = view;
  }

  /** Reads an item of the queue that a class names in {@code ChangesTo}. */
  public static <S> ActorState<S> of(StoredState item, Class<S> type) {
    return new ActorState<>(item, type, HostsView.NONE);
  }

  /** The key of the actor. */
  public String key() {
    return stored.key();
  }

  /** Higher for each later state of this actor, also after a deletion; 0 if it has none. */
  public long number() {
    return stored.number();
  }

  /** The {@code StateVersion} of {@link #stored}. */
  public long version() {
    return stored().version();
  }

  /** False if the actor has never stored a state, or has deleted it. */
  public boolean exists() {
    return stored.state().isPresent();
  }

  /**
   * The state in the version that its class here means, as {@code docs/reference/class-versions.md} says; null unless
   * it {@link #exists}.
   *
   * @throws Failed if it does not fit the class. {@link #stored} has it in any case
   */
  public S state() {
    try {
      return exists() ? view.read(stored.version(), stored.state().get(), this::read) : null;
    } catch (IllegalArgumentException e) {
      DictValue parts = stored.state().get();
      throw new Failed("TypeError", "the state of '" + stored.actor() + "', of version " + stored.version() + ", is no "
          + type.getName() + ": " + e.getMessage() + ". Run 'holdfast migrate "
          + ActorNames.type(stored.actor()) + "/'. Read it with stored(), or as a Map, meanwhile", List.of(parts), "");
    }
  }

  private S read(TypedReads reads, long version, Value value) {
    return reads.state(version, value, type);
  }

  /** How many entries the actor has, by their names. A name without entries is left out. */
  public Map<String, Long> entries() {
    return stored.entries().orElse(Map.of());
  }

  /** What this change has done to all entries, as they are stored. Only the items of {@code ChangesTo} have that. */
  public List<ChangedEntries> changed() {
    return stored.changed().orElse(List.of());
  }

  /**
   * What this change has done to the entries of one name, with their classes. If it has left them alone, the result is
   * empty. Only the items of the queue of {@code ChangesTo} have changes.
   *
   * @param keys {@code String}, {@code Long} or {@code Integer}; {@code Object} takes any
   * @param values their class; {@code Object} or {@code Value} take any
   */
  public <K, V> EntryChanges<K, V> changed(String name, Class<K> keys, Class<V> values) {
    return new EntryChanges<>(changed().stream().filter(each -> each.name().equals(name)).findFirst()
        .orElseGet(() -> new ChangedEntries(name, false, List.of(), List.of())), keys, values);
  }

  HostsView view() {
    return view;
  }

  StoredState unconverted() {
    return stored;
  }

  /**
   * All of this as data, in the version that {@link #state} has. The exception is a state that cannot be read without
   * its conversion, such as one of an earlier version: it is shown as it is stored.
   */
  public StoredState stored() {
    return view.shown(stored, this::read);
  }

  /** All of this as one line of JSON. */
  @Override
  public String toString() {
    return ValueJson.toText(JavaValues.toValue(stored()));
  }
}
