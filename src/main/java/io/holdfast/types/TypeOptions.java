package io.holdfast.types;

import io.holdfast.model.JavaValues;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * The options of a new object. Each built-in type has a subclass, which is generated from its declaration. An option
 * that is not set has its default, and is not compared with that of an object that exists.
 *
 * @param <O> the subclass
 */
public abstract class TypeOptions<O extends TypeOptions<O>> {
  private final Map<Value, Value> given = new LinkedHashMap<>();

  /** Sets an option by its name on the wire. */
  @SuppressWarnings("unchecked") // O is the class of this
  protected final O set(String option, Object value) {
    given.put(Value.of(option), JavaValues.toValue(Objects.requireNonNull(value, option)));
    return (O) this;
  }

  /** Lets the object end by itself after this time; by default it stays. */
  public final O setTtl(Duration ttl) {
    return set("ttl_ms", ttl.toMillis());
  }

  /** Lets the object end when nobody has used it for this time. The next call of a proxy makes it again. */
  public final O setIdleTtl(Duration ttl) {
    setTtl(ttl);
    return set("ttl_idle", true);
  }

  /** Sets whether the journal keeps the object; by default it does if the host has one and the object has a name. */
  public final O setDurable(boolean durable) {
    return set("durability", durable ? "journal" : "memory");
  }

  /** The options as {@code Host.create} and {@code SharedObjects.anonymous} take them. */
  public final DictValue toValue() {
    return new DictValue(new LinkedHashMap<>(given));
  }
}
