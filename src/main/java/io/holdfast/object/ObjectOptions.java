package io.holdfast.object;

import io.holdfast.error.HoldfastException;
import io.holdfast.error.HoldfastException.BadArguments;
import io.holdfast.error.HoldfastException.WrongType;
import io.holdfast.journal.format.CommonFact.OptionsChanged;
import io.holdfast.model.ParameterModel;
import io.holdfast.value.DictValue;
import io.holdfast.value.StringValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * The options of one object: those that it was made with, and their changes. The earlier values are part of the state,
 * because programs and {@code --declare} go on to ask for the object with them.
 */
@ApiStatus.Internal
public final class ObjectOptions {
  /** So many of the latest changes are remembered. */
  static final int MOST_CHANGES = 16;

  private final ObjectType type;
  /** As the record of the object's creation has them, with the {@link HostNotes}. */
  public final DictValue atCreation;
  private volatile List<OptionsChanged> changes = List.of(); // the latest last; readable on any thread

  ObjectOptions(ObjectType type, DictValue atCreation) {
    this.type = type;
    this.atCreation = atCreation;
  }

  /** The present options, without the {@link HostNotes}. */
  DictValue now() {
    List<OptionsChanged> all = changes;
    return all.isEmpty() ? HostNotes.without(atCreation) : all.get(all.size() - 1).options();
  }

  /** @throws WrongType unless each option has this value, or is known to have had it */
  void requireHad(String object, DictValue wanted) {
    wanted.entries().forEach((option, value) -> {
      if (!hasHad(option, value)) {
        String name = ((StringValue) option).value();
        throw new WrongType("'" + object + "' has " + name + "=" + now().entries().get(option) + ", not " + value
            + "; leave the option out, " + (changeable().contains(name) ? "change it with 'change_options', " : "")
            + "or use another name");
      }
    });
  }

  private List<String> changeable() {
    return type.options().stream().filter(ParameterModel::isChangeable).map(ParameterModel::name).toList();
  }

  boolean hasAlwaysHad(String option, Value value) {
    return value.equals(atCreation.get(option)) && changes.size() < MOST_CHANGES
        && changes.stream().allMatch(change -> value.equals(change.options().get(option)));
  }

  private boolean hasHad(Value option, Value value) {
    return value.equals(atCreation.entries().get(option))
        || changes.stream().anyMatch(change -> value.equals(change.options().entries().get(option)));
  }

  /**
   * All options, after these have changed.
   *
   * @throws BadArguments if one is unknown or of the wrong kind, or cannot change
   */
  DictValue with(DictValue wanted) {
    DictValue now = now();
    List<String> changeable = changeable();
    Map<Value, Value> all = new LinkedHashMap<>(now.entries());
    wanted.entries().forEach((option, value) -> {
      if (!value.equals(all.put(option, value)) && changeable.stream().map(Value::of).noneMatch(option::equals)) {
        throw new BadArguments("a " + type.name() + " has no option " + HoldfastException.shortened(option.toString())
            + " that can change; " + (changeable.isEmpty() ? "it has none" : "it has " + String.join(", ", changeable))
            + ". 'expire_after' changes the time to live; for anything else, create another object");
      }
    });
    return changeable.isEmpty() ? now : type.completeOptions(new DictValue(all));
  }

  void apply(OptionsChanged change) {
    List<OptionsChanged> others = changes.stream().filter(earlier -> !earlier.equals(change)).toList();
    changes = Stream.concat(others.stream().skip(Math.max(0, others.size() + 1 - MOST_CHANGES)), Stream.of(change))
        .toList();
  }

  boolean isUnchanged() {
    return changes.isEmpty();
  }

  Stream<OptionsChanged> snapshot() {
    return changes.stream();
  }
}
