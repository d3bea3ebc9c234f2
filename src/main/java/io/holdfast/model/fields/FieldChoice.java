package io.holdfast.model.fields;

import java.lang.reflect.Field;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/**
 * What a deployment declares about the fields. A name is that of a field of the instance's class, or {@code
 * Class.field} for any class in the state.
 *
 * @param beans the objects of the application's container by their names, which are dependencies
 */
@ApiStatus.Internal
public record FieldChoice(Map<Declaration, Set<String>> names, Map<String, Object> beans) {
  public static final FieldChoice NONE = new FieldChoice(Map.of(), Map.of());

  /** Each is the method of {@code SharedVerticle} that has its name. */
  public enum Declaration {
    WITHOUT, ONLY, STORING, REBUILDING, RETIRED;

    public String method() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public FieldChoice with(Declaration declaration, String... fields) {
    Map<Declaration, Set<String>> more = new EnumMap<>(Declaration.class);
    more.putAll(names);
    more.put(declaration,
        Stream.concat(named(declaration).stream(), Stream.of(fields)).collect(Collectors.toUnmodifiableSet()));
    return new FieldChoice(more, beans);
  }

  public FieldChoice withBeans(Map<String, Object> ofContainer) {
    return new FieldChoice(names, ofContainer);
  }

  public Set<String> named(Declaration declaration) {
    return names.getOrDefault(declaration, Set.of());
  }

  /** @param owner the class of the object that has the field, which may inherit it */
  public boolean leavesOut(Field field, Class<?> owner, Class<?> root) {
    Set<String> without = named(Declaration.WITHOUT);
    Set<String> only = named(Declaration.ONLY);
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

  public boolean isRebuilt() {
    return !named(Declaration.REBUILDING).isEmpty();
  }
}
