package io.holdfast.simulation;

import io.holdfast.model.Operation;
import io.holdfast.model.StateForm;
import io.holdfast.model.StateVersion;
import io.holdfast.object.ObjectType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A user's class with a state form. Restoring it takes simulated time. */
@StateVersion(1)
public final class Tally implements StateForm<Tally.State> {
  static final ObjectType TYPE = ObjectType.ofPlainClass("tally", Tally.class, Set.of());

  record State(List<String> ids) {
  }

  private final List<String> ids = new ArrayList<>();

  public int add(String id) {
    ids.add(id);
    return ids.size();
  }

  @Operation(value = "All ids, in their order.", reads = true)
  public List<String> all() {
    return ids;
  }

  @Override
  public State state() {
    return new State(ids);
  }

  @Override
  public void restore(State state) {
    World.takeSomeTime();
    ids.clear();
    ids.addAll(state.ids());
  }
}
