package io.holdfast.model.fields;

import java.lang.reflect.Field;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a deployment declares about the fields. A name is that of a field of the instance's class, or {@code
 * Class.field} for any class in the state.
 *
 * @param without the fields that are not stored
 * @param only if it names any field of a class, the other fields of that class are not stored
 * @param isRebuilt whether a hook runs after each restore, so that transient and new fields need no warning
 * @param beans the objects of the application's container by their names, which are dependencies
 */
@ApiStatus.Internal
public record FieldChoice(Set<String> without, Set<String> only, boolean isRebuilt, Map<String, Object> beans) {
  public FieldChoice(Set<String> without, Set<String> only, boolean isRebuilt) {
    this(without, only, isRebuilt, Map.of());
  }

  public FieldChoice(Set<String> without, Set<String> only) {
    this(without, only, false);
  }

  /** @param owner the class of the object that has the field, which may inherit it */
  public boolean leavesOut(Field field, Class<?> owner, Class<?> root) {
    String declaring = field.getDeclaringClass().getSimpleName() + ".";
    String own = owner.getSimpleName() + ".";
    if (without.contains(declaring + field.getName())
        || without.contains(field.getName()) && field.getDeclaringClass().isAssignableFrom(root)) {
      return true;
    }
    return only.stream().anyMatch(name -> name.contains(".") ? name.startsWith(declaring) || name.startsWith(own)
        : owner == root) && !only.contains(declaring + field.getName()) && !only.contains(own + field.getName())
        && !(owner == root && only.contains(field.getName()));
  }
}
