package io.holdfast.actor.rate;

import io.holdfast.model.call.ParameterNames;
import io.holdfast.object.quota.Rate;
import io.holdfast.schema.Fields;
import io.holdfast.schema.Fields.Field;
import io.holdfast.types.pool.OfferedRate;
import io.holdfast.value.Value;
import io.holdfast.value.ValueJson;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * An {@link OfferedRate}, with what is needed to find the key among the stored arguments of a task.
 *
 * @param rate null for none
 * @param key null for none
 */
@ApiStatus.Internal
public record RateRule(String group, Rate rate, KeyParameter key, long throttledMs) {
  /**
   * The parameter that is the key.
   *
   * @param names its own and its former ones
   * @param position -1 if it has none, or if that is unknown
   * @param absent the key of a task that lacks the argument
   */
  public record KeyParameter(List<Value> names, int position, Value absent) { }

  /** @param parameters of the task. If they lack the key, only its stored name finds it */
  public static RateRule of(OfferedRate offered, Fields parameters) {
    return new RateRule(offered.group(), offered.limit().map(limit -> new Rate(limit, offered.perMs())).orElse(null),
        offered.key().map(name -> find(Value.of(name), parameters)).orElse(null), offered.throttledMs());
  }

  public static RateRule none(String group) {
    return of(OfferedRate.none(group), Fields.UNKNOWN);
  }

  private static KeyParameter find(Value name, Fields parameters) {
    Field field = parameters.find(name);
    return field == null ? new KeyParameter(List.of(name), -1, Value.none())
        : new KeyParameter(Stream.concat(Stream.of(name), field.formerly().stream()).toList(),
            parameters.positional().indexOf(field), Objects.requireNonNullElse(field.absent(), Value.none()));
  }

  public boolean isDeclared() {
    return rate != null || key != null;
  }

  public boolean hasSameKeysAs(RateRule other) {
    return group.equals(other.group) && Objects.equals(key, other.key);
  }

  /** Returns a hash, so that a key of any size takes little heap. Keys with the same hash would only share a rate. */
  public long keyOf(Value storedArguments) {
    Value value = key == null ? Value.none()
        : ParameterNames.find(storedArguments, key.names, key.position).orElse(key.absent);
    return UUID.nameUUIDFromBytes(ValueJson.toBytes(Value.tuple(Value.of(group), value))).getLeastSignificantBits();
  }
}
