package io.holdfast.simulation;

import io.holdfast.error.HoldfastException.Failed;
import io.holdfast.model.Operation;
import io.holdfast.model.SharedType;
import io.holdfast.model.Wait;
import io.holdfast.object.ObjectType;
import io.holdfast.object.SharedObject;
import io.holdfast.object.WaitLine;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The object that simulated clients call. Each change has an id of its own, so the log shows how often it ran. */
@SharedType("ledger")
public interface Ledger {
  String NAME = "ledger";
  ObjectType TYPE = ObjectType.of(LedgerObject.class);

  @Operation("Adds the id.")
  Future<Boolean> add(String id);

  @Operation("Adds the id if the size is even, now or within that time. Else changes nothing.")
  Future<Boolean> addIfEven(String id, Wait wait);

  @Operation(value = "The number of ids.", reads = true)
  Future<Integer> size();

  @Operation(value = "All ids, in their order.", reads = true)
  Future<List<String>> all();

  /** Its state is a list of ids. */
  final class LedgerObject extends SharedObject<LedgerObject.Fact> implements Ledger {
    sealed interface Fact permits Added {
    }

    record Added(String id) implements Fact {
    }

    private final List<String> ids = new ArrayList<>();
    private final WaitLine untilEven = openWhile(() -> ids.size() % 2 == 0);

    @Override
    public Future<Boolean> add(String id) {
      return Future.succeededFuture(added(id));
    }

    @Override
    public Future<Boolean> addIfEven(String id, Wait wait) {
      return untilEven.enter(wait, () -> new Failed("Odd", "the size is odd"), () -> added(id));
    }

    private boolean added(String id) {
      commit(new Added(id));
      return true;
    }

    @Override
    public Future<Integer> size() {
      return Future.succeededFuture(ids.size());
    }

    @Override
    public Future<List<String>> all() {
      return Future.succeededFuture(List.copyOf(ids));
    }

    @Override
    protected void apply(Fact fact) {
      ids.add(((Added) fact).id());
    }

    @Override
    protected Stream<Fact> snapshot() {
      return ids.stream().map(Added::new);
    }
  }
}
