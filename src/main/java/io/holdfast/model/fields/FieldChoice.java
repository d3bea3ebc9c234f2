package io.holdfast.model.fields;

import io.holdfast.model.OperationModel;
import io.holdfast.model.reference.RemoteTypes;
import java.io.Serializable;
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
 * @param author the class that has the factory; null if it is unknown
 */
@ApiStatus.Internal
public record FieldChoice(Map<Declaration, Set<String>> names, Map<String, Object> beans, Class<?> author) {
  public static final FieldChoice NONE = new FieldChoice(Map.of(), Map.of(), null);
  /** The name of the instance itself, such as a set, which is in no field. */
  static final String INSTANCE = "this";

  /** Each is the method of {@code SharedVerticle} that has its name. */
  public enum Declaration {
    WITHOUT, ONLY, STORING, FLUSHING, REBUILDING, RETIRED;

    public String method() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public FieldChoice with(Declaration declaration, String... fields) {
    Map<Declaration, Set<String>> more = new EnumMap<>(Declaration.class);
    more.putAll(names);
    more.put(declaration,
        Stream.concat(named(declaration).stream(), Stream.of(fields)).collect(Collectors.toUnmodifiableSet()));
    return new FieldChoice(more, beans, author);
  }

  public FieldChoice withBeans(Map<String, Object> ofContainer) {
    return new FieldChoice(names, ofContainer, author);
  }

  /** @param factory the user's lambda or object. One of Holdfast's own says nothing about the application */
  public FieldChoice madeBy(Object factory) {
    Class<?> source = CalledMethods.sourceOf(factory.getClass());
    return new FieldChoice(names, beans, OperationModel.isOfHoldfast(source) ? null : source);
  }

  /** Whether a class has neither the vendor nor the jar of the factory. */
  boolean isForeign(Class<?> type) {
    return author != null && !isBeside(type, author);
  }

  static boolean isBeside(Class<?> type, Class<?> own) {
    return !RemoteTypes.isOfJdk(type) && (type.getProtectionDomain() == own.getProtectionDomain()
        || RemoteTypes.vendorOf(type.getName()).equals(RemoteTypes.vendorOf(own.getName())));
  }

  /**
   * The instance's class stands for the application, unless it is a foreign collection or value, such as Guava's. Then
   * the static and transient fields of foreign classes are a library's caches.
   */
  boolean isOfLibrary(Class<?> type, Class<?> root) {
    return isForeign(type) && isForeign(root) && !RemoteTypes.isOfJdk(root) && Stream.of(Serializable.class,
        Iterable.class, Map.class).anyMatch(kind -> kind.isAssignableFrom(root));
  }

  public Set<String> named(Declaration declaration) {
    return names.getOrDefault(declaration, Set.of());
  }

  /** The name that a declaration would give the field. */
  static String nameOf(Field field, Class<?> root) {
    return field.getDeclaringClass().isAssignableFrom(root) ? field.getName() : fullName(field);
  }

  static String fullName(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }

  boolean declares(Declaration declaration, Field field, Class<?> root) {
    Set<String> fields = named(declaration);
    return !fields.isEmpty() && (fields.contains(fullName(field)) || fields.contains(nameOf(field, root)));
  }

  /** @param owner the class of the object that has the field, which may inherit it */
  public boolean leavesOut(Field field, Class<?> owner, Class<?> root) {
    if (declares(Declaration.WITHOUT, field, root)) {
      return true;
    }
    Set<String> only = named(Declaration.ONLY);
    String declaring = field.getDeclaringClass().getSimpleName() + ".";
    String own = owner.getSimpleName() + ".";
    return only.stream().anyMatch(name -> name.contains(".") ? name.startsWith(declaring) || name.startsWith(own)
        : owner == root) && !only.contains(declaring + field.getName()) && !only.contains(own + field.getName())
        && !(owner == root && only.contains(field.getName()));
  }

  /** Whether the state may include what the factory was handed. */
  public boolean storesHandedObjects() {
    return !named(Declaration.STORING).isEmpty();
  }

  /** Whether a hook computes some fields after each restore. */
  public boolean hasRebuilt() {
    return !named(Declaration.REBUILDING).isEmpty();
  }
}
