package io.holdfast.actor.run;

import io.holdfast.actor.search.HeapRows;
import io.holdfast.actor.search.IndexWalk;
import io.holdfast.actor.search.IndexWalk.Candidates;
import io.holdfast.actor.search.MissingIndexes;
import io.holdfast.actor.state.IndexRange;
import io.holdfast.actor.state.StateFilter;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorFact.StateSet;
import io.holdfast.actor.store.IndexRows;
import io.holdfast.error.HoldfastException;
import io.holdfast.model.call.ActorNames;
import io.holdfast.overview.ActorUse;
import io.holdfast.overview.IndexUse;
import io.holdfast.schema.ClassSchema;
import io.holdfast.schema.IndexSchema;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The indexes of one table. A turn only marks its actor. The loops hand the marked states to the searches' thread in
 * batches, and before each search, so that it sees every change that was acknowledged. Thread-safe.
 */
final class TableIndexes {
  /** A search has to catch up with at most about so many actors of each loop. */
  private static final int MOST_MARKS = 64;
  private static final int BUILT_AT_ONCE = 1_024;
  private static final int ROW_BYTES = 200;

  /** The state of an actor as its loop has seen it; null if it has left the heap. */
  private record Sighting(String name, Supplier<StateSet> state, Future<?> durable) {
  }

  /** The actors of one loop that have changed. */
  private static final class ChangedCells {
    private Set<String> names = new LinkedHashSet<>();
    private volatile boolean isHandingOver; // so that only names pile up while the searches' thread is behind
    private final Set<String> types = ConcurrentHashMap.newKeySet(); // of those names
  }

  private final ActorTable table;
  private final Map<ActorShard, ChangedCells> marks = new LinkedHashMap<>();
  private final Queue<List<Sighting>> sightings = new ConcurrentLinkedQueue<>();
  private final Map<String, MissingIndexes> missing = new ConcurrentHashMap<>(); // by type
  private volatile Map<String, List<HeapRows>> byType = Map.of(); // their rows are guarded by this

  TableIndexes(ActorTable table, List<ActorShard> shards) {
    this.table = table;
    shards.forEach(shard -> marks.put(shard, new ChangedCells()));
    table.file.indexes.follow(table.classes::whenSchemasChange);
  }

  void classesChanged() {
    synchronized (marks) {
      followClasses();
    }
  }

  private void followClasses() {
    Map<String, List<HeapRows>> now = new HashMap<>();
    table.classes.models().forEach(model -> table.classes.stateSchema(model.name()).map(ClassSchema::indexes)
        .filter(all -> !all.isEmpty()).ifPresent(all -> now.put(model.name(), all.stream()
            .map(index -> find(model.name(), index).orElseGet(() -> new HeapRows(index))).distinct().toList())));
    Map<String, List<HeapRows>> before = byType;
    byType = now;
    now.forEach((type, all) -> {
      if (!all.equals(before.get(type))) {
        missing.remove(type);
        // A turn that runs now may have marked nothing.
        table.afterRunningTurns().onComplete(over -> build(type + "/", all));
      }
    });
  }

  private Optional<HeapRows> find(String type, IndexSchema index) {
    return byType.getOrDefault(type, List.of()).stream()
        .filter(each -> each.index.fingerprint().equals(index.fingerprint())).findFirst();
  }

  private void build(String from, List<HeapRows> indexes) {
    String type = ActorNames.type(from);
    List<ActorCell> cells = new ArrayList<>();
    for (ActorCell cell : table.cellsFrom(from, true)) {
      if (cells.size() == BUILT_AT_ONCE || !cell.counts.type.equals(type)) {
        break;
      }
      cells.add(cell);
    }
    if (cells.isEmpty()) {
      indexes.forEach(HeapRows::built);
    } else if (table.isOpen()) {
      Future.all(marks.keySet().stream().map(shard -> ActorTable.on(shard, () ->
          sightings.add(cells.stream().filter(cell -> cell.shard == shard).map(cell -> look(cell.name)).toList())))
          .toList()).compose(seen -> StateScan.offLoop(table, this::catchUp)).onSuccess(done -> table.firstLoop()
              .run(() -> build(cells.get(cells.size() - 1).name + '\0', indexes)));
    }
  }

  // ---------------------------------------------------------------- on the actor's loop

  /** The actor has changed, or has left the heap. */
  void mark(ActorCell cell) {
    ChangedCells own = byType.containsKey(cell.counts.type) ? marks.get(cell.shard) : null;
    if (own != null && own.names.add(cell.name)) {
      own.types.add(cell.counts.type);
      if (own.names.size() >= MOST_MARKS && !own.isHandingOver) {
        own.isHandingOver = true;
        ActorTable.on(cell.shard, () -> handOver(own)).compose(handed -> StateScan.offLoop(table, this::catchUp))
            .onComplete(done -> own.isHandingOver = false);
      }
    }
  }

