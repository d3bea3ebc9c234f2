package io.holdfast.actor.code;

import io.holdfast.actor.store.EntryBytes;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.JavaValues;
import io.holdfast.model.binding.EntryModel;
import io.holdfast.model.binding.UpgradeParts;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.ReadFor;
import io.holdfast.schema.ReadPolicy;
import io.holdfast.schema.Warnings;
import io.holdfast.value.Value;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a class in Java declares of its entries.
 *
 * @param upgrade null if values of earlier versions are read as they are
 * @param downgrade null if they are stored as they are
 */
@ApiStatus.Internal
public record EntryForm(String name, Class<?> keys, EntryModel values, BiFunction<Long, Object, ?> upgrade,
    BiFunction<Long, Object, ?> downgrade) {
  private static final Set<Class<?>> KEYS = Set.of(String.class, Long.class, Integer.class, long.class, int.class);

  /** @throws IllegalArgumentException if entries cannot be declared so */
  public static EntryForm of(String name, Class<?> keys, Class<?> values) {
    if (!EntryEffects.isName(name)) {
      throw new IllegalArgumentException(EntryEffects.badName(name));
    } else if (!KEYS.contains(keys)) {
      throw new IllegalArgumentException("the keys of the entries '" + name + "' are of " + keys.getName() + "; use "
          + "String, Long or Integer");
    }
    return new EntryForm(name, keys, EntryModel.of(values), null, null);
  }

  public boolean hasTextKeys() {
    return keys == String.class;
  }

  /** @throws HoldfastException if no entry can have this key */
  public byte[] key(Object key) {
    Objects.requireNonNull(key, () -> "a key of the entries '" + name + "' is null");
    return EntryBytes.key(hasTextKeys() ? Value.of((String) key) : Value.of(((Number) key).longValue()));
  }

  Object keyOf(byte[] key) {
    return JavaValues.toJava(EntryBytes.keyOf(key), keys);
  }

  /**
   * Reads a stored value. Throws if it does not fit, and what the user's class throws.
   *
   * @param its the version that has stored it
   * @param version that of the class
   * @param known the schemas that the type has had
   */
  public Object read(long its, Value stored, long version, Warnings warnings, List<ClassSchema> known) {
    ReadPolicy reader = ReadPolicy.of(ReadFor.STORAGE, warnings, known, each -> each.entries().get(name));
    if (its > version) {
      throw new IllegalStateException("it has version " + its + ", so this class is too old");
    } else if (its < version && upgrade != null) {
      return Objects.requireNonNull(UpgradeParts.apply(stored, reader, value -> upgrade.apply(its, value)),
          "the function of upgradeWith() has returned null");
    } else if (its < version && ClassSchema.anyUpgrades(known, name, its, version)) {
      throw new IllegalStateException("the entries '" + name + "' of version " + its + " were converted once, and the "
          + "class no longer has their upgrade. Put one back, even if it only returns the value");
    }
    return values.toJava(stored, reader);
  }

  /** Returns the value as an earlier version stores it. Throws what the user's functions throw. */
  public Value downgraded(long version, Object object) {
    Value value = downgrade == null ? values.toValue(object)
        : EntryModel.inForm(() -> JavaValues.toValue(downgrade.apply(version, object)));
    if (value == Value.none()) {
      throw new IllegalStateException("the function of downgradeWith() has returned null");
    }
    return value;
  }
}
