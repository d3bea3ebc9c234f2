package io.holdfast.client.blocking;

import io.holdfast.error.HoldfastException;
import io.holdfast.model.OperationModel;
import io.holdfast.model.TypeModel;
import io.holdfast.model.binding.RecordForm;
import io.holdfast.model.binding.records.StoredRecords;
import io.holdfast.model.binding.schemas.UnknownFields;
import io.holdfast.model.reference.ReferenceHandler;
import io.holdfast.model.reference.ReferenceScope;
import io.holdfast.types.SharedDict;
import io.holdfast.value.DictValue;
import io.holdfast.value.FloatValue;
import io.holdfast.value.ListValue;
import io.holdfast.value.NoneValue;
import io.holdfast.value.RefValue;
import io.holdfast.value.SetValue;
import io.holdfast.value.TupleValue;
import io.holdfast.value.Value;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Converts the keys and values of a map as a typed proxy of its dict does. */
final class EntryValues<K, V> {
  private static final ReferenceScope FINDING = new ReferenceScope() {
    @Override
    public RefValue referenceOf(ReferenceHandler proxy) {
      return Answer.of(proxy::presentReference);
    }
  };

  private final Class<K> keyType;
  private final Class<V> valueType;
  private final OperationModel putMany;
  private final OperationModel set;
  private final OperationModel get;
  private final OperationModel copy;
  private final StoredRecords records;

  EntryValues(ReferenceScope received, String name, Class<K> keyType, Class<V> valueType) {
    this.keyType = keyType;
    this.valueType = valueType;
    TypeModel model = TypeModel.ofProxy(SharedDict.class, received, keyType, valueType);
    records = StoredRecords.of(model, name);
    putMany = model.operation("put_many");
    set = model.operation("set");
    get = model.operation("get");
    copy = model.operation("copy");
  }

  /** Whether the map can have this key. */
  boolean isKey(Object key) {
    return keyType.isInstance(requireKey(key));
  }

  /** Goes through a map, where a list or a record becomes a tuple, as a key must. */
  Value ofKey(Object key) {
    Object[] arguments = {Collections.singletonMap(keyType.cast(requireKey(key)), null), Optional.empty()};
    return ((DictValue) FINDING.apply(() -> putMany.arguments(arguments)).value(0)).entries().keySet().iterator()
        .next();
  }

  private static Object requireKey(Object key) {
    return Objects.requireNonNull(key, "a ConcurrentMap takes no null as a key");
  }

  Value ofValue(Object value) {
    return FINDING.apply(() -> records.arguments(set, new Object[] {null, value})).value(1);
  }

  /**
   * Returns the conversion for what replaces a stored value. Call it before the user's code can change the object.
   *
   * @param present what {@link #value} has made of the stored value
   */
  Function<V, Value> replacing(Value stored, V present) {
    if (present == null || !(stored instanceof DictValue || stored instanceof ListValue)) {
      return this::ofValue;
    }
    try {
      Value seen = ofValue(present);
      return next -> UnknownFields.keep(valueType, stored, seen, ofValue(next), each -> ofValue(value(each)));
    } catch (RuntimeException getterFails) { // the user's function may be what repairs the object
      return this::ofValue;
    }
  }

  K key(Value stored) {
    Map<?, ?> one = (Map<?, ?>) read(copy, new DictValue(Collections.singletonMap(stored, Value.none())));
    return keyType.cast(one.keySet().iterator().next());
  }

  /** Null for null and None. */
  V value(Value stored) {
    return stored == null || stored == NoneValue.NONE ? null : valueType.cast(read(get, stored));
  }

  private Object read(OperationModel operation, Value stored) {
    try {
      return records.converting(operation.resultReader()).apply(stored);
    } catch (HoldfastException misfit) {
      throw misfit.withCallersStack();
    }
  }

  /**
   * Equal in Java, or, for classes without {@code equals}, as values. The stored value may have the form of another
   * release, or of another version of the class. What {@code get} returns for it must match, or a retry never ends.
   */
  boolean matches(Value stored, Object expected) {
    if (stored == null || expected == null) {
      return false;
    }
    V present = value(stored);
    if (expected.equals(present)) {
      return true;
    } else if (!valueType.isInstance(expected)) {
      return false;
    }
    Value wanted = ofValue(expected);
    return wanted.equals(stored) || wanted.equals(RecordForm.current().attempt(() -> ofValue(present)))
        || StoredRecords.isFormOf(stored,
            () -> FINDING.apply(() -> set.arguments(new Object[] {null, expected})).value(1));
  }

  /** Such a value equals nothing, not even itself. */
  static boolean hasNan(Value value) {
    Collection<Value> parts = value instanceof ListValue list ? list.items()
        : value instanceof TupleValue tuple ? tuple.items()
        : value instanceof SetValue set ? set.members()
        : value instanceof DictValue dict ? dict.entries().values() : Collections.emptyList();
    return value instanceof FloatValue number && Double.isNaN(number.value())
        || parts.stream().anyMatch(EntryValues::hasNan)
        || value instanceof DictValue dict && dict.entries().keySet().stream().anyMatch(EntryValues::hasNan);
  }
}
