package io.holdfast.model.binding.schemas;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import org.jetbrains.annotations.ApiStatus;

/**
 * Orders the releases of a class by its state. Within one {@link StateVersion}, components can only be added.
 *
 * @param components of the state, and of the records in it
 */
@ApiStatus.Internal
public record ClassRevision(long version, int components) {
  /** Of a class that declares facts instead of a state. */
  public static final ClassRevision NONE = new ClassRevision(0, 0);

  public static ClassRevision of(long version, Class<?> state) {
    return new ClassRevision(version, count(state));
  }

  private static int count(Type type) {
    if (type instanceof ParameterizedType generic) {
      return count(generic.getRawType())
          + Arrays.stream(generic.getActualTypeArguments()).mapToInt(argument -> count(argument)).sum();
    }
    return type instanceof Class<?> record && record.isRecord()
        ? Arrays.stream(record.getRecordComponents()).mapToInt(part -> 1 + count(part.getGenericType())).sum() : 0;
  }

  public boolean isOlderThan(ClassRevision other) {
    return version != other.version ? version < other.version : components < other.components;
  }
}
