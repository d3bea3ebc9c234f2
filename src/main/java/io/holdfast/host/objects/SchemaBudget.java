package io.holdfast.host.objects;

import io.holdfast.journal.format.TypeSchemas;
import io.holdfast.value.Value;
import io.holdfast.value.Weight;
import java.util.HashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** Keeps the remembered schemas within their limits. Each record is weighed once. Not thread-safe. */
@ApiStatus.Internal
public final class SchemaBudget {
  public static final int MOST_OF_TYPE = 16;
  private static final int MOST_BYTES_OF_TYPE = 2 << 20;
  private static final int MOST_TYPES = 2_000;
  private static final int MOST_BYTES = 16 << 20;
  public static final String LIMITS = "at most " + MOST_OF_TYPE + " schemas or " + (MOST_BYTES_OF_TYPE >> 20)
      + " MiB of one type, and " + MOST_TYPES + " types or " + (MOST_BYTES >> 20) + " MiB in all";

  private final Map<String, Long> bytesByName = new HashMap<>();
  private long bytes;

  /** Returns whether the record is within the {@link #LIMITS}, if it replaces the one of its name. */
  public boolean fits(TypeSchemas type) {
    long weight = weigh(type);
    return type.schemas().size() <= MOST_OF_TYPE && weight <= MOST_BYTES_OF_TYPE
        && (bytesByName.size() < MOST_TYPES || has(type.name()))
        && bytes - bytesByName.getOrDefault(type.name(), 0L) + weight <= MOST_BYTES;
  }

  public boolean has(String name) {
    return bytesByName.containsKey(name);
  }

  /** Counts the record, in place of the one of its name. */
  public void put(TypeSchemas type) {
    long weight = weigh(type);
    Long replaced = bytesByName.put(type.name(), weight);
    bytes += weight - (replaced == null ? 0 : replaced);
  }

  private static long weigh(TypeSchemas type) {
    return type.name().length() + Weight.of(Value.list(type.schemas()), MOST_BYTES)
        + (long) Long.BYTES * type.downgraders().size();
  }
}
