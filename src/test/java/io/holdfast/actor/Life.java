package io.holdfast.actor;

import io.holdfast.actor.run.ActorTable;
import io.holdfast.journal.Journal;
import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.Protocol;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.journal.format.TurnRecord;
import io.holdfast.object.loop.ManualLoop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;

/** One life of a host. Its journal keeps records when the test says so. */
final class Life implements Journal {
  final ManualLoop loop = new ManualLoop();
  final Queue<Runnable> unkept = new ArrayDeque<>();
  private final List<StoredRecord> log;
  private final AtomicLong numbers;
  final KitHost host = new KitHost(() -> this.table, this);
  ActorTable table;
  String refusal;
  int protocol = Protocol.OWN.latest();

  Life(List<StoredRecord> log, AtomicLong numbers) {
    this.log = log;
    this.numbers = numbers;
  }

  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    StoredRecord stored = record instanceof TurnRecord turn ? new StoredRecord.Turn(turn.incarnation(),
        turn.firstNumber(), turn.facts().stream().map(turn.codec()::encode).toList(), turn.sessions(), turn.answers(),
        null)
        : (StoredRecord) record;
    Promise<Void> kept = Promise.promise();
    unkept.add(() -> {
      log.add(stored);
      loop.run(kept::complete);
    });
    return kept.future();
  }

  void keep(int records) {
    for (int i = 0; i < records && !unkept.isEmpty(); i++) {
      unkept.remove().run();
    }
  }

  @Override
  public long newNumber() {
    return numbers.incrementAndGet();
  }

  @Override
  public int protocol() {
    return protocol;
  }

  @Override
  public String refusal(boolean shrinks) {
    return refusal;
  }

  @Override
  public boolean durable() {
    return true;
  }

  @Override
  public Future<Void> start(Replica replica) {
    return Future.succeededFuture();
  }

  @Override
  public Future<Void> close() {
    return Future.succeededFuture();
  }
}
