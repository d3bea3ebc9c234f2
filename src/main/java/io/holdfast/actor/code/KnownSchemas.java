package io.holdfast.actor.code;

import io.holdfast.model.ClassSchema;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** The schemas that the classes of each type, or of each interface of tasks, have had. Thread-safe. */
@ApiStatus.Internal
public final class KnownSchemas {
  /** For each name. Beyond that, the earliest is forgotten. */
  public static final int MOST = 16;

  private final Map<String, List<ClassSchema>> byName = new ConcurrentHashMap<>();

  /** A schema that is known keeps its place, so a rollback does not make an added field look like a removed one. */
  public void note(String name, ClassSchema schema) {
    if (!of(name).contains(schema) && !ClassSchema.isTooLarge(schema.toValue())) {
      byName.merge(name, List.of(schema), (known, one) -> known.contains(schema) ? known
          : Stream.concat(known.stream().skip(known.size() < MOST ? 0 : 1), one.stream()).toList());
    }
  }

  /** The earliest first, with that of the running class. */
  public List<ClassSchema> of(String name) {
    return byName.getOrDefault(name, List.of());
  }
}
