package io.holdfast.actor.run;

import io.holdfast.actor.outbox.OutboxOwner;
import io.holdfast.actor.outbox.ReportCall;
import io.holdfast.actor.outbox.Senders;
import io.holdfast.actor.store.ActorCounts;
import io.holdfast.actor.store.ActorData;
import io.holdfast.actor.store.ActorFile;
import io.holdfast.object.loop.Loop;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Brings the actors of a table back from disk when their outboxes need them. Thread-safe. */
final class TableSenders implements Senders {
  private final ActorTable table;
  /** Of the actors in the heap that have had an outbox, by incarnation. The file knows the others. */
  private final Map<Long, String> names = new ConcurrentHashMap<>();

  /** Does not refer to the actor's cell, which would keep its facts in the heap. */
  private final class Owner extends OutboxOwner {
    private final ActorShard shard;

    Owner(ActorCell cell) {
      super(cell.name, cell.incarnation, cell.counts);
      shard = cell.shard;
    }

    @Override
    protected Loop loop() {
      return shard.loop;
    }

    @Override
    protected void call(ReportCall report) {
      shard.call(report);
    }

    @Override
    protected Future<Integer> store(List<Delivery> deliveries) {
      return shard.bring(name).compose(inHeap -> {
        ActorCell cell = table.cell(name);
        return cell == null || cell.incarnation != incarnation || !table.isOpen() || table.journal.refusal(true) != null
            ? Future.succeededFuture(0) : Settlement.store(shard.load(cell), deliveries);
      });
    }
  }

  TableSenders(ActorTable table) {
    this.table = table;
  }

  OutboxOwner add(ActorCell cell) {
    if (!cell.isRemoved) {
      names.put(cell.incarnation, cell.name);
    }
    return new Owner(cell);
  }

  /** The actor is no longer in the heap. */
  void remove(ActorCell cell) {
    names.remove(cell.incarnation);
  }

  @Override
  public ActorFile file() {
    return table.file;
  }

  @Override
  public ActorCounts countsOf(String type) {
    return table.totals.byType.computeIfAbsent(type, ActorCounts::new);
  }

  @Override
  public <T> Future<T> read(long incarnation, BiFunction<OutboxOwner, ActorData, Future<T>> reader) {
    String known = names.get(incarnation); // first: an actor that leaves the heap is on disk before
    return (known != null ? Future.succeededFuture(known) : table.file.soon(() -> table.file.nameOf(incarnation)))
        .compose(name -> name == null ? Future.<T>succeededFuture() : table.<T>withActor(name, null, actor -> {
          Future<Void> durable = actor.runtime.lastKept();
          return actor.incarnation() != incarnation || actor.runtime.whyEnded() != null ? Future.succeededFuture()
              : reader.apply(actor.cell.sender(), actor.data()).compose(read -> durable.map(read));
        })).compose(read -> read == null ? Future.failedFuture("the sender is gone") : Future.succeededFuture(read));
  }
}
