package io.holdfast.actor.code;

import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.overview.StoredEntry;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.Warnings;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * A state and some entries of one actor in their stored form, before or after a class has converted them.
 *
 * @param entries by their names
 */
@ApiStatus.Internal
public record StoredValues(StateSet state, SortedParts sorted, Map<String, List<StoredEntry>> entries) {
  /**
   * Converts the entries that a class in Java declares, and leaves the others out.
   *
   * @param stores the version that they get
   * @param version of the class
   * @param downgrade null if they are stored as the class writes them
   * @throws Failed if one does not fit
   */
  public Map<String, List<StoredEntry>> entriesAs(Map<String, EntryForm> declared, long stores, long version,
      Warnings warnings, List<ClassSchema> known, BiFunction<EntryForm, Object, Value> downgrade) {
    Map<String, List<StoredEntry>> converted = new TreeMap<>(entries);
    converted.keySet().retainAll(declared.keySet());
    converted.replaceAll((name, all) -> all.stream().map(entry -> {
      EntryForm form = declared.get(name);
      try {
        Object read = form.read(entry.version(), entry.value(), version, warnings, known);
        Value value = form.values().toValue(read);
        form.values().requireComesBack(read, value);
        return new StoredEntry(entry.key(), stores, downgrade == null ? value : downgrade.apply(form, read));
      } catch (RuntimeException | Error unfit) { // of the class, too
        throw new Failed("TypeError", "the entry " + HoldfastException.shortened(entry.key().toString()) + " in '"
            + name + "' has version " + entry.version() + ", and cannot be converted: " + unfit);
      }
    }).toList());
    return converted;
  }
}
