package io.holdfast.object;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.model.marks.ChangedDefault;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Keeps the programs and hosts of earlier releases working with a type that has a {@link ChangedDefault}. */
@ApiStatus.Internal
public final class ChangedDefaults {
  private ChangedDefaults() {
  }

  /** As {@link ObjectType#completeOptions}, with defaults that all hosts of a log with this protocol accept. */
  public static DictValue complete(ObjectType type, DictValue given, int protocol) {
    ChangedDefault change = of(type);
    if (change == null || protocol >= change.protocol()) {
      return type.completeOptions(given);
    }
    Map<Value, Value> all = new LinkedHashMap<>(given.entries());
    all.putIfAbsent(Value.of(change.option()), Value.of(change.meanwhile()));
    return type.completeOptions(new DictValue(all));
  }

  /** @throws Unavailable if some hosts of a log with this protocol would refuse these options */
  public static void requireReadable(ObjectType type, DictValue options, int protocol) {
    ChangedDefault change = of(type);
    if (change != null && protocol < change.protocol() && present(type, change).equals(options.get(change.option()))) {
      throw LiveObject.needsLaterVersion();
    }
  }

  /** Returns true if an object was created with the option's default, and {@code wanted} used to be that default. */
  static boolean wasDefault(ObjectType type, DictValue atCreation, Value option, Value wanted) {
    ChangedDefault change = of(type);
    if (change == null || !option.equals(Value.of(change.option())) || !wanted.equals(Value.of(change.was()))) {
      return false;
    }
    Value created = atCreation.get(change.option());
    return present(type, change).equals(created) || Value.of(change.meanwhile()).equals(created);
  }

  private static ChangedDefault of(ObjectType type) {
    return type.model().declaration().getAnnotation(ChangedDefault.class);
  }

  private static Value present(ObjectType type, ChangedDefault change) {
    return type.options().stream().filter(option -> option.name().equals(change.option())).findFirst().orElseThrow()
        .absent();
  }
}
