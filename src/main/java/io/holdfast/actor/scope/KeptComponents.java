package io.holdfast.actor.scope;

import io.holdfast.actor.code.ActorSite;
import io.holdfast.actor.state.StateMending;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.model.StateModel;
import io.holdfast.model.StateModel.Written;
import io.holdfast.model.binding.SortedParts;
import io.holdfast.value.DictValue;
import io.holdfast.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus;

/**
 * A state as a class in Java stores it: with the components that the class does not know, as a table keeps a column
 * that old code does not know.
 */
@ApiStatus.Internal
public record KeptComponents(StateSet state, SortedParts sorted) {
  /**
   * Adds them to a state that the class has written.
   *
   * @param before what the class has read; null for nothing. An upgrade decides itself what it keeps
   */
  public static KeptComponents addTo(Written written, StateModel form, StateSet before, SortedParts sortedBefore,
      ActorSite home) {
    Map<Value, Value> unknown = before == null || before.version() != form.version() ? Map.of()
        : form.unknownComponents(before.state(), home.knownSchemas());
    if (unknown.isEmpty()) {
      return new KeptComponents(new StateSet(form.version(), written.parts()), written.sorted());
    }
    Map<Value, Value> all = new LinkedHashMap<>(written.parts().entries());
    unknown.forEach(all::putIfAbsent);
    StateSet whole = StateMending.requireStorable(home, new StateSet(form.version(), new DictValue(all)));
    DictValue kept = new DictValue(unknown);
    return new KeptComponents(whole,
        written.sorted().and(sortedBefore.movedTo(before.state(), kept).movedTo(kept, whole.state())));
  }
}
