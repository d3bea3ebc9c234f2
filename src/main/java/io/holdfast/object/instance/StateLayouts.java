package io.holdfast.object.instance;

import io.holdfast.model.StateModel;
import io.holdfast.model.fields.SharedLayouts;
import java.util.IdentityHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/** What reflection has found out for the instances of one recipe, so that each need not. Guarded by itself. */
@ApiStatus.Internal
public final class StateLayouts {
  final SharedLayouts fields = new SharedLayouts();
  private final Map<Class<?>, StateModel> forms = new IdentityHashMap<>(2);

  boolean hasForms() {
    return !forms.isEmpty();
  }

  StateModel formOf(Class<?> type) {
    return forms.computeIfAbsent(type, StateModel::ofStanding);
  }
}
