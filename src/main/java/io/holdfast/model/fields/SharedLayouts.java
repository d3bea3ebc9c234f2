package io.holdfast.model.fields;

import java.util.IdentityHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * The layouts for many instances with the same {@link FieldChoice}. One thread at a time uses all their
 * {@link DurableFields}.
 */
@ApiStatus.Internal
public final class SharedLayouts {
  private final Map<Class<?>, FieldLayouts> byRoot = new IdentityHashMap<>(2);

  FieldLayouts of(Class<?> root, FieldChoice choice, InstanceFactory factory) {
    FieldLayouts known = byRoot.get(root);
    if (known == null) {
      known = new FieldLayouts(root, choice, factory, true);
      byRoot.put(root, known);
    }
    return known;
  }
}
