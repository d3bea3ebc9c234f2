package io.holdfast.actor.search;

import io.holdfast.schema.IndexSchema;
import io.holdfast.schema.SortKey;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jetbrains.annotations.ApiStatus;

/** One index of the actors in a leader's heap. Its rows override those of the file. For one thread at a time. */
@ApiStatus.Internal
public final class HeapRows {
  public final IndexSchema index;
  final PackedRows rows = new PackedRows();
  private final Map<String, List<String>> byActor = new HashMap<>();
  private final Map<String, Future<?>> unsettled = new LinkedHashMap<>(); // the latest change of each, until durable
  private volatile boolean isBuilt;
  private long rowCount;
  private volatile int rowsPerActor = 1;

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

  /** The average as of the latest {@link #settle}, rounded up. On any thread. */
  public int rowsPerActor() {
    return rowsPerActor;
  }

  /** Replaces the rows of an actor. No two may be equal. */
  public void put(String actor, List<String> now, Future<?> durable) {
    if (!now.equals(byActor.get(actor))) {
      removeRows(byActor.put(actor, now));
      now.forEach(rows::add);
      rowCount += now.size();
    }
    // Also if the row is the same: the durable state may be one in between, which this index has never seen.
    unsettled.compute(actor, (same, earlier) -> durable.succeeded() ? null : durable);
  }

  /** The actor has left the heap. */
  public void remove(String actor) {
    removeRows(byActor.remove(actor));
    unsettled.remove(actor);
  }

  private void removeRows(List<String> former) {
    if (former != null) {
      former.forEach(rows::remove);
      rowCount -= former.size();
    }
  }

  boolean has(String actor) {
    return byActor.containsKey(actor);
  }

  /** Forgets the changes that are durable. Searches will read each actor whose change has failed, as a scan does. */
  public void settle() {
    unsettled.values().removeIf(Future::succeeded);
    for (String actor : unsettled.keySet().stream().filter(each -> unsettled.get(each).failed()).toList()) {
      put(actor, List.of(IndexSchema.UNDECIDED + SortKey.ofName(actor)), Future.succeededFuture());
    }
    rowsPerActor = rowCount == 0 ? 1 : (int) Math.ceil((double) rowCount / byActor.size());
  }

  /** Completes when the present rows of these actors can no longer be lost. */
  Future<?> whenDurable(Predicate<String> actors) {
    return Future.all(unsettled.keySet().stream().filter(actors).map(unsettled::get).toList());
  }
}
