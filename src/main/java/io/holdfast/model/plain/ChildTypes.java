package io.holdfast.model.plain;

import com.fasterxml.jackson.databind.JavaType;
import io.holdfast.model.Names;
import io.holdfast.model.TypeModel;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jetbrains.annotations.ApiStatus;

/** The interfaces that a plain class returns by reference. Thread-safe. */
@ApiStatus.Internal
public final class ChildTypes {
  private final String parentType;
  private final PlainClass parent;
  private final Map<JavaType, TypeModel> models = new ConcurrentHashMap<>();

  public ChildTypes(String parentType, PlainClass parent) {
    this.parentType = parentType;
    this.parent = parent;
  }

  public boolean include(Class<?> declared) {
    return parent.isRemote(declared);
  }

  /** Whether a child that was returned so far has this operation. */
  public boolean haveOperation(String name) {
    return models.values().stream().anyMatch(model -> model.find(name) != null);
  }

  /** Its name begins with that of the parent, so that no client takes a user's {@code Queue} for the built-in type. */
  public TypeModel modelOf(JavaType declared) {
    Class<?> type = declared.getRawClass();
    return models.computeIfAbsent(declared, first -> TypeModel.ofPlainClass(parentType + "."
        + Names.snakeCase(type.getSimpleName()), type, parent.child(declared)));
  }
}
