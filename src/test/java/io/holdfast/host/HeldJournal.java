package io.holdfast.host;

import io.holdfast.journal.Replica;
import io.holdfast.journal.ReplyContext;
import io.holdfast.journal.format.JournalRecord;
import io.holdfast.journal.format.StoredRecord;
import io.holdfast.kit.FakeJournal;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** A journal that has kept some records before, and does not keep others until it is told to. */
final class HeldJournal extends FakeJournal {
  private record Held(JournalRecord record, Promise<Void> kept, ReplyContext context) {
  }

  private final List<Held> held = new CopyOnWriteArrayList<>();
  private final List<StoredRecord> before;
  private final Promise<Void> started = Promise.promise();
  private volatile Predicate<JournalRecord> holds = record -> false;
  private volatile Replica replica;

  HeldJournal(StoredRecord... before) {
    this.before = List.of(before);
  }

  /** All that was kept has been read. */
  void started() {
    started.tryComplete();
  }

  void hold(Predicate<JournalRecord> which) {
    holds = which;
  }

  boolean holdsSomething() {
    return !held.isEmpty();
  }

  /** All that is held, and whatever comes. */
  void keepAll() {
    holds = record -> false;
    held.forEach(one -> one.context.execute(one.kept::complete));
    held.clear();
  }

  /** Of the host that has it. */
  Replica replica() {
    return replica;
  }

  @Override
  public Future<Void> append(JournalRecord record, ReplyContext context) {
    if (!holds.test(record)) {
      return Future.succeededFuture();
    }
    Promise<Void> kept = Promise.promise();
    held.add(new Held(record, kept, context));
    return kept.future();
  }

  @Override
  public Future<Void> start(Replica state) {
    replica = state;
    before.forEach(state::replay);
    return started.future().onSuccess(read -> state.own());
  }
}
