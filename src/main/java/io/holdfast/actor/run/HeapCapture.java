package io.holdfast.actor.run;

import io.holdfast.journal.Replica.Captured;
import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The actors that were in the heap when a snapshot or a checkpoint began, one after the other. Each comes as it is when
 * its turn comes: what changes later is in the log behind the snapshot. It lets go of each cell, so that a long
 * snapshot does not keep those in the heap that have gone to disk. For one caller at a time.
 */
final class HeapCapture {
  /** Loaded actors are packed on their loop. To go there and back for each would cost more than that. */
  private static final int AT_ONCE = 32;
  private static final int BYTES_AT_ONCE = 64 << 10;

  private final Deque<ActorCell> unseen;
  private final Map<ActorShard, Deque<ActorCell>> loaded = new LinkedHashMap<>();
  private final Deque<Captured> packed = new ArrayDeque<>();

  HeapCapture(Collection<ActorCell> cells) {
    unseen = new ArrayDeque<>(cells);
  }

  /** Call this before the first actor is taken. */
  Set<Long> incarnations() {
    return unseen.stream().map(cell -> cell.incarnation).collect(Collectors.toSet());
  }

  /** Gives nothing at the end. Completes on any thread. */
  Future<Optional<Captured>> next() {
    while (packed.isEmpty() && !unseen.isEmpty()) {
      ActorCell cell = unseen.remove();
      Captured idle = cell.idle();
      if (idle != null) {
        packed.add(idle);
      } else if (cell.isStored) {
        Deque<ActorCell> ofShard = loaded.computeIfAbsent(cell.shard, first -> new ArrayDeque<>());
        ofShard.add(cell);
        if (ofShard.size() >= AT_ONCE) {
          return nextOf(cell.shard);
        }
      }
    }
    return packed.isEmpty() && !loaded.isEmpty() ? nextOf(loaded.keySet().iterator().next())
        : Future.succeededFuture(Optional.ofNullable(packed.poll()));
  }

  private Future<Optional<Captured>> nextOf(ActorShard shard) {
    return ActorTable.on(shard, () -> {
      shard.table.requireOpen();
      Deque<ActorCell> cells = loaded.get(shard);
      for (long bytes = 0; bytes < BYTES_AT_ONCE && !cells.isEmpty();) {
        ActorCell cell = cells.remove();
        bytes += cell.loaded == null ? 0 : cell.loaded.bytes;
        shard.capture(cell).ifPresent(packed::add);
      }
      return cells.isEmpty() && loaded.remove(shard, cells);
    }).compose(some -> next());
  }
}
