package io.holdfast.actor.search;

import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.SortKey;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** One index of the actors in a leader's heap. Its rows override those of the file. For one thread at a time. */
@ApiStatus.Internal
public final class HeapRows {
  private static final String NO_STATE = "";

  public final IndexSchema index;
  final PackedRows rows = new PackedRows();
  private final Map<String, String> byActor = new HashMap<>();
  private final Map<String, Future<?>> unsettled = new LinkedHashMap<>(); // the latest change of each, until durable
  private volatile boolean isBuilt;

  public HeapRows(IndexSchema index) {
    this.index = index;
  }

  /** Whether it has every actor that differs from the file. On any thread. */
  public boolean isBuilt() {
    return isBuilt;
  }

  public void built() {
    isBuilt = true;
  }

  /** Takes null as the row of an actor without a state. */
  public void put(String actor, String row, Future<?> durable) {
    String now = row == null ? NO_STATE : row;
    if (!now.equals(byActor.get(actor))) {
      removeRow(byActor.put(actor, now));
      if (row != null) {
        rows.add(row);
      }
    }
    // Also if the row is the same: the durable state may be one in between, which this index has never seen.
    unsettled.compute(actor, (same, earlier) -> durable.succeeded() ? null : durable);
  }

  /** The actor has left the heap. */
  public void remove(String actor) {
    removeRow(byActor.remove(actor));
    unsettled.remove(actor);
  }

  private void removeRow(String row) {
    if (row != null && !row.equals(NO_STATE)) {
      rows.remove(row);
    }
  }

  boolean has(String actor) {
    return byActor.containsKey(actor);
  }

  /** Forgets the changes that are durable. Searches will read each actor whose change has failed, as a scan does. */
  public void settle() {
    unsettled.values().removeIf(Future::succeeded);
    for (String actor : unsettled.keySet().stream().filter(each -> unsettled.get(each).failed()).toList()) {
      put(actor, IndexSchema.UNDECIDED + SortKey.ofName(actor), Future.succeededFuture());
    }
  }

  /** Completes when the present rows of these actors can no longer be lost. */
  Future<?> whenDurable(Predicate<String> actors) {
    return Future.all(unsettled.keySet().stream().filter(actors).map(unsettled::get).toList());
  }
}
