package io.holdfast.model.fields;

import java.util.AbstractMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** A container's beans by their names, and the reverse. Many instances can share it. Immutable. */
@ApiStatus.Internal
public final class BeanIndex extends AbstractMap<String, Object> {
  /** Without plain values, which are data. */
  final Map<Object, String> names = new IdentityHashMap<>();
  private final Map<String, Object> byName;

  /** Takes a map that never changes. */
  public BeanIndex(Map<String, Object> byName) {
    this.byName = byName;
    byName.forEach((name, bean) -> {
      if (!(bean instanceof Enum) && JdkScalars.of(bean.getClass()) == null) {
        names.putIfAbsent(bean, name);
      }
    });
  }

  @Override
  public Object get(Object name) {
    return byName.get(name);
  }

  @Override
  public Set<Entry<String, Object>> entrySet() {
    return byName.entrySet();
  }
}
