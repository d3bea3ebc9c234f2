package io.holdfast.actor.search;

import io.holdfast.schema.IndexSchema;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;

/** One index of the actors in a leader's heap. Its rows override those of the file. For one thread at a time. */
@ApiStatus.Internal
public final class HeapRows {
  private static final String NO_STATE = "";

  /** A change that may still be lost. The row before it is null if that was the file's. */
  private record Unsettled(String actor, String before, Future<?> durable) {
  }

  public final IndexSchema index;
  final PackedRows rows = new PackedRows();
  private final Map<String, String> byActor = new HashMap<>();
  private final Deque<Unsettled> unsettled = new ArrayDeque<>();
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
    String before = byActor.get(actor);
    if (now.equals(before)) {
      return;
    }
    removeRow(byActor.put(actor, now));
    if (row != null) {
      rows.add(row);
    }
    unsettled.add(new Unsettled(actor, before, durable));
    while (!unsettled.isEmpty() && unsettled.peek().durable.isComplete()) {
      unsettled.remove();
    }
  }

  /** The actor has left the heap. */
  public void remove(String actor) {
    removeRow(byActor.remove(actor));
  }

  private void removeRow(String row) {
    if (row != null && !row.equals(NO_STATE)) {
      rows.remove(row);
    }
  }

  boolean has(String actor) {
    return byActor.containsKey(actor);
  }

  /** The changes that may still be lost, and that have replaced a row of the file; by actor. */
  Map<String, Future<?>> unsettledOverrides() {
    Map<String, Future<?>> all = new HashMap<>();
    unsettled.stream().filter(each -> each.before == null && !each.durable.succeeded())
        .forEach(each -> all.put(each.actor, each.durable));
    return all;
  }

  /** The changes that may still be lost, and that have removed a row between these bounds. */
  Stream<Future<?>> unsettledBetween(String low, String high) {
    return unsettled.stream().filter(each -> each.before != null && each.before.compareTo(low) > 0
        && each.before.compareTo(high) < 0).map(Unsettled::durable);
  }
}
