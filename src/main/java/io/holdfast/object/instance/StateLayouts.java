package io.holdfast.object.instance;

import io.holdfast.model.StateModel;
import io.holdfast.model.fields.SharedLayouts;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus;

/** What reflection has found out for the instances of one recipe, so that each need not. Guarded by itself. */
@ApiStatus.Internal
public final class StateLayouts {
  final SharedLayouts fields = new SharedLayouts();
  /** The classes of which two instances were compared. */
  final Set<Class<?>> compared = new HashSet<>(2);
  private final Map<Class<?>, StateModel> forms = new IdentityHashMap<>(2);
  private final Map<Class<?>, int[]> reviewed = new IdentityHashMap<>(2);

  StateModel formOf(Class<?> type) {
    return forms.computeIfAbsent(type, StateModel::ofStanding);
  }

  /** Whether the states of this class have shown a class or a doubt since this was last asked. */
  boolean hasNews(Class<?> type, InstanceState state) {
    int[] known = reviewed.computeIfAbsent(type, first -> new int[] {-1});
    int before = known[0];
    known[0] = state.classes().size() + state.doubts().size();
    return known[0] != before;
  }
}
