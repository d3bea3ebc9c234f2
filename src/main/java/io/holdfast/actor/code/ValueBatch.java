package io.holdfast.actor.code;

import io.holdfast.error.HoldfastException.Unavailable;
import io.holdfast.value.Value;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.jetbrains.annotations.ApiStatus;

/**
 * Stored values of one type of actors, which a class converts in memory for a reader.
 *
 * @param entries their name; empty if the values are states
 * @param version that the reader wants
 */
@ApiStatus.Internal
public record ValueBatch(String type, Optional<String> entries, long version, List<VersionedValue> values) {

  /** The key is that of its actor. */
  public record VersionedValue(String key, long version, Value value) {
  }

  /** The value in the reader's version, or why the class could not give it. */
  public record ConvertedValue(Optional<Value> value, Optional<String> error) {

    public static ConvertedValue failed(String why) {
      return new ConvertedValue(Optional.empty(), Optional.of(why));
    }
  }

  /** Has some running class convert a batch. */
  public interface BatchConverter {
    /** Gives a result for each value, on any thread. Fails if no class that is late enough answers. */
    Future<List<ConvertedValue>> convert(ValueBatch batch);
  }

  /** No class of an earlier version than this can convert it. */
  public long leastVersionOfClass() {
    return values.stream().mapToLong(VersionedValue::version).reduce(version, Math::max);
  }

  public Unavailable lacksClass() {
    return new Unavailable("no running class of " + type + " has version " + leastVersionOfClass() + " or later");
  }
}