  /** About the heap that the rows of this actor take. */
  long bytesOf(ActorCell cell) {
    long rows = 0;
    for (HeapRows each : byType.getOrDefault(cell.counts.type, List.of())) {
      rows += each.rowsPerActor();
    }
    return ROW_BYTES * rows;
  }

  private Void handOver(ChangedCells own) {
    sightings.add(own.names.stream().map(this::look).toList());
    own.names = new LinkedHashSet<>();
    own.types.clear();
    return null;
  }

  private Sighting look(String name) {
    ActorCell cell = table.cell(name);
    if (cell == null || cell.loaded == null) {
      return new Sighting(name, cell == null ? null : IndexRows.stateOf(cell.idle()), Future.succeededFuture());
    }
    HoldfastException broken = cell.loaded.runtime.whyEnded();
    StateSet state = broken != null ? null : cell.loaded.data().state();
    return new Sighting(name, broken == null ? () -> state : () -> {
      throw broken;
    }, cell.loaded.runtime.lastKept());
  }

  // ---------------------------------------------------------------- for searches

  /** Runs the task on the searches' thread, when the indexes of those types have all changes so far. */
  <T> Future<T> whenCurrent(Predicate<String> types, Supplier<Future<T>> task) {
    return Future.all(marks.entrySet().stream().filter(each -> each.getValue().types.stream().anyMatch(types))
        .map(each -> ActorTable.on(each.getKey(), () -> handOver(each.getValue()))).toList())
        .compose(handed -> StateScan.offLoop(table, () -> catchUp().compose(now -> task.get())));
  }

  private synchronized Future<Void> catchUp() {
    try {
      for (int batches = sightings.size(); batches > 0; batches--) {
        sightings.remove().forEach(this::enter);
      }
      byType.values().forEach(all -> all.forEach(HeapRows::settle));
      return Future.succeededFuture();
    } catch (RuntimeException | Error halfway) { // such as a full heap. Searches scan until the rows are built again
      synchronized (marks) {
        byType = Map.of();
        followClasses();
      }
      throw halfway;
    }
  }

  private void enter(Sighting seen) {
    for (HeapRows rows : byType.getOrDefault(ActorNames.type(seen.name), List.of())) {
      if (seen.state == null) {
        rows.remove(seen.name);
      } else {
        rows.put(seen.name, IndexRows.rowsOf(rows.index, seen.name, seen.state), seen.durable);
      }
    }
  }

  /** Returns null if the index is not built, or if the walk does. Call it in {@link #whenCurrent}. Blocks. */
  synchronized Candidates walk(String type, List<String> names, IndexRange range,
      Function<IndexWalk, Candidates> walk) {
    if (range.equal() == 0 && !names.contains(type + "/*") && StateScan.areFew(table, names)) {
      return null; // it would pass the rows of all other actors
    }
    return find(type, range.index()).filter(HeapRows::isBuilt).map(heap -> table.file.indexes.read(
        IndexRows.idOf(type, range.index()), file -> walk.apply(new IndexWalk(type,
            name -> StateScan.covers(names, name), range, heap, file)))).orElse(null);
  }

  /** A search begins for which the class declares no index. */
  void lacks(String type, List<String> names, Supplier<List<String>> paths) {
    ActorCounts counts = table.totals.byType.get(type);
    if (counts != null && counts.actors.get() >= MissingIndexes.LEAST_ACTORS && names.contains(type + "/*")) {
      missing.computeIfAbsent(type, first -> new MissingIndexes()).count(paths.get(), table.firstLoop().nowMs());
    }
  }

  /** A step of a search has read its states. */
  void passed(String type, StateFilter filter) {
    List<String> paths = filter.undeclaredPaths(MissingIndexes.LEAST_ACROSS_VERSIONS);
    if (!paths.isEmpty()) {
      missing.computeIfAbsent(type, first -> new MissingIndexes())
          .countAcrossVersions(paths, table.firstLoop().nowMs());
    }
  }

  ActorUse addTo(ActorUse use) {
    return use.withIndexes(byType.getOrDefault(use.type(), List.of()).stream().map(each -> new IndexUse(
        each.index.paths(), each.isBuilt() ? table.file.indexes.percent(IndexRows.idOf(use.type(), each.index)) : 0))
        .toList(), missing.getOrDefault(use.type(), new MissingIndexes()).sentences(table.firstLoop().nowMs()));
  }
}
